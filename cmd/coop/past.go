package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/layout"
	"coop/node/past"
	"coop/ui/api"
)

func pastCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "past", Short: "Import and view the history of another co-op", GroupID: "node"}
	c.AddCommand(&cobra.Command{
		Use: "import FOLDER|FILE", Short: "Import the history of another co-op",
		Args: args(cobra.ExactArgs(1)),
		Long: `Verifies and imports a folder from "coop export all" or a file from "coop export ledger".
Imported history is read-only and does not affect balances or votes. It is not synced to
other members or included in backups, so keep the original export.`,
		RunE: func(c *cobra.Command, a []string) error { return importPast(t, c.Context(), a[0]) },
	}, queryCmd(t, api.PastsR, printPasts, &cobra.Command{
		Use: "list", Short: "List imported histories",
	}, nil), queryCmd(t, api.PastR, printImportedHistory, &cobra.Command{
		Use: "show NAME|ID", Short: "Show an imported history",
	}, bindID), queryCmd(t, api.RemovePastR, printRemovedPast, &cobra.Command{
		Use: "remove NAME|ID", Short: "Remove an imported history",
	}, bindID))
	return c
}

func importPast(t *terminal, ctx context.Context, path string) error {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		path = filepath.Join(path, evidenceFile)
	}
	file, err := os.Open(path)
	if err != nil {
		return withHint(usage("%v", err), "use a folder created by `coop export all`")
	}
	defer file.Close()
	return t.withClient(ctx, func(ctx context.Context, c *api.Client) error {
		out, err := api.Send(ctx, c, api.ImportPastR, api.Nothing{}, file)
		if err != nil {
			return err
		}
		return t.printResult(out, func() {
			t.note("✓ verified and imported the history of %s: %s", line(out.Name), t.countRecords(out.Records))
			t.note("  next: %s", "coop past show "+out.ID.Short())
		})
	})
}

func printPasts(t *terminal, out api.PastsA) {
	var rows [][]string
	for _, l := range out.Coops {
		rows = append(rows, []string{t.id(l.ID.String()), line(l.Name), fmt.Sprint(l.Records), t.when(l.Latest)})
	}
	t.printTable([]string{"ID", "CO-OP", "RECORDS", "UNTIL"}, rows)
}

func printRemovedPast(t *terminal, out past.Label) {
	t.note("✓ removed the imported history of %s", line(out.Name))
}

func printImportedHistory(t *terminal, p api.PastA) {
	printAudit(t, p.Books)
	var rows [][]string
	for _, m := range p.People {
		rows = append(rows, []string{line(m.Name), t.cell(m.Standing), t.optionalTime(m.Since)})
	}
	fmt.Fprintln(t.out)
	t.printTable([]string{"NAME", "STATUS", "SINCE"}, rows)
	for _, decision := range p.Proposals {
		fmt.Fprintln(t.out)
		printProposal(t, decision)
		printComments(t, decision.ID, decision.Comments, 0)
	}
	for _, d := range p.Drafts {
		fmt.Fprintf(t.out, "\n%s: %s\n", t.word("draft"), line(d.Title))
		t.printFields("by", d.Owner.Name)
		t.printText(d.Text)
	}
	fmt.Fprintln(t.out)
	printListings(t, p.Listings)
	for _, l := range p.Listings {
		if l.Text != "" || len(l.Comments) > 0 {
			fmt.Fprintln(t.out)
			printListing(t, l)
		}
	}
	for _, table := range p.Tables {
		if !t.quiet {
			printPastTable(t, table)
		}
	}
	t.warn(p.Books.Incomplete)
}

// printPastTable prints a table under its title. If it has long texts or is wider than the terminal, each row is
// printed as a block, so that nothing is cut.
func printPastTable(t *terminal, table api.PastTable) {
	fmt.Fprintf(t.out, "\n%s\n", t.term(table.Title))
	head, rows, width := make([]string, len(table.Columns)), make([][]string, len(table.Rows)), 0
	for j, c := range table.Columns {
		head[j] = strings.ToUpper(t.term(c.Title))
		widest := layout.Width(head[j])
		for i, row := range table.Rows {
			rows[i] = append(rows[i], pastCell(t, c, row[j]))
			widest = max(widest, layout.Width(rows[i][j]))
		}
		width += widest + len("  ")
	}
	hasProse := slices.ContainsFunc(table.Columns, func(c api.Column) bool { return c.Kind == api.ColumnProse })
	if !hasProse && (!t.tty || width <= t.width) {
		t.printTable(head, rows)
		return
	}
	for _, row := range table.Rows {
		printPastBlock(t, table.Columns, row)
	}
}

func printPastBlock(t *terminal, columns []api.Column, row []string) {
	fmt.Fprintln(t.out)
	for i, c := range columns {
		switch {
		case row[i] == "":
		case c.Kind == api.ColumnProse:
			fmt.Fprintf(t.out, "  %s:\n", t.term(c.Title))
			for l := range strings.Lines(row[i]) {
				fmt.Fprintln(t.out, "    "+line(strings.TrimSuffix(l, "\n")))
			}
		default:
			fmt.Fprintf(t.out, "  %s: %s\n", t.term(c.Title), pastCell(t, c, row[i]))
		}
	}
}

// pastCell formats a cell for a person. A pipe gets its value.
func pastCell(t *terminal, c api.Column, value string) string {
	if value == "" || !t.tty {
		return line(value)
	}
	switch c.Kind {
	case api.ColumnNumber:
		return t.number(value)
	case api.ColumnUnit:
		return t.unit(value)
	case api.ColumnKeyword:
		return line(t.term(api.KeywordTitle(value)))
	case api.ColumnTime:
		if at, err := time.Parse(time.RFC3339, value); err == nil {
			return at.Local().Format("2006-01-02 15:04")
		}
	}
	return line(value)
}
