package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

// addSaleCommands adds the commands for selling to the public.
func addSaleCommands(t *terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "sale", Aliases: []string{"sales"}, GroupID: "trade", Short: "Sell to people who are not members",
	}
	c.AddCommand(customerCommands(t)...)
	c.AddCommand(
		saleAddCmd(t),
		listCmd(t, api.SalesR, printSales, &cobra.Command{Use: "list", Short: "List sales, newest first"},
			func(q *api.SalesQ, in *inputs) {
				in.BoolVar(&q.Unpaid, "unpaid", false, "only those with a payment or a refund due")
				in.BoolVar(&q.Open, "open", false, "only those that are not handed over yet")
				in.BoolVar(&q.Mine, "mine", false, "only those that you accepted")
			}),
		queryCmd(t, api.SaleR, printSale,
			&cobra.Command{Use: "show ID", Short: "Show a sale, by its ID or reference"}, bindID),
		signCmd(t, &cobra.Command{Use: "complete ID", Short: "Record that the customer has the goods"},
			func(w *wish.CloseSale, in *inputs) { in.arg(&w.Sale) }, "sale completed"),
		signCmd(t, &cobra.Command{Use: "cancel ID", Short: "Cancel a sale, and make its goods available again"},
			func(w *wish.CloseSale, in *inputs) {
				w.Cancel = true
				in.arg(&w.Sale)
			}, "sale cancelled"),
		signCmd(t, &cobra.Command{Use: "reprice ID AMOUNT", Short: "Correct the total of a sale"},
			func(w *wish.RepriceSale, in *inputs) { in.arg(&w.Sale, &w.Amount) }, "total corrected"),
		signCmd(t, &cobra.Command{Use: "pay ID [AMOUNT]", Short: "Record a customer's payment"},
			bindSalePayment, "entry signed. It is booked once a second person confirms it"),
		signCmd(t, &cobra.Command{Use: "refund ID [AMOUNT]", Short: "Record a refund to a customer"},
			func(w *wish.PaySale, in *inputs) {
				w.Refund = true
				bindSalePayment(w, in)
			}, "entry signed. It is booked once a second person confirms it"),
	)
	front := &cobra.Command{Use: "storefront", GroupID: "trade", Short: "Manage the public website"}
	front.AddCommand(storefrontSettingCommands(t)...)
	front.AddCommand(storefrontBuildCmd(t))
	root.AddCommand(c, front)
	mustFind(root, "listing").AddCommand(publishCommands(t)...)
}

func bindSalePayment(w *wish.PaySale, in *inputs) {
	in.arg(&w.Sale)
	in.optional(&w.Amount)
	in.StringVar(&w.Account, "account", "", "the bank or cash account (default: the cash box)")
	in.StringVar(&w.Date, "day", "", "the day of the payment, as YYYY-MM-DD")
}

func describeSaleLines(t *terminal, lines ...api.SaleLine) string {
	var all []string
	for _, l := range lines {
		if l.Weighed {
			l.Quantity += " kg"
		}
		if l.From != nil {
			l.Title += fmt.Sprintf(" (%s – %s)", t.when(*l.From), t.when(*l.Until))
		}
		all = append(all, l.Quantity+" × "+line(l.Title))
	}
	return strings.Join(all, ", ")
}

func printSales(t *terminal, out api.SalesA) {
	if len(out.Sales) == 0 {
		t.note("No sales found.")
		return
	}
	var rows [][]string
	for _, x := range out.Sales {
		rows = append(rows, []string{
			t.id(x.ID.String()), x.Reference, t.cell(x.Status), t.amount(x.Amount, x.Unit), t.amount(x.Paid, x.Unit),
			describeSaleLines(t, x.Lines...),
		})
	}
	t.printTable([]string{"ID", "REFERENCE", "STATUS", "TOTAL", "PAID", "GOODS"}, rows)
}

func printSale(t *terminal, x api.SaleA) {
	fmt.Fprintln(t.out, describeSaleLines(t, x.Lines...))
	t.printFields(t.tr("reference"), x.Reference, t.tr("status"), t.withPending(t.cell(x.Status), x.Minuted),
		t.tr("date"), t.when(x.Time), t.tr("seller"), x.By.Name, t.tr("total"), t.sum(x.Amount, x.Unit),
		t.tr("paid"), t.sum(x.Paid, x.Unit))
	for _, p := range x.Payments {
		what := t.sum(p.Amount, x.Unit) + ", " + p.Account.Name
		if p.Waiting {
			what += ", " + t.cell("waiting")
		}
		t.printFields(p.Day, what)
	}
	for _, warning := range x.Warnings {
		t.warn(warning)
	}
}
