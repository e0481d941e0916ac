package orders

import (
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/ui/api/ordersapi"
)

// dayCommands returns the commands for a pickup day of the co-op's own goods.
func dayCommands(t *cli.Terminal) []*cobra.Command {
	return []*cobra.Command{
		cli.QueryCmd(t, ordersapi.SaleDayRoute, printSaleDay,
			&cobra.Command{Use: "day [ORDER]", Short: "Show what to make and hand over, and the takings"},
			func(q *ordersapi.SaleDayRequest, in *cli.Inputs) { in.Optional(&q.ID) }),
		saleMadeCmd(t),
		cli.SignCmd(t, &cobra.Command{Use: "hand-over ID...", Short: "Record that several customers have their goods"},
			func(cmd *sales.HandOver, in *cli.Inputs) {
				in.Remaining(&cmd.Sales, 1)
				in.BoolVar(&cmd.Cash, "cash", false, "they paid what was still due in cash")
				in.StringVar(&cmd.Coin, "coin", "", "the smallest coin, to which cash is rounded")
			}, "sale completed"),
		cli.SignCmd(t, &cobra.Command{Use: "reopen ID", Short: "Take back that a customer has their goods"},
			func(cmd *sales.ReopenSale, in *cli.Inputs) { in.Required(&cmd.Sale) }, "sale reopened"),
		cli.SignCmd(t, &cobra.Command{Use: "finish ORDER", Short: "Finish a pickup day, and charge its members"},
			func(cmd *orders.SettleOrder, in *cli.Inputs) { in.Required(&cmd.Order) }, "day finished"),
	}
}

func saleMadeCmd(t *cli.Terminal) *cobra.Command {
	var made []string
	return cli.Declare(t, &cobra.Command{
		Use: "made ORDER [CODE=QUANTITY]...", Short: "Mark a day's goods as ready, with any quantities that differ",
	}, func(cmd *orders.DeliverOrder, in *cli.Inputs) {
		cmd.Add = true
		in.Required(&cmd.Order)
		in.Remaining(&made, 0)
	}, func(ctx context.Context, cmd orders.DeliverOrder) error {
		for _, typed := range made {
			code, quantity, _ := cli.CutLastEquals(typed)
			cmd.Arrivals = append(cmd.Arrivals, orders.ArticleArrival{Code: code, Quantity: cmp.Or(quantity, typed)})
		}
		return t.Sign(ctx, cmd, "goods marked as ready")
	})
}

func printSaleDay(t *cli.Terminal, d ordersapi.SaleDayResponse) {
	o := d.Order
	t.PrintFields(t.Tr("order"), o.Title+" ("+o.ID.Short()+")")
	if o.Pickup != nil {
		t.PrintFields(t.Tr("pickup"), t.When(*o.Pickup))
	}
	var products, people [][]string
	for _, p := range d.Make {
		if p.Warning != nil {
			t.Note("! %s", p.Warning.Text)
		}
		if p.Weighed {
			p.Name += " (kg)"
		}
		if o.Status != "delivered" && o.Status != "settled" {
			p.Made = ""
		}
		products = append(products, []string{cli.Line(p.Code), cli.Line(p.Name), p.ToMake, p.Made})
	}
	for _, c := range d.Customers {
		for i, l := range c.Lines {
			c.Lines[i].Quantity, c.Lines[i].Pickup = cmp.Or(l.Gets, l.Quantity), nil
		}
		people = append(people, []string{
			t.ID(c.ID.String()), cli.Line(c.Name()), t.Cell(c.Status), t.Amount(c.ToPay, c.Unit),
			describeGoods(t, c.Lines),
		})
	}
	for _, m := range d.Members {
		status, lines := "open", []ordersapi.SaleLine(nil)
		if m.Collected || o.Status == "settled" {
			status = "completed"
		}
		for _, s := range m.Shares {
			lines = append(lines,
				ordersapi.SaleLine{Title: s.Name, Size: s.Measure, Quantity: s.Quantity, Weighed: s.Weighed})
		}
		people = append(people,
			[]string{t.ID(m.Who.ID.String()), cli.Line(m.Who.Name), t.Cell(status), "", describeGoods(t, lines)})
	}
	fmt.Fprintln(t.Out)
	t.PrintTable([]string{"CODE", "ARTICLE", "ORDERED", "MADE"}, products)
	fmt.Fprintln(t.Out)
	t.PrintTable([]string{"ID", "NAME", "STATUS", "TO PAY", "GOODS"}, people)
	fmt.Fprintln(t.Out)
	k := d.Takings
	t.PrintFields(t.Tr("in cash"), t.Sum(k.Cash, o.Unit), t.Tr("by transfer"), t.Sum(k.Transfers, o.Unit),
		t.Tr("from members"), t.Sum(k.Members, o.Unit), t.Tr("unpaid"), t.Sum(k.Unpaid, o.Unit),
		t.Tr("to refund"), t.Sum(k.ToRefund, o.Unit), t.Tr("total"), t.Sum(k.Total, o.Unit),
		t.Tr("cash to count"), t.Sum(k.Till, o.Unit)+" ("+k.TillDay+")")
	t.Warn(d.Unplaced)
	t.Warn(d.Unreadable)
	if len(d.Requests) > 0 {
		t.Note("! customers are waiting for an answer: coop sale requests")
	}
}
