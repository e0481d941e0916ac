package reconcile

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/node/format/statement"
	"coop/node/service/accounts"
	"coop/node/view"
)

// AccountID returns the account that the user named, or else the one that the file is for, or else zero.
func (in Input) AccountID(v *view.View) record.ID {
	a, err := accounts.FindBankAccount(v.State, in.Account)
	if err != nil {
		a, _, _ = in.pickAccount(v)
	}
	return a.ID
}

// pickAccount returns the account in Coop that a file is for, and the file's statement for it.
func (in Input) pickAccount(v *view.View) (a accounts.BankAccount, s statement.Statement, err error) {
	owners := slices.DeleteFunc(accounts.BankAccounts(v.State), func(a accounts.BankAccount) bool {
		return a.Kind != ledger.OwnerBank
	})
	if in.Account != "" || len(owners) == 0 {
		if a, err = accounts.FindBankAccount(v.State, in.Account); err != nil {
			return a, s, err
		}
		owners = []accounts.BankAccount{a}
	}
	statements, numbers := in.statements()
	if len(statements) == 0 {
		return a, s, reason.New("bank/which-number", numbers)
	}
	type pair struct {
		a accounts.BankAccount
		s statement.Statement
	}
	var sure, possible []pair
	for _, s := range statements {
		for _, a := range owners {
			switch known, why := in.fits(v, a, s); {
			case why != nil:
				err = why
			case known:
				sure = append(sure, pair{a, s})
			default:
				possible = append(possible, pair{a, s})
			}
		}
	}
	if len(sure) > 0 {
		possible = sure
	}
	var names []string
	for _, p := range possible {
		if !slices.Contains(names, p.a.Name) {
			names = append(names, p.a.Name)
		}
	}
	switch {
	case len(possible) == 0:
		return a, s, err
	case len(names) > 1:
		return a, s, reason.New("bank/which-account", names)
	case len(possible) > 1:
		return a, s, reason.New("bank/which-number", numbers)
	}
	return possible[0].a, possible[0].s, nil
}

// statements returns the statements that have the chosen account number, and all numbers in the file.
func (in Input) statements() (chosen []statement.Statement, numbers []string) {
	for _, s := range in.File.Statements {
		if in.Number == "" || s.Account == statement.NormalizeAccount(in.Number) {
			chosen = append(chosen, s)
		}
		numbers = append(numbers, s.Account)
	}
	return chosen, numbers
}

// fits returns why a statement cannot be for an account. known reports that the statement's number is the account's.
// Naming the account overrides what this computer remembers, but not the IBAN that the members approved.
func (in Input) fits(v *view.View, a accounts.BankAccount, s statement.Statement) (known bool, err error) {
	iban, remembered := accounts.BankDetailsOf(v, a.Details).IBAN, in.Memory.Numbers[s.Account]
	switch {
	case !s.CanBeIn(a.Currency):
		return false, reason.New("bank/currency", cmp.Or(s.Currency, s.Symbol), a.ID, a.Currency)
	case iban != "" && statement.NormalizeAccount(iban) == cmp.Or(s.Account, in.File.MentionedIBAN):
		return true, nil
	case s.Account == "":
		return false, nil
	case statement.ValidIBAN(iban) && statement.ValidIBAN(s.Account):
		if s.Account != iban {
			return false, reason.New("bank/other-iban", s.Account, a.ID, iban)
		}
		return true, nil
	case remembered == a.ID:
		return true, nil
	case in.Account != "":
		return false, nil
	}
	for _, id := range in.Memory.Numbers {
		if id == a.ID || remembered != (record.ID{}) {
			return false, reason.New("bank/other-number", s.Account, a.ID)
		}
	}
	return false, nil
}
