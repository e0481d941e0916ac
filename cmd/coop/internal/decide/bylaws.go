package decide

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/ui/api/decideapi"
)

func bylawsCmd(t *cli.Terminal) *cobra.Command {
	return cli.QueryCmd(t, decideapi.BylawsRoute, printBylaws, &cobra.Command{
		Use: "bylaws", Short: "Show the co-op's bylaws and currencies",
		Long: `Shows each bylaw with its value, its default and the decision that last changed it.
Changing a bylaw requires a proposal.`,
		Example: `coop bylaws
coop proposal open --title "Raise the quorum" --effect bylaw:quorum=40`,
	}, nil)
}

func printBylaws(t *cli.Terminal, out decideapi.BylawsResponse) {
	var rows [][]string
	var waits cli.PendingRows
	for _, c := range out.Clauses {
		id, title, waitsFor := shared.DescribeDecision(t, c.Decision, "")
		rows = append(rows, []string{
			c.Name, formatBylawValue(t, c.Value, c.In), formatBylawValue(t, c.Default, c.In),
			id, title, waits.Cell(waitsFor),
		})
	}
	t.PrintTable([]string{"BYLAW", "VALUE", "DEFAULT", "DECISION", "", cli.PipeOnly}, rows)
	t.PrintPendingSummary(waits)
	if t.Quiet {
		return
	}
	for _, u := range out.Units {
		decimals := t.Tr(cli.Pluralize(u.Decimals, "%s, %d decimal", "%s, %d decimals"), u.Code, u.Decimals)
		if t.TTY {
			t.PrintFields("currency", decimals)
		} else {
			t.PrintFields("unit", decimals) // part of the released piped output
		}
		if u.Warning != nil {
			t.Note("! %s", u.Warning.Text)
			t.Note("  next: %s", u.Warning.Hint)
		}
	}
}

// formatBylawValue formats the value of a bylaw with its unit of measure, if it has one.
func formatBylawValue(t *cli.Terminal, value, measure string) string {
	switch {
	case measure == "":
		return cli.Line(value)
	case measure == "days" && value == "1":
		return t.Tr("1 day")
	case measure == "days":
		return t.Tr("%s days", value)
	case measure == "percent":
		return t.Tr("%s percent", value)
	}
	return t.Amount(value, measure)
}
