package accounts

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/internal/alphabet"
	"coop/node/view"
)

// BankAccount is a bank account or a cash box, with the fields of its [ledger.Owner].
type BankAccount struct {
	bank.Account
	Name string
	Kind ledger.OwnerKind
	Unit string
}

// BankAccounts returns the bank accounts and then the cash boxes, each sorted by name.
func BankAccounts(s *coop.State) (all []BankAccount) {
	for id, a := range s.Bank.Accounts.All() {
		o, _ := s.Ledger.Owners.Get(id)
		all = append(all, BankAccount{Account: a, Name: o.Name, Kind: o.Kind, Unit: o.Unit})
	}
	slices.SortFunc(all, func(a, b BankAccount) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), alphabet.Compare(a.Name, b.Name))
	})
	return all
}

// FindBankAccount returns the bank account or cash box that has a name or an ID prefix. The empty string means the
// only one.
func FindBankAccount(s *coop.State, typed string) (BankAccount, error) {
	all := BankAccounts(s)
	owner, found := view.FindOwner(s, typed, ledger.OwnerBank, ledger.OwnerCash)
	var names []string
	for _, a := range all {
		if (found && a.ID == owner.ID) || (typed == "" && len(all) == 1) {
			return a, nil
		}
		names = append(names, a.Name)
	}
	switch {
	case len(all) == 0:
		return BankAccount{}, reason.New("bank/no-accounts")
	case typed == "":
		return BankAccount{}, reason.New("bank/which-account", names)
	}
	return BankAccount{}, reason.New("bank/unknown-account", typed)
}

// FirstBankAccount returns a bank or cash account in a unit, or zero if there is none.
func FirstBankAccount(v *view.View, unit string) record.ID {
	for _, a := range BankAccounts(v.State) {
		if a.Unit == unit {
			return a.ID
		}
	}
	return record.ID{}
}

// BankDetails says where members send their top-ups.
type BankDetails struct{ Holder, IBAN, BIC string }

// BankDetailsOf returns a document of [bank.DetailsSchema] as it was created. It returns the zero value if the document
// is missing or erased.
func BankDetailsOf(v *view.View, doc record.ID) BankDetails {
	if !v.State.Documents.Has(doc) {
		return BankDetails{}
	}
	value, err := v.Coop.Library().ValueAt(doc, []record.ID{doc})
	if err != nil || value.Schema != bank.DetailsSchemaName {
		return BankDetails{}
	}
	return BankDetails{Holder: value.Text("holder"), IBAN: value.Text("iban"), BIC: value.Text("bic")}
}

// UnidentifiedMoney returns the balance of suspense in a unit, less the open payouts and the lines whose
// reassignment only needs a second signature.
func UnidentifiedMoney(s *coop.State, unit string) int64 {
	sum := s.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: bank.SuspenseID(s.People.Coop)}).Balance
	for _, p := range s.Bank.Payouts.All() {
		if p.Unit == unit {
			sum -= p.Amount
		}
	}
	for k := range s.Bank.Reassigning.All() {
		if account, _ := s.Ledger.Owners.Get(k.Account); account.Unit == unit {
			sum -= k.Amount
		}
	}
	return sum
}

// FindPayout returns the open payout that has an ID prefix.
func FindPayout(s *coop.State, typed string) (bank.Payout, error) {
	return view.FindRow(s.Bank.Payouts, typed, reason.New("bank/payout-unknown", typed))
}

// TakesRefunds reports whether a payment from an account can be refunded. Nobody pays a bank account, a cash box, a
// supplier or share capital directly.
func TakesRefunds(s *coop.State, payer record.ID) bool {
	kind := s.Ledger.KindOf(payer)
	return kind == "" || kind == ledger.OwnerFund || kind == ledger.OwnerSuspense
}

// TopUpOwner returns whose account gets the money that a person pays in with the line k. That is their household's,
// unless their own has a balance or the books already have such a line for it.
func TopUpOwner(s *coop.State, k bank.Key, person record.ID) record.ID {
	m, _ := s.People.Members.Get(person)
	owner, partner := view.HouseholdOf(s.People, m)
	if !partner || k.Amount < 0 {
		return person
	}
	account, _ := s.Ledger.Owners.Get(k.Account)
	forPerson := func(l bank.Line) bool {
		return slices.ContainsFunc(l.Versions, func(v bank.Version) bool { return v.Other == person })
	}
	if s.Ledger.Account(ledger.AccountKey{Unit: account.Unit, Owner: person}).Balance != 0 ||
		slices.ContainsFunc(s.Bank.Alike(k), forPerson) {
		return person
	}
	return owner
}

// TopUpUnits returns the units in which the co-op has a bank account or a cash box.
func TopUpUnits(v *view.View) (units []string) {
	for id := range v.State.Bank.Accounts.All() {
		if o, _ := v.State.Ledger.Owners.Get(id); !slices.Contains(units, o.Unit) {
			units = append(units, o.Unit)
		}
	}
	return units
}

// IsUnusedLink reports whether id is that of a guest who had no payments before becoming a member's first device.
func IsUnusedLink(v *view.View, id record.ID) bool {
	return v.State.People.Linked(id) && !slices.ContainsFunc(v.State.People.Units, func(u member.Unit) bool {
		return v.State.Ledger.Account(ledger.AccountKey{Unit: u.Code, Owner: id}).Entries > 0
	})
}

// CompareAccounts orders people first, then awaited people, then the treasury.
func CompareAccounts(v *view.View, a, b record.ID) int {
	place := func(id record.ID) int {
		switch {
		case id == v.State.People.Coop:
			return 2
		case v.State.People.Awaited.Has(id):
			return 1
		}
		return 0
	}
	return cmp.Or(cmp.Compare(place(a), place(b)), a.Compare(b))
}
