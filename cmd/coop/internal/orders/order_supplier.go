package orders

import (
	"context"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
)

func supplierCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "supplier", Short: "Manage suppliers and their catalogues",
		Aliases: []string{"suppliers"},
	}
	c.AddCommand(
		cli.ListCmd(t, ordersapi.SuppliersRoute, printSuppliers, &cobra.Command{
			Use: "list", Short: "List the suppliers and what the co-op owes them",
		}, nil),
		cli.ListCmd(t, ordersapi.CatalogueRoute, printCatalogue, &cobra.Command{
			Use: "show NAME", Short: "Show a supplier's catalogue",
			Annotations: cli.ListOf("Articles"),
		}, func(q *ordersapi.CatalogueRequest, in *cli.Inputs) {
			in.Required(&q.Supplier)
			in.StringVar(&q.Search, "search", "", "only articles that have all these words")
			in.StringVar(&q.Category, "category", "", "only articles of this category")
		}),
		supplierImportCmd(t), supplierAddCmd(t), catalogueArticleCmd(t), ownGoodsCmd(t),
	)
	return c
}

func printSuppliers(t *cli.Terminal, out ordersapi.SuppliersResponse) {
	var rows [][]string
	for _, s := range out.Suppliers {
		rows = append(rows, []string{t.ID(s.ID.String()), cli.Line(s.Name), strconv.Itoa(s.Articles),
			t.Amount(s.Owed, s.Unit)})
	}
	t.PrintTable([]string{"ID", "NAME", "ARTICLES", "OWED"}, rows)
}

func printCatalogue(t *cli.Terminal, out ordersapi.CatalogueResponse) {
	var rows [][]string
	for _, a := range out.Articles {
		rows = append(rows, []string{cli.Line(a.Code), articleName(a), cli.Line(a.Category),
			shared.ArticlePrice(t, a.Net, out.Supplier.Unit, a.Weighed), t.Quantity(a.Case, a.Weighed)})
	}
	t.PrintTable([]string{"CODE", "ARTICLE", "CATEGORY", "NET", "CASE"}, rows)
}

func supplierAddCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "add NAME", Short: "Add a supplier without a catalogue",
	}, func(cmd *orders.AddSupplier, in *cli.Inputs) {
		in.Required(&cmd.Name)
		cli.UnitFlag(in.Cmd, &cmd.Unit)
	}, func(ctx context.Context, cmd orders.AddSupplier) error {
		return t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
			made, err := c.Do(ctx, cmd)
			if err != nil {
				return err
			}
			// A supplier's ID is derived from its name. In JSON, id is always the record.
			if added, err := api.Call(ctx, c, ordersapi.CatalogueRoute,
				ordersapi.CatalogueRequest{Supplier: cmd.Name}); err == nil && !t.JSON {
				made.ID = added.Supplier.ID
			}
			return t.PrintSigned(made, "supplier added")
		})
	})
}

func supplierImportCmd(t *cli.Terminal) *cobra.Command {
	var q ordersapi.ImportCatalogueRequest
	var file supplierFileFlags
	var yes bool
	c := &cobra.Command{
		Use: "import FILE|-", Short: "Update catalogues from a price list", Args: cli.Args(cobra.ExactArgs(1)),
		Long: `Makes the catalogue of each supplier in a CSV, xlsx, ods or BNN file equal to that file. Coop
shows what changed and what members will pay, and asks before it changes or removes articles.
Rows without a usable price are skipped. After any other error, nothing is imported.

A table needs a name and a price for each article. Optional columns: supplier, code, category,
unit, measure, case (pieces per case), case_kg, step, tax, deposit, origin and note. Articles
with the unit kg are sold by weight.

If the heading does not say what a price buys or whether it includes tax, Coop asks for
--price-per or --prices. With --supplier, it remembers your choices for the next file.`,
		Example: "coop supplier import prices.xlsx --supplier Mill --unit euro",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if q.SupplierFile, err = file.read(t, a); err != nil {
				return err
			}
			return importCatalogue(t, c.Context(), q, yes, a[0] == "-")
		},
	}
	file.bind(c)
	c.Flags().BoolVar(&q.Keep, "keep", false, "keep articles that are missing from the file")
	c.Flags().StringArrayVar(&q.SkipOrders, "skip-order", nil, "ID of an open order to leave as it is (repeatable)")
	c.Flags().StringArrayVar(&q.Same, "same", nil, "code of an article that only has a new name (repeatable)")
	c.Flags().BoolVar(&q.Look, "dry-run", false, "preview the import without changing anything")
	cli.YesFlag(c, &yes)
	return c
}

// askAboutNewNames asks which of the renamed articles are still the same, and returns the preview with those answers.
func askAboutNewNames(
	t *cli.Terminal, ctx context.Context, q *ordersapi.ImportCatalogueRequest, out ordersapi.StockedResponse,
) (ordersapi.StockedResponse, error) {
	if len(q.Same) > 0 { // the flags have decided
		return out, nil
	}
	for _, c := range out.Catalogues {
		for _, r := range c.Renamed {
			t.Note("%q is now %q", cli.Line(r.Before.Name), cli.Line(r.After.Name))
			if slices.Contains(c.Respelled, r.After.Code) {
				t.Note("  this looks like a corrected spelling")
			}
			if t.Confirm("Is it the same article?", "the import would change existing articles", false) == nil {
				q.Same = append(q.Same, r.After.Code)
			}
		}
	}
	var err error
	if len(q.Same) > 0 {
		out, err = cli.CallRoute(t, ctx, ordersapi.ImportCatalogueRoute,
			ordersapi.ImportCatalogueRequest{ImportCatalogue: q.ImportCatalogue, Look: true})
	}
	for i := range out.Catalogues {
		out.Catalogues[i].Renamed = nil
	}
	return out, err
}

func importCatalogue(
	t *cli.Terminal, ctx context.Context, q ordersapi.ImportCatalogueRequest, yes, fromInput bool,
) error {
	out, err := cli.CallRoute(t, ctx, ordersapi.ImportCatalogueRoute,
		ordersapi.ImportCatalogueRequest{ImportCatalogue: q.ImportCatalogue, Look: true})
	if err != nil {
		return err
	}
	if !q.Look && !yes && !fromInput && !t.JSON && t.CanPrompt() {
		if out, err = askAboutNewNames(t, ctx, &q, out); err != nil {
			return err
		}
	}
	if !t.JSON {
		if q.Look {
			shared.PrintImportColumns(t, out.Columns)
		}
		shared.PrintCatalogueChanges(t, out)
	}
	if q.Look {
		return t.PrintResult(out, func() { t.Note("nothing was imported (--dry-run)") })
	}
	if out.Alters() && !yes {
		if err := t.Confirm("Import the file?", "the import would change existing articles", fromInput); err != nil {
			return err
		}
	}
	if out, err = cli.CallRoute(t, ctx, ordersapi.ImportCatalogueRoute, q); err != nil {
		return err
	}
	return t.PrintResult(out, func() {
		t.Note("✓ price list imported")
		if !slices.ContainsFunc(out.Catalogues, func(c ordersapi.CatalogueChange) bool { return c.Orders != nil }) {
			t.Note("  next: open an order: coop order open --supplier NAME")
		}
	})
}
