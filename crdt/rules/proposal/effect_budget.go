package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectBudget allows the treasury to pay Member up to Amount of Unit for the purpose
// Text. It is paid in Parts instalments, Days apart, or as needed if Parts is 0.
// Without a Member, the treasurers choose whom to pay.
const EffectBudget = "budget"

// Struck reports whether e is a budget that a meeting has lowered to zero. It then does nothing.
func (e Effect) Struck() bool { return e.Kind == EffectBudget && e.Amount == 0 }

// WithoutStruck returns the effects that are not [Effect.Struck]. Only those can be part of a new proposal.
func WithoutStruck(effects []Effect) []Effect {
	return slices.DeleteFunc(slices.Clone(effects), Effect.Struck)
}

var budgetEffect = effectSpec{
	rule: Governance,
	usedFields: func(e Effect) Effect {
		return Effect{Member: e.Member, Unit: e.Unit, Amount: e.Amount, Parts: e.Parts, Days: e.Days, Text: e.Text}
	},
	checkForm: func(e Effect) error {
		if err := checkNumber("amount/out-of-range", e.Amount, 1, MaxAmount); err != nil {
			return err
		}
		if err := checkNumber("effect/parts", int64(e.Parts), 0, min(MaxParts, e.Amount)); err != nil {
			return err
		}
		if err := checkNumber("effect/days", int64(e.Days), 0, MaxPeriod); err != nil {
			return err
		}
		return checkText("effect/text-length", e.Text, 0, MaxReasonLen)
	},
	checkRefs: func(people *member.State, e Effect) error {
		if e.Member != (record.ID{}) || !people.Has(member.DatedPayments) {
			return checkAccountExists(people, e)
		}
		if _, ok := people.Unit(e.Unit); !ok {
			return reason.New("unit/unknown", e.Unit)
		}
		if e.Parts != 0 || e.Days != 0 {
			return reason.New("budget/open-parts")
		}
		return nil
	},
	apply: func(on Subjects, p Proposal, e Effect) error {
		return on.Ledger.AddBudget(on.People, p.ID, ledger.BudgetLine{
			Payee: e.Member, Unit: e.Unit, Total: e.Amount, Instalments: e.Parts, PeriodDays: e.Days,
		})
	},
	describe: func(_ *ledger.State, e Effect) *reason.Reason {
		if e.Struck() {
			return reason.New("does/budget-struck", e.Text)
		}
		if e.Member == (record.ID{}) {
			return reason.New("does/budget-open", e.amount(), e.Text)
		}
		if e.Parts > 0 {
			return reason.New("does/budget-parts", e.Member, e.amount(), e.Text, e.Parts, e.Days)
		}
		return reason.New("does/budget", e.Member, e.amount(), e.Text)
	},
}
