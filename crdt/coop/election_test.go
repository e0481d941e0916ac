package coop_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
)

func (h *hall) withdraws(id record.ID, d *testDevice) {
	h.do(d, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: d.id(), Withdraw: true})
}

func TestLoserWhoWithdrawsChangesNoResult(t *testing.T) {
	tier.Long(t)
	for _, where := range []string{"app", "room"} {
		for _, how := range []string{"stays", "withdraws", "leaves"} {
			h := newHall(t, 12)
			loser := h.all[11]
			id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 2, h.bo, h.dee, loser), fill("cook"))
			if where == "app" {
				h.cast(id, h.all[:4], 0, 1)
				h.cast(id, h.all[4:9], 0)
				h.cast(id, h.all[9:10], 0, 2)
			}
			if how == "withdraws" {
				h.withdraws(id, loser)
			}
			if where == "app" {
				h.end(id)
			} else {
				h.count(idsOf(h.all[:10]...), proposal.CountBody{Poll: id, Totals: []uint32{10, 4, 1}, Voters: 10})
			}
			if how == "leaves" {
				h.leave(loser)
			}
			h.closePoll(id)
			if !h.ana.member(h.dee).Holds("cook") {
				t.Errorf("in the %s, the loser %s: Dee is not elected", where, how)
			}
		}
	}
}

func TestCandidateWhoStandsAgainIsLateOnlyAfterTheConclusion(t *testing.T) {
	tier.Long(t)
	for _, inTime := range []bool{true, false} {
		h := newHall(t, 12)
		loser := h.all[11]
		id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 2, h.bo, h.dee, loser), fill("cook"))
		if h.withdraws(id, loser); inTime {
			h.stands(id, loser)
		}
		h.cast(id, h.all[:4], 0, 1)
		h.cast(id, h.all[4:9], 0)
		h.cast(id, h.all[9:10], 0, 2)
		if h.end(id); !inTime {
			h.stands(id, loser)
		}
		h.closePoll(id)
		h.ends(id, passed, "")
		equal(t, "Dee, with 4 of 10, is elected", h.ana.member(h.dee).Holds("cook"), inTime)
	}
}

func TestWithdrawalBeforeTheVoteLeavesAnElectionUnopposed(t *testing.T) {
	tier.Long(t)
	for _, where := range []string{"app", "room", "room, by their nominator"} {
		h := newHall(t, 12)
		id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 2, h.bo, h.dee, h.cy), fill("cook"))
		if where == "app" {
			h.withdraws(id, h.cy)
			h.cast(id, h.all[:4], 0, 1)
			h.cast(id, h.all[4:10], 0)
			h.end(id)
		} else {
			if where == "room" {
				h.cast(id, h.all[:1], 2) // the count replaces it
				h.withdraws(id, h.cy)
			} else {
				h.do(h.bo, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: h.cy.id(), Withdraw: true})
			}
			h.count(idsOf(h.all[:10]...), proposal.CountBody{Poll: id, Totals: []uint32{10, 4, 0}, Voters: 10})
		}
		h.cast(id, h.all[11:], 2)
		h.closePoll(id)
		h.ends(id, passed, "")
		equal(t, "Dee, with 4 of 11 in the "+where+", is elected", h.ana.member(h.dee).Holds("cook"), false)
	}
}

func TestAppConfirmsACountFromWhichACandidateHadWithdrawn(t *testing.T) {
	h := newHall(t, 12)
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.bo, h.dee), fill("cook"))
	h.withdraws(id, h.dee)
	h.count(idsOf(h.all[:10]...), proposal.CountBody{Poll: id, Totals: []uint32{6, 7}, Voters: 10})
	h.demand(id, h.all[8:10]...)
	h.cast(id, h.all[:8], 0)
	h.closePoll(id)
	h.ends(id, passed, "")
}

func TestConfirmedTieOpensItsRunOff(t *testing.T) {
	tier.Long(t)
	for _, seats := range []int{1, 2} {
		for _, by := range []string{"witnesses", "the app", "another tie"} {
			h := newHall(t, 12)
			h.bylaw(member.PollClause("approve", member.PollTie), 0, string(tally.TieAgain))
			id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, seats, h.bo, h.cy, h.dee, h.all[11]), fill("cook"))
			b, sure := proposal.CountBody{Poll: id, Totals: []uint32{0, 5, 5, 0}, Voters: 10}, []int{}
			if seats == 2 {
				b.Totals[0], sure = 10, []int{0}
			}
			h.count(idsOf(h.all[:10]...), b)
			h.demand(id, h.all[8:10]...)
			if by == "witnesses" {
				h.do(h.all[5], proposal.KindWitness, h.witnessing(id))
				h.do(h.all[6], proposal.KindWitness, h.witnessing(id))
			} else {
				h.cast(id, h.all[:4], append(sure, 1)...)
				h.cast(id, h.all[4:8], append(sure, map[string]int{"the app": 2, "another tie": 3}[by])...)
			}
			h.closePoll(id)
			poll, opened := h.ana.pollOf(id), h.ana.c.State().Proposals.Proposals.Has(proposal.RunOffID(id))
			if want := by != "another tie"; opened != want || (poll.End == proposal.EndRunOff) != want {
				t.Errorf("%d seats, %s: it ends as %q; a run-off is open: %v", seats, by, poll.End, opened)
			}
			equal(t, "Bo is elected", h.ana.member(h.bo).Holds("cook"), seats == 2)
		}
	}
}

func TestAuthorizingAPostVoidsNoBoardsElection(t *testing.T) {
	h := newBoardroom(t)
	pat := h.onPaper(1)[0]
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.bo, h.dee), fill("chair"), byBoard)
	for _, role := range []string{"chair", "carer"} {
		terms := member.HelperTerms{Role: role, May: member.ScopeShifts}
		h.do(h.ana, member.KindAuthorize, member.AuthorizeBody{Owner: pat, Terms: terms})
	}
	h.end(id, named(1, h.bo, h.cy, h.dee)...)
	noneFailed(t, h.ana.proposal(id))
	people := h.ana.c.People()
	equal(t, "Dee is the chair", slices.Equal(people.Holders("chair"), idsOf(h.dee)), true)
	equal(t, "the board has made her Pat's helper", people.ActsFor(h.dee.id(), pat), false)
	equal(t, "another role still helps", people.RoleSigns("carer"), true)
}

// The totals of a secret vote or a count cannot show how many ballots approved nothing, so no result may depend on it.
func TestApprovalOfNoOptionIsAVoteCast(t *testing.T) {
	tier.Long(t)
	for _, where := range []string{"app", "secret", "room"} {
		for inFavour, want := range map[int]proposal.Status{5: rejected, 6: passed} {
			h := newHall(t, 12)
			terms := proposal.Terms{Type: tally.TypeApprove, Meeting: h.at, Secret: where == "secret"}
			terms.Choices = []proposal.Choice{{Text: "Oven"}, {Text: "Freezer"}, {Text: "Van"}}
			ballots := make([][]int, 10)
			copy(ballots, append(slices.Repeat([][]int{{0, 1, 2}}, 3), slices.Repeat([][]int{{0}}, inFavour-3)...))
			work := func() {}
			if terms.Secret {
				work = h.withTrustees()
			}
			id := h.opens(h.bo, terms, budgetFor(h.dee, 1000))
			switch where {
			case "app":
				for i, marks := range ballots {
					h.cast(id, h.all[i:i+1], marks...)
				}
				h.end(id)
			case "secret":
				h.do(h.cy, proposal.KindSupport, proposal.SupportBody{Poll: id})
				work()
				for i, marks := range ballots {
					h.all[i].seals(id, h.all[i].id(), marks...)
				}
				h.settle()
				h.end(id)
			case "room":
				totals := []uint32{uint32(inFavour), 3, 3}
				h.count(idsOf(h.all[:10]...), proposal.CountBody{Poll: id, Totals: totals, Voters: 10})
			}
			h.closePoll(id)
			if work(); h.ana.proposal(id).Status != want {
				t.Errorf("%s, %d of 10: it is %s, want %s", where, inFavour, h.ana.proposal(id).Status, want)
			}
		}
	}
}

// Otherwise a candidate's voters could lower the bar by also ticking none on their secret ballots.
func TestVotesForNoneLowerNoMajority(t *testing.T) {
	h := newHall(t, 12)
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.bo, h.dee), fill("cook"), budgetFor(h.cy, 1000))
	h.cast(id, h.all[:4], 0)
	h.cast(id, h.all[4:7], 1)
	h.cast(id, h.all[7:10])
	h.end(id)
	h.closePoll(id)
	h.ends(id, rejected, "")
}

func TestApprovalOfNoOptionAbstainsUnderRules3(t *testing.T) {
	h := &hall{mill: newMill(t, rules3)}
	h.bylaw(member.MeetingDecides, 0, member.ByVotesCast)
	h.at = h.do(h.bo, meeting.KindCall, meetingCall(h.bo, h.cy))
	terms := proposal.Terms{Type: tally.TypeApprove, Meeting: h.at, Choices: []proposal.Choice{{Text: "Oven"}, {Text: "Van"}}}
	id := h.opens(h.bo, terms, budgetFor(h.dee, 1000))
	h.cast(id, h.all[:2], 0)
	h.cast(id, h.all[2:5])
	h.conclude(id)
	h.ends(id, passed, "")
}

func TestLateNomineesOwnBallotWinsNoRoleThatTheRoomCannotFill(t *testing.T) {
	for _, role := range []string{member.Sponsor, member.Scrutineer} {
		h := newHall(t, 12)
		terms, late := h.electionTerms(tally.TypeElect, 2, h.dee), h.all[11]
		mandate := proposal.MandateBody{Role: role, Seats: 2, Type: tally.TypeElect, Convener: h.bo.id()}
		terms.Mandate = h.decided(proposal.NewEffect(proposal.EffectMandate, mandate)).ID
		id := h.opens(h.bo, terms, fill(role))
		h.cast(id, h.all[:10], 0)
		h.end(id)
		h.stands(id, late)
		h.cast(id, h.all[11:], 1)
		h.closePoll(id)
		h.ends(id, passed, "")
		equalSlices(t, "the winners for "+role, h.ana.pollOf(id).Winners, []int{0})
	}
}

func TestLoserWhoWithdrawsAndStandsAgainChangesNoResult(t *testing.T) {
	tier.Long(t)
	for _, where := range []string{"app", "room"} {
		h := newHall(t, 12)
		loser := h.all[11]
		id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 2, h.bo, h.dee, loser), fill("cook"))
		h.cast(id, h.all[:4], 0, 1)
		h.cast(id, h.all[4:9], 0)
		h.cast(id, h.all[9:10], 0, 2)
		if h.withdraws(id, loser); where == "app" {
			h.end(id)
		} else {
			h.count(idsOf(h.all[:10]...), proposal.CountBody{Poll: id, Totals: []uint32{10, 4, 1}, Voters: 10})
		}
		h.stands(id, loser)
		h.closePoll(id)
		equal(t, "Dee is elected in the "+where, h.ana.member(h.dee).Holds("cook"), true)
	}
}

func TestNominationAfterTheBallotsElectsNoRejectedCandidate(t *testing.T) {
	tier.Long(t)
	for how, elected := range map[string]bool{
		"stands": false, "is nominated": false, "stands twice": false,
		"stands before the quorum": true, "is nominated before a count": true,
	} {
		h := newHall(t, 12)
		rival := h.all[11]
		id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 2, h.bo, h.dee), fill("cook"))
		if h.cast(id, h.all[:1], 0, 1); how == "stands before the quorum" {
			h.stands(id, rival)
		}
		h.cast(id, h.all[1:3], 0, 1)
		h.cast(id, h.all[3:10], 0)
		switch how {
		case "stands":
			h.stands(id, rival)
		case "stands twice":
			h.stands(id, rival)
			h.withdraws(id, rival)
			h.stands(id, rival)
		case "is nominated", "is nominated before a count":
			h.do(h.bo, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: rival.id()})
		}
		if h.cast(id, h.all[11:], 2); how == "is nominated before a count" {
			h.count(idsOf(h.all[:10]...), proposal.CountBody{Poll: id, Totals: []uint32{10, 3, 0}, Voters: 10})
		} else {
			h.end(id)
		}
		h.closePoll(id)
		h.ends(id, passed, "")
		if got := h.ana.member(h.dee).Holds("cook"); got != elected {
			t.Errorf("a rival %s: Dee, with 3 votes, is elected: %v", how, got)
		}
	}
}

func TestRunOffInTheRoomOutlastsALosersDeparture(t *testing.T) {
	for _, lot := range []uint32{0, 1, 2, 3} {
		h := newHall(t, 9)
		loser := h.all[8]
		id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, loser, h.bo, h.cy), fill("cook"))
		b := proposal.CountBody{Poll: id, Totals: []uint32{3, 3, 3}, Voters: 9, RunOff: []uint32{1, 2, 6}, Lot: lot}
		h.count(idsOf(h.all...), b)
		h.leave(loser)
		h.closePoll(id)
		if winners := h.ana.pollOf(id).Winners; !slices.Equal(winners, []int{2}) {
			t.Errorf("with the lot %d, the winners are %v", lot, winners)
		}
	}
}

func TestCandidateWithoutTheBoardsMajorityFailsAlone(t *testing.T) {
	for _, onPaper := range []bool{false, true} {
		h := newBoardroom(t)
		id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 2, h.bo, h.cy, h.dee), fill("delegate"), byBoard)
		votes := named(0, h.bo, h.cy, h.dee)
		votes[0].Marks = []uint16{0, 1}
		for i := range votes {
			if onPaper {
				votes[i].Director, votes[i].Reason = record.ID{}, ""
			}
		}
		h.end(id, votes...)
		if got := h.ana.c.People().Holders("delegate"); !slices.Equal(got, idsOf(h.bo)) {
			t.Errorf("on paper: %v; %d are elected, want only Bo", onPaper, len(got))
		}
	}
}

// newHallWithWorkers returns nine members who may each hold one proxy. Four are workers, who elect the seat "staff".
func newHallWithWorkers(t *testing.T) (*hall, []*testDevice) {
	h := newHall(t, 9)
	workers := h.all[5:]
	h.bylaw(member.ProxyMax, 1, "")
	h.decide(proposal.NewEffect(proposal.EffectClass, member.Class{Name: "Customers"})) // the default class
	h.decide(proposal.NewEffect(proposal.EffectClass, member.Class{Name: "Workers"}))
	h.decide(proposal.Effect{Kind: proposal.EffectClassMove, Name: "Workers", Members: idsOf(workers...)})
	h.decide(proposal.NewEffect(proposal.EffectBoard, member.Charter{
		Name: "Board", Seats: []member.SeatGroup{{Role: "staff", Class: "Workers", Count: 1}}, Months: 12, Unit: "euro",
	}))
	return h, workers
}

func TestOnlyAProxyOfTheElectingClassReplacesAnAbsentee(t *testing.T) {
	h, workers := newHallWithWorkers(t)
	h.do(h.cy, proposal.KindProxy, proposal.ProxyBody{Holder: workers[0].id(), Scope: h.at}) // does not count here
	h.do(workers[3], proposal.KindProxy, proposal.ProxyBody{Holder: h.dee.id(), Scope: h.at})
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, workers[:2]...), fill("staff"))
	roll := proposal.RollBody{Meeting: h.at, Present: idsOf(h.all[:7]...)}
	roll.Proxies = []proposal.WrittenProxy{{Member: workers[2].id(), Holder: workers[0].id()}}
	h.do(h.ana, proposal.KindRoll, roll)
	h.do(h.eli, proposal.KindRoll, roll)
	h.count(nil, proposal.CountBody{Poll: id, Totals: []uint32{2, 1}, Voters: 3})
	item, _ := h.ana.c.State().Proposals.Items.Get(id)
	equal(t, "present or represented", item.Present.Counted, 3)
	kind, body := h.ana.pollOf(id).BallotRecord(1, []int{1}, "")
	equal(t, "a worker's grantor votes", workers[2].tries(kind, body), "vote/in-room")
	equal(t, "Dee's grantor votes", workers[3].tries(kind, body), "")
}

func TestOptionThatMovesMoneyNeedsThreeOwnVotesInTheApp(t *testing.T) {
	tier.Long(t)
	for how, want := range map[string]proposal.Status{
		"two": rejected, "two and a proxy": rejected, "two for a tie": rejected, "three": passed, "two in the room": passed,
	} {
		h := newHall(t, 12)
		h.bylaw(member.ProxyMax, 1, "")
		terms := proposal.Terms{Type: tally.TypeApprove, Meeting: h.at, Choices: []proposal.Choice{
			{Text: "Oven", Effects: []proposal.Effect{budgetFor(h.bo, 900_000)}}, {Text: "Van"},
		}}
		id, officers := h.opens(h.bo, terms, budgetFor(h.cy, 1000)), h.all[1:3]
		switch how {
		case "two and a proxy":
			h.do(h.dee, proposal.KindProxy, proposal.ProxyBody{Holder: h.bo.id()})
			fallthrough
		case "two":
			h.cast(id, officers, 0)
		case "two for a tie":
			h.cast(id, officers, 0, 1)
		case "three":
			h.cast(id, h.all[:3], 0)
		}
		if how == "two in the room" {
			h.count(idsOf(h.all[:5]...), proposal.CountBody{Poll: id, Totals: []uint32{2, 1}, Voters: 3})
		} else {
			h.end(id)
		}
		h.closePoll(id)
		equal(t, how, h.ana.proposal(id).Status, want)
	}
}

// The withdrawal can be ordered before the votes of a hall that had not seen it.
func TestWhoeverNominatedTheWinnerCannotElectALoser(t *testing.T) {
	tier.Long(t)
	for _, where := range []string{"app", "room", "board"} {
		h, effects := newBoardroom(t), []proposal.Effect{fill("cook"), byBoard}
		if where != "board" {
			h, effects = newHall(t, 12), effects[:1]
		}
		id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.bo, h.dee, h.cy), effects...)
		h.cast(id, h.all[1:2], 0, 2) // the author's own ballot prevents no withdrawal
		for _, d := range []*testDevice{h.dee, h.cy} {
			h.do(h.bo, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: d.id(), Withdraw: true})
		}
		signers, kind := h.all[1:3], proposal.KindConclude
		var body any = proposal.ConclusionBody{Poll: id, Revision: 1}
		switch where {
		case "app":
			h.cast(id, h.all[2:4], 0)
			h.cast(id, h.all[4:], 1)
		case "board":
			body = proposal.ConclusionBody{Poll: id, Revision: 1, Votes: named(1, h.cy, h.dee)}
		case "room":
			roll := proposal.RollBody{Meeting: h.at, Present: idsOf(h.all[:10]...)}
			h.do(h.ana, proposal.KindRoll, roll)
			signers, kind = []*testDevice{h.ana, h.eli}, proposal.KindCount
			body = proposal.CountBody{
				Poll: id, Revision: 1, Roll: h.do(h.eli, proposal.KindRoll, roll), Totals: []uint32{1, 9, 0}, Voters: 10,
			}
		}
		h.refused(signers[0], "room/has-votes", kind, body)

		h.stands(id, h.dee)
		for _, d := range signers {
			h.do(d, kind, body)
		}
		h.tellerAfter(20)
		equalSlices(t, "the winners in the "+where, h.ana.pollOf(id).Winners, []int{1})
	}
}

func TestStrayPaperForAWithdrawnNomineeStopsNoCount(t *testing.T) {
	for _, kind := range []tally.Type{tally.TypeApprove, tally.TypeElect} {
		h := newHall(t, 12)
		id := h.opens(h.bo, h.electionTerms(kind, 1, h.cy, h.dee), fill("cook"))
		h.do(h.bo, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: h.dee.id(), Withdraw: true})
		count := proposal.CountBody{Poll: id, Totals: []uint32{8, 2}, Voters: 10}
		if kind == tally.TypeElect {
			count = proposal.CountBody{Poll: id, Ranked: []proposal.RankedPaper{
				{Marks: []uint16{0, 1}, Copies: 8}, {Marks: []uint16{1}, Copies: 2},
			}}
		}
		h.count(idsOf(h.all[:10]...), count)
		h.closePoll(id)
		equalSlices(t, "the winners of "+string(kind), h.ana.pollOf(id).Winners, []int{0})
	}
}

func TestRunOffInTheRoomAppliesOnlyToItsCandidates(t *testing.T) {
	for _, how := range []string{"both leave", "one left before the count"} {
		h := newHall(t, 12)
		first, second := h.all[10], h.all[11]
		id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, first, second, h.bo, h.cy), fill("cook"))
		b := proposal.CountBody{Poll: id, Totals: []uint32{5, 5, 4, 4}, Voters: 10, RunOff: []uint32{2, 8}}
		var want []int
		if how == "one left before the count" {
			b.Totals, b.RunOff, want = []uint32{6, 4, 4, 4}, []uint32{1, 2, 7}, []int{3}
			h.leave(first)
		}
		h.count(idsOf(h.all[:10]...), b)
		if h.leave(second); how == "both leave" {
			h.leave(first)
		}
		h.closePoll(id)
		equalSlices(t, how+": the winners", h.ana.pollOf(id).Winners, want)
	}
}

// Only motions and approval polls can move money. A draw can fill a role, but keeps its own quorum at a meeting.
func TestTwoOfficersTakeNothingByAnyTypeOfPoll(t *testing.T) {
	for _, kind := range tally.Types() {
		if !kind.Motion() && kind != tally.TypeApprove {
			for _, effect := range proposal.EffectKinds() {
				if proposal.MayCarry(kind, effect) && effect != proposal.EffectTask && effect != proposal.EffectFill {
					t.Errorf("a poll of the type %s may carry %s", kind, effect)
				}
			}
		}
	}
	for _, top := range []int{0, 1} {
		h := newHall(t, 5)
		id := h.opens(h.bo, proposal.Terms{Type: tally.TypeDraw, Meeting: h.at, Top: top}, fill("cook"))
		h.cast(id, h.all[1:3], tally.MarkIn)
		h.end(id)
		h.closePoll(id)
		h.ends(id, rejected, "")
	}
}

func TestMinutesGiveNoHolderTooManyProxies(t *testing.T) {
	h, workers := newHallWithWorkers(t)
	h.do(h.dee, proposal.KindProxy, proposal.ProxyBody{Holder: workers[0].id(), Scope: h.at})
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, workers[:2]...), fill("staff"))
	roll := proposal.RollBody{Meeting: h.at, Present: idsOf(h.ana, h.bo, h.cy, h.eli, workers[0], workers[1])}
	roll.Proxies = []proposal.WrittenProxy{{Member: workers[2].id(), Holder: workers[0].id()}}
	h.do(h.ana, proposal.KindRoll, roll)
	h.do(h.eli, proposal.KindRoll, roll)
	h.count(nil, proposal.CountBody{Poll: id, Totals: []uint32{2, 1}, Voters: 3})

	m := meeting.Meeting{ID: h.at}
	h.ana.c.State().Proposals.CountAttendance(h.ana.c.People(), &m, h.ana.c.People().RoomVoters(), roll.Present)
	equalSlices(t, "the proxies", m.Proxies, []meeting.Proxy{{Member: workers[2].id(), Holder: workers[0].id()}})
	equal(t, "present or represented", m.Counted, 7)
}

func TestWhoeverNominatedTheWinnerOfASecretVoteCannotElectALoser(t *testing.T) {
	tier.Long(t)
	for how, want := range map[string]int{"withdrawn": 1, "withdraws": 0, "withdrawn and loses": 0} {
		h := newHall(t, 12)
		work := h.withTrustees()
		terms := h.electionTerms(tally.TypeApprove, 1, h.bo, h.dee)
		terms.Secret = true
		id := h.opens(h.bo, terms, fill("cook"))
		h.do(h.cy, proposal.KindSupport, proposal.SupportBody{Poll: id})
		work()
		by, forBo := h.bo, 3
		if how == "withdraws" {
			by = h.dee
		} else if how == "withdrawn and loses" {
			forBo = 7
		}
		h.do(by, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: h.dee.id(), Withdraw: true})
		for i, d := range h.all[:10] {
			marks := []int{1}
			if i < forBo {
				marks = []int{0}
			}
			d.seals(id, d.id(), marks...)
		}
		h.settle()
		h.end(id)
		h.closePoll(id)
		work()
		equalSlices(t, how+": the winners", h.ana.pollOf(id).Winners, []int{want})
		equal(t, how+": Dee is the cook", h.ana.member(h.dee).Holds("cook"), want == 1)
		equal(t, how+": Dee stays withdrawn", len(h.ana.pollOf(id).Withdrawn) == 1, want == 0)
	}
}
