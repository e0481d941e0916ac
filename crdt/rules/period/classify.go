package period

import (
	"cmp"
	"encoding/binary"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
)

// paymentClass holds the facts about a payment that [Figures] depend on.
type paymentClass struct {
	number ledger.Number
	label  string // for a refund, that of the payment that it refunds
	refund bool
	trade  bool // whether it is between two people, and no decision ordered it
}

// classify returns the class of each entry's payment. It looks up a payment once for both of its entries, and goes
// through the IDs in order, which is several times faster than random access to large tables.
func (e Env) classify(entries []ledger.Entry) []paymentClass {
	type place struct {
		prefix uint64 // of the payment's ID
		index  int
	}
	order := make([]place, len(entries))
	for i := range entries {
		order[i] = place{binary.BigEndian.Uint64(entries[i].Payment[:]), i}
	}
	slices.SortFunc(order, func(a, b place) int { return cmp.Compare(a.prefix, b.prefix) })

	people := map[record.ID]bool{}
	isPerson := func(id record.ID) bool {
		is, known := people[id]
		if !known {
			is = e.People.Members.Has(id)
			people[id] = is
		}
		return is
	}
	classes := make([]paymentClass, len(entries))
	for n, at := range order {
		id := entries[at.index].Payment
		if n > 0 && entries[order[n-1].index].Payment == id {
			classes[at.index] = classes[order[n-1].index]
			continue
		}
		p, _ := e.Ledger.Payments.Get(id)
		c := paymentClass{number: p.Number, label: e.label(id), refund: p.Reverses != record.ID{}}
		c.trade = c.label != LabelAdjustment && c.label != LabelEstate && isPerson(p.To) && isPerson(p.From)
		if c.refund {
			c.label = e.label(p.Reverses)
		}
		classes[at.index] = c
	}
	return classes
}

// receipt returns what one of the payment's entries adds to [Figures.Received].
func (c paymentClass) receipt(entry ledger.Entry) int64 {
	if entry.Change > 0 == c.refund || !c.trade {
		return 0
	}
	return entry.Change
}

// weightOf returns the dividend weight in f that one of the payment's entries counts towards, or nil. Only the
// buyer's side of a purchase or its refund counts.
func (c paymentClass) weightOf(f *Figures, entry ledger.Entry) *int64 {
	label, byBuyer := c.label, entry.Change < 0 != c.refund
	switch {
	case byBuyer && (label == "order/charge" || label == "shelf/take"),
		!byBuyer && (label == "order/refund" || label == "shelf/refund"):
		return &f.Purchases
	case byBuyer && label == "deal/payment":
		return &f.Deals
	}
	return nil
}
