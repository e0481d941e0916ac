package banking

import (
	"cmp"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/view"
)

// BankEffects describes the effects that concern bank and cash accounts. Menus leave them out, because
// [ProposeBankAccount] can also store the bank details.
var BankEffects = []command.EffectSpec{{
	Kind: proposal.EffectOutside, Title: reason.New("propose/outside"),
	Fields: []command.Field{
		accountField("name", ",NAME", readAccountName),
		accountField("kind", ",bank|cash", readAccountKind),
		accountField("unit", "[,UNIT", readAccountUnit),
		accountField("currency", ",CURRENCY]", readAccountCurrency),
	},
}}

// accountField is a field of a [bank.AccountBody].
func accountField(name, syntax string, read func(*command.Author, string, *bank.AccountBody) error) command.Field {
	return command.BodyField(command.FormField{Name: name, Input: command.InputHidden, Optional: true}, syntax,
		func(a *command.Author, typed string, _ command.Values, b *bank.AccountBody) error {
			return read(a, strings.TrimSpace(typed), b)
		})
}

// readAccountName also keeps the bank details of an existing account with that name.
func readAccountName(a *command.Author, typed string, b *bank.AccountBody) error {
	b.Name = text.Line(typed)
	existing, _ := a.State.Bank.Accounts.Get(bank.AccountID(a.State.People.Coop, b.Name))
	b.Details = existing.Details
	if id, err := view.FindAccount(a.State, b.Name); (err == nil && id != existing.ID) ||
		text.Same(b.Name, "suspense") {
		return reason.New("bank/name-taken", b.Name)
	}
	return nil
}

func readAccountKind(_ *command.Author, typed string, b *bank.AccountBody) error {
	b.Kind = ledger.OwnerKind(strings.ToLower(typed))
	return nil
}

// readAccountUnit defaults to the co-op's first unit that is a [commonCurrency], or else any currency.
func readAccountUnit(a *command.Author, typed string, b *bank.AccountBody) error {
	typed = cmp.Or(typed, firstUnit(a, func(unit string) bool { return commonCurrency(unit) != "" }),
		firstUnit(a, func(unit string) bool { return currencyOf(a, unit) != "" }))
	u, err := view.FindUnit(a.State, typed)
	b.Unit = u.Code
	return err
}

func readAccountCurrency(a *command.Author, typed string, b *bank.AccountBody) error {
	b.Currency = strings.ToUpper(typed)
	if typed == "" {
		b.Currency = currencyOf(a, b.Unit)
	}
	if b.Currency == "" {
		return reason.New("bank/which-currency", b.Unit)
	}
	return b.Check()
}

// firstUnit returns the first of the co-op's units that fits, or "".
func firstUnit(a *command.Author, fits func(unit string) bool) string {
	for _, unit := range view.Units(a.State) {
		if fits(unit) {
			return unit
		}
	}
	return ""
}

// currencyOf returns the ISO 4217 code that a unit stands for, or "" if that is in doubt.
func currencyOf(a *command.Author, unit string) string {
	return cmp.Or(commonCurrency(unit), view.CurrencyOf(a.State, unit))
}

// commonCurrency is like [currencyOf] for the currencies that are also known by a name, such as "pound".
func commonCurrency(unit string) string {
	for _, code := range []string{"EUR", "GBP", "CHF", "USD"} {
		if amount.Same(unit, code) && unit != "dollar" {
			return code
		}
	}
	return ""
}
