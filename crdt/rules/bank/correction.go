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

// CorrectBody is the body that gives the first signature for a [Correction]. Unless it reverses its target, it
// states all that the target should say from now on.
type CorrectBody struct {
	_       struct{}  `cbor:",toarray"`
	Target  record.ID `field:"1"` // a line's [State.PaymentOf], a [Categorizable] payment, an [Entry] or an [Import]
	Reverse bool      `field:"2"`
	Other   record.ID `field:"3"` // for a line; see [Version]
	Payout  record.ID `field:"4"` // likewise
	Purpose Purpose   `field:"5"` // for a reversal, only a document that says why
}

// Correction reverses or changes something that is booked. It takes two signers and, if it debits a member, that
// member's consent or silence.
type Correction struct {
	_          struct{} `cbor:",toarray"`
	ID         record.ID
	Change     CorrectBody
	WasOther   record.ID // a line's counter-account before the correction
	Was        Purpose
	By, Second record.ID // the signers
	Time       int64     // Unix milliseconds, by the first signer's clock
	Status     Status

	Debtor  record.ID      // the person whom it debits, or zero
	Asked   record.ID      // the record with the second signature, which starts the debtor's time to object
	AskedAt int64          // Unix milliseconds of that record; for display only
	Closers member.Closers // the devices that have stated that this time is over
	Ended   record.ID      // the record that booked or discarded it, or zero while it is open
}

// Open reports whether c may still be booked.
func (c Correction) Open() bool {
	return c.Status == StatusWaiting || c.Status == StatusAsking || c.Status == StatusObjected
}

// OpenCorrections iterates over the corrections that are open, by target. A target has at most one.
func (s *State) OpenCorrections() iter.Seq[Correction] {
	return func(yield func(Correction) bool) {
		for _, id := range s.open.All() {
			if c, ok := s.Corrections.Get(id); ok && !yield(c) {
				return
			}
		}
	}
}

// CorrectionsOf iterates over the corrections of a target, newest first. All payments of a line share theirs.
func (s *State) CorrectionsOf(target record.ID) iter.Seq[Correction] {
	return func(yield func(Correction) bool) {
		for l := range table.LinkedBackward(s.corrected, s.historyKey(target)) {
			if c, _ := s.Corrections.Get(l.ID); !yield(c) {
				return
			}
		}
	}
}

func (s *State) historyKey(target record.ID) record.ID {
	if b, _ := s.Bookings.Get(target); b.Line != (Key{}) {
		return b.Line.Payment()
	}
	return target
}

// Categorizable reports whether a correction can set the category of a payment that no line caused: a transfer,
// a budget payment, an expense or an adjustment that takes money into or out of the co-op's funds.
func Categorizable(people *member.State, l *ledger.State, p ledger.Payment) bool {
	label, _ := l.Labels.Get(p.ID)
	return p.Status == ledger.StatusAccepted && !p.Asked && l.IsFund(people, p.From) != l.IsFund(people, p.To) &&
		slices.Contains([]string{"", labelExpense, "journal/leg", "books/adjust"}, label)
}

func (x act) correct(b CorrectBody) error {
	if err := x.checkFirst(); err != nil {
		return err
	}
	c := Correction{ID: x.record.ID, Change: b, By: x.by, Time: x.record.Time, Status: StatusWaiting}
	if _, err := x.plan(&c); err != nil {
		return err
	}
	x.dropCorrection(b.Target)
	x.start(c)
	if !x.hasPosted(b.Target) { // a treasurer can discard waiting lines alone
		return x.carryOut(c)
	}
	return nil
}

// start stores c as the open correction of its target, and returns it.
func (x act) start(c Correction) Correction {
	x.Corrections.Put(c.ID, c)
	x.open.Put(c.Change.Target, c.ID)
	x.corrected.Put(table.Link{Under: x.historyKey(c.Change.Target), Rank: int64(x.people.Acts), ID: c.ID}, true)
	return c
}

func (x act) reviewCorrection(c Correction, agree bool) error {
	if !c.Open() || (agree && c.Status != StatusWaiting) {
		return reason.New("entry/not-waiting")
	}
	if err := x.checkCorrectionReviewer(c, agree); err != nil {
		return err
	}
	if !agree {
		x.end(c, StatusDiscarded)
		return nil
	}
	c.Second = x.by
	if _, err := x.plan(&c); err != nil {
		return err
	}
	if !x.needsAnswer(c) {
		return x.carryOut(c)
	}
	x.ask(c)
	return nil
}

// checkCorrectionReviewer is like checkReviewer, and also considers who gains from c.
func (x act) checkCorrectionReviewer(c Correction, agree bool) error {
	gain := x.WhoGains(x.people, x.ledger, c)
	x.signers = x.signers.For(gain...)
	err := x.checkReviewer(c.By, agree)
	switch {
	case !agree || !x.people.Has(member.SettledBooks):
		return err
	case x.signers.MayCorrect(c.By, x.by, gain):
		return nil
	}
	return cmp.Or(err, error(reason.New("entry/own-benefit", x.by)))
}

// dropCorrection discards the open correction of a target, if it has one.
func (x act) dropCorrection(target record.ID) {
	if id, ok := x.open.Get(target); ok {
		c, _ := x.Corrections.Get(id)
		x.end(c, StatusDiscarded)
	}
}

func (x act) end(c Correction, status Status) {
	c.Status, c.Ended = status, x.record.ID
	x.putStatus(c)
	x.open.Delete(c.Change.Target)
}

// carryOut books a correction that has everyone's agreement. Its payments are the second signer's.
func (x act) carryOut(c Correction) error {
	x.by = c.Second
	book, err := x.plan(&c)
	if err != nil {
		return err
	}
	x.end(c, StatusBooked)
	x.env.Keep(c.Change.Purpose.Document, c.By, c.Change.Target)
	return book()
}

// plan checks c against the present state, fills in what it changes and whom it debits, and returns the function
// that books it. It runs at every step, because the state can change between them.
func (x act) plan(c *Correction) (book func() error, err error) {
	b := c.Change
	forLine := b.Other != record.ID{} || b.Payout != record.ID{} || b.Purpose.Shares != "" ||
		b.Purpose.Returns != record.ID{} || b.Purpose.ForSale() || len(b.Purpose.Pays) > 0
	if b.Reverse && (forLine || len(b.Purpose.Split) > 0) {
		return nil, reason.New("entry/reverse-only")
	}
	if l, ok := x.LineOf(b.Target); ok && x.PaymentOf(l.Key) == b.Target {
		return x.planLine(c, l)
	}
	if e, ok := x.Entries.Get(b.Target); ok {
		return x.planEntry(c, e)
	}
	if imported, ok := x.TargetImport(x.ledger, b.Target); ok {
		return x.planImport(c, imported)
	}
	p, _ := x.ledger.Payments.Get(b.Target)
	booked, _ := x.Bookings.Get(p.ID)
	c.Was = Purpose{Split: booked.Split, Document: booked.Document}
	switch {
	case booked.Cancelled() || !Categorizable(x.people, x.ledger, p):
		return nil, reason.New("entry/not-correctable")
	case b.Reverse && Reversible(x.people, x.ledger, p.ID):
		return x.planClaimReversal(c, p)
	case b.Reverse || forLine:
		return nil, reason.New("entry/category-only")
	case x.env.Final(p.ID):
		return nil, reason.New("entry/final")
	case c.Was.Equal(b.Purpose):
		return nil, reason.New("entry/unchanged")
	}
	return func() error {
		booked.Split, booked.Document = b.Purpose.Split, b.Purpose.Document
		x.rebook(p.ID, booked)
		return nil
	}, x.env.Categories.CheckSplit(b.Purpose.Split, p.Amount)
}

func (x act) planEntry(c *Correction, e Entry) (func() error, error) {
	switch {
	case e.Status != StatusBooked:
		return nil, reason.New("entry/not-correctable")
	case e.By == (record.ID{}): // it is of the opening balance sheet, whose next version posts only the difference
		return nil, reason.New("entry/needs-decision")
	case !c.Change.Reverse:
		return nil, reason.New("entry/enter-again")
	case e.Counts <= x.env.FinalThrough:
		return nil, reason.New("entry/final")
	}
	return func() error {
		e.Status = StatusReversed
		x.Entries.Put(e.ID, e)
		x.env.Changed(e.Counts)
		return nil
	}, nil
}

func (x act) planLine(c *Correction, l Line) (func() error, error) {
	account, _ := x.Accounts.Get(l.Account)
	b := x.bookingFor(account)
	to := c.Change
	was := l.Versions[0]
	c.WasOther, c.Was, c.Debtor = was.Other, x.PurposeOf(l.Key), record.ID{}
	if !to.Reverse {
		if err := b.checkNewSide(l, to); err != nil {
			return nil, err
		}
	}
	if !x.movesMoney(*c, was) {
		switch {
		case c.Was.Equal(to.Purpose):
			return nil, reason.New("entry/unchanged")
		case x.env.Final(to.Target):
			return nil, reason.New("entry/final")
		}
		return func() error { b.describe(l.Key, to.Purpose, c.By); return nil }, nil
	}
	wasRefund := c.Was.ForSale() && to.Other == was.Other // no third would sign, and the sale could be refunded again
	if wasRefund && x.paysPerson(l.Key, to.Other, to.Purpose) && cannotAnswer(x.people, to.Other) {
		return nil, reason.New("bank/debits-person", to.Other)
	}
	signed := func(by record.ID) Version { return Version{By: by, Other: to.Other, Payout: to.Payout} }
	c.Debtor = x.debtorOf(l, to)
	if c.IsPayout() && l.Unidentified(SuspenseID(x.people.Coop)) {
		return func() error { return b.reassign(l.Key, signed(c.By), signed(c.Second), to.Purpose) }, nil
	}
	if err := cmp.Or(x.checkCorrectable(l.Key), x.checkDisinterested(*c)); err != nil {
		return nil, err
	}
	return func() error {
		err := b.unpost(l)
		imported, _ := x.ImportOf(l.Key)
		if err == nil && to.Reverse {
			err = b.restoreOpening(*c, imported)
		} else if err == nil {
			err = b.post(l.Key, signed(c.By), signed(c.Second), to.Purpose)
		}
		b.finish()
		return err
	}, nil
}

// debtorOf returns the person whom a correction that moves the money of the line l debits, or zero.
func (x act) debtorOf(l Line, to CorrectBody) record.ID {
	switch was := l.Versions[0].Other; {
	case l.Amount > 0 && x.people.Members.Has(was):
		return was
	case to.Purpose.Returns != record.ID{} || x.paysPerson(l.Key, to.Other, to.Purpose):
		return to.Other
	}
	return record.ID{}
}

// movesMoney reports whether the correction of a line needs other payments than those of the version was.
func (x act) movesMoney(c Correction, was Version) bool {
	to := c.Change
	return to.Other != was.Other || to.Payout != was.Payout || to.Purpose.Shares != c.Was.Shares ||
		to.Purpose.Returns != c.Was.Returns || to.Purpose.Sale != c.Was.Sale ||
		(x.ledger.KindOf(was.Other) == ledger.OwnerSupplier && (len(to.Purpose.Split) == 0) != (len(c.Was.Split) == 0))
}

// checkNewSide fails unless the line l could have been signed as a correction states it.
func (b *booking) checkNewSide(l Line, to CorrectBody) error {
	v := Version{Other: to.Other, Payout: to.Payout}
	if l.N == 0 && to.Other != b.people.Coop {
		return reason.New("bank/counter-account", to.Other)
	}
	if was := l.Versions[0]; v.Other == was.Other && v.Payout == was.Payout {
		v.Payout = record.ID{} // the line itself has closed it
	}
	return b.checkVersion(l.Key, v, to.Purpose)
}

// checkCorrectable fails unless the payments of a posted line can be reversed.
func (x act) checkCorrectable(k Key) error {
	l, _ := x.Line(k)
	switch p := x.postingOf(k); {
	case x.env.Final(x.PaymentOf(k)):
		return reason.New("entry/final")
	case x.ledger.KindOf(l.Versions[0].Other) == ledger.OwnerCapital:
		return reason.New("entry/needs-decision")
	case p.ReturnedBy != Key{}:
		return reason.New("entry/taken-back")
	default:
		return x.checkUntouched(p.Payments)
	}
}

// checkUntouched fails if one of the payments was refunded or corrected by a decision, so that nobody gives the
// same money back twice.
func (x act) checkUntouched(payments []record.ID) error {
	for _, id := range payments {
		if refunded, _ := x.ledger.Returned.Get(id); refunded > 0 || x.env.Adjusted(id) {
			return reason.New("entry/taken-back")
		}
	}
	return nil
}

// Beneficiaries returns the accounts that gain from moving the money of the line that c corrects: its new side,
// or whoever the line has debited. See [Signers.MayCorrect].
func (s *State) Beneficiaries(l *ledger.State, c Correction) (all []record.ID) {
	x, to := act{State: s, ledger: l}, c.Change
	addDebited := func(line Line, other record.ID) {
		payout, _ := x.payoutPaidBy(line)
		if line.Posted && line.Amount < 0 {
			all = append(all, other, payout.Member)
		}
	}
	if line, ok := s.LineOf(to.Target); ok && x.movesMoney(c, line.Versions[0]) {
		if line.Amount > 0 || to.Purpose.Returns != (record.ID{}) || to.Purpose.ForSale() {
			all = append(all, to.Other) // otherwise a person there is paid out, and so debited
		}
		addDebited(line, c.WasOther)
	} else if _, ok := s.TargetImport(l, to.Target); ok {
		for line := range s.ImportedLines(to.Target) {
			addDebited(line, line.Versions[0].Other)
		}
		all = record.SortIDs(all)
	}
	return slices.DeleteFunc(all, func(id record.ID) bool { return id == record.ID{} })
}

// WhoGains is like [State.Beneficiaries], with workers in place of their pay accounts.
func (s *State) WhoGains(people *member.State, l *ledger.State, c Correction) []record.ID {
	all := s.Beneficiaries(l, c)
	for i, account := range all {
		all[i] = l.Beneficiary(people, account)
	}
	return all
}

// checkDisinterested fails if a signer gains from c. With [member.SettledBooks], [Signers.MayCorrect] decides instead.
func (x act) checkDisinterested(c Correction) error {
	if x.people.Has(member.SettledBooks) {
		return nil
	}
	for _, id := range x.Beneficiaries(x.ledger, c) {
		if id == c.By || id == c.Second {
			return reason.New("entry/own-benefit", id)
		}
	}
	return nil
}
