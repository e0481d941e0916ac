package activity_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
	"coop/internal/sim/activity"
)

// asTrustees has each trustee write what it owes for a ceremony.
func (w *world) asTrustees(id record.ID) {
	c, _ := w.State().Proposals.Ceremonies.Get(id)
	for _, device := range c.Trustees {
		if kind, body := activity.AsTrustee(w.State().Proposals, device, id); body != nil {
			w.writeIfAllowed(device, kind, activity.Encode(body))
		}
	}
}

// makeKeys names trustees, who make enough keys for one poll. One of them spoils another ceremony.
func (w *world) makeKeys() {
	for i := 0; i < 6 && len(w.People().Voters()) <= proposal.MinSecretBallots; i++ {
		w.decideOn(proposal.EffectMembers, true)
	}
	w.decideOn(proposal.EffectTrustees, true)
	t := w.State().Proposals.Trustees()
	for i, id := range t.Stock[:min(len(t.Stock), proposal.LowKeys+1)] {
		w.asTrustees(id)
		if w.asTrustees(id); i == 0 {
			w.writeIfAllowed(t.Devices[0], proposal.KindKeyComplain, activity.Encode(proposal.ComplaintBody{Ceremony: id}))
		}
		w.asTrustees(id)
	}
}

// voteInSecret opens a secret poll, has people vote honestly and otherwise, and has the tellers close it.
func (w *world) voteInSecret() (id record.ID) {
	terms := motion(nil)
	if terms.Secret = true; w.chance(2) {
		terms.Type, terms.Choices = tally.TypeApprove, []proposal.Choice{{Text: "This"}, {Text: "That"}}
	}
	for _, a := range w.actors(w.State()) {
		if kind, body, err := terms.Record(a.People, a.Me.ID); err == nil && id == (record.ID{}) {
			id, _ = w.writeIfAllowed(a.Key.Public(), kind, body)
		}
		w.writeIfAllowed(a.Key.Public(), proposal.KindSupport, activity.Encode(proposal.SupportBody{Poll: id}))
	}
	w.violate(proposal.KindSupport)
	w.violate(proposal.KindSecretBallot)
	for range 2 {
		for _, a := range w.actors(w.State()) {
			if body, ok := a.Body(proposal.KindSecretBallot); ok {
				w.writeIfAllowed(a.Key.Public(), proposal.KindSecretBallot, body)
			}
		}
	}
	w.commit()
	w.violate(proposal.KindShare)
	w.conclude(id)
	return id
}

// holdSecretVote plays a whole secret poll, which takes too many steps in the right order to be one of the [stories].
func (w *world) holdSecretVote() {
	if w.People().Has(member.SecretBallots) {
		w.makeKeys()
		id := w.voteInSecret()
		w.attempt(proposal.KindShare, true)
		w.asTrustees(w.State().Proposals.SecrecyOf(id).Key)
	}
}

func TestSecretVotesConvergeInAnyOrder(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	w := newWorld(3, member.Rules)
	for range 3 {
		w.holdSecretVote()
		must(activity.CheckState(&w.State().Acts))
		must(w.restart(w.caches()))
	}
	must(w.checkAnotherOrder())
	must(w.restart(coop.Stored{}))
	s := w.State().Proposals
	if count(s.Polls.All(), func(p proposal.Poll) bool { return s.SecrecyOf(p.ID).Decrypted() }) == 0 {
		t.Error("no poll was decrypted")
	}
}

// TestTrusteesWaitForCommit checks that nothing that is still pending makes a trustee deal or decrypt.
func TestTrusteesWaitForCommit(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	w := newWorld(2, member.Rules)
	w.until("admit members", func() bool { return len(w.People().Voters()) > proposal.MinSecretBallots }, func() {
		w.decideOn(proposal.EffectMembers, true)
	})
	w.decideOn(proposal.EffectTrustees, true)
	trustees := w.State().Proposals.Trustees().Devices
	secrets, seed := map[record.Key][]proposal.TrusteeSecret{}, [32]byte{}
	work := func(kind string, want int) {
		t.Helper()
		got := 0
		for _, device := range trustees {
			for {
				seed = record.DomainDerived.Hash(seed[:])
				turn := w.NextAsTrustee(device, secrets[device], seed)
				if secrets[device] = turn.Secrets; turn.Kind != kind {
					break
				}
				w.write(device, w.State(), turn.Kind, turn.Body)
				got++
			}
		}
		if got != want {
			t.Fatalf("got %d records of the kind %s, want %d", got, kind, want)
		}
	}
	for _, kind := range []string{proposal.KindKeyOffer, proposal.KindKeyDeal, proposal.KindKeyConfirm} {
		pending := w.State().Committed.Proposals
		if last := w.State().Proposals.Trustees().Stock[proposal.StockedKeys-1]; pending.Owed(last, trustees[0]) == kind {
			t.Fatal("the round is already committed")
		}
		work(kind, 0)
		w.commit()
		work(kind, 3*proposal.StockedKeys)
	}
	w.voteInSecret()
	work(proposal.KindShare, 0)
	w.commit()
	work(proposal.KindShare, 2)
}
