package books

import (
	"strconv"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/payments"
	"coop/ui/api/booksapi"
)

func slipCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "slip", Aliases: []string{"slips"}, Short: "Enter and accept payments from paper slips"}
	c.AddCommand(slipAddCmd(t), slipImportCmd(t), slipAcceptCmd(t),
		cli.QueryCmd(t, booksapi.WaitingSlipsRoute, printWaitingSlips, &cobra.Command{
			Use: "list", Short: "List the payments that you can accept, also for people whom you help",
			Annotations: cli.ListOf("Payments"),
		}, nil))
	return c
}

// slipFlags holds the flags shared by the commands that enter slips.
type slipFlags struct {
	payments.EnterSlips
	dryRun bool
}

func (f *slipFlags) add(c *cobra.Command) {
	cli.UnitFlag(c, &f.Unit)
	c.Flags().BoolVar(&f.Again, "again", false, "also enter slips that equal an earlier payment")
	c.Flags().BoolVar(&f.PrivateNotes, "private-notes", false,
		"let only you, both people and their helpers read the notes")
	c.Flags().BoolVar(&f.dryRun, "dry-run", false, "show the result without sending anything")
}

func (f *slipFlags) run(t *cli.Terminal, c *cobra.Command) error {
	if f.dryRun {
		return tryBatch(t, c, booksapi.SlipsPreviewRoute, f.EnterSlips, printSlips)
	}
	m, err := t.Do(c.Context(), f.EnterSlips)
	if err != nil {
		return err
	}
	if len(m.IDs) == 0 {
		return t.PrintResult(m, func() {
			for _, warning := range m.Warnings {
				t.Warn(warning)
			}
		})
	}
	return t.PrintSigned(m, t.Tr("slips entered (%d)", len(m.IDs)-m.PrivateNotes), "coop ledger payments")
}

func slipAddCmd(t *cli.Terminal) *cobra.Command {
	var f slipFlags
	var s payments.Slip
	c := &cobra.Command{
		Use: "add FROM TO AMOUNT --day DAY", Short: "Enter one paper slip, on which FROM pays TO",
		Args:    cli.Args(cobra.ExactArgs(3)),
		Example: `coop slip add "José Núñez" Bo 1:30 --day 2027-01-12 --note Garden`,
		RunE: func(c *cobra.Command, a []string) error {
			s.From = a[0]
			s.To = a[1]
			s.Amount = a[2]
			f.Slips = []payments.Slip{s}
			return f.run(t, c)
		},
	}
	f.add(c)
	c.Flags().StringVar(&s.Day, "day", "", "the date on the slip, as YYYY-MM-DD")
	noteFlag(c, &s.Note)
	return c
}

func slipImportCmd(t *cli.Terminal) *cobra.Command {
	var f slipFlags
	c := &cobra.Command{
		Use: "import FILE", Short: "Enter paper slips from a CSV, xlsx or ods file", Args: cli.Args(cobra.ExactArgs(1)),
		Long: `The file has the columns date, paid by, paid to, amount and, optionally, note. Slips that were
entered before are skipped. If any row is wrong, nothing is entered.`,
		Example: "coop slip import january.csv --dry-run",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if f.Table == nil { // a question runs this again, and standard input can be read only once
				if f.Table, err = t.ReadTable(a[0]); err != nil {
					return err
				}
			}
			return f.run(t, c)
		},
	}
	f.add(c)
	t.TableFlags(c, &f.Layout)
	cli.DatesFlag(c, &f.Layout)
	return c
}

func slipAcceptCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "accept ID...", Short: "Accept several payments and requests, also for people whom you help",
		Args: cli.Args(cobra.MinimumNArgs(1)), ValidArgsFunction: t.CompleteWith(completePayments),
		Example: "coop slip accept $(coop slip list --quiet)",
		RunE: func(c *cobra.Command, a []string) error {
			return t.Sign(c.Context(), payments.AcceptSlips{Payments: a}, t.Tr("payments accepted (%d)", len(a)))
		},
	}
}

func printWaitingSlips(t *cli.Terminal, out booksapi.PaymentsResponse) {
	if len(out.Payments) == 0 {
		t.Note("No payments are waiting for you.")
		return
	}
	printPayments(t, out.Payments)
	for _, p := range out.Payments {
		if p.Doubt != nil {
			t.Note("%s", "! "+p.ID.Short()+": "+p.Doubt.Text)
		}
	}
}

func printSlips(t *cli.Terminal, out booksapi.SlipsResponse) {
	var rows [][]string
	for _, s := range out.Slips {
		rows = append(rows, []string{
			strconv.Itoa(s.Row), s.Day, t.AccountName(s.From), t.AccountName(s.To), t.Number(s.Amount), t.Unit(s.Unit),
			cli.Line(s.Note), s.Outcome, cli.Line(s.Says.Text),
		})
	}
	t.PrintTable([]string{"ROW", "DATE", "FROM", "TO", "AMOUNT", "CURRENCY", "NOTE", cli.PipeOnly, "STATUS"}, rows)
	for _, warning := range out.Warnings {
		t.Warn(warning)
	}
}
