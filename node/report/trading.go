package report

import (
	"math"
	"slices"
	"time"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/rules/period"
	"coop/crdt/rules/shelf"
	"coop/node/outside"
)

// Trader has the totals of one person's statement, and says whether they traded. Imported balances are in Opening.
// What was both paid and refunded in those days is in neither In nor Out.
type Trader struct {
	Person                    record.ID
	Opening, In, Out, Closing int64

	Traded    bool     // whether they traded in those days
	LastTrade bank.Day // the last day on which they traded until the end of them, or 0
}

// Traders returns a row for everyone who can trade, and for any former member with a payment in the days.
// Unless a person has had a refund, it reads their payments only back to their last trade.
func Traders(a *coop.Acts, unit string, d Days) (all []Trader) {
	imports, irregular := importsIn(a, unit), corrected(a, unit)
	returnOf := outside.FindReturns(a).Of
	for id := range returnOf {
		p, _ := a.Ledger.Payments.Get(id)
		irregular[p.From], irregular[p.To] = true, true
	}
	for id := range a.People.Members.All() {
		x := d.sum(a.Ledger, account{AccountKey: ledger.AccountKey{Unit: unit, Owner: id}})
		if x.count() == 0 && ledger.CheckPerson(a.People, id) != nil {
			continue
		}
		x = x.withoutImported(a.Ledger, imports[id])
		if irregular[id] {
			x.spent -= x.undone(a, returnOf)
		}
		t := Trader{Person: id, Opening: x.opening + x.brought, Out: x.spent, Closing: x.closing}
		t.In = t.Closing - t.Opening + t.Out
		if at, ok := d.lastTrade(a, x.AccountKey); ok {
			t.Traded, t.LastTrade = at >= d.From, bank.DayOf(time.UnixMilli(at).In(d.Zone))
		}
		all = append(all, t)
	}
	return all
}

// lastTrade returns the time of an account's last trade before the end of the days.
func (d Days) lastTrade(a *coop.Acts, k ledger.AccountKey) (last int64, ok bool) {
	l := a.Ledger
	last = math.MinInt64
	mayBeLater := func(e ledger.Span) bool {
		e = e.ByDay(d.Zone)
		return e.Latest > last && e.Earliest < d.Until
	}
	for e := range l.Spans(k, true, mayBeLater) {
		if mayBeLater(e) && isTrade(a, l.PaymentAt(k, e.First)) {
			last, ok = e.ByDay(d.Zone).Latest, true
		}
	}
	return last, ok
}

// tradeLabels are the labels of the payments that people choose to make, unlike dues or imported balances.
var tradeLabels = []string{deal.PaymentLabel, fund.LabelLeg, order.LabelCharge, shelf.TakeLabel}

// isTrade reports whether a payment is plain or has such a label, and is neither a refund nor wholly undone.
// A gift or a plain payment to the co-op is none. A claim for time is one, unless someone else claimed it for them from
// a fund. So is a decided payment between two people that corrects no other.
func isTrade(a *coop.Acts, p ledger.Payment) bool {
	if p.Reverses != (record.ID{}) || unrefunded(a.Ledger, p) <= correctedPart(a, p) {
		return false
	}
	switch label, _ := a.Ledger.Labels.Get(p.ID); label {
	case "":
		return !a.Ledger.IsFund(a.People, p.To) && !isGift(a, p)
	case fund.LabelExpense:
		booking, _ := a.Bank.Bookings.Get(p.ID)
		claim, _ := a.Funds.Claims.Get(p.For)
		isGrant := claim.By != claim.Payee && claim.Fund != a.People.Coop
		return amount.IsHour(p.Unit) && !isGrant && booking.ReversedBy == record.ID{}
	case period.LabelAdjustment:
		target, _ := a.Books.Corrections.Get(p.ID)
		was, corrects := a.Ledger.Payments.Get(target)
		return a.People.Members.Has(p.From) && a.People.Members.Has(p.To) && !isGift(a, p) &&
			(!corrects || was.Status != ledger.StatusAccepted)
	default:
		return slices.Contains(tradeLabels, label)
	}
}
