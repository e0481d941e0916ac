package bank

import (
	"encoding/binary"
	"iter"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// With [member.BooksInAnyOrder], one transfer can pay several things. Its line is then replaced by *parts*, which are
// signed, posted and corrected like any other line.

const (
	firstPart = 1 << 31 // the lowest [Key.N] of a part
	maxParts  = 500     // of one line of a statement
)

// Whole names the line that a new part divides. It has the part's account and day.
type Whole struct {
	Amount int64  `field:"1"`
	N      uint32 `field:"2"`
}

// part says where a part came from.
type part struct {
	_        struct{} `cbor:",toarray"`
	Root     Key      // the line of the statement
	Replaces Key      // Root, or an earlier part of it
}

// keyPair is the key of an index of lines.
type keyPair struct {
	_           struct{} `cbor:",toarray"`
	Under, Line Key
}

// Compare orders pairs by their fields.
func (p keyPair) Compare(o keyPair) int {
	if order := p.Under.Compare(o.Under); order != 0 {
		return order
	}
	return p.Line.Compare(o.Line)
}

// Part returns the key for one of the parts of the line k. Two treasurers who divide it alike get the same keys.
func (k Key) Part(index int, amount int64) Key {
	id := ledger.PartyOf(k, index)
	k.Amount, k.N = amount, firstPart|binary.BigEndian.Uint32(id[:])
	return k
}

// WholeOf returns the line of the statement that k is a part of.
func (s *State) WholeOf(k Key) (Key, bool) {
	if k.N < firstPart {
		return Key{}, false
	}
	p, ok := s.parts.Get(k)
	return p.Root, ok
}

// partsOf iterates over the keys that the parts of a line have had.
func (s *State) partsOf(root Key) iter.Seq[Key] {
	return func(yield func(Key) bool) {
		for pair := range s.partsByRoot.From(keyPair{Under: root}) {
			if pair.Under != root || !yield(pair.Line) {
				return
			}
		}
	}
}

// Parts returns the waiting and the posted parts of a line.
func (s *State) Parts(root Key) (all []Line) {
	if !s.hasParts() {
		return nil
	}
	for k := range s.partsOf(root) {
		if l, ok := s.Line(k); ok {
			all = append(all, l)
		}
	}
	return all
}

func (s *State) hasParts() bool {
	return s.parts != nil && s.parts.Len() > 0
}

// Divided reports whether a line has parts that are waiting or posted.
func (s *State) Divided(k Key) bool {
	if s.hasParts() {
		for p := range s.partsOf(k) {
			if s.Posted.Has(p) || s.Waiting.Has(p) {
				return true
			}
		}
	}
	return false
}

// dividedAlike returns the divided lines with k's account, day and amount.
func (s *State) dividedAlike(k Key) (all []Line) {
	k.N = 0
	if !s.hasParts() {
		return nil
	}
	for pair := range s.partsByRoot.From(keyPair{Under: k}) {
		root := pair.Under
		if root.Account != k.Account || root.Day != k.Day || root.Amount != k.Amount {
			break
		}
		if (all == nil || all[len(all)-1].Key != root) && !s.Posted.Has(root) && s.Divided(root) {
			all = append(all, Line{Key: root})
		}
	}
	return all
}

// superseded reports whether parts have replaced the line k, so that a late signature of it must do nothing.
func (b *booking) superseded(k Key) bool {
	return b.people.Has(member.BooksInAnyOrder) && (b.Divided(k) || (k.N >= firstPart && !b.parts.Has(k)))
}

// divide makes the line k a part of another. If that is waiting, it is discarded.
func (b *booking) divide(k Key, of Whole) error {
	whole := Key{Account: k.Account, Day: k.Day, Amount: of.Amount, N: of.N}
	p := part{Root: whole, Replaces: whole}
	if root, ok := b.WholeOf(whole); ok {
		p.Root = root
	}
	if was, known := b.parts.Get(k); known && was == p && (b.Posted.Has(k) || b.Waiting.Has(k)) {
		return nil
	} else if (known && was != p) || k.N < firstPart || p.Root.N == 0 || p.Root.N >= firstPart ||
		k.Magnitude() >= whole.Magnitude() || (k.Amount < 0) != (whole.Amount < 0) {
		return reason.New("bank/no-part")
	}
	if !b.signers.IsTreasurer(b.by) {
		return reason.New("bank/treasurer-first")
	}
	if err := b.checkDivisible(whole); err != nil {
		return err
	}
	count := 0
	for range b.partsOf(p.Root) {
		count++
		if count >= maxParts {
			return reason.New("bank/many-parts", maxParts)
		}
	}
	b.parts.Put(k, p)
	b.partsByRoot.Put(keyPair{Under: p.Root, Line: k}, true)
	b.joinImport(b.importOf(p.Root), k)
	b.stopWaiting(whole)
	return nil
}

// checkDivisible fails if a line is posted, unless it is unidentified and can still be reversed.
func (b *booking) checkDivisible(k Key) error {
	switch l, _ := b.Line(k); {
	case !l.Posted:
		return nil
	case !l.Unidentified(SuspenseID(b.people.Coop)):
		return reason.New("bank/booked", b.PaymentOf(k))
	}
	return b.checkCorrectable(k)
}

// makeRoomForPart removes the line that the part k replaces. It fails if the parts would exceed their whole.
func (b *booking) makeRoomForPart(k Key) error {
	root, isPart := b.WholeOf(k)
	if !isPart {
		return nil
	}
	p, _ := b.parts.Get(k)
	for _, replaced := range []Key{p.Replaces, root} {
		if err := b.checkDivisible(replaced); err != nil {
			return err
		}
		b.stopWaiting(replaced) // it can have been signed again while its parts were discarded
		if l, _ := b.Line(replaced); l.Posted {
			b.dropCorrection(b.PaymentOf(replaced))
			if err := b.unpost(l); err != nil {
				return err
			}
		}
	}
	sum := k.Magnitude()
	for other := range b.partsOf(root) {
		if b.Posted.Has(other) {
			sum += other.Magnitude()
		}
	}
	if sum > root.Magnitude() {
		return reason.New("bank/parts-exceed", reason.Amount{N: root.Magnitude(), Unit: b.unit})
	}
	return nil
}
