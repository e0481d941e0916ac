package tax

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/internal/parse"
	"coop/node/report"
	"coop/node/service/accounts"
	"coop/node/service/debts"
	"coop/node/view"
)

// Books computes the tax of any days in one unit. Every report, file and recorded return takes its figures from it.
type Books struct {
	v       *view.View
	unit    string
	books   report.Books
	paid    report.PaidByDay
	Returns []invoice.Return // the earliest first
}

// NewBooks returns the tax books of a unit. They must be used with only one state.
func NewBooks(v *view.View, unit string) Books {
	type paidDays struct {
		byDay   map[bank.Day]int64
		assumed bank.Day
	}
	var owed debts.OwedCache
	known := map[record.ID]paidDays{} // each return by day of payment asks for every invoice
	paid := func(inv invoice.Invoice) (map[bank.Day]int64, bank.Day) {
		p, ok := known[inv.ID]
		if !ok {
			p.byDay, p.assumed = owed.PaidByDay(v.State, inv)
			known[inv.ID] = p
		}
		return p.byDay, p.assumed
	}
	return Books{v, unit, report.BooksOf(&v.State.Acts, unit), paid, v.State.Invoices.ReturnsIn(unit)}
}

func (t Books) basis(days invoice.ReturnDays) report.PaidByDay {
	if days.ByPayment {
		return t.paid
	}
	return nil
}

// Report returns the tax of some days as the books have it now.
func (t Books) Report(days invoice.ReturnDays) report.Tax {
	return t.books.Tax(days.First, days.Last, t.basis(days), view.ZoneOf(t.v.State.People))
}

// Figures returns the sums of [Books.Report].
func (t Books) Figures(days invoice.ReturnDays) invoice.Figures {
	return t.books.TaxFigures(days.First, days.Last, t.basis(days), view.ZoneOf(t.v.State.People))
}

// overlapping returns the earliest return that covers any of the days.
func (t Books) overlapping(days invoice.ReturnDays) (invoice.Return, bool) {
	for _, r := range t.Returns {
		if r.Filed.Days.Overlaps(days) {
			return r, true
		}
	}
	return invoice.Return{}, false
}

// Corrections returns what a return for some days has to correct: how the figures of each earlier return have changed,
// less the corrections that other returns have made. It returns none if any of the days have a return already.
func (t Books) Corrections(days invoice.ReturnDays) (all []invoice.Correction) {
	if _, filed := t.overlapping(days); filed {
		return nil
	}
	made := map[record.ID][]invoice.Figures{}
	for _, r := range t.Returns {
		for _, c := range r.Filed.Corrections {
			made[c.Return] = append(made[c.Return], c.Figures)
		}
	}
	for _, r := range t.Returns {
		if r.Filed.Days.Last >= days.First {
			break
		}
		change := report.Subtract(t.Figures(r.Filed.Days), r.Filed.Figures)
		for _, corrected := range made[r.ID] {
			change = report.Subtract(change, corrected)
		}
		if !isEmpty(change) {
			all = append(all, invoice.Correction{Return: r.ID, Figures: change})
		}
	}
	return all
}

// PaidAfter returns what was paid to the tax office after a return's days, until the next return's ended.
func (t Books) PaidAfter(r invoice.Return) int64 {
	last := bank.Day(bank.MaxDay)
	for _, later := range slices.Backward(t.Returns) {
		if later.Filed.Days.First > r.Filed.Days.Last {
			last = later.Filed.Days.Last
		}
	}
	return t.books.TaxPaid(r.Filed.Days.Last+1, last)
}

// Breaks says what a return for some days would count twice or never, if its days or its basis do not continue those
// of the return before it.
func (t Books) Breaks(days invoice.ReturnDays) (all []*reason.Reason) {
	if filed, ok := t.overlapping(days); ok {
		return t.overlapBreak(days, filed.Filed.Days)
	}
	var before invoice.ReturnDays
	for _, r := range t.Returns {
		if r.Filed.Days.Last < days.First {
			before = r.Filed.Days
		}
	}
	if before.Last == 0 {
		return nil
	}
	gap := days
	gap.First, gap.Last = before.Last+1, days.First-1
	if gap.First <= gap.Last {
		if f := t.Figures(gap); !isEmpty(f) {
			all = append(all, reason.New("tax/gap", gap.First.String(), gap.Last.String(), t.amount(f.Due)))
		}
	}
	if before.ByPayment == days.ByPayment {
		return all
	}
	byInvoice := invoice.ReturnDays{Unit: t.unit, First: 1, Last: before.Last}
	byPayment := byInvoice
	byPayment.ByPayment = true
	switch unpaid := report.Subtract(t.Figures(byInvoice), t.Figures(byPayment)); {
	case isEmpty(unpaid):
	case days.ByPayment:
		all = append(all, reason.New("tax/basis-twice", t.amount(unpaid.Due), before.Last.String()))
	default:
		all = append(all, reason.New("tax/basis-never", t.amount(unpaid.Due), before.Last.String()))
	}
	return all
}

// overlapBreak names the days that a filed return has too, unless no others are left to file.
func (t Books) overlapBreak(days, filed invoice.ReturnDays) []*reason.Reason {
	if _, endsFiled := t.Covering(days.Last); endsFiled && filed.First <= days.First {
		return nil
	}
	both := days
	both.First = max(days.First, filed.First)
	for _, r := range t.Returns {
		if r.Filed.Days.Overlaps(days) {
			both.Last = min(days.Last, r.Filed.Days.Last)
		}
	}
	due := t.amount(t.Figures(both).Due)
	return []*reason.Reason{reason.New("tax/overlap", both.First.String(), both.Last.String(), due)}
}

func (t Books) amount(n int64) reason.Amount { return reason.Amount{N: n, Unit: t.unit} }

func isEmpty(f invoice.Figures) bool { return f.Due == 0 && len(f.Sales)+len(f.Purchases) == 0 }

// UsesPaymentDays reports whether the latest return went by day of payment.
func (t Books) UsesPaymentDays() bool {
	return len(t.Returns) > 0 && t.Returns[len(t.Returns)-1].Filed.Days.ByPayment
}

// Find returns the return that covers a typed day, or whose ID starts with typed.
func (t Books) Find(typed string) (invoice.Return, error) {
	when, err := parse.Day(typed)
	if err != nil {
		return view.FindRow(t.v.State.Invoices.Returns, typed, reason.New("tax/no-return"))
	}
	if r, ok := t.Covering(bank.DayOf(when)); ok {
		return r, nil
	}
	return invoice.Return{}, reason.New("tax/no-return")
}

// Covering returns the return that covers a day.
func (t Books) Covering(day bank.Day) (invoice.Return, bool) {
	return t.overlapping(invoice.ReturnDays{Unit: t.unit, First: day, Last: day})
}

// FindUnit returns the code of a typed unit. The default is that of the first bank account, or else the first unit.
func FindUnit(s *coop.State, typed string) (string, error) {
	if all := accounts.BankAccounts(s); typed == "" && len(all) > 0 {
		typed = all[0].Unit
	}
	unit, err := view.FindUnit(s, cmp.Or(typed, view.Units(s)[0]))
	return unit.Code, err
}
