package main

import (
	"context"
	"strconv"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func supplierCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "supplier", Short: "Manage suppliers and their catalogues", GroupID: "trade",
		Aliases: []string{"suppliers"},
	}
	c.AddCommand(supplierListCmd(t), supplierShowCmd(t), supplierImportCmd(t), supplierAddCmd(t))
	return c
}

func supplierListCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List the suppliers and what the co-op owes them", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := ask(t, c.Context(), api.SuppliersR, api.Nothing{})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, s := range out.Suppliers {
					rows = append(rows, []string{t.id(s.ID.String()), line(s.Name), strconv.Itoa(s.Articles),
						t.amount(s.Owed, s.Unit)})
				}
				t.table([]string{"ID", "NAME", "ARTICLES", "OWED"}, rows)
			})
		},
	}
}

func supplierShowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "show NAME", Short: "Show a supplier's catalogue", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.CatalogueR, api.CatalogueQ{Supplier: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, a := range out.Articles {
					rows = append(rows, []string{line(a.Code), articleName(a), line(a.Category),
						t.articlePrice(a.Net, out.Supplier.Unit, a.Weighed), t.quantity(a.Case, a.Weighed)})
				}
				t.table([]string{"CODE", "ARTICLE", "CATEGORY", "NET", "CASE"}, rows)
			})
		},
	}
}

func supplierAddCmd(t *terminal) *cobra.Command {
	var w wish.AddSupplier
	c := &cobra.Command{
		Use: "add NAME", Short: "Add a supplier without a catalogue", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			w.Name = a[0]
			return t.make(c.Context(), w, "supplier added")
		},
	}
	unitFlag(c, &w.Unit)
	return c
}

func supplierImportCmd(t *terminal) *cobra.Command {
	var q api.ImportCatalogueQ
	var file supplierFileFlags
	var yes bool
	c := &cobra.Command{
		Use: "import FILE|-", Short: "Update catalogues from a price list", Args: args(cobra.ExactArgs(1)),
		Long: `Makes the catalogue of each supplier in a CSV, xlsx or ods file equal to that file. Coop shows
what changed, and asks before it changes or removes articles. If any row has an error,
nothing is imported.

The file needs a name and a net price for each article. Optional columns: supplier, code,
category, unit, case (pieces per case), case_kg, step, tax, deposit, origin and note.
Articles with the unit kg are sold by weight.`,
		Example: "coop supplier import prices.xlsx --supplier Mill --unit euro",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if q.SupplierFile, err = file.read(t, a); err != nil {
				return err
			}
			return t.importCatalogue(c.Context(), q, yes, a[0] == "-")
		},
	}
	file.bind(c)
	c.Flags().BoolVar(&q.Keep, "keep", false, "keep articles that are missing from the file")
	c.Flags().BoolVar(&q.Look, "dry-run", false, "preview the import without changing anything")
	c.Flags().BoolVarP(&yes, "yes", "y", false, "do not ask for confirmation")
	return c
}

func (t *terminal) importCatalogue(ctx context.Context, q api.ImportCatalogueQ, yes, fromInput bool) error {
	out, err := ask(t, ctx, api.ImportCatalogueR, api.ImportCatalogueQ{ImportCatalogue: q.ImportCatalogue, Look: true})
	if err != nil {
		return err
	}
	if !t.json {
		t.printCatalogueChanges(out)
	}
	if q.Look {
		return t.answer(out, func() { t.note("nothing was imported (--dry-run)") })
	}
	if out.Alters() && !yes {
		if err := t.agree("Import the file?", "the import would change existing articles", fromInput); err != nil {
			return err
		}
	}
	if out, err = ask(t, ctx, api.ImportCatalogueR, q); err != nil {
		return err
	}
	return t.answer(out, func() {
		t.note("✓ price list imported")
		t.note("  next: open an order: coop order open --supplier NAME")
	})
}

func (t *terminal) printCatalogueChanges(out api.StockedA) {
	for _, c := range out.Catalogues {
		t.note("%s: %d new, %d changed, %d removed, %d unchanged",
			line(c.Supplier.Name), len(c.Added), len(c.Changed), len(c.Removed), c.Same)
		price := func(a api.Article) string { return t.articlePrice(a.Net, c.Unit, a.Weighed) }
		for i := 0; i < len(c.Added) && c.Same+len(c.Changed)+len(c.Removed) > 0; i++ {
			t.note("  + %s, %s", line(c.Added[i].Name), price(c.Added[i]))
		}
		for _, change := range c.Changed {
			if before, after := price(change.Before), price(change.After); before != after {
				t.note("  ~ %s, %s → %s", line(change.After.Name), before, after)
			} else {
				t.note("  ~ %s (same price, other details)", line(change.After.Name))
			}
		}
		for _, a := range c.Removed {
			t.note("  - %s", line(a.Name))
		}
	}
	t.printStockingNotes(out)
}

func (t *terminal) printStockingNotes(out api.StockedA) {
	for _, note := range out.Notes {
		t.note("  %s", said(note))
	}
	t.shutOut(out.ShutOut)
}
