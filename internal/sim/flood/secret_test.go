package flood_test

import (
	"math/rand/v2"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
	"coop/internal/sim/flood"
)

// secretVillage takes the steps of a secret poll, which random members would hardly complete. Its first members are
// the trustees.
type secretVillage struct {
	*flood.Village
	random *rand.Rand
	after  func(*record.Record) // called for each act that takes effect
}

func (v secretVillage) try(who int, kind string, body []byte) {
	if v.Try(v.Pens[who].Key.Public(), kind, body) == nil {
		v.after(v.Write(who, kind, body))
	}
}

// everyone has all members who can write each of the kinds in turn.
func (v secretVillage) everyone(kinds ...string) {
	for _, kind := range kinds {
		for who := range v.Pens {
			if body, ok := v.Actor(who, v.random).Body(kind); ok {
				v.try(who, kind, body)
			}
		}
	}
}

// open returns a secret poll that accepts ballots.
func (v secretVillage) open(t *testing.T) record.ID {
	trustees := []record.Key{v.Pens[0].Key.Public(), v.Pens[1].Key.Public(), v.Pens[2].Key.Public()}
	v.Decide(proposal.Effect{Kind: proposal.EffectTrustees, Keys: trustees})
	for range proposal.LowKeys {
		v.everyone(proposal.KindKeyOffer, proposal.KindKeyDeal, proposal.KindKeyConfirm)
	}
	terms := proposal.Terms{Type: tally.TypeSimple, Secret: true}
	terms.Title, terms.Rule, terms.ClosesAt = "Now", proposal.Ordinary, 1
	kind, body, err := terms.Record(v.People(), v.People().OwnerOf(trustees[0]))
	if err != nil {
		t.Fatal(err)
	}
	id := v.Write(0, kind, body).ID
	v.everyone(proposal.KindSupport)
	v.Minute()
	return id
}

// hold counts a secret poll, and then has a trustee complain about the next key.
func (v secretVillage) hold(t *testing.T) {
	id := v.open(t)
	v.everyone(proposal.KindSecretBallot)
	for who, pen := range v.Pens {
		if polls := v.State().Proposals; polls.Unclosed(id) {
			kind, body := polls.PollOf(id).CloseRecord(pen.Key)
			v.try(who, kind, body)
		}
	}
	v.everyone(proposal.KindShare, proposal.KindKeyOffer, proposal.KindKeyDeal)
	unfounded := proposal.ComplaintBody{Ceremony: v.State().Proposals.Trustees().Stock[proposal.LowKeys-1]}
	v.try(0, proposal.KindKeyComplain, record.MarshalFields(unfounded))
}

// TestSecretBallotFloodCostsFewVerifications checks that one member's ballots cost at most ten verifications, however
// often they are replayed.
func TestSecretBallotFloodCostsFewVerifications(t *testing.T) {
	tier.Long(t)
	v := flood.NewVillage(6, 4)
	v.Upgrade()
	secretVillage{v, rand.New(rand.NewPCG(1, 1)), func(*record.Record) {}}.open(t)
	v.Take(v.Flood(flood.Repeated(proposal.KindSecretBallot), flood.Size{Records: 80, Bytes: 1 << 30})...)
	v.Next()
	v.Minute()
	if n := v.BallotsVerified(); n != proposal.MaxSecretVotes {
		t.Errorf("%d ballots were verified", n)
	}
}
