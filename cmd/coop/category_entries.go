package main

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func entryCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "entry", Short: "Correct entries, and move amounts between categories", GroupID: "books"}
	c.AddCommand(
		listCmd(t, api.BookEntriesR, printBookEntries, &cobra.Command{
			Use: "list", Short: "List recent corrections and the entries between categories",
		}, func(q *api.BookEntriesQ, in *inputs) {
			in.StringVar(&q.Search, "search", "", "search all entries by description, category or receipt")
		}),
		queryCmd(t, api.BookEntryR, printBookEntry, &cobra.Command{
			Use: "show ID", Short: "Show an entry with its receipts and corrections",
		}, bindID),
		entryAddCmd(t), entryCorrectCmd(t),
		signCmd(t, &cobra.Command{Use: "reverse ID", Short: "Cancel a booked entry"},
			func(w *wish.ReverseBookEntry, in *inputs) {
				in.arg(&w.Entry)
				in.StringVar(&w.Reason, "reason", "", "why it is reversed")
			}, "correction signed", "a second person confirms it: coop entry confirm ID"),
		signCmd(t, &cobra.Command{Use: "confirm ID", Short: "Confirm a correction or an entry between categories"},
			func(w *wish.ReviewBookEntry, in *inputs) { in.arg(&w.ID) }, "second signature given"),
		signCmd(t, &cobra.Command{Use: "discard ID", Short: "Discard a correction or an entry that is not booked yet"},
			func(w *wish.ReviewBookEntry, in *inputs) { w.Discard = true; in.arg(&w.ID) }, "discarded"),
		signCmd(t, &cobra.Command{Use: "accept ID", Short: "Accept a correction that takes money from your balance"},
			func(w *wish.AnswerEntryCorrection, in *inputs) { in.arg(&w.ID) }, "correction accepted"),
		signCmd(t, &cobra.Command{Use: "object ID", Short: "Object to a correction that takes money from your balance"},
			func(w *wish.AnswerEntryCorrection, in *inputs) { w.Object = true; in.arg(&w.ID) }, "objection signed"),
	)
	return c
}

func entryAddCmd(t *terminal) *cobra.Command {
	var w wish.AddBookEntry
	var attached attachmentFlags
	c := &cobra.Command{
		Use: "add AMOUNT --from CATEGORY --to CATEGORY", Short: "Record depreciation, a stocktake or an accrual",
		Args: args(cobra.ExactArgs(1)), Example: "coop entry add 120 --from equipment --to depreciation",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if w.From == "" || w.To == "" {
				return usage("give a category for both --from and --to")
			}
			w.Amount = a[0]
			if w.Attached, err = attached.read(t, c, nil); err != nil {
				return err
			}
			return t.sign(c.Context(), w, "entry signed", "a second person confirms it: coop entry confirm ID")
		},
	}
	c.Flags().StringVar(&w.From, "from", "", "the category to credit")
	c.Flags().StringVar(&w.To, "to", "", "the category to debit")
	c.Flags().StringVar(&w.Unit, "unit", "", "currency (default: that of the bank account)")
	bankDayFlag(c, &w.Day)
	attached.add(c)
	return c
}

func entryCorrectCmd(t *terminal) *cobra.Command {
	var purpose purposeFlags
	c := &cobra.Command{
		Use: "correct ID [WHO]", Short: "Change a booked entry's account, category, description or receipts",
		Args:    args(cobra.RangeArgs(1, 2)),
		Example: "coop entry correct 3f2a Bo\ncoop entry correct 3f2a --category rent",
		RunE: func(c *cobra.Command, a []string) error {
			was, err := callRoute(t, c.Context(), api.BookEntryR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			w := wish.CorrectBookEntry{Entry: a[0], Other: strings.Join(a[1:], "")}
			if w.EntryPurpose, err = purpose.read(t, c, was.Attached); err != nil {
				return err
			}
			return t.sign(c.Context(), w, "correction signed", "a second person confirms it: coop entry confirm ID")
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
func describePurpose(t *terminal, p api.EntryPurpose, unit string) string {
	switch {
	case p.Shares != "":
		return t.tr("shares of the class %s", line(p.Shares))
	case p.IsReturn():
		return t.tr("returned direct debit")
	case len(p.Categories) == 1:
		return bookCategoryName(t, p.Categories[0].Category)
	}
	var parts []string
	for _, part := range p.Categories {
		parts = append(parts, bookCategoryName(t, part.Category)+" "+t.amount(part.Amount, unit))
	}
	return joinStated(parts...)
}

func describeSide(t *terminal, s api.EntrySide, unit string) string {
	if s.Other == nil {
		return describePurpose(t, s.EntryPurpose, unit)
	}
	return joinStated(counterAccount(t, *s.Other, s.PayoutTo), describePurpose(t, s.EntryPurpose, unit))
}

func describeBooking(t *terminal, e api.BookEntry) string {
	if e.From != nil {
		return bookCategoryName(t, *e.From) + " → " + bookCategoryName(t, *e.To)
	}
	return describeSide(t, api.EntrySide{Other: e.Other, PayoutTo: e.PayoutTo, EntryPurpose: e.EntryPurpose}, e.Unit)
}

func describeEntryCorrection(t *terminal, c api.EntryCorrection) string {
	after := describeSide(t, c.After, c.Unit)
	if c.Reverse {
		after = entryWord(t, "reversed")
	}
	return strings.TrimSpace(describeSide(t, c.Before, c.Unit) + " → " + after)
}

func printBookEntries(t *terminal, out api.BookEntriesA) {
	var rows [][]string
	for _, c := range out.Corrections {
		rows = append(rows, []string{c.ID.Short(), t.date(c.Time), t.amount(c.Amount, c.Unit),
			describeEntryCorrection(t, c), entryWord(t, c.Status), line(c.After.Attached.Text())})
	}
	for _, e := range out.Entries {
		rows = append(rows, []string{e.ID.Short(), formatBankDay(t, e.Day), t.amount(e.Amount, e.Unit),
			describeBooking(t, e), entryWord(t, e.Status), line(e.Attached.Text())})
	}
	if rows == nil {
		t.note("there are no such entries")
		return
	}
	t.printTable([]string{"ID", "DATE", "AMOUNT", "ACCOUNT", "STATUS", "NOTE"}, rows)
}

func printBookEntry(t *terminal, e api.BookEntryA) {
	account := ""
	if e.Account != nil {
		account = t.accountName(*e.Account)
	}
	t.printFields("id", e.ID.Short(), "status", entryWord(t, e.Status), "date", formatBankDay(t, e.Day),
		"amount", t.amount(e.Amount, e.Unit), "account", account, "booked to", describeBooking(t, e.BookEntry),
		"description", line(e.Attached.Text()), "attachments", describeAttached(t, e.Attached),
		"signed by", joinNames(e.By))
	for _, c := range e.Corrections {
		t.printFields("correction", joinStated(c.ID.Short(), entryWord(t, c.Status), describeEntryCorrection(t, c),
			line(c.After.Attached.Text()), describeAttached(t, c.After.Attached))+" ("+joinNames(c.By)+")")
		if !c.Until.IsZero() {
			t.note("  unless %s objects, it is booked on or after %s", line(c.Debtor.Name), t.date(c.Until))
		}
		if c.MayAccept {
			t.note("  to answer: coop entry accept %s, or coop entry object %s", c.ID.Short(), c.ID.Short())
		}
	}
}
