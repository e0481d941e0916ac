package books

import (
	"strconv"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api/booksapi"
)

func dividendCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "dividend", Aliases: []string{"dividends"},
		Short: "Show dividends and how they are divided",
	}
	list := cli.ListCmd(t, booksapi.DividendsRoute, printDividends, &cobra.Command{
		Use: "list", Short: "List proposed and paid dividends",
		Example: `coop dividend list
coop proposal open --title "Dividend 2027" --effect "dividend:600 euro,1,4"`,
	}, nil)
	show := cli.QueryCmd(t, booksapi.DividendRoute, printDividend, &cobra.Command{
		Use: "show ID", Short: "Show how a dividend is divided",
	}, func(q *booksapi.DividendRequest, in *cli.Inputs) {
		in.Required(&q.ID)
		in.StringVar(&q.Who, "who", "", "whose part to explain (default: yours)")
	})
	c.AddCommand(list, show)
	return c
}

func printDividends(t *cli.Terminal, out booksapi.DividendsResponse) {
	if len(out.Dividends) == 0 {
		t.Note("No dividend has been proposed or paid.")
		return
	}
	var rows [][]string
	for _, d := range out.Dividends {
		mine, when := "", t.Tr("proposed")
		if d.Portion != nil {
			mine = t.Number(d.Portion.Amount)
		}
		if d.Time != nil {
			when = t.When(*d.Time)
		}
		rows = append(rows, []string{
			t.ID(d.ID.String()), d.Status, when, strconv.Itoa(d.From) + "-" + strconv.Itoa(d.To), t.Number(d.Amount),
			mine, t.Unit(d.Unit),
		})
	}
	t.PrintTable([]string{"ID", cli.PipeOnly, "WHEN", "PERIODS", "AMOUNT", "YOUR PART", "CURRENCY"}, rows)
}

func printDividend(t *cli.Terminal, d booksapi.DividendResponse) {
	var rows [][]string
	for _, p := range d.Portions {
		rows = append(rows, []string{
			p.Who.Name, t.Number(p.Weight), t.Number(p.Amount), t.Number(p.Credit), t.WholeNumber(p.Shares),
			t.Unit(d.Unit),
		})
	}
	if d.Worked != nil {
		t.PrintTable([]string{"NAME", "HOURS", "AMOUNT", "AS CREDIT", "SHARES", "CURRENCY"}, rows)
	} else {
		t.PrintTable([]string{"NAME", "PURCHASES", "AMOUNT", "AS CREDIT", "SHARES", "CURRENCY"}, rows)
	}
	if p := d.Portion; p != nil && d.Worked != nil {
		t.Note("%s: %s × %s worked ÷ %s worked by all = %s",
			p.Who.Name, t.Sum(d.Amount, d.Unit), p.Worked.Hours, d.Worked.Hours, t.Sum(p.Amount, d.Unit))
	} else if p != nil {
		t.Note("%s: %s × %s bought ÷ %s bought by all = %s",
			p.Who.Name, t.Sum(d.Amount, d.Unit), t.Sum(p.Weight, d.Unit), t.Sum(d.Weight, d.Unit),
			t.Sum(p.Amount, d.Unit))
	}
	if d.Status == "proposed" {
		t.Note("! nothing is paid unless proposal %s passes", d.Decision.ID.Short())
	}
}
