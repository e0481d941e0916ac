package books

import (
	"cmp"
	"context"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/banking"
	"coop/node/service/billing"
	"coop/node/service/tax"
	"coop/ui/api/booksapi"
)

// taxCmd returns the commands for VAT and sales tax.
func taxCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "tax", Short: "Charge VAT or sales tax, and report it"}
	c.AddCommand(
		cli.SignCmd(t, &cobra.Command{
			Use: "set [RATE...]", Short: "Set the tax rates in percent, the usual one first; 0 stops the tax",
			Example: "coop tax set 19 7 --from 2027-01-01",
		}, func(cmd *tax.SetTax, in *cli.Inputs) {
			in.Remaining(&cmd.Rates, 0)
			in.StringVar(&cmd.From, "from", "", "the first day whose work is taxed")
			in.StringVar(&cmd.Name, "name", "", "what invoices call the tax (default: VAT)")
		}, t.Tr("saved for future invoices")),
		cli.QueryCmd(t, booksapi.TaxReportRoute, printTaxReport, &cobra.Command{
			Use: "report", Short: "Show the tax on sales and purchases by rate",
		}, bindTaxReport),
		exportTaxCmd(t),
		cli.SignCmd(t, &cobra.Command{
			Use: "filed FIRST LAST", Short: "Record that you filed the return for these days",
			Long:    "Later changes to these days then appear as corrections in the next report.",
			Example: "coop tax filed 2026-10-01 2026-12-31",
		}, func(cmd *tax.RecordTaxReturn, in *cli.Inputs) {
			in.Required(&cmd.From, &cmd.Until)
			in.StringVar(&cmd.Basis, "basis", "", "invoice or payment (default: as in the last return, or invoice)")
			in.OneOf("basis", "invoice", "payment")
			in.StringVar(&cmd.Amount, "amount", "", "the amount that you filed, if the report now has another")
			in.BoolVar(&cmd.Book, "book", false, "also book the tax from orders and the shop")
			cli.UnitFlag(in.Cmd, &cmd.Unit)
		}, t.Tr("return recorded")),
		cli.SignCmd(t, &cobra.Command{
			Use: "withdraw DAY", Short: "Withdraw the record of the return that covers a day",
		}, func(cmd *tax.WithdrawTaxReturn, in *cli.Inputs) {
			in.Required(&cmd.Return)
			cli.UnitFlag(in.Cmd, &cmd.Unit)
		}, t.Tr("record withdrawn")),
		cli.SignCmd(t, &cobra.Command{
			Use: "exempt CATEGORY", Short: "Say that a category bears no tax, such as dues",
		}, func(cmd *tax.SetTaxExempt, in *cli.Inputs) {
			in.Required(&cmd.Category)
			in.BoolVar(&cmd.Undo, "undo", false, "list it as left out again")
		}, t.Tr("saved for all tax reports")),
		cli.SignCmd(t, &cobra.Command{
			Use: "id NAME NUMBER", Short: "Set the tax ID of a supplier or customer",
		}, func(cmd *billing.SetTaxNumber, in *cli.Inputs) { in.Required(&cmd.Party, &cmd.Number) },
			t.Tr("tax ID saved")),
	)
	return c
}

func bindTaxReport(q *booksapi.TaxReportRequest, in *cli.Inputs) {
	in.StringVar(&q.From, "from", "", "the report's first day")
	in.StringVar(&q.Until, "until", "", "the report's last day")
	in.StringVar(&q.Basis, "basis", "invoice", "the day on which an invoice counts: invoice or payment")
	in.OneOf("basis", "invoice", "payment")
	cli.UnitFlag(in.Cmd, &q.Unit)
}

func exportTaxCmd(t *cli.Terminal) *cobra.Command {
	var path string
	return cli.Declare(t, &cobra.Command{
		Use: "export FILE", Short: "Save the tax report and its invoices as an Excel file", Long: cli.NewFileHelp,
	}, func(q *booksapi.TaxReportRequest, in *cli.Inputs) {
		in.Required(&path)
		bindTaxReport(q, in)
	}, func(ctx context.Context, q booksapi.TaxReportRequest) error {
		file, err := cli.CallSlowRoute(t, ctx, booksapi.TaxFileRoute, q)
		if err != nil {
			return err
		}
		if err := t.Export(path, file.File); err != nil || file.Record == nil {
			return err
		}
		if _, err := t.Do(ctx, *file.Record); err != nil {
			return err
		}
		t.Note("Recorded as exported. Later changes to these days go into the next report.")
		return nil
	})
}

func printTaxReport(t *cli.Terminal, r booksapi.TaxReportResponse) {
	if r.Basis == "payment" {
		t.Note("Invoices count on the day of their payment.")
	} else {
		t.Note("Invoices count on their date.")
	}
	printTexts(t, r.Name+" "+r.From+" – "+r.Until, t.Tr("Sales"))
	printTaxes(t, r.Sales, r.Unit)
	printTexts(t, t.Tr("Purchases"))
	printTaxes(t, r.Purchases, r.Unit)
	printTexts(t, t.Tr("Tax on sales less tax on purchases: %s", t.Sum(r.Due, r.Unit)),
		t.Tr("Paid to the tax office in these days: %s", t.Sum(r.Paid, r.Unit)),
		t.Tr("Owed today, over all time: %s", t.Sum(r.Owed, r.Unit)))
	printTaxReturns(t, r)
	noteMissing(t, r.Waiting, nil)
	for _, warning := range r.Warnings {
		t.Warn(warning)
	}
	for _, e := range r.Moves {
		t.Note("Tax from orders and the shop still counts in the surplus. To book it: %s", entryCommand(e))
	}
	for _, u := range r.Unrated {
		what := u.Category.Name
		if u.Fund != nil {
			what += " (" + u.Fund.Name + ")"
		}
		printTexts(t, t.Tr("Left out, because it has no tax rate: %s", what+", "+t.Sum(u.Amount, r.Unit)))
		for _, o := range u.Offers {
			t.Note("If all of it includes %s: %s", t.Number(o.Rate)+"%", entryCommand(o.Entry))
		}
	}
	for _, l := range r.LeftOut {
		if l.Purchase {
			what := cmp.Or(l.Text, l.Category.Name) + ", " + t.Sum(l.Amount, r.Unit)
			printTexts(t, t.Tr("Purchase left out, because it has no tax rate: %s", what))
		}
	}
	for _, l := range r.Exempt {
		printTexts(t, t.Tr("No tax: %s", l.Text+", "+t.Sum(l.Amount, r.Unit)))
	}
	t.Note("Reverse charge on purchases is not included. Add it to your return yourself.")
}

// printTaxReturns prints a report's corrections, or the returns that were filed for its days.
func printTaxReturns(t *cli.Terminal, r booksapi.TaxReportResponse) {
	for _, c := range r.Corrections {
		printTexts(t, t.Tr("Correction for %s: %s", c.From+" – "+c.Until, t.Sum(c.Due, r.Unit)))
		if len(c.Sales) > 0 {
			printTexts(t, t.Tr("Sales"))
			printTaxes(t, c.Sales, r.Unit)
		}
		if len(c.Purchases) > 0 {
			printTexts(t, t.Tr("Purchases"))
			printTaxes(t, c.Purchases, r.Unit)
		}
	}
	if len(r.Corrections) > 0 {
		printTexts(t, t.Tr("Total with corrections: %s", t.Sum(r.Total, r.Unit)))
	}
	for _, filed := range r.Filed {
		printTexts(t, t.Tr("Filed for %s: %s", filed.From+" – "+filed.Until, t.Sum(filed.Total, r.Unit)),
			t.Tr("Paid for that return: %s", t.Sum(filed.Paid, r.Unit)))
	}
	if e := r.Exported; e != nil {
		printTexts(t, t.Tr("Exported for %s: %s", e.From+" – "+e.Until, t.Sum(e.Total, r.Unit)))
	}
}

func entryCommand(e banking.AddBookEntry) string {
	words := []string{"coop entry add", e.Amount, "--unit", e.Unit, "--from", e.From, "--to", e.To, "--day", e.Day}
	if e.Fund != "" {
		words = append(words, "--fund", e.Fund)
	}
	return strings.Join(words, " ")
}

// bindIncludedTax adds the flag for the tax that an amount includes.
func bindIncludedTax(c *cobra.Command) {
	c.Flags().StringArray("tax", nil, "the tax that it includes, as RATE, or as RATE=AMOUNT for each rate")
}

// includedTax returns the values of that flag as they are written among categories, such as "19%=3.80".
func includedTax(c *cobra.Command) (all []string) {
	given, _ := c.Flags().GetStringArray("tax")
	for _, typed := range given {
		rate, _, _ := strings.Cut(typed, "=")
		all = append(all, strings.TrimRight(rate, " %")+"%"+typed[len(rate):])
	}
	return all
}

// invoiceTax returns the value of that flag for an invoice, or nil if it is not given.
func invoiceTax(c *cobra.Command) *string {
	return cli.IfGiven(c, "tax", new(strings.Join(includedTax(c), " ")))
}
