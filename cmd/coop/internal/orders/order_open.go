package orders

import (
	"fmt"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/ui/api/ordersapi"
)

func orderOpenCmd(t *cli.Terminal) *cobra.Command {
	var q ordersapi.OpenOrderRequest
	var file supplierFileFlags
	c := &cobra.Command{
		Use: "open [FILE|-] [--supplier NAME]", Short: "Open an order from a price list or a catalogue",
		Args: cli.Args(cobra.MaximumNArgs(1)),
		Long: `Opens an order for each supplier in a price list, and adds the articles to their catalogues.
Without a file, it opens one from the catalogue of --supplier. Only buyers can open orders.
The markup, minimum and fund are by default those of the supplier's previous order.
For the columns of a price list, see: coop supplier import --help`,
		Example: `coop order open prices.csv --title "Week 20" --unit euro --markup 5`,
		RunE: func(c *cobra.Command, a []string) (err error) {
			if q.SupplierFile, err = file.read(t, a); err != nil {
				return err
			}
			return cli.CallAndPrint(t, c.Context(), ordersapi.OpenOrderRoute, q, func(out ordersapi.StockedResponse) {
				printOpenedOrders(t, out)
			})
		},
	}
	file.bind(c)
	fs := c.Flags()
	fs.StringVar(&q.Title, "title", "", "title of the order (default: the supplier's name)")
	fs.StringVar(&q.Note, "note", "", "note for the members, such as when to collect the goods")
	fs.StringVar(&q.Closes, "until", "", `when the order closes automatically, such as "2030-05-14 18:00"`)
	fs.StringVar(&q.Pickup, "pickup", "", `when members collect the goods, such as "2030-05-17 16:00"`)
	fs.BoolVar(&q.Repeat, "repeat", false, "open the next order from the catalogue every week; needs --until")
	fs.StringVar(&q.Every, "every", "",
		"repeat after this number of weeks, or each month or month-end on the same weekday")
	fs.StringVar(&q.Minimum, "minimum", "", "least net value; below it, the closed order waits for a buyer")
	fs.StringVar(&q.Markup, "markup", "", "percentage that the co-op adds to the prices")
	fs.StringVar(&q.Fund, "fund", "", "fund that the members pay, or treasury")
	fs.StringVar(&q.Series, "series", "",
		"name for standing orders (default: the supplier's, or a new one if it repeats)")
	fs.StringArrayVar(&q.Categories, "category", nil, "offer only the articles of this category (repeatable)")
	fs.BoolVar(&q.Look, "dry-run", false, "preview the orders without opening them")
	return c
}

func printOpenedOrders(t *cli.Terminal, out ordersapi.StockedResponse) {
	for _, o := range out.Orders {
		if o.ID == nil {
			t.Note(cli.Pluralize(o.Articles, "would open %q with %d article", "would open %q with %d articles"),
				cli.Line(o.Title), o.Articles)
			continue
		}
		if t.Quiet || !t.TTY {
			fmt.Fprintln(t.Out, *o.ID)
		}
		t.Note(cli.Pluralize(o.Articles, "✓ opened %q with %d article: %s", "✓ opened %q with %d articles: %s"),
			cli.Line(o.Title), o.Articles, o.ID.Short())
	}
	shared.PrintCatalogueNotes(t, out)
	if out.ID != nil {
		t.PrintNextStepsFor(*out.ID, "see the articles: coop order show ID")
	}
}
