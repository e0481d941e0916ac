package books

import (
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/format/sheet"
	"coop/ui/api"
)

// csvFlag adds --csv, which selects output that is safe to open in a spreadsheet.
func csvFlag(c *cobra.Command) *bool {
	return c.Flags().Bool("csv", false, "print CSV for a spreadsheet, in which no text runs as a formula")
}

// printCSV prints rows with the separators that spreadsheets expect in the user's language.
func printCSV(t *cli.Terminal, rows [][]sheet.Cell) error {
	return sheet.WriteCSV(cli.WithoutIsolates(t.Out), rows, strings.Contains(t.Language().Number("0.5"), ","))
}

func paymentRows(all []api.Payment) [][]sheet.Cell {
	rows := [][]sheet.Cell{
		sheet.Texts("day", "from", "to", "amount", "unit", "note", "status", "final", "id", "helper"),
	}
	for _, p := range all {
		status := p.Status
		if p.Asked {
			status = "request " + status
		}
		rows = append(rows, []sheet.Cell{
			sheet.Date(p.Date()), sheet.Text(p.From.Name), sheet.Text(p.To.Name), sheet.Number(p.Amount),
			sheet.Text(p.Unit), sheet.Text(p.Note), sheet.Text(status), sheet.Text(strconv.FormatBool(p.Committed)),
			sheet.Text(p.ID.String()), sheet.Text(p.Acted.HelperName()),
		})
	}
	return rows
}
