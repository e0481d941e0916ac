package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"coop/crdt/listing"
	"coop/node/wish"
	"coop/ui/api"
)

func billCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "bill", Aliases: []string{"bills"}, GroupID: "books", Short: "Request payments from many people at once",
	}
	c.AddCommand(
		billSendCmd(t),
		listCmd(t, api.BillsR, printBills, &cobra.Command{
			Use: "list", Short: "List bills, newest first",
		}, nil),
		queryCmd(t, api.BillR, printBill, &cobra.Command{
			Use: "show ID", Short: "Show who has paid a bill",
		}, bindID),
		signCmd(t, &cobra.Command{Use: "cancel ID", Short: "Cancel the unanswered requests of your bill"},
			func(w *wish.CancelBill, in *inputs) { in.arg(&w.Bill) }, "requests cancelled"),
	)
	return c
}

// batchFlags are the flags that bills and journal entries share.
type batchFlags struct {
	path   string
	dryRun bool
}

func (b *batchFlags) add(c *cobra.Command, file *wish.BatchFile, note, unit, about *string) {
	fs := c.Flags()
	fs.StringVar(note, "note", "", "what the payments are for (required)")
	fs.StringVar(unit, "unit", "", "the currency, if the amount names none")
	fs.StringVar(about, "for", "", "the ID of a related listing or proposal")
	fs.StringVar(&b.path, "file", "", "read the lines from a CSV, xlsx or ods file, or - for standard input")
	fs.StringVar(&file.Encoding, "encoding", "", "the character encoding of a CSV file (default: detected)")
	fs.BoolVar(&file.Again, "again", false, "accept a file that was already used with this note")
	fs.BoolVar(&b.dryRun, "dry-run", false, "show the result without sending anything")
}

func (b *batchFlags) read(t *terminal, file *wish.BatchFile) (err error) {
	if b.path == "" {
		return nil
	}
	if file.Table, err = t.readInput(b.path, listing.MaxFileLen); err == nil && len(file.Table) == 0 {
		return usage("%s is empty", b.path)
	}
	return err
}

// tryBatch prints the preview of a command, unless the command would be refused.
func tryBatch[W wish.Wish, A any](
	t *terminal, c *cobra.Command, preview api.Route[W, A], w W, print func(*terminal, A),
) error {
	client, done, err := t.connect(c.Context())
	if err != nil {
		return err
	}
	defer done()
	if err := client.Try(c.Context(), w); err != nil {
		return err
	}
	out, err := api.Ask(c.Context(), client, preview, w)
	if err != nil {
		return err
	}
	return t.printResult(out, func() {
		print(t, out)
		t.note("nothing was sent (--dry-run)")
	})
}

func billSendCmd(t *terminal) *cobra.Command {
	var w wish.SendBill
	var batch batchFlags
	c := &cobra.Command{
		Use: "send [WHO[=AMOUNT]]...", Args: args(cobra.ArbitraryArgs),
		Short: "Send each person a payment request",
		Long: `Send each person a payment request

A file has the columns name, amount and, optionally, note. With a header row they may be in any order.`,
		Example: `coop bill send Bo=12.50 Chi=8 --unit euro --note "Olive oil"
coop bill send --everyone --amount "5 euro" --to treasury --note "Summer party"
coop bill send --file january.csv --unit euro --note "January vegetables" --dry-run`,
		RunE: func(c *cobra.Command, a []string) error {
			for _, typed := range a {
				who, amount, _ := cutLastEquals(typed)
				w.Lines = append(w.Lines, wish.BillLine{Who: who, Amount: amount})
			}
			if err := batch.read(t, &w.BatchFile); err != nil {
				return err
			}
			if batch.dryRun {
				return tryBatch(t, c, api.BillPreviewR, w, printBill)
			}
			return t.sign(c.Context(), w, t.tr("bill sent"), "coop bill show ID")
		},
	}
	batch.add(c, &w.BatchFile, &w.Note, &w.Unit, &w.For)
	c.Flags().StringVar(&w.Amount, "amount", "", "the amount for everyone who has none of their own")
	c.Flags().BoolVar(&w.Everyone, "everyone", false, "include every member")
	c.Flags().StringVar(&w.To, "to", "", `for treasurers: collect for "treasury" or a fund`)
	return c
}

func printBills(t *terminal, out api.BillsA) {
	if len(out.Bills) == 0 {
		t.note("No bills.")
		return
	}
	var rows [][]string
	for _, b := range out.Bills {
		rows = append(rows, []string{
			t.id(b.ID.String()), t.when(b.Time), t.accountName(b.To), t.number(b.Total), t.number(b.Paid),
			t.unit(b.Unit), line(b.Note),
		})
	}
	t.printTable([]string{"ID", "WHEN", "TO", "TOTAL", "PAID", "CURRENCY", "NOTE"}, rows)
}

func printBill(t *terminal, b api.Bill) {
	fmt.Fprintln(t.out, line(b.Note))
	t.printFields(
		t.tr("recipient"), t.accountName(b.To),
		t.tr("amount"), t.tr("%s, of which %s is paid", t.sum(b.Total, b.Unit), t.sum(b.Paid, b.Unit)),
	)
	var rows [][]string
	for _, l := range b.Lines {
		rows = append(rows, []string{l.Who.Name, t.number(l.Amount), t.unit(b.Unit), t.cell(l.Status), line(l.Note)})
	}
	t.printTable([]string{"NAME", "AMOUNT", "CURRENCY", "STATUS", "NOTE"}, rows)
}
