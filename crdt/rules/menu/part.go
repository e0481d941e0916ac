package menu

import "slices"

// Part names a group of pages that a co-op can do without. The values appear in records and do not change.
type Part string

// The parts.
const (
	Orders    Part = "orders"
	Shop      Part = "shop"
	Shifts    Part = "shifts"
	Offers    Part = "offers"
	Hours     Part = "hours"
	Meetings  Part = "meetings"
	Rounds    Part = "rounds"
	Bank      Part = "bank"
	Expenses  Part = "expenses"
	Bills     Part = "bills"
	Dues      Part = "dues"
	Shares    Part = "shares"
	Dividends Part = "dividends"
	Books     Part = "books"
)

// Clients is the part for clients, jobs, billing and pay. Unlike the [Parts], it is off until a co-op turns it on.
const Clients Part = "clients"

// Parts returns the parts that a co-op has until it hides them, in display order.
func Parts() []Part {
	return []Part{
		Orders, Shop, Shifts, Offers, Hours, Meetings, Rounds, Bank, Expenses, Bills, Dues, Shares, Dividends, Books,
	}
}

// Jobs returns the parts that can be a co-op's main job.
func Jobs() []Part { return []Part{Orders, Shop, Shifts, Offers, Hours} }

// Only returns the choice that uses the given parts and no others.
func Only(main Part, others ...Part) Choice {
	hidden := slices.DeleteFunc(Parts(), func(p Part) bool { return p == main || slices.Contains(others, p) })
	slices.Sort(hidden)
	return Choice{Main: main, Hidden: hidden}
}
