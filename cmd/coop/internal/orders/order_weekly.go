package orders

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
)

// orderWeeklyCmds returns the commands that concern an order's terms, repeating orders and pickup days.
func orderWeeklyCmds(t *cli.Terminal) []*cobra.Command {
	return []*cobra.Command{orderEditCmd(t), orderReopenCmd(t), orderNextCmd(t), orderDatesCmd(t), orderPickupCmd(t),
		orderSkipCmd(t)}
}

func orderEditCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "edit ID", Short: "Change an order's deadline, pickup time or other terms",
		Long: `Changes only the terms that you name. An empty value removes the note, the closing time, the
pickup time or the minimum. Members are told of a new closing time or pickup time. If the
order repeats, later orders follow the new terms, unless you add --only-this.`,
		Example: `coop order edit k3fabcde --until "2030-05-14 18:00"`,
	}, func(cmd *orders.EditOrder, in *cli.Inputs) {
		in.Required(&cmd.Order)
		cli.FlagOrNil(in, in.String, &cmd.Title, "title", "new title")
		cli.FlagOrNil(in, in.String, &cmd.Note, "note", "note for the members, such as when to collect the goods")
		cli.FlagOrNil(in, in.String, &cmd.Closes, "until",
			`when the order closes automatically, such as "2030-05-14 18:00"`)
		cli.FlagOrNil(in, in.String, &cmd.Pickup, "pickup",
			`when members collect the goods, such as "2030-05-17 16:00"`)
		cli.FlagOrNil(in, in.String, &cmd.Minimum, "minimum",
			"least net value; below it, the closed order waits for a buyer")
		cli.FlagOrNil(in, in.Bool, &cmd.Repeat, "repeat", "repeat the order every week (--repeat=false stops that)")
		cli.FlagOrNil(in, in.String, &cmd.Every, "every",
			"repeat after this number of weeks, or each month or month-end on the same weekday")
		cli.FlagOrNil(in, in.String, &cmd.Markup, "markup", "percentage that the co-op adds to the prices")
		cli.FlagOrNil(in, in.String, &cmd.Fund, "fund", "fund that the members pay, also in later orders")
		cli.FlagOrNil(in, in.String, &cmd.Series, "series", "move it and later orders to the series with this name")
		cli.FlagOrNil(in, in.StringArray, &cmd.Categories, "category",
			"offer only this category, also in later orders (repeatable; empty offers all)")
		in.BoolVar(&cmd.Once, "only-this", false, "change only this order, and not the later ones")
	}, func(ctx context.Context, cmd orders.EditOrder) error {
		if cmd.Series != nil {
			t.Note("standing orders stay with their series. With a new name, members must set them up again")
		}
		return changeOrder(t, ctx, cmd, cmd.Order, func(o ordersapi.OrderResponse) string { return orderUpdated(t, o) })
	})
}

func orderUpdated(t *cli.Terminal, o ordersapi.OrderResponse) string {
	if o.Repeat != nil {
		return t.Tr("order updated. The next one opens %s and closes %s", orderTime(t, o.Repeat.Opens),
			orderTime(t, o.Repeat.Closes))
	}
	return t.Tr("order updated")
}

func orderSkipCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "skip ID DAY", Short: "Make a repeating order skip holidays",
		Long:    `No order opens whose pickup, or else whose deadline, is on one of these days.`,
		Example: "coop order skip k3fabcde 2030-12-24 --until 2031-01-06",
	}, func(cmd *orders.SkipOrderDates, in *cli.Inputs) {
		in.Required(&cmd.Order, &cmd.First)
		in.StringVar(&cmd.Last, "until", "", "the last day to skip")
		in.BoolVar(&cmd.Undo, "undo", false, "remove the break that has this day")
	}, func(ctx context.Context, cmd orders.SkipOrderDates) error {
		return changeOrder(t, ctx, cmd, cmd.Order, func(o ordersapi.OrderResponse) string { return orderUpdated(t, o) })
	})
}

// orderTime formats a deadline or a pickup time with its hour. A pipe gets RFC 3339.
func orderTime(t *cli.Terminal, at time.Time) string {
	if !t.TTY {
		return t.When(at)
	}
	return at.Local().Format("2006-01-02 15:04")
}

func orderReopenCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "reopen ID", Short: "Let members change their baskets in a closed order again",
		Long: `Opens a closed order again, with its baskets. If its closing time has passed and you give no
new one, it stays open until you close it. Later orders of a repeating one keep their times.`,
	}, func(cmd *orders.ReopenOrder, in *cli.Inputs) {
		in.Required(&cmd.Order)
		in.StringVar(&cmd.Closes, "until", "", `when the order closes automatically, such as "2030-05-14 18:00"`)
	}, func(ctx context.Context, cmd orders.ReopenOrder) error {
		return changeOrder(t, ctx, cmd, cmd.Order, func(o ordersapi.OrderResponse) string {
			if o.Closes == nil {
				return t.Tr("order reopened until you close it")
			}
			return t.Tr("order reopened until %s", orderTime(t, *o.Closes))
		})
	})
}

func orderNextCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{Use: "next ID", Short: "Open the next order of a repeating one now"},
		func(cmd *orders.OpenNextOrder, in *cli.Inputs) { in.Required(&cmd.Order) }, "next order opened",
		"see the articles: coop order show ID")
}

func orderDatesCmd(t *cli.Terminal) *cobra.Command {
	return cli.ListCmd(t, ordersapi.OrderDatesRoute, printOrderDates, &cobra.Command{
		Use: "dates", Short: "List the coming deadlines and pickups",
	}, func(*api.Nothing, *cli.Inputs) {})
}

func printOrderDates(t *cli.Terminal, out ordersapi.OrderDatesResponse) {
	var rows [][]string
	for _, d := range out.Dates {
		what := d.What
		if t.TTY {
			what = t.Tr(map[string]string{"closes": cli.Msg("closes"), "pickup": cli.Msg("pickup")}[what])
		}
		rows = append(rows, []string{t.ID(d.Order.String()), orderTime(t, d.At), what, cli.Line(d.Title)})
	}
	t.PrintTable([]string{"ID", "TIME", "WHAT", "TITLE"}, rows)
}

func orderPickupCmd(t *cli.Terminal) *cobra.Command {
	var q ordersapi.PickupFileRequest
	var output string
	c := &cobra.Command{
		Use: "pickup [DAY]", Short: "Show or save one packing list for all orders of a pickup day",
		Args:    cli.Args(cobra.MaximumNArgs(1)),
		Long:    `Lists what each member collects on a day, by default on the next pickup day.`,
		Example: "coop order pickup 2030-05-17 --output packing.xlsx",
		RunE: func(c *cobra.Command, a []string) error {
			if len(a) == 1 {
				q.Day = a[0]
			}
			if output == "" && q.Format == "" && !q.DecimalComma {
				return cli.CallAndPrint(t, c.Context(), ordersapi.PickupRoute, q.PickupRequest,
					func(p ordersapi.PickupResponse) {
						printPickup(t, p)
					})
			}
			return savePickup(t, c.Context(), q, output)
		},
	}
	c.Flags().StringVar(&output, "output", "", "save the list to this new CSV or xlsx file")
	c.Flags().StringVar(&q.Format, "format", "", "csv or xlsx (default: from the file's name)")
	c.Flags().BoolVar(&q.DecimalComma, "decimal-comma", false, "write CSV with decimal commas and semicolons")
	return c
}

// savePickup writes the packing list to a new file, or to standard output if path is empty.
func savePickup(t *cli.Terminal, ctx context.Context, q ordersapi.PickupFileRequest, path string) (err error) {
	if q.Format, err = listFormat(t, q.Format, path, "coop order pickup [DAY] --output FILE.xlsx"); err != nil {
		return err
	}
	list, err := cli.CallRoute(t, ctx, ordersapi.PickupFileRoute, q)
	if err != nil {
		return err
	}
	return saveList(t, list, path)
}

func printPickup(t *cli.Terminal, p ordersapi.PickupResponse) {
	var rows [][]string
	for _, m := range p.Members {
		for _, l := range m.Lines {
			name := articleName(ordersapi.Article{Name: l.Name, Measure: l.Measure})
			key, customer := shareOwner(l.Share)
			rows = append(rows, []string{key, cli.Line(l.Title), cli.Line(l.Code), name,
				t.Quantity(l.Count, l.Weighed), shareQuantity(t, l.Share), customer})
		}
	}
	if rows == nil {
		t.Note("there is nothing to pack for %s", p.Day)
		return
	}
	t.Note("packing list for %s", p.Day)
	t.PrintTable([]string{"MEMBER", "ORDER", "CODE", "ARTICLE", "ORDERED", "GETS", "CUSTOMER"}, rows)
	for _, m := range p.Members {
		printCustomerNote(t, m.Who, m.Note)
	}
	for _, o := range p.Orders {
		if o.Status == "open" {
			t.Note("! %q is still open, so this list can change", cli.Line(o.Title))
		}
	}
}

func printCustomerNote(t *cli.Terminal, who api.Who, note string) {
	if note != "" {
		t.Note("note from %s: %s", cli.Line(who.Name), cli.Line(note))
	}
}
