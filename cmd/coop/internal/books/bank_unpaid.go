package books

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
)

func bankUnpaidCmd(t *cli.Terminal) *cobra.Command {
	return cli.ListCmd(t, api.UnpaidR, printUnpaid, &cobra.Command{
		Use: "unpaid", Short: "List everything that a bank or cash entry can pay",
	}, nil)
}

func printUnpaid(t *cli.Terminal, out api.UnpaidA) {
	var rows [][]string
	for _, u := range out.Unpaid {
		rows = append(rows, []string{
			t.ID(u.ID.String()), formatBankDay(t, u.Day), t.Amount(u.Due, u.Unit), cli.Line(u.What.Text),
		})
	}
	if rows == nil {
		t.Note("nothing is unpaid")
		return
	}
	t.PrintTable([]string{"ID", "DATE", "AMOUNT", "FOR"}, rows)
	for _, u := range out.Unpaid {
		printPossiblePayments(t, u.MaybePaid)
	}
}

func printPossiblePayments(t *cli.Terminal, all []api.PossiblePayment) {
	for _, p := range all {
		t.Note("! %s may be paid already, by the entry of %s on %s. To join them: coop entry correct %s %s",
			p.Debt.Short(), t.Sum(p.Amount, p.Unit), formatBankDay(t, p.Day), p.ID.Short(), p.Debt.Short())
	}
}

// printSettlement says how much of an invoice or a claim was transferred. It ignores nil.
func printSettlement(t *cli.Terminal, s *api.Settlement, unit string) {
	switch {
	case s == nil:
		return
	case s.Status == "paid":
		t.Note("✓ paid in full by bank or in cash")
	default:
		t.Note("not paid by bank or in cash yet: %s", t.Sum(s.Due, unit))
	}
	printPossiblePayments(t, s.MaybePaid)
}

// printImports lists the statements that can be undone.
func printImports(t *cli.Terminal, imports []api.StatementImport) {
	for _, x := range imports {
		if !x.Undone {
			t.Note("  %s imported the entries of %s to %s. To undo that: coop entry reverse %s", cli.Line(x.By.Name),
				formatBankDay(t, x.First), formatBankDay(t, x.Last), x.ID.Short())
		}
	}
}
