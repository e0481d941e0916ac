package banking

import (
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/command"
	"coop/node/format/statement"
	"coop/node/service/banking/reconcile"
	"coop/node/service/debts"
	"coop/node/service/payments"
	"coop/node/service/tax"
	"coop/node/view"
)

// EntryPurpose says what an entry of a bank account or cash box was for. In a change, what is omitted stays.
type EntryPurpose struct {
	// each is a category's code, name or number, with "=AMOUNT" in a split; one may omit that and gets the rest
	Categories *[]string `json:"categories,omitempty"`
	Shares     string    `json:"shares,omitempty"`   // the class of shares that the member buys with the money
	Returned   bool      `json:"returned,omitempty"` // whether the bank took back the member's direct debit
	Sale       string    `json:"sale,omitempty"`     // the reference or ID of the sale that it pays or refunds
	payments.Attached
}

// side holds the fields that the signers of a line agree on, apart from its key.
type side struct {
	bank.Version
	purpose bank.Purpose
}

// readSide applies what the user typed to the side of the line k, which is zero for a new line. A category without
// a counter-account means the treasury.
func readSide(a *command.Author, k bank.Key, s side, other string, purpose EntryPurpose) (_ side, err error) {
	people, l := a.State.People, a.State.Ledger
	account, _ := l.Owners.Get(k.Account)
	owed, err := debts.FindDebts(a.State, other)
	if err != nil {
		return s, err
	}
	was := s
	if payee, ok := debts.FindPayee(a.State, other); ok { // what it pays has its category already
		other = payee
		purpose.Categories = nil
		s.purpose.Split = nil
	}
	if _, ok := view.ReferencedSale(a.State, statement.Line{Reference: other}); ok {
		purpose.Sale, other = other, ""
	}
	named := strings.TrimSpace(other) != ""
	if purpose.Sale != "" {
		if s, err = saleSide(a, k, s, purpose.Sale); err != nil {
			return s, err
		}
	} else if named {
		purpose = keepForMember(a, k, was, other, purpose)
		if s.Version, err = readOther(a, k, account.Unit, other, purpose.Returned); err != nil {
			return s, err
		}
		s.purpose.Shares = ""
		s.purpose.Returns = record.ID{}
		s.purpose.Sale = record.ID{}
	}
	if purpose.Categories != nil {
		s.purpose.Split, err = tax.ChangeSplit(a, s.purpose.Split, *purpose.Categories, account.Unit, k.Magnitude())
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
	if err := debts.CheckCategoryAllowed(a.State, k, s.Other); err != nil && len(s.purpose.Split) > 0 {
		return s, err
	}
	if purpose.Shares != "" {
		s.purpose.Shares = strings.ToLower(strings.TrimSpace(purpose.Shares))
	}
	if purpose.Returned && l.KindOf(s.Other) != ledger.OwnerSupplier && l.KindOf(s.Other) != ledger.OwnerPay {
		if s.purpose.Returns, err = findReturned(a, k, s.Other); err != nil {
			return s, err
		}
	}
	s.purpose.Pays = readPays(a, k, was, s, owed)
	return s, nil
}

// keepForMember completes purpose, so that a purchase of shares or a returned debit stays one when it moves to another
// member. Naming the same member again makes it an ordinary top-up or payout.
func keepForMember(a *command.Author, k bank.Key, was side, other string, purpose EntryPurpose) EntryPurpose {
	id, _ := view.FindAccount(a.State, other)
	m, ok := a.State.People.Members.Get(id)
	if !ok || id == was.Other || purpose.Shares != "" || purpose.Returned {
		return purpose
	}
	if m.Full() {
		purpose.Shares = was.purpose.Shares
	}
	if was.purpose.Returns != (record.ID{}) {
		_, purpose.Returned = a.State.Bank.Returnable(k, id)
	}
	return purpose
}

// readPays returns the debts that the line k names once its side changes from was to s. The user chose debts.
func readPays(a *command.Author, k bank.Key, was, s side, owed []debts.Unpaid) []bank.Paid {
	switch {
	case k.N == 0 || s.Payout != record.ID{} || !s.purpose.TakesPays():
		return nil
	case len(owed) == 0 && s.Other == was.Other && was.purpose.TakesPays():
		return was.purpose.Pays
	}
	account, _ := a.State.Ledger.Owners.Get(k.Account)
	pays, _ := debts.NewPairer(a.State, account.Unit, k).Pair(k, s.Other, owed)
	return pays
}

func readOther(a *command.Author, k bank.Key, unit, typed string, returned bool) (bank.Version, error) {
	id, err := view.FindAccount(a.State, typed)
	switch {
	case returned:
		return bank.Version{Other: id}, err
	case a.State.Ledger.KindOf(id) == ledger.OwnerCapital:
		return bank.Version{}, reason.New("bank/whose-shares")
	}
	return reconcile.Choose(a.State, unit, typed, k.Amount)
}

// findReturned returns the top-up that the line k takes back. The rules know only posted ones, so it fails if one that
// still waits fits better: the difference would be booked as the bank's fee.
func findReturned(a *command.Author, k bank.Key, person record.ID) (record.ID, error) {
	id, ok := a.State.Bank.Returnable(k, person)
	if !ok {
		return id, reason.New("bank/no-top-up", person)
	}
	posted, _ := a.State.Bank.LineOf(id)
	for l := range a.State.Bank.WaitingLines(k.Account) {
		if l.Versions[0].Other == person && l.Day <= k.Day && posted.Amount < l.Amount && l.Amount <= -k.Amount {
			return id, reason.New("bank/top-up-waits", person, l.Day.String())
		}
	}
	fee := -k.Amount - posted.Amount
	if hasOtherPart(a, posted, fee) {
		account, _ := a.State.Ledger.Owners.Get(k.Account)
		return id, reason.New("bank/no-fee", posted.Day.String(), reason.Amount{N: fee, Unit: account.Unit})
	}
	return id, nil
}

// hasOtherPart reports whether a fee could be another top-up of the same person and day, as when one cheque was
// divided between shares and dues.
func hasOtherPart(a *command.Author, topUp bank.Line, fee int64) bool {
	for l := range a.State.Bank.PostedLines(topUp.Account) {
		if l.Day == topUp.Day && l.Key != topUp.Key && l.Versions[0].Other == topUp.Versions[0].Other &&
			0 < l.Amount && l.Amount <= fee {
			return true
		}
	}
	return false
}

// saleSide returns the side s of the line k after it is assigned to a sale.
func saleSide(a *command.Author, k bank.Key, s side, typed string) (side, error) {
	x, err := view.FindSale(a.State, typed)
	purpose := debts.SalePurpose(x, k.Magnitude())
	purpose.Document = s.purpose.Document
	return side{bank.Version{Other: x.Payee}, purpose}, err
}
