package coop_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// TestHarmlessRacesNeedNoAttention checks which acts that lose a race need attention. In each
// case the only teller, Ana, confirms another act before she sees the one by Ben.
func TestHarmlessRacesNeedNoAttention(t *testing.T) {
	answering := func(earlier, later string) func(ana, ben, cleo, dora *testDevice) {
		return func(ana, ben, _, _ *testDevice) {
			id := ana.pay(ben.id(), 100)
			first := ana
			if earlier != ledger.KindCancel {
				first = ben.pull(ana).addDevice("Ben's phone")
			}
			ben.pull(ana)
			first.act(earlier, answer(id))
			ana.pull(first).ack()
			ben.act(later, answer(id))
		}
	}
	voteOnWithdrawn := func(ana, ben, _, _ *testDevice) {
		id := ana.open()
		ben.pull(ana).vote(id, proposal.Yes)
		ana.act(proposal.KindWithdraw, record.Marshal(proposal.NameBody{Proposal: id}))
	}
	for name, c := range map[string]struct {
		race     func(ana, ben, cleo, dora *testDevice)
		harmless bool
	}{
		"a vote after the majority": {func(ana, ben, cleo, dora *testDevice) {
			id := ana.open(proposal.Effect{Kind: proposal.EffectOffice, Member: ben.id(), Name: member.Sponsor, On: true})
			ben.pull(ana).vote(id, proposal.Yes)
			for _, d := range []*testDevice{ana, cleo, dora} {
				d.pull(ana).vote(id, proposal.Yes)
				ana.pull(d).ack()
			}
		}, true},
		"a vote on a withdrawn proposal": {voteOnWithdrawn, true},
		"the same, after an invalid record": {func(ana, ben, cleo, dora *testDevice) {
			ben.write("new/thing", nil)
			voteOnWithdrawn(ana, ben, cleo, dora)
		}, false},
		"accepting twice":           {answering(ledger.KindAccept, ledger.KindAccept), true},
		"declining after a cancel":  {answering(ledger.KindCancel, ledger.KindDecline), true},
		"accepting after a cancel":  {answering(ledger.KindCancel, ledger.KindAccept), false},
		"declining after an accept": {answering(ledger.KindAccept, ledger.KindDecline), false},
	} {
		t.Run(name, func(t *testing.T) {
			_, ana, ben, cleo, dora, _ := village(t)
			c.race(ana, ben, cleo, dora)
			ana.pull(ben).ack()

			found, _ := ben.pull(ana).c.Troubles()
			if len(found) != 1 || found[0].Person != ben.id() {
				t.Fatalf("Ben sees %+v", found)
			}
			equal(t, "harmless", found[0].Harmless, c.harmless)
		})
	}
}
