package books

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

func journalEntryCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "journal", Short: "Make several payments together or not at all",
	}
	c.AddCommand(
		journalProposeCmd(t),
		cli.ListCmd(t, booksapi.JournalEntriesRoute, printJournalEntries, &cobra.Command{
			Use: "list", Short: "List combined payments, newest first",
		}, nil),
		cli.QueryCmd(t, booksapi.JournalEntryRoute, printJournalEntry, &cobra.Command{
			Use: "show ID", Short: "Show a combined payment and who has accepted it",
		}, cli.BindID),
		&cobra.Command{
			Use: "accept ID", Args: cli.Args(cobra.ExactArgs(1)),
			Short: "Accept a combined payment; the last acceptance pays it",
			RunE: func(c *cobra.Command, a []string) error {
				return t.SignAndDescribe(c.Context(), payments.AcceptJournal{Journal: a[0]},
					func(api.CommandResult) string {
						return journalOutcome(t, c, a[0], t.Tr("combined payment accepted"))
					})
			},
		},
		journalDeclineCmd(t),
	)
	return c
}

func journalProposeCmd(t *cli.Terminal) *cobra.Command {
	var cmd payments.ProposeJournal
	var batch batchFlags
	c := &cobra.Command{
		Use: "propose [FROM TO AMOUNT]...", Args: cli.Args(cobra.ArbitraryArgs),
		Short: "Propose a combined payment, and accept your own part of it",
		Long: `Propose a combined payment, and accept your own part of it

A file has the columns from, to, amount and, optionally, unit. With a header row they may be in any order.`,
		Example: `coop journal propose Ana Bo "20 euro" Bo Ana "2 hours" --note "Euro for hours"
coop journal propose --file trip.csv --unit euro --note "Trip costs" --dry-run`,
		RunE: func(c *cobra.Command, a []string) error {
			if len(a)%3 != 0 {
				return cli.UsageError("each payment needs three arguments: FROM TO AMOUNT")
			}
			cmd.Legs = nil
			for leg := range slices.Chunk(a, 3) {
				cmd.Legs = append(cmd.Legs, payments.JournalLeg{From: leg[0], To: leg[1], Amount: leg[2]})
			}
			if err := batch.read(t, &cmd.BatchFile); err != nil {
				return err
			}
			if batch.dryRun {
				return tryBatch(t, c, booksapi.JournalPreviewRoute, cmd, printJournalEntry)
			}
			return t.SignAndDescribe(c.Context(), cmd, func(m api.CommandResult) string {
				return journalOutcome(t, c, m.ID.String(), t.Tr("combined payment proposed"))
			}, "coop journal show ID")
		},
	}
	batch.add(t, c, &cmd.BatchFile, &cmd.Note, &cmd.Unit, &cmd.For)
	return c
}

func journalDeclineCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "decline ID", Aliases: []string{"cancel"}, Short: "Decline a combined payment, or withdraw your own",
	}, func(cmd *payments.DeclineJournal, in *cli.Inputs) {
		in.Required(&cmd.Journal)
		in.StringVar(&cmd.Note, "note", "", "your reason")
	}, "combined payment ended, and nothing was paid")
}

// journalOutcome returns done, followed by what has become of an entry.
func journalOutcome(t *cli.Terminal, c *cobra.Command, id, done string) string {
	j, err := cli.CallRoute(t, c.Context(), booksapi.JournalEntryRoute, api.IDRequest{ID: id})
	if err != nil {
		return done
	}
	return fmt.Sprintf("%s (%s)", done, journalProgress(t, j))
}

func journalProgress(t *cli.Terminal, j booksapi.JournalEntry) string {
	var awaited []string
	for _, who := range j.Awaited {
		awaited = append(awaited, who.Name)
	}
	if j.LacksSigners {
		awaited = append(awaited, t.Tr("two signatures for the co-op"))
	}
	switch {
	case j.EndedBy != nil:
		return t.Tr("ended by %s", j.EndedBy.Name)
	case awaited != nil:
		return t.Tr("still needed: %s", strings.Join(awaited, ", "))
	case j.Status == "paid":
		return t.Tr("all payments made")
	}
	return t.Tr("ready to be paid")
}

func printJournalEntries(t *cli.Terminal, out booksapi.JournalEntriesResponse) {
	if len(out.Entries) == 0 {
		t.Note("No combined payments.")
		return
	}
	var rows [][]string
	for _, j := range out.Entries {
		rows = append(rows, []string{
			t.ID(j.ID.String()), t.When(j.Time), j.By.Name, j.Status, cli.Line(j.Note),
			t.WithPending(journalProgress(t, j), j.Committed),
		})
	}
	t.PrintTable([]string{"ID", "WHEN", "NAME", cli.PipeOnly, "NOTE", "STATUS"}, rows)
}

func printJournalEntry(t *cli.Terminal, j booksapi.JournalEntry) {
	t.PrintTableWarnings(j.Warnings)
	fmt.Fprintln(t.Out, cli.Line(j.Note))
	t.PrintFields(t.Tr("status"), t.WithPending(journalProgress(t, j), j.Committed), t.Tr("note"), j.Answer)
	var rows [][]string
	for _, l := range j.Legs {
		rows = append(rows, []string{
			t.AccountName(l.From), t.AccountName(l.To), t.Number(l.Amount), t.Unit(l.Unit), t.OptionalNumber(l.Fees),
		})
	}
	t.PrintTable([]string{"FROM", "TO", "AMOUNT", "CURRENCY", "FEES"}, rows)
	if j.MayAccept {
		t.PrintNextStepsFor(j.ID, "coop journal accept ID")
	}
}
