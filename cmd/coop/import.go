package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/crdt/listing"
	"coop/crdt/record"
	"coop/node/wish"
	"coop/ui/api"
)

// importFlags holds the flags of "listing import".
type importFlags struct {
	api.ImportQ
	columns []string // the values of --map, as FIELD=COLUMN
	yes     bool
}

// parseColumns parses the values of --map into f.Columns.
func (f *importFlags) parseColumns() error {
	f.Columns = map[string]string{}
	for _, typed := range f.columns {
		field, column, ok := strings.Cut(typed, "=")
		if !ok {
			return usage("--map needs FIELD=COLUMN, such as price=Cost, not %q", typed)
		}
		f.Columns[field] = column
	}
	return nil
}

func listingImportCmd(t *terminal) *cobra.Command {
	var f importFlags
	var from string
	c := &cobra.Command{
		Use: "import FILE|-", Short: "Import listings from a price list or a previous co-op",
		Args: args(cobra.MaximumNArgs(1)),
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
				return t.importFrom(c.Context(), from)
			}
			if from != "" || len(a) == 0 {
				return hinted(usage("give either a file or a previous data folder with --from"),
					"usage: %s", "coop listing import FILE | --from OLD-FOLDER")
			}
			err := f.parseColumns()
			if err == nil {
				f.File, err = t.readPriceList(a[0])
			}
			if err != nil {
				return err
			}
			return t.importFile(c.Context(), f, a[0] == "-")
		},
	}
	fromFlag(c, &from)
	fs := c.Flags()
	fs.StringVar(&f.Unit, "unit", "", "currency of prices that do not name one, such as euro")
	fs.StringVar(&f.Decimals, "decimals", "", "decimal separator: comma or point (default: detected from the file)")
	fs.StringVar(&f.List, "list", "", `name of the list (default: the supplier column, or "price list")`)
	fs.StringArrayVar(&f.columns, "map", nil,
		"read a field from a column, as FIELD=COLUMN, or from none, as FIELD= (repeatable)")
	encodingFlag(c, &f.Encoding)
	fs.StringVar(&f.Sheet, "sheet", "", "sheet of the workbook to read, if several have a price list")
	fs.IntVar(&f.HeaderRow, "header-row", 0, "number of the row with the headings (default: detected)")
	fs.BoolVar(&f.TrustCodes, "trust-codes", false, "update the listing with a row's code even if its title differs")
	fs.BoolVar(&f.CloseGone, "close-gone", false, "close your listings in this list that are missing from the file")
	fs.BoolVar(&f.Look, "dry-run", false, "preview the import without changing anything")
	fs.BoolVarP(&f.yes, "yes", "y", false, "do not ask for confirmation")
	return c
}

// readPriceList reads a price list from a file, or from standard input if name is "-". It stops one byte past the size
// limit, so that the node rejects an oversized file instead of importing part of it.
func (t *terminal) readPriceList(name string) ([]byte, error) {
	in := t.in
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return nil, usage("%v", err)
		}
		defer f.Close()
		in = f
	}
	b, err := io.ReadAll(io.LimitReader(in, listing.MaxFileLen+1))
	if err != nil {
		return nil, usage("%v", err)
	}
	return b, nil
}

// importFile imports a price list. It asks for confirmation if existing listings would change.
func (t *terminal) importFile(ctx context.Context, f importFlags, fromInput bool) error {
	look := f.ImportQ
	look.Look = true
	would, err := t.askImport(ctx, look)
	if err != nil {
		return err
	}
	if f.Look {
		return t.answer(would, func() {
			t.printImportPreview(would, f.CloseGone)
			t.note("nothing was imported (--dry-run)")
		})
	}
	// --yes does not confirm a guessed encoding, because nobody has seen the text. The node then refuses the import.
	asksEncoding := would.Doubt != nil && !f.yes && !fromInput && !t.json && !t.quiet && t.asksPerson()
	changes := len(would.Changed)+len(would.Reused) > 0 || f.CloseGone && len(would.Gone) > 0
	if asksEncoding || !f.yes && changes && would.Doubt == nil {
		if !t.json {
			t.printImportPreview(would, f.CloseGone)
		}
		if err := t.agree("Import the file?", "the import would change existing listings", fromInput); err != nil {
			return err
		}
		if asksEncoding {
			f.Encoding = would.Encoding
		}
	}
	out, err := t.askImport(ctx, f.ImportQ)
	if err != nil {
		return err
	}
	return t.answer(out, func() { t.reportImport(out, f.CloseGone) })
}

// askImport runs or previews an import. While that takes long, it reports that it is still working.
func (t *terminal) askImport(ctx context.Context, q api.ImportQ) (out api.ImportA, err error) {
	err = t.talk(ctx, func(ctx context.Context, c *api.Client) error {
		done, started := make(chan error, 1), time.Now()
		go func() {
			var err error
			out, err = api.Ask(ctx, c, api.ImportR, q)
			done <- err
		}()
		for tick := time.Tick(progressInterval); ; {
			select {
			case err := <-done:
				return err
			case <-tick:
				if t.tty {
					t.note("  still working on the file (%d s)", int(time.Since(started).Seconds()))
				}
			}
		}
	})
	return out, err
}

func (t *terminal) reportImport(out api.ImportA, closeGone bool) {
	t.printImportedIDs(out.IDs)
	if len(out.New) == len(out.IDs) && out.Same+len(out.Gone) == 0 {
		t.noteImported(len(out.New))
	} else {
		t.note("✓ %s", t.importSummary(out, closeGone))
	}
	t.printImportNotes(out)
	if len(out.Gone) > 0 && !closeGone {
		t.note("  next: to close the listings that are missing from the file, import it again with --close-gone")
	}
	t.shutOut(out.ShutOut)
}

func (t *terminal) noteImported(n int) {
	t.note(oneOr(n, "✓ %d listing imported", "✓ %d listings imported"), n)
}

func (t *terminal) importSummary(out api.ImportA, closeGone bool) string {
	added, changed, missing := len(out.New), len(out.Changed), len(out.Gone)
	switch {
	case len(out.IDs) > 0 && added+changed+missing == 0:
		return t.tr("already imported with this --once key (listings: %d)", len(out.IDs))
	case closeGone:
		return t.tr("%d new, %d changed, %d closed, %d unchanged", added, changed, missing, out.Same)
	}
	return t.tr("%d new, %d changed, %d missing, %d unchanged", added, changed, missing, out.Same)
}

// maxPreviewRows is how many titles or rows of each kind a preview lists.
const maxPreviewRows = 5

// printImportPreview prints what an import would do.
func (t *terminal) printImportPreview(out api.ImportA, closeGone bool) {
	t.note("%s", t.importSummary(out, closeGone))
	for _, list := range []struct {
		what   string
		titles []string
	}{{t.tr("new"), out.New}, {t.tr("changed"), out.Changed}, {t.tr("missing"), out.Gone}} {
		if n := len(list.titles); n > 0 {
			titles := strings.Join(list.titles[:min(n, maxPreviewRows)], ", ")
			if n > maxPreviewRows {
				titles = t.tr("%s, and %d more", titles, n-maxPreviewRows)
			}
			t.note("  %-8s %s", list.what, titles)
		}
	}
	t.printImportChanges(out.Changes)
	t.printImportColumns(out.Columns)
	for _, row := range out.First {
		t.note("  %-8s %s", t.tr("read as"), row)
	}
	t.printImportNotes(out)
}

// maxPreviewChanges is how many changed values a preview lists.
const maxPreviewChanges = 20

// printImportChanges prints old values beside new ones, and marks large changes.
func (t *terminal) printImportChanges(changes []wish.ImportChange) {
	for _, c := range wish.LargeChangesFirst(changes)[:min(len(changes), maxPreviewChanges)] {
		mark := " "
		if c.Large {
			mark = "!"
		}
		t.note("%s %s, %s: %s → %s", mark, line(c.Title), c.Field, cmp.Or(line(c.Old), "-"), cmp.Or(line(c.New), "-"))
	}
	if n := len(changes) - maxPreviewChanges; n > 0 {
		t.note("  more changes, which --json lists: %d", n)
	}
}

// printImportColumns prints the field that each column was read as, with what its heading says.
func (t *terminal) printImportColumns(columns []listing.Column) {
	for _, c := range columns {
		if c.Field == "" {
			continue
		}
		as := c.Field
		if c.Cents {
			as = t.tr("%s in cents", as)
		}
		if c.Unit != "" {
			as += " (" + c.Unit + ")"
		}
		if c.Per != "" {
			as += " /" + c.Per
		}
		t.note("  %-8s %s → %s", t.tr("column"), line(c.Heading), line(as))
	}
}

// printImportNotes prints the guesses that were made in reading the file, and what was skipped.
func (t *terminal) printImportNotes(out api.ImportA) {
	if out.Shown != "" {
		t.note("  detected the decimal separator (%s) from %s", t.word(out.Decimals), out.Shown)
	}
	if out.Doubt != nil {
		t.note("! %s", said(out.Doubt))
	} else if out.Encoding != "UTF-8" {
		t.note("  the file was read as %s. Check that accented letters look right", out.Encoding)
	}
	rows := slices.Concat(out.Reused, out.Sums, out.Notes, out.Twice)
	for _, row := range rows[:min(len(rows), maxPreviewRows)] {
		t.note("  %s", said(row))
	}
	if n := len(rows) - maxPreviewRows; n > 0 {
		t.note("  more rows like these: %d", n)
	}
	if len(out.Reused) > 0 {
		t.note("  if these products were only renamed, use --trust-codes")
	}
	if len(out.Unused) > 0 {
		t.note("  ignored columns: %s", strings.Join(out.Unused, ", "))
	}
	if len(out.Foreign) > 0 {
		t.note("! the co-op does not use %s, so these prices cannot be paid in Coop",
			strings.Join(out.Foreign, ", "))
	}
}

// printImportedIDs prints the IDs of the affected listings, unless a person is reading the output.
func (t *terminal) printImportedIDs(ids []record.ID) {
	if t.quiet || !t.tty {
		for _, id := range ids {
			fmt.Fprintln(t.out, id)
		}
	}
}

// reportCopiedListings prints the response of "listing import --from".
func (t *terminal) reportCopiedListings(out api.Made) error {
	return t.answer(out, func() {
		t.printImportedIDs(out.IDs)
		t.noteImported(len(out.IDs))
		t.shutOut(out.ShutOut)
	})
}
