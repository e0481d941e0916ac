package shared

import (
	"coop/cmd/coop/internal/cli"
	"coop/ui/api/booksapi"
)

// PrintOpeningSheet prints the lines of an opening balance sheet.
func PrintOpeningSheet(t *cli.Terminal, s booksapi.OpeningSheet) {
	print := func(label string, rows []booksapi.OpeningRow) {
		for _, r := range rows {
			line := cli.Line(r.Name) + " " + t.Sum(r.Amount, s.Unit)
			if r.Class != "" {
				line += " (" + t.Tr("shares of the class %s", r.Class) + ")"
			}
			if r.Replaces != "" {
				line += " (" + t.Tr("replaces the opening balance of %s", t.Sum(r.Replaces, s.Unit)) + ")"
			}
			t.PrintFields(label, line)
		}
	}
	print(t.Tr("asset"), s.Assets)
	print(t.Tr("liability"), s.Liabilities)
	if s.Equity != "" {
		t.PrintFields(t.Tr("left for the treasury"), t.Sum(s.Equity, s.Unit))
	}
}
