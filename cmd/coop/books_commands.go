package main

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"coop/ui/api"
)

// addBooksCommands adds the commands for levies, periods and shares.
func addBooksCommands(t *terminal, root *cobra.Command) {
	root.AddCommand(periodCmd(t), levyCmd(t), shareCmd(t), dividendCmd(t))
	subcommand(root, "ledger").AddCommand(limitWarningsCmd(t))
	subcommand(root, "member").AddCommand(leaversCmd(t), unsettledCmd(t))
}

// printAnswer runs a query and prints its response, as JSON or with print.
func printAnswer[Q, A any](t *terminal, ctx context.Context, r api.Route[Q, A], q Q, print func(A)) error {
	out, err := ask(t, ctx, r, q)
	if err != nil {
		return err
	}
	return t.answer(out, func() { print(out) })
}

func levyCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "levy", Aliases: []string{"levies", "dues"}, GroupID: "books",
		Short: "Show dues and levies",
	}
	c.AddCommand(&cobra.Command{
		Use: "list [WHO]", Args: args(cobra.MaximumNArgs(1)),
		Short: "List the levies and what you would pay if the period closed now",
		Example: `coop levy list
coop proposal open --title "Monthly dues" --effect "levy:Dues,dues,5 euro"
coop proposal open --title "Payment fee" --effect "levy:Fee,trade,1.5% euro"`,
		RunE: func(c *cobra.Command, a []string) error {
			return printAnswer(t, c.Context(), api.LeviesR, api.WhoQ{Who: strings.Join(a, "")}, t.printLevies)
		},
	})
	return c
}

func (t *terminal) printLevies(out api.LeviesA) {
	if len(out.Levies) == 0 {
		t.note("The co-op charges no dues or levies.")
		return
	}
	var rows [][]string
	for _, l := range out.Levies {
		rows = append(rows, []string{
			line(l.Name), l.Kind, t.optionalNumber(l.Due), t.unit(l.Unit), t.accountName(l.To), line(l.Terms.Text),
		})
	}
	t.table([]string{"NAME", forPrograms, "DUE", "CURRENCY", "PAID TO", "TERMS"}, rows)
	if out.Period == nil {
		t.note("! only payment fees are charged until the co-op has periods: coop period start MONTH")
	}
}

func (t *terminal) optionalNumber(decimal string) string {
	if decimal == "" {
		return ""
	}
	return t.number(decimal)
}

func limitWarningsCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "limits", Args: args(cobra.NoArgs),
		Short: "List the accounts that are near a limit or beyond it",
		RunE: func(c *cobra.Command, _ []string) error {
			return printAnswer(t, c.Context(), api.LimitsR, api.Nothing{}, func(out api.LimitsA) {
				var rows [][]string
				for _, w := range out.Warnings {
					rows = append(rows, []string{w.Who.Name, t.number(w.Balance), t.unit(w.Unit), w.Warning.Text})
				}
				t.table([]string{"NAME", "BALANCE", "CURRENCY", ""}, rows)
			})
		},
	}
}

func leaversCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "leavers", Args: args(cobra.NoArgs),
		Short: "List what is unsettled with former members",
		Example: `coop member leavers
coop proposal open --title "Write off Bo's debt" --effect estate:Bo,euro,write-off`,
		RunE: func(c *cobra.Command, _ []string) error {
			return printAnswer(t, c.Context(), api.LeaversR, api.Nothing{}, func(out api.LeaversA) {
				t.printUnsettled(out.Leavers...)
			})
		},
	}
}

func unsettledCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "unsettled [WHO]", Args: args(cobra.MaximumNArgs(1)),
		Short: "List what to settle before leaving",
		RunE: func(c *cobra.Command, a []string) error {
			q := api.WhoQ{Who: strings.Join(a, "")}
			return printAnswer(t, c.Context(), api.UnsettledR, q, func(out api.Unsettled) { t.printUnsettled(out) })
		},
	}
}

func (t *terminal) printUnsettled(all ...api.Unsettled) {
	var rows [][]string
	for _, u := range all {
		add := func(code, what, amount, unit string) {
			rows = append(rows, []string{u.Who.Name, code, what, t.number(amount), t.unit(unit)})
		}
		for _, b := range u.Balances {
			add("balance", t.tr("balance"), b.Balance, b.Unit)
		}
		for _, p := range u.Payments {
			add("payment", t.tr("pending payment %s", p.ID.Short()), p.Amount, p.Unit)
		}
		for _, a := range u.Committed {
			add("reserved", t.tr("reserved for deals and orders"), a.Amount, a.Unit)
		}
		for _, h := range u.Shares {
			add("shares", t.tr("shares (%s)", h.Class), h.Value, h.Unit)
		}
	}
	if rows == nil {
		t.note("Nothing is left to settle.")
		return
	}
	t.table([]string{"NAME", forPrograms, "ITEM", "AMOUNT", "CURRENCY"}, rows)
}

// printBooksEffect prints what voters should check about an effect on the books.
func (t *terminal) printBooksEffect(e api.Effect) {
	if b := e.Bank; b != nil {
		t.fields("holder", line(b.Holder), "IBAN", line(b.IBAN), "BIC", line(b.BIC))
	}
	for _, b := range e.Balances {
		t.fields("balance", t.accountName(b.Who)+" "+t.sum(b.Amount, b.Unit))
	}
}
