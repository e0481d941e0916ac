package books

import (
	"fmt"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/node/service/payments"
	"coop/ui/api/booksapi"
)

func budgetRoundCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "round", Aliases: []string{"rounds"}, Short: "Divide a budget among projects",
	}
	c.AddCommand(
		roundOpenCmd(t),
		cli.ListCmd(t, booksapi.RoundsRoute, printBudgetRounds, &cobra.Command{
			Use: "list", Short: "List budget rounds, newest first",
		}, nil),
		cli.QueryCmd(t, booksapi.RoundRoute, printBudgetRound, &cobra.Command{
			Use: "show ROUND", Short: "Show a round's projects and pledges",
		}, cli.BindID),
		roundProposeCmd(t), roundPledgeCmd(t), roundCloseCmd(t),
	)
	return c
}

func printBudgetRounds(t *cli.Terminal, out booksapi.RoundsResponse) {
	if len(out.Rounds) == 0 {
		t.Note("No budget rounds.")
		return
	}
	var rows [][]string
	for _, r := range out.Rounds {
		rows = append(rows, []string{
			t.ID(r.ID.String()), cli.Line(r.Title), t.Number(r.Amount), t.Unit(r.Unit), t.Cell(r.Status),
			t.When(r.ClosesAt),
		})
	}
	t.PrintTable([]string{"ID", "TITLE", "AMOUNT", "CURRENCY", "STATUS", "CLOSES"}, rows)
}

func printBudgetRound(t *cli.Terminal, r booksapi.BudgetRound) {
	fmt.Fprintln(t.Out, cli.Line(r.Title))
	t.PrintFields(
		t.Tr("amount"), t.Sum(r.Amount, r.Unit), t.Tr("fund"), t.AccountName(r.Fund),
		t.Tr("status"), t.WithPending(t.Cell(r.Status), r.Committed),
	)
	switch {
	case r.Status != "open":
		t.PrintFields(t.Tr("awarded"), t.Sum(r.Awarded, r.Unit))
	case r.Allowance != "":
		t.PrintFields(t.Tr("your part"), t.Tr("%s, of which %s is left", t.Sum(r.Allowance, r.Unit),
			t.Sum(r.Left, r.Unit)))
		fallthrough
	default:
		t.PrintFields(t.Tr("closes"), t.When(r.ClosesAt))
	}
	var rows [][]string
	for _, p := range r.Projects {
		result := ""
		if p.Reached {
			result = t.Tr("target reached")
		}
		rows = append(rows, []string{
			t.ID(p.ID.String()), cli.Line(p.Title), t.Number(p.Target), t.Number(p.Pledged), t.OptionalNumber(p.Mine),
			result, cli.Line(p.Note),
		})
	}
	if rows != nil {
		t.PrintTable([]string{"ID", "PROJECT", "TARGET", "PLEDGED", "BY YOU", "", "NOTE"}, rows)
	}
}

func roundOpenCmd(t *cli.Terminal) *cobra.Command {
	var until, from string
	c := &cobra.Command{
		Use: "open TITLE AMOUNT", Args: cli.Args(cobra.ExactArgs(2)), Short: "Start a vote on opening a budget round",
		Example: `coop round open "Spring budget" "300 euro" --until 2099-03-31 --fund Projects`,
		RunE: func(c *cobra.Command, a []string) error {
			fields := command.Values{"name": {a[0]}, "amount": {a[1]}, "until": {until}, "fund": {from}}
			change := command.Change{Kind: proposal.EffectRound, Fields: fields}
			return proposeChange(t, c, t.Tr("Budget round: %s", a[0]), change)
		},
	}
	c.Flags().StringVar(&until, "until", "", "the last day for pledges (required)")
	c.Flags().StringVar(&from, "fund", "", "the fund that pays (default: the treasury)")
	return c
}

func roundProposeCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "propose ROUND TITLE AMOUNT", Short: "Add a project and what it needs",
	}, func(cmd *payments.ProposeProject, in *cli.Inputs) {
		in.Required(&cmd.Round, &cmd.Title, &cmd.Target)
		in.StringVar(&cmd.Note, "note", "", "a short description")
	}, "project added")
}

func roundPledgeCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "pledge ROUND PROJECT=AMOUNT...", Args: cli.Args(cobra.MinimumNArgs(2)),
		Short:   "Divide your part among projects, replacing all your earlier pledges",
		Example: `coop round pledge "Spring budget" "Rain barrel=60" Bench=40`,
		RunE: func(c *cobra.Command, a []string) error {
			cmd := payments.PledgeInRound{Round: a[0]}
			for _, typed := range a[1:] {
				project, amount, ok := cli.CutLastEquals(typed)
				if !ok {
					return cli.UsageError("%q needs an amount, as in Bench=40", typed)
				}
				cmd.Pledges = append(cmd.Pledges, payments.ProjectPledge{Project: project, Amount: amount})
			}
			return t.Sign(c.Context(), cmd, t.Tr("pledges saved"))
		},
	}
}

func roundCloseCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "close ROUND", Short: "End a round as a teller; it closes once most tellers have done so",
	}, func(cmd *payments.CloseRound, in *cli.Inputs) {
		in.Required(&cmd.Round)
		in.BoolVar(&cmd.Early, "early", false, "end it before its last day is over")
	}, "your computer has ended the round")
}
