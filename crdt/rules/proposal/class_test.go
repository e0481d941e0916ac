package proposal_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// newClassWorld adds the classes Users, which is the default, Workers, and Investors, who have no vote.
func newClassWorld(t *testing.T) boardWorld {
	w := newBoardWorld(t)
	wants(t, w.define(member.Class{Name: "Users", NoVote: true}), "class/default")
	w.must(w.define(member.Class{Name: "Users"}))
	w.must(w.define(member.Class{Name: "Workers", Unit: "hour", OwnLimit: true, Limit: 7}))
	w.must(w.define(member.Class{Name: "Investors", NoVote: true}))
	return w
}

func (w boardWorld) define(c member.Class) error {
	return w.apply(proposal.NewEffect(proposal.EffectClass, c))
}

func (w boardWorld) move(i int, class string) error {
	return w.apply(proposal.Effect{Kind: proposal.EffectClassMove, Name: class, Members: []record.ID{who(i)}})
}

func (w boardWorld) consent(i int, class string) error {
	m, _ := w.people.Members.Get(who(i))
	return w.people.ConsentToClass(m, &record.Record{Body: record.MarshalFields(member.ClassConsentBody{Class: class})})
}

func (w boardWorld) hasVote(i int, want bool) {
	w.t.Helper()
	if got := slices.Contains(w.people.Voters(), who(i)); got != want {
		w.t.Errorf("member %d has a vote: %t, want %t", i, got, want)
	}
}

func TestClassTakesVoteOnlyWithConsent(t *testing.T) {
	w := newClassWorld(t)
	w.must(w.consent(7, "investors"))
	w.must(w.consent(7, ""))
	wants(t, w.move(7, "Investors"), "class/needs-consent")
	w.must(w.consent(7, "Investors"))
	w.must(w.move(7, "Investors"))
	w.hasVote(7, false)
	w.must(w.move(7, "Workers"))
	w.hasVote(7, true)
	wants(t, w.move(7, "Investors"), "class/needs-consent")
	wants(t, w.define(member.Class{Name: "Workers", NoVote: true}), "class/has-members")

	w.must(w.move(8, "Investors")) // a guest has no vote to lose
	w.must(w.people.MakeMember([]record.ID{who(8)}))
	w.hasVote(8, false)
	for i := range 8 {
		w.must(w.consent(i, "Investors"))
		if i < 7 {
			w.must(w.move(i, "Investors"))
		}
	}
	wants(t, w.move(7, "Investors"), "class/last-voter")
	w.must(w.define(member.Class{Name: "Investors"}))
	w.hasVote(8, true)
}

func TestClassDemotionNeedsHearing(t *testing.T) {
	w := newClassWorld(t)
	wants(t, w.apply(proposal.Effect{Kind: proposal.EffectClassDemote, Name: "Investors", Member: who(0)}), "member/teller")
	id := w.poll(motionFor(proposal.Effect{Kind: proposal.EffectClassDemote, Name: "Investors", Member: who(7)}))
	wants(t, w.vote(7, id, proposal.No), "vote/not-asked")
	w.hears(id)
	w.hasVote(7, false)
}

func TestClassSeatsAreElectedByTheirClass(t *testing.T) {
	w := newClassWorld(t)
	seatFor := func(class string) proposal.Effect {
		return charter(func(c *member.Charter) {
			c.Seats = append(c.Seats, member.SeatGroup{Role: "staff", Class: class, Count: 1})
		})
	}
	wants(t, w.apply(seatFor("Investors")), "class/has-seats")
	w.must(w.apply(seatFor("Workers")))
	wants(t, w.people.RemoveClass("Workers"), "class/has-seats")
	wants(t, w.apply(giveRole(7, "staff")), "board/class-elects")
	w.must(w.move(6, "Workers"))
	rider := w.election("staff", 1)
	rider.Effects = append(rider.Effects, proposal.Effect{Kind: proposal.EffectTask, Member: who(0), Text: "Sweep"})
	w.refuses(rider, "proposal/not-alone")
	id := w.poll(w.election("staff", 1))
	wants(t, w.tryMark(0, id, 1, 0), "vote/not-asked")
	w.mark(6, id, 2)
	w.closeRound(id)
	w.holders("staff", 7)
}

func TestClassSetsLimitAndIsRemovedOnlyEmpty(t *testing.T) {
	w := newClassWorld(t)
	w.must(w.move(7, "Workers"))
	for unit, want := range map[string]int64{"hour": 7, "euro": w.people.CreditLimit("euro")} {
		if got := w.on.Ledger.Limit(w.people, ledger.AccountKey{Unit: unit, Owner: who(7)}); got != want {
			t.Errorf("the limit in %s is %d, want %d", unit, got, want)
		}
	}
	wants(t, w.people.RemoveClass("Users"), "class/default")
	wants(t, w.people.RemoveClass("Workers"), "class/has-members")
	w.leave(7)
	w.must(w.apply(namedEffect(proposal.EffectClassEnd, "Workers")))
	if got := w.people.ClassOf(who(7)).Name; got != "Users" {
		t.Errorf("a former member of a removed class is in %q", got)
	}
}
