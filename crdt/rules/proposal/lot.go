package proposal

import (
	"crypto/hmac"
	"crypto/sha256"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// Closer is a teller whose nonce goes into the seed of a poll's lots.
type Closer struct {
	_          struct{} `cbor:",toarray"`
	Device     record.Key
	Commitment [32]byte
	Nonce      []byte // nil until it is revealed
}

// nonceOf derives a device's nonce for a poll from its secret key, so that a crash cannot lose it.
func nonceOf(key *record.Private, poll record.ID) [32]byte {
	secret := key.Seed()
	mac := hmac.New(sha256.New, secret[:])
	mac.Write([]byte(record.DomainNonce))
	mac.Write(poll[:])
	return [32]byte(mac.Sum(nil))
}

func commitTo(nonce [32]byte) [32]byte { return record.DomainNonce.Hash(nonce[:]) }

// closersOf returns the current tellers that have closed p, sorted by key.
func (poll Poll) closersOf(people *member.State, p Proposal) (all []Closer) {
	for i, device := range p.Closers {
		if slices.Contains(people.Tellers, device) {
			all = append(all, Closer{Device: device, Commitment: poll.Commitments[i]})
		}
	}
	slices.SortFunc(all, func(a, b Closer) int { return a.Device.Compare(b.Device) })
	return all
}

// Seed returns the seed of the poll's lots, or nil if it needs none or a nonce is missing.
func (poll Poll) Seed() *tally.Seed {
	if len(poll.Lot) == 0 || poll.Unrevealed() != nil {
		return nil
	}
	var nonces [][]byte
	for _, c := range poll.Lot {
		nonces = append(nonces, c.Nonce)
	}
	return new(tally.NewSeed(poll.ID, nonces...))
}

// Unrevealed returns the tellers whose nonces are missing.
func (poll Poll) Unrevealed() (devices []record.Key) {
	for _, c := range poll.Lot {
		if len(c.Nonce) == 0 {
			devices = append(devices, c.Device)
		}
	}
	return devices
}

// RevealRecord returns the body of the [KindReveal] record that the device with key owes the poll,
// or nil. The caller must wait until the close is committed. Another teller could otherwise see
// the nonce and still get a commitment of its choice into the seed.
func (poll Poll) RevealRecord(key *record.Private) []byte {
	if len(poll.Lot) == 0 {
		return nil
	}
	b := RevealBody{Poll: poll.ID, Nonce: nonceOf(key, poll.ID)}
	if _, err := poll.checkReveal(key.Public(), b.Nonce); err != nil {
		return nil
	}
	return record.MarshalFields(b)
}

// checkReveal returns the index in poll.Lot of the closer whose missing nonce this is.
func (poll Poll) checkReveal(device record.Key, nonce [32]byte) (int, error) {
	i := slices.IndexFunc(poll.Lot, func(c Closer) bool { return c.Device == device })
	switch {
	case i < 0 || len(poll.Lot[i].Nonce) > 0 || poll.End == EndSpoiled:
		return 0, reason.New("poll/no-nonce-due")
	case commitTo(nonce) != poll.Lot[i].Commitment:
		return 0, reason.New("poll/wrong-nonce")
	}
	return i, nil
}

func (s *State) reveal(people *member.State, r *record.Record) ([]record.ID, error) {
	var b RevealBody
	if err := people.DecodeBody(r, &b); err != nil {
		return nil, err
	}
	poll := s.PollOf(b.Poll)
	i, err := poll.checkReveal(r.Device, b.Nonce)
	if err != nil {
		return nil, err
	}
	poll.Lot = slices.Clone(poll.Lot)
	poll.Lot[i].Nonce = b.Nonce[:]
	s.updatePoll(poll)
	return []record.ID{poll.ID}, nil
}
