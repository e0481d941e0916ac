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
	return listCmd(t, api.OrdersR, printOrders, &cobra.Command{
		Use: "list", Short: "List orders, latest first",
	}, func(q *api.OrdersQ, in *inputs) {
		in.BoolVar(&q.Active, "active", false, "list only orders that are in progress")
	})
}

func printOrders(t *terminal, out api.OrdersA) {
	var rows [][]string
	for _, o := range out.Orders {
		rows = append(rows, []string{t.id(o.ID.String()), line(o.Title), orderStatus(t, o.Status),
			strconv.Itoa(o.Baskets), t.optionalTime(o.Closes)})
	}
	t.printTable([]string{"ID", "TITLE", "STATUS", "BASKETS", "CLOSES"}, rows)
}

func orderShowCmd(t *terminal) *cobra.Command {
	var list string
	q := api.OrderQ{Members: true}
	c := &cobra.Command{
		Use: "show ID", Short: "Show an order with its articles, or one of its lists", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			if err := oneOf("list", list, api.OrderLists()...); err != nil {
				return err
			}
			if q.ID = a[0]; list != "" && (q.Page != 0 || q.Search+q.Category+q.Only != "") {
				return usage("usage: %s", "coop order show ID --list LIST")
			}
			return callAndPrint(t, c.Context(), api.OrderR, q, func(o api.OrderA) { printOrderList(t, o, list) })
		},
	}
	orderListFlag(c, &list)
	c.Flags().StringVar(&q.Search, "search", "", "show the offered articles that contain all of these words")
	c.Flags().StringVar(&q.Category, "category", "", "show the offered articles of one category")
	c.Flags().StringVar(&q.Only, "only", "", "mine (your basket) or almost-full (cases that need a little more)")
	c.Flags().IntVar(&q.Page, "page", 0, "show this page of the offered articles")
	return c
}

func orderListFlag(c *cobra.Command, list *string) {
	c.Flags().StringVar(list, "list", "", "supplier (what to order), members or articles (packing lists), or amounts")
}

func printOrderList(t *terminal, o api.OrderA, list string) {
	var shares []api.Share
	switch list {
	case "":
		printOrder(t, o)
	case "supplier":
		var rows [][]string
		for _, a := range o.ToOrder() {
			rows = append(rows, []string{line(a.Code), articleName(a.Article), strconv.FormatInt(a.Cases, 10),
				t.quantity(a.Ordered, a.Weighed), t.amount(a.Value, o.Unit)})
		}
		t.printTable([]string{"CODE", "ARTICLE", "CASES", "QUANTITY", "NET"}, rows)
	case "amounts":
		printOrderAmounts(t, o)
	case "members":
		for _, m := range o.ForPacking().Members {
			shares = append(shares, m.Shares...)
		}
		printOrderShares(t, shares, o.Unit)
	case "articles":
		for _, p := range o.ForPacking().ByArticle() {
			shares = append(shares, p.Shares...)
		}
		printOrderShares(t, shares, o.Unit)
	}
}

// articleName returns an article's name with its measure.
func articleName(a api.Article) string {
	if a.Measure == "" {
		return line(a.Name)
	}
	return line(a.Name + " (" + a.Measure + ")")
}

// formatWantedQuantity formats a count with its tolerance, as in "2+1".
func formatWantedQuantity(t *terminal, count, tolerance string, weighed bool) string {
	if tolerance == "0" {
		return t.quantity(count, weighed)
	}
	return t.number(count) + "+" + t.quantity(tolerance, weighed)
}

// articlePrice formats a price for a piece or a kilogram.
func articlePrice(t *terminal, price, unit string, weighed bool) string {
	if weighed {
		return t.amount(price, unit) + "/kg"
	}
	return t.amount(price, unit)
}

func printOrder(t *terminal, o api.OrderA) {
	if t.quiet {
		fmt.Fprintln(t.out, o.ID)
		return
	}
	var supplier, reserved, maximum string
	if o.Supplier != nil {
		supplier = o.Supplier.Name
	}
	if o.Reserved != "" {
		reserved, maximum = t.amount(o.Reserved, o.Unit), t.amount(o.Mine.Maximum, o.Unit)
	}
	fmt.Fprintln(t.out, line(o.Title))
	t.printFields("id", o.ID.String(), "status", orderStatus(t, o.Status), "supplier", supplier, "note", o.Note,
		"closes", t.optionalTime(o.Closes), "pickup", t.optionalTime(o.Pickup), "baskets", strconv.Itoa(o.Baskets),
		"net value", t.amount(o.Value, o.Unit), "minimum", t.amount(o.Minimum, o.Unit),
		"markup", t.number(o.Markup)+"%", "reserved", reserved, "at most", maximum)
	fmt.Fprintln(t.out)
	var rows [][]string
	for _, a := range o.Articles {
		if a.Withdrawn {
			continue
		}
		var filling, mine string
		if a.Filling != "" {
			filling = t.number(a.Filling) + "/" + t.quantity(a.Case, a.Weighed)
		}
		if a.Mine != nil {
			mine = formatWantedQuantity(t, a.Mine.Count, a.Mine.Tolerance, a.Weighed)
		}
		rows = append(rows, []string{line(a.Code), articleName(a.Article), articlePrice(t, a.Price, o.Unit, a.Weighed),
			t.quantity(a.Case, a.Weighed), t.quantity(a.Ordered, a.Weighed), filling, mine})
	}
	t.printTable([]string{"CODE", "ARTICLE", "PRICE", "CASE", "ORDERED", "NEXT CASE", "YOU"}, rows)
	switch printBasketWarnings(t, o); {
	case o.Found != nil && o.Found.Pages > 1:
		t.note("page %d of %d; choose another with --page", o.Found.Page, o.Found.Pages)
	case o.Found == nil && o.Catalogue && o.Status == "open":
		t.note("only articles that somebody ordered are listed; find the others with --search or --page")
	}
	if o.Status == "open" {
		t.printNextStepsFor(o.ID, "fill your basket: coop order basket ID CODE=COUNT")
	}
	printOrderSteps(t, o)
}

func printOrderShares(t *terminal, shares []api.Share, unit string) {
	var rows [][]string
	for _, s := range shares {
		rows = append(rows, []string{line(s.Who.Name), line(s.Code), line(s.Name),
			formatWantedQuantity(t, s.Count, s.Tolerance, s.Weighed), t.quantity(s.Quantity, s.Weighed),
			t.amount(s.Charge, unit), articlePrice(t, s.Price, unit, s.Weighed)})
	}
	t.printTable([]string{"MEMBER", "CODE", "ARTICLE", "ORDERED", "GETS", "AMOUNT", "PRICE"}, rows)
}

func printOrderAmounts(t *terminal, o api.OrderA) {
	var rows [][]string
	for _, m := range o.Members {
		rows = append(rows, []string{line(m.Who.Name), t.amount(m.Charge, o.Unit), t.amount(m.Refunded, o.Unit),
			t.amount(m.Owed, o.Unit)})
	}
	t.printTable([]string{"MEMBER", "AMOUNT", "REFUNDED", "OWED"}, rows)
}

func showBasket(t *terminal, ctx context.Context, id string) error {
	o, err := callRoute(t, ctx, api.OrderR, api.OrderQ{ID: id})
	if err != nil {
		return err
	}
	mine := cmp.Or(o.Mine, &api.OrderMember{Shares: []api.Share{}})
	return t.printResult(mine, func() {
		printOrderShares(t, mine.Shares, o.Unit)
		printBasketTotals(t, o)
		printBasketWarnings(t, o)
	})
}

// printBasketTotals says what the user's basket will cost, or did.
func printBasketTotals(t *terminal, o api.OrderA) {
	m := o.Mine
	sum := func(n string) string { return t.sum(n, o.Unit) }
	isZero := func(n string) bool { return strings.Trim(n, "0.") == "" }
	switch {
	case m == nil:
		t.note("your basket is empty")
		return
	case o.Status == "open" && m.Estimate == m.Maximum:
		t.note("at most %s", sum(m.Maximum))
		return
	case o.Status == "open":
		t.note("about %s, at most %s", sum(m.Estimate), sum(m.Maximum))
		return
	case isZero(m.Delivery):
		t.note("total: %s", sum(m.Total))
	default:
		t.note("total: %s, with your share of delivery charges (%s)", sum(m.Total), sum(m.Delivery))
	}
	if !isZero(m.Owed) {
		t.note("charge: %s; above your maximum: %s", sum(m.Charge), sum(m.Owed))
	}
	for _, c := range m.Corrections {
		t.note("corrected by %s: %s (%s)", c.By.Name, sum(c.Amount), c.Note)
	}
	if !isZero(m.Refunded) {
		t.note("refunded to you: %s", sum(m.Refunded))
	}
	if !isZero(m.Unpaid) {
		t.note("! still owed: %s", sum(m.Unpaid))
	}
}

func printBasketWarnings(t *terminal, o api.OrderA) {
	for _, why := range o.Warnings {
		t.note("! %s", formatMessage(why))
	}
	if o.Overdue && strings.Trim(o.Reserved, "0.") != "" {
		t.printNextStepsFor(o.ID, "the delivery is overdue; to free your money: coop order release ID")
	}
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
			out, err := callRoute(t, c.Context(), api.OrderFileR, q)
			if err != nil {
				return err
			}
			if len(a) == 1 {
				return t.printResult(out, func() { _, _ = t.out.Write(out.File) })
			}
			if err := writeNew(a[1], out.File); err != nil {
				return err
			}
			return t.printResult(api.Nothing{}, func() { t.note("✓ list saved to %s", a[1]) })
		},
	}
	orderListFlag(c, &q.List)
	c.Flags().StringVar(&q.Format, "format", "", "csv or xlsx (default: from the file's name)")
	c.Flags().BoolVar(&q.DecimalComma, "decimal-comma", false, "write CSV with decimal commas and semicolons")
	return c
}

// orderStatus words the status of an order. A pipe gets the value unchanged.
func orderStatus(t *terminal, status string) string {
	shown, ok := map[string]string{
		"incomplete": msg("still arriving"), "delivered": msg("not charged yet"), "settled": msg("charged"),
		"failed": msg("below minimum"),
	}[status]
	if ok && t.tty && !t.quiet {
		return t.tr(shown)
	}
	return t.cell(status)
}
