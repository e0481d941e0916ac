package elgamal

import (
	"slices"
	"sync"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/target"
)

func electionOf(questions ...Question) Election {
	return Election{Poll: filled(2), Key: encode(mulBase(integer(99))), Questions: questions}
}

func TestInvalidBallotsAreRejected(t *testing.T) {
	e, x := electionOf(Question{2, 1, 1}, Question{3, 1, 2}), integer(5)
	// marked skips the checks of Encrypt, as a modified program could.
	marked := func(marks ...int) Ballot { return e.encrypt(e.Key.trusted(), filled(3), [][]int{{0, 1}, marks}, x) }
	good := marked(1, 0, 0)
	wantError(t, "unchanged", good.Verify(), nil)

	for name, change := range map[string]func(*Ballot){
		"copied":            func(b *Ballot) { b.Voter[0]++ },
		"false signature":   func(b *Ballot) { b.Signature = b.Owner },
		"false owner proof": func(b *Ballot) { b.Owner = b.Signature },
		"other answers":     func(b *Ballot) { b.Answers = marked(0, 1, 0).Answers },
		"copied under a new credential": func(b *Ballot) {
			b.Voter, b.Credential = filled(4), encode(generator)
			b.sign(integer(1))
		},
	} {
		b := sent(good)
		change(&b)
		wantError(t, name, b.Verify(), errProof)
	}

	// The voter signs each of these after the change.
	for name, c := range map[string]struct {
		want   error
		change func(b *Ballot, last *Answer)
	}{
		"another poll": {errContext, func(b *Ballot, _ *Answer) { b.Poll[31]++ }},
		"another key":  {errContext, func(b *Ballot, _ *Answer) { b.Key = encode(generator) }},
		"wider limits": {errContext, func(_ *Ballot, a *Answer) { a.Max++ }},
		"replayed": {errProof, func(b *Ballot, _ *Answer) {
			b.Poll[31]++
			b.Fingerprint = b.election().Fingerprint()
		}},
		"boxes reordered":    {errProof, func(_ *Ballot, a *Answer) { slices.Reverse(a.Boxes) }},
		"two votes in a box": {errProof, func(b *Ballot, _ *Answer) { *b = marked(0, 0, 2) }},
		"too many ticks":     {errProof, func(b *Ballot, _ *Answer) { *b = marked(1, 1, 1) }},
		"too few ticks":      {errProof, func(b *Ballot, _ *Answer) { *b = marked(0, 0, 0) }},
		"no overall proof":   {errProof, func(_ *Ballot, a *Answer) { a.Overall = nil }},
		"a proof for 0 to 2": {errProof, func(b *Ballot, _ *Answer) {
			*b = marked(2, 0, 0)
			box := &b.Answers[1].Boxes[0]
			wider := interval{b.context(), e.Key.trusted(), box.Alpha.trusted(), box.Beta.trusted(), 0, 2}
			box.Proofs = wider.prove(2, derive(x.Bytes(), "box", 1, 0))
		}},
		"bad alpha":      {errPoint, func(_ *Ballot, a *Answer) { a.Boxes[0].Alpha = orderTwo }},
		"bad beta":       {errPoint, func(_ *Ballot, a *Answer) { a.Boxes[0].Beta = orderTwo }},
		"bad key":        {errPoint, func(b *Ballot, _ *Answer) { b.Key = encode(identity) }},
		"bad credential": {errPoint, func(b *Ballot, _ *Answer) { b.Credential = encode(identity) }},
		"no answers":     {errShape, func(b *Ballot, _ *Answer) { b.Answers = nil }},
		"no boxes":       {errShape, func(_ *Ballot, a *Answer) { *a = Answer{} }},
		"65 boxes":       {errShape, func(_ *Ballot, a *Answer) { a.Boxes = slices.Repeat(a.Boxes, 21) }},
		"min above max":  {errShape, func(_ *Ballot, a *Answer) { a.Min = 3 }},
		"max too high":   {errShape, func(_ *Ballot, a *Answer) { a.Max = 4 }},
	} {
		b := sent(good)
		c.change(&b, &b.Answers[1])
		b.sign(x)
		wantError(t, name, b.Verify(), c.want)
	}
}

func TestBallotMatchesOnlyItsElection(t *testing.T) {
	e := electionOf(Question{2, 0, 1})
	for name, other := range map[string]Election{
		"poll":      {filled(9), e.Key, e.Questions},
		"key":       {e.Poll, encode(generator), e.Questions},
		"questions": electionOf(Question{2, 0, 2}),
	} {
		if b := must(other.Encrypt(filled(3), [][]int{{0, 1}}, filled(4))); e.Matches(b) || !other.Matches(b) {
			t.Errorf("a difference in the %s goes unnoticed", name)
		}
	}
}

func TestEncryptRefusesUnsafeInput(t *testing.T) {
	e := electionOf(Question{3, 1, 2})
	for _, marks := range [][][]int{nil, {{1, 0}}, {{0, 0, 0}}, {{1, 1, 1}}, {{2, 0, 0}}, {{1, 1, -1}}} {
		_, err := e.Encrypt(filled(3), marks, filled(4))
		wantError(t, "bad marks", err, errMarks)
	}
	if _, err := e.Encrypt(filled(3), [][]int{{1, 0, 0}}, Seed{}); err == nil {
		t.Error("encrypted with the zero seed")
	}
	e.Key = encode(identity)
	_, err := e.Encrypt(filled(3), [][]int{{1, 0, 0}}, filled(4))
	wantError(t, "a key that hides nothing", err, errPoint)
}

// Two boxes with the same randomness would reveal whether their marks differ.
func TestBoxesShareNoRandomness(t *testing.T) {
	e, seen := electionOf(Question{2, 0, 1}, Question{1, 0, 1}), map[Point]bool{}
	for _, c := range []struct{ voter, mark, seed int }{{1, 0, 1}, {2, 0, 1}, {1, 1, 1}, {1, 0, 2}} {
		for _, box := range must(e.Encrypt(filled(c.voter), [][]int{{0, 0}, {c.mark}}, filled(c.seed))).Ciphertexts() {
			if seen[box.Alpha] {
				t.Fatalf("%+v repeats the randomness of a box", c)
			}
			seen[box.Alpha] = true
		}
	}
}

func TestLargestBallotFitsARecord(t *testing.T) {
	e := electionOf(slices.Repeat([]Question{{1, 0, 1}}, MaxBoxes)...)
	b := must(e.Encrypt(filled(3), slices.Repeat([][]int{{1}}, MaxBoxes), filled(4)))
	if size, err := len(record.MarshalFields(b)), sent(b).Verify(); size > record.MaxBodyLen || err != nil {
		t.Errorf("%d bytes, error %v", size, err)
	}
}

// ballotOfTen returns the body of a ballot on which any of ten options may be approved.
func ballotOfTen(voter int) []byte {
	marks, id := [][]int{{1, 0, 0, 1, 0, 1, 0, 0, 0, 1}}, record.ID{byte(voter), byte(voter >> 8)}
	return record.MarshalFields(must(electionOf(Question{10, 0, 10}).Encrypt(id, marks, filled(4))))
}

// The target for making a ballot with ten options is 50 ms.
func BenchmarkTargetMakeBallot(b *testing.B) {
	for b.Loop() {
		ballotOfTen(1)
	}
	target.MeanTime(b, b.N, 50*time.Millisecond)
}

// BenchmarkTargetVerify1000Ballots decodes and verifies 1,000 ballots with ten options on two cores. Nothing is
// cached, so repeating 50 ballots shortens only the setup.
func BenchmarkTargetVerify1000Ballots(b *testing.B) {
	var bodies [][]byte
	for voter := range 50 {
		bodies = append(bodies, ballotOfTen(voter))
	}
	for b.Loop() {
		var workers sync.WaitGroup
		for half := range slices.Chunk(slices.Repeat(bodies, 20), 500) {
			workers.Go(func() {
				for _, body := range half {
					var ballot Ballot
					if record.UnmarshalFields(body, &ballot, 3) != nil || ballot.Verify() != nil {
						b.Error("a valid ballot was rejected")
					}
				}
			})
		}
		workers.Wait()
	}
}
