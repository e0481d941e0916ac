package books

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/node/service/banking"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

func entryCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "entry", Short: "Correct entries, and move amounts between categories"}
	c.AddCommand(
		cli.ListCmd(t, booksapi.BookEntriesRoute, printBookEntries, &cobra.Command{
			Use: "list", Short: "List recent corrections and the entries between categories",
			Annotations: cli.ListOf("Corrections", "Entries"),
		}, func(q *booksapi.BookEntriesRequest, in *cli.Inputs) {
			in.StringVar(&q.Search, "search", "", "search all entries by description, category or receipt")
		}),
		cli.QueryCmd(t, booksapi.BookEntryRoute, printBookEntry, &cobra.Command{
			Use: "show ID", Short: "Show an entry with its receipts and corrections",
		}, cli.BindID),
		entryAddCmd(t), entryCorrectCmd(t),
		cli.SignCmd(t, &cobra.Command{Use: "reverse ID",
			Short: "Cancel a booked entry, a claim's payment or a whole import"},
			func(cmd *banking.ReverseBookEntry, in *cli.Inputs) {
				in.Required(&cmd.Entry)
				in.StringVar(&cmd.Reason, "note", "", "why it is reversed")
			}, "correction signed", "a second person confirms it: coop entry confirm ID"),
		cli.SignCmd(t, &cobra.Command{Use: "confirm ID", Short: "Confirm a correction or an entry between categories"},
			func(cmd *banking.ReviewBookEntry, in *cli.Inputs) { in.Required(&cmd.ID) }, "second signature given"),
		cli.SignCmd(t, &cobra.Command{Use: "discard ID",
			Short: "Discard a correction or an entry that is not booked yet"},
			func(cmd *banking.ReviewBookEntry, in *cli.Inputs) {
				cmd.Discard = true
				in.Required(&cmd.ID)
			}, "discarded"),
		cli.SignCmd(t, &cobra.Command{Use: "accept ID",
			Short: "Accept a correction that takes money from your balance"},
			func(cmd *banking.AnswerEntryCorrection, in *cli.Inputs) { in.Required(&cmd.ID) }, "correction accepted"),
		cli.SignCmd(t, &cobra.Command{Use: "dispute ID", SuggestFor: []string{"object"},
			Short: "Dispute a correction that takes money from your balance"},
			func(cmd *banking.AnswerEntryCorrection, in *cli.Inputs) { cmd.Object = true; in.Required(&cmd.ID) },
			"objection signed"),
	)
	return c
}

func entryAddCmd(t *cli.Terminal) *cobra.Command {
	var cmd banking.AddBookEntry
	var attached attachmentFlags
	c := &cobra.Command{
		Use: "add AMOUNT --from CATEGORY --to CATEGORY", Short: "Record depreciation, a stocktake or an accrual",
		Args: cli.Args(cobra.ExactArgs(1)), Example: "coop entry add 120 --from equipment --to depreciation",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if cmd.From == "" || cmd.To == "" {
				return cli.UsageError("give a category for both --from and --to")
			}
			cmd.Amount = a[0]
			if cmd.Attached, err = attached.read(t, c, nil); err != nil {
				return err
			}
			return t.Sign(c.Context(), cmd, "entry signed", "a second person confirms it: coop entry confirm ID")
		},
	}
	c.Flags().StringVar(&cmd.From, "from", "", "the category to credit")
	c.Flags().StringVar(&cmd.To, "to", "", "the category to debit")
	c.Flags().StringVar(&cmd.Unit, "unit", "", "currency (default: that of the bank account)")
	c.Flags().StringVar(&cmd.Fund, "fund", "", "the fund that it belongs to (default: the treasury)")
	bankDayFlag(c, &cmd.Day)
	attached.add(c)
	return c
}

func entryCorrectCmd(t *cli.Terminal) *cobra.Command {
	var purpose purposeFlags
	c := &cobra.Command{
		Use: "correct ID [WHO]", Short: "Change a booked entry's account, category, description or receipts",
		Args:    cli.Args(cobra.RangeArgs(1, 2)),
		Example: "coop entry correct 3f2a Bo\ncoop entry correct 3f2a --category rent",
		RunE: func(c *cobra.Command, a []string) error {
			was, err := cli.CallRoute(t, c.Context(), booksapi.BookEntryRoute, api.IDRequest{ID: a[0]})
			if err != nil {
				return err
			}
			cmd := banking.CorrectBookEntry{Entry: a[0], Other: strings.Join(a[1:], "")}
			if cmd.EntryPurpose, err = purpose.read(t, c, was.Attached); err != nil {
				return err
			}
			return t.Sign(c.Context(), cmd, "correction signed", "a second person confirms it: coop entry confirm ID")
		},
	}
	purpose.add(c)
	return c
}

// joinStated joins the texts that are not empty.
func joinStated(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(s string) bool { return s == "" }), ", ")
}

// describePurpose says in one line what an entry was for, without its description.
func describePurpose(t *cli.Terminal, p booksapi.EntryPurpose, unit string) string {
	switch {
	case p.Shares != "":
		return t.Tr("shares of the class %s", cli.Line(p.Shares))
	case len(p.Pays) > 0:
		return describePays(p.Pays)
	case p.IsReturn():
		return t.Tr("returned direct debit")
	case len(p.Categories) == 1:
		return cli.Line(p.Categories[0].Category.Name)
	}
	var parts []string
	for _, part := range p.Categories {
		parts = append(parts, cli.Line(part.Category.Name)+" "+t.Amount(part.Amount, unit))
	}
	return joinStated(parts...)
}

func describeSide(t *cli.Terminal, s booksapi.EntrySide, unit string) string {
	if s.Other == nil {
		return describePurpose(t, s.EntryPurpose, unit)
	}
	return joinStated(counterAccount(t, *s.Other, s.PayoutTo), describePurpose(t, s.EntryPurpose, unit))
}

func describeBooking(t *cli.Terminal, e booksapi.BookEntry) string {
	if e.From != nil {
		moved := cli.Line(e.From.Name) + " → " + cli.Line(e.To.Name)
		if e.Account != nil {
			return joinStated(cli.Line(e.Account.Name), moved)
		}
		return moved
	}
	return describeSide(t, booksapi.EntrySide{Other: e.Other, PayoutTo: e.PayoutTo, EntryPurpose: e.EntryPurpose},
		e.Unit)
}

func describeEntryCorrection(t *cli.Terminal, c booksapi.EntryCorrection) string {
	after := describeSide(t, c.After, c.Unit)
	if c.Reverse {
		after = entryWord(t, "reversed")
	}
	return strings.TrimSpace(describeSide(t, c.Before, c.Unit) + " → " + after)
}

func printBookEntries(t *cli.Terminal, out booksapi.BookEntriesResponse) {
	var rows [][]string
	for _, c := range out.Corrections {
		rows = append(rows, []string{t.ID(c.ID.String()), t.Date(c.Time), t.Amount(c.Amount, c.Unit),
			describeEntryCorrection(t, c), entryWord(t, c.Status), cli.Line(c.After.Attached.Text())})
	}
	for _, e := range out.Entries {
		rows = append(rows, []string{t.ID(e.ID.String()), formatBankDay(t, e.Day), t.Amount(e.Amount, e.Unit),
			describeBooking(t, e), entryWord(t, e.Status), cli.Line(e.Attached.Text())})
	}
	if rows == nil {
		t.Note("there are no such entries")
		return
	}
	t.PrintTable([]string{"ID", "DATE", "AMOUNT", "ACCOUNT", "STATUS", "NOTE"}, rows)
}

func printBookEntry(t *cli.Terminal, e booksapi.BookEntryResponse) {
	account := ""
	if e.Account != nil {
		account = t.AccountName(*e.Account)
	}
	t.PrintFields("id", t.ID(e.ID.String()), "status", entryWord(t, e.Status), "date", formatBankDay(t, e.Day),
		"amount", t.Amount(e.Amount, e.Unit), "account", account, "booked to", describeBooking(t, e.BookEntry),
		"description", cli.Line(e.Attached.Text()), "attachments", shared.DescribeAttachment(t, e.Attached),
		"signed by", cli.JoinNames(e.By))
	if e.Import != nil && e.MayReverse {
		printImports(t, []booksapi.StatementImport{*e.Import})
	}
	for _, c := range e.Corrections {
		t.PrintFields("correction",
			joinStated(t.ID(c.ID.String()), entryWord(t, c.Status), describeEntryCorrection(t, c),
				cli.Line(c.After.Attached.Text()),
				shared.DescribeAttachment(t, c.After.Attached))+" ("+cli.JoinNames(c.By)+")")
		if !c.Until.IsZero() {
			t.Note("  unless %s objects, it is booked on or after %s", cli.Line(c.Debtor.Name), t.Date(c.Until))
		}
		if c.NeedsThird {
			t.Note("  %s cannot answer, so a third person checks it", cli.Line(c.Debtor.Name))
		}
		if c.MayAccept {
			t.Note("  to answer: coop entry accept %s, or coop entry dispute %s", c.ID.Short(), c.ID.Short())
		}
	}
}
