package elgamal

import "testing"

// fault is a change to a valid message, and the error that it must cause.
type fault[T any] struct {
	want   error
	change func(*T)
}

func checkFaults[T any](t *testing.T, good T, verify func(T) error, faults map[string]fault[T]) {
	t.Helper()
	wantError(t, "unchanged", verify(good), nil)
	for name, f := range faults {
		m := sent(good)
		f.change(&m)
		wantError(t, name, verify(m), f.want)
	}
}

func TestInvalidOffersAreRejected(t *testing.T) {
	c, _ := runCeremony(t, filled(1), 3)
	checkFaults(t, c.Offers[1], func(o Offer) error { return c.VerifyOffer(1, o) }, map[string]fault[Offer]{
		"another ceremony":   {errContext, func(o *Offer) { o.Ceremony[0]++ }},
		"bad signing key":    {errPoint, func(o *Offer) { o.Signing = encode(identity) }},
		"bad encryption key": {errPoint, func(o *Offer) { o.Encryption = encode(identity) }},
		"unsigned key":       {errProof, func(o *Offer) { o.Encryption = encode(generator) }},
		"copied":             {errProof, func(o *Offer) { *o = c.Offers[0] }},
	})
}

func TestInvalidDealsAreRejected(t *testing.T) {
	c, _ := runCeremony(t, filled(1), 3)
	checkFaults(t, c.Deals[1], func(d Deal) error { return c.VerifyDeal(1, d) }, map[string]fault[Deal]{
		"another ceremony":  {errContext, func(d *Deal) { d.Ceremony[0]++ }},
		"not as offered":    {errContext, func(d *Deal) { d.Commitments[0] = encode(generator) }},
		"higher degree":     {errShape, func(d *Deal) { d.Commitments = append(d.Commitments, encode(generator)) }},
		"lower degree":      {errShape, func(d *Deal) { d.Commitments = d.Commitments[:1] }},
		"missing envelope":  {errShape, func(d *Deal) { d.Envelopes = d.Envelopes[:2] }},
		"false signature":   {errProof, func(d *Deal) { d.Signature = d.Endorsement }},
		"false endorsement": {errProof, func(d *Deal) { d.Endorsement = d.Signature }},
	})

	c.Offers[1].Hash = c.Offers[0].Hash
	wantError(t, "another trustee's hash and commitments", c.VerifyDeal(1, c.Deals[0]), errContext)

	d := c.Deals[1]
	d.Commitments[1] = outsideSubgroup(d.Commitments[1])
	c.Offers[1].Hash = c.commitmentHash(1, d.Commitments)
	wantError(t, "bad commitment", c.VerifyDeal(1, d), errPoint)
}

func TestInvalidConfirmationsAreRejected(t *testing.T) {
	c, _ := runCeremony(t, filled(1), 3)
	checkFaults(t, c.Confirms[1], func(m Confirm) error { return c.VerifyConfirm(1, m) }, map[string]fault[Confirm]{
		"another ceremony": {errContext, func(m *Confirm) { m.Ceremony[0]++ }},
		"copied proof":     {errProof, func(m *Confirm) { m.Proof = c.Confirms[0].Proof }},
		"copied signature": {errProof, func(m *Confirm) { m.Signature = c.Confirms[0].Signature }},
	})
}

func TestFalseEnvelopeBlamesDealer(t *testing.T) {
	c, _ := runCeremony(t, filled(1), 3)
	good := c.Deals[2].Envelopes[1]
	for name, e := range map[string]Envelope{
		"false value":         seal(integer(1), c.Offers[1].Encryption, filled(1)),
		"for another trustee": c.Deals[2].Envelopes[0],
		"damaged":             {Alpha: good.Alpha, Beta: good.Beta},
		"bad alpha":           {Alpha: orderTwo, Beta: good.Beta, Data: good.Data},
		"bad beta":            {Alpha: good.Alpha, Beta: Point{2}, Data: good.Data},
	} {
		c.Deals[2].Envelopes[1] = e
		_, secret, complaint, err := c.Confirm(1, trusteeSeed(1))
		if err != nil || complaint == nil || secret != (Secret{}) || c.Blame(1, sent(*complaint)) != 2 {
			t.Errorf("%s: complaint %v, error %v; want the dealer to be blamed", name, complaint, err)
		}
	}
}

func TestFalseComplaintBlamesAuthor(t *testing.T) {
	c, _ := runCeremony(t, filled(1), 3)
	key := [32]byte(c.dealer(1, trusteeSeed(1)).decryption.Bytes())
	for name, m := range map[string]Complaint{
		"honest dealer": {c.ID, 2, key}, "no such dealer": {c.ID, 3, key}, "false key": {c.ID, 2, filled(0xff)},
	} {
		if got := c.Blame(1, m); got != 1 {
			t.Errorf("%s: blamed trustee %d", name, got)
		}
	}
}

// A trustee that has lost its seed must not publish something for which it would be blamed.
func TestWrongSeedPublishesNothing(t *testing.T) {
	c, _ := runCeremony(t, filled(1), 3)
	_, err := c.Deal(0, filled(9))
	wantError(t, "deal", err, errSeed)
	_, _, _, err = c.Confirm(0, filled(9))
	wantError(t, "confirm", err, errSeed)
}
