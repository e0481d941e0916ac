package coop_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
)

// boardroom is the meeting of a board of five. Bo chairs it with Cy. Dee has called it, and stays at home.
type boardroom struct {
	*hall
	fay, gus *testDevice
}

func newBoardroomIn(t *testing.T, rules int64) boardroom {
	h := newHallIn(t, 7, rules)
	h.seatBoard(idsOf(h.bo, h.cy, h.dee, h.all[5], h.all[6])...)
	call := meetingCall(h.bo, h.cy)
	call.Board = "Board"
	h.at = h.do(h.dee, meeting.KindCall, call)
	return boardroom{h, h.all[5], h.all[6]}
}

// fridge has Dee propose a budget of 400 for Eli.
func (b boardroom) fridge() record.ID {
	concerns := proposal.NewEffect(proposal.EffectByBoard, proposal.Delegation{Board: "Board", Concerns: idsOf(b.eli)})
	return b.opens(b.dee, proposal.Terms{Type: tally.TypeSimple, Meeting: b.at}, budgetFor(b.eli, 400), concerns)
}

// inRoom signs an act that only the directors in the room receive.
func (b boardroom) inRoom(by *testDevice, kind string, body any) {
	b.t.Helper()
	by.signs(by.c.Bind(kind, encodeBody(body)))
	for _, d := range []*testDevice{b.bo, b.cy, b.fay, b.gus} {
		d.pull(by)
	}
}

func (b boardroom) voteInRoom(id record.ID, mark int, directors ...*testDevice) {
	for _, d := range directors {
		kind, body := d.ballot(id, mark)
		b.inRoom(d, kind, body)
	}
}

func (b boardroom) endInRoom(id record.ID, votes ...[]proposal.NamedVote) {
	body := proposal.ConclusionBody{Poll: id, Revision: b.bo.pollOf(id).Revision, Votes: slices.Concat(votes...)}
	slices.SortFunc(body.Votes, byDirector)
	b.inRoom(b.bo, proposal.KindConclude, body)
	b.inRoom(b.cy, proposal.KindConclude, body)
}

// atHome commits an act of which the room does not hear.
func (b boardroom) atHome(by *testDevice, kind string, body any) {
	by.signs(by.c.Bind(kind, encodeBody(body)))
	commitAll(b.ana.pull(by))
}

func (b boardroom) amendment(id record.ID, revision uint32) proposal.AmendBody {
	doc := record.ID{7, byte(revision)}
	return proposal.AmendBody{
		Poll: id, Revision: revision, Amendment: doc, Doc: doc, Version: []record.ID{doc}, ClosesAt: b.clock + 1e10,
	}
}

// disturbances returns what can happen to a board's item outside its room.
func (b boardroom) disturbances(id record.ID) (all []disturbance) {
	add := func(name string, by *testDevice, kind string, body any) {
		all = append(all, disturbance{name, by.sign(by.c.Bind(kind, encodeBody(body)))})
	}
	add("withdraw", b.dee, proposal.KindWithdrawPoll, proposal.WithdrawBody{Poll: id})
	add("postpone", b.cy, proposal.KindDrop, proposal.ItemBody{Poll: id})
	add("cancel", b.dee, meeting.KindCancel, meeting.CancelBody{Meeting: b.at})
	add("move", b.dee, meeting.KindMove,
		meeting.MoveBody{Meeting: b.at, Title: "Later", Version: []record.ID{agendaID}, Start: b.clock + 1e10})
	for mark := range uint16(2) {
		ballot := proposal.BallotBody{Poll: id, Revision: 1, Marks: []uint16{mark}}
		add(fmt.Sprint("Dee votes ", mark), b.dee, proposal.KindBallot, ballot)
		add(fmt.Sprint("Gus votes ", mark), b.gus, proposal.KindBallot, ballot)
	}
	add("Dee leaves", b.dee, member.KindLeave, []byte(nil))
	if b.ana.pollOf(id).Simple() {
		add("amend", b.dee, proposal.KindAmend, b.amendment(id, 1))
		add("amend again", b.dee, proposal.KindAmend, b.amendment(id, 2))
		return all
	}
	add("Gus leaves", b.gus, member.KindLeave, []byte(nil))
	add("stand", b.eli, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: b.eli.id()})
	add("a loser declines", b.dee, proposal.KindNominate, standDown(id, b.dee.id()))
	add("withdraw a loser", b.dee, proposal.KindNominate, standDown(id, b.bo.id()))
	return all
}

// TestBoardsResultStandsInEveryOrder is [TestDeclaredResultStandsInEveryOrder] for a board. Every order must end as
// the item did on the chair's device. From rules 7 on, it awaits another signature if Gus has taken back the third.
func TestBoardsResultStandsInEveryOrder(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for _, rules := range []int64{6, 7, member.Rules} {
		checkBoardsResultInEveryOrder(t, rules)
	}
}

// gusOpposesLast reports whether the last ballot of Gus's before the conclusion in a story is his no from home.
func gusOpposesLast(story string) bool {
	before := story[:strings.LastIndex(story, proposal.KindConclude)]
	inFavour := max(strings.LastIndex(before, proposal.KindBallot), strings.LastIndex(before, "Gus votes 1"))
	return strings.LastIndex(before, "Gus votes 0") > inFavour
}

func checkBoardsResultInEveryOrder(t *testing.T, rules int64) {
	for name, c := range map[string]struct {
		want proposal.Status
		meet func(b boardroom, id record.ID)
	}{
		"tied by hands": {rejected, func(b boardroom, id record.ID) {
			b.endInRoom(id, named(yes, b.bo, b.cy), named(no, b.fay, b.gus))
		}},
		"tied in the app": {rejected, func(b boardroom, id record.ID) {
			b.voteInRoom(id, yes, b.bo, b.cy)
			b.voteInRoom(id, no, b.fay, b.gus)
			b.endInRoom(id)
		}},
		"amended and carried": {passed, func(b boardroom, id record.ID) {
			b.inRoom(b.bo, proposal.KindFloorAmend,
				proposal.FloorAmendBody{Poll: id, Revision: 1, Title: "Less", Amounts: []int64{300, 0}})
			b.voteInRoom(id, yes, b.gus)
			b.endInRoom(id, named(yes, b.bo, b.cy), named(no, b.fay))
		}},
		"carried by the minutes": {passed, func(b boardroom, id record.ID) {
			b.voteInRoom(id, yes, b.bo, b.fay, b.gus)
			b.inRoom(b.bo, meeting.KindSign, meetingMinutes(b.at, 1, b.bo, b.cy))
			b.inRoom(b.cy, meeting.KindSign, meetingMinutes(b.at, 1, b.bo, b.cy))
		}},
		"election": {passed, func(b boardroom, id record.ID) {
			b.inRoom(b.fay, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: b.fay.id()})
			b.voteInRoom(id, 2, b.fay)
			b.endInRoom(id, named(2, b.cy, b.gus), named(1, b.bo))
		}},
	} {
		b := newBoardroomIn(t, rules)
		id := b.fridge()
		if name == "election" {
			id = b.opens(b.dee, b.electionTerms(tally.TypeApprove, 1, b.dee, b.bo), fill("chair"), byBoard)
		}
		result := func(a *coop.Acts) string {
			p, _ := a.Proposals.Proposals.Get(id)
			budget, _ := a.Ledger.Budgets.Get(ledger.BudgetKey{Proposal: id})
			return fmt.Sprint(p.Status, p.Title, p.Version, p.Count, budget.Left(), a.People.Holders("chair"))
		}
		start, others, known := &b.ana.c.State().Acts, b.disturbances(id), len(b.bo.held)
		c.meet(b, id)
		equal(t, name, b.bo.proposal(id).Status, c.want)
		b.ana.pull(b.bo)
		want := result(&b.bo.c.State().Acts)
		orders := b.everyOrder(start, b.bo.held[known:], others, func(a *coop.Acts, story string) {
			want := want
			if name == "amended and carried" && member.BoardConsents.In(rules) && gusOpposesLast(story) {
				want = strings.NewReplacer("passed", "open", " 300 ", " 0 ").Replace(want)
			}
			if got := result(a); got != want {
				t.Fatalf("%s: got %s, want %s after: %s", name, got, want, story)
			}
		})
		if t.Logf("%s: %d orders", name, orders); orders < 200 {
			t.Errorf("%s: too few orders", name)
		}
	}
}

func TestAbsentDirectorOverturnsMinutesOnlyBeforeRules6(t *testing.T) {
	for rules, want := range map[int64]proposal.Status{5: passed, member.Rules: rejected} {
		b := newBoardroomIn(t, rules)
		id := b.fridge()
		b.endInRoom(id, named(yes, b.bo, b.cy), named(no, b.fay, b.gus))
		b.atHome(b.dee, proposal.KindCast, vote(id, proposal.Yes))
		b.settle()
		b.ends(id, want, "")
	}
}

func TestOneOfficerCannotOverlookABallot(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	for _, informed := range []*testDevice{b.bo, b.cy} {
		id := b.motion(byBoard)
		b.atHome(b.dee, proposal.KindCast, vote(id, proposal.No))
		informed.pull(b.dee)
		body := proposal.ConclusionBody{Poll: id, Revision: 1, Votes: named(yes, b.bo, b.cy, b.dee)}
		b.atHome(b.bo, proposal.KindConclude, body)
		b.atHome(b.cy, proposal.KindConclude, body)
		b.settle()
		b.ends(id, rejected, "")
	}
}

func TestOfficersWhoOverlookBallotsMoveNoMoney(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	id := b.fridge()
	b.atHome(b.dee, proposal.KindCast, vote(id, proposal.No))
	b.endInRoom(id, named(yes, b.bo, b.cy, b.dee))
	b.settle()
	b.closePoll(id)
	b.ends(id, rejected, proposal.EndUnsigned)
}

func TestBallotOnAnUndoneAmendmentSignsNothing(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	id := b.fridge()
	b.atHome(b.dee, proposal.KindAmend, b.amendment(id, 1))
	b.atHome(b.dee, proposal.KindBallot, proposal.BallotBody{Poll: id, Revision: 2, Marks: []uint16{tally.MarkYes}})
	b.endInRoom(id, named(yes, b.bo, b.cy, b.dee))
	b.settle()
	b.ends(id, open, "")
}

func TestConclusionOnAnUndoneAmendmentSignsNothing(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	id := b.fridge()
	b.atHome(b.dee, proposal.KindAmend, b.amendment(id, 1))
	body := proposal.ConclusionBody{Poll: id, Revision: 2, Votes: named(no, b.bo, b.cy, b.fay)}
	b.atHome(b.cy.pull(b.dee), proposal.KindConclude, body)
	b.do(b.bo, proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: 1})
	other := b.amendment(id, 1)
	other.Doc = record.ID{8}
	b.do(b.dee, proposal.KindAmend, other)
	b.do(b.bo, proposal.KindConclude, body)
	b.ends(id, open, "")
}

func TestSeenWithdrawalEndsABoardsItem(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	id := b.fridge()
	b.do(b.dee, proposal.KindWithdrawPoll, proposal.WithdrawBody{Poll: id})
	b.refused(b.bo, "proposal/decided", proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: 1})
	refuse(t, b.fay.tries(proposal.KindCast, vote(id, proposal.Yes)), "proposal/withdrawn")
}

func TestBoardsItemAndItsRepeatNeverBothPass(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	id := b.opens(b.dee, proposal.Terms{Type: tally.TypeSimple, Meeting: b.at}, byBoard)
	b.atHome(b.dee, proposal.KindWithdrawPoll, proposal.WithdrawBody{Poll: id})
	b.endInRoom(id, named(yes, b.bo, b.cy, b.fay))
	again := b.opens(b.dee, proposal.Terms{Type: tally.TypeSimple, Meeting: b.at, Follows: id, Repeat: true}, byBoard)
	b.end(again, named(yes, b.bo, b.cy, b.fay)...)
	b.ends(id, passed, "")
	b.ends(again, rejected, proposal.EndRepeated)
}

func TestWinnerWhoDeclinesUnseenElectsNoRunnerUp(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	for _, seen := range []bool{false, true} {
		id := b.opens(b.bo, b.electionTerms(tally.TypeApprove, 1, b.dee, b.bo), fill("chair"), byBoard)
		if b.atHome(b.dee, proposal.KindNominate, standDown(id, b.dee.id())); seen {
			b.settle()
		}
		both := named(0, b.bo, b.cy, b.fay)
		for i := range both {
			both[i].Marks = []uint16{0, 1}
		}
		b.endInRoom(id, both, named(0, b.gus))
		b.settle()
		equal(t, "the runner-up is the chair", b.ana.member(b.bo).Holds("chair"), seen)
	}
}

// officerAcknowledges has the chair's node write what is due.
func (h *hall) officerAcknowledges() {
	due, _ := h.bo.c.Due(h.bo.device(), time.UnixMilli(h.clock))
	for _, r := range due {
		h.bo.write(r.Kind, r.Body)
	}
	h.settle()
}

func TestAllBallotsPassAnItemOnceAnOfficerHasSeenThem(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	id, officerLast := b.fridge(), b.fridge()
	b.voteInRoom(officerLast, yes, b.dee, b.fay, b.gus, b.bo, b.cy)
	b.atHome(b.dee, proposal.KindCast, vote(id, proposal.Yes))
	b.voteInRoom(id, yes, b.fay, b.gus, b.bo, b.cy)
	b.settle()
	b.ends(officerLast, passed, "")
	b.ends(id, open, "")
	notice := proposal.NoticeBody{Polls: []record.ID{id}}
	b.refused(b.dee, "room/no-notice-due", proposal.KindNotice, notice)
	b.do(b.cy, proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: 1})
	b.refused(b.cy, "room/no-notice-due", proposal.KindNotice, notice)
	b.officerAcknowledges()
	b.ends(id, passed, "")
}

func TestBoardsOpenBudgetPaysNoDirector(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	b.setDay("2027-02-03")
	id := b.motion(proposal.Effect{Kind: proposal.EffectBudget, Unit: "euro", Amount: 400}, byBoard)
	b.voteInRoom(id, yes, b.bo, b.cy, b.fay)
	b.endInRoom(id)
	b.settle()
	board, _ := b.ana.c.People().Board("Board")
	equal(t, "spent", board.Spent, 400)
	slip := slipOf("2027-01-12", b.id, b.dee.id(), 100)
	slip.Unit, slip.For, slip.Budget = "euro", id, 1
	b.refused(b.ana, "board/own-budget", ledger.KindDated, slip)
	slip.To = b.eli.id()
	b.do(b.ana, ledger.KindDated, slip)
	b.household(b.ana, b.dee)
	slip.To = b.ana.id()
	b.refused(b.ana, "board/own-budget", ledger.KindDated, slip)
}

func TestOneOfficerCannotPassAnItemThatTheyRestored(t *testing.T) {
	b := newBoardroomIn(t, 6) // later rules restore nothing for one signature under the minutes
	dropped, amended := b.fridge(), b.fridge()
	items := []record.ID{dropped, amended}
	for _, id := range items {
		b.voteInRoom(id, yes, b.dee, b.fay, b.gus, b.cy)
	}
	b.settle()
	b.atHome(b.cy, proposal.KindDrop, proposal.ItemBody{Poll: dropped})
	b.atHome(b.dee, proposal.KindAmend, b.amendment(amended, 1))
	b.atHome(b.bo, meeting.KindSign, meetingMinutes(b.at, 1, b.bo, b.cy))
	b.settle()
	for _, id := range items {
		b.cast(id, []*testDevice{b.bo}, yes)
		b.officerAcknowledges()
		b.ends(id, open, "")
		b.end(id)
		b.ends(id, passed, "")
	}
}

func TestDirectorResumesOnlyABoardsMeeting(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	for _, general := range []bool{false, true} {
		if general {
			b.at = b.do(b.dee, meeting.KindCall, meetingCall(b.bo, b.cy))
		}
		id := b.post("chair", b.dee)
		b.atHome(b.dee, meeting.KindCancel, meeting.CancelBody{Meeting: b.at})
		b.atHome(b.fay, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: b.fay.id()})
		b.settle()
		m, _ := b.ana.c.State().Meetings.Meetings.Get(b.at)
		equal(t, "cancelled", m.Cancelled, general)
	}
}

func TestBoardsOpenBudgetPaysNoWitness(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.setDay("2027-02-03")
	directors := append(idsOf(h.bo), h.onPaper(2)...)
	h.seatBoard(directors...)
	id := h.motion(proposal.Effect{Kind: proposal.EffectBudget, Unit: "euro", Amount: 400}, byBoard)
	h.do(h.eli, proposal.KindWitness, h.carryOnPaper(id, directors...))
	slip := slipOf("2027-01-12", h.id, h.eli.id(), 400)
	slip.Unit, slip.For, slip.Budget = "euro", id, 1
	h.refused(h.ana, "board/own-budget", ledger.KindDated, slip)
	slip.To = h.dee.id()
	h.do(h.ana, ledger.KindDated, slip)
}
