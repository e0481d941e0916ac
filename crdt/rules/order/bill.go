package order

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// LabelInvoice is the label of a payment between an order's fund and its supplier, in either direction, by which
// an invoice differs from what was posted before.
const LabelInvoice = "order/invoice"

// Bill sums up the supplier's invoices for one order, in minor units. The shared charges no longer change
// once the order is over.
type Bill struct {
	_       struct{} `cbor:",toarray"`
	Total   int64    // the sum of the invoices and credit notes; see [Bill.Owed]
	ByValue int64    // charges, or discounts if negative, that baskets share in proportion to their value
	Equally int64    // like ByValue, but shared equally
	Goods   bool     // whether an invoice charges for the order's goods, and not only for crates or the delivery
}

// Owed returns what the supplier is owed for goods that are estimated to cost gross. Only an invoice for the goods
// replaces the estimate. The zero Bill therefore yields gross.
func (b Bill) Owed(gross int64) int64 {
	if b.Goods {
		return b.Total
	}
	return gross + b.Total
}

// Billed is one invoice's part of [Bill.Total].
type Billed struct {
	_      struct{}  `cbor:",toarray"`
	Record record.ID // the record that last stated it
	By     record.ID // that record's author
	Amount int64
}

// billing holds what invoices add to orders.
type billing struct {
	bills  table.Table[record.ID, Bill]     // by order
	billed table.Table[record.ID, []Billed] // by order, the oldest first, while the order is in progress
}

// BillTables is like [State.Tables], for the tables that invoices added.
func (s *State) BillTables() []table.Any { return []table.Any{table.Of(&s.bills), table.Of(&s.billed)} }

// BillOf returns what the invoices say about an order. The result is false if they say nothing.
func (s *State) BillOf(id record.ID) (Bill, bool) { return lookup(s.bills, id) }

// SetBill replaces an order's bill, which consists of parts, because of the record r. If the order is over, it
// posts the difference. On error the caller must restore s and env.
func (s *State) SetBill(env Env, by member.Member, r *record.Record, o Order, b Bill, parts []Billed) error {
	x := act{State: s, Env: env, By: by, Record: r}
	old, _ := s.BillOf(o.ID)
	if o.Status.Final() {
		b.ByValue, b.Equally = old.ByValue, old.Equally
	}
	s.bills.Delete(o.ID)
	if b != (Bill{}) {
		s.bills.Put(o.ID, b)
	}
	if o.Status.Final() {
		d := x.toSupplier(o, LabelInvoice, r.ID, b.Owed(o.Gross))
		return x.Allowances.Revise(x.People, x.Ledger, d, old.Owed(o.Gross), x.collected(o))
	}
	s.billed.Delete(o.ID)
	if len(parts) > 0 {
		s.billed.Put(o.ID, parts)
	}
	return nil
}

// collected returns what members and customers have paid towards an order that is over, less the refunds. Before
// [member.TwoWayCosts], it is at least what the settlement charged.
func (x act) collected(o Order) (sum int64) {
	for t := range x.Tabs(o.ID) {
		sum += t.Paid - t.Refunded
	}
	if x.People.Has(member.TwoWayCosts) {
		return sum + x.stillCovered(o.ID)
	}
	return max(sum, o.Charged)
}

// stillCovered is [State.CoveredByCustomers] less what those customers were refunded since.
func (x act) stillCovered(order record.ID) int64 {
	covered := x.CoveredByCustomers(order)
	if covered == 0 || x.Sales == nil {
		return covered
	}
	return max(0, covered-x.Sales.Refunded(order))
}

func (x act) toSupplier(o Order, label string, party record.ID, amount int64) ledger.Derived {
	return x.payment(o, ledger.Derived{Label: label, Party: party, From: o.Fund, To: o.Supplier, Amount: amount})
}

// paySupplier posts what the supplier is owed for an order that is being settled or cancelled. The goods are
// estimated to cost gross, and the members have just paid collected. For a cancelled order both are 0.
func (x act) paySupplier(o Order, gross, collected int64) error {
	if o.Supplier == (record.ID{}) {
		return nil
	}
	bill, _ := x.BillOf(o.ID)
	own := x.toSupplier(o, LabelSupplier, o.Supplier, bill.Owed(gross))
	others := x.takeOthersExcess(o, own.Amount-gross)
	if own.Amount < 0 {
		own.Label = LabelInvoice
		return x.Allowances.Revise(x.People, x.Ledger, own, 0, collected)
	}
	for _, d := range others {
		own.Amount -= d.Amount
	}
	if err := x.Allowances.Spend(x.People, x.Ledger, own, collected); err != nil {
		return err
	}
	collected -= own.Amount
	for _, d := range others {
		if err := x.Allowances.SpendWith(x.People, x.Ledger, d, max(0, collected), x.By.ID); err != nil {
			return err
		}
		collected -= d.Amount
	}
	return nil
}

// takeOthersExcess assigns the amount by which an order's invoices exceed its estimate to those invoices, the
// latest first. It returns the payments for the ones that other buyers entered, so that nobody's invoice uses up
// the allowance of whoever settles.
func (x act) takeOthersExcess(o Order, excess int64) (others []ledger.Derived) {
	parts, ok := lookup(x.billed, o.ID)
	if ok {
		x.billed.Delete(o.ID)
	}
	for _, part := range slices.Backward(parts) {
		d := x.toSupplier(o, LabelInvoice, part.Record, max(0, min(excess, part.Amount)))
		excess -= d.Amount
		if d.By = part.By; d.Amount > 0 && d.By != x.By.ID {
			others = append(others, d)
		}
	}
	return others
}
