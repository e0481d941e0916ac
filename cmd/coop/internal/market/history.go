package market

import (
	"fmt"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/ui/api/marketapi"
)

func historyCmd(t *cli.Terminal) *cobra.Command {
	var q marketapi.TextRequest
	var words bool
	c := &cobra.Command{
		Use: "history ID", Short: "Show the edit history of a listing, a draft or a proposal",
		Annotations:       cli.ListOf(),
		ValidArgsFunction: t.CompleteWith(completeListings),
		Args:              cli.Args(cobra.ExactArgs(1)),
		Long: `Lists every edit, oldest first, with its author and the old and new values. Use the ID of
an edit with --at to see that version, or with --since to see what has changed since.`,
		RunE: func(c *cobra.Command, a []string) error {
			if words || q.At != "" || q.Since != "" {
				if c.Flags().Changed("limit") {
					return cli.ErrCombined("--limit", "--words/--at/--since")
				}
				q.ID = a[0]
				return cli.CallAndPrint(t, c.Context(), marketapi.TextRoute, q, func(out marketapi.TextResponse) {
					printVersion(t, out, words, q.Since != "")
				})
			}
			return cli.PrintAllPages(t, c.Context(), marketapi.HistoryRoute, marketapi.HistoryRequest{ID: a[0]},
				func(out marketapi.HistoryResponse) {
					printHistory(t, cli.Limited(t, out).Edits)
				})
		},
	}
	c.Flags().BoolVar(&words, "words", false, "show who wrote each part of the text")
	c.Flags().StringVar(&q.At, "at", "", "show the version after this edit")
	c.Flags().StringVar(&q.Since, "since", "", "show the changes since this edit")
	return c
}

// printVersion prints a version of a document, or its authorship if words is set, or its changes if since is set.
func printVersion(t *cli.Terminal, a marketapi.TextResponse, words, since bool) {
	switch {
	case words:
		var rows [][]string
		for _, w := range a.Written {
			rows = append(rows, []string{t.ID(w.ID.String()), t.OptionalTime(w.Time), cli.NameOf(w.Author),
				cli.Line(w.Text)})
		}
		t.PrintTable(nil, rows)
	case since:
		for _, c := range a.Changes {
			if c.Field != "text" {
				t.PrintFields(c.Field, shared.FormatChange(c))
			} else {
				fmt.Fprintln(t.Out, cli.Line(shared.FormatChange(c)))
			}
		}
	default:
		for _, c := range a.Fields {
			t.PrintFields(c.Field, c.Is)
		}
		t.PrintText(a.Text)
	}
}

// printHistory prints one row per change. On a terminal, where texts do not fit in a row, it prints a block per edit.
func printHistory(t *cli.Terminal, edits []marketapi.Revision) {
	var rows [][]string
	for _, e := range edits {
		when := t.OptionalTime(e.Time)
		who := cli.NameOf(e.Author)
		id := t.ID(e.ID.String())
		if t.TTY && !t.Quiet {
			fmt.Fprintf(t.Out, "%s, %s, %s (%s)\n", when, who, cli.Line(e.Device), id)
		}
		for i, c := range e.Changes {
			switch {
			case t.Quiet && i > 0:
			case t.TTY && !t.Quiet:
				t.PrintFields(c.Field, shared.FormatChange(c))
			default:
				rows = append(rows,
					[]string{id, when, who, cli.Line(e.Device), c.Field, cli.Line(c.Was), cli.Line(c.Is)})
			}
		}
	}
	if rows != nil {
		t.PrintTable(nil, rows)
	}
}
