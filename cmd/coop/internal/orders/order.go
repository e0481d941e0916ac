package orders

import (
	"cmp"
	"context"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/command"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/ordersapi"
	"coop/ui/api/peopleapi"
)

// addOrderCommands adds the commands for suppliers and collective orders.
func addOrderCommands(t *cli.Terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "order", Short: "Order together from suppliers", Aliases: []string{"orders"},
	}
	c.AddCommand(orderListCmd(t), orderShowCmd(t), orderBasketCmd(t), orderStandingCmd(t), orderOpenCmd(t),
		orderPriceCmd(t), orderCloseCmd(t), orderDeliverCmd(t), orderSettleCmd(t), orderRefundCmd(t),
		orderCancelCmd(t), orderExportCmd(t), orderReleaseCmd(t), orderEmptiesCmd(t), orderCollectCmd(t))
	c.AddCommand(orderCorrectionCmds(t)...)
	c.AddCommand(orderWeeklyCmds(t)...)
	root.AddCommand(c, supplierCmd(t))
}

func parseBasketLines(typed []string) (lines []orders.BasketLine, err error) {
	const form = "CODE=COUNT[+TOLERANCE][@MAX-PRICE]"
	for _, argument := range typed {
		var l orders.BasketLine
		if l.Code, l.Count, err = cli.CutAssignment(argument, form); err != nil || l.Count == "" {
			return nil, cli.UsageError("%q must have the form %s", argument, form)
		}
		l.Count, l.MaxPrice, _ = strings.Cut(l.Count, "@")
		l.Count, l.Tolerance, _ = strings.Cut(l.Count, "+")
		lines = append(lines, l)
	}
	return lines, nil
}

func orderBasketCmd(t *cli.Terminal) *cobra.Command {
	var cmd orders.FillBasket
	var empty bool
	c := &cobra.Command{
		Use: "basket ID [CODE=COUNT[+TOLERANCE]]…", Short: "Fill or show your basket",
		Args: cli.Args(cobra.MinimumNArgs(1)),
		Long: `Replaces your basket in an open order, and reserves its estimate. You are asked before you pay
more than its maximum. With --add, it changes only the articles that you name.

COUNT is a number of pieces, or a weight such as 1.5 (kilograms) or 500g. TOLERANCE is how
much more you would take to fill a case. To get an article only up to a price, add that
price, as in flour=2@1.80.`,
		Example: "coop order basket k3fabcde flour=2+1 potatoes=1.5kg",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if cmd.Add = cmd.Add || cmd.Renew; empty && (len(a) > 1 || cmd.Add) {
				return cli.UsageError("usage: %s", "coop order basket ID --clear")
			}
			if len(a) == 1 && !empty && !cmd.Renew {
				return showBasket(t, c.Context(), a[0])
			}
			cmd.Order = a[0]
			if cmd.Lines, err = parseBasketLines(a[1:]); err != nil {
				return err
			}
			noteHousehold(t, c.Context())
			if err := askAboutDoubts(t, c.Context(), ordersapi.DoubtsRequest{Basket: &cmd}); err != nil {
				return err
			}
			return changeOrder(t, c.Context(), cmd, cmd.Order, func(o ordersapi.OrderResponse) string {
				if o.Mine == nil {
					return t.Tr("your basket is now empty")
				}
				n := len(o.Mine.Shares)
				if o.Mine.Maximum == o.Reserved {
					return t.Tr(cli.Pluralize(n, "basket saved with %d article, %s reserved",
						"basket saved with %d articles, %s reserved"), n, t.Sum(o.Reserved, o.Unit))
				}
				return t.Tr(cli.Pluralize(n, "basket saved with %d article: about %s, at most %s",
					"basket saved with %d articles: about %s, at most %s"), n,
					t.Sum(cmp.Or(o.Mine.Expected, o.Mine.Estimate), o.Unit), t.Sum(o.Mine.Maximum, o.Unit))
			})
		},
	}
	c.Flags().BoolVar(&cmd.Add, "add", false, "keep the other articles in your basket (CODE=0 removes one)")
	c.Flags().BoolVar(&cmd.Renew, "renew", false, "keep your basket, and accept its present prices")
	c.Flags().BoolVar(&empty, "clear", false, "empty your basket")
	return c
}

// noteHousehold tells a partner that the command uses their own account. The pages start in the household's.
func noteHousehold(t *cli.Terminal, ctx context.Context) {
	if t.JSON || t.Quiet || t.OnBehalfOf != "" {
		return
	}
	// The command itself reports any error.
	status, _ := cli.CallRoute(t, ctx, allapi.StatusRoute, allapi.StatusRequest{})
	if status.Me == nil {
		return
	}
	me, _ := cli.CallRoute(t, ctx, peopleapi.MemberRoute, api.WhoRequest{Who: status.Me.ID.String()})
	if me.Household != nil {
		t.Note("! this is your own basket. For your household's, add --on-behalf-of %s", me.Household.ID.Short())
	}
}

// askAboutDoubts warns of quantities that are probably mistyped. It asks for confirmation only on a terminal, because
// scripts must go on working.
func askAboutDoubts(t *cli.Terminal, ctx context.Context, q ordersapi.DoubtsRequest) error {
	if t.JSON || t.Quiet {
		return nil
	}
	// The command itself reports any error.
	out, _ := cli.CallRoute(t, ctx, ordersapi.DoubtsRoute, q)
	for _, doubt := range out.Doubts {
		t.Warn(doubt)
	}
	if n := len(out.Doubts); n > 0 && out.Doubts[n-1].Code == "order/drops-weights" {
		t.Note("to keep earlier weights, use --add")
	}
	if len(out.Doubts) == 0 || !t.CanPrompt() {
		return nil
	}
	return t.Confirm("Are these quantities correct?", "a quantity is unusually large", false)
}

// changeOrder executes a command, and confirms it with a sentence about the order afterwards.
func changeOrder(
	t *cli.Terminal, ctx context.Context, cmd command.Command, id string, did func(ordersapi.OrderResponse) string,
) error {
	var made api.CommandResult
	var o ordersapi.OrderResponse
	err := t.WithClient(ctx, func(ctx context.Context, c *api.Client) (err error) {
		if made, err = c.Do(ctx, cmd); err == nil {
			o, err = api.Call(ctx, c, ordersapi.OrderRoute, ordersapi.OrderRequest{ID: id})
		}
		return err
	})
	if err != nil {
		return err
	}
	if err := t.PrintSigned(made, did(o)); err != nil || t.JSON {
		return err
	}
	printOrderSteps(t, o)
	return nil
}

// printOrderSteps says whether a payment is held back, and tells a buyer what to do next.
func printOrderSteps(t *cli.Terminal, o ordersapi.OrderResponse) {
	t.Warn(o.Requests)
	t.Warn(o.Outgrown)
	for _, warning := range o.BuyerWarnings {
		t.Warn(warning)
	}
	switch t.Warn(o.Held); {
	case !o.MayManage:
	case o.BelowMinimum:
		t.PrintNextStepsFor(o.ID, "let members order more: coop order reopen ID")
	case o.Status == "closed":
		t.PrintNextStepsFor(o.ID, "save the order for the supplier: coop order export ID order.xlsx --list supplier",
			"when the goods arrive: coop order deliver ID")
	case o.Status == "delivered":
		t.PrintNextStepsFor(o.ID, "review the charges: coop order settle ID --dry-run")
	}
}

func orderReleaseCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "release ID", Short: "Release your reservation in an overdue order",
		Long: `Frees the money that your basket has reserved, once a closed order has waited too long for its
delivery. If your goods still arrive, you are asked before you pay for them.`,
	}, func(cmd *orders.ReleaseBasket, in *cli.Inputs) { in.Required(&cmd.Order) }, "reservation released")
}

func orderStandingCmd(t *cli.Terminal) *cobra.Command {
	var cmd orders.RepeatBasket
	var until string
	var resume bool
	c := &cobra.Command{
		Use: "standing ID", Short: "Repeat your basket in later orders", Args: cli.Args(cobra.ExactArgs(1)),
		Long: `Makes your basket a standing order. It is placed in the next orders of the same series and
supplier. An article is left out if its measure has changed or its price has risen by more
than 25%. You can change each basket until its order closes.`,
		RunE: func(c *cobra.Command, a []string) error {
			switch cmd.Order = a[0]; {
			case (resume || until != "") && (cmd != orders.RepeatBasket{Order: cmd.Order} || (resume && until != "")):
				return cli.UsageError("usage: %s", "coop order standing ID --pause-until DAY | --resume")
			case resume:
				t.Note("for an order that is already open, run: coop order standing ID --now")
				return t.Sign(c.Context(), orders.PauseStanding{Order: cmd.Order}, "standing order resumed")
			case until != "":
				return t.Sign(c.Context(), orders.PauseStanding{Order: cmd.Order, Until: until},
					"standing order paused")
			case cmd.Now:
				return t.Sign(c.Context(), cmd, "standing order placed")
			case cmd.Stop:
				return t.Sign(c.Context(), cmd, "standing order stopped")
			}
			return t.Sign(c.Context(), cmd, "standing order saved")
		},
	}
	c.Flags().BoolVar(&cmd.Now, "now", false, "put your standing order into this order's basket")
	c.Flags().BoolVar(&cmd.Stop, "stop", false, "stop your standing order")
	c.Flags().StringVar(&until, "pause-until", "", "skip the orders that are collected before this day")
	c.Flags().BoolVar(&resume, "resume", false, "end a pause now")
	c.Flags().Uint32Var(&cmd.Orders, "orders", 0, "number of orders to fill (default 12)")
	c.Flags().StringVar(&cmd.Max, "max", "", "the most that one basket may cost")
	return c
}
