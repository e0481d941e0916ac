package books

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/ordersapi"
)

func printInvoiceDrafts(t *cli.Terminal, out ordersapi.InvoiceDraftsResponse) {
	var rows [][]string
	for _, d := range out.Drafts {
		rows = append(rows, []string{
			t.ID(d.Client.ID.String()), cli.Line(d.Client.Name), d.From, d.Until, t.Number(d.Total), t.Unit(d.Unit),
			cmp.Or(d.Problem, &api.Localized{}).Text,
		})
	}
	if len(rows) == 0 {
		t.Note("There is nothing to bill up to %s.", out.Through)
	} else {
		t.PrintTable([]string{"ID", "CLIENT", "FROM", "UNTIL", "AMOUNT", "CURRENCY", "NOTE"}, rows)
	}
	t.Warn(out.Problem)
	printDraftWarnings(t, out)
}

// printDraftWarnings prints each different warning once.
func printDraftWarnings(t *cli.Terminal, out ordersapi.InvoiceDraftsResponse) {
	all, shown := slices.Clone(out.Notes), map[string]bool{}
	for _, d := range out.Drafts {
		all = append(all, d.Warnings...)
	}
	for _, warning := range all {
		if !shown[warning.Text] {
			t.Warn(warning)
		}
		shown[warning.Text] = true
	}
}

func printOverdue(t *cli.Terminal, out booksapi.OverdueResponse) {
	var rows [][]string
	for _, o := range out.Invoices {
		rows = append(rows, []string{
			t.ID(o.ID.String()), cli.Line(o.Number), cli.Line(o.Client.Name), o.Due, strconv.Itoa(o.Days),
			t.Number(o.Left), t.Unit(o.Unit),
		})
		noteApproval(t, o.Number, o.Status, o.Approval)
		if o.Assumed {
			t.Note("%s is assumed to be unpaid, because some payments name no invoice.", cli.Line(o.Number))
		}
	}
	if len(rows) == 0 {
		t.Note("No invoices.")
	} else {
		t.PrintTable([]string{"ID", "NUMBER", "CLIENT", "DUE", "DAYS", "AMOUNT", "CURRENCY"}, rows)
	}
}

func printTexts(t *cli.Terminal, texts ...string) {
	for _, text := range texts {
		for line := range strings.Lines(text) {
			fmt.Fprintln(t.Out, cli.Line(strings.TrimSpace(line)))
		}
	}
}

func printInvoiceParty(t *cli.Terminal, p booksapi.InvoiceParty) {
	printTexts(t, p.Name, p.Address, p.TaxNumber, " ")
}

func printClientInvoice(t *cli.Terminal, in booksapi.ClientInvoice) {
	printInvoiceParty(t, in.Seller)
	printInvoiceParty(t, in.Buyer)
	switch {
	case in.Kind == "write-off":
		printTexts(t, t.Tr("Bad debt"))
	case in.Number == "":
		printTexts(t, t.Tr("Draft, not a valid invoice"))
	case in.Kind == "invoice":
		printTexts(t, t.Tr("Invoice %s", in.Number))
	default:
		printTexts(t, t.Tr("Credit note %s", in.Number))
	}
	t.PrintFields(t.Tr("date"), in.Day, t.Tr("period"), in.From+" – "+in.Until, t.Tr("reference"), in.Reference,
		t.Tr("corrects"), cmp.Or(in.Corrects, &booksapi.InvoiceLink{}).Number)
	for _, l := range in.Lines {
		if !l.IsTime {
			l.Quantity = t.Number(l.Quantity)
		}
		if len(in.Taxes) > 1 {
			l.Text += " (" + t.Number(l.Tax) + "%)"
		}
		if l.From != "" && in.From[:len("2006-01")] != in.Until[:len("2006-01")] {
			l.Text += "  " + l.From + " – " + l.Until
		}
		printTexts(t, fmt.Sprintf("%s × %s = %s  %s", l.Quantity, t.Number(l.Price), t.Number(l.Amount), l.Text))
	}
	printTaxes(t, in.Taxes, in.Unit)
	t.PrintFields(t.Tr("total"), t.Sum(in.Total, in.Unit))
	if in.Left != "" {
		t.PrintFields(t.Tr("unpaid"), t.Sum(in.Left, in.Unit))
	}
	if in.Kind == "invoice" && in.Settled != in.Total {
		t.PrintFields(t.Tr("pay by"), in.Due, t.Tr("account"), cmp.Or(in.PayTo, &booksapi.PayTo{}).IBAN)
	}
	printTexts(t, in.Exemption, in.Note, in.Footer)
}

func printTaxes(t *cli.Terminal, taxes []booksapi.TaxedAmount, unit string) {
	for _, x := range taxes {
		t.PrintFields(t.Tr("tax"), fmt.Sprintf("%s%% × %s = %s", t.Number(x.Rate), t.Number(x.Net), t.Sum(x.Tax, unit)))
	}
}

func printBillingTerms(t *cli.Terminal, terms booksapi.BillingTerms) {
	printTexts(t, terms.Client.Name)
	t.PrintFields(t.Tr("description"), terms.Service, t.Tr("tax rate"), terms.Tax, t.Tr("note"), terms.Exemption)
	for _, p := range terms.Prices {
		if p.Tax != "" {
			p.Text += " (" + t.Number(p.Tax) + "%)"
		}
		for _, who := range p.Who {
			p.Text += ", " + who.Name
		}
		sum := t.Sum(p.Amount, terms.Unit)
		t.PrintFields(t.Tr("price"), fmt.Sprintf("%s: %s, --per %s %s", p.Text, sum, p.Per, p.From))
	}
	if terms.Inclusive {
		printTexts(t, t.Tr("the prices include tax"))
	}
}
