package orders

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/ordersapi"
)

func orderPriceCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "price ID CODE=NET…", Short: "Change prices in an open order", Args: cli.Args(cobra.MinimumNArgs(2)),
		Example: "coop order price k3fabcde flour=1.60",
		RunE: func(c *cobra.Command, a []string) error {
			cmd := orders.ChangeOrderPrices{Order: a[0]}
			for _, typed := range a[1:] {
				code, net, err := cli.CutAssignment(typed, "CODE=NET")
				if err != nil {
					return err
				}
				cmd.Prices = append(cmd.Prices, orders.ArticlePrice{Code: code, Net: net})
			}
			return t.Sign(c.Context(), cmd, "prices changed")
		},
	}
}

func orderCloseCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "close ID", Short: "Close an order and work out the cases to buy", Args: cli.Args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			return changeOrder(t, c.Context(), orders.CloseOrder{Order: a[0]}, a[0],
				func(o ordersapi.OrderResponse) string {
					if o.Status == "failed" {
						return t.Tr("the order failed: %s is below the minimum of %s, so nobody is charged",
							t.Sum(o.Value, o.Unit), t.Sum(o.Minimum, o.Unit))
					}
					if o.BelowMinimum {
						return t.Tr("order closed with %s, below the minimum of %s. It waits for your decision",
							t.Sum(o.Value, o.Unit), t.Sum(o.Minimum, o.Unit))
					}
					return t.Tr("order closed with a net value of %s", t.Sum(o.Value, o.Unit))
				})
		},
	}
}

func orderCancelCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "cancel ID", Short: "Cancel an order without charging anyone",
	}, func(cmd *orders.CancelOrder, in *cli.Inputs) {
		in.Required(&cmd.Order)
		in.BoolVar(&cmd.Later, "later", false, "also stop repeating it, and cancel its later orders that are open")
	}, func(ctx context.Context, cmd orders.CancelOrder) error {
		return changeOrder(t, ctx, cmd, cmd.Order, func(o ordersapi.OrderResponse) string {
			if o.Repeat != nil {
				return t.Tr("order cancelled. It still repeats; to stop that: coop order edit %s --repeat=false",
					o.ID.Short())
			}
			return t.Tr("order cancelled")
		})
	})
}

func orderDeliverCmd(t *cli.Terminal) *cobra.Command {
	var add, withTax, portioned bool
	var weights []string
	c := &cobra.Command{
		Use: "deliver ID [CODE=QUANTITY[@NET]]…", Short: "Record what was delivered",
		Args: cli.Args(cobra.MinimumNArgs(1)),
		Long: `Records the delivery of a closed order. List only what differs: the quantity that arrived, and
the invoiced net price after an @. The goods are then shared out again. Until the order is
settled, you can run the command again to replace the delivery, or with --add to amend it.`,
		Example: `coop order deliver k3fabcde flour=10 oil=@4.20 --weight cheese:Bo=520g`,
		RunE: func(c *cobra.Command, a []string) error {
			cmd, err := parseDelivery(a[1:], weights)
			if err != nil {
				return err
			}
			cmd.Order = a[0]
			cmd.Add = add
			cmd.Portioned = portioned
			for i := range cmd.Arrivals {
				cmd.Arrivals[i].WithTax = withTax
			}
			if err := askAboutDoubts(t, c.Context(), ordersapi.DoubtsRequest{Delivery: &cmd}); err != nil {
				return err
			}
			return changeOrder(t, c.Context(), cmd, cmd.Order, func(o ordersapi.OrderResponse) string {
				return t.Tr("delivery recorded. The members will pay %s", t.Sum(o.Charged, o.Unit))
			})
		},
	}
	c.Flags().StringArrayVar(&weights, "weight", nil, "weight of a member's portion, as CODE:WHO=WEIGHT (repeatable)")
	c.Flags().BoolVar(&portioned, "portioned", false, "only the portions arrived, so nothing is left over")
	c.Flags().BoolVar(&withTax, "with-tax", false, "the price includes tax")
	c.Flags().BoolVar(&add, "add", false, "keep what was recorded about other articles and portions")
	return c
}

func parseDelivery(arrivals, weights []string) (cmd orders.DeliverOrder, err error) {
	for _, typed := range arrivals {
		code, value, err := cli.CutAssignment(typed, "CODE=QUANTITY[@NET]")
		if err != nil {
			return cmd, err
		}
		quantity, net, _ := strings.Cut(value, "@")
		cmd.Arrivals = append(cmd.Arrivals, orders.ArticleArrival{Code: code, Quantity: quantity, Net: net})
	}
	for _, typed := range weights {
		portion, weight, err := cli.CutAssignment(typed, "CODE:WHO=WEIGHT")
		i := strings.LastIndex(portion, ":")
		if err != nil || i < 0 {
			return cmd, cli.UsageError("%q must have the form %s", typed, "CODE:WHO=WEIGHT")
		}
		cmd.Weights = append(cmd.Weights, orders.PortionWeight{Code: portion[:i], Who: portion[i+1:], Weight: weight})
	}
	return cmd, nil
}

func orderSettleCmd(t *cli.Terminal) *cobra.Command {
	var look, yes bool
	c := &cobra.Command{
		Use: "settle ID", Short: "Charge the members for a delivered order", Args: cli.Args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			cmd := orders.SettleOrder{Order: a[0]}
			asks := !yes && !t.JSON && !t.Quiet && t.CanPrompt()
			o, cost, err := reviewSettlement(t, c.Context(), &cmd)
			if err == nil && (look || asks) {
				err = printSettlement(t, o, cost)
			}
			noteOwedAmounts(t, o)
			if err != nil || look {
				return err
			}
			if asks {
				if err := t.Confirm("Charge these amounts?", "settling charges the members", false); err != nil {
					return err
				}
			}
			err = changeOrder(t, c.Context(), cmd, cmd.Order, func(o ordersapi.OrderResponse) string {
				return t.Tr("order settled. The members paid %s", t.Sum(o.Charged, o.Unit))
			})
			leftOver := func(a ordersapi.OrderArticle) bool { return a.Surplus != "0" }
			if err == nil && slices.ContainsFunc(o.Articles, leftOver) {
				t.Note("to put the leftovers on the shelf: coop shelf surplus %s", o.ID.Short())
			}
			return err
		},
	}
	c.Flags().BoolVar(&look, "dry-run", false, "show the charges without making them")
	cli.YesFlag(c, &yes)
	return c
}

// reviewSettlement returns the order as it would be settled, and what its supplier gets. It binds cmd to its totals.
func reviewSettlement(
	t *cli.Terminal, ctx context.Context, cmd *orders.SettleOrder,
) (o ordersapi.OrderResponse, cost string, err error) {
	err = t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
		if err := c.Try(ctx, *cmd); err != nil {
			return err
		}
		money, err := api.Call(ctx, c, ordersapi.SettlementRoute, api.IDRequest{ID: cmd.Order})
		if err == nil {
			o, err = api.Call(ctx, c, ordersapi.OrderRoute, ordersapi.OrderRequest{ID: cmd.Order, Members: true})
		}
		cmd.Charged = o.Charged
		cmd.Gross = o.Gross
		cmd.Owed = o.Owed
		cmd.Invoiced = money.Invoiced
		if err != nil {
			return err
		}
		summary, err := api.Call(ctx, c, booksapi.InvoiceSummaryRoute, api.IDRequest{ID: cmd.Order})
		cost, o.Margin = summary.SupplierGets, summary.Difference
		return err
	})
	return o, cost, err
}

// noteOwedAmounts lists what members would be asked to accept.
func noteOwedAmounts(t *cli.Terminal, o ordersapi.OrderResponse) {
	for _, m := range o.Members {
		if strings.Trim(m.Owed, "0.") != "" {
			t.Note("! %s is charged %s, and is asked to accept %s more", cli.Line(m.Who.Name), t.Sum(m.Charge, o.Unit),
				t.Sum(m.Owed, o.Unit))
		}
	}
}

func printSettlement(t *cli.Terminal, o ordersapi.OrderResponse, cost string) error {
	return t.PrintResult(o, func() {
		printOrderAmounts(t, o)
		t.Note("the members pay %s, the goods cost %s, and the co-op keeps %s",
			t.Sum(o.Charged, o.Unit), t.Sum(cost, o.Unit), t.Sum(o.Margin, o.Unit))
		t.Warn(o.Held)
	})
}

func orderRefundCmd(t *cli.Terminal) *cobra.Command {
	var cmd orders.RefundOrder
	c := &cobra.Command{
		Use: "refund ID WHO CODE=COUNT", Short: "Refund spoiled goods or a deposit", Args: cli.Args(cobra.ExactArgs(3)),
		Example: "coop order refund k3fabcde Bo juice=6 --empties",
		RunE: func(c *cobra.Command, a []string) (err error) {
			cmd.Order = a[0]
			cmd.Who = a[1]
			cmd.Code = a[2]
			if cmd.Undo {
				return t.Sign(c.Context(), cmd, "refunds undone; they are asked for what exceeds their maximum")
			}
			if cmd.Code, cmd.Count, err = cli.CutAssignment(a[2], "CODE=COUNT"); err != nil {
				return err
			}
			return signRefund(t, c.Context(), cmd, t.Tr("refund sent"), ordersapi.OrderRoute,
				ordersapi.OrderRequest{ID: cmd.Order},
				func(o ordersapi.OrderResponse) *api.Localized { return o.Held })
		},
	}
	c.Flags().BoolVar(&cmd.Empties, "empties", false, "refund only the deposit of returned containers")
	c.Flags().BoolVar(&cmd.Undo, "undo", false, "take back all their refunds for CODE, given without a count")
	return c
}

func orderEmptiesCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "empties WHO CODE=COUNT…", Short: "Refund the deposit of containers from any recent order",
		Args: cli.Args(cobra.MinimumNArgs(2)), Example: "coop order empties Bo juice=6",
		RunE: func(c *cobra.Command, a []string) error {
			lines, err := parseEnteredLines(a[1:])
			if err != nil {
				return err
			}
			before := waitingCosts(t, c.Context())
			if err := t.Sign(c.Context(), orders.ReturnEmpties{Who: a[0], Lines: lines},
				"refund recorded"); err != nil {
				return err
			}
			for _, cost := range waitingCosts(t, c.Context()) {
				if !slices.ContainsFunc(before, func(old booksapi.Cost) bool { return old.ID == cost.ID }) {
					t.Note("a refund of %s awaits approval", t.Sum(cost.Amount, cost.Unit))
				}
			}
			return nil
		},
	}
}

// waitingCosts returns the latest costs that await approval.
func waitingCosts(t *cli.Terminal, ctx context.Context) []booksapi.Cost {
	out, _ := cli.CallRoute(t, ctx, booksapi.CostsRoute, booksapi.CostsRequest{Open: true})
	return slices.DeleteFunc(out.Costs, func(c booksapi.Cost) bool { return c.Status != "waiting" })
}
