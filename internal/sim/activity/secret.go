package activity

import (
	"crypto/sha256"
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
)

var secretWriters = map[string]writer{
	proposal.KindSupport: on(secretPolls, func(_ *Actor, p proposal.Poll) any {
		return proposal.SupportBody{Poll: p.ID}
	}),
	proposal.KindSecretBallot: on(secretPolls, secretBallot),
	proposal.KindShare:        on(secretPolls, decryptionShare),
	proposal.KindKeyOffer:     ceremonyWriter(proposal.KindKeyOffer, proposal.OfferBody{}),
	proposal.KindKeyDeal:      ceremonyWriter(proposal.KindKeyDeal, proposal.DealBody{}),
	proposal.KindKeyConfirm:   ceremonyWriter(proposal.KindKeyConfirm, proposal.ConfirmBody{}),
	proposal.KindKeyComplain: rarely(on(stockedKeys, func(a *Actor, id record.ID) any {
		return proposal.ComplaintBody{Ceremony: id, Dealer: uint8(a.IntN(4)), Key: a.randomID()}
	})),
}

func secretPolls(a *Actor) iter.Seq[proposal.Poll] {
	return func(yield func(proposal.Poll) bool) {
		for id := range a.Proposals.OpenSecretPolls() {
			if !yield(a.Proposals.PollOf(id)) {
				return
			}
		}
	}
}

func stockedKeys(a *Actor) iter.Seq[record.ID] { return slices.Values(a.Proposals.Trustees().Stock) }

// someTrustees returns the first devices of three voters. A varied actor may name one twice.
func (a *Actor) someTrustees() (devices []record.Key) {
	voters := a.People.Voters()
	first := a.IntN(len(voters))
	for i := range proposal.MinTrustees {
		m, _ := a.People.Members.Get(voters[(first+i)%len(voters)])
		devices = append(devices, m.Devices[:min(1, len(m.Devices))]...)
	}
	if len(devices) > 0 && a.varies(4) {
		devices = append(devices, devices[0])
	}
	return devices
}

// AsTrustee returns the record that a device owes for a ceremony, or a nil body. Actors remember nothing, so their
// secrets are predictable.
func AsTrustee(s *proposal.State, device record.Key, ceremony record.ID) (kind string, body any) {
	seed := sha256.Sum256(slices.Concat(device[:], ceremony[:]))
	return s.TrusteeRecord(device, &proposal.TrusteeSecret{Ceremony: ceremony, Seed: seed})
}

// ceremonyWriter writes for the oldest ceremony that awaits the kind. Without one, it may return the stray body.
func ceremonyWriter(kind string, stray any) writer {
	return func(a *Actor) any {
		for id := range stockedKeys(a) {
			if a.Proposals.Owed(id, a.Key.Public()) != kind {
				continue
			}
			if owed, body := AsTrustee(a.Proposals, a.Key.Public(), id); owed == kind {
				return body
			}
		}
		if a.varies(8) {
			return stray
		}
		return nil
	}
}

func decryptionShare(a *Actor, p proposal.Poll) any {
	_, body := AsTrustee(a.Proposals, a.Key.Public(), a.Proposals.SecrecyOf(p.ID).Key)
	share, owed := body.(proposal.ShareBody)
	share.Poll = p.ID
	if owed && a.varies(4) {
		slices.Reverse(share.Factors)
	}
	return share
}

func secretBallot(a *Actor, p proposal.Poll) any {
	voter := a.Me.ID
	if g, ok := pick(a, slices.Values(a.Proposals.GrantsTo(voter))); ok && a.chance(2) {
		voter = g.Grantor
	}
	var marks []int
	for _, mark := range a.marks(p) {
		marks = append(marks, int(mark))
	}
	b, err := a.Proposals.EncryptBallot(p.ID, voter, marks, rand.NewChaCha8(a.randomID()))
	if err != nil || a.varies(8) {
		b.Poll = p.ID
		b.Voter = voter
		b.Owner = b.Signature
	}
	return b
}

// checkSecrecy checks that each key serves one poll, and that only a majority of its trustees decrypts, and only a
// closed poll with enough valid ballots.
func checkSecrecy(s *coop.Acts) error {
	spoiled := func(id record.ID) bool {
		b, ok := s.Proposals.SealedBallots.Get(id)
		return !ok || b.Spoiled
	}
	for id, p := range s.Proposals.Proposals.All() {
		poll, x := s.Proposals.PollOf(id), s.Proposals.SecrecyOf(id)
		switch key, ok := s.Proposals.Ceremonies.Get(x.Key); {
		case ok && (key.Poll != id || key.Round != proposal.RoundReady):
			return fmt.Errorf("the poll %s has a key that is not its own", id.Short())
		case len(x.Shares) > 0 && (s.Proposals.Unclosed(id) || len(x.Counted) < poll.LeastSecretTurnout()):
			return fmt.Errorf("the poll %s has a share too early", id.Short())
		case x.Decrypted() && 2*len(x.Shares) <= len(key.Trustees), slices.ContainsFunc(x.Counted, spoiled):
			return fmt.Errorf("the poll %s was counted wrongly", id.Short())
		case poll.Encrypted() && p.Status == proposal.StatusPassed && !x.Decrypted():
			return fmt.Errorf("the poll %s passed without a count", id.Short())
		}
	}
	return nil
}
