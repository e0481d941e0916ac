package proposal

import (
	"slices"

	"coop/crdt/record"
)

// TrusteeSecret is a trustee's private state for one ceremony. It is never part of a record or of the state.
type TrusteeSecret struct {
	_          struct{} `cbor:",toarray"`
	Ceremony   record.ID
	Seed       [32]byte // random; zero once the key is ready
	Share      [32]byte // the trustee's part of the private key; zero until it confirms
	Complained bool     // whether it has published the key to its envelopes, and so must never confirm
	Sum        [32]byte // the hash of the only sum that Share may decrypt; zero until there is one
}

// Owed returns the kind of record that a device owes for a ceremony or its poll, or "".
func (s *State) Owed(ceremony record.ID, device record.Key) string {
	switch c := s.ceremony(ceremony); {
	case c.awaits(device):
		return []string{RoundOffer: KindKeyOffer, RoundDeal: KindKeyDeal, RoundConfirm: KindKeyConfirm}[c.Round]
	case s.owesShare(c.Poll, device):
		return KindShare
	}
	return ""
}

// NeededSecrets returns a copy of secrets without what a trustee must delete. The state must be the committed one.
func (s *State) NeededSecrets(secrets []TrusteeSecret) (needed []TrusteeSecret) {
	for _, secret := range secrets {
		c := s.ceremony(secret.Ceremony)
		if c.Round == RoundReady && !isZero(secret.Share) {
			secret.Seed = [32]byte{}
		}
		spent := !isZero(c.Poll) && (!s.Undecided.Has(c.Poll) || s.SecrecyOf(c.Poll).Decrypted())
		if c.Round != RoundDiscarded && !spent {
			needed = append(needed, secret)
		}
	}
	return needed
}

// TrusteeRecord returns the record that is [State.Owed], or a nil body if the secret does not allow it. It updates the
// secret, which the caller must store durably before signing. The state must be the committed one.
func (s *State) TrusteeRecord(device record.Key, secret *TrusteeSecret) (kind string, body any) {
	c := s.ceremony(secret.Ceremony)
	switch kind, me := s.Owed(c.ID, device), slices.Index(c.Trustees, device); {
	case kind == KindShare:
		return kind, s.decrypt(c, me, secret)
	case isZero(secret.Seed):
	case kind == KindKeyOffer:
		return kind, c.public().Offer(me, secret.Seed)
	case kind == KindKeyDeal:
		if deal, err := c.public().Deal(me, secret.Seed); err == nil {
			return kind, deal
		}
	case kind == KindKeyConfirm:
		return c.answerDeals(me, secret)
	}
	return "", nil
}

// answerDeals confirms or complains, but never both, even if a forced change of tellers has changed the deals.
func (c Ceremony) answerDeals(me int, secret *TrusteeSecret) (kind string, body any) {
	switch confirm, share, complaint, err := c.public().Confirm(me, secret.Seed); {
	case err != nil:
	case complaint != nil && isZero(secret.Share):
		secret.Complained = true
		return KindKeyComplain, *complaint
	case complaint == nil && !secret.Complained:
		secret.Share = share
		return KindKeyConfirm, confirm
	}
	return "", nil
}

// decrypt returns a trustee's share of its poll's sum, or nil if the secret has been used for another sum.
func (s *State) decrypt(c Ceremony, me int, secret *TrusteeSecret) any {
	if isZero(secret.Share) {
		c.answerDeals(me, secret)
	}
	e, sum := s.election(c.Poll), s.SecrecyOf(c.Poll).Sum
	hash := e.SumHash(sum)
	if isZero(secret.Share) || (!isZero(secret.Sum) && secret.Sum != hash) {
		return nil
	}
	secret.Sum = hash
	return e.Decrypt(sum, secret.Share)
}
