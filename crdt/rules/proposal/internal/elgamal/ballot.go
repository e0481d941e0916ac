package elgamal

import (
	"crypto/sha256"
	"errors"
	"slices"

	"coop/crdt/record"
)

// MaxBoxes is the most boxes that all questions of a ballot may have together.
const MaxBoxes = 64

var errMarks = errors.New("the marks do not fit the questions")

// Question is a row of boxes, of which a voter ticks from Min to Max.
type Question struct{ Boxes, Min, Max int }

// Election is the poll, key and questions of a ballot.
type Election struct {
	Poll      record.ID
	Key       Point // see [Ceremony.Key]
	Questions []Question
}

// Fingerprint identifies the poll, its questions and its key. Every proof about the election covers it.
func (e Election) Fingerprint() [32]byte { return sha256.Sum256([]byte(e.json())) }

// check returns the decoded key if e is valid.
func (e Election) check() (*element, error) {
	boxes := 0
	for _, q := range e.Questions {
		if q.Boxes < 1 || q.Min < 0 || q.Min > q.Max || q.Max > q.Boxes {
			return nil, errShape
		}
		boxes += q.Boxes
	}
	if boxes < 1 || boxes > MaxBoxes {
		return nil, errShape
	}
	key := e.Key.decodeKey()
	if key == nil {
		return nil, errPoint
	}
	return key, nil
}

// Ballot is an encrypted vote, and the body of the record that casts it.
type Ballot struct {
	Poll        record.ID `field:"1"`
	Voter       record.ID `field:"2"`
	Key         Point     `field:"3"`
	Fingerprint [32]byte  `field:"4"`
	Credential  Point     `field:"5"` // a public key that is made for this ballot alone
	Answers     []Answer  `field:"6"`
	Signature   Proof     `field:"7"` // by the credential
	Owner       Proof     `field:"8"` // by the credential; covers Voter, so that nobody else can cast a copy
}

// Answer is the part of a [Ballot] for one [Question].
type Answer struct {
	Min     uint8   `field:"1"`
	Max     uint8   `field:"2"`
	Boxes   []Box   `field:"3"`
	Overall []Proof `field:"4"` // that from Min to Max boxes are ticked
}

// Box is an encryption of 0 or 1, with the proof of that.
type Box struct {
	Alpha  Point   `field:"1"`
	Beta   Point   `field:"2"`
	Proofs []Proof `field:"3"`
}

// Encrypt returns the voter's ballot. marks has a row for each question, with 1 for a ticked box and 0 for the others.
func (e Election) Encrypt(voter record.ID, marks [][]int, seed Seed) (Ballot, error) {
	key, err := e.check()
	if err != nil {
		return Ballot{}, err
	}
	if seed == (Seed{}) {
		return Ballot{}, errors.New("the seed is missing")
	}
	if !slices.EqualFunc(e.Questions, marks, Question.allows) {
		return Ballot{}, errMarks
	}
	// With these labels, a seed that is used twice by mistake does not reveal how two ballots differ.
	return e.encrypt(key, voter, marks, derive(seed[:], "credential", e.Fingerprint(), voter, marks)), nil
}

func (q Question) allows(marks []int) bool {
	ticked, bits := 0, 0
	for _, m := range marks {
		ticked, bits = ticked+m, bits|m
	}
	return len(marks) == q.Boxes && bits&^1 == 0 && q.Min <= ticked && ticked <= q.Max
}

func (e Election) encrypt(key *element, voter record.ID, marks [][]int, credential *scalar) Ballot {
	b := Ballot{
		Poll: e.Poll, Voter: voter, Key: e.Key, Fingerprint: e.Fingerprint(), Credential: encode(mulBase(credential)),
	}
	context := b.context()
	for i, q := range e.Questions {
		a := Answer{Min: uint8(q.Min), Max: uint8(q.Max)}
		ticked := 0
		randomness := integer(0)
		alphas := identity
		betas := identity
		for j, m := range marks[i] {
			r := derive(credential.Bytes(), "box", i, j)
			alpha, beta := mulBase(r), add(mul(r, key), mulBase(integer(m)))
			proofs := interval{context, key, alpha, beta, 0, 1}.prove(m, r)
			a.Boxes = append(a.Boxes, Box{encode(alpha), encode(beta), proofs})
			ticked, randomness, alphas, betas = ticked+m, plus(randomness, r), add(alphas, alpha), add(betas, beta)
		}
		a.Overall = a.overall(context, key, alphas, betas).prove(ticked, randomness)
		b.Answers = append(b.Answers, a)
	}
	b.sign(credential)
	return b
}

func (b *Ballot) sign(credential *scalar) {
	signature, owner := b.prefixes()
	b.Signature, b.Owner = proveKey(signature, credential), proveKey(owner, credential)
}

// prefixes returns what the signature and the owner proof cover.
func (b Ballot) prefixes() (signature, owner string) {
	hash := b.hash()
	return "sig|" + hash + "|", string(record.DomainBallot) + string(b.Poll[:]) + string(b.Voter[:]) +
		string(b.Credential[:]) + hash
}

// context ties the proofs of the answers to the election and the credential.
func (b Ballot) context() string { return base64Text(b.Fingerprint) + "|" + b.Credential.text() }

// overall returns the statement that a.Overall proves, given the sum of the boxes.
func (a Answer) overall(context string, key, alphas, betas *element) interval {
	context += "|" + join(a.Boxes, func(x Box) string { return x.Alpha.text() + "," + x.Beta.text() })
	return interval{context, key, alphas, betas, int(a.Min), int(a.Max)}
}

// election returns the election that b claims to be for.
func (b Ballot) election() Election {
	e := Election{Poll: b.Poll, Key: b.Key}
	for _, a := range b.Answers {
		e.Questions = append(e.Questions, Question{len(a.Boxes), int(a.Min), int(a.Max)})
	}
	return e
}

// Matches reports whether b has the poll, key and questions of e. It is cheap, because it verifies nothing.
func (e Election) Matches(b Ballot) bool {
	return b.Poll == e.Poll && b.Key == e.Key && slices.Equal(b.election().Questions, e.Questions)
}

// Verify checks the fingerprint and every point and proof of b. It needs no state, so its verdict can be cached. A
// ballot may be counted if it also satisfies [Election.Matches].
func (b Ballot) Verify() error {
	e := b.election()
	key, err := e.check()
	if err != nil {
		return err
	}
	if b.Fingerprint != e.Fingerprint() {
		return errContext
	}
	credential := b.Credential.decodeKey()
	if credential == nil {
		return errPoint
	}
	signature, owner := b.prefixes()
	if !b.Signature.provesKey(signature, credential) || !b.Owner.provesKey(owner, credential) {
		return errProof
	}
	for _, a := range b.Answers {
		if err := a.verify(b.context(), key); err != nil {
			return err
		}
	}
	return nil
}

func (a Answer) verify(context string, key *element) error {
	alphas, betas := identity, identity
	for _, x := range a.Boxes {
		alpha, beta := x.Alpha.decode(), x.Beta.decode()
		if alpha == nil || beta == nil {
			return errPoint
		}
		if !(interval{context, key, alpha, beta, 0, 1}).provenBy(x.Proofs) {
			return errProof
		}
		alphas, betas = add(alphas, alpha), add(betas, beta)
	}
	if !a.overall(context, key, alphas, betas).provenBy(a.Overall) {
		return errProof
	}
	return nil
}

// Tracker returns the hash by which a voter finds b among the counted ballots. Belenios lists the same hash.
func (b Ballot) Tracker() [32]byte { return sha256.Sum256([]byte(b.json())) }
