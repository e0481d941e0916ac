package elgamal

import (
	"errors"
	"slices"
)

var errSeed = errors.New("the seed is not the one that made the offer")

// Secret is a trustee's part of the private key of a [Ceremony].
type Secret [32]byte

// Public returns the [Ceremony.VerificationKey] that belongs to s.
func (s Secret) Public() Point { return encode(mulBase(reduce(s[:]))) }

// dealer holds the private values of one trustee during a ceremony.
type dealer struct {
	signing, decryption *scalar
	coefficients        []*scalar
}

func (c Ceremony) dealer(trustee int, seed Seed) dealer {
	secret := derive(seed[:], "dealer", c.ID, c.Size, trustee).Bytes()
	d := dealer{signing: derive(secret, "signing"), decryption: derive(secret, "decryption")}
	for k := range Threshold(c.Size) {
		d.coefficients = append(d.coefficients, derive(secret, "coefficient", k))
	}
	return d
}

func (d dealer) made(o Offer) bool { return encode(mulBase(d.signing)) == o.Signing }

func (d dealer) commitments() (all []Point) {
	for _, a := range d.coefficients {
		all = append(all, encode(mulBase(a)))
	}
	return all
}

func (d dealer) valueFor(trustee int) *scalar {
	value := integer(0)
	for _, a := range slices.Backward(d.coefficients) {
		value = plus(times(value, position(trustee)), a)
	}
	return value
}

// Offer returns a trustee's first message. The trustee must keep the seed until it has confirmed.
func (c Ceremony) Offer(trustee int, seed Seed) Offer {
	me := c.dealer(trustee, seed)
	o := Offer{
		Ceremony: c.ID, Signing: encode(mulBase(me.signing)), Encryption: encode(mulBase(me.decryption)),
		Hash: c.commitmentHash(trustee, me.commitments()),
	}
	o.Signature = proveKey(signed(c.certificate(trustee, o)), me.signing)
	return o
}

// Deal returns a trustee's second message. It must not be published while an offer can still change.
func (c Ceremony) Deal(trustee int, seed Seed) (Deal, error) {
	me := c.dealer(trustee, seed)
	if !me.made(c.Offers[trustee]) {
		return Deal{}, errSeed
	}
	d := Deal{Ceremony: c.ID, Commitments: me.commitments()}
	d.Signature = proveKey(signed(d.message()), me.signing)
	d.Endorsement = proveKey(signed(c.endorsement(d)), me.signing)
	for i, o := range c.Offers {
		d.Envelopes = append(d.Envelopes, seal(me.valueFor(i), o.Encryption, seed))
	}
	return d, nil
}

// Confirm returns a trustee's last message and its secret, or else a complaint about the first false deal. A trustee
// that has confirmed must delete its seed, and must never complain.
func (c Ceremony) Confirm(trustee int, seed Seed) (Confirm, Secret, *Complaint, error) {
	me, sum := c.dealer(trustee, seed), integer(0)
	if !me.made(c.Offers[trustee]) {
		return Confirm{}, Secret{}, nil, errSeed
	}
	for i, d := range c.Deals {
		value := d.valueFor(trustee, me.decryption)
		if value == nil {
			return Confirm{}, Secret{}, &Complaint{c.ID, uint8(i), [32]byte(me.decryption.Bytes())}, nil
		}
		sum = plus(sum, value)
	}
	secret := Secret(sum.Bytes())
	key := secret.Public()
	return Confirm{
		Ceremony: c.ID, Proof: proveKey(possession(key), sum), Signature: proveKey(signed(key.text()), me.signing),
	}, secret, nil, nil
}
