package coop

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// proofWeight is the extra weight of a trustee's act, whose proofs each replay verifies again.
const proofWeight = 8

// secretRules is the [subject] for secret ballots.
type secretRules struct{ noRules }

func (secretRules) kinds() map[string]kind {
	byTrustee := func(body any) kind {
		return kind{act: (*step).applyProposal, body: body, weight: proofWeight, automatic: true}
	}
	return map[string]kind{
		proposal.KindSupport:      {act: (*step).applyProposal, body: proposal.SupportBody{}, weight: countWeight},
		proposal.KindSecretBallot: {act: (*step).castSecret, body: proposal.SecretBallotBody{}},
		proposal.KindShare:        byTrustee(proposal.ShareBody{}),
		proposal.KindKeyOffer:     byTrustee(proposal.OfferBody{}),
		proposal.KindKeyDeal:      byTrustee(proposal.DealBody{}),
		proposal.KindKeyConfirm:   byTrustee(proposal.ConfirmBody{}),
		proposal.KindKeyComplain:  byTrustee(proposal.ComplaintBody{}),
	}
}

func (secretRules) superseded() []string {
	return []string{"secret/supported", "secret/no-share-due", "ceremony/not-due"}
}

func (secretRules) review(s *step) { s.Proposals.ReviewTrustees(s.People) }

func (s *step) castSecret(by member.Member, r *record.Record) error {
	checked, _ := s.verdicts.find(r.BodyHash)
	return s.Proposals.CastSecret(s.People, by, r, checked, s.verdicts.check)
}

// CheckSecretVoting returns why no ballot should be made for a secret poll now, or nil. Its key can change until the
// assignment is committed.
func (c *Coop) CheckSecretVoting(poll record.ID) error {
	c.settle()
	if err := c.layer.Proposals.CheckSecretVoting(poll); err != nil {
		return err
	}
	if c.committed.Proposals.SecrecyOf(poll).Key != c.layer.Proposals.SecrecyOf(poll).Key {
		return reason.New("secret/pending")
	}
	return nil
}

// TrusteeTurn is the next thing that a trustee's device has to do.
type TrusteeTurn struct {
	Secrets   []proposal.TrusteeSecret // must durably replace the device's secrets before it signs the record
	Automatic                          // zero if no record is due
}

// NextAsTrustee returns the turn of a device that holds the given secrets, which it does not modify. Records follow
// only from the committed state. A fresh random seed lets the device join a new ceremony, and a zero one does not.
func (c *Coop) NextAsTrustee(device record.Key, secrets []proposal.TrusteeSecret, seed [32]byte) TrusteeTurn {
	turn := TrusteeTurn{Secrets: secrets}
	if !c.mayWriteDue(device) {
		return turn
	}
	c.findDue(func() {
		turn.Secrets = c.committed.Proposals.NeededSecrets(secrets)
		for i, secret := range turn.Secrets {
			turn.Automatic = c.dueAsTrustee(device, &secret)
			if turn.Kind != "" {
				turn.Secrets[i] = secret
				return
			}
		}
		for _, id := range c.unjoinedCeremonies(device, secrets) {
			secret := proposal.TrusteeSecret{Ceremony: id, Seed: seed}
			turn.Automatic = c.dueAsTrustee(device, &secret)
			if turn.Kind != "" {
				turn.Secrets = append(turn.Secrets, secret)
				return
			}
		}
	})
	return turn
}

// unjoinedCeremonies returns the ceremonies that await an offer from a device which has no secret for them.
func (c *Coop) unjoinedCeremonies(device record.Key, secrets []proposal.TrusteeSecret) []record.ID {
	t := c.committed.Proposals.Trustees()
	if !slices.Contains(t.Devices, device) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(t.Stock), func(id record.ID) bool {
		return slices.ContainsFunc(secrets, func(s proposal.TrusteeSecret) bool { return s.Ceremony == id }) ||
			c.committed.Proposals.Owed(id, device) != proposal.KindKeyOffer
	})
}

// dueAsTrustee returns the record that is due for one secret, if the provisional state would accept it.
func (c *Coop) dueAsTrustee(device record.Key, secret *proposal.TrusteeSecret) (none Automatic) {
	if !c.owesAsTrustee(device, secret.Ceremony) {
		return none
	}
	kind, body := c.committed.Proposals.TrusteeRecord(device, secret)
	if body == nil || c.Try(device, kind, record.MarshalFields(body)) != nil {
		return none
	}
	return Automatic{kind, record.MarshalFields(body)}
}

// owesAsTrustee reports whether the committed and the provisional state await the same record from a device. Making
// keys leaves half of the backlog free for what the device's owner wants to do.
func (c *Coop) owesAsTrustee(device record.Key, ceremony record.ID) bool {
	kind := c.committed.Proposals.Owed(ceremony, device)
	if kind == "" || kind != c.layer.Proposals.Owed(ceremony, device) {
		return false
	}
	q := c.queues[c.Party(OfDevice(device))]
	return kind == proposal.KindShare || q == nil || q.weight < MaxProvisional/2
}
