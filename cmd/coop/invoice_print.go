package main

import (
	"fmt"
	"strings"

	"coop/ui/api"
)

func printInvoices(t *terminal, out api.InvoicesA) {
	var rows [][]string
	for _, in := range out.Invoices {
		var titles []string
		for _, p := range in.Orders {
			titles = append(titles, line(p.Title))
		}
		if description := in.Attached.Text(); description != "" {
			titles = append(titles, line(description))
		}
		kind := "received"
		if in.Issued {
			kind = "issued"
		}
		rows = append(rows, []string{
			t.id(in.ID.String()), in.Day, line(in.Supplier.Name), line(in.Number), t.number(in.Total), t.unit(in.Unit),
			t.cell(in.Status), strings.Join(titles, ", "), t.cell(kind),
		})
	}
	if len(rows) == 0 {
		t.note("No invoices.")
	} else {
		t.printTable([]string{"ID", "DATE", "SUPPLIER", "NUMBER", "AMOUNT", "CURRENCY", "STATUS", "FOR", "TYPE"}, rows)
	}
	for _, b := range out.Unpaid {
		printPartyBalance(t, b)
	}
}

func printPartyBalance(t *terminal, b api.PartyBalance) {
	if amount, negative := strings.CutPrefix(b.Amount.Amount, "-"); negative {
		t.note("%s owes the co-op %s", line(b.Who.Name), t.sum(amount, b.Unit))
	} else {
		t.note("the co-op owes %s %s", line(b.Who.Name), t.sum(amount, b.Unit))
	}
}

// printInvoiceBalance says what is owed and held back, if an invoice has no order.
func printInvoiceBalance(t *terminal, in api.InvoiceA) {
	if in.Balance != nil {
		printPartyBalance(t, *in.Balance)
		t.warn(in.Held)
	}
}

func printInvoice(t *terminal, in api.InvoiceA) {
	sum := func(n, how string) string {
		switch {
		case strings.Trim(n, "0.") == "":
			return ""
		case how == "value":
			return t.tr("%s, shared by value", t.sum(n, in.Unit))
		case how == "equally":
			return t.tr("%s, shared equally", t.sum(n, in.Unit))
		}
		return t.sum(n, in.Unit)
	}
	fmt.Fprintln(t.out, line(strings.TrimSpace(in.Supplier.Name+" "+in.Number)))
	t.printFields(
		t.tr("date"), in.Day, t.tr("total"), t.sum(in.Total, in.Unit), t.tr("goods"), sum(in.Goods, ""),
		t.tr("delivery"), sum(in.Delivery, in.DeliverySharing), t.tr("discount"), sum(in.Discount, in.DiscountSharing),
		t.tr("deposits"), sum(in.Deposits, ""), t.tr("credited"), sum(in.Returned, ""),
		t.tr("shelf"), sum(in.Shelf, ""), t.tr("note"), in.Note,
		t.tr("photos"), describePhotos(t, api.Listing{Photos: in.Photos}),
		t.tr("description"), in.Attached.Text(), t.tr("attachments"), describeAttached(t, in.Attached),
	)
	if in.Category != nil {
		t.printFields(t.tr("category"), in.Category.Title.Text)
	}
	if in.Fund != nil {
		t.printFields(t.tr("fund"), t.accountName(*in.Fund))
	}
	for _, v := range append([]api.Invoice{in.Invoice}, in.Earlier...) {
		what := fmt.Sprintf("%s, %s, %s", t.when(v.Time), v.By.Name, t.sum(v.Total, v.Unit))
		t.printFields(t.cell(v.Status), t.withPending(what, v.Minuted))
	}
	printInvoiceBalance(t, in)
	for _, s := range in.Summaries {
		fmt.Fprintln(t.out)
		printInvoiceSummary(t, s)
	}
}

func printInvoiceSummary(t *terminal, s api.InvoiceSummary) {
	supplier := t.sum(s.SupplierGets, s.Unit)
	if !s.Invoiced {
		supplier = t.tr("%s (estimated)", supplier)
	}
	fmt.Fprintln(t.out, line(s.Title))
	t.printFields(t.tr("members"), t.sum(s.MembersPay, s.Unit), t.tr("supplier"), supplier,
		t.tr("difference"), t.sum(s.Difference, s.Unit))
	for _, c := range s.Causes {
		fmt.Fprintf(t.out, "    %s: %s\n", describeCause(t, c.Cause), t.sum(c.Amount, s.Unit))
	}
	t.warn(s.Held)
}

// describeCause words the cause of an [api.DifferenceCause].
func describeCause(t *terminal, cause string) string {
	return map[string]string{
		"markup": t.tr("markup"), "rounding": t.tr("rounding"), "surplus": t.tr("surplus goods"),
		"limits": t.tr("prices above members' limits"), "owed": t.tr("still owed by members"),
		"waived": t.tr("waived amounts"), "corrections": t.tr("later charges and refunds"),
		"deposits": t.tr("crates and deposits"), "shelf": t.tr("goods for the shelf"),
		"delivery": t.tr("delivery charge and discount, not shared"), "credits": t.tr("credit notes for goods"),
		"cancelled": t.tr("invoiced, although the order was cancelled"), "unexplained": t.tr("unexplained"),
	}[cause]
}

// invoiceWords are the [screenWords] for invoices.
var invoiceWords = wordTable{
	"issued":  msg("issued"),
	"entered": msg("recorded"), // the translation of "entered" is about a draw
}
