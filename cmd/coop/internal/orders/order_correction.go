package orders

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/orders"
	"coop/ui/api/ordersapi"
)

// orderCorrectionCmds returns the commands that correct an order.
func orderCorrectionCmds(t *cli.Terminal) []*cobra.Command {
	return []*cobra.Command{
		orderArticleCmd(t), orderCasesCmd(t), orderEnterCmd(t), orderHandOutCmd(t), orderAdjustCmd(t), orderOwedCmd(t),
		cli.SignCmd(t, &cobra.Command{
			Use: "withdraw ID CODE…", Short: "Take articles out of an open order and its baskets",
		}, func(cmd *orders.AmendOrder, in *cli.Inputs) {
			in.Required(&cmd.Order)
			in.Remaining(&cmd.Withdraw, 1)
		}, "articles withdrawn"),
		cli.ListCmd(t, ordersapi.SettlementRoute, printAdjustments, &cobra.Command{
			Use: "adjustments ID", Short: "List the refunds and charges that followed a settlement",
			Annotations: cli.ListOf("Adjustments"),
		}, cli.BindID),
	}
}

func orderArticleCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "article ID CODE", Short: "Add or correct an article of an order",
		Long: `Corrects an article, adds one from the supplier's catalogue, or offers a withdrawn one again.
An article that the supplier's list lacks needs --new, --name and --price. The catalogue does
not change. In a delivered order, --arrived adds goods that came instead of others.`,
		Example: `coop order article k3fabcde rye --new --name "Rye flour" --price 1.80 --tax 7 --case 6`,
	}, func(cmd *orders.AmendOrder, in *cli.Inputs) {
		cmd.Articles = make([]orders.ArticleCorrection, 1)
		a := &cmd.Articles[0]
		in.Required(&cmd.Order, &a.Code)
		cli.FlagOrNil(in, in.String, &a.Name, "name", "name of the article")
		cli.FlagOrNil(in, in.String, &a.Measure, "measure", `what one piece is, such as "500 ml"`)
		cli.FlagOrNil(in, in.String, &a.Category, "category", "category of the article")
		cli.FlagOrNil(in, in.String, &a.Note, "note", "note about the article, such as its origin")
		cli.FlagOrNil(in, in.String, &a.Net, "price", "net price of a piece or a kilogram")
		in.BoolVar(&a.WithTax, "with-tax", false, "the price includes tax")
		cli.FlagOrNil(in, in.String, &a.Deposit, "deposit", "net deposit for a piece")
		cli.FlagOrNil(in, in.String, &a.Tax, "tax", "tax rate in percent")
		cli.FlagOrNil(in, in.String, &a.Case, "case", "pieces or kilograms in a case")
		cli.FlagOrNil(in, in.String, &a.Step, "step", "members order multiples of this quantity")
		cli.FlagOrNil(in, in.Bool, &a.Weighed, "weighed", "sell it by weight, at a price for one kilogram")
		in.BoolVar(&a.New, "new", false, "add an article that is not in the supplier's catalogue")
		in.StringVar(&a.Arrived, "arrived", "", "quantity to add to the delivery")
	}, "article saved")
}

// parseAssignments splits arguments such as "flour=2", and makes an item of each.
func parseAssignments[T any](typed []string, form string, item func(name, value string) T) (all []T, err error) {
	for _, argument := range typed {
		name, value, err := cli.CutAssignment(argument, form)
		if err != nil {
			return nil, err
		}
		all = append(all, item(name, value))
	}
	return all, nil
}

func parseEnteredLines(typed []string) ([]orders.EnteredLine, error) {
	return parseAssignments(typed, "CODE=COUNT", func(code, n string) orders.EnteredLine {
		return orders.EnteredLine{Code: code, Count: n}
	})
}

func orderCasesCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "cases ID CODE=CASES…", Short: "Set the number of cases in a closed order",
		Args: cli.Args(cobra.MinimumNArgs(2)),
		Long: `Rounds up a case, or orders more or less of any article. The co-op pays for what nobody takes,
and you can put it on the shelf after settling. CODE= without a number returns to the cases
that the baskets fill.`,
		Example: "coop order cases k3fabcde flour=2",
		RunE: func(c *cobra.Command, a []string) error {
			cases, err := parseAssignments(a[1:], "CODE=CASES", func(code, n string) orders.ArticleCases {
				return orders.ArticleCases{Code: code, Cases: n}
			})
			if err != nil {
				return err
			}
			cmd := orders.SetOrderCases{Order: a[0], Cases: cases}
			return changeOrder(t, c.Context(), cmd, cmd.Order, func(o ordersapi.OrderResponse) string {
				return t.Tr("cases saved. The net value is now %s", t.Sum(o.Value, o.Unit))
			})
		},
	}
}

func orderEnterCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "enter ID WHO CODE=COUNT…", Short: "Add or change a member's basket in a closed order",
		Args: cli.Args(cobra.MinimumNArgs(3)),
		Long: `Sets some articles in a member's basket, and keeps the others. CODE=0 removes one. After the
settlement, the member is asked to accept whatever goes beyond the maximum that they agreed to.`,
		Example: "coop order enter k3fabcde Bo flour=2 cheese=300g",
		RunE: func(c *cobra.Command, a []string) error {
			lines, err := parseEnteredLines(a[2:])
			if err != nil {
				return err
			}
			cmd := orders.EnterBasket{Order: a[0], Who: a[1], Lines: lines}
			if err := askAboutDoubts(t, c.Context(), ordersapi.DoubtsRequest{Entered: &cmd}); err != nil {
				return err
			}
			return changeOrder(t, c.Context(), cmd, cmd.Order, func(o ordersapi.OrderResponse) string {
				return t.Tr("basket saved. The net value is now %s", t.Sum(o.Value, o.Unit))
			})
		},
	}
}

func orderHandOutCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "hand-out ID CODE WHO=QUANTITY…", Short: "Record who got how much of a delivered article",
		Args: cli.Args(cobra.MinimumNArgs(3)),
		Long: `Moves goods between members, or hands out what is left. Everyone else keeps their portion.
WHO= without a quantity returns to what the order gives that member.`,
		Example: "coop order hand-out k3fabcde potatoes Bo=0 Chi=2kg",
		RunE: func(c *cobra.Command, a []string) error {
			portions, err := parseAssignments(a[2:], "WHO=QUANTITY", func(who, n string) orders.HandedPortion {
				return orders.HandedPortion{Code: a[1], Who: who, Quantity: n}
			})
			if err != nil {
				return err
			}
			cmd := orders.HandOut{Order: a[0], Portions: portions}
			if err := askAboutDoubts(t, c.Context(), ordersapi.DoubtsRequest{HandOut: &cmd}); err != nil {
				return err
			}
			return changeOrder(t, c.Context(), cmd, cmd.Order, func(o ordersapi.OrderResponse) string {
				return t.Tr("portions saved. The members will pay %s", t.Sum(o.Charged, o.Unit))
			})
		},
	}
}

func orderAdjustCmd(t *cli.Terminal) *cobra.Command {
	var cmd orders.AdjustOrder
	var refunds, charges []string
	var look, yes bool
	c := &cobra.Command{
		Use: "adjust ID REASON…", Short: "Refund or charge members for a settled order",
		Args: cli.Args(cobra.MinimumNArgs(2)),
		Long: `Refunds or charges the members that you name, or everyone who got an article. A charge beyond
what a member agreed to is made only if they accept it. Refunds count towards your spending
allowance. With --article, an amount for a member replaces their part, and 0 leaves them out.`,
		Example: `coop order adjust k3fabcde "Chi took Bo's potatoes" --refund Bo=4.20 --charge Chi=4.20
coop order adjust k3fabcde "Flour was cheaper" --article flour --refund-each 0.20`,
		RunE: func(c *cobra.Command, a []string) (err error) {
			cmd.Order, cmd.Reason = a[0], strings.Join(a[1:], " ")
			amount := func(who, n string) orders.MemberAmount { return orders.MemberAmount{Who: who, Amount: n} }
			if cmd.Refunds, err = parseAssignments(refunds, "WHO=AMOUNT", amount); err != nil {
				return err
			}
			if cmd.Charges, err = parseAssignments(charges, "WHO=AMOUNT", amount); err != nil {
				return err
			}
			return adjustOrder(t, c.Context(), cmd, look, yes)
		},
	}
	fs := c.Flags()
	fs.StringArrayVar(&refunds, "refund", nil, "amount to pay back, as WHO=AMOUNT (repeatable)")
	fs.StringArrayVar(&charges, "charge", nil, "amount to charge, as WHO=AMOUNT (repeatable)")
	fs.StringVar(&cmd.Article, "article", "", "refund or charge everyone who got this article")
	fs.StringVar(&cmd.RefundEach, "refund-each", "", "amount to pay back for each piece or kilogram of it")
	fs.StringVar(&cmd.ChargeEach, "charge-each", "", "amount to charge for each piece or kilogram of it")
	fs.StringVar(&cmd.RefundAll, "refund-all", "", "total to pay back, shared by the value of the goods")
	fs.StringVar(&cmd.ChargeAll, "charge-all", "", "total to charge, shared by the value of the goods")
	fs.BoolVar(&look, "dry-run", false, "show the charges without making them")
	cli.YesFlag(c, &yes)
	return c
}

// adjustOrder shows what an adjustment does, and signs it once the user has confirmed it.
func adjustOrder(t *cli.Terminal, ctx context.Context, cmd orders.AdjustOrder, look, yes bool) error {
	preview, err := cli.CallRoute(t, ctx, ordersapi.AdjustmentPreviewRoute, cmd)
	if err != nil {
		return err
	}
	if look || !yes {
		err = t.Try(ctx, cmd)
	}
	if err != nil {
		return err
	}
	if look {
		return t.PrintResult(preview, func() {
			var rows [][]string
			for _, l := range preview.Lines {
				rows = append(rows, []string{cli.Line(l.Who.Name), t.Amount(l.Refunded, preview.Unit),
					t.Amount(l.Charged, preview.Unit), t.Amount(l.Owed, preview.Unit)})
			}
			t.PrintTable([]string{"MEMBER", "REFUNDED", "CHARGED", "OWED"}, rows)
			for _, l := range preview.Lines {
				noteSetOff(t, l, preview.Unit)
			}
			t.Warn(preview.Held)
			t.Warn(preview.Doubt)
		})
	}
	noteAdjustment(t, preview)
	if !yes {
		if err := t.Confirm("Record these amounts?", "an adjustment moves money", false); err != nil {
			return err
		}
		cmd.Seen = &preview.Seen
	}
	return t.Sign(ctx, cmd, "amounts recorded")
}

func noteAdjustment(t *cli.Terminal, preview ordersapi.AdjustmentPreviewResponse) {
	for _, l := range preview.Lines {
		switch name := cli.Line(l.Who.Name); {
		case l.SetOff != "":
			noteSetOff(t, l, preview.Unit)
		case strings.HasPrefix(l.Amount, "-"):
			t.Note("%s gets %s back", name, t.Sum(l.Refunded, preview.Unit))
		case l.Amount == l.Charged:
			t.Note("%s is charged %s", name, t.Sum(l.Charged, preview.Unit))
		default:
			t.Note("! %s is charged %s, and is asked to accept %s more", name, t.Sum(l.Charged, preview.Unit),
				t.Sum(l.Owed, preview.Unit))
		}
	}
	t.Warn(preview.Held)
	t.Warn(preview.Doubt)
}

func noteSetOff(t *cli.Terminal, l ordersapi.AdjustmentLine, unit string) {
	if l.SetOff != "" {
		t.Note("%s is asked to pay %s less, and gets %s back", cli.Line(l.Who.Name), t.Sum(l.SetOff, unit),
			t.Sum(l.Refunded, unit))
	}
}

func printAdjustments(t *cli.Terminal, out ordersapi.SettlementResponse) {
	var rows [][]string
	for _, a := range out.Adjustments {
		rows = append(rows, []string{t.When(a.Time), cli.Line(a.Who.Name), t.Amount(a.Amount, a.Unit),
			t.Amount(a.Owed, a.Unit), cli.Line(a.By.Name), cli.Line(a.Reason)})
	}
	t.PrintTable([]string{"WHEN", "MEMBER", "AMOUNT", "OWED", "BY", "REASON"}, rows)
}
