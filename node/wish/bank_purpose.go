package wish

import (
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/desk"
	"coop/node/format/statement"
	"coop/node/reconcile"
)

// EntryPurpose says what an entry of a bank account or cash box was for. In a change, what is omitted stays.
type EntryPurpose struct {
	// each is a category's code, name or number, with "=AMOUNT" in a split; one may omit that and gets the rest
	Categories *[]string `json:"categories,omitempty"`
	Shares     string    `json:"shares,omitempty"`   // the class of shares that the member buys with the money
	Returned   bool      `json:"returned,omitempty"` // whether the bank took back the member's direct debit
	Sale       string    `json:"sale,omitempty"`     // the reference or ID of the sale that it pays or refunds
	Attached
}

// side holds the fields that the signers of a line agree on, apart from its key.
type side struct {
	bank.Version
	purpose bank.Purpose
}

// readSide applies what the user typed to the side of the line k, which is zero for a new line. A category without
// a counter-account means the treasury.
func (a *Author) readSide(k bank.Key, s side, other string, w EntryPurpose) (_ side, err error) {
	people, l := a.State.People, a.State.Ledger
	account, _ := l.Owners.Get(k.Account)
	debts, err := desk.FindDebts(a.State, other)
	if err != nil {
		return s, err
	}
	was := s
	if payee, ok := desk.FindPayee(a.State, other); ok { // what it pays has its category already
		other = payee
		w.Categories = nil
		s.purpose.Split = nil
	}
	if _, ok := desk.ReferencedSale(a.State, statement.Line{Reference: other}); ok {
		w.Sale, other = other, ""
	}
	named := strings.TrimSpace(other) != ""
	if w.Sale != "" {
		if s, err = a.saleSide(k, s, w.Sale); err != nil {
			return s, err
		}
	} else if named {
		w = a.keepForMember(k, was, other, w)
		if s.Version, err = a.readOther(k, account.Unit, other, w.Returned); err != nil {
			return s, err
		}
		s.purpose.Shares = ""
		s.purpose.Returns = record.ID{}
		s.purpose.Sale = record.ID{}
	}
	if w.Categories != nil {
		s.purpose.Split, err = a.changeSplit(s.purpose.Split, *w.Categories, account.Unit, k.Magnitude())
		if err != nil {
			return s, err
		}
	} else if !bank.TakesCategory(people.Coop, l, s.Other) {
		s.purpose.Split = nil
	}
	unassigned := s.Other == record.ID{} || (s.Other == bank.SuspenseID(people.Coop) && s.Payout == record.ID{})
	if !named && unassigned && len(s.purpose.Split) > 0 {
		s.Other = people.Coop
	}
	if s.Other == (record.ID{}) {
		return s, reason.New("bank/which-other")
	}
	if err := desk.CheckCategoryAllowed(a.State, k, s.Other); err != nil && len(s.purpose.Split) > 0 {
		return s, err
	}
	if w.Shares != "" {
		s.purpose.Shares = strings.ToLower(strings.TrimSpace(w.Shares))
	}
	if w.Returned && l.KindOf(s.Other) != ledger.OwnerSupplier && l.KindOf(s.Other) != ledger.OwnerPay {
		if s.purpose.Returns, err = a.findReturned(k, s.Other); err != nil {
			return s, err
		}
	}
	s.purpose.Pays = a.readPays(k, was, s, debts)
	return s, nil
}

// keepForMember completes w, so that a purchase of shares or a returned debit stays one when it moves to another
// member. Naming the same member again makes it an ordinary top-up or payout.
func (a *Author) keepForMember(k bank.Key, was side, other string, w EntryPurpose) EntryPurpose {
	id, _ := desk.FindAccount(a.State, other)
	m, ok := a.State.People.Members.Get(id)
	if !ok || id == was.Other || w.Shares != "" || w.Returned {
		return w
	}
	if m.Full() {
		w.Shares = was.purpose.Shares
	}
	if was.purpose.Returns != (record.ID{}) {
		_, w.Returned = a.State.Bank.Returnable(k, id)
	}
	return w
}

// readPays returns the debts that the line k names once its side changes from was to s. The user chose debts.
func (a *Author) readPays(k bank.Key, was, s side, debts []desk.Unpaid) []bank.Paid {
	switch {
	case k.N == 0 || s.Payout != record.ID{} || !s.purpose.TakesPays():
		return nil
	case len(debts) == 0 && s.Other == was.Other && was.purpose.TakesPays():
		return was.purpose.Pays
	}
	account, _ := a.State.Ledger.Owners.Get(k.Account)
	pays, _ := desk.NewPairer(a.State, account.Unit, k).Pair(k, s.Other, debts)
	return pays
}

func (a *Author) readOther(k bank.Key, unit, typed string, returned bool) (bank.Version, error) {
	id, err := desk.FindAccount(a.State, typed)
	switch {
	case returned:
		return bank.Version{Other: id}, err
	case a.State.Ledger.KindOf(id) == ledger.OwnerCapital:
		return bank.Version{}, reason.New("bank/whose-shares")
	}
	return reconcile.NewMatcher(a.State, unit, reconcile.Memory{}).Choose(typed, k.Amount)
}

// bookLine signs one line, after the document with its description and receipts.
func (a *Author) bookLine(account record.ID, line bank.LineBody, p bank.Purpose, w Attached) ([]Unsigned, error) {
	return a.withAttached(w, p.Document, bank.KindBook, func(doc record.ID) any {
		b := bank.BookBody{Account: account}
		p.Document = doc
		b.Add(line, p)
		return b
	})
}

// lineToBook is a line for [Author.bookLines].
type lineToBook struct {
	bank.LineBody
	Purpose     bank.Purpose
	Description string // if set, it goes into a new document for the purpose
}

// bookLines signs lines under the account and import of head, and then its closing balance if it has one. Lines with
// the same new description share a document and a record, because a record can only name the document directly
// before it.
func (a *Author) bookLines(head bank.BookBody, lines []lineToBook) ([]Unsigned, error) {
	const maxDescribed = 100 // lines with a document that fit a record; each debt that they name counts as one more
	var all []Unsigned
	bare, done := bank.BookBody{Account: head.Account, Import: head.Import}, make([]bool, len(lines))
	var run []lineToBook
	for i, l := range lines {
		if l.Description == "" {
			run = append(run, l)
		}
		if l.Description == "" || done[i] {
			continue
		}
		var group []lineToBook
		for j, size := i, 0; j < len(lines) && size < maxDescribed; j++ {
			if o := lines[j]; !done[j] && o.Description == l.Description && o.Purpose.Document == l.Purpose.Document {
				group, done[j], size = append(group, o), true, size+1+len(o.Purpose.Pays)
			}
		}
		body := func(doc record.ID) any {
			b := bare
			for _, o := range group {
				o.Purpose.Document = doc
				b.Add(o.LineBody, o.Purpose)
			}
			return b
		}
		described, err := a.withAttached(Described(l.Description), l.Purpose.Document, bank.KindBook, body)
		if err != nil {
			return nil, err
		}
		all, run = append(append(all, packLines(bare, run)...), described...), nil
	}
	return append(all, packLines(head, run)...), nil
}

// packLines puts lines into as few records like head as hold them. The closing balance goes into the last one.
func packLines(head bank.BookBody, lines []lineToBook) (all []Unsigned) {
	const maxBytes = member.MaxFieldsLen - 128 // leaves room for the body's other fields
	bare := bank.BookBody{Account: head.Account, Import: head.Import}
	b, size := bare, 0
	for _, l := range lines {
		n := len(record.MarshalFields(l.LineBody)) + len(record.MarshalFields(l.Purpose))
		if size += n; size > maxBytes || len(b.Lines) == bank.MaxLines {
			all = append(all, fieldRecord(bank.KindBook, b)...)
			b, size = bare, n
		}
		b.Add(l.LineBody, l.Purpose)
	}
	if b.Closing = head.Closing; len(b.Lines) == 0 && b.Closing == (bank.ClosingBody{}) {
		return all
	}
	return append(all, fieldRecord(bank.KindBook, b)...)
}
