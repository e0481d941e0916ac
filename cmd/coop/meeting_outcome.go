package main

import (
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

func outcomeCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "outcome", Short: "Follow how decisions are carried out", GroupID: "decide"}
	c.AddCommand(
		listCmd(t, api.OutcomesR, printOutcomes, &cobra.Command{
			Use: "list", Short: "List the decisions that have a task or a report",
		}, nil),
		queryCmd(t, api.OutcomeR, printOutcome, &cobra.Command{
			Use: "show ID", Short: "Show the progress reports on a decision",
		}, bindID),
		outcomeReportCmd(t),
	)
	return c
}

func outcomeState(t *terminal, state string) string {
	return t.pipedOr(state, map[string]string{
		desk.OutcomePlanned: t.tr("not started"), desk.OutcomeStarted: t.tr("under way"),
		desk.OutcomeDone: t.tr("carried out"), desk.OutcomeDropped: t.tr("will not be carried out"),
	}[state])
}

func printOutcomes(t *terminal, out api.OutcomesA) {
	var rows [][]string
	for _, o := range out.Outcomes {
		rows = append(rows, []string{
			t.id(o.Proposal.String()), line(o.Title), joinNames(o.Owners), outcomeState(t, o.State),
			strconv.Itoa(o.Progress) + "%", o.Review,
		})
	}
	t.printTable([]string{"ID", "TITLE", "RESPONSIBLE", "STATUS", "PROGRESS", "NEXT REVIEW"}, rows)
}

func printOutcome(t *terminal, o api.Outcome) {
	fmt.Fprintln(t.out, line(o.Title))
	for _, task := range o.Tasks {
		t.printFields("to do", task.Text)
	}
	t.printFields("responsible", joinNames(o.Owners), "status", outcomeState(t, o.State))
	t.printFields("next review", o.Review)
	for _, r := range o.Reports {
		fmt.Fprintf(t.out, "\n%s (%s, %d%%): %s\n",
			line(r.Author.Name), t.when(r.Time), r.Progress, line(r.Text))
	}
}

func outcomeReportCmd(t *terminal) *cobra.Command {
	return signCmd(t, &cobra.Command{
		Use: "report ID", Short: "Report progress on a decision",
		Example: `coop outcome report k3fabcde --progress 40 --review 2027-05-01 --text "Two quotes are in"`,
	}, func(w *wish.ReportOutcome, in *inputs) {
		in.arg(&w.Proposal)
		in.StringVar(&w.Text, "text", "", "what has happened")
		in.StringVar(&w.State, "state", "", "planned, started, done or dropped")
		flagOrNil(in, in.Int, &w.Progress, "progress", "how much is done, in percent")
		flagOrNil(in, in.String, &w.Review, "review", "the day of the next review")
	}, "report posted")
}
