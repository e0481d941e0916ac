package proposal

import (
	"maps"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
)

// stake holds the amount that an effect would grant now, and the owners of the accounts that it concerns.
type stake struct {
	unit     string
	amount   int64 // minor units
	concerns []record.ID
}

// powers lists the effects that a board can be given. None of them changes roles, bylaws or the electorate.
var powers = map[string]struct {
	name  *reason.Reason
	stake func(Subjects, Effect) stake
}{
	EffectBudget: {reason.New("power/budget"), func(_ Subjects, e Effect) stake {
		return stake{e.Unit, e.Amount, []record.ID{e.Member}}
	}},
	EffectBudgetEnd: {reason.New("power/budget-end"), func(on Subjects, e Effect) stake {
		b, _ := on.Ledger.Budgets.Get(e.budgetKey())
		return stake{concerns: []record.ID{b.Line.Payee}}
	}},
	EffectCreditLimit: {reason.New("power/credit-limit"), func(on Subjects, e Effect) stake {
		limit := on.Ledger.Limit(on.People, ledger.AccountKey{Unit: e.Unit, Owner: e.Member})
		return stake{e.Unit, max(e.Amount-limit, 0), []record.ID{e.Member}}
	}},
	EffectFund: {reason.New("power/fund"), func(_ Subjects, e Effect) stake {
		b := BodyOf[fund.FundBody](e)
		return stake{unit: b.Unit, amount: b.Amount}
	}},
	EffectRound: {reason.New("power/round"), func(_ Subjects, e Effect) stake {
		b := BodyOf[fund.RoundBody](e)
		return stake{unit: b.Unit, amount: b.Amount}
	}},
	EffectAdjust: {reason.New("power/adjust"), func(on Subjects, e Effect) stake {
		b := BodyOf[period.AdjustBody](e)
		b.From, b.To = on.Ledger.Beneficiary(on.People, b.From), on.Ledger.Beneficiary(on.People, b.To)
		return stake{b.Unit, b.Amount, []record.ID{b.From, b.To}}
	}},
	EffectSettle: {reason.New("power/settle"), func(on Subjects, e Effect) stake {
		b := BodyOf[SettleBody](e)
		d, _ := on.Deals.Deals.Get(b.Deal) // either party gets all that is in dispute, so all of it counts
		return stake{b.Unit, max(b.Amount, d.Reserved), []record.ID{d.Owner, d.Requester}}
	}},
	EffectEstate: {reason.New("power/estate"), func(on Subjects, e Effect) stake {
		b := BodyOf[period.EstateBody](e)
		balance := on.Ledger.Account(ledger.AccountKey{Unit: b.Unit, Owner: b.Member}).Balance
		return stake{b.Unit, min(max(balance, -balance), MaxAmount), []record.ID{b.Member, b.PayTo}}
	}},
	EffectTask: {reason.New("power/task"), func(Subjects, Effect) stake { return stake{} }},
}

// Powers returns the kinds of effect that a board can be given, sorted.
func Powers() []string { return slices.Sorted(maps.Keys(powers)) }

// PowerName returns the name for people of one of the [Powers].
func PowerName(kind string) *reason.Reason { return powers[kind].name }

// Concerned returns, sorted, the people whose money the effects concern. It reads only the people, the ledger and
// the deals, and skips effects that no board can decide.
func Concerned(on Subjects, effects ...Effect) (ids []record.ID) {
	for _, e := range effects {
		if power, ok := powers[e.Kind]; ok {
			ids = append(ids, power.stake(on, e).concerns...)
		}
	}
	return record.SortIDs(slices.DeleteFunc(ids, func(id record.ID) bool { return !on.People.Members.Has(id) }))
}

// GrantUnit returns the unit of what a board's decision granted, or "". The board may have another unit by now.
func GrantUnit(on Subjects, p Proposal) (unit string) {
	for i, why := range p.Failed {
		if power, ok := powers[p.Effects[i].Kind]; ok && why.Zero() && unit == "" {
			unit = power.stake(on, p.Effects[i]).unit
		}
	}
	return unit
}
