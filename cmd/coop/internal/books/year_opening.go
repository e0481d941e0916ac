package books

import (
	"cmp"
	"context"
	"slices"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service/years"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

func yearOpeningCmd(t *cli.Terminal) *cobra.Command {
	var q years.ProposeOpening
	var dryRun bool
	var choices []string
	c := &cobra.Command{
		Use: "opening FILE|- --day DATE", Short: "Propose the opening balance sheet from a spreadsheet",
		Long: `The table has the columns Name, Balance and Shares. A name is that of a member, supplier, fund,
bank account or cash box, or of a category of assets or liabilities. The treasury gets what is
left. A later sheet replaces the lines that it has.`,
		Args:    cli.Args(cobra.ExactArgs(1)),
		Example: "coop year opening 2026.csv --day 2026-12-31 --assign Van=equipment",
		RunE: func(c *cobra.Command, a []string) error {
			out, err := previewOpening(t, c.Context(), q, a[0], choices)
			if err != nil {
				return err
			}
			if !t.JSON {
				t.PrintTableWarnings(out.Warnings)
			}
			if dryRun {
				return t.PrintResult(out, func() { shared.PrintOpeningSheet(t, out.OpeningSheet) })
			}
			return proposeOpening(t, c.Context(), out, q.Layout.Ask)
		},
	}
	fs := c.Flags()
	fs.StringVar(&q.Day, "day", "", "date of the balances, such as 2026-12-31")
	fs.StringVar(&q.Unit, "unit", "", "currency (default: that of the bank account)")
	fs.StringArrayVar(&choices, "assign", nil, "say what a name in the table means, as NAME=WHAT; NAME=- skips it")
	fs.BoolVar(&dryRun, "dry-run", false, "preview the import without changing anything")
	t.TableFlags(c, &q.Layout)
	return c
}

func previewOpening(
	t *cli.Terminal, ctx context.Context, q years.ProposeOpening, file string, choices []string,
) (out booksapi.OpeningSheetResponse, err error) {
	if q.Table, err = t.ReadTable(file); err != nil {
		return out, err
	}
	if len(q.Table) == 0 {
		return out, reason.New("table/empty")
	}
	q.Assign = map[string]string{}
	for _, typed := range choices {
		name, means, err := cli.CutAssignment(typed, "NAME=WHAT")
		if err != nil {
			return out, err
		}
		q.Assign[name] = means
	}
	out, err = cli.CallRoute(t, ctx, booksapi.OpeningSheetRoute, q)
	if err != nil && api.AsError(err).Code == "opening/no-line" {
		err = cli.UsageError("--assign: the table has no line named %q", api.AsError(err).Args[0])
	}
	return out, err
}

// proposeOpening signs a preview whose warnings were printed, and prints each proposal that it opens.
func proposeOpening(t *cli.Terminal, ctx context.Context, preview booksapi.OpeningSheetResponse, canAsk bool) error {
	countsTwice := func(w *api.Localized) bool { return w.Code == "movein/counts-twice" }
	if canAsk && slices.ContainsFunc(preview.Warnings, countsTwice) {
		if err := t.Confirm(cli.Msg("Propose this sheet anyway?"), "", false); err != nil {
			return err
		}
	}
	m, err := t.Do(ctx, preview.Proposes)
	if err != nil {
		return err
	}
	ids := m.IDs
	m.Warnings = nil
	if t.JSON {
		m.Warnings, ids = preview.Warnings, []record.ID{m.ID}
	}
	for _, m.ID = range ids {
		err = cmp.Or(err, t.PrintSigned(m, "proposal opened", shared.VoteHint))
	}
	return err
}
