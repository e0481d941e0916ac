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
	c := &cobra.Command{Use: "past", Short: "Keep the history of another co-op beside this one", GroupID: "node"}
	c.AddCommand(&cobra.Command{
		Use: "import FOLDER|FILE", Short: "Check the export of another co-op, and keep it to be read",
		Args: args(cobra.ExactArgs(1)),
		Long: `Takes the signed records from a folder of "coop export all", or a file of "coop export ledger",
and checks them as "coop verify" does. They change no balance and no vote here. They stay
on this computer, for the other members may never have been in that co-op, and are in no
backup: keep the export.`,
		RunE: func(c *cobra.Command, a []string) error { return t.importPast(c.Context(), a[0]) },
	}, &cobra.Command{
		Use: "list", Short: "List them", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error { return t.listPasts(c.Context()) },
	}, &cobra.Command{
		Use: "show NAME|ID", Short: "Show its people, decisions, listings and books", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.PastR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.past(out) })
		},
	}, &cobra.Command{
		Use: "remove NAME|ID", Short: "Take it off this computer", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.RemovePastR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.note("✓ the history of %s is off this computer", line(out.Name)) })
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
		return hinted(usage("%v", err), "name a folder that `coop export all` wrote")
	}
	defer file.Close()
	return t.talk(ctx, func(ctx context.Context, c *api.Client) error {
		out, err := api.Send(ctx, c, api.ImportPastR, api.Nothing{}, file)
		if err != nil {
			return err
		}
		return t.answer(out, func() {
			t.note("✓ %s of %s checked, and kept on this computer", count(out.Records, "record"), line(out.Name))
			t.note("  next: coop past show %s", out.ID.Short())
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

func (t *terminal) past(p api.PastA) {
	t.audited(p.Books)
	var rows [][]string
	for _, m := range p.People {
		rows = append(rows, []string{line(m.Name), m.Standing, t.whenSet(m.Since)})
	}
	fmt.Fprintln(t.out)
	t.table([]string{"WHO", "WAS", "SINCE"}, rows)
	for _, decision := range p.Proposals {
		fmt.Fprintln(t.out)
		t.proposal(decision)
		t.comments(decision.ID, decision.Comments, 0)
	}
	for _, d := range p.Drafts {
		fmt.Fprintf(t.out, "\ndraft: %s\n", line(d.Title))
		t.fields("by", d.Owner.Name)
		t.text(d.Text)
	}
	fmt.Fprintln(t.out)
	t.listings(p.Listings)
	for _, l := range p.Listings {
		if l.Text != "" || len(l.Comments) > 0 {
			fmt.Fprintln(t.out)
			t.listing(l)
		}
	}
	t.warn(p.Books.Incomplete)
}
