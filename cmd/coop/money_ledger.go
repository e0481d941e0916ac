package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func ledgerCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		SuggestFor: []string{"balance", "balances", "account", "accounts"},
		Use:        "ledger", Short: "Show balances and payments", GroupID: "trade", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error { return showLedger(t, c.Context(), "") },
	}
	show := &cobra.Command{
		Use: "show [WHO]", Short: "Show an account", Args: args(cobra.MaximumNArgs(1)),
		ValidArgsFunction: t.completeWith(completePeople),
		RunE: func(c *cobra.Command, a []string) error {
			return showLedger(t, c.Context(), strings.Join(a, ""))
		},
	}
	c.AddCommand(show, paymentsCmd(t), statementCmd(t), reverseCmd(t), instalmentCmd(t))
	return c
}

func paymentsCmd(t *terminal) *cobra.Command {
	var q api.PaymentsQ
	var asCSV *bool
	c := &cobra.Command{
		Use: "payments [WHO]", Short: "List payments and requests, newest first", Args: args(cobra.MaximumNArgs(1)),
		Example: "coop ledger payments Bo --unit hour --status pending",
		RunE: func(c *cobra.Command, a []string) error {
			if err := oneOf("status", q.Status, "pending", "accepted", "declined", "cancelled"); err != nil {
				return err
			}
			q.Who = strings.Join(a, "")
			out, err := callAllPages(t, c.Context(), api.PaymentsR, q)
			if err != nil {
				return err
			}
			if *asCSV {
				return printCSV(t, paymentRows(out.Payments))
			}
			return t.printResult(out, func() { printPayments(t, out.Payments) })
		},
	}
	asCSV = csvFlag(c)
	c.Flags().StringVar(&q.Unit, "unit", "", "filter by currency")
	c.Flags().StringVar(&q.Status, "status", "", "filter by status: pending, accepted, declined or cancelled")
	c.Flags().StringVar(&q.With, "with", "", `filter by the other party: a name or "treasury"`)
	periodFlags(c, &q.From, &q.To)
	return c
}

// periodFlags adds --from and --to, which select a range of days.
func periodFlags(c *cobra.Command, from, to *string) {
	c.Flags().StringVar(from, "from", "", "start date, such as 2027-01-31")
	c.Flags().StringVar(to, "to", "", "end date, inclusive")
}

func statementCmd(t *terminal) *cobra.Command {
	var q api.StatementQ
	var asCSV *bool
	c := &cobra.Command{
		Use: "statement [WHO]", Short: "Show an account statement", ValidArgsFunction: t.completeWith(completePeople),
		Args: args(cobra.MaximumNArgs(1)),
		Long: `Shows the transactions of an account in one currency, with the balance after each. WHO is
a name or "treasury" (default: you). A payment is dated by its accounting day, such as the
day on a bank statement or receipt, or else by when it was completed. Pending payments are
listed separately.`,
		Example: "coop ledger statement treasury --unit euro --from 2027-01-01 --to 2027-12-31 --csv > 2027.csv",
		RunE: func(c *cobra.Command, a []string) error {
			q.Who = strings.Join(a, "")
			out, err := callAllPages(t, c.Context(), api.StatementR, q)
			if err != nil {
				return err
			}
			if *asCSV {
				return printCSV(t, out.Rows())
			}
			return t.printResult(out, func() { printStatement(t, out, q.From) })
		},
	}
	asCSV = csvFlag(c)
	unitFlag(c, &q.Unit)
	periodFlags(c, &q.From, &q.To)
	return c
}

// printStatement prints an opening balance, the transactions since then, and the pending payments.
func printStatement(t *terminal, s api.StatementA, from string) {
	var rows [][]string
	if !t.quiet {
		rows = append(rows, []string{
			"", from, t.accountName(s.Who), "", t.number(s.Before), t.unit(s.Unit), t.cell("balance before"), "",
			"", "", "",
		})
	}
	for _, m := range s.Movements {
		state := ""
		if !m.Minuted {
			state = t.cell("not in the minutes yet")
		}
		if c := m.Cause; c != nil && c.What != nil && t.forPerson() {
			if c.Goods != nil {
				m.Note = c.What.Text + " (" + c.Bought() + ")"
			} else if m.Note == "" {
				m.Note = c.What.Text
			}
		}
		m.Note = withActed(t, m.Note, m.Acted)
		when := t.when(m.Time)
		if m.Day != "" && t.forPerson() {
			when = m.Day
		}
		rows = append(rows, []string{
			t.id(m.ID.String()), when, t.accountName(m.Other), t.number(m.Change), t.number(m.Balance),
			t.unit(s.Unit), line(m.Note), state, localDay(m.Time), localDay(m.Date()), line(m.Acted.HelperName()),
		})
	}
	t.printTable([]string{
		"ID", "WHEN", "WITH", "AMOUNT", "BALANCE", "CURRENCY", "NOTE", "", pipeOnly, pipeOnly, pipeOnly,
	}, rows)
	if len(s.Pending) > 0 && !t.quiet {
		fmt.Fprintln(t.out)
		printPayments(t, s.Pending)
	}
}

// localDay returns the day of a time in this computer's zone. Piped times are in UTC.
func localDay(at time.Time) string { return at.Local().Format(time.DateOnly) }

// ledgerResult is the JSON response of "ledger" and "ledger show".
type ledgerResult struct {
	api.AccountsA
	Budgets  []api.Budget  `json:"budgets"`
	Payments []api.Payment `json:"payments"`
}

// showLedger prints one person's account, or all accounts if who is empty.
func showLedger(t *terminal, ctx context.Context, who string) error {
	var out ledgerResult
	err := t.withClient(ctx, func(ctx context.Context, c *api.Client) (err error) {
		if out.AccountsA, err = fetchAllPages(ctx, c, api.AccountsR, api.AccountQ{Who: who}); err != nil {
			return err
		}
		lines, err := fetchAllPages(ctx, c, api.BudgetsR, api.BudgetsQ{Who: who})
		if err != nil {
			return err
		}
		out.Budgets = lines.Budgets
		all, err := fetchAllPages(ctx, c, api.PaymentsR, api.PaymentsQ{Who: who})
		out.Payments = all.Payments
		return err
	})
	if err != nil {
		return err
	}
	return t.printResult(out, func() { printLedger(t, out) })
}

// printLedger prints balances, budgets and payments. With --quiet it prints only the IDs of the payments.
func printLedger(t *terminal, out ledgerResult) {
	if !t.quiet {
		printBalances(t, out.Balances)
		if len(out.Budgets) > 0 {
			fmt.Fprintln(t.out)
			printBudgets(t, out.Budgets)
		}
		if len(out.Payments) > 0 {
			fmt.Fprintln(t.out)
		}
	}
	if len(out.Payments) > 0 {
		printPayments(t, out.Payments)
	}
}

func printBalances(t *terminal, all []api.Balance) {
	var rows [][]string
	for _, b := range all {
		who := t.accountName(b.Who)
		if b.Awaited {
			who += " (" + t.cell("awaited") + ")"
		}
		rows = append(rows, []string{
			who, t.number(b.Balance), t.unit(b.Unit), t.number(b.Reserved), t.number(b.Limit), t.number(b.Available),
			t.number(b.Minuted),
		})
	}
	t.printTable([]string{"ACCOUNT", "BALANCE", "CURRENCY", "RESERVED", "CREDIT LIMIT", "AVAILABLE", "CONFIRMED"}, rows)
}

// printBudgets prints the approved expenses and how much of each has been paid.
func printBudgets(t *terminal, all []api.Budget) {
	var rows [][]string
	for _, b := range all {
		part := ""
		switch {
		case b.Ended:
			part = t.cell("ended")
		case b.Parts > 0 && t.tty:
			part = t.tr("%d of %d", b.Part, b.Parts)
		case b.Parts > 0:
			part = fmt.Sprintf("part %d of %d, %d days apart", b.Part, b.Parts, b.Days)
		}
		rows = append(rows, []string{
			t.id(b.Proposal.String()), fmt.Sprint(b.Line), line(b.To.Name), t.amount(b.Total, b.Unit),
			t.number(b.Paid), t.number(b.Left), t.number(b.Next), part, line(b.For),
		})
	}
	t.printTable([]string{"DECISION", "ITEM", "TO", "TOTAL", "PAID", "LEFT", "NEXT", "INSTALMENT", "PURPOSE"}, rows)
}

func printPayments(t *terminal, all []api.Payment) {
	var rows [][]string
	var waits pendingRows
	for _, p := range all {
		rows = append(rows, []string{
			t.id(p.ID.String()), t.accountName(p.From), t.accountName(p.To), t.amount(p.Amount, p.Unit),
			paymentStatus(t, p), t.when(p.Time), line(withActed(t, p.Note, p.Acted)), waits.cell(p.Waits),
			localDay(p.Time), p.Amount, p.Unit, line(p.Acted.HelperName()),
		})
	}
	t.printTable([]string{
		"ID", "FROM", "TO", "AMOUNT", "STATUS", "WHEN", "NOTE", pipeOnly, pipeOnly, pipeOnly, pipeOnly, pipeOnly,
	}, rows)
	t.printPendingSummary(waits)
}

// paymentStatus returns the status cell of a payment. The piped forms are released formats.
func paymentStatus(t *terminal, p api.Payment) string {
	status := t.cell(p.Status)
	switch {
	case p.Asked:
		return t.tr("request %s", status)
	case p.Reverses != nil && t.tty:
		return t.tr("refund of %s", t.id(p.Reverses.String()))
	case p.Reverses != nil:
		return status + ", gives back " + p.Reverses.String()
	case p.Returned != "" && t.tty:
		return t.tr("%s refunded", t.amount(p.Returned, p.Unit))
	case p.Returned != "":
		return status + ", " + p.Returned + " given back"
	}
	return status
}

func reverseCmd(t *terminal) *cobra.Command {
	var w wish.Reverse
	c := &cobra.Command{
		Use: "reverse ID", Short: "Refund a payment, in full or in part", Args: args(cobra.ExactArgs(1)),
		ValidArgsFunction: t.completeWith(completePayments),
		Aliases:           []string{"refund"},
		RunE: func(c *cobra.Command, a []string) error {
			w.Payment = a[0]
			return t.signAndDescribe(c.Context(), w, func(m api.Made) string {
				return describePayment(t, m, func(p api.Payment) string {
					return t.tr("refunded %s to %s", p.Sum, p.To.Name)
				})
			})
		},
	}
	c.Flags().StringVar(&w.Amount, "amount", "", "amount to refund (default: the full amount)")
	noteFlag(c, &w.Note)
	return c
}

func instalmentCmd(t *terminal) *cobra.Command {
	var w wish.PayInstalment
	c := &cobra.Command{
		Use: "instalment PROPOSAL", Short: "Pay an approved expense from the treasury (treasurers only)",
		Aliases: []string{"installment"},
		Args:    args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			w.Proposal = a[0]
			return t.signAndDescribe(c.Context(), w, func(m api.Made) string {
				return describePayment(t, m, func(p api.Payment) string {
					return t.tr("paid %s to %s from the treasury", p.Sum, p.To.Name)
				})
			})
		},
	}
	c.Flags().Uint32Var(&w.Line, "line", 0, "number of the budget item, starting at 0")
	c.Flags().StringVar(&w.Amount, "amount", "", "amount to pay (default: the next instalment in full)")
	c.Flags().BoolVar(&w.Early, "early", false, "pay before the next instalment is due")
	c.Flags().BoolVar(&w.Overdraw, "overdraw", false, "pay even if the treasury goes below zero")
	noteFlag(c, &w.Note)
	return c
}

// ledgerWords are the [screenWords] for accounts and statements.
var ledgerWords = wordTable{
	"awaited":                msg("not joined yet"),
	"balance before":         msg("opening balance"),
	"not in the minutes yet": msg("pending"),
}
