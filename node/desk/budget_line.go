package desk

import "coop/crdt/ledger"

// BudgetLineOf returns the budget line from which the treasury made a payment,
// and whether it was made from one.
func (d *Desk) BudgetLineOf(p ledger.Payment) (ledger.BudgetKey, bool) { return d.budgetLineOf(p) }
