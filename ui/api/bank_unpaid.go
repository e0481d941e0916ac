package api

import (
	"slices"

	"coop/crdt/bank"
	"coop/crdt/invoice"
	"coop/crdt/ledger"
	"coop/crdt/record"
	"coop/node/desk"
)

type (
	// UnpaidA lists what is waiting for a bank or cash entry, oldest first.
	UnpaidA struct {
		Unpaid []Unpaid `json:"unpaid"`
	}

	// Unpaid is something that a bank or cash entry can pay.
	Unpaid struct {
		ID   record.ID `json:"id"`   // give it as the entry's counter-account
		Kind string    `json:"kind"` // invoice, order, claim, sale, payout, transfer or balance
		What *Said     `json:"what"`
		Who  Who       `json:"who"`           // the counter-account
		Day  string    `json:"day,omitempty"` // YYYY-MM-DD
		Due  string    `json:"due"`           // what is left, with the sign of the entry: negative if the co-op pays
		Unit string    `json:"unit"`

		MaybePaid []PossiblePayment `json:"maybe_paid,omitempty"`
	}

	// PossiblePayment is a booked entry that may have paid a debt before that was entered. To join them, correct the
	// entry with the debt's ID as its counter-account.
	PossiblePayment struct {
		BookEntry
		Debt    record.ID `json:"debt"`
		MayJoin bool      `json:"may_join"` // whether the user may start that correction
	}

	// Settlement says how much of an invoice or a claim has passed through the bank or a cash box.
	Settlement struct {
		Status    string            `json:"status"` // unpaid, partial or paid
		Due       string            `json:"due"`    // what is left, without a sign
		MaybePaid []PossiblePayment `json:"maybe_paid,omitempty"`
	}
)

func listUnpaid(v *View, _ Nothing) (UnpaidA, error) {
	return UnpaidA{convertAll(desk.AllUnpaid(v.State), func(u desk.Unpaid) Unpaid {
		out := v.unpaid(u)
		out.MaybePaid = v.possiblePayments(u)
		return out
	})}, nil
}

// UnpaidChoices is like [UnpaidR], without the possible payments.
func (v *View) UnpaidChoices() []Unpaid { return convertAll(desk.AllUnpaid(v.State), v.unpaid) }

func (v *View) unpaid(u desk.Unpaid) Unpaid {
	out := Unpaid{ID: u.ID, Kind: u.Kind, What: v.localize(u.What), Who: v.who(u.Party), Due: v.amount(u.Left, u.Unit),
		Unit: u.Unit}
	if u.Day != 0 {
		out.Day = u.Day.String()
	}
	return out
}

func (v *View) possiblePayments(u desk.Unpaid) (all []PossiblePayment) {
	if !v.Sees(v.State.People.Coop) {
		return nil
	}
	for _, k := range desk.MaybePaid(v.State, &v.owed, u) {
		mayJoin := bank.SignersOf(v.State.People).IsTreasurer(v.Me.ID)
		all = append(all, PossiblePayment{bookEntry(v, v.State.Bank.PaymentOf(k)), u.ID, mayJoin})
	}
	return all
}

// settlement describes a debt u of which all but Left is filled in. It consists of the causes in its party's account.
// It returns nil in a currency without a bank account or cash box.
func (v *View) settlement(u desk.Unpaid, causes ...record.ID) *Settlement {
	if !v.State.Bank.Holds(v.State.Ledger, u.Unit) {
		return nil
	}
	for _, o := range v.owed.In(v.State, ledger.AccountKey{Unit: u.Unit, Owner: u.Party}) {
		if slices.Contains(causes, o.Cause) {
			u.Left -= o.Left
		}
	}
	u.Left = min(max(u.Left, min(u.Total, 0)), max(u.Total, 0))
	out := &Settlement{Status: "paid", Due: v.amount(max(u.Left, -u.Left), u.Unit)}
	if u.Left == 0 {
		return out
	}
	if out.Status, out.MaybePaid = "partial", v.possiblePayments(u); u.Left == u.Total {
		out.Status = "unpaid"
	}
	return out
}

// invoiceSettlement returns nil for an invoice that is withdrawn, replaced or only a preview.
func (v *View) invoiceSettlement(in invoice.Invoice) *Settlement {
	if current, _ := v.State.Invoices.Invoices.Get(in.ID); in.Withdrawn || current.Record != in.Record {
		return nil
	}
	causes := []record.ID{in.ID}
	for _, p := range in.Parts {
		causes = append(causes, p.Order)
	}
	u := desk.Unpaid{Kind: "invoice", ID: in.ID, Party: in.Supplier, Day: in.Day, Unit: in.Unit, Total: -in.Owed()}
	return v.settlement(u, causes...)
}
