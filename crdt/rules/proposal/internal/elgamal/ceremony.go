package elgamal

import (
	"slices"

	"coop/crdt/record"
)

// Ceremony is the public state of Pedersen's distributed key generation. Each trustee publishes an [Offer], then a
// [Deal], and then a [Confirm] or a [Complaint]. The key may be used once all have confirmed.
//
// Trustees are identified by their index, from 0. A method for one round requires the verified messages of all trustees
// from the earlier rounds, in that order.
type Ceremony struct {
	ID       record.ID
	Size     int // the number of trustees
	Offers   []Offer
	Deals    []Deal
	Confirms []Confirm // needed only for an export
}

// Threshold returns how many of the given number of trustees can decrypt: a majority.
func Threshold(trustees int) int { return trustees/2 + 1 }

// position returns the argument at which polynomials are evaluated for a trustee. The private key is at 0.
func position(trustee int) *scalar { return integer(trustee + 1) }

// Offer opens a trustee's part in a [Ceremony].
type Offer struct {
	_          struct{}  `cbor:",toarray"`
	Ceremony   record.ID `field:"1"`
	Signing    Point     `field:"2"`
	Encryption Point     `field:"3"`
	Signature  Proof     `field:"4"` // of the certificate that names both keys
	Hash       [32]byte  `field:"5"` // fixes the deal's commitments, so that the last dealer cannot choose the key
}

// Deal distributes a trustee's random polynomial.
type Deal struct {
	_           struct{}   `cbor:",toarray"`
	Ceremony    record.ID  `field:"1"`
	Commitments []Point    `field:"2"` // to the coefficients, the constant one first
	Signature   Proof      `field:"3"` // of the commitments
	Endorsement Proof      `field:"4"` // a signature of all certificates and the commitments
	Envelopes   []Envelope `field:"5"` // the polynomial's value for each trustee
}

// Confirm states that a trustee holds its [Secret].
type Confirm struct {
	_         struct{}  `cbor:",toarray"`
	Ceremony  record.ID `field:"1"`
	Proof     Proof     `field:"2"` // of knowledge of the secret
	Signature Proof     `field:"3"` // of the verification key
}

// Complaint states that a dealer sent a trustee a false value. It opens all envelopes for that trustee, so the
// ceremony must be abandoned.
type Complaint struct {
	Ceremony record.ID `field:"1"`
	Dealer   uint8     `field:"2"`
	Key      [32]byte  `field:"3"` // the private key for [Offer.Encryption]
}

func (c Ceremony) commitmentHash(trustee int, commitments []Point) [32]byte {
	return record.DomainCommitments.Hash(c.ID[:], []byte{byte(trustee)}, record.Marshal(commitments))
}

// signed returns the prefix for a trustee's signature of message.
func signed(message string) string { return "sigmsg|" + message + "|" }

// possession returns the prefix for the proof that a trustee knows the secret of a verification key.
func possession(key Point) string { return "pok|" + groupName + "|" + key.text() + "|" }

// VerifyOffer checks a trustee's offer.
func (c Ceremony) VerifyOffer(trustee int, o Offer) error {
	signing := o.Signing.decodeKey()
	switch {
	case o.Ceremony != c.ID:
		return errContext
	case signing == nil || o.Encryption.decodeKey() == nil:
		return errPoint
	case !o.Signature.provesKey(signed(c.certificate(trustee, o)), signing):
		return errProof
	}
	return nil
}

// VerifyDeal checks a trustee's deal, except for the contents of the envelopes, which only their recipients can see.
func (c Ceremony) VerifyDeal(trustee int, d Deal) error {
	signing := c.Offers[trustee].Signing.trusted()
	switch {
	case len(d.Commitments) != Threshold(c.Size) || len(d.Envelopes) != c.Size:
		return errShape
	case d.Ceremony != c.ID || c.commitmentHash(trustee, d.Commitments) != c.Offers[trustee].Hash:
		return errContext
	case slices.ContainsFunc(d.Commitments, func(p Point) bool { return p.decode() == nil }):
		return errPoint
	case !d.Signature.provesKey(signed(d.message()), signing),
		!d.Endorsement.provesKey(signed(c.endorsement(d)), signing):
		return errProof
	}
	return nil
}

// VerifyConfirm checks a trustee's confirmation.
func (c Ceremony) VerifyConfirm(trustee int, m Confirm) error {
	key := c.VerificationKey(trustee)
	switch {
	case m.Ceremony != c.ID:
		return errContext
	case !m.Proof.provesKey(possession(key), key.trusted()),
		!m.Signature.provesKey(signed(key.text()), c.Offers[trustee].Signing.trusted()):
		return errProof
	}
	return nil
}

// Blame judges any complaint by a trustee. It returns the dealer if the complaint proves a false value, and otherwise
// the trustee who complained.
func (c Ceremony) Blame(trustee int, m Complaint) int {
	key, dealer := reduce(m.Key[:]), int(m.Dealer)
	if dealer >= c.Size || encode(mulBase(key)) != c.Offers[trustee].Encryption {
		return trustee
	}
	if c.Deals[dealer].valueFor(trustee, key) != nil {
		return trustee
	}
	return dealer
}

// valueFor opens a trustee's envelope. It returns nil unless the value fits the commitments.
func (d Deal) valueFor(trustee int, key *scalar) *scalar {
	value := d.Envelopes[trustee].open(key)
	if value == nil || !equal(mulBase(value), d.commitmentFor(trustee)) {
		return nil
	}
	return value
}

// commitmentFor evaluates the committed polynomial at the trustee's [position]. That number is so small that repeated
// addition is the fastest way to multiply by it.
func (d Deal) commitmentFor(trustee int) *element {
	sum := identity
	for _, p := range slices.Backward(d.Commitments) {
		next := p.trusted()
		for range trustee + 1 {
			next.Add(next, sum)
		}
		sum = next
	}
	return sum
}

// Key returns the public key that the deals define.
func (c Ceremony) Key() Point {
	sum := identity
	for _, d := range c.Deals {
		sum = add(sum, d.Commitments[0].trusted())
	}
	return encode(sum)
}

// VerificationKey returns the public key of a trustee's [Secret], as the deals define it.
func (c Ceremony) VerificationKey(trustee int) Point {
	sum := identity
	for _, d := range c.Deals {
		sum = add(sum, d.commitmentFor(trustee))
	}
	return encode(sum)
}
