package books

import (
	"slices"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/crdt/text"
	"coop/node/sheet"
	"coop/node/wish"
	"coop/ui/api"
)

func yearOpeningCmd(t *cli.Terminal) *cobra.Command {
	var q wish.ProposeOpening
	var dryRun bool
	var choices []string
	var encoding string
	c := &cobra.Command{
		Use: "opening FILE|- --day DATE", Short: "Propose the opening balance sheet from a spreadsheet",
		Long: `The table has the columns Name, Balance and Shares. A name is that of a member, supplier, fund,
bank account or cash box, or of a category of assets or liabilities. The treasury gets what is
left. A later sheet replaces the lines that it has.`,
		Args:    cli.Args(cobra.ExactArgs(1)),
		Example: "coop year opening 2026.csv --day 2026-12-31 --assign Van=equipment",
		RunE: func(c *cobra.Command, a []string) error {
			file, err := t.ReadInput(a[0], sheet.MaxBytes)
			if err != nil {
				return err
			}
			if q.Lines, err = wish.ReadOpeningFile(file, encoding); err != nil {
				return err
			}
			if err := assignOpeningLines(q.Lines, choices); err != nil {
				return err
			}
			out, err := cli.CallRoute(t, c.Context(), api.OpeningSheetR, q)
			if err != nil {
				return err
			}
			if dryRun {
				return t.PrintResult(out, func() { shared.PrintOpeningSheet(t, out.OpeningSheet) })
			}
			return t.Sign(c.Context(), out.Proposes, "proposal opened", shared.VoteHint)
		},
	}
	fs := c.Flags()
	fs.StringVar(&q.Day, "day", "", "date of the balances, such as 2026-12-31")
	fs.StringVar(&q.Unit, "unit", "", "currency (default: that of the bank account)")
	fs.StringArrayVar(&choices, "assign", nil, "say what a name in the table means, as NAME=WHAT; NAME=- skips it")
	fs.StringVar(&encoding, "encoding", "", "text encoding of a CSV file, if it is not detected")
	fs.BoolVar(&dryRun, "dry-run", false, "preview the import without changing anything")
	return c
}

func assignOpeningLines(lines []wish.OpeningLine, choices []string) error {
	original := slices.Clone(lines)
	for _, typed := range choices {
		name, means, err := cli.CutAssignment(typed, "NAME=WHAT")
		if err != nil {
			return err
		}
		found := false
		for i, l := range original {
			if text.Same(l.Name, name) {
				lines[i].Name, found = means, true
			}
		}
		if !found {
			return cli.UsageError("--assign: the table has no line named %q", name)
		}
	}
	return nil
}
