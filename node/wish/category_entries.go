package wish

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/node/desk"
)

// AddBookEntry gives the first signature for an entry between two categories, such as a stocktake or depreciation.
type AddBookEntry struct {
	Amount string `json:"amount"`
	Unit   string `json:"unit,omitempty"` // defaults to the unit named in the amount, or else that of the bank account
	From   string `json:"from"`           // the category that is credited, such as equipment
	To     string `json:"to"`             // the category that is debited, such as depreciation
	Day    string `json:"day,omitempty"`  // a date; defaults to today
	Fund   string `json:"fund,omitempty"` // the fund that it belongs to; defaults to the treasury
	Attached
}

func (w AddBookEntry) Statements(a *Author) ([]Statement, error) {
	code := cmp.Or(w.Unit, namedUnit(a.State, w.Amount))
	if accounts := desk.BankAccounts(a.State); code == "" && len(accounts) > 0 {
		code = accounts[0].Unit
	}
	from, wrongFrom := desk.FindCategory(a.State, w.From)
	to, wrongTo := desk.FindCategory(a.State, w.To)
	unit, amount, wrongAmount := readPositiveAmount(a.State, w.Amount, code)
	day, wrongDay := a.readEntryDay(w.Day)
	fund, wrongFund := desk.FindFund(a.State, w.Fund)
	if fund == a.State.People.Coop {
		fund = record.ID{}
	}
	if err := cmp.Or(wrongFrom, wrongTo, wrongAmount, wrongDay, wrongFund); err != nil {
		return nil, err
	}
	return a.withAttached(w.Attached, record.ID{}, bank.KindEntry, func(doc record.ID) any {
		return bank.EntryBody{
			Day: day, Unit: unit.Code, Debit: to.Code, Credit: from.Code, Amount: amount, Document: doc, Fund: fund,
		}
	})
}

// CorrectBookEntry gives the first signature for a change to a booked entry. What is omitted stays as it is.
type CorrectBookEntry struct {
	Entry string `json:"entry"`           // its ID or a prefix of it
	Other string `json:"other,omitempty"` // a person, a supplier, a fund, "treasury" or "suspense"
	EntryPurpose
}

func (w CorrectBookEntry) Statements(a *Author) ([]Statement, error) {
	id, err := a.FindEntry(w.Entry)
	if err != nil {
		return nil, err
	}
	s, err := w.newSide(a, id)
	if err != nil {
		return nil, err
	}
	return a.withAttached(w.Attached, s.purpose.Document, bank.KindCorrect, func(doc record.ID) any {
		s.purpose.Document = doc
		return bank.CorrectBody{Target: id, Other: s.Other, Payout: s.Payout, Purpose: s.purpose}
	})
}

func (w CorrectBookEntry) newSide(a *Author, id record.ID) (s side, err error) {
	if l, ok := a.State.Bank.LineOf(id); ok {
		return a.readSide(l.Key, side{l.Versions[0], a.State.Bank.PurposeOf(l.Key)}, w.Other, w.EntryPurpose)
	}
	p, isPayment := a.State.Ledger.Payments.Get(id)
	booked, _ := a.State.Bank.Bookings.Get(id)
	s.purpose = bank.Purpose{Split: booked.Split, Document: booked.Document}
	switch {
	case !isPayment || booked.Cancelled(): // the rules say why not
	case w.Other != "" || w.Shares != "" || w.Returned || w.Sale != "":
		err = reason.New("entry/category-only")
	case w.Categories != nil:
		s.purpose.Split, err = a.changeSplit(booked.Split, *w.Categories, p.Unit, p.Amount)
	}
	return s, err
}

// ReverseBookEntry gives the first signature for cancelling a booked entry.
type ReverseBookEntry struct {
	Entry  string `json:"entry"` // its ID or a prefix of it
	Reason string `json:"reason,omitempty"`
}

func (w ReverseBookEntry) Statements(a *Author) ([]Statement, error) {
	id, err := a.FindEntry(w.Entry)
	if err != nil {
		return nil, err
	}
	return a.withAttached(Described(w.Reason), record.ID{}, bank.KindCorrect, func(doc record.ID) any {
		return bank.CorrectBody{Target: id, Reverse: true, Purpose: bank.Purpose{Document: doc}}
	})
}

// ReviewBookEntry gives the second signature for a correction or an entry between categories, or discards it.
type ReviewBookEntry struct {
	ID      string `json:"id"`                // its ID or a prefix of it
	Discard bool   `json:"discard,omitempty"` // only a treasurer may
}

func (w ReviewBookEntry) Statements(a *Author) ([]Statement, error) {
	id, err := desk.FindEntryOrCorrection(a.State, w.ID)
	return fieldStatement(bank.KindReview, bank.AnswerBody{ID: id, Agree: !w.Discard}), err
}

// AnswerEntryCorrection accepts a correction that debits the user, or objects to it.
type AnswerEntryCorrection struct {
	ID     string `json:"id"` // the correction's ID or a prefix of it
	Object bool   `json:"object,omitempty"`
}

func (w AnswerEntryCorrection) Statements(a *Author) ([]Statement, error) {
	id, err := desk.FindEntryOrCorrection(a.State, w.ID)
	return fieldStatement(bank.KindConsent, bank.AnswerBody{ID: id, Agree: !w.Object}), err
}
