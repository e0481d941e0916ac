package elgamal

import (
	"bytes"
	"testing"

	"coop/crdt/record"
)

// fuzzBody checks that good is the only body that decodes and is accepted. Another one would be a forgery.
func fuzzBody[T any](f *testing.F, good T, accepts func(T) bool) {
	want := record.MarshalFields(good)
	f.Add(want)
	f.Add(record.MarshalFields(new(T)))
	f.Fuzz(func(t *testing.T, body []byte) {
		var m T
		if got := record.UnmarshalFields(body, &m, 3) == nil && accepts(m); got != bytes.Equal(body, want) {
			t.Errorf("accepted: %t, for %+v", got, m)
		}
	})
}

func FuzzBallot(f *testing.F) {
	good := must(electionOf(Question{2, 1, 1}, Question{1, 0, 1}).Encrypt(filled(3), [][]int{{0, 1}, {1}}, filled(4)))
	fuzzBody(f, good, func(b Ballot) bool { return b.Verify() == nil })
}

// The fuzzer cannot sign, so FuzzBallot never reaches the answers.
func FuzzAnswer(f *testing.F) {
	b := must(electionOf(Question{2, 1, 2}).Encrypt(filled(3), [][]int{{0, 1}}, filled(4)))
	fuzzBody(f, b.Answers[0], func(a Answer) bool { return a.verify(b.context(), b.Key.trusted()) == nil })
}

func FuzzShare(f *testing.F) {
	x, secrets := plans["simple"].run(f)
	fuzzBody(f, x.Shares[0], func(s Share) bool { return x.Election.VerifyShare(x.Sum, secrets[0].Public(), s) == nil })
}

func FuzzOffer(f *testing.F) {
	c, _ := runCeremony(f, filled(1), 3)
	fuzzBody(f, c.Offers[0], func(o Offer) bool {
		c.Offers[0] = o
		return c.VerifyOffer(0, o) == nil && c.VerifyDeal(0, c.Deals[0]) == nil
	})
}

func FuzzDeal(f *testing.F) {
	c, _ := runCeremony(f, filled(1), 3)
	fuzzBody(f, c.Deals[0], func(d Deal) bool {
		valid := c.VerifyDeal(0, d) == nil
		for i := range c.Size {
			valid = valid && d.valueFor(i, c.dealer(i, trusteeSeed(i)).decryption) != nil
		}
		return valid
	})
}

func FuzzConfirm(f *testing.F) {
	c, _ := runCeremony(f, filled(1), 3)
	fuzzBody(f, c.Confirms[0], func(m Confirm) bool { return c.VerifyConfirm(0, m) == nil })
}

func FuzzComplaint(f *testing.F) {
	c, _ := runCeremony(f, filled(1), 3)
	f.Add(record.MarshalFields(Complaint{c.ID, 1, [32]byte(c.dealer(0, trusteeSeed(0)).decryption.Bytes())}))
	f.Fuzz(func(t *testing.T, body []byte) {
		var m Complaint
		if record.UnmarshalFields(body, &m, 3) == nil && c.Blame(0, m) != 0 {
			t.Errorf("%+v blames an honest dealer", m)
		}
	})
}
