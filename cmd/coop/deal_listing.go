package main

import (
	"context"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func listingStockCmd(t *terminal) *cobra.Command {
	var w wish.SetStock
	var count int64
	var loan bool
	c := &cobra.Command{
		Use: "stock ID [--count N] [--mode MODE]", Short: "Show or set the stock of a listing",
		Long: "Without flags, shows the stock. In mode manual you answer each request. In mode first-come, requests\n" +
			"are accepted automatically while stock lasts, and later ones queue. In mode bookable, people request\n" +
			"dates. In mode unlimited, nothing is counted. Set the stock again after you change the price.",
		Example: `coop listing stock k3fabcde --count 12 --mode first-come
coop listing stock k3fabcde --mode bookable --loan`,
		Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			if c.Flags().Changed("count") {
				w.Count = &count
			}
			if c.Flags().Changed("loan") {
				w.Loan = &loan
			}
			if w == (wish.SetStock{}) {
				return t.showStock(c.Context(), a[0])
			}
			w.Listing = a[0]
			return t.make(c.Context(), w, "stock saved")
		},
	}
	c.Flags().Int64Var(&count, "count", 0, "the unsold items, or how many can be booked at once")
	c.Flags().StringVar(&w.Mode, "mode", "", "manual, first-come, bookable or unlimited")
	c.Flags().BoolVar(&loan, "loan", false, "the item is lent and must be returned")
	return c
}

func (t *terminal) showStock(ctx context.Context, id string) error {
	s, err := ask(t, ctx, api.StockR, api.IDQ{ID: id})
	if err != nil {
		return err
	}
	return t.answer(s, func() {
		loan := t.cell("no")
		if s.Loan {
			loan = t.cell("yes")
		}
		t.table([]string{"ID", "MODE", "QUANTITY", "QUEUE", "LOAN"}, [][]string{
			{t.id(s.Listing.String()), s.Mode, strconv.FormatInt(s.Count, 10), strconv.Itoa(s.Queue), loan},
		})
		if s.Outdated {
			t.note("! the price has changed. Requests are accepted automatically again once the stock is set")
		}
	})
}

func listingMatchesCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "matches [ID]", Short: "Find offers for your needs, and needs for your offers",
		Args: args(cobra.MaximumNArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.MatchesR, api.MatchesQ{Listing: optionalArg(a)})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, m := range out.Matches {
					for _, l := range m.With {
						rows = append(rows, []string{
							t.id(l.ID.String()), t.cell(l.Kind), line(l.Title), line(l.Owner.Name),
							line(m.Listing.Title),
						})
					}
				}
				t.table([]string{"ID", "KIND", "TITLE", "BY", "YOUR LISTING"}, rows)
				t.note(oneOr(len(rows), "%d match", "%d matches"), len(rows))
			})
		},
	}
}

func saveSearchCmd(t *terminal) *cobra.Command {
	var q api.SavedSearch
	c := &cobra.Command{
		Use: "save-search WORDS…", Short: "Get notified of new listings that contain these words",
		Args: args(cobra.MinimumNArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			q.Words = strings.Join(a, " ")
			out, err := ask(t, c.Context(), api.SaveSearchR, q)
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.note("✓ search saved on this computer. Matches appear in `coop news`") })
		},
	}
	c.Flags().StringVar(&q.Kind, "kind", "", "filter by kind: offer or need")
	return c
}

func searchesCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "searches", Short: "List your saved searches", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := ask(t, c.Context(), api.SearchesR, api.Nothing{})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, s := range out.Searches {
					rows = append(rows, []string{line(s.Words), t.cell(s.Kind)})
				}
				t.table([]string{"SEARCH", "KIND"}, rows)
				t.note(oneOr(len(rows), "%d saved search", "%d saved searches"), len(rows))
			})
		},
	}
}

func deleteSearchCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "delete-search WORDS…", Short: "Delete a saved search", Args: args(cobra.MinimumNArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.DeleteSearchR, api.SavedSearch{Words: strings.Join(a, " ")})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.note("✓ search deleted") })
		},
	}
}
