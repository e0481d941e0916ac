package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

// addShelfCommands adds the commands for the shop shelf and for payment codes.
func addShelfCommands(t *terminal, root *cobra.Command) {
	c := &cobra.Command{Use: "shelf", Short: "Buy from the co-op's stock, and manage it", GroupID: "trade"}
	c.AddCommand(
		queryCmd(t, api.ShelfR, printShelf, &cobra.Command{
			Use: "list", Short: "List the items on the shelf",
		}, nil),
		shelfTakeCmd(t), shelfStockCmd(t), shelfEditCmd(t),
		queryCmd(t, api.BookingsR, printBookings, &cobra.Command{
			Use: "purchases", Short: "List the latest purchases from the shelf",
		}, func(q *api.BookingsQ, in *inputs) {
			in.BoolVar(&q.All, "all", false, "list everyone's purchases")
		}),
		signCmd(t, &cobra.Command{
			Use: "surplus ORDER", Short: "Put what is left from an order on the shelf (buyers only)",
		}, func(w *wish.ShelveSurplus, in *inputs) { in.arg(&w.Order) }, "stock updated"),
		signCmd(t, &cobra.Command{Use: "pay ID", Short: "Pay an unpaid purchase"},
			func(w *wish.PayBooking, in *inputs) { in.arg(&w.Booking) }, "purchase paid"),
		declare(t, &cobra.Command{Use: "refund ID", Short: "Reverse someone else's purchase (buyers only)"},
			func(w *wish.RefundBooking, in *inputs) { in.arg(&w.Booking) },
			func(ctx context.Context, w wish.RefundBooking) error {
				return signRefund(t, ctx, w, t.tr("purchase reversed"), api.BookingR, api.IDQ{ID: w.Booking},
					func(b api.ShelfBooking) *api.Said { return b.Held })
			}),
	)
	root.AddCommand(c, paymentCodeCmd(t))
}

func printShelf(t *terminal, out api.ShelfA) {
	var rows [][]string
	for _, i := range out.Items {
		rows = append(rows, []string{
			line(i.Code), line(i.Name), t.amount(i.Price, i.Unit), t.quantity(i.Quantity, i.Weighed),
			t.quantity(i.Shrinkage, i.Weighed),
		})
	}
	t.printTable([]string{"CODE", "NAME", "PRICE", "STOCK", "MISSING"}, rows)
}

func shelfTakeCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "take ITEM[=QUANTITY]...", Short: "Buy items from the shelf", Args: args(cobra.MinimumNArgs(1)),
		Example: "coop shelf take oil rice=750g",
		RunE: func(c *cobra.Command, a []string) error {
			var w wish.TakeFromShelf
			for _, typed := range a {
				code, quantity, ok := cutLastEquals(typed)
				if !ok {
					quantity = "1"
				}
				w.Items = append(w.Items, wish.TakenItem{Code: code, Quantity: quantity})
			}
			made, err := t.do(c.Context(), w)
			if err != nil {
				return err
			}
			b, err := callRoute(t, c.Context(), api.BookingR, api.IDQ{ID: made.ID.String()})
			if err != nil {
				return err
			}
			return t.printSigned(made, t.tr("bought for %s", t.sum(b.Total, b.Unit)))
		},
	}
}

func shelfStockCmd(t *terminal) *cobra.Command {
	return signCmd(t, &cobra.Command{
		Use: "stock CODE", Short: "Add, change, count or remove an item (buyers only)",
		Example: `coop shelf stock rice --name "Basmati rice" --weighed --price 3.20 --add 25kg
coop shelf stock rice --counted 18.5kg`,
	}, func(w *wish.StockShelf, in *inputs) {
		w.Items = make([]wish.ShelfItem, 1)
		item := &w.Items[0]
		in.arg(&item.Code)
		in.StringVar(&item.Name, "name", "", "name of the item; a new one needs it")
		in.StringVar(&item.Price, "price", "", "price per piece or kilogram")
		in.BoolVar(&item.Weighed, "weighed", false, "sell a new item by weight")
		in.StringVar(&item.Add, "add", "", "quantity to add")
		in.StringVar(&item.Counted, "counted", "", "quantity found in a stocktake, which replaces the stock")
		in.BoolVar(&item.Remove, "remove", false, "remove the item from the shelf")
		in.StringVar(&w.Unit, "unit", "", "currency of the price")
		in.StringVar(&w.Fund, "fund", "", "fund that is paid for the item (default: the treasury)")
	}, "stock updated")
}

func shelfEditCmd(t *terminal) *cobra.Command {
	return signCmd(t, &cobra.Command{
		Use: "edit CODE", Short: "Change an item's name, price or measure (buyers only)",
		Example: `coop shelf edit rice --name "Brown rice" --price 3.40
coop shelf edit rice --per piece --price 1.70 --counted 12`,
	}, func(w *wish.StockShelf, in *inputs) {
		w.Items = make([]wish.ShelfItem, 1)
		item := &w.Items[0]
		in.arg(&item.Code)
		in.StringVar(&item.Name, "name", "", "new name of the item")
		in.StringVar(&item.Price, "price", "", "price per piece or kilogram")
		in.StringVar(&item.Per, "per", "", "what the price is for: piece or kg")
		in.StringVar(&item.Counted, "counted", "", "quantity found in a stocktake, which replaces the stock")
		in.StringVar(&item.Unit, "unit", "", "currency of the price")
		in.StringVar(&w.Fund, "fund", "", "fund that is paid for the item")
		item.Existing = true
	}, "item saved")
}

func printBookings(t *terminal, out api.BookingsA) {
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
	t.printTable([]string{"ID", "WHEN", "NAME", "AMOUNT", "STATUS", "ITEMS"}, rows)
}

func paymentCodeCmd(t *terminal) *cobra.Command {
	create := queryCmd(t, api.MakeCodeR, func(t *terminal, c api.Code) { fmt.Fprintln(t.out, c.Text) }, &cobra.Command{
		Use: "create [AMOUNT]", Short: "Print the text of a QR code that prepares a payment to you",
	}, func(q *api.MakeCodeQ, in *inputs) {
		in.optional(&q.Amount)
		in.StringVar(&q.Unit, "unit", "", "currency of the payment")
		in.StringVar(&q.For, "for", "", "ID of the listing or payment request that it is for")
	})
	c := &cobra.Command{Use: "code", Short: "Create and read payment codes", GroupID: "trade"}
	c.AddCommand(
		create,
		queryCmd(t, api.ReadCodeR, printPaymentCode, &cobra.Command{
			Use: "read TEXT", Short: "Show what a scanned payment code or shelf label prepares",
		}, func(q *api.ReadCodeQ, in *inputs) { in.arg(&q.Text) }),
	)
	return c
}

// printPaymentCode prints what a code prepares. It runs nothing, because anyone can make a code.
func printPaymentCode(t *terminal, c api.Code) {
	if c.Item != "" {
		t.printFields("item", line(c.Item))
		return
	}
	next := fmt.Sprintf("coop pay %s %s --unit %s", c.To.ID.Short(), cmp.Or(c.Amount, "AMOUNT"), c.Unit)
	if c.For != nil {
		next += " --for " + c.For.Short()
	} else if c.Request != nil {
		next = "coop accept " + c.Request.Short()
	}
	t.printFields("recipient", t.accountName(*c.To), "next", next)
}

// shelfWords are the [screenWords] for goods taken from the shelf.
var shelfWords = wordTable{"unpaid": msg("unpaid"), "paid": msg("paid"), "reversed": msg("reversed")}
