package sale

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
)

// Till implements [bank.Till] and [order.Sales].
type Till struct {
	State *State
	Env   Env
}

// Refundable returns the most that a line can refund. A member's account is debited only by what the member agreed
// to give back, by cancelling or by lowering the amount, or by what the customer paid too much.
func (x Sale) Refundable() int64 {
	if x.Own {
		return max(0, -x.Due())
	}
	return x.Paid
}

// Check implements [bank.Till].
func (t Till) Check(sale, other record.ID, amount reason.Amount) error {
	switch x, ok := t.State.Sales.Get(sale); {
	case !ok:
		return reason.New("sale/none", sale.Short())
	case other != x.Payee || amount.Unit != x.Unit:
		return reason.New("sale/other-account", x.Payee, x.Unit)
	case -amount.N > x.Refundable():
		return reason.New("sale/refund", reason.Amount{N: x.Refundable(), Unit: x.Unit})
	}
	return nil
}

// Levies implements [bank.Till]. Each levy is rounded as a running total, so that a full refund returns all of it.
func (t Till) Levies(sale record.ID, amount int64) (all []ledger.Charge) {
	x, _ := t.State.Sales.Get(sale)
	for _, l := range x.Levies {
		if n := l.Of(x.Paid+amount) - l.Of(x.Paid); n != 0 {
			all = append(all, ledger.Charge{Levy: l.Name, To: l.To, Amount: n})
		}
	}
	return all
}

// Count implements [bank.Till].
func (t Till) Count(sale record.ID, k bank.Key, sign int64) error {
	x, _ := t.State.Sales.Get(sale)
	switch x.Paid += sign * k.Amount; {
	case x.Paid < 0:
		return reason.New("sale/refunded")
	case x.Paid > ledger.MaxAmount:
		return reason.New("amount/out-of-range", x.Paid, 0, int64(ledger.MaxAmount))
	}
	link := table.Link{Under: sale, Rank: int64(k.Day), ID: k.Payment()}
	t.State.paid.Delete(link)
	if sign > 0 {
		t.State.paid.Put(link, k)
	}
	t.State.put(t.Env, x)
	return nil
}
