package orders

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/sales"
	"coop/ui/api/ordersapi"
)

// addSaleCommands adds the commands for selling to the public.
func addSaleCommands(t *cli.Terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "sale", Aliases: []string{"sales"}, Short: "Sell to people who are not members",
	}
	c.AddCommand(customerCommands(t)...)
	c.AddCommand(dayCommands(t)...)
	c.AddCommand(
		saleAddCmd(t),
		cli.ListCmd(t, ordersapi.SalesRoute, printSales, &cobra.Command{Use: "list", Short: "List sales, newest first"},
			func(q *ordersapi.SalesRequest, in *cli.Inputs) {
				in.BoolVar(&q.Unpaid, "unpaid", false, "only those with a payment or a refund due")
				in.BoolVar(&q.Open, "open", false, "only those that are not handed over yet")
				in.BoolVar(&q.Mine, "mine", false, "only those that you accepted")
			}),
		cli.QueryCmd(t, ordersapi.SaleRoute, printSale,
			&cobra.Command{Use: "show ID", Short: "Show a sale, by its ID or reference"}, cli.BindID),
		cli.SignCmd(t, &cobra.Command{Use: "complete ID", Short: "Record that the customer has the goods"},
			func(cmd *sales.CloseSale, in *cli.Inputs) {
				in.Required(&cmd.Sale)
				in.StringVar(&cmd.Date, "day", "", "the day of the hand-over")
			}, "sale completed"),
		cli.SignCmd(t, &cobra.Command{Use: "cancel ID", Short: "Cancel a sale, and make its goods available again"},
			func(cmd *sales.CloseSale, in *cli.Inputs) {
				cmd.Cancel = true
				in.BoolVar(&cmd.Unordered, "unordered", false, "also take its goods off a closed order's supplier list")
				in.Required(&cmd.Sale)
			}, "sale cancelled"),
		cli.SignCmd(t, &cobra.Command{Use: "reprice ID AMOUNT", Short: "Correct the total of a sale"},
			func(cmd *sales.RepriceSale, in *cli.Inputs) {
				in.Required(&cmd.Sale, &cmd.Amount)
				in.StringVar(&cmd.For, "for", "", "the article or tax rate that the difference is for")
			}, "total corrected"),
		cli.SignCmd(t, &cobra.Command{Use: "pay ID [AMOUNT]", Short: "Record a customer's payment"},
			bindSalePayment, "entry signed. It is booked once a second person confirms it"),
		cli.SignCmd(t, &cobra.Command{
			Use: "collect ID...", Short: "Record that customers paid in full and have their goods",
		}, func(cmd *sales.PaySales, in *cli.Inputs) {
			in.Remaining(&cmd.Sales, 1)
			in.StringVar(&cmd.Account, "account", "", "the bank or cash account (default: the cash box)")
		}, "entry signed. It is booked once a second person confirms it"),
		cli.SignCmd(t, &cobra.Command{Use: "refund ID [AMOUNT]", Short: "Record a refund to a customer"},
			func(cmd *sales.PaySale, in *cli.Inputs) {
				cmd.Refund = true
				bindSalePayment(cmd, in)
			}, "entry signed. It is booked once a second person confirms it"),
	)
	front := &cobra.Command{Use: "storefront", Short: "Manage the public website"}
	front.AddCommand(storefrontSettingCommands(t)...)
	front.AddCommand(storefrontBuildCmd(t))
	root.AddCommand(c, front)
	cli.MustFind(root, "listing").AddCommand(publishCommands(t)...)
}

func bindSalePayment(cmd *sales.PaySale, in *cli.Inputs) {
	in.Required(&cmd.Sale)
	in.Optional(&cmd.Amount)
	in.StringVar(&cmd.Account, "account", "", "the bank or cash account (default: the cash box)")
	in.StringVar(&cmd.Date, "day", "", "the day of the payment, as YYYY-MM-DD")
}

func describeSaleLines(t *cli.Terminal, lines ...ordersapi.SaleLine) string {
	var all []string
	for _, l := range lines {
		if l.Weighed {
			l.Quantity += " kg"
		}
		if l.From != nil {
			l.Title += fmt.Sprintf(" (%s – %s)", t.When(*l.From), t.When(*l.Until))
		}
		all = append(all, l.Quantity+" × "+cli.Line(l.Title))
	}
	return strings.Join(all, ", ")
}

// describeGoods is [describeSaleLines] for what the customer gets, with the sizes and the pickup.
func describeGoods(t *cli.Terminal, lines []ordersapi.SaleLine) string {
	var sized []ordersapi.SaleLine
	for _, l := range lines {
		l.Quantity = cmp.Or(l.Gets, l.Quantity)
		l.Title = l.Name()
		sized = append(sized, l)
	}
	if at := (ordersapi.Sale{Lines: lines}).Pickup(); at != nil {
		return describeSaleLines(t, sized...) + " · " + t.When(*at)
	}
	return describeSaleLines(t, sized...)
}

// printWithGoods prints a table whose rows end with the result of [describeGoods]. On a terminal, that replaces the
// column GOODS, which has only the titles.
func printWithGoods(t *cli.Terminal, head []string, rows [][]string) {
	if !t.TTY {
		t.PrintTable(append(head, "GOODS"), rows)
		return
	}
	for i, row := range rows {
		row[slices.Index(head, "GOODS")], rows[i] = row[len(head)], row[:len(head)]
	}
	t.PrintTable(head, rows)
}

func printSales(t *cli.Terminal, out ordersapi.SalesResponse) {
	if len(out.Sales) == 0 {
		t.Note("No sales found.")
		return
	}
	var rows [][]string
	for _, x := range out.Sales {
		paid := t.Amount(x.Paid, x.Unit)
		if t.TTY && x.Waiting != "" {
			paid += " (" + t.Amount(x.Waiting, x.Unit) + ", " + t.Cell("waiting") + ")"
		}
		rows = append(rows, []string{
			t.ID(x.ID.String()), x.Reference, t.Cell(x.Status), t.Amount(x.Amount, x.Unit), paid,
			describeSaleLines(t, x.Lines...), describeGoods(t, x.Lines),
		})
	}
	printWithGoods(t, []string{"ID", "REFERENCE", "STATUS", "TOTAL", "PAID", "GOODS"}, rows)
}

func printSale(t *cli.Terminal, x ordersapi.SaleResponse) {
	fmt.Fprintln(t.Out, describeGoods(t, x.Lines))
	t.PrintFields(t.Tr("reference"), x.Reference, t.Tr("status"), t.WithPending(t.Cell(x.Status), x.Committed),
		t.Tr("date"), t.When(x.Time), t.Tr("seller"), x.By.Name, t.Tr("total"), t.Sum(x.Amount, x.Unit),
		t.Tr("paid"), t.Sum(x.Paid, x.Unit))
	for _, a := range x.Adjustments {
		fmt.Fprintln(t.Out, cli.Line(a.Text)+": "+t.Sum(a.Amount, x.Unit))
	}
	for _, p := range x.Payments {
		what := t.Sum(p.Amount, x.Unit) + ", " + p.Account.Name
		if p.Waiting {
			what += ", " + t.Cell("waiting")
		}
		t.PrintFields(p.Day, what)
	}
	if x.Receipt != nil {
		for _, line := range x.Receipt.Text {
			fmt.Fprintln(t.Out, cli.Line(line))
		}
	}
	if x.Advance {
		t.Note("the customer is asked to pay in advance")
	} else if x.Estimated {
		t.Note("the total is an estimate until the delivery and the weights are recorded")
	}
	for _, warning := range x.Warnings {
		t.Warn(warning)
	}
}
