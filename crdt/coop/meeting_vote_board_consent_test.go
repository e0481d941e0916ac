package coop_test

import (
	"fmt"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
)

// signsAlone has an officer sign the minutes, and commits that without telling anyone.
func (b boardroom) signsAlone(officer *testDevice) {
	b.atHome(officer, meeting.KindSign, meetingMinutes(b.at, 1, b.bo, b.cy))
}

// TestMinutesUndoOnlyWhatNeitherOfficerSaw has each officer see or miss a record of Dee's, and sign first or second.
func TestMinutesUndoOnlyWhatNeitherOfficerSaw(t *testing.T) {
	t.Parallel()
	changes := map[string]func(b boardroom, id record.ID){
		"withdrawal": func(b boardroom, id record.ID) {
			b.atHome(b.dee, proposal.KindWithdrawPoll, proposal.WithdrawBody{Poll: id})
			request := b.dee.pollOf(id).Procedure.Request.Record
			b.atHome(b.gus.pull(b.dee), proposal.KindSecond, proposal.SecondBody{Poll: id, Request: request})
		},
		"amendment": func(b boardroom, id record.ID) {
			b.atHome(b.dee, proposal.KindAmend, b.amendment(id, 1))
		},
	}
	for name, change := range changes {
		for _, rules := range []int64{6, member.Rules} {
			for _, sees := range [][2]bool{{false, false}, {true, false}, {false, true}, {true, true}} {
				b := newBoardroomIn(t, rules)
				id := b.fridge()
				b.cast(id, []*testDevice{b.bo, b.cy, b.fay}, yes)
				change(b, id)
				officers := []*testDevice{b.bo, b.cy}
				for i, officer := range officers {
					if sees[i] {
						officer.pull(b.ana)
					}
				}
				for _, officer := range officers {
					b.signsAlone(officer)
				}
				b.settle()
				want := !sees[0] && !sees[1]
				if rules == 6 {
					want = !sees[0] || !sees[1]
				}
				story := fmt.Sprintf("passed under rules %d, with the %s seen by %v", rules, name, sees)
				equal(t, story, b.ana.proposal(id).Status == passed, want)
				stands := b.ana.proposal(id).Status == proposal.StatusWithdrawn || b.ana.pollOf(id).Revision == 2
				equal(t, "not undone, when not "+story, stands, !want)
			}
		}
	}
}

func TestOneSignatureUnderMinutesRestoresNoItem(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	id := b.fridge()
	b.atHome(b.dee, proposal.KindWithdrawPoll, proposal.WithdrawBody{Poll: id})
	b.signsAlone(b.bo)
	b.settle()
	equal(t, "the item", b.ana.proposal(id).Status, proposal.StatusWithdrawn)
}

// TestItemThatOneOfficerRestoredNeedsTheOther has Bo end the vote on an item without knowing that Cy has dropped it.
// Neither the minutes nor the teller may pass it then, but a conclusion that both sign does.
func TestItemThatOneOfficerRestoredNeedsTheOther(t *testing.T) {
	for name, c := range map[string]struct {
		then func(b boardroom, id record.ID)
		want proposal.Status
	}{
		"minutes": {func(b boardroom, _ record.ID) {
			b.signsAlone(b.bo)
			b.signsAlone(b.cy)
		}, rejected},
		"teller": {func(b boardroom, id record.ID) {
			b.settle()
			b.closePoll(id)
		}, rejected},
		"conclusion": {func(b boardroom, id record.ID) {
			b.settle()
			b.end(id)
		}, passed},
	} {
		b := newBoardroomIn(t, member.Rules)
		id := b.fridge()
		b.cast(id, []*testDevice{b.bo, b.cy, b.fay}, yes)
		b.atHome(b.cy, proposal.KindDrop, proposal.ItemBody{Poll: id})
		b.atHome(b.bo, proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: 1})
		c.then(b, id)
		b.settle()
		equal(t, name, b.ana.proposal(id).Status, c.want)
	}
}

// TestChangedVoteIsNoSignature has each officer see or miss that Fay has changed her yes, and conclude the item by
// either means. Her signature is the third of three.
func TestChangedVoteIsNoSignature(t *testing.T) {
	t.Parallel()
	for _, byLog := range []bool{false, true} {
		for _, sees := range [][2]bool{{false, false}, {true, false}, {false, true}, {true, true}} {
			b := newBoardroomIn(t, member.Rules)
			id := b.fridge()
			b.cast(id, []*testDevice{b.bo, b.cy, b.fay}, yes)
			b.atHome(b.fay, proposal.KindCast, vote(id, proposal.No))
			officers := []*testDevice{b.bo, b.cy}
			for i, officer := range officers {
				if sees[i] {
					officer.pull(b.fay)
				}
			}
			for _, officer := range officers {
				if byLog {
					b.signsAlone(officer)
				} else {
					b.atHome(officer, proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: 1})
				}
			}
			b.settle()
			story := fmt.Sprintf("by minutes: %v, seen by %v", byLog, sees)
			if sees[0] || sees[1] {
				equal(t, story, b.ana.proposal(id).Status, rejected)
				continue
			}
			equal(t, story, b.ana.proposal(id).Status, open)
			equal(t, "the count", b.ana.proposal(id).Count, proposal.Count{Yes: 3})
			b.cast(id, []*testDevice{b.gus}, yes)
			b.ends(id, passed, "")
		}
	}
}

func TestChangedVoteSignsOnlyUnderRules6(t *testing.T) {
	b := newBoardroomIn(t, 6)
	id := b.fridge()
	b.cast(id, []*testDevice{b.bo, b.cy, b.fay}, yes)
	b.atHome(b.fay, proposal.KindCast, vote(id, proposal.No))
	b.atHome(b.bo, proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: 1})
	b.atHome(b.cy, proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: 1})
	b.settle()
	b.ends(id, passed, "")
}

func TestNothingAfterTheConclusionRemovesASignature(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	fay, gus := h.all[5], h.all[6]
	h.seatBoard(idsOf(h.ana, h.bo, h.cy, h.dee, h.eli, fay, gus)...)
	id := h.motion(proposal.Effect{Kind: proposal.EffectBudget, Unit: "euro", Amount: 400}, byBoard)
	h.end(id, named(yes, h.bo, h.cy, h.dee, fay)...)
	h.cast(id, []*testDevice{gus}, no)
	h.cast(id, []*testDevice{fay}, yes)
	h.cast(id, []*testDevice{fay}, no)
	h.ends(id, open, "")
	h.cast(id, []*testDevice{h.dee}, yes)
	h.ends(id, passed, "")
}

func TestCommitteeCannotFillTheBoardsPost(t *testing.T) {
	garden := proposal.NewEffect(proposal.EffectBoard, member.Charter{
		Name: "Garden", Seats: []member.SeatGroup{{Role: "garden", Count: 1}}, Months: 12, Unit: "euro",
	})
	byGarden := proposal.NewEffect(proposal.EffectByBoard, proposal.Delegation{Board: "Garden"})
	for name, c := range map[string]struct {
		rules     int64
		dissolved bool
		replaced  bool
	}{
		"rules 6":   {rules: 6, replaced: true},
		"rules 7":   {rules: member.Rules},
		"dissolved": {rules: member.Rules, dissolved: true, replaced: true},
	} {
		b := newBoardroomIn(t, c.rules)
		b.decide(garden)
		b.appoint(b.cy, "garden")
		rival := b.opens(b.cy, b.electionTerms(tally.TypeApprove, 1, b.cy), fill("chair"), byGarden)
		b.choose("chair", b.bo)
		if c.dissolved {
			b.decide(proposal.Effect{Kind: proposal.EffectBoardEnd, Name: "Board"})
		}
		b.end(rival, named(0, b.cy)...)
		equal(t, name, b.ana.member(b.bo).Holds("chair"), !c.replaced)
		if !c.replaced {
			equal(t, "the effect", b.ana.proposal(rival).Failed[0].Code, "board/others-post")
		}
	}
}

// TestChangedSecretVoteApprovesNoMoney has Fay change the third yes of three, and Dee vote for the first time. The
// officers hear of neither.
func TestChangedSecretVoteApprovesNoMoney(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for name, c := range map[string]struct {
		rules  int64
		budget bool
		want   proposal.Status
		count  proposal.Count
	}{
		"budget":          {member.Rules, true, rejected, proposal.Count{Yes: 2, No: 2}},
		"no money":        {member.Rules, false, passed, proposal.Count{Yes: 3, No: 1}},
		"budget, rules 6": {6, true, passed, proposal.Count{Yes: 3, No: 1}},
	} {
		b := newBoardroomIn(t, c.rules)
		work := b.withTrustees()
		effects := []proposal.Effect{byBoard}
		if c.budget {
			effects = append(effects, proposal.Effect{Kind: proposal.EffectBudget, Unit: "euro", Amount: 400})
		}
		id := b.secretPoll(proposal.Terms{Type: tally.TypeSimple, Meeting: b.at}, effects...)
		for _, d := range []*testDevice{b.bo, b.cy, b.fay} {
			d.seals(id, d.id(), yes)
		}
		b.gus.seals(id, b.gus.id(), no)
		b.settle()
		b.fay.seals(id, b.fay.id(), no)
		b.dee.seals(id, b.dee.id(), yes)
		commitAll(b.ana.pull(b.fay, b.dee))
		for _, officer := range []*testDevice{b.bo, b.cy} {
			b.atHome(officer, proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: 1})
		}
		b.settle()
		work()
		equal(t, name, b.ana.proposal(id).Status, c.want)
		equal(t, name+": the count", b.ana.proposal(id).Count, c.count)
	}
}
