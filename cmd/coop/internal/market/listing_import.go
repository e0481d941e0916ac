package market

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/service/market"
	"coop/ui/api"
	"coop/ui/api/marketapi"
)

// importFlags holds the flags of "listing import".
type importFlags struct {
	marketapi.ImportRequest
	columns []string // the values of --map, as FIELD=COLUMN
	yes     bool
}

func listingImportCmd(t *cli.Terminal) *cobra.Command {
	var f importFlags
	var from string
	c := &cobra.Command{
		Use: "import FILE|-", Short: "Import listings from a price list or a previous co-op",
		Args: cli.Args(cobra.MaximumNArgs(1)),
		Long: `Creates a listing for each row of a CSV, Excel (.xlsx) or OpenDocument (.ods) file (- reads
standard input). If any row has an error, nothing is imported and Coop lists the rows to fix.

The file needs a header row with a title and a price column. Common names in several
languages are recognised. --dry-run shows how each column was read, and --map corrects it.
Optional columns: code, unit, measure (the contents of one item), per (the quantity that the
price is for), variant, category, supplier, case, case_kg, origin, note, quantity, kind, text,
tags, place, expires, status, list and currency.

A row updates a listing in the same list that has the same title and unit, or the same code
and a similar title. Coop shows the old and new values and asks before it changes listings.
Listings that are missing from the file stay open unless you use --close-gone.

With --from, your open listings are copied from a previous co-op. Listings that were
already copied are skipped.`,
		Example: "coop listing import mill.csv --unit euro --dry-run",
		RunE: func(c *cobra.Command, a []string) error {
			if from != "" && len(a) == 0 {
				return importFrom(t, c.Context(), from)
			}
			if from != "" || len(a) == 0 {
				return cli.WithHint(cli.UsageError("give either a file or a previous data folder with --from"),
					"usage: %s", "coop listing import FILE | --from OLD-FOLDER")
			}
			var err error
			f.Columns, err = shared.ParseColumns(f.columns)
			if err == nil {
				f.File, err = t.ReadPriceList(a[0], listing.MaxFileLen)
			}
			if err != nil {
				return err
			}
			return importFile(t, c.Context(), f, a[0] == "-")
		},
	}
	shared.PredecessorFlag(c, &from)
	fs := c.Flags()
	fs.StringVar(&f.Unit, "unit", "", "currency of prices that do not name one, such as euro")
	fs.StringVar(&f.Decimals, "decimals", "", "decimal separator: comma or point (default: detected from the file)")
	fs.StringVar(&f.List, "list", "", `name of the list (default: the supplier column, or "price list")`)
	fs.StringArrayVar(&f.columns, "map", nil,
		"read a field from a column, as FIELD=COLUMN, or from none, as FIELD= (repeatable)")
	cli.EncodingFlag(c, &f.Encoding)
	fs.StringVar(&f.Sheet, "sheet", "", "sheet of the workbook to read, if several have a price list")
	fs.IntVar(&f.HeaderRow, "header-row", 0, "number of the row with the headings (default: detected)")
	fs.BoolVar(&f.TrustCodes, "trust-codes", false, "update the listing with a row's code even if its title differs")
	fs.BoolVar(&f.CloseGone, "close-gone", false, "close your listings in this list that are missing from the file")
	fs.BoolVar(&f.Look, "dry-run", false, "preview the import without changing anything")
	cli.YesFlag(c, &f.yes)
	return c
}

// importFile imports a price list. It asks for confirmation if existing listings would change.
func importFile(t *cli.Terminal, ctx context.Context, f importFlags, fromInput bool) error {
	look := f.ImportRequest
	look.Look = true
	would, err := callImport(t, ctx, look)
	if err != nil {
		return err
	}
	if f.Look {
		return t.PrintResult(would, func() {
			printImportPreview(t, would, f.CloseGone)
			t.Note("nothing was imported (--dry-run)")
		})
	}
	changes := len(would.Changed)+len(would.Reused) > 0 || (f.CloseGone && len(would.Gone) > 0)
	if !f.yes && changes {
		if !t.JSON {
			printImportPreview(t, would, f.CloseGone)
		}
		if err := t.Confirm("Import the file?", "the import would change existing listings", fromInput); err != nil {
			return err
		}
	}
	out, err := callImport(t, ctx, f.ImportRequest)
	if err != nil {
		return err
	}
	return t.PrintResult(out, func() { reportImport(t, out, f.CloseGone) })
}

// callImport runs or previews an import. While that takes long, it reports that it is still working.
func callImport(
	t *cli.Terminal, ctx context.Context, q marketapi.ImportRequest,
) (out marketapi.ImportResponse, err error) {
	err = t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
		done, started := make(chan error, 1), time.Now()
		go func() {
			var err error
			out, err = api.Call(ctx, c, marketapi.ImportRoute, q)
			done <- err
		}()
		for tick := time.Tick(cli.ProgressInterval); ; {
			select {
			case err := <-done:
				return err
			case <-tick:
				if t.TTY {
					t.Note("  still working on the file (%d s)", int(time.Since(started).Seconds()))
				}
			}
		}
	})
	return out, err
}

func reportImport(t *cli.Terminal, out marketapi.ImportResponse, closeGone bool) {
	printImportedIDs(t, out.IDs)
	if len(out.New) == len(out.IDs) && out.Same+len(out.Gone) == 0 {
		NoteImported(t, len(out.New))
	} else {
		t.Note("✓ %s", importSummary(t, out, closeGone))
	}
	printImportNotes(t, out)
	if len(out.Gone) > 0 && !closeGone {
		t.Note("  next: to close the listings that are missing from the file, import it again with --close-gone")
	}
	t.WarnIfRejected(out.ShutOut)
}

// NoteImported confirms that n listings were imported.
func NoteImported(t *cli.Terminal, n int) {
	t.Note(cli.Pluralize(n, "✓ %d listing imported", "✓ %d listings imported"), n)
}

func importSummary(t *cli.Terminal, out marketapi.ImportResponse, closeGone bool) string {
	added := len(out.New)
	changed := len(out.Changed)
	missing := len(out.Gone)
	switch {
	case len(out.IDs) > 0 && added+changed+missing == 0:
		return t.Tr("already imported with this --once key (listings: %d)", len(out.IDs))
	case closeGone:
		return t.Tr("%d new, %d changed, %d closed, %d unchanged", added, changed, missing, out.Same)
	}
	return t.Tr("%d new, %d changed, %d missing, %d unchanged", added, changed, missing, out.Same)
}

// maxPreviewRows is how many titles or rows of each kind a preview lists.
const maxPreviewRows = 5

// printImportPreview prints what an import would do.
func printImportPreview(t *cli.Terminal, out marketapi.ImportResponse, closeGone bool) {
	t.Note("%s", importSummary(t, out, closeGone))
	for _, list := range []struct {
		what   string
		titles []string
	}{{t.Tr("new"), out.New}, {t.Tr("changed"), out.Changed}, {t.Tr("missing"), out.Gone}} {
		if n := len(list.titles); n > 0 {
			titles := strings.Join(list.titles[:min(n, maxPreviewRows)], ", ")
			if n > maxPreviewRows {
				titles = t.Tr("%s, and %d more", titles, n-maxPreviewRows)
			}
			t.Note("  %-8s %s", list.what, titles)
		}
	}
	printImportChanges(t, out.Changes)
	shared.PrintImportColumns(t, out.Columns)
	for _, row := range out.First {
		t.Note("  %-8s %s", t.Tr("read as"), row)
	}
	printImportNotes(t, out)
}

// maxPreviewChanges is how many changed values a preview lists.
const maxPreviewChanges = 20

// printImportChanges prints old values beside new ones, and marks large changes.
func printImportChanges(t *cli.Terminal, changes []market.ImportChange) {
	for _, c := range market.LargeChangesFirst(changes)[:min(len(changes), maxPreviewChanges)] {
		mark := " "
		if c.Large {
			mark = "!"
		}
		t.Note("%s %s, %s: %s → %s", mark, cli.Line(c.Title), c.Field, cmp.Or(cli.Line(c.Old), "-"),
			cmp.Or(cli.Line(c.New), "-"))
	}
	if n := len(changes) - maxPreviewChanges; n > 0 {
		t.Note("  more changes, which --json lists: %d", n)
	}
}

// printImportNotes prints the guesses that were made in reading the file, and what was skipped.
func printImportNotes(t *cli.Terminal, out marketapi.ImportResponse) {
	if out.Shown != "" {
		t.Note("  detected the decimal separator (%s) from %s", t.Word(out.Decimals), out.Shown)
	}
	if out.Encoding != "UTF-8" {
		t.Note("  the file was read as %s. Check that accented letters look right", out.Encoding)
	}
	rows := slices.Concat(out.Reused, out.Sums, out.Notes, out.Twice)
	for _, row := range rows[:min(len(rows), maxPreviewRows)] {
		t.Note("  %s", cli.FormatMessage(row))
	}
	if n := len(rows) - maxPreviewRows; n > 0 {
		t.Note("  more rows like these: %d", n)
	}
	if len(out.Reused) > 0 {
		t.Note("  if these products were only renamed, use --trust-codes")
	}
	if len(out.Unused) > 0 {
		t.Note("  ignored columns: %s", strings.Join(out.Unused, ", "))
	}
	if len(out.Foreign) > 0 {
		t.Note("! the co-op does not use %s, so these prices cannot be paid in Coop",
			strings.Join(out.Foreign, ", "))
	}
}

// printImportedIDs prints the IDs of the affected listings, unless a person is reading the output.
func printImportedIDs(t *cli.Terminal, ids []record.ID) {
	if t.Quiet || !t.TTY {
		for _, id := range ids {
			fmt.Fprintln(t.Out, id)
		}
	}
}

// reportCopiedListings prints the response of "listing import --from".
func reportCopiedListings(t *cli.Terminal, out api.CommandResult) error {
	return t.PrintResult(out, func() {
		printImportedIDs(t, out.IDs)
		NoteImported(t, len(out.IDs))
		t.WarnIfRejected(out.ShutOut)
	})
}
