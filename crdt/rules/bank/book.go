package bank

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// KindBook is the kind of record that signs lines and a closing balance.
const KindBook = "outside/book"

// BookBody is the body of a [KindBook] record.
type BookBody struct {
	Account record.ID   `field:"1"`
	Lines   []LineBody  `field:"2"`
	Closing ClosingBody `field:"3"`
	// Purposes has those of the first lines, in order. See [BookBody.Add].
	Purposes []Purpose `field:"4,since=3"`
	// Import names the [Import] that the new lines belong to. Its author chooses it.
	Import record.ID `field:"5,since=4"`
}

// LineBody is one line of a [BookBody]. See [Key] and [Version].
type LineBody struct {
	Day    Day       `field:"1"`
	Amount int64     `field:"2"`
	N      uint32    `field:"3"`
	Other  record.ID `field:"4"` // zero discards a waiting line
	Payout record.ID `field:"5"`
	// Reassign says that the line is posted to suspense, and should move to Other or pay Payout.
	Reassign bool `field:"6"`
	// Of is set in the first signature of a part. See [Key.Part].
	Of Whole `field:"7,since=4"`
	// Signer limits discarding to that person's version, so that it cannot take away one that its author has not seen.
	Signer record.ID `field:"8,since=5"`
}

// Signed returns the body that signs a version of the line k. The zero version discards the line.
func (k Key) Signed(v Version) LineBody {
	return LineBody{Day: k.Day, Amount: k.Amount, N: k.N, Other: v.Other, Payout: v.Payout}
}

// ClosingBody states the money in an account at the end of a day. The zero value states nothing.
type ClosingBody struct {
	Day     Day   `field:"1"`
	Balance int64 `field:"2"`
}

// booking is the context in which one record changes the lines of an account.
type booking struct {
	act
	account   Account
	unit      string
	importing record.ID // the [Import] that new lines join, or zero
	single    bool      // whether the record has one line, and so can afford to read all waiting ones
}

func (x act) bookingFor(account Account) *booking {
	owner, _ := x.ledger.Owners.Get(account.ID)
	return &booking{act: x, account: account, unit: owner.Unit}
}

func (x act) book(body BookBody) error {
	account, ok := x.Accounts.Get(body.Account)
	if !ok {
		return reason.New("bank/unknown-account", body.Account.Short())
	}
	if n := len(body.Lines); n > MaxLines || (n == 0 && body.Closing == (ClosingBody{})) {
		return reason.New("bank/line-count", MaxLines)
	}
	if len(body.Purposes) > len(body.Lines) {
		return reason.New("bank/purposes")
	}
	b := x.bookingFor(account)
	b.single = len(body.Lines) == 1
	b.beginImport(body)
	for i, line := range body.Lines {
		if b.retractSale(line) {
			continue
		}
		b.signers = x.signers.ForAccount(x.ledger, line.Other)
		if !line.Reassign {
			k := Key{Account: account.ID, Amount: line.Amount}
			b.signers = x.signers.ForLine(x.ledger, k, line.Other, body.Purpose(i))
		}
		if err := b.signers.Check(b.by); err != nil {
			return err
		}
		if err := b.signLine(line, body.Purpose(i)); err != nil {
			return err
		}
	}
	b.signers = x.signers
	if body.Closing != (ClosingBody{}) {
		if err := b.signers.Check(b.by); err != nil {
			return err
		}
	}
	b.recheck()
	if err := b.signClosing(body.Closing); err != nil {
		return err
	}
	b.finish()
	return nil
}

// finish reconciles the account and stores it.
func (b *booking) finish() {
	b.reconcile()
	b.recheck()
	b.Accounts.Put(b.account.ID, b.account)
}

// signLine records the author's version of a line, and posts the line if a second signer agrees.
func (b *booking) signLine(line LineBody, p Purpose) error {
	k := Key{Account: b.account.ID, Day: line.Day, Amount: line.Amount, N: line.N}
	mine := Version{By: b.by, Other: line.Other, Payout: line.Payout}
	if line.Reassign {
		return b.signReassignment(k, mine, p, line.Signer)
	}
	if line.Of != (Whole{}) {
		if err := b.divide(k, line.Of); err != nil {
			return err
		}
	}
	if b.takenByOtherSale(k, p.Sale) {
		return reason.New("bank/other-sale")
	}
	if b.Posted.Has(k) || b.superseded(k) {
		b.keepUndone(k, mine)
		return nil
	}
	versions, waiting := b.Waiting.Get(k)
	discard := line.Other == (record.ID{})
	if err := b.checkSigner(discard, waiting); err != nil {
		return err
	}
	if discard {
		if !b.dropVersion(b.Waiting, k, line.Signer) {
			b.stopWaiting(k)
		}
		return nil
	}
	if err := b.checkLine(k, mine, p); err != nil {
		return err
	}
	if first, ok := b.findAgreeing(k, versions, mine, p); ok {
		return b.postAgreed(k, first, mine, b.agreedPurpose(k, first, p))
	}
	if !waiting {
		if line.Of == (Whole{}) {
			b.joinImport(b.importing, k)
		}
		b.account.Waiting++
		if b.account.Waiting > MaxWaiting {
			return reason.New("bank/many-waiting", MaxWaiting)
		}
	}
	b.Waiting.Put(k, b.addVersion(k, versions, mine, p))
	return nil
}

// dropVersion removes one signer's version of a line, and reports whether others remain. If none would, or if signer
// is zero, it changes nothing.
func (b *booking) dropVersion(lines table.Table[Key, []Version], k Key, signer record.ID) bool {
	versions, _ := lines.Get(k)
	rest := slices.DeleteFunc(slices.Clone(versions), func(v Version) bool { return v.By == cmp.Or(signer, v.By) })
	if len(rest) > 0 {
		lines.Put(k, rest)
		b.propose(k, rest, b.SignedPurpose(k, b.by))
	}
	return len(rest) > 0
}

// checkSigner fails if someone who is not a treasurer discards a line, or starts one without being allowed to.
func (b *booking) checkSigner(discard, waiting bool) error {
	if (discard && !b.signers.IsTreasurer(b.by)) || (!waiting && !b.signers.mayStart(b.by)) {
		return reason.New("bank/treasurer-first")
	}
	return nil
}

// findAgreeing returns a version that equals the author's, by someone who forms a pair with them.
func (b *booking) findAgreeing(k Key, versions []Version, mine Version, p Purpose) (Version, bool) {
	for _, v := range versions {
		same := v.Other == mine.Other && v.Payout == mine.Payout && b.SignedPurpose(k, v.By).Agrees(b.people, p)
		if same && b.signers.Pair(v.By, b.by) {
			return v, true
		}
	}
	return Version{}, false
}

// agreedPurpose returns the second signer's purpose. Unless it has a document, it gets the first signer's.
func (b *booking) agreedPurpose(k Key, first Version, p Purpose) Purpose {
	p.Document = cmp.Or(p.Document, b.SignedPurpose(k, first.By).Document)
	return p
}

// addVersion returns a copy of versions with the author's, and without those that it replaces.
// It stores the author's purpose.
func (b *booking) addVersion(k Key, versions []Version, mine Version, p Purpose) []Version {
	all := append(slices.DeleteFunc(slices.Clone(versions), func(v Version) bool { return b.replaces(v.By) }), mine)
	b.propose(k, all, p)
	return all
}

// replaces reports whether the author's signature replaces one by signer. People who are not
// treasurers share one place, so that they cannot make a row grow.
func (b *booking) replaces(signer record.ID) bool {
	return signer == b.by || !b.signers.May(signer) || (!b.signers.IsTreasurer(signer) && !b.signers.IsTreasurer(b.by))
}

func (b *booking) checkLine(k Key, v Version, p Purpose) error {
	if err := checkDay(k.Day); err != nil {
		return err
	}
	replacesOpening := k.N == 0 && b.account.Opened != 0 && b.people.Has(member.EntryCorrections)
	switch closed := b.checkAdmitted(k); {
	case (k.Amount == 0 && !replacesOpening) || k.Amount > ledger.MaxAmount || k.Amount < -ledger.MaxAmount:
		return reason.New("amount/out-of-range", k.Amount, 1, int64(ledger.MaxAmount))
	case closed != nil:
		return closed
	case k.N == 0 && v.Other != b.people.Coop:
		return reason.New("bank/counter-account", v.Other)
	}
	return b.checkVersion(k, v, p)
}

// checkVersion fails unless v's payout and counter-account suit the amount of the line k. It binds the payout
// to that line.
func (b *booking) checkVersion(k Key, v Version, purpose Purpose) error {
	if v.Payout != (record.ID{}) {
		p, open := b.Payouts.Get(v.Payout)
		if (open && (p.Unit != b.unit || p.Amount != -k.Amount)) || v.Other != SuspenseID(b.people.Coop) {
			return reason.New("bank/payout-differs", v.Payout)
		}
		if err := b.bindPayout(v.Payout, k); err != nil {
			return err
		}
	}
	return b.checkPurpose(k, v.Other, purpose)
}

func checkDay(day Day) error {
	if day < 1 || day > MaxDay {
		return reason.New("bank/day-range")
	}
	return nil
}

// CheckOther returns an error unless other can be the counter-account of a line with this amount.
// Before [member.BooksInAnyOrder], money that leaves the bank reaches a person only through their request for a
// payout, and another bank account or cash box only through suspense.
func CheckOther(people *member.State, l *ledger.State, unit string, amount int64, other record.ID) error {
	anyOrder := people.Has(member.BooksInAnyOrder)
	if people.Members.Has(other) {
		if amount < 0 && !anyOrder {
			return reason.New("bank/debits-person", other)
		}
		return nil
	}
	o, _ := l.Owners.Get(other)
	own := anyOrder && (o.Kind == ledger.OwnerBank || o.Kind == ledger.OwnerCash)
	if (own || l.TakesEntries(people, other)) && (o.Unit == "" || o.Unit == unit) {
		return nil
	}
	return reason.New("bank/counter-account", other)
}

// postAgreed is like post, but leaves a payout in suspense while it waits for an answer.
func (b *booking) postAgreed(k Key, first, second Version, p Purpose) error {
	c, asks := b.payoutToAsk(k, first, second, p)
	if !asks {
		return b.post(k, first, second, p)
	}
	first.Other, second.Other = c.WasOther, c.WasOther
	if err := b.post(k, first, second, p); err != nil {
		return err
	}
	b.ask(b.start(c))
	return nil
}

// post books a line on which two signers agree. An opening balance of zero only removes the one before it.
func (b *booking) post(k Key, first, second Version, p Purpose) error {
	b.stopWaiting(k)
	if err := b.makeRoom(k); err != nil || k.Amount == 0 {
		return err
	}
	if err := b.makeRoomForPart(k); err != nil {
		return err
	}
	if err := b.move(k, k.derived().Label, k.Account, second.Other, p); err != nil {
		return err
	}
	b.Posted.Put(k, []Version{first, second})
	b.people.NoteApproval(second.Other, first.By, second.By)
	b.describe(k, p, first.By)
	b.addToDay(k, k.Amount)
	if k.N == 0 {
		b.account.Opened = k.Day
	}
	b.closePayout(second.Payout)
	return nil
}

func (b *booking) stopWaiting(k Key) {
	if b.Waiting.Has(k) {
		b.Waiting.Delete(k)
		b.proposed.Delete(k)
		b.account.Waiting--
	}
}

// signClosing records the author's closing balance. One for a closed day changes nothing.
func (b *booking) signClosing(c ClosingBody) error {
	if c == (ClosingBody{}) {
		return nil
	}
	if err := checkDay(c.Day); err != nil || c.Day < b.account.Reconciled {
		return err
	}
	stated := func(o Closing) bool { return o.Day == c.Day }
	if !b.signers.IsTreasurer(b.by) && !slices.ContainsFunc(b.account.Closings, stated) {
		return reason.New("bank/treasurer-first")
	}
	all := slices.DeleteFunc(slices.Clone(b.account.Closings), func(o Closing) bool {
		return stated(o) && b.replaces(o.By)
	})
	all = append(all, Closing{Day: c.Day, Balance: c.Balance, By: b.by})
	slices.SortFunc(all, func(x, y Closing) int { return cmp.Or(cmp.Compare(x.Day, y.Day), x.By.Compare(y.By)) })
	b.account.Closings = all[max(0, len(all)-MaxClosings):]
	return nil
}

// reconcile advances to the last day for which two signers state the balance that the posted lines
// give, and through which no line is waiting.
func (b *booking) reconcile() {
	all, waiting := b.account.Closings, firstDay(b.Waiting, b.account.ID)
	for i, c := range slices.Backward(all) {
		agrees := func(o Closing) bool { return o.Day == c.Day && o.Balance == c.Balance && b.signers.Pair(o.By, c.By) }
		agreed := c.Day < waiting && slices.ContainsFunc(all[:i], agrees)
		if agreed && b.Held(b.ledger, b.account.ID, c.Day) == c.Balance {
			b.account.Reconciled = c.Day
			if b.people.Has(member.EntryCorrections) {
				b.agreed.Put(Key{Account: b.account.ID, Day: c.Day}, c.Balance)
			}
			b.account.Closings = slices.DeleteFunc(slices.Clone(all), func(o Closing) bool { return o.Day <= c.Day })
			return
		}
	}
}
