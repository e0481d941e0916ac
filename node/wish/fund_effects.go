package wish

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/desk"
)

// fundEffects describes the effects that concern funds and budget rounds.
var fundEffects = []EffectSpec{
	{kind: proposal.EffectFund, group: moneyGroup, title: reason.New("propose/fund"), fields: fundFields()},
	{kind: proposal.EffectRound, group: moneyGroup, title: reason.New("propose/round"), fields: budgetRoundFields()},
}

func fundFields() []field {
	return []field{
		bodyField(FormField{Name: "name", Input: InputLine, Label: reason.New("form/fund-name")}, ",FUND",
			func(a *Author, typed string, _ Values, b *fund.FundBody) error {
				b.Name = text.Line(typed)
				if m, err := desk.FindMember(a.State, b.Name); err == nil && text.Same(m.Name, b.Name) {
					return reason.New("fund/name-reserved", b.Name)
				}
				return b.Check()
			}),
		scannedBy(scanGrant, bodyField(
			FormField{Name: "amount", Input: InputAmount, Label: reason.New("form/fund-amount")}, ",AMOUNT UNIT",
			func(a *Author, typed string, v Values, b *fund.FundBody) error {
				u, n, err := ReadAmount(a.State, typed, v.get("unit"))
				b.Unit, b.Amount = u.Code, n
				return err
			})),
		scannedBy(scanOptionalRest, bodyField(
			FormField{Name: "for", Input: InputLine, Optional: true, Label: reason.New("form/fund-purpose")},
			"[,PURPOSE]", func(_ *Author, typed string, _ Values, b *fund.FundBody) error {
				b.Purpose = text.Line(typed)
				return b.Check()
			})),
	}
}

// scanOptionalRest takes the remaining text, which may be blank.
func scanOptionalRest(_ *Author, name, typed string, values Values) (rest string, err error) {
	values.set(name, strings.TrimSpace(typed))
	return "", nil
}

// scanGrant takes an amount that a purpose may follow.
func scanGrant(a *Author, name, typed string, values Values) (rest string, err error) {
	if _, _, err := ReadAmount(a.State, typed, ""); err == nil || !strings.Contains(typed, ",") {
		return scanRest(a, name, typed, values)
	}
	return scanLeadingAmount(a, name, typed, values)
}

func budgetRoundFields() []field {
	return []field{
		bodyField(FormField{Name: "name", Input: InputLine, Label: reason.New("form/round-title")}, ",TITLE",
			func(_ *Author, typed string, _ Values, b *fund.RoundBody) error {
				b.Title = text.Line(typed)
				return nil
			}),
		scannedBy(scanLeadingAmount, bodyField(
			FormField{Name: "amount", Input: InputAmount, Label: reason.New("form/round-amount")}, ",AMOUNT UNIT",
			func(a *Author, typed string, v Values, b *fund.RoundBody) error {
				u, n, err := readPositiveAmount(a.State, typed, v.get("unit"))
				b.Unit, b.Amount = u.Code, n
				return err
			})),
		bodyField(FormField{Name: "until", Input: InputLine, Label: reason.New("form/round-until")}, ",LAST-DAY",
			func(a *Author, typed string, _ Values, b *fund.RoundBody) (err error) {
				b.ClosesAt, err = a.readLastDay(typed, reason.New("round/no-end"))
				return cmp.Or(err, b.Check())
			}),
		offering(fundChoices, bodyField(
			FormField{Name: "fund", Input: InputSelect, Optional: true, Label: reason.New("form/round-fund")},
			"[,FUND]", func(a *Author, typed string, _ Values, b *fund.RoundBody) (err error) {
				b.Fund, err = a.payingFund(typed)
				return err
			})),
	}
}

// payingFund returns the ID with which a claim or a round names its fund. It is zero for the treasury.
func (a *Author) payingFund(typed string) (record.ID, error) {
	id, err := desk.FindFund(a.State, typed)
	if id == a.State.People.Coop {
		return record.ID{}, nil
	}
	return id, err
}

// fundChoices offers the funds, with the treasury selected.
func fundChoices(v *desk.View) []Choice {
	choices := accountChoices(nil, ledger.OwnerFund)(v)
	choices[0].Selected = true
	return choices
}
