package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func orderOpenCmd(t *terminal) *cobra.Command {
	var q api.OpenOrderQ
	var file supplierFileFlags
	c := &cobra.Command{
		Use: "open [FILE|-] [--supplier NAME]", Short: "Open an order from a price list or a catalogue",
		Args: args(cobra.MaximumNArgs(1)),
		Long: `Opens an order for each supplier in a price list, and adds the articles to their catalogues.
Without a file, it opens one from the catalogue of --supplier. Only buyers can open orders.
For the columns of a price list, see: coop supplier import --help`,
		Example: `coop order open prices.csv --title "Week 20" --unit euro --markup 5`,
		RunE: func(c *cobra.Command, a []string) (err error) {
			if q.SupplierFile, err = file.read(t, a); err != nil {
				return err
			}
			out, err := ask(t, c.Context(), api.OpenOrderR, q)
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.printOpened(out) })
		},
	}
	file.bind(c)
	fs := c.Flags()
	fs.StringVar(&q.Title, "title", "", "title of the order (default: the supplier's name)")
	fs.StringVar(&q.Note, "note", "", "note for the members, such as when to collect the goods")
	fs.StringVar(&q.Closes, "closes", "", `when the order closes by itself, such as "2030-05-14 18:00"`)
	fs.StringVar(&q.Minimum, "minimum", "", "least net value, below which the order fails")
	fs.StringVar(&q.Markup, "markup", "", "percentage that the co-op adds to the prices")
	fs.StringVar(&q.Fund, "fund", "", "fund that the members pay (default: the treasury)")
	fs.StringVar(&q.Series, "series", "", "name that standing orders refer to (default: the supplier's name)")
	fs.StringArrayVar(&q.Categories, "category", nil, "offer only the articles of this category (repeatable)")
	fs.BoolVar(&q.Look, "dry-run", false, "preview the orders without opening them")
	return c
}

func (t *terminal) printOpened(out api.StockedA) {
	for _, o := range out.Orders {
		if o.ID == nil {
			t.note(oneOr(o.Articles, "would open %q with %d article", "would open %q with %d articles"), line(o.Title),
				o.Articles)
			continue
		}
		if t.quiet || !t.tty {
			fmt.Fprintln(t.out, *o.ID)
		}
		t.note(oneOr(o.Articles, "✓ opened %q with %d article: %s", "✓ opened %q with %d articles: %s"),
			line(o.Title), o.Articles, o.ID.Short())
	}
	t.printStockingNotes(out)
	if out.ID != nil {
		t.next(strings.NewReplacer(" ID", " "+out.ID.Short()), []string{msg("see the articles: coop order show ID")})
	}
}

func orderPriceCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "price ID CODE=NET…", Short: "Change prices in an open order", Args: args(cobra.MinimumNArgs(2)),
		Example: "coop order price k3fabcde flour=1.60",
		RunE: func(c *cobra.Command, a []string) error {
			w := wish.ChangeOrderPrices{Order: a[0]}
			for _, typed := range a[1:] {
				code, net, err := cutAssignment(typed, "CODE=NET")
				if err != nil {
					return err
				}
				w.Prices = append(w.Prices, wish.ArticlePrice{Code: code, Net: net})
			}
			return t.make(c.Context(), w, "prices changed")
		},
	}
}

func orderCloseCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "close ID", Short: "Close an order and work out the cases to buy", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			return t.changeOrder(c.Context(), wish.CloseOrder{Order: a[0]}, a[0], func(o api.OrderA) string {
				if o.Status == "failed" {
					return t.tr("the order failed: %s is below the minimum of %s, so nobody is charged",
						t.sum(o.Value, o.Unit), t.sum(o.Minimum, o.Unit))
				}
				return t.tr("order closed with a net value of %s", t.sum(o.Value, o.Unit))
			})
		},
	}
}

func orderCancelCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "cancel ID", Short: "Cancel an order without charging anyone", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			return t.make(c.Context(), wish.CancelOrder{Order: a[0]}, "order cancelled")
		},
	}
}

func orderDeliverCmd(t *terminal) *cobra.Command {
	var add bool
	var weights []string
	c := &cobra.Command{
		Use: "deliver ID [CODE=QUANTITY[@NET]]…", Short: "Record what was delivered", Args: args(cobra.MinimumNArgs(1)),
		Long: `Records the delivery of a closed order. List only what differs: the quantity that arrived, and
the invoiced net price after an @. The goods are then shared out again. Until the order is
settled, you can run the command again to replace the delivery, or with --add to amend it.`,
		Example: `coop order deliver k3fabcde flour=10 oil=@4.20 --weight cheese:Bo=520g`,
		RunE: func(c *cobra.Command, a []string) error {
			w, err := parseDelivery(a[1:], weights)
			if err != nil {
				return err
			}
			w.Order, w.Add = a[0], add
			return t.changeOrder(c.Context(), w, w.Order, func(o api.OrderA) string {
				return t.tr("delivery recorded. The members will pay %s", t.sum(o.Charged, o.Unit))
			})
		},
	}
	c.Flags().StringArrayVar(&weights, "weight", nil, "weight of a member's portion, as CODE:WHO=WEIGHT (repeatable)")
	c.Flags().BoolVar(&add, "add", false, "keep what was recorded about other articles and portions")
	return c
}

func parseDelivery(arrivals, weights []string) (w wish.DeliverOrder, err error) {
	for _, typed := range arrivals {
		code, value, err := cutAssignment(typed, "CODE=QUANTITY[@NET]")
		if err != nil {
			return w, err
		}
		quantity, net, _ := strings.Cut(value, "@")
		w.Arrivals = append(w.Arrivals, wish.ArticleArrival{Code: code, Quantity: quantity, Net: net})
	}
	for _, typed := range weights {
		portion, weight, err := cutAssignment(typed, "CODE:WHO=WEIGHT")
		i := strings.LastIndex(portion, ":")
		if err != nil || i < 0 {
			return w, usage("%q must have the form %s", typed, "CODE:WHO=WEIGHT")
		}
		w.Weights = append(w.Weights, wish.PortionWeight{Code: portion[:i], Who: portion[i+1:], Weight: weight})
	}
	return w, nil
}

func orderSettleCmd(t *terminal) *cobra.Command {
	var look, yes bool
	c := &cobra.Command{
		Use: "settle ID", Short: "Charge the members for a delivered order", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			w := wish.SettleOrder{Order: a[0]}
			if look || !yes && !t.json && !t.quiet && t.asksPerson() {
				o, err := t.previewSettlement(c.Context(), w)
				if err != nil || look {
					return err
				}
				if err := t.agree("Charge these amounts?", "settling charges the members", false); err != nil {
					return err
				}
				w.Charged, w.Gross = o.Charged, o.Gross
			}
			return t.changeOrder(c.Context(), w, w.Order, func(o api.OrderA) string {
				return t.tr("order settled. The members paid %s", t.sum(o.Charged, o.Unit))
			})
		},
	}
	c.Flags().BoolVar(&look, "dry-run", false, "show the charges without making them")
	c.Flags().BoolVarP(&yes, "yes", "y", false, "do not ask for confirmation")
	return c
}

func (t *terminal) previewSettlement(ctx context.Context, w wish.SettleOrder) (o api.OrderA, err error) {
	if err = t.try(ctx, w); err == nil {
		o, err = ask(t, ctx, api.OrderR, api.OrderQ{ID: w.Order, Members: true})
	}
	if err != nil {
		return o, err
	}
	return o, t.answer(o, func() {
		t.printOrderAmounts(o)
		t.note("the members pay %s, the goods cost %s, and the co-op keeps %s",
			t.sum(o.Charged, o.Unit), t.sum(o.Gross, o.Unit), t.sum(o.Margin, o.Unit))
	})
}

func orderRefundCmd(t *terminal) *cobra.Command {
	var w wish.RefundOrder
	c := &cobra.Command{
		Use: "refund ID WHO CODE=COUNT", Short: "Refund spoiled goods or a deposit", Args: args(cobra.ExactArgs(3)),
		Example: "coop order refund k3fabcde Bo juice=6 --empties",
		RunE: func(c *cobra.Command, a []string) (err error) {
			w.Order, w.Who = a[0], a[1]
			if w.Code, w.Count, err = cutAssignment(a[2], "CODE=COUNT"); err != nil {
				return err
			}
			return t.make(c.Context(), w, "refund sent")
		},
	}
	c.Flags().BoolVar(&w.Empties, "empties", false, "refund only the deposit of returned containers")
	return c
}
