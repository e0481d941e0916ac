package main

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

// addOrderCommands adds the commands for suppliers and collective orders.
func addOrderCommands(t *terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "order", Short: "Order together from suppliers", GroupID: "trade", Aliases: []string{"orders"},
	}
	c.AddCommand(orderListCmd(t), orderShowCmd(t), orderBasketCmd(t), orderStandingCmd(t), orderOpenCmd(t),
		orderPriceCmd(t), orderCloseCmd(t), orderDeliverCmd(t), orderSettleCmd(t), orderRefundCmd(t),
		orderCancelCmd(t), orderExportCmd(t))
	root.AddCommand(c, supplierCmd(t))
}

// cutAssignment splits an argument such as "flour=2" at its last equals sign. form is shown if there is none.
func cutAssignment(typed, form string) (name, value string, err error) {
	i := strings.LastIndex(typed, "=")
	if i < 1 {
		return "", "", usage("%q must have the form %s", typed, form)
	}
	return typed[:i], typed[i+1:], nil
}

func parseBasketLines(typed []string) (lines []wish.BasketLine, err error) {
	const form = "CODE=COUNT[+TOLERANCE][@MAX-PRICE]"
	for _, argument := range typed {
		var l wish.BasketLine
		if l.Code, l.Count, err = cutAssignment(argument, form); err != nil || l.Count == "" {
			return nil, usage("%q must have the form %s", argument, form)
		}
		l.Count, l.MaxPrice, _ = strings.Cut(l.Count, "@")
		l.Count, l.Tolerance, _ = strings.Cut(l.Count, "+")
		lines = append(lines, l)
	}
	return lines, nil
}

func orderBasketCmd(t *terminal) *cobra.Command {
	var w wish.FillBasket
	var empty bool
	c := &cobra.Command{
		Use: "basket ID [CODE=COUNT[+TOLERANCE]]…", Short: "Fill or show your basket",
		Args: args(cobra.MinimumNArgs(1)),
		Long: `Replaces your basket in an open order, and reserves the most that it can cost.

COUNT is a number of pieces, or a weight such as 1.5 (kilograms) or 500g. TOLERANCE is how
much more you would take to fill a case. You pay at most 5% above today's price, unless
you add another limit, as in flour=2@1.80.`,
		Example: "coop order basket k3fabcde flour=2+1 potatoes=1.5kg",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if empty && (len(a) > 1 || w.Add) {
				return usage("usage: %s", "coop order basket ID --clear")
			}
			if len(a) == 1 && !empty {
				return t.showBasket(c.Context(), a[0])
			}
			w.Order = a[0]
			if w.Lines, err = parseBasketLines(a[1:]); err != nil {
				return err
			}
			return t.changeOrder(c.Context(), w, w.Order, func(o api.OrderA) string {
				if o.Mine == nil {
					return t.tr("your basket is now empty")
				}
				n := len(o.Mine.Shares)
				return t.tr(oneOr(n, "basket saved with %d article, %s reserved",
					"basket saved with %d articles, %s reserved"), n, t.sum(o.Reserved, o.Unit))
			})
		},
	}
	c.Flags().BoolVar(&w.Add, "add", false, "keep the other articles in your basket (CODE=0 removes one)")
	c.Flags().BoolVar(&empty, "clear", false, "empty your basket")
	return c
}

// changeOrder executes a command, and confirms it with a sentence about the order afterwards.
func (t *terminal) changeOrder(ctx context.Context, w wish.Wish, id string, did func(api.OrderA) string) error {
	var made api.Made
	var o api.OrderA
	err := t.talk(ctx, func(ctx context.Context, c *api.Client) (err error) {
		if made, err = c.Do(ctx, w); err == nil {
			o, err = api.Ask(ctx, c, api.OrderR, api.OrderQ{ID: id})
		}
		return err
	})
	if err != nil {
		return err
	}
	if err := t.made(made, did(o)); err != nil || t.json {
		return err
	}
	t.printOrderSteps(o)
	return nil
}

// printOrderSteps tells a buyer what to do next.
func (t *terminal) printOrderSteps(o api.OrderA) {
	names := strings.NewReplacer(" ID", " "+o.ID.Short())
	switch {
	case !o.MayManage:
	case o.Status == "closed":
		t.next(names, []string{msg("save the order for the supplier: coop order export ID order.xlsx --list supplier"),
			msg("when the goods arrive: coop order deliver ID")})
	case o.Status == "delivered":
		t.next(names, []string{msg("review the charges: coop order settle ID --dry-run")})
	}
}

func orderStandingCmd(t *terminal) *cobra.Command {
	var w wish.RepeatBasket
	c := &cobra.Command{
		Use: "standing ID", Short: "Repeat your basket in every later order", Args: args(cobra.ExactArgs(1)),
		Long: `Makes your basket a standing order. It is placed in every later order of the same series,
which usually means from the same supplier. An article is left out if its price has risen
by more than 25%, and you can change each basket until its order closes.`,
		RunE: func(c *cobra.Command, a []string) error {
			if w.Order = a[0]; w.Stop {
				return t.make(c.Context(), w, "standing order stopped")
			}
			return t.make(c.Context(), w, "standing order saved")
		},
	}
	c.Flags().BoolVar(&w.Stop, "stop", false, "stop your standing order")
	return c
}
