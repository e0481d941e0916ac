package computer

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/decide"
	"coop/cmd/coop/internal/layout"
	"coop/cmd/coop/internal/market"
	"coop/cmd/coop/internal/shared"
	"coop/node/archive"
	"coop/node/files"
	"coop/ui/api"
	"coop/ui/api/allapi"
)

func pastCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "past", Short: "Import and view the history of another co-op"}
	c.AddCommand(&cobra.Command{
		Use: "import FOLDER|FILE", Short: "Import the history of another co-op",
		Args: cli.Args(cobra.ExactArgs(1)),
		Long: `Verifies and imports a folder from "coop export all" or a file from "coop export ledger".
Imported history is read-only and does not affect balances or votes. It is not synced to
other members or included in backups, so keep the original export.`,
		RunE: func(c *cobra.Command, a []string) error { return importPast(t, c.Context(), a[0]) },
	}, cli.ListCmd(t, allapi.PastsRoute, printPasts, &cobra.Command{
		Use: "list", Short: "List imported histories",
	}, nil), cli.QueryCmd(t, allapi.PastRoute, printImportedHistory, &cobra.Command{
		Use: "show NAME|ID", Short: "Show an imported history",
	}, cli.BindID), cli.QueryCmd(t, allapi.RemovePastRoute, printRemovedPast, &cobra.Command{
		Use: "remove NAME|ID", Short: "Remove an imported history",
	}, cli.BindID))
	return c
}

func importPast(t *cli.Terminal, ctx context.Context, path string) error {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		path = filepath.Join(path, evidenceFile)
	}
	file, err := os.Open(path)
	if err != nil {
		return cli.WithHint(cli.UsageError("%v", err), "use a folder created by `coop export all`")
	}
	defer file.Close()
	if err := allapi.CheckPastSize(files.Remaining(file)); err != nil {
		return err
	}
	return t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
		stop := t.NoteWhileBusy(ctx)
		out, err := api.Send(ctx, c, allapi.ImportPastRoute, api.Nothing{}, file)
		stop()
		if err != nil {
			return err
		}
		return t.PrintResult(out, func() {
			t.Note("✓ verified and imported the history of %s: %s", cli.Line(out.Name), t.CountRecords(out.Records))
			t.Note("  next: %s", "coop past show "+out.ID.Short())
		})
	})
}

func printPasts(t *cli.Terminal, out allapi.PastsResponse) {
	var rows [][]string
	for _, l := range out.Coops {
		rows = append(rows, []string{t.ID(l.ID.String()), cli.Line(l.Name), fmt.Sprint(l.Records), t.When(l.Latest)})
	}
	t.PrintTable([]string{"ID", "CO-OP", "RECORDS", "UNTIL"}, rows)
}

func printRemovedPast(t *cli.Terminal, out archive.Label) {
	t.Note("✓ removed the imported history of %s", cli.Line(out.Name))
}

func printImportedHistory(t *cli.Terminal, p allapi.PastResponse) {
	printAudit(t, p.Books)
	var rows [][]string
	for _, m := range p.People {
		rows = append(rows, []string{cli.Line(m.Name), t.Cell(m.Standing), t.OptionalTime(m.Since)})
	}
	fmt.Fprintln(t.Out)
	t.PrintTable([]string{"NAME", "STATUS", "SINCE"}, rows)
	for _, decision := range p.Proposals {
		fmt.Fprintln(t.Out)
		decide.PrintProposal(t, decision)
		shared.PrintComments(t, decision.ID, decision.Comments, 0)
	}
	for _, d := range p.Drafts {
		fmt.Fprintf(t.Out, "\n%s: %s\n", t.Word("draft"), cli.Line(d.Title))
		t.PrintFields("by", d.Owner.Name)
		t.PrintText(d.Text)
	}
	fmt.Fprintln(t.Out)
	market.PrintListings(t, p.Listings)
	for _, l := range p.Listings {
		if l.Text != "" || len(l.Comments) > 0 {
			fmt.Fprintln(t.Out)
			market.PrintListing(t, l)
		}
	}
	for _, table := range p.Tables {
		if !t.Quiet {
			printPastTable(t, table)
		}
	}
	t.Warn(p.Books.Incomplete)
}

// printPastTable prints a table under its title. If it has long texts or is wider than the terminal, each row is
// printed as a block, so that nothing is cut.
func printPastTable(t *cli.Terminal, table api.PastTable) {
	fmt.Fprintf(t.Out, "\n%s\n", t.Term(table.Title))
	head := make([]string, len(table.Columns))
	rows := make([][]string, len(table.Rows))
	width := 0
	for j, c := range table.Columns {
		head[j] = strings.ToUpper(t.Term(c.Title))
		widest := layout.Width(head[j])
		for i, row := range table.Rows {
			rows[i] = append(rows[i], pastCell(t, c, row[j]))
			widest = max(widest, layout.Width(rows[i][j]))
		}
		width += widest + len("  ")
	}
	hasProse := slices.ContainsFunc(table.Columns, func(c api.Column) bool { return c.Kind == api.ColumnProse })
	if !hasProse && (!t.TTY || width <= t.Width) {
		t.PrintTable(head, rows)
		return
	}
	for _, row := range table.Rows {
		printPastBlock(t, table.Columns, row)
	}
}

func printPastBlock(t *cli.Terminal, columns []api.Column, row []string) {
	fmt.Fprintln(t.Out)
	for i, c := range columns {
		switch {
		case row[i] == "":
		case c.Kind == api.ColumnProse:
			fmt.Fprintf(t.Out, "  %s:\n", t.Term(c.Title))
			for l := range strings.Lines(row[i]) {
				fmt.Fprintln(t.Out, "    "+cli.Line(strings.TrimSuffix(l, "\n")))
			}
		default:
			fmt.Fprintf(t.Out, "  %s: %s\n", t.Term(c.Title), pastCell(t, c, row[i]))
		}
	}
}

// pastCell formats a cell for a person. A pipe gets its value.
func pastCell(t *cli.Terminal, c api.Column, value string) string {
	if value == "" || !t.TTY {
		return cli.Line(value)
	}
	switch c.Kind {
	case api.ColumnNumber:
		return t.Number(value)
	case api.ColumnUnit:
		return t.Unit(value)
	case api.ColumnKeyword:
		return cli.Line(t.Term(api.KeywordTitle(value)))
	case api.ColumnTime:
		if at, err := time.Parse(time.RFC3339, value); err == nil {
			return at.Local().Format("2006-01-02 15:04")
		}
	}
	return cli.Line(value)
}
