package coop_test

import (
	"fmt"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
)

// TestSoleFoundersProposalCannotBindLaterMembers checks that a proposal opened by a sole founder does
// not pass with one vote once there are other members.
func TestSoleFoundersProposalCannotBindLaterMembers(t *testing.T) {
	tier.Long(t)
	w, ds := found(t, "Ana")
	ana := ds[0]
	old := map[string]record.ID{
		"budget":  ana.open(proposal.Effect{Kind: proposal.EffectBudget, Member: ana.id(), Unit: "hour", Amount: proposal.MaxAmount}),
		"limit":   ana.open(proposal.Effect{Kind: proposal.EffectCreditLimit, Member: ana.id(), Unit: "hour", Amount: proposal.MaxAmount}),
		"tellers": ana.open(proposal.Effect{Kind: proposal.EffectTellers, Keys: []record.Key{ana.device()}}),
		"bylaw":   ana.open(proposal.Effect{Kind: proposal.EffectBylaw, Name: member.Quorum, Amount: 0}),
		"poll":    ana.open(),
	}
	commitAll(ana)
	var others []*testDevice
	var ids []record.ID
	for i := range 6 {
		others = append(others, ana.join(fmt.Sprint("M", i)))
		ids = append(ids, others[i].id())
	}
	ana.decide(nil, proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs(ids)})
	sync(w.desks...)
	keys := []record.Key{others[0].device(), others[1].device(), others[2].device()}
	ana.decide(others, proposal.Effect{Kind: proposal.EffectTellers, Keys: keys})
	sync(w.desks...)
	refuse(t, others[0].problem(others[0].write(proposal.KindCast, vote(old["budget"], proposal.No))), "vote/not-asked")
	for _, id := range old {
		ana.vote(id, proposal.Yes)
	}
	sync(w.desks...)
	commitAll(append([]*testDevice{ana}, others...)...)
	sync(w.desks...)
	s := others[3].c.State()
	for what, id := range old {
		if p, _ := s.Proposals.Proposals.Get(id); p.Status != proposal.StatusOpen {
			t.Errorf("%s is %s with %d of %d members", what, p.Status, p.Count.Yes, len(s.People.Voters()))
		}
	}
	equal(t, "Ana's limit", s.Ledger.Limit(s.People, ledger.AccountKey{Unit: "hour", Owner: ana.id()}), s.People.CreditLimit("hour"))
	equalSlices(t, "tellers", s.People.Tellers, keys)

	// The tellers close them.
	var all []record.ID
	for _, id := range old {
		all = append(all, id)
	}
	for _, d := range others[:2] {
		d.act(proposal.KindClose, closing(all...))
	}
	sync(w.desks...)
	for what, id := range old {
		equal(t, what, ana.proposal(id).Status, proposal.StatusRejected)
	}
	commitAll(append([]*testDevice{ana}, others...)...)
	ana.everywhere()
}

// TestGuestExpulsionFailsAfterPromotion checks that two members who could have expelled a guest cannot
// expel that person after they became a member, however many members remain.
func TestGuestExpulsionFailsAfterPromotion(t *testing.T) {
	for _, more := range []int{1, 5} {
		t.Run(fmt.Sprint(more, " more members"), func(t *testing.T) {
			w, ds := found(t, "Ana", "Ben")
			ana, ben := ds[0], ds[1]
			cleo := ana.join("Cleo")
			sync(w.desks...)
			id := ana.open(proposal.Effect{Kind: proposal.EffectExpel, Member: cleo.id()})
			ids := []record.ID{cleo.id()}
			for i := range more {
				ids = append(ids, ana.join(fmt.Sprint("M", i)).id())
			}
			sync(w.desks...)
			ana.decide([]*testDevice{ben}, proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs(ids)})
			sync(w.desks...)
			for _, d := range ds {
				d.vote(id, proposal.Yes)
			}
			sync(w.desks...)
			equal(t, "Cleo is", cleo.member(cleo).Status, member.StatusMember)
			p := cleo.proposal(id)
			if more == 1 { // two of three suffice now, but were too few to admit a member
				equal(t, "status", p.Status, proposal.StatusPassed)
				refuse(t, p.Failed[0].Error(), "member/few-decided("+cleo.id().Short()+", 2, 3)")
			} else {
				equal(t, "status", p.Status, proposal.StatusOpen)
			}
			cleo.everywhere()
		})
	}
}

// TestDecisionIsJudgedOnce checks that a decision which adds many members applies
// as a whole. Other open proposals are counted against the resulting membership,
// even if the same act would pass them.
func TestDecisionIsJudgedOnce(t *testing.T) {
	w, ds := found(t, "Ana", "Ben", "Cleo")
	ana, ben, cleo := ds[0], ds[1], ds[2]
	var ids []record.ID
	for i := range 4 {
		ids = append(ids, ana.join(fmt.Sprint("M", i)).id())
	}
	sync(w.desks...)
	many := []proposal.Effect{
		{Kind: proposal.EffectMembers, Members: record.SortIDs(ids)},
		{Kind: proposal.EffectOffice, Member: ben.id(), Name: member.Treasurer, On: false},
	}
	office := proposal.Effect{Kind: proposal.EffectOffice, Member: ana.id(), Name: member.Treasurer, On: false}
	both := []record.ID{ana.open(many...), ana.open(office)}
	for _, id := range both {
		ana.vote(id, proposal.Yes)
	}
	// This vote passes the first. The next would give the other two of three
	// votes, but there are now seven members.
	ben.pull(ana)
	ben.vote(both[0], proposal.Yes)
	ben.vote(both[1], proposal.Yes)
	sync(w.desks...)
	p := cleo.proposal(both[0])
	equal(t, "the first", p.Status, proposal.StatusPassed)
	noneFailed(t, p)
	equal(t, "members there", p.There.Members, 3)
	equal(t, "the other", cleo.proposal(both[1]).Status, proposal.StatusOpen)
	cleo.everywhere()
}

// TestInactivityCanPassOpenProposal checks that an open proposal passes when a member becomes
// inactive, if enough of the others voted yes.
func TestInactivityCanPassOpenProposal(t *testing.T) {
	w, ds := found(t, "Ana", "Ben", "Cleo", "Dora")
	ana, ben, cleo, dora := ds[0], ds[1], ds[2], ds[3]
	ana.decide(ds[1:], proposal.Effect{Kind: proposal.EffectTellers, Keys: []record.Key{ana.device()}})
	sync(w.desks...)
	office := ana.open(proposal.Effect{Kind: proposal.EffectOffice, Member: ana.id(), Name: member.Moderator, On: false})
	eve, finn := ana.join("Eve"), ana.join("Finn")
	sync(w.desks...)
	ana.decide(ds[1:], proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs([]record.ID{eve.id(), finn.id()})})
	sync(w.desks...)
	for _, d := range []*testDevice{ana, ben, cleo} {
		d.pull(w.desks...)
		d.vote(office, proposal.Yes)
	}
	sync(w.desks...)
	equal(t, "3 of 4, and 3 of 6", dora.proposal(office).Status, proposal.StatusOpen)
	rest := ana.open(proposal.Effect{Kind: proposal.EffectRest, Member: eve.id()})
	for _, d := range []*testDevice{ana, ben, cleo} {
		d.pull(ana)
		d.vote(rest, proposal.Yes)
		ana.pull(d)
	}
	ana.act(proposal.KindClose, closing(rest))
	equal(t, "3 of 4, and 3 of 5", ana.proposal(office).Status, proposal.StatusPassed)
	equal(t, "members there", ana.proposal(office).There.Members, 5)
	sync(w.desks...)
	ana.everywhere()
}

// TestVoteReactivatesInactiveMember checks that an inactive member's vote reactivates them and
// counts, even as their first act.
func TestVoteReactivatesInactiveMember(t *testing.T) {
	_, ana, ben, cleo, dora, _ := village(t)
	asked := ana.open()
	rest := ana.decide([]*testDevice{ben, cleo}, proposal.Effect{Kind: proposal.EffectRest, Member: dora.id()})
	ana.act(proposal.KindClose, closing(rest))
	equal(t, "Dora", ana.member(dora).Status, member.StatusResting)
	dora.pull(ana)
	if err := dora.c.Try(dora.device(), proposal.KindCast, vote(asked, proposal.No)); err != nil {
		t.Errorf("her node keeps her from voting: %v", err)
	}
	dora.vote(asked, proposal.No)
	equal(t, "no", dora.proposal(asked).Count.No, 1)
	equal(t, "Dora after the vote", dora.member(dora).Status, member.StatusMember)
}

// TestSeatPassKeepsOtherSignaturesValid checks that passing one seat back and forth does not
// invalidate another member's signature for theirs.
func TestSeatPassKeepsOtherSignaturesValid(t *testing.T) {
	w, ds := found(t, "Ana", "Ben", "Cleo", "Dora")
	ana, ben, cleo, dora := ds[0], ds[1], ds[2], ds[3]
	tablet, phone := ana.addDevice("Ana's tablet"), dora.addDevice("Dora's phone")
	commitAll(ds...)
	sync(w.desks...)
	body := tablet.c.People().NewSeatPass(ana.device(), tablet.device(), true, rootOf("Ana"))
	dora.act(member.KindSeatPass, dora.c.People().NewSeatPass(dora.device(), phone.device(), false, nil))
	sync(w.desks...)
	phone.act(member.KindSeatPass, phone.c.People().NewSeatPass(phone.device(), dora.device(), false, nil))
	sync(w.desks...)
	id := tablet.act(member.KindSeatPass, body)
	for range 20 {
		sync(w.desks...)
		for _, d := range []*testDevice{ben, cleo, dora, tablet} {
			d.pull(w.desks...).ack()
		}
	}
	if s := ben.c.State(); !s.InLog(id) || s.People.Stands(ana.device()) {
		t.Errorf("Ana's seat was not passed: final %t", s.InLog(id))
	}
}
