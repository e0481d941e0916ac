package reconcile

import (
	"slices"
	"strings"
	"unicode"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/node/format/statement"
	"coop/node/service/banking/reconcile/internal/names"
	"coop/node/service/debts"
)

// maxNumberWords is how many words of a line an invoice number can span.
const maxNumberWords = 4

// enteredInvoice is an invoice or a credit note that a buyer or a treasurer entered.
type enteredInvoice struct {
	id       record.ID
	number   string // see plainNumber
	total    int64  // negative if the co-op is owed it
	unposted int64  // the part of total that is for orders in progress
}

func plainNumber(s string) string { return strings.ReplaceAll(names.Spaced(s), " ", "") }

// enteredInvoices returns a supplier's latest invoices, newest first.
func (m *Matcher) enteredInvoices(supplier record.ID) (all []enteredInvoice) {
	for v := range m.state.Invoices.From(supplier) {
		if m.isGone(v) || v.Unit != m.unit || m.state.Invoices.DebtOf(v.ID) != v.ID {
			continue
		}
		entered := enteredInvoice{v.ID, plainNumber(v.Number), debts.OwedAfterCredits(m.state, v), m.unposted(v)}
		if all = append(all, entered); len(all) == maxInvoices {
			break
		}
	}
	return all
}

// isGone reports whether v is withdrawn, with any approval that this needs.
func (m *Matcher) isGone(v invoice.Invoice) bool {
	return v.Withdrawn && debts.HeldWithdrawal(m.state, v) == nil
}

func (m *Matcher) unposted(v invoice.Invoice) (sum int64) {
	for _, p := range v.Parts {
		if o, _ := m.state.Orders.Orders.Get(p.Order); !o.Status.Final() {
			sum += p.Amounts.Total
		}
	}
	return sum
}

// unpaidSums returns the totals of consecutive invoices among those that seem unpaid. Those are the latest ones, as
// far back as they are needed to explain what the supplier is owed.
func (m *Matcher) unpaidSums(supplier record.ID, entered []enteredInvoice) (sums []int64) {
	owed := debts.OwedTo(m.state, m.unit, supplier)
	for _, v := range entered {
		owed += v.unposted
	}
	for oldest, explained := 0, int64(0); oldest < len(entered) && explained < owed; oldest++ {
		explained += entered[oldest].total
		var sum int64
		for _, v := range slices.Backward(entered[:oldest+1]) {
			if sum += v.total; sum > 0 && sum <= owed {
				sums = append(sums, sum)
			}
		}
	}
	return sums
}

// numbersIn returns everything in a line that could be an invoice number.
func numbersIn(l statement.Line) map[string]bool {
	words, numbers := strings.Fields(names.Spaced(l.Text+" "+l.Reference)), map[string]bool{}
	for i := range words {
		for n := 1; n <= min(maxNumberWords, len(words)-i); n++ {
			numbers[strings.Join(words[i:i+n], "")] = true
		}
	}
	return numbers
}

// cited returns the only supplier whose invoices and credit notes a line names by number, if they add up to its
// amount, now or on its day. A payment that comes back must also have the name.
func (m *Matcher) cited(l statement.Line, amount int64) (supplier, bool) {
	if len(m.suppliers) == 0 {
		return supplier{}, false
	}
	numbers := numbersIn(l)
	var found []supplier
	for _, s := range m.suppliers {
		if m.state.Ledger.IsJobAccount(s.id) { // see [Matcher.citedJob]
			continue
		}
		var sum, later int64
		for _, v := range s.entered {
			if numbers[v.number] {
				sum, later = sum+v.total, later+debts.CreditedAfter(m.state, v.id, bank.DayOf(l.Day))
			}
		}
		if (later != 0 && sum-later == -amount) ||
			(sum != 0 && (sum == -amount || (sum == amount && m.fitOf(s.id, l.Name+" "+l.Text) >= names.Shared))) {
			found = append(found, s)
		}
	}
	if len(found) != 1 {
		return supplier{}, false
	}
	return found[0], true
}

// invoiceWords say that the number after them is an invoice's.
var invoiceWords = strings.Fields("invoice invoices inv rechnung rechnungs rechnungen rg factura fra facture fattura " +
	"factuur")

// identifies reports whether a line that cites invoices of s has more than their digits to show that it is about s.
// Digits alone may be a time of day, a date or one of the bank's codes.
func (m *Matcher) identifies(l statement.Line, s supplier) bool {
	if m.fitOf(s.id, l.Name) >= names.Shared || m.fitOf(s.id, l.Text) >= names.Partial {
		return true
	}
	numbers := numbersIn(l)
	return slices.ContainsFunc(s.entered, func(v enteredInvoice) bool {
		precedes := func(word string) bool {
			return numbers[word+v.number] || numbers[word+"no"+v.number] || numbers[word+"nr"+v.number]
		}
		hasLetters := strings.ContainsFunc(v.number, unicode.IsLetter)
		return numbers[v.number] && (hasLetters || slices.ContainsFunc(invoiceWords, precedes))
	})
}

// isSettledBy reports whether a line's amount is the unpaid balance of s, or one invoice that fits into it.
func (s supplier) isSettledBy(amount int64) bool {
	if -amount < min(s.owed, 0) || -amount > max(s.owed, 0) {
		return false
	}
	hasAmount := func(v enteredInvoice) bool { return v.total == -amount }
	return s.owed == -amount || slices.ContainsFunc(s.entered, hasAmount)
}

// paysInvoice reports whether a line has the amount of an unpaid invoice of its counter-account, and either the
// invoice's number or exactly the party's name.
func (m *Matcher) paysInvoice(l *Line) bool {
	s, ok := m.supplier(l.Other)
	if !ok || !s.isSettledBy(l.Key.Amount) {
		return false
	}
	cited, _ := m.cited(l.Line, l.Key.Amount)
	return (cited.id == s.id && m.identifies(l.Line, s)) || m.fitOf(s.id, l.Name) == names.Same
}

// citedInPart returns the only customer in debt whose invoice number a line has. It may pay up to a tenth too much.
func (m *Matcher) citedInPart(l statement.Line, amount int64) (id record.ID, ok bool) {
	numbers, found := numbersIn(l), 0
	cites := func(v enteredInvoice) bool { return len(v.number) >= minLoneNumber && numbers[v.number] }
	for _, s := range m.suppliers {
		fits := 0 < amount && amount <= -s.owed-s.owed/10 && !m.state.Ledger.IsJobAccount(s.id)
		if fits && slices.ContainsFunc(s.entered, cites) {
			id, found = s.id, found+1
		}
	}
	return id, found == 1
}
