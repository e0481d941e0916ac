package wish

import (
	"strings"

	"coop/crdt/amount"
	"coop/crdt/bank"
	"coop/crdt/ledger"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/node/desk"
)

// bankEffects describes the effects that concern bank and cash accounts. Menus leave them out, because
// [ProposeBankAccount] can also store the bank details.
var bankEffects = []effectSpec{{
	kind: proposal.EffectOutside, title: reason.New("propose/outside"),
	fields: []field{
		accountField("name", ",NAME", readAccountName),
		accountField("kind", ",bank|cash", readAccountKind),
		accountField("unit", "[,UNIT", readAccountUnit),
		accountField("currency", ",CURRENCY]", readAccountCurrency),
	},
}}

// accountField is a field of a [bank.AccountBody].
func accountField(name, syntax string, read func(*Author, string, *bank.AccountBody) error) field {
	return bodyField(FormField{Name: name, Input: InputHidden, Optional: true}, syntax,
		func(a *Author, typed string, _ Values, b *bank.AccountBody) error {
			return read(a, strings.TrimSpace(typed), b)
		})
}

// readAccountName also keeps the bank details of an existing account with that name.
func readAccountName(a *Author, typed string, b *bank.AccountBody) error {
	b.Name = text.Line(typed)
	existing, _ := a.State.Bank.Accounts.Get(bank.AccountID(a.State.People.Coop, b.Name))
	b.Details = existing.Details
	if id, err := desk.FindAccount(a.State, b.Name); err == nil && id != existing.ID || text.Same(b.Name, "suspense") {
		return reason.New("bank/name-taken", b.Name)
	}
	return nil
}

func readAccountKind(_ *Author, typed string, b *bank.AccountBody) error {
	b.Kind = ledger.OwnerKind(strings.ToLower(typed))
	return nil
}

// readAccountUnit defaults to the co-op's first unit that is a currency.
func readAccountUnit(a *Author, typed string, b *bank.AccountBody) error {
	for _, unit := range desk.Units(a.State) {
		if typed == "" && currencyOfUnit(unit) != "" {
			typed = unit
		}
	}
	u, err := desk.FindUnit(a.State, typed)
	b.Unit = u.Code
	return err
}

func readAccountCurrency(_ *Author, typed string, b *bank.AccountBody) error {
	if b.Currency = strings.ToUpper(typed); typed == "" {
		b.Currency = currencyOfUnit(b.Unit)
	}
	if b.Currency == "" {
		return reason.New("bank/which-currency", b.Unit)
	}
	return b.Check()
}

// currencyOfUnit returns the ISO 4217 code that a unit such as "euro" stands for, or "" if that is in doubt.
func currencyOfUnit(unit string) string {
	for _, code := range []string{"EUR", "GBP", "CHF", "USD"} {
		if amount.Same(unit, code) && unit != "dollar" {
			return code
		}
	}
	return ""
}
