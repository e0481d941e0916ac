package books

import (
	"fmt"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/command"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

func billCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "bill", Aliases: []string{"bills"}, Short: "Request payments from many people at once",
	}
	c.AddCommand(
		billSendCmd(t),
		cli.ListCmd(t, booksapi.BillsRoute, printBills, &cobra.Command{
			Use: "list", Short: "List bills, newest first",
		}, nil),
		cli.QueryCmd(t, booksapi.BillRoute, printBill, &cobra.Command{
			Use: "show ID", Short: "Show who has paid a bill",
		}, cli.BindID),
		cli.SignCmd(t, &cobra.Command{Use: "cancel ID", Short: "Cancel the unanswered requests of your bill"},
			func(cmd *payments.CancelBill, in *cli.Inputs) { in.Required(&cmd.Bill) }, "requests cancelled"),
	)
	return c
}

// batchFlags are the flags that bills and journal entries share.
type batchFlags struct {
	path   string
	dryRun bool
}

func (b *batchFlags) add(t *cli.Terminal, c *cobra.Command, file *payments.BatchFile, note, unit, about *string) {
	fs := c.Flags()
	fs.StringVar(note, "note", "", "what the payments are for (required)")
	fs.StringVar(unit, "unit", "", "the currency, if the amount names none")
	fs.StringVar(about, "for", "", "the ID of a related listing or proposal")
	fs.StringVar(&b.path, "file", "", "read the lines from a CSV, xlsx or ods file, or - for standard input")
	fs.BoolVar(&file.Again, "again", false, "accept a file that was already used with this note")
	fs.BoolVar(&b.dryRun, "dry-run", false, "show the result without sending anything")
	t.TableFlags(c, &file.Layout)
}

func (b *batchFlags) read(t *cli.Terminal, file *payments.BatchFile) (err error) {
	if b.path == "" {
		return nil
	}
	if file.Table, err = t.ReadTable(b.path); err == nil && len(file.Table) == 0 {
		return cli.UsageError("%s is empty", b.path)
	}
	return err
}

// tryBatch prints the preview of a command, unless the command would be refused.
func tryBatch[W command.Command, A any](
	t *cli.Terminal, c *cobra.Command, preview api.Route[W, A], cmd W, print func(*cli.Terminal, A),
) error {
	client, done, err := t.Connect(c.Context())
	if err != nil {
		return err
	}
	defer done()
	if err := client.Try(c.Context(), cmd); err != nil {
		return err
	}
	out, err := api.Call(c.Context(), client, preview, cmd)
	if err != nil {
		return err
	}
	return t.PrintResult(out, func() {
		print(t, out)
		t.Note("nothing was sent (--dry-run)")
	})
}

func billSendCmd(t *cli.Terminal) *cobra.Command {
	var cmd payments.SendBill
	var batch batchFlags
	c := &cobra.Command{
		Use: "send [WHO[=AMOUNT]]...", Args: cli.Args(cobra.ArbitraryArgs),
		Short: "Send each person a payment request",
		Long: `Send each person a payment request

A file has the columns name, amount and, optionally, note. With a header row they may be in any order.`,
		Example: `coop bill send Bo=12.50 Chi=8 --unit euro --note "Olive oil"
coop bill send --everyone --amount "5 euro" --to treasury --note "Summer party"
coop bill send --file january.csv --unit euro --note "January vegetables" --dry-run`,
		RunE: func(c *cobra.Command, a []string) error {
			cmd.Lines = nil
			for _, typed := range a {
				who, amount, _ := cli.CutLastEquals(typed)
				cmd.Lines = append(cmd.Lines, payments.BillLine{Who: who, Amount: amount})
			}
			if err := batch.read(t, &cmd.BatchFile); err != nil {
				return err
			}
			if batch.dryRun {
				return tryBatch(t, c, booksapi.BillPreviewRoute, cmd, printBill)
			}
			return t.Sign(c.Context(), cmd, t.Tr("bill sent"), "coop bill show ID")
		},
	}
	batch.add(t, c, &cmd.BatchFile, &cmd.Note, &cmd.Unit, &cmd.For)
	c.Flags().StringVar(&cmd.Amount, "amount", "", "the amount for everyone who has none of their own")
	c.Flags().BoolVar(&cmd.Everyone, "everyone", false, "include every member")
	c.Flags().StringVar(&cmd.To, "to", "", `for treasurers: collect for "treasury" or a fund`)
	c.Flags().StringVar(&cmd.Day, "day", "", "the day on which the payments count, as YYYY-MM-DD (default: when paid)")
	c.Flags().StringVar(&cmd.Category, "category", "", "with --to: the category of the income")
	return c
}

func printBills(t *cli.Terminal, out booksapi.BillsResponse) {
	if len(out.Bills) == 0 {
		t.Note("No bills.")
		return
	}
	var rows [][]string
	for _, b := range out.Bills {
		rows = append(rows, []string{
			t.ID(b.ID.String()), t.When(b.Time), t.AccountName(b.To), t.Number(b.Total), t.Number(b.Paid),
			t.Unit(b.Unit), cli.Line(b.Note),
		})
	}
	t.PrintTable([]string{"ID", "WHEN", "TO", "TOTAL", "PAID", "CURRENCY", "NOTE"}, rows)
}

func printBill(t *cli.Terminal, b booksapi.Bill) {
	t.PrintTableWarnings(b.Warnings)
	fmt.Fprintln(t.Out, cli.Line(b.Note))
	t.PrintFields(
		t.Tr("recipient"), t.AccountName(b.To),
		t.Tr("amount"), t.Tr("%s, of which %s is paid", t.Sum(b.Total, b.Unit), t.Sum(b.Paid, b.Unit)),
	)
	if b.Day != "" {
		t.PrintFields(t.Tr("date"), b.Day)
	}
	if b.Category != nil {
		t.PrintFields(t.Tr("category"), b.Category.Name)
	}
	var rows [][]string
	for _, l := range b.Lines {
		rows = append(rows, []string{l.Who.Name, t.Number(l.Amount), t.Unit(b.Unit), t.Cell(l.Status),
			cli.Line(l.Note)})
	}
	t.PrintTable([]string{"NAME", "AMOUNT", "CURRENCY", "STATUS", "NOTE"}, rows)
}
