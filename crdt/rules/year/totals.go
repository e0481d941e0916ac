package year

import (
	"cmp"
	"iter"

	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
	"coop/crdt/table"
)

// changeKey identifies one account in one month.
type changeKey struct {
	_     struct{} `cbor:",toarray"`
	Unit  string
	Month period.Month
	Owner record.ID
}

// Compare orders keys by unit, month and owner.
func (k changeKey) Compare(o changeKey) int {
	if k.Unit != o.Unit || k.Month != o.Month {
		return cmp.Or(cmp.Compare(k.Unit, o.Unit), cmp.Compare(k.Month, o.Month))
	}
	return k.Owner.Compare(o.Owner)
}

func addTo[K table.Ordered[K]](sums table.Table[K, int64], k K, n int64) {
	sum, _ := sums.Get(k)
	sums.Put(k, sum+n)
}

// firstChange returns the first month, starting at from, that has a payment in a unit.
func (s *State) firstChange(unit string, from period.Month) (period.Month, bool) {
	for k := range s.changes.From(changeKey{Unit: unit, Month: from}) {
		return k.Month, k.Unit == unit
	}
	return 0, false
}

// Balances returns the balance of each account in a unit before a month, by owner. It goes by [Date.Counts].
func (e Env) Balances(unit string, until period.Month) map[record.ID]int64 {
	balances := map[record.ID]int64{}
	for k, a := range e.Ledger.Accounts.From(ledger.AccountKey{Unit: unit}) {
		if k.Unit != unit {
			break
		}
		balances[k.Owner] = a.Balance
	}
	for k, change := range e.Years.changes.From(changeKey{Unit: unit, Month: until}) {
		if k.Unit != unit {
			break
		}
		balances[k.Owner] -= change
	}
	return balances
}

// Flow identifies the payments of one month that the co-op's accounts treat alike.
type Flow struct {
	_        struct{} `cbor:",toarray"`
	Unit     string
	Month    period.Month  // of [Date.Counts]
	From, To record.ID     // the treasury or a [ledger.Owner], or zero for any person
	Label    string        // see [ledger.Derived]; for a refund, the label of the payment that it refunds
	Category category.Code // "" for payments without one
	Refund   bool          // whether [ledger.Payment.Reverses] is set
	Late     bool          // see [Date.Late]
}

// Compare orders flows by their fields, with false before true.
func (f Flow) Compare(o Flow) int {
	return cmp.Or(cmp.Compare(f.Unit, o.Unit), cmp.Compare(f.Month, o.Month), f.From.Compare(o.From),
		f.To.Compare(o.To), cmp.Compare(f.Label, o.Label), cmp.Compare(f.Category, o.Category),
		bit(f.Refund)-bit(o.Refund), bit(f.Late)-bit(o.Late))
}

func bit(set bool) int {
	if set {
		return 1
	}
	return 0
}

// Total sums up the payments of a [Flow].
type Total struct {
	_           struct{} `cbor:",toarray"`
	Amount      int64    // minor units
	Count       int64
	First, Last ledger.Number // a range that includes all their numbers
}

// Flows iterates over the totals of a unit, from the month first to the one before until. They leave out payments
// between two people, and those that cancel each other.
func (s *State) Flows(unit string, first, until period.Month) iter.Seq2[Flow, Total] {
	return func(yield func(Flow, Total) bool) {
		for f, total := range s.flows.From(Flow{Unit: unit, Month: first}) {
			if f.Unit != unit || f.Month >= until || !yield(f, total) {
				return
			}
		}
	}
}

// FlowsOf iterates over the amounts that a payment adds to [State.Flows].
func (e Env) FlowsOf(p ledger.Payment) iter.Seq2[Flow, int64] {
	return func(yield func(Flow, int64) bool) {
		if p.Status == ledger.StatusAccepted && !p.Asked {
			label, _ := e.Ledger.Labels.Get(p.ID)
			e.visitFlows(p, label, e.filingOf(p), yield)
		}
	}
}

func (e Env) visitFlows(p ledger.Payment, label string, f filing, visit func(Flow, int64) bool) {
	flow := Flow{Unit: p.Unit, From: e.sideOf(p.From), To: e.sideOf(p.To), Label: label, Late: f.Date.Late()}
	if flow.From == flow.To || f.Cancelled {
		return
	}
	flow.Month = MonthOf(f.Date.Counts)
	if flow.Refund = p.Reverses != (record.ID{}); flow.Refund {
		flow.Label, _ = e.Ledger.Labels.Get(p.Reverses)
	}
	if len(f.Split) == 0 {
		visit(flow, p.Amount)
	}
	for _, part := range f.Split {
		onlyStatesRate := part == category.Part{Category: category.ZeroRated}
		flow.Category = part.Category
		if !onlyStatesRate && !visit(flow, part.Amount) {
			return
		}
	}
}

// sideOf returns owner, or zero if that is a person.
func (e Env) sideOf(owner record.ID) record.ID {
	if owner == e.People.Coop || e.Ledger.Owners.Has(owner) {
		return owner
	}
	return record.ID{}
}

// addFlows adds a payment to the totals if sign is 1, and removes it if sign is -1.
func (e Env) addFlows(p ledger.Payment, label string, f filing, sign int64) {
	e.visitFlows(p, label, f, func(flow Flow, amount int64) bool {
		total, ok := e.Years.flows.Get(flow)
		if !ok {
			total.First = p.Number
		}
		total.Amount, total.Count = total.Amount+sign*amount, total.Count+sign
		total.First, total.Last = min(total.First, p.Number), max(total.Last, p.Number)
		if total.Count == 0 {
			e.Years.flows.Delete(flow)
		} else {
			e.Years.flows.Put(flow, total)
		}
		return true
	})
}
