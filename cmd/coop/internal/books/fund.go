package books

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/ui/api/booksapi"
)

// addFundCommands adds the commands for funds, expense claims, budget rounds, bills and journal entries.
func addFundCommands(t *cli.Terminal, root *cobra.Command) {
	root.AddCommand(expenseCmd(t), invoiceCmd(t), fundCmd(t), budgetRoundCmd(t), billCmd(t), journalEntryCmd(t))
}

func fundCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "fund", Aliases: []string{"funds"}, Short: "Set money aside for a purpose",
	}
	c.AddCommand(
		cli.ListCmd(t, booksapi.FundsRoute, func(t *cli.Terminal, out booksapi.FundsResponse) {
			printFunds(t, out.Funds...)
		}, &cobra.Command{
			Use: "list", Short: "List the treasury and the funds",
		}, nil),
		cli.QueryCmd(t, booksapi.FundRoute, func(t *cli.Terminal, f booksapi.Fund) { printFunds(t, f) }, &cobra.Command{
			Use: "show FUND", Short: "Show a fund's balances",
		}, cli.BindID),
		fundProposeCmd(t),
	)
	return c
}

func printFunds(t *cli.Terminal, all ...booksapi.Fund) {
	var rows [][]string
	for _, f := range all {
		id, name := t.ID(f.ID.String()), t.AccountName(f.Who)
		for _, b := range f.Balances {
			rows = append(rows, []string{
				id, name, t.Number(b.Balance), t.Unit(b.Unit), t.Number(b.Reserved), t.Number(b.Claimed),
				t.Number(b.Spendable), cli.Line(f.Purpose),
			})
		}
		if len(f.Balances) == 0 {
			rows = append(rows, []string{id, name, t.Number("0"), "", "", "", "", cli.Line(f.Purpose)})
		}
	}
	t.PrintTable([]string{"ID", "NAME", "BALANCE", "CURRENCY", "RESERVED", "CLAIMED", "AVAILABLE", "PURPOSE"}, rows)
}

func fundProposeCmd(t *cli.Terminal) *cobra.Command {
	var purpose string
	c := &cobra.Command{
		Use: "propose NAME AMOUNT", Args: cli.Args(cobra.ExactArgs(2)),
		Short:   "Start a vote on creating a fund, or on adding to one from the treasury",
		Example: `coop fund propose Garden "200 euro" --purpose "Seeds and tools"`,
		RunE: func(c *cobra.Command, a []string) error {
			fields := command.Values{"name": {a[0]}, "amount": {a[1]}, "for": {purpose}}
			return proposeChange(t, c, t.Tr("Fund: %s", a[0]),
				command.Change{Kind: proposal.EffectFund, Fields: fields})
		},
	}
	c.Flags().StringVar(&purpose, "purpose", "", "what the fund is for")
	return c
}

// proposeChange opens a proposal with one effect.
func proposeChange(t *cli.Terminal, c *cobra.Command, title string, change command.Change) error {
	cmd := decide.OpenProposal{Title: title, Changes: []command.Change{change}}
	return t.Sign(c.Context(), cmd, t.Tr("vote started"), "coop vote ID yes")
}
