package booksapi

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/internal/parse"
	"coop/node/format/sheet"
	"coop/node/report"
	"coop/node/service/tax"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/words"
)

// Waiting sums up one kind of thing that a report leaves out, because it waits for a signature or a confirmation. It
// has an amount for each of the report's figures that would change.
type Waiting struct {
	// bank, entry, correction, invoice, cost, claim, pay, slip, payment, owed or unconfirmed
	Kind     string         `json:"kind"`
	Count    int            `json:"count"`
	Unit     string         `json:"unit"`
	Income   string         `json:"income,omitempty"`
	Spending string         `json:"spending,omitempty"`
	Money    string         `json:"money,omitempty"`    // in bank accounts and cash boxes
	Tax      string         `json:"tax,omitempty"`      // the total of a tax report
	TaxPaid  string         `json:"tax_paid,omitempty"` // to the tax office
	What     *api.Localized `json:"what"`               // says all of this in words
}

// A waitingFilter returns how w would change the figures of one report, and whether it concerns that report at all.
type waitingFilter func(w report.Waiting) (report.Change, bool)

// listWaiting returns what a report leaves out. Every report takes it from here.
func listWaiting(pr *api.Presenter, unit string, filter waitingFilter) (all []Waiting) {
	counts := map[report.WaitingKind]int{}
	changes := map[report.WaitingKind]report.Change{}
	for _, w := range report.WaitingIn(pr.State, unit) {
		if change, concerns := filter(w); concerns {
			counts[w.Kind]++
			changes[w.Kind] = changes[w.Kind].Plus(change)
		}
	}
	for _, kind := range report.WaitingKinds() {
		if counts[kind] > 0 {
			all = append(all, presentWaiting(pr, unit, kind, counts[kind], changes[kind]))
		}
	}
	return all
}

func presentWaiting(pr *api.Presenter, unit string, kind report.WaitingKind, count int, c report.Change) Waiting {
	var changes []*reason.Reason
	in := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: unit} }
	figure := func(n int64, said *reason.Reason) string {
		if n == 0 {
			return ""
		}
		changes = append(changes, said)
		return pr.FormatAmount(n, unit)
	}
	out := Waiting{Kind: string(kind), Count: count, Unit: unit}
	out.Income = figure(c.Income, reason.New("waiting/income", in(c.Income)))
	out.Spending = figure(c.Spending, reason.New("waiting/spending", in(c.Spending)))
	out.Money = figure(c.Money, reason.New("waiting/money", in(c.Money)))
	out.Tax = figure(c.Tax, reason.New("waiting/tax", in(c.Tax)))
	out.TaxPaid = figure(c.TaxPaid, reason.New("waiting/tax-paid", in(c.TaxPaid)))
	if changes == nil {
		out.What = pr.Localize(reason.New("waiting/left-out", nameWaiting(kind, count)))
	} else {
		out.What = pr.Localize(reason.New("waiting/would-change", nameWaiting(kind, count), changes))
	}
	return out
}

func nameWaiting(kind report.WaitingKind, count int) *reason.Reason {
	return map[report.WaitingKind]*reason.Reason{
		report.WaitingLine:        reason.New("waiting/bank", count),
		report.WaitingEntry:       reason.New("waiting/entry", count),
		report.WaitingCorrection:  reason.New("waiting/correction", count),
		report.WaitingInvoice:     reason.New("waiting/invoice", count),
		report.WaitingCost:        reason.New("waiting/cost", count),
		report.WaitingClaim:       reason.New("waiting/claim", count),
		report.WaitingPay:         reason.New("waiting/pay", count),
		report.WaitingSlip:        reason.New("waiting/slip", count),
		report.WaitingPayment:     reason.New("waiting/payment", count),
		report.WaitingOwed:        reason.New("waiting/owed", count),
		report.WaitingUnconfirmed: reason.New("waiting/unconfirmed", count),
	}[kind]
}

// forAccounts is the filter for the accounts of some days. What comes before them changes only the balance sheet.
func forAccounts(first, last bank.Day) waitingFilter {
	return func(w report.Waiting) (report.Change, bool) {
		c := report.Change{Money: w.Change.Money}
		if w.Counts >= first {
			c.Income = w.Change.Income
			c.Spending = w.Change.Spending
		}
		return c, w.Counts <= last
	}
}

// forProvisional is like [forAccounts] for figures that already count what is not confirmed.
func forProvisional(first, last bank.Day) waitingFilter {
	return func(w report.Waiting) (report.Change, bool) {
		c, concerns := forAccounts(first, last)(w)
		return c, concerns && w.Kind != report.WaitingUnconfirmed
	}
}

// waitingInLedger returns what the accounts of all units lack today.
func waitingInLedger(pr *api.Presenter) (all []Waiting) {
	for _, unit := range view.Units(pr.State) {
		all = append(all, listWaiting(pr, unit, forProvisional(0, bank.MaxDay))...)
	}
	return all
}

// forPeople is the filter for what people received and paid in some days.
func forPeople(first, last bank.Day) waitingFilter {
	return func(w report.Waiting) (report.Change, bool) {
		return report.Change{}, w.Personal && first <= w.Day && w.Day <= last
	}
}

// forTax is the filter for a tax report, which already counts what is not confirmed. It includes what would correct
// an earlier return.
func forTax(books tax.Books, days invoice.ReturnDays) waitingFilter {
	return func(w report.Waiting) (report.Change, bool) {
		c := report.Change{Tax: w.Change.Tax, TaxPaid: w.Change.TaxPaid}
		if days.ByPayment && w.Kind == report.WaitingInvoice {
			c.Tax = 0
		}
		switch {
		case !w.MayBeTax && !(days.ByPayment && w.PaysDebt):
			return c, false
		case w.Day < days.First:
			return report.Change{Tax: c.Tax}, c.Tax != 0 && books.WouldCorrect(days, w.Day)
		case w.Day > days.Last:
			return report.Change{TaxPaid: c.TaxPaid}, c.TaxPaid != 0 && books.LacksPayment(days)
		}
		return c, true
	}
}

// dayBounds converts the days of a response, where "" is an open end.
func dayBounds(first, last string) (bank.Day, bank.Day) {
	read := func(day string) bank.Day {
		t, err := parse.Day(day)
		if err != nil {
			return 0
		}
		return bank.DayOf(t)
	}
	return read(first), cmp.Or(read(last), bank.MaxDay)
}

// waitingOfKind returns the row of one kind, or a zero one.
func waitingOfKind(all []Waiting, kind report.WaitingKind) Waiting {
	if i := slices.IndexFunc(all, func(w Waiting) bool { return w.Kind == string(kind) }); i >= 0 {
		return all[i]
	}
	return Waiting{}
}

// waitingNotes returns a sentence for each row.
func waitingNotes(all []Waiting) (notes []string) {
	for _, w := range all {
		notes = append(notes, words.Capitalize(w.What.Text))
	}
	return notes
}

// addWaitingRows adds what the figures of a table leave out below them. The rows are as wide as its header, which a
// CSV file requires.
func addWaitingRows(tab *sheet.Tab, all []Waiting) {
	for _, note := range waitingNotes(all) {
		row := make([]sheet.Cell, max(1, len(tab.Header)))
		copy(row, sheet.Texts(note))
		tab.Rows = append(tab.Rows, row)
	}
}
