package main

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

// addShelfCommands adds the commands for the shop shelf and for payment codes.
func addShelfCommands(t *terminal, root *cobra.Command) {
	withID := func(c *cobra.Command, did string, build func(id string) wish.Wish) *cobra.Command {
		c.Args = args(cobra.ExactArgs(1))
		c.RunE = func(c *cobra.Command, a []string) error { return t.make(c.Context(), build(a[0]), did) }
		return c
	}
	c := &cobra.Command{Use: "shelf", Short: "Buy from the co-op's stock, and manage it", GroupID: "trade"}
	c.AddCommand(
		shelfListCmd(t), shelfTakeCmd(t), shelfStockCmd(t), shelfBookingsCmd(t),
		withID(&cobra.Command{Use: "surplus ORDER", Short: "Put what is left from an order on the shelf (buyers only)"},
			msg("stock updated"), func(id string) wish.Wish { return wish.ShelveSurplus{Order: id} }),
		withID(&cobra.Command{Use: "pay ID", Short: "Pay an unpaid purchase"},
			msg("purchase paid"), func(id string) wish.Wish { return wish.PayBooking{Booking: id} }),
		withID(&cobra.Command{Use: "refund ID", Short: "Reverse someone else's purchase (buyers only)"},
			msg("purchase reversed"), func(id string) wish.Wish { return wish.RefundBooking{Booking: id} }),
	)
	root.AddCommand(c, paymentCodeCmd(t))
}

func shelfListCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List the items on the shelf", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := ask(t, c.Context(), api.ShelfR, api.Nothing{})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, i := range out.Items {
					rows = append(rows, []string{
						line(i.Code), line(i.Name), t.amount(i.Price, i.Unit), t.quantity(i.Quantity, i.Weighed),
						t.quantity(i.Shrinkage, i.Weighed),
					})
				}
				t.table([]string{"CODE", "NAME", "PRICE", "STOCK", "MISSING"}, rows)
			})
		},
	}
}

func shelfTakeCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "take ITEM[=QUANTITY]...", Short: "Buy items from the shelf", Args: args(cobra.MinimumNArgs(1)),
		Example: "coop shelf take oil rice=750g",
		RunE: func(c *cobra.Command, a []string) error {
			var w wish.TakeFromShelf
			for _, typed := range a {
				item := wish.TakenItem{Code: typed, Quantity: "1"}
				if i := strings.LastIndex(typed, "="); i >= 0 {
					item = wish.TakenItem{Code: typed[:i], Quantity: typed[i+1:]}
				}
				w.Items = append(w.Items, item)
			}
			made, err := t.do(c.Context(), w)
			if err != nil {
				return err
			}
			b, err := ask(t, c.Context(), api.BookingR, api.IDQ{ID: made.ID.String()})
			if err != nil {
				return err
			}
			return t.made(made, t.tr("bought for %s", t.sum(b.Total, b.Unit)))
		},
	}
}

func shelfStockCmd(t *terminal) *cobra.Command {
	var w wish.StockShelf
	var item wish.ShelfItem
	c := &cobra.Command{
		Use: "stock CODE", Short: "Add, change, count or remove an item (buyers only)", Args: args(cobra.ExactArgs(1)),
		Example: `coop shelf stock rice --name "Basmati rice" --weighed --price 3.20 --add 25kg
coop shelf stock rice --counted 18.5kg`,
		RunE: func(c *cobra.Command, a []string) error {
			item.Code = a[0]
			w.Items = []wish.ShelfItem{item}
			return t.make(c.Context(), w, "stock updated")
		},
	}
	fs := c.Flags()
	fs.StringVar(&item.Name, "name", "", "name of the item; a new one needs it")
	fs.StringVar(&item.Price, "price", "", "price per piece or kilogram")
	fs.BoolVar(&item.Weighed, "weighed", false, "sell a new item by weight")
	fs.StringVar(&item.Add, "add", "", "quantity to add")
	fs.StringVar(&item.Counted, "counted", "", "quantity found in a stocktake, which replaces the stock")
	fs.BoolVar(&item.Remove, "remove", false, "remove the item from the shelf")
	fs.StringVar(&w.Unit, "unit", "", "currency of the price")
	fs.StringVar(&w.Fund, "fund", "", "fund that is paid for the item (default: the treasury)")
	return c
}

func shelfBookingsCmd(t *terminal) *cobra.Command {
	var q api.BookingsQ
	c := &cobra.Command{
		Use: "purchases", Short: "List the latest purchases from the shelf", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := ask(t, c.Context(), api.BookingsR, q)
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, b := range out.Bookings {
					var goods []string
					for _, l := range b.Lines {
						goods = append(goods, t.quantity(l.Quantity, l.Weighed)+" "+line(l.Name))
					}
					rows = append(rows, []string{
						t.id(b.ID.String()), t.when(b.Time), line(b.By.Name), t.amount(b.Total, b.Unit),
						t.cell(b.Status), strings.Join(goods, "; "),
					})
				}
				t.table([]string{"ID", "WHEN", "NAME", "AMOUNT", "STATUS", "ITEMS"}, rows)
			})
		},
	}
	c.Flags().BoolVar(&q.All, "all", false, "list everyone's purchases")
	return c
}

func paymentCodeCmd(t *terminal) *cobra.Command {
	var q api.MakeCodeQ
	create := &cobra.Command{
		Use: "create [AMOUNT]", Short: "Print the text of a QR code that prepares a payment to you",
		Args: args(cobra.MaximumNArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			q.Amount = strings.Join(a, "")
			out, err := ask(t, c.Context(), api.MakeCodeR, q)
			if err != nil {
				return err
			}
			return t.answer(out, func() { fmt.Fprintln(t.out, out.Text) })
		},
	}
	create.Flags().StringVar(&q.Unit, "unit", "", "currency of the payment")
	create.Flags().StringVar(&q.For, "for", "", "ID of the listing or payment request that it is for")
	c := &cobra.Command{Use: "code", Short: "Create and read payment codes", GroupID: "trade"}
	c.AddCommand(create, &cobra.Command{
		Use: "read TEXT", Short: "Show what a scanned payment code or shelf label prepares",
		Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.ReadCodeR, api.ReadCodeQ{Text: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.printCode(out) })
		},
	})
	return c
}

// printCode prints what a code prepares. It runs nothing, because anyone can make a code.
func (t *terminal) printCode(c api.Code) {
	if c.Item != "" {
		t.fields("item", line(c.Item))
		return
	}
	next := fmt.Sprintf("coop pay %s %s --unit %s", c.To.ID.Short(), cmp.Or(c.Amount, "AMOUNT"), c.Unit)
	if c.For != nil {
		next += " --for " + c.For.Short()
	} else if c.Request != nil {
		next = "coop accept " + c.Request.Short()
	}
	t.fields("recipient", t.accountName(*c.To), "next", next)
}
