package market

import (
	"context"
	"strconv"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/market"
	"coop/ui/api"
	"coop/ui/api/marketapi"
)

func listingStockCmd(t *cli.Terminal) *cobra.Command {
	var cmd market.SetStock
	var count int64
	var loan bool
	c := &cobra.Command{
		Use: "stock ID [--count N] [--mode MODE]", Short: "Show or set the stock of a listing",
		Long: "Without flags, shows the stock. In mode manual you answer each request. In mode first-come, requests\n" +
			"are accepted automatically while stock lasts, and later ones queue. In mode bookable, people request\n" +
			"dates. In mode unlimited, nothing is counted. Set the stock again after you change the price.",
		Example: `coop listing stock k3fabcde --count 12 --mode first-come
coop listing stock k3fabcde --mode bookable --loan`,
		Args: cli.Args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			cmd.Count, cmd.Loan = cli.IfGiven(c, "count", &count), cli.IfGiven(c, "loan", &loan)
			if cmd == (market.SetStock{}) {
				return showStock(t, c.Context(), a[0])
			}
			cmd.Listing = a[0]
			return t.Sign(c.Context(), cmd, "stock saved")
		},
	}
	c.Flags().Int64Var(&count, "count", 0, "the unsold items, or how many can be booked at once")
	c.Flags().StringVar(&cmd.Mode, "mode", "", "manual, first-come, bookable or unlimited")
	c.Flags().BoolVar(&loan, "loan", false, "the item is lent and must be returned")
	return c
}

func showStock(t *cli.Terminal, ctx context.Context, id string) error {
	return cli.CallAndPrint(t, ctx, marketapi.StockRoute, api.IDRequest{ID: id}, func(s marketapi.Stock) {
		loan := t.Cell("no")
		if s.Loan {
			loan = t.Cell("yes")
		}
		t.PrintTable([]string{"ID", "MODE", "QUANTITY", "QUEUE", "LOAN"}, [][]string{
			{t.ID(s.Listing.String()), s.Mode, strconv.FormatInt(s.Count, 10), strconv.Itoa(s.Queue), loan},
		})
		if s.Outdated {
			t.Note("! the price has changed. Requests are accepted automatically again once the stock is set")
		}
	})
}

func listingMatchesCmd(t *cli.Terminal) *cobra.Command {
	return cli.ListCmd(t, marketapi.MatchesRoute, printMatches, &cobra.Command{
		Use: "matches [ID]", Short: "Find offers for your needs, and needs for your offers",
	}, func(q *marketapi.MatchesRequest, in *cli.Inputs) { in.Optional(&q.Listing) })
}

func printMatches(t *cli.Terminal, out marketapi.MatchesResponse) {
	var rows [][]string
	for _, m := range out.Matches {
		for _, l := range m.With {
			rows = append(rows, []string{
				t.ID(l.ID.String()), t.Cell(l.Kind), cli.Line(l.Title), cli.Line(l.Owner.Name),
				cli.Line(m.Listing.Title),
			})
		}
	}
	t.PrintTable([]string{"ID", "KIND", "TITLE", "BY", "YOUR LISTING"}, rows)
	t.Note(cli.Pluralize(len(rows), "%d match", "%d matches"), len(rows))
}

func saveSearchCmd(t *cli.Terminal) *cobra.Command {
	return cli.QueryCmd(t, marketapi.SaveSearchRoute, func(t *cli.Terminal, _ api.Nothing) {
		t.Note("✓ search saved on this computer. Matches appear in `coop news`")
	}, &cobra.Command{
		Use: "save-search WORDS…", Short: "Get notified of new listings that contain these words",
	}, func(q *marketapi.SavedSearch, in *cli.Inputs) {
		in.Words(&q.Words, 1)
		in.StringVar(&q.Kind, "kind", "", "filter by kind: offer or need")
	})
}

func searchesCmd(t *cli.Terminal) *cobra.Command {
	return cli.ListCmd(t, marketapi.SearchesRoute, printSearches, &cobra.Command{
		Use: "searches", Short: "List your saved searches",
	}, nil)
}

func printSearches(t *cli.Terminal, out marketapi.SearchesResponse) {
	var rows [][]string
	for _, s := range out.Searches {
		rows = append(rows, []string{cli.Line(s.Words), t.Cell(s.Kind)})
	}
	t.PrintTable([]string{"SEARCH", "KIND"}, rows)
	t.Note(cli.Pluralize(len(rows), "%d saved search", "%d saved searches"), len(rows))
}

func deleteSearchCmd(t *cli.Terminal) *cobra.Command {
	return cli.QueryCmd(t, marketapi.DeleteSearchRoute, func(t *cli.Terminal, _ api.Nothing) {
		t.Note("✓ search deleted")
	}, &cobra.Command{
		Use: "remove-search WORDS…", SuggestFor: []string{"delete-search"}, Short: "Delete a saved search",
	}, func(q *marketapi.SavedSearch, in *cli.Inputs) { in.Words(&q.Words, 1) })
}
