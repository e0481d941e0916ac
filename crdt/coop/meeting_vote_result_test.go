package coop_test

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
)

// newLargeHall has 40 members under the latest rules. The 12 who have a device are returned first.
func newLargeHall(t *testing.T) (h *hall, people []record.ID) {
	h = newHallIn(t, 12, member.Rules)
	for _, d := range h.all {
		people = append(people, d.id())
	}
	return h, append(people, h.onPaper(28)...)
}

// With the options Dee, Bo and Cy, Bo is eliminated first, and Cy beats Dee by 12 to 8. Without Dee, Bo would win.
var papersForCy = []proposal.RankedPaper{
	{Marks: []uint16{0, 1}, Copies: 8}, {Marks: []uint16{1, 2}, Copies: 5}, {Marks: []uint16{2, 1}, Copies: 7},
}

func standDown(id, person record.ID) proposal.NominateBody {
	return proposal.NominateBody{Poll: id, Person: person, Withdraw: true}
}

// result returns what an honest scrutineer declares for the figures.
func (h *hall) result(b proposal.CountBody, how proposal.Declaring) proposal.CountBody {
	h.t.Helper()
	b, _, err := h.ana.c.State().Proposals.Declare(h.ana.c.People(), h.ana.proposal(b.Poll), b, how)
	equal(h.t, "declaring", errorText(err), "")
	return b
}

func (h *hall) declare(b proposal.CountBody) {
	h.t.Helper()
	h.do(h.ana, proposal.KindCount, b)
	h.do(h.eli, proposal.KindCount, b)
}

func (h *hall) noticeRuns(id record.ID) record.ID {
	h.do(h.ana, proposal.KindNotice, proposal.NoticeBody{Notice: h.at, Polls: []record.ID{id}})
	return id
}

// elects closes an election, and checks who is the cook.
func (h *hall) elects(id record.ID, want ...*testDevice) {
	h.t.Helper()
	h.closePoll(id)
	equalSlices(h.t, "the cooks", h.ana.c.People().Holders("cook"), idsOf(want...))
}

// crossed has both scrutineers declare b without having seen what happens meanwhile, which is committed first.
func (h *hall) crossed(b proposal.CountBody, meanwhile func()) {
	phone, all := h.ana.addDevice("Ana's phone"), h.all
	h.settle()
	b = h.result(b, proposal.Declaring{})
	phone.pull(h.ana).signs(proposal.KindCount, b)
	h.eli.pull(phone).signs(proposal.KindCount, b)
	h.all = without(all, h.eli)
	meanwhile()
	h.all = all
	h.settle()
}

func TestLeaverChangesNoDeclaredResult(t *testing.T) {
	h, people := newLargeHall(t)
	id := h.noticeRuns(h.opens(h.bo, h.electionTerms(tally.TypeElect, 1, h.dee, h.bo, h.cy), fill("cook")))
	h.count(people[:20], proposal.CountBody{Poll: id, Ranked: papersForCy})
	h.leave(h.dee)
	h.count(nil, proposal.CountBody{Poll: id, Ranked: papersForCy, OnPaper: true}) // nor does a correction afterwards
	h.elects(id, h.cy)
}

func TestLeaverChangesNoConcludedVoteInTheApp(t *testing.T) {
	h := newHallIn(t, 12, member.Rules)
	loser := h.all[11]
	id := h.opens(h.bo, h.electionTerms(tally.TypeElect, 1, loser, h.bo, h.cy), fill("cook"))
	h.cast(id, h.all[:4], 0, 1)
	h.cast(id, h.all[4:6], 1, 2)
	h.cast(id, h.all[6:9], 2, 1)
	h.end(id)
	h.leave(loser)
	h.elects(id, h.cy)
}

func TestWinnerWhoDeclinesLeavesAVacancy(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	id := h.noticeRuns(h.opens(h.bo, h.electionTerms(tally.TypeApprove, 2, h.dee, h.bo, h.cy), fill("cook")))
	h.count(idsOf(h.all...), proposal.CountBody{Poll: id, Totals: []uint32{7, 4, 6}, Voters: 7})
	h.refused(h.bo, "room/no-nominations", proposal.KindNominate, standDown(id, h.cy.id()))
	h.withdraws(id, h.dee)
	h.elects(id, h.cy)
	equalSlices(t, "unseated", h.ana.pollOf(id).Declared.Unseated, idsOf(h.dee))
}

func TestRejectedChairGainsNothingByANomination(t *testing.T) {
	tier.Long(t)
	for _, seen := range []bool{false, true} {
		h, people := newLargeHall(t)
		id := h.noticeRuns(h.opens(h.cy, h.electionTerms(tally.TypeApprove, 3, h.bo, h.cy, h.dee), fill("cook")))
		b := proposal.CountBody{Poll: id, Totals: []uint32{1, 19, 18}, Voters: 20}
		nominate := func() { h.do(h.bo, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: people[39]}) }
		if h.list(people[:20]); seen {
			nominate()
			b.Totals = append(b.Totals, 0)
			h.count(nil, b)
		} else {
			h.crossed(b, nominate)
		}
		h.elects(id, h.cy, h.dee)
	}
}

func TestAnothersWithdrawalElectsNoLoser(t *testing.T) {
	tier.Long(t)
	for _, where := range []string{"app", "room", "correction"} {
		h := newHallIn(t, 10, member.Rules)
		id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.bo, h.dee), fill("cook"))
		h.do(h.bo, proposal.KindNominate, standDown(id, h.dee.id()))
		switch where {
		case "app":
			h.cast(id, h.all[:3], 0)
			h.cast(id, h.all[3:], 1)
			h.end(id)
		case "correction":
			h.count(idsOf(h.all...), proposal.CountBody{Poll: id, Totals: []uint32{9, 1}, Voters: 10})
			fallthrough
		default:
			h.count(idsOf(h.all...), proposal.CountBody{Poll: id, Totals: []uint32{1, 9}, Voters: 10})
		}
		h.elects(id, h.dee)
	}
}

func TestWithdrawalYieldsOnlyToAHallThatHadNotSeenIt(t *testing.T) {
	tier.Long(t)
	for when, want := range map[string]proposal.Status{
		"before the count": proposal.StatusWithdrawn, "between the signatures": passed,
		"13 days before the hall syncs": passed, "30 days before": proposal.StatusWithdrawn,
	} {
		h := newHallIn(t, 7, member.Rules)
		id := h.noticeRuns(h.opens(h.dee, h.electionTerms(tally.TypeApprove, 1, h.dee, h.cy), fill("cook")))
		h.list(idsOf(h.all...))
		b := h.result(proposal.CountBody{Poll: id, Totals: []uint32{1, 6}, Voters: 7}, proposal.Declaring{})
		withdraw := func() { h.do(h.dee, proposal.KindWithdrawPoll, proposal.WithdrawBody{Poll: id}) }
		switch when {
		case "before the count":
			withdraw()
			h.refused(h.ana, "proposal/decided", proposal.KindCount, b)
		case "between the signatures":
			h.do(h.ana, proposal.KindCount, b)
			withdraw()
			h.do(h.eli, proposal.KindCount, b)
		default:
			days, _ := strconv.Atoi(when[:2])
			h.crossed(b, func() { withdraw(); h.tellerAfter(days) })
		}
		h.tellerAfter(30)
		equal(t, when, h.ana.proposal(id).Status, want)
		equal(t, when+": Cy is elected", h.ana.member(h.cy).Holds("cook"), want == passed)
	}
}

func TestCancelledMeetingThatWasHeldGetsItsMinutes(t *testing.T) {
	h := newHallIn(t, 5, member.Rules)
	id := h.motion()
	h.list(idsOf(h.all...))
	h.crossed(hands(id, 4, 1), func() { h.do(h.bo, meeting.KindCancel, meeting.CancelBody{Meeting: h.at}) })
	h.signMinutes()
	h.closePoll(id)
	h.ends(id, passed, "")
}

func TestItemAndItsRepeatNeverBothPass(t *testing.T) {
	for _, repeatIsFirst := range []bool{false, true} {
		h := newHallIn(t, 7, member.Rules)
		id, repeat := h.motion(budgetFor(h.dee, 900)), record.ID{}
		h.list(idsOf(h.all...))
		pass := func() {
			h.cast(repeat, h.all[:4], yes)
			h.conclude(repeat)
		}
		h.crossed(hands(id, 6, 1), func() {
			h.do(h.bo, proposal.KindDrop, proposal.ItemBody{Poll: id})
			repeat = h.item(proposal.Terms{Type: tally.TypeSimple, Follows: id, Repeat: true}, budgetFor(h.dee, 800))
			if repeatIsFirst {
				pass()
			}
		})
		if repeatIsFirst {
			h.ends(repeat, passed, "")
			h.ends(id, rejected, proposal.EndLapsed)
			continue
		}
		pass()
		h.closePoll(id)
		h.ends(repeat, rejected, proposal.EndRepeated)
		h.ends(id, passed, "")
	}
}

func TestBallotOpposesOnlyWhomItOffered(t *testing.T) {
	tier.Long(t)
	for _, how := range []string{"earlier", "concurrent", "added to a count", "too few are offered"} {
		h, _ := newLargeHall(t)
		id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 3, h.bo, h.cy), fill("cook"))
		for _, d := range h.all[5:] {
			d.signs(d.ballot(id, 0, 1))
		}
		if how != "concurrent" {
			h.settle()
		}
		h.bo.signs(proposal.KindNominate, proposal.NominateBody{Poll: id, Person: h.dee.id()})
		commitAll(h.ana.pull(h.bo))
		h.settle()
		equal(t, "an early voter is asked again", h.ana.c.State().Proposals.Asked(h.ana.proposal(id), h.all[5].id()), true)
		later, want := h.all[:5], h.all[1:4]
		if how == "too few are offered" {
			later, want = later[:3], want[:2]
		}
		if h.cast(id, later, 0, 1, 2); how == "added to a count" {
			h.declare(h.result(proposal.CountBody{Poll: id}, proposal.Declaring{FromApp: true}))
		} else {
			h.end(id)
		}
		h.elects(id, want...)
	}
}

func TestHelperDeclinesForACandidateWithoutADevice(t *testing.T) {
	h, people := newLargeHall(t)
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.dee), fill("cook"))
	h.do(h.bo, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: people[39]})
	h.cast(id, h.all[:5], 0)
	h.cast(id, h.all[5:], 1)
	h.refused(h.dee, "room/not-sponsor", proposal.KindNominate, standDown(id, people[39]))
	h.do(h.eli, proposal.KindNominate, standDown(id, people[39]))
	h.end(id)
	h.elects(id, h.dee)
}

func TestCorrectionKeepsDemandsAndDiscardsWitnesses(t *testing.T) {
	tier.Long(t)
	for _, confirmed := range []bool{false, true} {
		h := newHallIn(t, 12, member.Rules)
		id := h.noticeRuns(h.motion(budgetFor(h.dee, 90_000)))
		h.count(idsOf(h.all...), hands(id, 3, 9))
		h.demand(id, h.all[8:10]...)
		h.do(h.all[5], proposal.KindWitness, h.witnessing(id))
		h.declare(proposal.CountBody{Poll: id, Remove: true})
		h.count(nil, hands(id, 8, 3))
		h.do(h.all[6], proposal.KindWitness, h.witnessing(id))
		h.count(nil, hands(id, 9, 3))
		if h.do(h.all[7], proposal.KindWitness, h.witnessing(id)); confirmed {
			h.cast(id, h.all, yes)
		}
		if h.closePoll(id); confirmed {
			h.ends(id, passed, "")
		} else {
			h.ends(id, rejected, proposal.EndUnconfirmed)
		}
	}
}

func TestCorrectionOfFinalMinutesNeedsAnOfficer(t *testing.T) {
	h := newHallIn(t, 5, member.Rules)
	id := h.noticeRuns(h.motion())
	h.count(idsOf(h.all...), hands(id, 1, 4))
	h.signMinutes()
	right := h.result(hands(id, 4, 1), proposal.Declaring{})
	h.declare(right)
	h.refused(h.dee, "room/not-scrutineer", proposal.KindCount, right)
	equal(t, "in favour without an officer", h.ana.proposal(id).Count.Yes, 1)
	h.do(h.cy, proposal.KindCount, right)
	equal(t, "in favour with one", h.ana.proposal(id).Count.Yes, 4)

	for _, d := range []*testDevice{h.ana, h.bo, h.eli} {
		h.ends(id, proposal.StatusOpen, "")
		h.do(d, proposal.KindCount, proposal.CountBody{Poll: id, Remove: true})
	}
	h.ends(id, rejected, proposal.EndLapsed)
}

func TestResultIsCorrectedAtMostTenTimes(t *testing.T) {
	h := newHallIn(t, 5, member.Rules)
	id := h.motion()
	for i := range uint32(11) {
		h.count(idsOf(h.all...), hands(id, 3, i%2))
	}
	h.refused(h.ana, "room/many-changes", proposal.KindCount, proposal.CountBody{Poll: id, Remove: true})
}

func TestAbsenteesAndTheirProxiesJoinOnlyAnEarlyResult(t *testing.T) {
	for early, against := range map[bool]int{false: 2, true: 4} {
		h := newHallIn(t, 8, member.Rules)
		h.bylaw(member.ProxyMax, 1, "")
		h.do(h.all[6], proposal.KindProxy, proposal.ProxyBody{Holder: h.all[5].id()})
		id := h.motion()
		h.list(idsOf(h.all[:5]...))
		h.declare(h.result(hands(id, 3, 2), proposal.Declaring{Early: early}))
		h.force(h.all[5], proposal.KindCast, vote(id, proposal.No))
		h.noticeRuns(id)
		h.force(h.all[7], proposal.KindCast, vote(id, proposal.No))
		h.closePoll(id)
		equal(t, "the votes against", h.ana.proposal(id).Count.No, against)
		equal(t, "it is rejected", h.ana.proposal(id).Status == rejected, early)
	}
}

func TestScrutineersStayWithinTheirPowers(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.list(idsOf(h.all...))
	budget := hands(h.motion(budgetFor(h.dee, 900)), 5, 0)
	election := proposal.CountBody{Totals: []uint32{5, 2}, Voters: 7}
	election.Poll = h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.cy, h.dee), fill("cook"))
	beyond := h.motion(proposal.Effect{Kind: proposal.EffectOffice, Member: h.bo.id(), Name: member.Sponsor, On: true})
	concluded := h.noticeRuns(h.motion())
	h.end(concluded)
	for _, c := range []struct {
		code    string
		figures proposal.CountBody
		change  func(b *proposal.CountBody)
	}{
		{"room/raised", budget, func(b *proposal.CountBody) { b.Result.Wording.Amounts[0]++ }},
		{"room/needs-signed", budget, func(b *proposal.CountBody) { b.Poll = beyond }},
		{"room/concluded", budget, func(b *proposal.CountBody) { b.Poll = concluded }},
		{"room/cast", budget, func(b *proposal.CountBody) { b.Blank = 3 }},
		{"room/inquorate", budget, func(b *proposal.CountBody) { b.Result.Members = 100 }},
		{"room/count-form", budget, func(b *proposal.CountBody) { b.Result.Present = nil }},
		{"room/winners", election, func(b *proposal.CountBody) { b.Result.Winners = []uint16{0, 1} }},
		{"room/winners", election, func(b *proposal.CountBody) { b.Result.Unheard = []uint16{0} }},
		{"room/count-form", election, func(b *proposal.CountBody) {
			b.Result.Options[1], b.Result.Unheard = h.ana.id(), []uint16{1}
		}},
		{"room/concerned", election, func(b *proposal.CountBody) { b.Result.Options[0] = h.ana.id() }},
		{"poll/candidate", election, func(b *proposal.CountBody) { b.Result.Options[0] = record.ID{1} }},
	} {
		b := h.result(c.figures, proposal.Declaring{})
		c.change(&b)
		h.refused(h.ana, c.code, proposal.KindCount, b)
	}

	h.household(h.ana, h.eli)
	budget = h.result(budget, proposal.Declaring{})
	h.do(h.ana, proposal.KindCount, budget)
	h.refused(h.eli, "room/one-household", proposal.KindCount, budget)
}

func TestHolderWhoStaysCannotStand(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.seatBoard(idsOf(h.bo, h.cy, h.all[6])...)
	terms := h.electionTerms(tally.TypeApprove, 1, h.bo, h.dee)
	terms.Title, terms.Rule, terms.ClosesAt = "Board", proposal.Ordinary, h.clock+1e9
	terms.Effects = []proposal.Effect{replacing(0, h.cy)}
	kind, body, err := terms.Record(h.bo.c.People(), h.bo.id())
	equal(t, "the terms", errorText(err), "")
	h.hole(true, h.bo, "election/candidate-stays", kind, body)
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.cy, h.dee), replacing(0, h.cy))
	h.refused(h.bo, "election/candidate-stays", proposal.KindNominate,
		proposal.NominateBody{Poll: id, Person: h.bo.id()})
}

func TestEveryNodeDoubtsAFalseResult(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.list(idsOf(h.all[:5]...))
	for want, change := range map[string]func(b *proposal.CountBody){
		"":                 func(*proposal.CountBody) {},
		"doubt/outcome":    func(b *proposal.CountBody) { b.Result.Carried = true },
		"doubt/attendance": func(b *proposal.CountBody) { b.Result.Present[0]++ },
		"doubt/app-votes":  func(b *proposal.CountBody) { b.Result.AppVotes[0].Marks[0] = tally.MarkYes },
		"doubt/unrecorded": func(b *proposal.CountBody) { b.Result.Wording.Title = "Another" },
		"doubt/notice":     func(b *proposal.CountBody) { b.Result.Early = false },
	} {
		id := h.motion()
		h.cast(id, h.all[6:], no)
		b := h.result(hands(id, 1, 4), proposal.Declaring{Early: true, FromApp: true})
		change(&b)
		h.declare(b)
		s, got := h.dee.c.State(), ""
		held := func(record.ID) (int64, bool) { return h.clock, true }
		roll := func(record.ID) proposal.RollBody { return s.Proposals.RollOf(h.at) }
		for _, doubt := range s.Proposals.Doubts(s.People, h.dee.proposal(id), held, roll) {
			got += doubt.Code
		}
		equal(t, "the doubts", got, want)
		h.tellerAfter(13)
		h.ends(id, proposal.StatusOpen, "")
		h.closePoll(id)
		equal(t, "unchallenged, it passes", h.ana.proposal(id).Status == passed, b.Result.Carried)
	}
}

func TestPaperResultOutlastsTheKeyOfASecretVote(t *testing.T) {
	tier.Long(t)
	h := newHallIn(t, 9, member.Rules)
	work, terms := h.withTrustees(), h.electionTerms(tally.TypeApprove, 1, h.bo, h.dee)
	terms.Secret = true
	id := h.opens(h.bo, terms, fill("cook"))
	h.do(h.cy, proposal.KindSupport, proposal.SupportBody{Poll: id})
	for _, d := range h.all[:5] {
		d.seals(id, d.id(), 0)
	}
	h.list(idsOf(h.all...))
	b := h.result(proposal.CountBody{Poll: id, Totals: []uint32{2, 7}, Voters: 9}, proposal.Declaring{})
	b.Result.Options[1] = h.cy.id() // whom the hall nominated, unaware of the key
	h.declare(b)
	h.demand(id, h.all[7:]...)
	h.closePoll(id)
	work()
	h.ends(id, rejected, proposal.EndUnconfirmed)
}

func TestDirectorsWhoConcludeHaveSigned(t *testing.T) {
	for _, seats := range []int{3, 5} {
		h := newHallIn(t, 7, member.Rules)
		h.seatBoard(idsOf(without(h.all[1:], h.eli)[:seats]...)...)
		id := h.boardBudget()
		h.end(id, named(yes, h.bo, h.cy, h.dee)...)
		equal(t, "two officers are enough", h.ana.proposal(id).Status == passed, seats == 3)
		h.cast(id, h.all[3:4], yes)
		h.ends(id, passed, "")
		noneFailed(t, h.ana.proposal(id))
	}
}

func TestNoticeIsTheMandateOnlyForWhatAMeetingDecides(t *testing.T) {
	h := newHallIn(t, 5, member.Rules)
	opening := func(role string) string {
		terms := h.electionTerms(tally.TypeApprove, 1, h.dee)
		terms.Title, terms.Rule, terms.Effects, terms.ClosesAt = role, proposal.Ordinary, []proposal.Effect{fill(role)}, h.clock
		kind, body, err := terms.Record(h.bo.c.People(), h.bo.id())
		return errorText(err) + h.bo.tries(kind, body)
	}
	equal(t, "an auditor", opening(member.Auditor), "")
	refuse(t, opening(member.Scrutineer), "election/no-mandate")
	h.bylaw(member.MeetingDecides, 0, "usual")
	refuse(t, opening(member.Auditor), "election/no-mandate")
}

func TestItemKeepsItsRuleWhenResultsAreAdopted(t *testing.T) {
	h := newHall(t, 5)
	old := h.motion()
	h.adopt(member.Rules)
	for id, declares := range map[record.ID]bool{old: false, h.motion(): true} {
		h.count(idsOf(h.all...), hands(id, 4, 1))
		equal(t, "it can be removed", h.ana.tries(proposal.KindCount, proposal.CountBody{Poll: id, Remove: true}) == "", declares)
		h.closePoll(id)
		h.ends(id, passed, "")
	}
}

func TestMeetingStrikesABudget(t *testing.T) {
	for _, rules := range []int64{4, member.Rules} {
		h := newHallIn(t, 7, rules)
		id := h.noticeRuns(h.motion(budgetFor(h.dee, 900), budgetFor(h.dee, 300)))
		strike := proposal.FloorAmendBody{Poll: id, Revision: 1, Title: "Only the roof", Amounts: []int64{0, 300}}
		if rules == 4 {
			h.refused(h.bo, "room/raised", proposal.KindFloorAmend, strike)
			continue
		}
		h.do(h.bo, proposal.KindFloorAmend, strike)
		h.list(idsOf(h.all...))
		count := hands(id, 5, 0)
		count.Revision = 2
		h.declare(h.result(count, proposal.Declaring{}))
		h.closePoll(id)
		noneFailed(t, h.ana.proposal(id))
		equal(t, "budgets", h.ana.c.State().Ledger.Budgets.Len(), 1)
	}
}

func TestLaterResultOfAMeetingPrevails(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.list(idsOf(h.all...))
	const items = 6
	for n := range int64(items) {
		id := h.noticeRuns(h.motion(proposal.Effect{Kind: proposal.EffectCreditLimit, Member: h.dee.id(), Unit: "euro", Amount: n + 1}))
		h.declare(h.result(hands(id, 5, 0), proposal.Declaring{}))
	}
	for n := range int64(items) {
		h.tellerAfter(60)
		s := h.ana.c.State()
		equal(t, "the limit", s.Ledger.Limit(s.People, ledger.AccountKey{Unit: "euro", Owner: h.dee.id()}), n+1)
	}
}

func TestTellerDoesNotWaitForAnItemThatOthersClosed(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	keys := []record.Key{h.ana.device(), h.bo.device(), h.cy.device()}
	slices.SortFunc(keys, func(a, b record.Key) int { return slices.Compare(a[:], b[:]) })
	var last record.ID
	for n := range int64(2) {
		last = h.motion(proposal.Effect{Kind: proposal.EffectCreditLimit, Member: h.dee.id(), Unit: "euro", Amount: n + 1})
		h.cast(last, h.all, yes)
		h.end(last)
	}
	h.decide(proposal.Effect{Kind: proposal.EffectTellers, Keys: keys})
	for _, d := range []*testDevice{h.ana, h.bo, h.ana, h.cy, h.ana, h.cy} { // Bo closes only the first
		d.ack()
		due, _ := d.c.DueWithKey(d.key, time.UnixMilli(h.clock).AddDate(0, 0, 60))
		for _, r := range due {
			d.write(r.Kind, r.Body)
		}
		commitAll(h.all...)
	}
	equal(t, "the second item", h.ana.proposal(last).Status, proposal.StatusPassed)
}
