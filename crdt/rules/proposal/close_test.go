package proposal_test

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

func TestCloseTakesMoreThanHalfOfTellers(t *testing.T) {
	for tellers, need := range map[int]int{1: 1, 2: 2, 3: 2, 4: 3, 5: 3, 6: 4, 7: 4, 10: 6} {
		t.Run(fmt.Sprint(tellers), func(t *testing.T) {
			w := newWorld(t, 12, tellers)
			id := w.open(0, proposal.Ordinary)
			for i := range need {
				w.is(id, proposal.StatusOpen)
				wants(t, w.close(i, id), "")
				if i < need-1 {
					wants(t, w.close(i, id), "proposal/closed-before")
				}
			}
			w.is(id, proposal.StatusRejected)
			if need < tellers {
				wants(t, w.close(need, id), "") // a close that arrives after the others
			}
		})
	}
}

func TestInvalidCloseIsRefused(t *testing.T) {
	w := newWorld(t, 5, 3)
	poll, governance := w.open(0, proposal.Ordinary), w.open(0, proposal.Governance)
	wants(t, w.close(3, poll), "proposal/not-teller")
	wants(t, w.close(0, stranger), "proposal/unknown")
	wants(t, w.close(0), "vote/bad-close(1000)")
	wants(t, w.close(0, poll), "")
	wants(t, w.close(0, poll), "proposal/closed-before")
	_, err := w.act(0, proposal.KindClose, record.Marshal(proposal.CloseBody{Proposals: []record.ID{governance, governance}}))
	wants(t, err, "vote/bad-close")
	many := make([]record.ID, proposal.MaxClosed+1)
	for i := range many {
		many[i] = idOf(uint64(i) + 1)
	}
	wants(t, w.close(0, many...), "vote/bad-close(1000)")
	wants(t, w.close(0, many[1:]...), "") // governance is among them
}

// TestCloseSkipsUnclosableProposals checks that a close still counts if it also names proposals that
// cannot be closed, as happens when the teller saw a different order.
func TestCloseSkipsUnclosableProposals(t *testing.T) {
	w := newWorld(t, 5, 3)
	a, b, c := w.open(0, proposal.Ordinary), w.open(0, proposal.Governance), w.open(0, proposal.Constitutional, bylaw)
	w.votes(a, "yy")
	wants(t, w.close(0, a, b, stranger), "")
	wants(t, w.close(1, a, b, c), "")
	w.is(a, proposal.StatusPassed)
	w.is(b, proposal.StatusRejected)
	w.is(c, proposal.StatusOpen)
}

func TestCloseCountsThoseWhoAreTellersNow(t *testing.T) {
	w := newWorld(t, 5, 3)
	id := w.open(0, proposal.Ordinary)
	w.close(0, id)
	w.people.Tellers = []record.Key{device(1), device(2), device(3)}
	w.close(1, id)
	w.is(id, proposal.StatusOpen) // the first has no seat any more
	w.close(2, id)
	w.is(id, proposal.StatusRejected)

	next := w.open(0, proposal.Ordinary)
	w.close(1, next)
	w.people.Tellers = []record.Key{device(1)}
	w.is(next, proposal.StatusOpen)
	w.review()
	w.is(next, proposal.StatusRejected)
	if got := w.get(next).Decided; got != idOf(w.acts) {
		t.Errorf("decided by %v, want the act that is reviewed", got)
	}
}

func TestMayCloseOnlyAfterHoldingLongEnough(t *testing.T) {
	const day = 24 * 60 * 60 * 1000
	for _, test := range []struct {
		name      string
		effects   []proposal.Effect
		by        int
		held, now int64
		want      string
	}{
		{"before", nil, 0, closesAt - 9*day, closesAt - 1, "proposal/not-over"},
		{"then", nil, 0, closesAt - 9*day, closesAt, ""},
		{"no teller", nil, 3, closesAt - 9*day, closesAt, "proposal/not-teller"},
		{"held a day", nil, 0, closesAt - day, closesAt, ""},
		{"held less", nil, 0, closesAt - day + 1, closesAt, "proposal/not-over"},
		{"dated back, held a day", nil, 0, closesAt + 9*day, closesAt + 10*day, ""},
		{"dated back, held less", nil, 0, closesAt + 9*day, closesAt + 10*day - 1, "proposal/not-over"},
		{"held a year", nil, 0, closesAt - 400*day, closesAt - 35*day, ""},
		{"held almost a year", nil, 0, closesAt - 400*day, closesAt - 35*day - 1, "proposal/not-over"},
		{"rest, held 30 days", []proposal.Effect{rest}, 0, closesAt - 30*day, closesAt, ""},
		{"rest, held less", []proposal.Effect{rest}, 0, closesAt - 30*day + 1, closesAt, "proposal/not-over"},
		{"rest, held long", []proposal.Effect{rest}, 0, closesAt - 60*day, closesAt - 1, "proposal/not-over"},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorld(t, 5, 3)
			id := w.open(0, proposal.Ordinary, test.effects...)
			wants(t, w.get(id).MayClose(w.people, device(test.by), test.held, test.now), test.want)
		})
	}
	w := newWorld(t, 3, 1)
	id := w.open(0, proposal.Governance)
	wants(t, w.get(id).MayClose(w.people, device(0), closesAt-9*day, closesAt), "")
	if err := w.people.SetClause(member.ShortestDays, 10, ""); err != nil {
		t.Fatal(err)
	}
	wants(t, w.get(id).MayClose(w.people, device(0), closesAt-9*day, closesAt), "proposal/not-over")
	wants(t, w.get(id).MayClose(w.people, device(0), closesAt-10*day, closesAt), "")
	id = w.open(0, proposal.Ordinary)
	w.votes(id, "yy")
	wants(t, w.get(id).MayClose(w.people, device(0), 0, closesAt), "proposal/decided")
	id = w.open(0, proposal.Ordinary)
	w.close(0, id)
	wants(t, w.get(id).MayClose(w.people, device(0), 0, closesAt), "proposal/closed-before")
}

func TestInactivityWaitsForTheClose(t *testing.T) {
	w := newWorld(t, 5, 1)
	id := w.open(0, proposal.Ordinary, rest)
	w.votes(id, "yyyyy")
	w.is(id, proposal.StatusOpen)
	w.review()
	w.is(id, proposal.StatusOpen)
	w.close(0, id)
	w.is(id, proposal.StatusPassed)

	id = w.open(0, proposal.Ordinary, rest)
	w.votes(id, "nnn")
	w.is(id, proposal.StatusRejected)
}

func TestAuthorWithdrawsOnlyBeforeOthersVote(t *testing.T) {
	for _, test := range []struct {
		name  string
		by    int
		votes string
		want  string
	}{
		{"author", 0, "", ""},
		{"author who voted", 0, "y", ""},
		{"author who voted no", 0, "n", ""},
		{"another", 1, "", "proposal/of-another"},
		{"another voted", 0, "-a", "proposal/voted-on"},
		{"both voted", 0, "ya", "proposal/voted-on"},
		{"passed", 0, "yyy", "proposal/decided"},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorld(t, 5, 1)
			id := w.open(0, proposal.Governance)
			for i, c := range test.votes {
				if c != '-' {
					w.vote(i, id, option(c))
				}
			}
			wants(t, w.withdraw(test.by, id), test.want)
			if test.want == "" {
				w.is(id, proposal.StatusWithdrawn)
				wants(t, w.vote(1, id, proposal.Yes), "proposal/withdrawn")
				wants(t, w.withdraw(0, id), "proposal/decided")
				if w.tally(id).CouldChange {
					t.Errorf("votes could change what was withdrawn")
				}
			}
		})
	}
	w := newWorld(t, 5, 1)
	wants(t, w.withdraw(0, stranger), "proposal/unknown")
	id := w.open(0, proposal.Ordinary)
	w.withdraw(0, id)
	wants(t, w.close(0, id), "")
	w.is(id, proposal.StatusWithdrawn)
	w.review()
	w.is(id, proposal.StatusWithdrawn)
}

func TestDepartedVotersStayInElectorate(t *testing.T) {
	for _, test := range []struct {
		name  string
		rule  proposal.Rule
		n     int
		votes string // votes cast before the members leave
		gone  []int
		want  proposal.Status
		after string // votes of the remaining members
		end   proposal.Status
	}{
		{"a yes that was cast stands where it was opened alone", proposal.Governance, 3, "y", []int{0}, proposal.StatusOpen, "-y", proposal.StatusOpen},
		{"a yes that was cast stands", proposal.Governance, 5, "y", []int{0}, proposal.StatusOpen, "-yyy", proposal.StatusPassed},
		{"a no that was cast stands", proposal.Governance, 3, "n", []int{0}, proposal.StatusOpen, "-yy", proposal.StatusPassed},
		{"the silent are no yes", proposal.Governance, 3, "", []int{2}, proposal.StatusOpen, "yn", proposal.StatusRejected},
		{"as many are needed as before", proposal.Governance, 5, "", []int{3, 4}, proposal.StatusOpen, "yy", proposal.StatusOpen},
		{"as many are needed as before, and come", proposal.Governance, 5, "", []int{3, 4}, proposal.StatusOpen, "yyy", proposal.StatusPassed},
		{"too few are left", proposal.Governance, 5, "yy", []int{2, 3, 4}, proposal.StatusRejected, "", proposal.StatusRejected},
		{"too few are left for two thirds", proposal.Constitutional, 5, "", []int{3, 4}, proposal.StatusRejected, "", proposal.StatusRejected},
		{"a poll waits for nobody who is gone", proposal.Ordinary, 5, "yyn", []int{3, 4}, proposal.StatusPassed, "", proposal.StatusPassed},
		{"a poll without quorum", proposal.Ordinary, 5, "", []int{1, 2, 3, 4}, proposal.StatusRejected, "", proposal.StatusRejected},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorld(t, test.n, 1)
			id := w.open(0, test.rule)
			w.votes(id, test.votes)
			for _, i := range test.gone {
				w.setStatus(i, member.StatusLeft)
			}
			w.review()
			w.is(id, test.want)
			for i, c := range test.after {
				if c != '-' {
					w.vote(i, id, option(c))
				}
			}
			w.is(id, test.end)
			if got, passed := len(w.passed), test.end == proposal.StatusPassed; (got == 1) != passed {
				t.Errorf("returned as passed: %d", got)
			}
			for i, l := range w.tally(id).Voters {
				if want := i >= len(test.votes) && slices.Contains(test.gone, i); l.Gone != want {
					t.Errorf("line %d gone: got %t, want %t", i, l.Gone, want)
				}
			}
		})
	}
}

func TestReviewChangesNothingWithoutCause(t *testing.T) {
	w := newWorld(t, 5, 3)
	ids := []record.ID{w.open(0, proposal.Governance), w.open(1, proposal.Constitutional, bylaw), w.open(2, proposal.Ordinary)}
	for _, id := range ids {
		w.votes(id, "yn")
	}
	w.setStatus(4, member.StatusResting)
	before := w.bytes()
	w.review()
	if len(w.passed) > 0 || !bytes.Equal(before, w.bytes()) {
		t.Errorf("a review without cause changed the state")
	}
	wants(t, w.vote(4, ids[0], proposal.Yes), "") // inactive members may vote
}

func TestFailedEffectIsRecorded(t *testing.T) {
	w := newWorld(t, 1, 1)
	id := w.open(0, proposal.Governance, proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{who(1)}},
		proposal.Effect{Kind: proposal.EffectOffice, Member: who(0), Name: member.Sponsor})
	w.vote(0, id, proposal.Yes)
	kept := w.s.Clone()
	why := reason.New("office/not-held", who(0), member.Sponsor)
	w.s.EffectFailed(id, 1, why)
	if got := w.get(id).Failed; len(got) != 2 || !got[0].Zero() || !got[1].Equal(*why) {
		t.Errorf("failed: got %v, want the second by %v", got, why)
	}
	if p, _ := kept.Proposals.Get(id); !p.Failed[1].Zero() {
		t.Errorf("a clone saw the change")
	}
	open := w.open(0, proposal.Governance, office)
	defer func() {
		if recover() == nil {
			t.Errorf("an effect of an open proposal failed without a panic")
		}
	}()
	w.s.EffectFailed(open, 0, why)
}

func TestCloneIsIndependent(t *testing.T) {
	w := newWorld(t, 5, 3)
	id, poll := w.open(0, proposal.Governance), w.open(0, proposal.Ordinary)
	w.vote(0, id, proposal.Yes)
	w.close(0, poll)
	before := w.bytes()
	for range 2 { // twice: what one clone appends must not show in the next
		c := w.clone(t)
		c.vote(0, id, proposal.No)
		c.vote(1, id, proposal.Yes)
		c.close(1, poll)
		c.open(1, proposal.Governance)
	}
	if !bytes.Equal(before, w.bytes()) {
		t.Errorf("a change to a clone changed the original")
	}
}

func TestStateRoundTrips(t *testing.T) {
	w := newWorld(t, 5, 3)
	id := w.open(0, proposal.Governance, office, makeMember, budget)
	w.votes(id, "yynyn")
	w.s.EffectFailed(id, 0, reason.New("member/left", who(0)))
	w.close(1, w.open(0, proposal.Ordinary))
	b := w.bytes()
	again := proposal.New()
	rest, err := again.Read(append(b, 1, 2, 3), nil)
	if err != nil || len(rest) != 3 {
		t.Fatalf("Read: %d bytes left, %v", len(rest), err)
	}
	w.s = again
	if !bytes.Equal(b, w.bytes()) {
		t.Errorf("read, and written again, it is something else")
	}
	for _, n := range []int{0, 1, len(b) / 2, len(b) - 1} {
		if _, err := proposal.New().Read(b[:n], nil); err == nil {
			t.Errorf("read %d of %d bytes without an error", n, len(b))
		}
	}
}

func TestUnknownKindIsRejected(t *testing.T) {
	_, err := newWorld(t, 1, 1).act(0, "vote/sell", nil)
	wants(t, err, "act/unknown(vote/sell)")
}
