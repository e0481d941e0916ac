package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
)

func expenseCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "expense", Aliases: []string{"expenses"}, GroupID: "books", Short: "Claim and approve expenses",
	}
	c.AddCommand(
		expenseClaimCmd(t), expenseListCmd(t),
		queryCmd(t, api.ExpenseR, printExpenseClaim, &cobra.Command{
			Use: "show ID", Short: "Show a claim and its approvals",
		}, bindID),
		expenseApproveCmd(t), expenseRefuseCmd(t),
		signCmd(t, &cobra.Command{Use: "cancel ID", Short: "Withdraw your claim"},
			func(w *wish.CancelExpense, in *inputs) { in.arg(&w.Expense) }, "claim withdrawn"),
		expenseReceiptCmd(t),
	)
	return c
}

func expenseClaimCmd(t *terminal) *cobra.Command {
	var w wish.ClaimExpense
	var files []string
	var attached attachmentFlags
	c := &cobra.Command{
		Use: "claim AMOUNT [UNIT]", Args: args(cobra.RangeArgs(1, 2)), Short: "Ask the co-op to repay an expense",
		Example: `coop expense claim "12.50 euro" --note "Bin bags" --receipt receipt.jpg
coop expense claim 30 --note Seeds --fund Garden`,
		RunE: func(c *cobra.Command, a []string) error {
			receipts, err := addPhotos(t, c.Context(), nil, files)
			if err != nil {
				return err
			}
			if w.Attached, err = attached.read(t, c, nil); err != nil {
				return err
			}
			w.Amount, w.Receipts = strings.Join(a, " "), *receipts
			return t.signAndDescribe(c.Context(), w, func(m api.Made) string {
				return claimOutcome(t, c, m.ID.String(), t.tr("claim submitted"))
			}, "coop expense show ID")
		},
	}
	fs := c.Flags()
	fs.StringVar(&w.Note, "note", "", "what the money was spent on (required)")
	fs.StringVar(&w.Unit, "unit", "", "the currency, if the amount names none")
	fs.StringVar(&w.Fund, "fund", "", "the fund that pays (default: the treasury)")
	fs.StringVar(&w.Payee, "payee", "", "the person or supplier to pay (default: you)")
	fs.StringArrayVar(&files, "receipt", nil, "a photo of a receipt, which every member can see; repeat for more")
	fs.StringVar(&w.Day, "day", "", "the date on the receipt, as YYYY-MM-DD")
	fs.StringArrayVar(&w.Categories, "category", nil, "the expense's category; repeat as NAME=AMOUNT to split it")
	attached.add(c)
	return c
}

// claimOutcome returns done, followed by the amount of a claim and what has become of it.
func claimOutcome(t *terminal, c *cobra.Command, id, done string) string {
	e, err := callRoute(t, c.Context(), api.ExpenseR, api.IDQ{ID: id})
	if err != nil {
		return done
	}
	return fmt.Sprintf("%s: %s (%s)", done, t.sum(e.Amount, e.Unit), claimProgress(t, e))
}

func claimProgress(t *terminal, e api.ExpenseClaim) string {
	switch e.Status {
	case "open":
		return e.Awaits.Text
	case "paid":
		return t.tr("paid to %s", e.Payee.Name)
	}
	return t.tr("withdrawn")
}

func expenseListCmd(t *terminal) *cobra.Command {
	return listCmd(t, api.ExpensesR, printExpenseClaims, &cobra.Command{
		Use: "list [WHO]", Short: "List expense claims, newest first",
	}, func(q *api.ExpensesQ, in *inputs) {
		in.optional(&q.Who)
		in.StringVar(&q.Status, "status", "", "filter by status: open, paid or cancelled")
		in.StringVar(&q.Fund, "fund", "", "filter by fund")
		in.oneOf("status", "open", "paid", "cancelled")
	})
}

func printExpenseClaims(t *terminal, out api.ExpensesA) {
	if len(out.Expenses) == 0 {
		t.note("No expense claims.")
		return
	}
	var rows [][]string
	for _, e := range out.Expenses {
		rows = append(rows, []string{
			t.id(e.ID.String()), t.when(e.Time), e.By.Name, t.number(e.Amount), t.unit(e.Unit), t.accountName(e.Fund),
			e.Status, line(e.Note), line(t.withPending(claimProgress(t, e), e.Minuted)),
		})
	}
	t.printTable([]string{"ID", "WHEN", "NAME", "AMOUNT", "CURRENCY", "FUND", pipeOnly, "NOTE", "STATUS"}, rows)
}

func printExpenseClaim(t *terminal, e api.ExpenseClaim) {
	fmt.Fprintln(t.out, line(e.Note))
	t.printFields(
		t.tr("amount"), t.sum(e.Amount, e.Unit), t.tr("claimed by"), e.By.Name, t.tr("recipient"), e.Payee.Name,
		t.tr("fund"), t.accountName(e.Fund), t.tr("date"), t.when(e.Time),
		t.tr("status"), t.withPending(claimProgress(t, e), e.Minuted),
		t.tr("receipts"), describePhotos(t, api.Listing{Photos: e.Receipts}),
		t.tr("spent on"), e.Day, t.tr("description"), e.Attached.Text(),
		t.tr("attachments"), describeAttached(t, e.Attached),
	)
	for _, p := range e.Categories {
		t.printFields(t.tr("category"), p.Category.Title.Text+": "+t.sum(p.Amount, e.Unit))
	}
	for _, a := range e.Answers {
		label, text := t.tr("refused by"), a.Who.Name
		if a.Yes {
			label = t.tr("approval")
		}
		if a.Lapsed {
			text = t.tr("%s (no longer counts)", text)
		}
		if a.Note != "" {
			text += ": " + a.Note
		}
		t.printFields(label, text)
	}
	if e.MayApprove {
		t.printNextStepsFor(e.ID, "coop expense approve ID")
	}
}

func expenseApproveCmd(t *terminal) *cobra.Command {
	var w wish.ApproveExpense
	c := &cobra.Command{
		Use: "approve ID", Args: args(cobra.ExactArgs(1)),
		Short: "Approve someone else's claim; the last approval pays it",
		RunE: func(c *cobra.Command, a []string) error {
			w.Expense = a[0]
			return t.signAndDescribe(c.Context(), w, func(api.Made) string {
				return claimOutcome(t, c, w.Expense, t.tr("claim approved"))
			})
		},
	}
	c.Flags().StringVar(&w.Note, "note", "", "a note for the claimant")
	return c
}

func expenseRefuseCmd(t *terminal) *cobra.Command {
	return signCmd(t, &cobra.Command{
		Use: "refuse ID", Aliases: []string{"reject", "decline"},
		Short: "Refuse a claim; you can still approve it later",
	}, func(w *wish.RefuseExpense, in *inputs) {
		in.arg(&w.Expense)
		in.StringVar(&w.Note, "note", "", "a note for the claimant")
	}, "claim refused")
}

func expenseReceiptCmd(t *terminal) *cobra.Command {
	var number int
	c := &cobra.Command{
		Use: "receipt ID FILE", Args: args(cobra.ExactArgs(2)), Short: "Save a claim's receipt as a JPEG file",
		RunE: func(c *cobra.Command, a []string) error {
			e, err := callRoute(t, c.Context(), api.ExpenseR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			if number < 1 || number > len(e.Receipts) {
				return reason.New("expense/no-receipt", number, len(e.Receipts))
			}
			return savePhoto(t, c.Context(), e.Receipts[number-1], a[1])
		},
	}
	c.Flags().IntVar(&number, "number", 1, "which receipt to save")
	return c
}
