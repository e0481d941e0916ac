package banking

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/node/command"
	"coop/node/service/accounts"
	"coop/node/service/payments"
	"coop/node/service/tax"
)

// AddBookEntry gives the first signature for an entry between two categories, such as a stocktake or depreciation.
type AddBookEntry struct {
	Amount string `json:"amount"`
	Unit   string `json:"unit,omitempty"` // defaults to the unit named in the amount, or else that of the bank account
	From   string `json:"from"`           // the category that is credited, such as equipment
	To     string `json:"to"`             // the category that is debited, such as depreciation
	Day    string `json:"day,omitempty"`  // a date; defaults to today
	Fund   string `json:"fund,omitempty"` // the fund that it belongs to; defaults to the treasury
	payments.Attached
}

func (cmd AddBookEntry) Records(a *command.Author) ([]command.Unsigned, error) {
	code := cmp.Or(cmd.Unit, command.NamedUnit(a.State, cmd.Amount))
	if accounts := accounts.BankAccounts(a.State); code == "" && len(accounts) > 0 {
		code = accounts[0].Unit
	}
	from, wrongFrom := accounts.FindCategory(a.State, cmd.From)
	to, wrongTo := accounts.FindCategory(a.State, cmd.To)
	unit, amount, wrongAmount := command.ReadPositiveAmount(a.State, cmd.Amount, code)
	day, wrongDay := a.ReadEntryDay(cmd.Day)
	fund, wrongFund := payments.FindFund(a.State, cmd.Fund)
	if fund == a.State.People.Coop {
		fund = record.ID{}
	}
	if err := cmp.Or(wrongFrom, wrongTo, wrongAmount, wrongDay, wrongFund); err != nil {
		return nil, err
	}
	return payments.WithAttached(a, cmd.Attached, record.ID{}, bank.KindEntry, func(doc record.ID) any {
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

func (cmd CorrectBookEntry) Records(a *command.Author) ([]command.Unsigned, error) {
	id, err := accounts.FindEntry(a.View, cmd.Entry)
	if err != nil {
		return nil, err
	}
	s, err := cmd.newSide(a, id)
	if err != nil {
		return nil, err
	}
	return payments.WithAttached(a, cmd.Attached, s.purpose.Document, bank.KindCorrect, func(doc record.ID) any {
		s.purpose.Document = doc
		return bank.CorrectBody{Target: id, Other: s.Other, Payout: s.Payout, Purpose: s.purpose}
	})
}

func (cmd CorrectBookEntry) newSide(a *command.Author, id record.ID) (s side, err error) {
	if l, ok := a.State.Bank.LineOf(id); ok {
		return readSide(a, l.Key, side{l.Versions[0], a.State.Bank.PurposeOf(l.Key)}, cmd.Other, cmd.EntryPurpose)
	}
	p, isPayment := a.State.Ledger.Payments.Get(id)
	booked, _ := a.State.Bank.Bookings.Get(id)
	s.purpose = bank.Purpose{Split: booked.Split, Document: booked.Document}
	switch {
	case !isPayment || booked.Cancelled(): // the rules say why not
	case cmd.Other != "" || cmd.Shares != "" || cmd.Returned || cmd.Sale != "":
		err = reason.New("entry/category-only")
	case cmd.Categories != nil:
		s.purpose.Split, err = tax.ChangeSplit(a, booked.Split, *cmd.Categories, p.Unit, p.Amount)
	}
	return s, err
}

// ReverseBookEntry gives the first signature for cancelling a booked entry.
type ReverseBookEntry struct {
	Entry  string `json:"entry"` // its ID or a prefix of it
	Reason string `json:"reason,omitempty"`
}

func (cmd ReverseBookEntry) Records(a *command.Author) ([]command.Unsigned, error) {
	id, err := accounts.FindEntry(a.View, cmd.Entry)
	if err != nil {
		return nil, err
	}
	body := func(doc record.ID) any {
		return bank.CorrectBody{Target: id, Reverse: true, Purpose: bank.Purpose{Document: doc}}
	}
	return payments.WithAttached(a, payments.Described(cmd.Reason), record.ID{}, bank.KindCorrect, body)
}

// ReviewBookEntry gives the second signature for a correction or an entry between categories, or discards it.
type ReviewBookEntry struct {
	ID      string `json:"id"`                // its ID or a prefix of it
	Discard bool   `json:"discard,omitempty"` // only a treasurer may
}

func (cmd ReviewBookEntry) Records(a *command.Author) ([]command.Unsigned, error) {
	id, err := accounts.FindEntryOrCorrection(a.State, cmd.ID)
	return command.FieldRecord(bank.KindReview, bank.AnswerBody{ID: id, Agree: !cmd.Discard}), err
}

// AnswerEntryCorrection accepts a correction that debits the user, or objects to it.
type AnswerEntryCorrection struct {
	ID     string `json:"id"` // the correction's ID or a prefix of it
	Object bool   `json:"object,omitempty"`
}

func (cmd AnswerEntryCorrection) Records(a *command.Author) ([]command.Unsigned, error) {
	id, err := accounts.FindEntryOrCorrection(a.State, cmd.ID)
	return command.FieldRecord(bank.KindConsent, bank.AnswerBody{ID: id, Agree: !cmd.Object}), err
}
