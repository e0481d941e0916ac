package flood_test

import (
	"testing"

	"coop/crdt/proposal"
	"coop/crdt/record"
	"coop/crdt/tally"
	"coop/sync/activity"
	"coop/sync/flood"
)

// TestSecretBallotFlood checks that one member's ballots cost at most ten verifications, however often they are
// replayed.
func TestSecretBallotFlood(t *testing.T) {
	v := flood.NewVillage(6, 4)
	v.Upgrade()
	open := func(secret bool, effects ...proposal.Effect) record.ID {
		terms := proposal.Terms{Type: tally.TypeSimple, Secret: secret, OpenBody: proposal.OpenBody{
			Title: "Now", Rule: proposal.RuleFor(effects), Effects: effects, ClosesAt: 1,
		}}
		kind, body, err := terms.Record(v.People(), v.People().OwnerOf(v.Pens[0].Key.Public()))
		if err != nil {
			t.Fatal(err)
		}
		v.Write(0, kind, body)
		return v.Pens[0].Last.ID
	}
	trustees := []record.Key{v.Pens[0].Key.Public(), v.Pens[1].Key.Public(), v.Pens[2].Key.Public()}
	id := open(false, proposal.Effect{Kind: proposal.EffectTrustees, Keys: trustees})
	for i := range v.Pens {
		v.Write(i, proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: id, Option: proposal.Yes}))
	}
	for _, ceremony := range v.State().Proposals.Trustees().Stock[:proposal.LowKeys] {
		for i := range 9 {
			kind, body := activity.AsTrustee(v.State().Proposals, trustees[i%3], ceremony)
			v.Write(i%3, kind, record.MarshalFields(body))
		}
	}
	v.Write(1, proposal.KindSupport, record.MarshalFields(proposal.SupportBody{Poll: open(true)}))
	v.Minute()
	v.Take(v.Flood(flood.Repeated(proposal.KindSecretBallot), flood.Size{Records: 80, Bytes: 1 << 30})...)
	v.Next()
	v.Minute()
	if n := v.BallotsVerified(); n != proposal.MaxSecretVotes {
		t.Errorf("%d ballots were verified", n)
	}
}
