package elgamal

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"reflect"
	"testing"

	"coop/crdt/record"
)

// filled returns 32 bytes of the value b.
func filled(b int) [32]byte { return [32]byte(bytes.Repeat([]byte{byte(b)}, 32)) }

func trusteeSeed(i int) Seed { return filled(0x10 + i) }

func wantError(t testing.TB, what string, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Fatalf("%s: got error %v, want %v", what, got, want)
	}
}

// sent returns a body as its recipient decodes it, which is also a deep copy.
func sent[T any](body T) (got T) {
	err := record.UnmarshalFields(record.MarshalFields(body), &got, 3)
	return must(got, err)
}

// orderTwo is the point (0, -1), which is on the curve but outside the subgroup.
var orderTwo = func() Point {
	p := filled(0xff)
	p[0], p[31] = 0xec, 0x7f
	return p
}()

func outsideSubgroup(p Point) Point { return encode(add(p.trusted(), orderTwo.trusted())) }

// runCeremony makes a key with honest trustees, and verifies each message.
func runCeremony(t testing.TB, id record.ID, size int) (c Ceremony, secrets []Secret) {
	t.Helper()
	c = Ceremony{ID: id, Size: size}
	for i := range size {
		c.Offers = append(c.Offers, sent(c.Offer(i, trusteeSeed(i))))
		wantError(t, "offer", c.VerifyOffer(i, c.Offers[i]), nil)
	}
	for i := range size {
		c.Deals = append(c.Deals, sent(must(c.Deal(i, trusteeSeed(i)))))
		wantError(t, "deal", c.VerifyDeal(i, c.Deals[i]), nil)
	}
	for i := range size {
		m, secret, complaint, err := c.Confirm(i, trusteeSeed(i))
		if complaint != nil || err != nil {
			t.Fatalf("trustee %d: complaint %v, error %v", i, complaint, err)
		}
		c.Confirms, secrets = append(c.Confirms, sent(m)), append(secrets, secret)
		wantError(t, "confirmation", c.VerifyConfirm(i, c.Confirms[i]), nil)
	}
	return c, secrets
}

// plan describes an election in plain text.
type plan struct {
	ceremony  record.ID
	trustees  int
	present   []int // the trustees who decrypt
	questions []Question
	marks     [][][]int // for each voter
}

// run holds the election, verifies each message, and compares the totals with a plain count.
func (p plan) run(t testing.TB) (Transcript, []Secret) {
	t.Helper()
	c, secrets := runCeremony(t, p.ceremony, p.trustees)
	e := Election{Poll: filled(2), Key: c.Key(), Questions: p.questions}
	out := Transcript{Ceremony: c, Election: e}
	for i, marks := range p.marks {
		b := sent(must(e.Encrypt(filled(0x20+i), marks, filled(0x30+i))))
		if err := b.Verify(); err != nil || !e.Matches(b) {
			t.Fatalf("ballot %v: error %v, matches %t", marks, err, e.Matches(b))
		}
		out.Ballots = append(out.Ballots, b)
	}
	out.count(t, out.Ballots, secrets, p.present)
	if want := p.plainCount(); !reflect.DeepEqual(out.Totals, want) {
		t.Fatalf("the totals are %v, want %v", out.Totals, want)
	}
	return out, secrets
}

// count sets the sum, the shares and the totals for the given ballots.
func (x *Transcript) count(t testing.TB, ballots []Ballot, secrets []Secret, present []int) {
	t.Helper()
	var boxes []Sum
	for _, b := range ballots {
		boxes = append(boxes, b.Ciphertexts())
	}
	x.Sum, x.Shares = Add(boxes...), map[int]Share{}
	for _, i := range present {
		x.Shares[i] = sent(x.Election.Decrypt(x.Sum, secrets[i]))
		wantError(t, "share", x.Election.VerifyShare(x.Sum, x.Ceremony.VerificationKey(i), x.Shares[i]), nil)
	}
	x.Totals = must(x.Election.Totals(x.Sum, len(ballots), x.Shares))
}

func (p plan) plainCount() (totals [][]int) {
	for i, q := range p.questions {
		totals = append(totals, make([]int, q.Boxes))
		for _, marks := range p.marks {
			for box, m := range marks[i] {
				totals[i][box] += m
			}
		}
	}
	return totals
}

func randomPlan(seed int) plan {
	r := rand.New(rand.NewPCG(uint64(seed), 0))
	p := plan{ceremony: record.ID{byte(seed), byte(seed >> 8)}, trustees: 3 + r.IntN(5)}
	p.present = r.Perm(p.trustees)[:Threshold(p.trustees)+r.IntN(2)]
	p.marks = make([][][]int, 1+r.IntN(7))
	for range 1 + r.IntN(2) {
		q := Question{Boxes: 1 + r.IntN(4)}
		q.Max = 1 + r.IntN(q.Boxes)
		q.Min = r.IntN(q.Max + 1)
		p.questions = append(p.questions, q)
		for voter := range p.marks {
			row := make([]int, q.Boxes)
			for _, box := range r.Perm(q.Boxes)[:q.Min+r.IntN(q.Max-q.Min+1)] {
				row[box] = 1
			}
			p.marks[voter] = append(p.marks[voter], row)
		}
	}
	return p
}

// plans are the elections of the test vectors.
var plans = map[string]plan{
	"simple": {filled(1), 3, []int{0, 2}, []Question{{3, 1, 1}},
		[][][]int{{{1, 0, 0}}, {{1, 0, 0}}, {{0, 1, 0}}, {{0, 0, 1}}, {{1, 0, 0}}}},
	"approve": {filled(1), 7, []int{1, 2, 4, 6}, []Question{{4, 0, 2}},
		[][][]int{{{1, 1, 0, 0}}, {{0, 0, 0, 0}}, {{0, 1, 0, 0}}, {{0, 1, 0, 1}}, {{1, 1, 0, 0}}}},
	"score": {filled(1), 4, []int{0, 1, 3}, []Question{{2, 1, 1}, {2, 1, 1}},
		[][][]int{{{1, 0}, {0, 1}}, {{1, 0}, {1, 0}}, {{1, 0}, {0, 1}}, {{1, 0}, {0, 1}}, {{1, 0}, {1, 0}}}},
}
