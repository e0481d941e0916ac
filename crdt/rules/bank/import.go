package bank

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// MaxImportLines is how many lines an [Import] can have. It is a protocol constant.
const MaxImportLines = 2000

// Import is the lines that one statement added, so that one [Correction] can reverse them all.
type Import struct {
	_        struct{} `cbor:",toarray"`
	ID       record.ID
	Account  record.ID
	By       record.ID
	Time     int64 // Unix milliseconds, by the importer's clock
	Joined   int64 // how many lines it has had
	Closing  Day   // the day of its closing balance, or 0
	Replaced Key   // the opening balance that its own replaced, or zero
	Undone   bool
}

// ImportsOf iterates over the imports of an account, latest first.
func (s *State) ImportsOf(account record.ID) iter.Seq[Import] {
	return func(yield func(Import) bool) {
		for l := range table.LinkedBackward(s.importsByAccount, account) {
			if x, _ := s.Imports.Get(l.ID); !yield(x) {
				return
			}
		}
	}
}

// ImportedLines iterates over those lines of an import that are waiting or posted, newest first.
func (s *State) ImportedLines(id record.ID) iter.Seq[Line] {
	return func(yield func(Line) bool) {
		for pair := range s.linesByImport.Down(keyPair{Under: Key{Account: id, N: 1}}) {
			if pair.Under.Account != id {
				return
			}
			if l, ok := s.Line(pair.Line); ok && !yield(l) {
				return
			}
		}
	}
}

// ImportedSum returns the number of an import's lines, and their sum without an opening balance.
func (s *State) ImportedSum(id record.ID) (count int, sum int64) {
	for l := range s.ImportedLines(id) {
		count++
		if l.N != 0 {
			sum += l.Amount
		}
	}
	return count, sum
}

// ImportOf returns the import that last added a line.
func (s *State) ImportOf(k Key) (Import, bool) { return s.findImport(s.importOf(k)) }

// TargetImport returns the import that the target of a correction names. An importer chooses the ID, so a payment or
// an [Entry] can get the same one later. The target then names that instead.
func (s *State) TargetImport(l *ledger.State, target record.ID) (Import, bool) {
	if l.Payments.Has(target) || s.Entries.Has(target) {
		return Import{}, false
	}
	return s.findImport(target)
}

func (s *State) findImport(id record.ID) (Import, bool) {
	if id == (record.ID{}) || s.Imports == nil {
		return Import{}, false
	}
	return s.Imports.Get(id)
}

func (s *State) importOf(k Key) (id record.ID) {
	if s.imported != nil {
		id, _ = s.imported.Get(k)
	}
	return id
}

// beginImport notes the import that the lines of a record belong to, if they are the author's own to add to.
func (b *booking) beginImport(body BookBody) {
	x, exists := b.findImport(body.Import)
	taken := b.ledger.Payments.Has(body.Import) || b.Entries.Has(body.Import)
	if body.Import == (record.ID{}) || !b.signers.IsTreasurer(b.by) || taken ||
		(exists && (x.By != b.by || x.Account != b.account.ID || x.Undone)) {
		return
	}
	if !exists {
		x = Import{ID: body.Import, Account: b.account.ID, By: b.by, Time: b.record.Time}
		b.importsByAccount.Put(table.Link{Under: x.Account, Rank: int64(b.people.Acts), ID: x.ID}, true)
	}
	x.Closing, b.importing = max(x.Closing, body.Closing.Day), x.ID
	b.Imports.Put(x.ID, x)
}

// joinImport moves a line to an import, or to none if that is zero or full.
func (b *booking) joinImport(id record.ID, k Key) {
	if was := b.importOf(k); was != (record.ID{}) {
		b.imported.Delete(k)
		b.linesByImport.Delete(keyPair{Under: Key{Account: was}, Line: k})
	}
	if x, ok := b.findImport(id); ok && !x.Undone && x.Joined < MaxImportLines {
		x.Joined++
		b.Imports.Put(id, x)
		b.imported.Put(k, id)
		b.linesByImport.Put(keyPair{Under: Key{Account: id}, Line: k}, true)
	}
}

// noteReplaced notes that the opening balance k replaces another.
func (b *booking) noteReplaced(k, old Key) {
	if x, ok := b.ImportOf(k); ok {
		x.Replaced = old
		b.Imports.Put(x.ID, x)
	}
}

// hasPosted reports whether the target of a correction is anything but an import whose lines are all waiting.
func (x act) hasPosted(target record.ID) bool {
	if _, ok := x.TargetImport(x.ledger, target); !ok {
		return true
	}
	for l := range x.ImportedLines(target) {
		if l.Posted {
			return true
		}
	}
	return false
}

func (x act) planImport(c *Correction, imported Import) (func() error, error) {
	if imported.Undone || !c.Change.Reverse {
		return nil, reason.New("entry/not-correctable")
	}
	lines := slices.Collect(x.ImportedLines(imported.ID))
	for _, l := range lines {
		if l.Posted && x.env.Final(x.PaymentOf(l.Key)) {
			return nil, reason.New("entry/final")
		}
	}
	return func() error { return x.undo(*c, imported, lines) }, x.checkDisinterested(*c)
}

// undo discards or reverses the lines of an import. Each that has credited a person waits for them.
func (x act) undo(c Correction, imported Import, lines []Line) (err error) {
	account, _ := x.Accounts.Get(imported.Account)
	b := x.bookingFor(account)
	imported.Undone = true
	x.Imports.Put(imported.ID, imported)
	x.passOnReplaced(imported)
	slices.SortStableFunc(lines, func(a, o Line) int { return cmp.Compare(a.Amount, o.Amount) }) // refunds first
	for _, l := range lines {
		if !l.Posted {
			b.stopWaiting(l.Key)
			continue
		}
		if err := x.checkCorrectable(l.Key); err != nil {
			return err
		}
		c.Change.Target = x.PaymentOf(l.Key)
		own := x.derivedCorrection(c.Change, c.By)
		own.WasOther, own.Was, own.Debtor = l.Versions[0].Other, x.PurposeOf(l.Key), x.debtorOf(l, own.Change)
		x.dropCorrection(own.Change.Target)
		if x.needsAnswer(own) {
			x.ask(x.start(own))
		} else if err := b.unpost(l); err != nil {
			return err
		}
	}
	b.account.Closings = slices.DeleteFunc(slices.Clone(b.account.Closings), func(o Closing) bool {
		return o.Day == imported.Closing && (o.By == c.By || o.By == c.Second)
	})
	if c.Second != (record.ID{}) {
		b.agreed.Delete(Key{Account: account.ID, Day: imported.Closing})
		err = b.restoreOpening(c, imported)
	}
	b.finish()
	return err
}

// Undoing returns the open reversal of a line that is still posted although its import was undone.
func (s *State) Undoing(k Key) (Correction, bool) {
	if x, _ := s.ImportOf(k); !x.Undone {
		return Correction{}, false
	}
	id, _ := s.open.Get(s.PaymentOf(k))
	c, _ := s.Corrections.Get(id)
	return c, c.Change.Reverse
}

// keepUndone discards that reversal if a new import has the line as it is posted, and moves the line to that import.
// One signature suffices, because a treasurer can discard any correction.
func (b *booking) keepUndone(k Key, mine Version) {
	if b.importing == (record.ID{}) || !b.people.Has(member.SettledBooks) {
		return
	}
	c, undoing := b.Undoing(k)
	if !undoing || c.WasOther != mine.Other {
		return
	}
	undone, _ := b.ImportOf(k)
	b.end(c, StatusDiscarded)
	b.joinImport(b.importing, k)
	if root, isPart := b.WholeOf(k); isPart {
		b.joinImport(b.importing, root)
	}
	if b.account.Opened == 0 { // the line has kept the earlier opening balance from coming back
		b.noteReplaced(k, undone.Replaced)
	}
}

// passOnReplaced gives the opening balance that an undone import had replaced to those that replaced its own in turn.
// Undoing them must not bring its own back.
func (s *State) passOnReplaced(undone Import) {
	for later := range s.ImportsOf(undone.Account) {
		if s.importOf(later.Replaced) == undone.ID {
			later.Replaced = undone.Replaced
			s.Imports.Put(later.ID, later)
		}
	}
}

// restoreOpening posts the opening balance that an undone import had replaced, once no earlier line is left.
func (b *booking) restoreOpening(c Correction, x Import) error {
	if !x.Undone || x.Replaced == (Key{}) || b.account.Opened != 0 || !b.Admits(b.people, b.account, x.Replaced) {
		return nil
	}
	return b.post(x.Replaced, Version{By: c.By, Other: b.people.Coop}, Version{By: c.Second, Other: b.people.Coop},
		Purpose{})
}
