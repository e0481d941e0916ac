package main

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"coop/ui/api"
)

func orderListCmd(t *terminal) *cobra.Command {
	var q api.OrdersQ
	c := &cobra.Command{
		Use: "list", Short: "List orders, latest first", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := whole(t, c.Context(), api.OrdersR, q)
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, o := range out.Orders {
					rows = append(rows, []string{t.id(o.ID.String()), line(o.Title), t.orderStatus(o.Status),
						strconv.Itoa(o.Baskets), t.whenSet(o.Closes)})
				}
				t.table([]string{"ID", "TITLE", "STATUS", "BASKETS", "CLOSES"}, rows)
			})
		},
	}
	c.Flags().BoolVar(&q.Active, "active", false, "list only orders that are in progress")
	return c
}

func orderShowCmd(t *terminal) *cobra.Command {
	var list string
	c := &cobra.Command{
		Use: "show ID", Short: "Show an order with its articles, or one of its lists", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			if err := oneOf("list", list, api.OrderLists()...); err != nil {
				return err
			}
			o, err := ask(t, c.Context(), api.OrderR, api.OrderQ{ID: a[0], Members: true})
			if err != nil {
				return err
			}
			return t.answer(o, func() { t.printOrderList(o, list) })
		},
	}
	orderListFlag(c, &list)
	return c
}

func orderListFlag(c *cobra.Command, list *string) {
	c.Flags().StringVar(list, "list", "", "supplier (what to order), members or articles (packing lists), or amounts")
}

func (t *terminal) printOrderList(o api.OrderA, list string) {
	var shares []api.Share
	switch list {
	case "":
		t.printOrder(o)
	case "supplier":
		var rows [][]string
		for _, a := range o.ToOrder() {
			rows = append(rows, []string{line(a.Code), articleName(a.Article), strconv.FormatInt(a.Cases, 10),
				t.quantity(a.Ordered, a.Weighed), t.amount(a.Value, o.Unit)})
		}
		t.table([]string{"CODE", "ARTICLE", "CASES", "QUANTITY", "NET"}, rows)
	case "amounts":
		t.printOrderAmounts(o)
	case "members":
		for _, m := range o.Members {
			shares = append(shares, m.Shares...)
		}
		t.printShares(shares, o.Unit)
	case "articles":
		for _, p := range o.ByArticle() {
			shares = append(shares, p.Shares...)
		}
		t.printShares(shares, o.Unit)
	}
}

// articleName returns an article's name with its measure.
func articleName(a api.Article) string {
	if a.Measure == "" {
		return line(a.Name)
	}
	return line(a.Name + " (" + a.Measure + ")")
}

// quantity formats a number of pieces or of kilograms.
func (t *terminal) quantity(n string, weighed bool) string {
	if weighed {
		return t.number(n) + " kg"
	}
	return t.number(n)
}

// wanted formats a count with its tolerance, as in "2+1".
func (t *terminal) wanted(count, tolerance string, weighed bool) string {
	if tolerance == "0" {
		return t.quantity(count, weighed)
	}
	return t.number(count) + "+" + t.quantity(tolerance, weighed)
}

// articlePrice formats a price for a piece or a kilogram.
func (t *terminal) articlePrice(price, unit string, weighed bool) string {
	if weighed {
		return t.amount(price, unit) + "/kg"
	}
	return t.amount(price, unit)
}

func (t *terminal) printOrder(o api.OrderA) {
	if t.quiet {
		fmt.Fprintln(t.out, o.ID)
		return
	}
	var supplier, reserved string
	if o.Supplier != nil {
		supplier = o.Supplier.Name
	}
	if o.Reserved != "" {
		reserved = t.amount(o.Reserved, o.Unit)
	}
	fmt.Fprintln(t.out, line(o.Title))
	t.fields("id", o.ID.String(), "status", t.orderStatus(o.Status), "supplier", supplier, "note", o.Note,
		"closes", t.whenSet(o.Closes), "baskets", strconv.Itoa(o.Baskets), "net value", t.amount(o.Value, o.Unit),
		"minimum", t.amount(o.Minimum, o.Unit), "markup", t.number(o.Markup)+"%", "reserved", reserved)
	fmt.Fprintln(t.out)
	var rows [][]string
	for _, a := range o.Articles {
		var filling, mine string
		if a.Filling != "" {
			filling = t.number(a.Filling) + "/" + t.quantity(a.Case, a.Weighed)
		}
		if a.Mine != nil {
			mine = t.wanted(a.Mine.Count, a.Mine.Tolerance, a.Weighed)
		}
		rows = append(rows, []string{line(a.Code), articleName(a.Article), t.articlePrice(a.Price, o.Unit, a.Weighed),
			t.quantity(a.Case, a.Weighed), t.quantity(a.Ordered, a.Weighed), filling, mine})
	}
	t.table([]string{"CODE", "ARTICLE", "PRICE", "CASE", "ORDERED", "NEXT CASE", "YOU"}, rows)
	if o.Warning != nil {
		t.note("! %s", said(o.Warning))
	}
	if o.Status == "open" {
		t.next(strings.NewReplacer(" ID", " "+o.ID.Short()),
			[]string{msg("fill your basket: coop order basket ID CODE=COUNT")})
	}
	t.printOrderSteps(o)
}

func (t *terminal) printShares(shares []api.Share, unit string) {
	var rows [][]string
	for _, s := range shares {
		rows = append(rows, []string{line(s.Who.Name), line(s.Code), line(s.Name),
			t.wanted(s.Count, s.Tolerance, s.Weighed), t.quantity(s.Quantity, s.Weighed), t.amount(s.Charge, unit)})
	}
	t.table([]string{"MEMBER", "CODE", "ARTICLE", "ORDERED", "GETS", "AMOUNT"}, rows)
}

func (t *terminal) printOrderAmounts(o api.OrderA) {
	var rows [][]string
	for _, m := range o.Members {
		rows = append(rows, []string{line(m.Who.Name), t.amount(m.Charge, o.Unit), t.amount(m.Refunded, o.Unit)})
	}
	t.table([]string{"MEMBER", "AMOUNT", "REFUNDED"}, rows)
}

func (t *terminal) showBasket(ctx context.Context, id string) error {
	o, err := ask(t, ctx, api.OrderR, api.OrderQ{ID: id})
	if err != nil {
		return err
	}
	mine := cmp.Or(o.Mine, &api.OrderMember{Shares: []api.Share{}})
	return t.answer(mine, func() {
		if t.printShares(mine.Shares, o.Unit); o.Warning != nil {
			t.note("! %s", said(o.Warning))
		}
		if o.Mine == nil {
			t.note("your basket is empty")
		}
	})
}

func orderExportCmd(t *terminal) *cobra.Command {
	var q api.OrderFileQ
	c := &cobra.Command{
		Use: "export ID [FILE]", Short: "Save an order's lists as CSV or xlsx", Args: args(cobra.RangeArgs(1, 2)),
		Long: `Writes a list to a new file, or as CSV to standard output. A CSV file holds one list, by default
the supplier's. An xlsx file holds all four unless you choose one. Only the supplier's list
is free of members' names.`,
		Example: "coop order export k3fabcde packing.xlsx --list members",
		RunE: func(c *cobra.Command, a []string) error {
			if q.ID = a[0]; len(a) == 2 && q.Format == "" && strings.EqualFold(filepath.Ext(a[1]), ".xlsx") {
				q.Format = "xlsx"
			}
			if len(a) == 1 && q.Format == "xlsx" && t.tty {
				return usage("usage: %s", "coop order export ID FILE.xlsx")
			}
			out, err := ask(t, c.Context(), api.OrderFileR, q)
			if err != nil {
				return err
			}
			if len(a) == 1 {
				return t.answer(out, func() { _, _ = t.out.Write(out.File) })
			}
			if err := writeNew(a[1], out.File); err != nil {
				return err
			}
			return t.answer(api.Nothing{}, func() { t.note("✓ list saved to %s", a[1]) })
		},
	}
	orderListFlag(c, &q.List)
	c.Flags().StringVar(&q.Format, "format", "", "csv or xlsx (default: from the file's name)")
	c.Flags().BoolVar(&q.DecimalComma, "decimal-comma", false, "write CSV with decimal commas and semicolons")
	return c
}

// orderStatus words the status of an order. A pipe gets the value unchanged.
func (t *terminal) orderStatus(status string) string {
	shown, ok := map[string]string{
		"incomplete": msg("still arriving"), "delivered": msg("not charged yet"), "settled": msg("charged"),
		"failed": msg("below minimum"),
	}[status]
	if ok && t.tty && !t.quiet {
		return t.tr(shown)
	}
	return t.cell(status)
}
