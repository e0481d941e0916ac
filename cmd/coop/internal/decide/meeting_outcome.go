package decide

import (
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/decide"
	"coop/ui/api/decideapi"
)

func outcomeCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "outcome", Short: "Follow how decisions are carried out"}
	c.AddCommand(
		cli.ListCmd(t, decideapi.OutcomesRoute, printOutcomes, &cobra.Command{
			Use: "list", Short: "List the decisions that have a task or a report",
		}, nil),
		cli.QueryCmd(t, decideapi.OutcomeRoute, printOutcome, &cobra.Command{
			Use: "show ID", Short: "Show the progress reports on a decision",
		}, cli.BindID),
		outcomeReportCmd(t),
	)
	return c
}

func outcomeState(t *cli.Terminal, state string) string {
	return t.PipedOr(state, map[string]string{
		decide.OutcomePlanned: t.Tr("not started"), decide.OutcomeStarted: t.Tr("under way"),
		decide.OutcomeDone: t.Tr("carried out"), decide.OutcomeDropped: t.Tr("will not be carried out"),
	}[state])
}

func printOutcomes(t *cli.Terminal, out decideapi.OutcomesResponse) {
	var rows [][]string
	for _, o := range out.Outcomes {
		rows = append(rows, []string{
			t.ID(o.Proposal.String()), cli.Line(o.Title), cli.JoinNames(o.Owners), outcomeState(t, o.State),
			strconv.Itoa(o.Progress) + "%", o.Review,
		})
	}
	t.PrintTable([]string{"ID", "TITLE", "RESPONSIBLE", "STATUS", "PROGRESS", "NEXT REVIEW"}, rows)
}

func printOutcome(t *cli.Terminal, o decideapi.Outcome) {
	fmt.Fprintln(t.Out, cli.Line(o.Title))
	for _, task := range o.Tasks {
		t.PrintFields("to do", task.Text)
	}
	t.PrintFields("responsible", cli.JoinNames(o.Owners), "status", outcomeState(t, o.State))
	t.PrintFields("next review", o.Review)
	for _, r := range o.Reports {
		fmt.Fprintf(t.Out, "\n%s (%s, %d%%): %s\n",
			cli.Line(r.Author.Name), t.When(r.Time), r.Progress, cli.Line(r.Text))
	}
}

func outcomeReportCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "report ID", Short: "Report progress on a decision",
		Example: `coop outcome report k3fabcde --progress 40 --review 2027-05-01 --text "Two quotes are in"`,
	}, func(cmd *decide.ReportOutcome, in *cli.Inputs) {
		in.Required(&cmd.Proposal)
		in.StringVar(&cmd.Text, "text", "", "what has happened")
		in.OrStdin(&cmd.Text)
		in.StringVar(&cmd.State, "status", "", "planned, started, done or dropped")
		cli.FlagOrNil(in, in.Int, &cmd.Progress, "progress", "how much is done, in percent")
		cli.FlagOrNil(in, in.String, &cmd.Review, "review", "the day of the next review")
	}, "report posted")
}
