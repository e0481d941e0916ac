package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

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
		RunE: func(c *cobra.Command, a []string) error { return t.importPast(c.Context(), a[0]) },
	}, &cobra.Command{
		Use: "list", Short: "List imported histories", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error { return t.listPasts(c.Context()) },
	}, &cobra.Command{
		Use: "show NAME|ID", Short: "Show an imported history", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.PastR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.printImportedHistory(out) })
		},
	}, &cobra.Command{
		Use: "remove NAME|ID", Short: "Remove an imported history", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.RemovePastR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.note("✓ removed the imported history of %s", line(out.Name)) })
		},
	})
	return c
}

func (t *terminal) importPast(ctx context.Context, path string) error {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		path = filepath.Join(path, evidenceFile)
	}
	file, err := os.Open(path)
	if err != nil {
		return hinted(usage("%v", err), "use a folder created by `coop export all`")
	}
	defer file.Close()
	return t.talk(ctx, func(ctx context.Context, c *api.Client) error {
		out, err := api.Send(ctx, c, api.ImportPastR, api.Nothing{}, file)
		if err != nil {
			return err
		}
		return t.answer(out, func() {
			t.note("✓ verified and imported the history of %s: %s", line(out.Name), t.countRecords(out.Records))
			t.note("  next: %s", "coop past show "+out.ID.Short())
		})
	})
}

func (t *terminal) listPasts(ctx context.Context) error {
	out, err := ask(t, ctx, api.PastsR, api.Nothing{})
	if err != nil {
		return err
	}
	var rows [][]string
	for _, l := range out.Coops {
		rows = append(rows, []string{t.id(l.ID.String()), line(l.Name), fmt.Sprint(l.Records), t.when(l.Latest)})
	}
	return t.answer(out, func() { t.table([]string{"ID", "CO-OP", "RECORDS", "UNTIL"}, rows) })
}

func (t *terminal) printImportedHistory(p api.PastA) {
	t.printAudit(p.Books)
	var rows [][]string
	for _, m := range p.People {
		rows = append(rows, []string{line(m.Name), t.cell(m.Standing), t.whenSet(m.Since)})
	}
	fmt.Fprintln(t.out)
	t.table([]string{"NAME", "STATUS", "SINCE"}, rows)
	for _, decision := range p.Proposals {
		fmt.Fprintln(t.out)
		t.printProposal(decision)
		t.printComments(decision.ID, decision.Comments, 0)
	}
	for _, d := range p.Drafts {
		fmt.Fprintf(t.out, "\n%s: %s\n", t.word("draft"), line(d.Title))
		t.fields("by", d.Owner.Name)
		t.printText(d.Text)
	}
	fmt.Fprintln(t.out)
	t.printListings(p.Listings)
	for _, l := range p.Listings {
		if l.Text != "" || len(l.Comments) > 0 {
			fmt.Fprintln(t.out)
			t.printListing(l)
		}
	}
	t.warn(p.Books.Incomplete)
}
