package booksapi

import (
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/ui/api"
)

type (
	// InvoiceSummary compares what the members pay for an order with what its supplier gets. For an order in progress,
	// it shows what settling would yield.
	InvoiceSummary struct {
		Order    record.ID `json:"order"`
		Title    string    `json:"title"`
		Status   string    `json:"status"` // the order's
		Unit     string    `json:"unit"`
		Fund     api.Who   `json:"fund"`
		Supplier *api.Who  `json:"supplier,omitempty"`

		MembersPay   string            `json:"members_pay"` // less refunds
		SupplierGets string            `json:"supplier_gets"`
		Estimate     string            `json:"estimate"`   // the delivered goods with tax
		Invoiced     bool              `json:"invoiced"`   // whether an invoice has replaced the estimate
		Difference   string            `json:"difference"` // what the fund keeps; negative if it bears a loss
		Causes       []DifferenceCause `json:"causes"`     // those that are not zero; they add up to difference

		// Held says that a part of supplier_gets is not booked, or would not be if the user settled the order now.
		Held     *api.Localized `json:"held,omitempty"`
		MayEnter bool           `json:"may_enter"` // whether the user can enter an invoice for the order
	}

	// DifferenceCause is one reason why the members pay more or less than the supplier gets.
	DifferenceCause struct {
		// markup, rounding, surplus, limits, owed, waived, corrections, deposits, shelf, delivery, credits, cancelled,
		// customers, own or unexplained
		Cause  string `json:"cause"`
		Amount string `json:"amount"` // positive if the fund gains by it
	}
)

func getInvoiceSummary(pr *api.Presenter, q api.IDRequest) (InvoiceSummary, error) {
	o, err := orders.FindOrder(pr.State, q.ID)
	if err != nil {
		return InvoiceSummary{}, err
	}
	return PresentInvoiceSummary(pr, o.ID), nil
}

// PresentInvoiceSummary returns the summary of an order that exists, under any rules. A page shows it with
//
//	{{template "invoice-summary" ($.With .Summary)}}
func PresentInvoiceSummary(pr *api.Presenter, id record.ID) InvoiceSummary {
	return invoiceSummary(pr, pr.Coop.Trial(pr.Device), id)
}

// invoiceSummary summarizes an order in the state of a trial. It may then settle the order in that trial, to see
// what would be held back.
func invoiceSummary(pr *api.Presenter, trial *coop.Trial, id record.ID) InvoiceSummary {
	acts, buyer := trial.Acts(), pr.State.People.MayBuy(pr.Me)
	o, _ := acts.Orders.Orders.Get(id)
	s := orders.SummarizeOrder(acts, o)
	out := InvoiceSummary{
		Order: id, Title: o.Title, Status: o.Status.String(), Unit: o.Unit, Fund: pr.Who(o.Fund),
		MembersPay: pr.FormatAmount(s.Members, o.Unit), SupplierGets: pr.FormatAmount(s.Supplier, o.Unit),
		Estimate: pr.FormatAmount(s.Estimate, o.Unit), Invoiced: s.Invoiced,
		Difference: pr.FormatAmount(s.Members-s.Supplier, o.Unit), Causes: differenceCauses(pr, s, o.Unit),
		MayEnter: buyer && invoice.CheckOrder(o) == nil,
	}
	out.Supplier = pr.OptionalWho(o.Supplier)
	if o.Status == order.Delivered && out.MayEnter {
		settlement := record.MarshalFields(acts.Orders.Allocate(o).Settlement(o))
		if trial.Apply(trial.NextID(), order.KindSettle, settlement) != nil {
			return out // the user finds out why when they settle
		}
	}
	out.Held = pr.Localize(orders.HeldFromSupplier(acts, o))
	return out
}

func differenceCauses(pr *api.Presenter, s orders.OrderSummary, unit string) []DifferenceCause {
	all := []DifferenceCause{}
	for _, c := range []struct {
		cause  string
		amount int64
	}{
		{"markup", s.Markup}, {"rounding", s.Rounding}, {"surplus", s.Surplus}, {"limits", s.Limits}, {"owed", s.Owed},
		{"customers", s.Customers}, {"own", s.Own},
		{"waived", s.Waived}, {"corrections", s.Corrections}, {"deposits", s.Deposits}, {"shelf", s.Shelf},
		{"delivery", s.Delivery}, {"credits", s.Credits}, {"cancelled", s.Cancelled}, {"unexplained", s.Unexplained},
	} {
		if c.amount != 0 {
			all = append(all, DifferenceCause{c.cause, pr.FormatAmount(c.amount, unit)})
		}
	}
	return all
}
