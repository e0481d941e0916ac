package coop_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
)

// carriesWithoutDee has the room record three votes in favour, of which only the two officers' are signatures.
func (b boardroom) carriesWithoutDee(id record.ID) {
	b.endInRoom(id, named(yes, b.bo, b.cy, b.fay), named(no, b.dee, b.gus))
}

// everyMerge checks the state after each order of two chains of records that keeps the order within each. It counts
// those orders.
func (h *hall) everyMerge(a *coop.Acts, left, right []*record.Record, check func(*coop.Acts)) (orders int) {
	if len(left)+len(right) == 0 {
		check(a)
		return 1
	}
	if len(left) > 0 {
		after, _ := h.ana.c.ApplyTo(a, left[0])
		orders += h.everyMerge(after, left[1:], right, check)
	}
	if len(right) > 0 {
		after, _ := h.ana.c.ApplyTo(a, right[0])
		orders += h.everyMerge(after, left, right[1:], check)
	}
	return orders
}

// TestReplacedBallotsSignNothingInEveryOrder has Dee cast each sequence of up to three ballots at home, of which the
// room hears none, and commits them among the room's records in every order. Hers would be the third signature.
func TestReplacedBallotsSignNothingInEveryOrder(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	sequences := [][]int{
		{yes}, {no}, {yes, no}, {no, yes}, {yes, yes}, {yes, no, yes}, {no, yes, no}, {yes, yes, no}, {yes, no, no},
	}
	for _, rules := range []int64{7, member.Rules} {
		var orders, paid int
		for _, marks := range sequences {
			b := newBoardroomIn(t, rules)
			id := b.fridge()
			start := &b.ana.c.State().Acts
			known := len(b.bo.held)
			var ballots []*record.Record
			for _, mark := range marks {
				kind, body := b.dee.ballot(id, mark)
				b.dee.signs(b.dee.c.Bind(kind, encodeBody(body)))
				ballots = append(ballots, b.dee.held[len(b.dee.held)-1])
			}
			b.carriesWithoutDee(id)
			b.ana.pull(b.bo, b.dee)
			orders += b.everyMerge(start, b.bo.held[known:], ballots, func(a *coop.Acts) {
				p, _ := a.Proposals.Proposals.Get(id)
				equal(t, fmt.Sprint("the count after ", marks), p.Count, proposal.Count{Yes: 3, No: 2})
				if a.Ledger.Budgets.Has(ledger.BudgetKey{Proposal: id}) {
					paid++
				}
			})
		}
		t.Logf("rules %d: %d of %d orders approve the money", rules, paid, orders)
		equal(t, "orders", orders, 64)
		equal(t, fmt.Sprint("an unseen ballot signs under rules ", rules), paid > 0, rules == 7)
	}
}

// TestLaterYesSignsOnlyAfterBothSignatures has the officers conclude concurrently, by either means, and Dee see each of
// their signatures or not.
func TestLaterYesSignsOnlyAfterBothSignatures(t *testing.T) {
	t.Parallel()
	for _, byLog := range []bool{false, true} {
		for _, sees := range [][2]bool{{false, false}, {true, false}, {false, true}, {true, true}} {
			b := newBoardroomIn(t, member.Rules)
			id := b.fridge()
			b.cast(id, []*testDevice{b.bo, b.cy, b.fay}, yes)
			b.atHome(b.fay, proposal.KindCast, vote(id, proposal.No))
			for i, officer := range []*testDevice{b.bo, b.cy} {
				if byLog {
					b.atHome(officer, meeting.KindSign, meetingMinutes(b.at, 1, b.bo, b.cy))
				} else {
					b.atHome(officer, proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: 1})
				}
				if sees[i] {
					b.dee.pull(officer)
				}
			}
			b.atHome(b.dee, proposal.KindCast, vote(id, proposal.Yes))
			b.settle()
			story := fmt.Sprintf("passed by minutes: %v, signatures seen: %v", byLog, sees)
			equal(t, story, b.ana.proposal(id).Status == passed, sees[0] && sees[1])
		}
	}
}

func TestDirectorConfirmsAYesThatWasNotSeen(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	id := b.fridge()
	b.atHome(b.fay, proposal.KindCast, vote(id, proposal.Yes))
	body := proposal.ConclusionBody{Poll: id, Revision: 1, Votes: named(yes, b.bo, b.cy, b.fay)}
	slices.SortFunc(body.Votes, byDirector)
	b.atHome(b.bo, proposal.KindConclude, body)
	b.atHome(b.cy, proposal.KindConclude, body)
	b.settle()
	b.ends(id, open, "")
	s := b.ana.c.State()
	equal(t, "Fay is asked", s.Proposals.MayConfirm(s.People, b.ana.proposal(id), b.fay.id()), true)
	b.cast(id, []*testDevice{b.fay}, yes)
	b.ends(id, passed, "")
}

// TestYesNeedNotSeeACorrection has the officers correct the recorded votes while Dee confirms their first conclusion.
func TestYesNeedNotSeeACorrection(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	id := b.fridge()
	b.carriesWithoutDee(id)
	b.settle()
	b.endInRoom(id, named(yes, b.bo, b.cy, b.fay, b.gus))
	commitAll(b.ana.pull(b.bo))
	b.atHome(b.dee, proposal.KindCast, vote(id, proposal.Yes))
	b.settle()
	b.ends(id, passed, "")
}
