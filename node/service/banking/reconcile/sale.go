package reconcile

import (
	"slices"
	"strconv"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/sale"
	"coop/node/format/statement"
	"coop/node/service/banking/reconcile/internal/names"
	"coop/node/service/debts"
	"coop/node/view"
)

// bySale is the evidence of a line that has the reference of a sale.
const bySale Evidence = "sale"

// assignSale gives a line to the sale whose reference the user typed or, without a choice, the line has. It reports
// whether there is one. A refund that the rules would reject is left to the user, so that it cannot fail the import.
func (p *planner) assignSale(l *Line, chosen string) bool {
	named, by := l.Line, bySale
	if chosen != "" {
		named, by = statement.Line{Reference: chosen}, ByChoice
	}
	x, ok := view.ReferencedSale(p.State, named)
	if !ok && chosen == "" {
		x, ok = view.ReferencedSale(p.State, p.completeReferences(named))
	}
	guess := !ok && chosen == "" && l.typed.Category == "" // a number has no check digits, and may mean something else
	if guess {
		x, ok = p.numberedSale(l)
	}
	if !ok {
		return false
	}
	l.reference = view.SaleReference(x.Source)
	if by == bySale && (x.Unit != p.Account.Unit || !p.takeRefund(x, l.Key)) {
		return false
	}
	l.Version, l.Evidence, l.purpose = bank.Version{Other: x.Payee}, by, new(debts.SalePurpose(x, l.Key.Magnitude()))
	l.Guess = guess
	return true
}

var saleNumber = lazy.Regexp(`(?i)\bS-(\d+)\b`)

// numberedSale returns the sale whose invoice number a line has, if the line pays exactly its total or its rest.
func (p *planner) numberedSale(l *Line) (sale.Sale, bool) {
	if m := saleNumber().FindStringSubmatch(l.Searchable()); m != nil && l.Key.Amount > 0 {
		n, _ := strconv.ParseInt(m[1], 10, 64) // no sale has a number that is too large
		for x := range p.State.Sales.Of(record.ID{}) {
			if x.Number+1 == n && x.Status == sale.Completed && !x.Own {
				return x, l.Key.Amount == x.Amount || l.Key.Amount == x.Due()
			}
		}
	}
	return sale.Sale{}, false
}

// completeReferences adds to a line the references of sales of which it has only the first [shortestCut] characters.
func (p *planner) completeReferences(l statement.Line) statement.Line {
	if p.State.Sales.Sales.Len() == 0 {
		return l
	}
	for word := range strings.FieldsSeq(strings.ToUpper(names.Spaced(l.Searchable()))) {
		if len(word) != shortestCut || !strings.HasPrefix(word, "RF") {
			continue
		}
		if p.cutSales == nil {
			p.cutSales = map[string]string{}
			for _, x := range p.State.Sales.Sales.All() {
				whole := view.SaleReference(x.Source)
				p.cutSales[whole[:shortestCut]] += " " + whole
			}
		}
		l.Reference += p.cutSales[word]
	}
	return l
}

// salesPaidBy returns the sales whose references a line has. If it pays more than its only sale is due, they include
// that customer's other sales: those of the same cart if they explain the amount, and otherwise all.
func (p *planner) salesPaidBy(l *Line) (all []sale.Sale) {
	x, ok := p.State.Sales.Sales.Get(l.Purpose().Sale)
	if ok && l.Evidence == bySale && !l.Guess && l.Key.Amount > x.Due() {
		cart, all := debts.SalesOfCustomer(p.View, x)
		rest := l.Key.Amount
		for _, x := range cart {
			rest -= max(0, debts.DueForSale(p.State, x))
		}
		if rest == 0 {
			return cart
		}
		return all
	}
	for _, code := range slices.Compact(slices.Sorted(slices.Values(l.References(sale.CodeLen)))) {
		if x, known := p.State.Sales.ByCode(sale.Code(code)); known && l.Evidence == "" {
			all, l.reference = append(all, x), view.SaleReference(x.Source)
		}
	}
	return all
}

// divideAmongSales signs a part for each sale that a new line is for, if it pays exactly what they are due.
func (p *planner) divideAmongSales(l *Line) {
	if p.State.Sales.Sales.Len() == 0 {
		return
	}
	var parts []Line
	for _, x := range p.salesPaidBy(l) {
		if due := debts.DueForSale(p.State, x); x.Unit == p.Account.Unit && due > 0 {
			parts = append(parts, l.part(len(parts), due, x.Payee, debts.SalePurpose(x, due)))
		}
	}
	if p.isDivisible(l) && p.divide(l, parts) {
		l.Evidence, l.Doubt = bySale, reason.New("doubt/several-sales", len(parts))
	}
}

// doubtExcess questions a new line that pays more than its sale is due, as one transfer for two pickup days does.
func (p *planner) doubtExcess(l *Line) {
	if l.Evidence != bySale || l.Status != New || l.Doubt != nil {
		return
	}
	if x, ok := p.State.Sales.Sales.Get(l.Purpose().Sale); ok && x.Due() > 0 && l.Key.Amount > x.Due() {
		l.Doubt = reason.New("doubt/sale-excess", reason.Amount{N: l.Key.Amount - x.Due(), Unit: x.Unit})
	}
}

// takeRefund reports whether the sale has room for the line k, after the file's earlier refunds.
func (p *planner) takeRefund(x sale.Sale, k bank.Key) bool {
	posted := func(l bank.Line) bool { return l.Posted && saleOf(&p.State.Bank, l.Key) == x.ID }
	if k.Amount > 0 || slices.ContainsFunc(p.State.Bank.Alike(k), posted) {
		return true
	}
	p.refunded[x.ID] -= k.Amount
	return p.refunded[x.ID] <= x.Refundable()
}

// saleOf returns the sale that a line names, or that a signer has proposed for it, or zero.
func saleOf(books *bank.State, k bank.Key) record.ID {
	waiting, _ := books.Waiting.Get(k)
	moving, _ := books.Reassigning.Get(k)
	for _, v := range slices.Concat(waiting, moving) {
		if p := books.SignedPurpose(k, v.By); p.ForSale() {
			return p.Sale
		}
	}
	return books.PurposeOf(k).Sale
}

// anonymous returns n with a sale's reference in place of all that the bank wrote.
func (n Note) anonymous(reference string) Note {
	n.Text = reference
	n.Name = ""
	n.Sender = ""
	n.Format = ""
	n.ID = ""
	return n
}

// ForgetCustomers removes the senders and texts of lines that were assigned to a sale after their import. It reports
// whether there were any, and leaves copies of m unchanged.
func (m *Memory) ForgetCustomers(s *coop.State) bool { return m.forgetCustomers(s, 0) }

// ForgetRecentCustomers is like [Memory.ForgetCustomers], for the newest notes only.
func (m *Memory) ForgetRecentCustomers(s *coop.State) bool {
	return m.forgetCustomers(s, max(0, len(m.Notes)-recentNotes))
}

func (m *Memory) forgetCustomers(s *coop.State, first int) (changed bool) {
	for i := first; i < len(m.Notes) && s.Sales.Sales.Len() > 0; i++ {
		n := m.Notes[i]
		if x, ok := s.Sales.Sales.Get(saleOf(&s.Bank, n.Key)); ok && n.Text != view.SaleReference(x.Source) {
			if !changed {
				m.Senders, m.Notes = slices.Clone(m.Senders), slices.Clone(m.Notes)
			}
			m.Senders = slices.DeleteFunc(m.Senders, func(s Sender) bool { return s.Key == n.Sender })
			m.Notes[i], changed = n.anonymous(view.SaleReference(x.Source)), true
		}
	}
	return changed
}
