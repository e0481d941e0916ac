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
	c.AddCommand(outcomeListCmd(t), outcomeShowCmd(t), outcomeReportCmd(t))
	return c
}

func (t *terminal) outcomeState(state string) string {
	return t.pipedOr(state, map[string]string{
		desk.OutcomePlanned: t.tr("not started"), desk.OutcomeStarted: t.tr("under way"),
		desk.OutcomeDone: t.tr("carried out"), desk.OutcomeDropped: t.tr("will not be carried out"),
	}[state])
}

func outcomeListCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List the decisions that have a task or a report", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := whole(t, c.Context(), api.OutcomesR, api.OutcomesQ{})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, o := range out.Outcomes {
					rows = append(rows, []string{
						t.id(o.Proposal.String()), line(o.Title), peopleList(o.Owners), t.outcomeState(o.State),
						strconv.Itoa(o.Progress) + "%", o.Review,
					})
				}
				t.table([]string{"ID", "TITLE", "RESPONSIBLE", "STATUS", "PROGRESS", "NEXT REVIEW"}, rows)
			})
		},
	}
}

func outcomeShowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "show ID", Short: "Show the progress reports on a decision", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			o, err := ask(t, c.Context(), api.OutcomeR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(o, func() {
				fmt.Fprintln(t.out, line(o.Title))
				for _, task := range o.Tasks {
					t.fields("to do", task.Text)
				}
				t.fields("responsible", peopleList(o.Owners), "status", t.outcomeState(o.State))
				t.fields("next review", o.Review)
				for _, r := range o.Reports {
					fmt.Fprintf(t.out, "\n%s (%s, %d%%): %s\n",
						line(r.Author.Name), t.when(r.Time), r.Progress, line(r.Text))
				}
			})
		},
	}
}

func outcomeReportCmd(t *terminal) *cobra.Command {
	var w wish.ReportOutcome
	var progress int
	var review string
	c := &cobra.Command{
		Use: "report ID", Short: "Report progress on a decision", Args: args(cobra.ExactArgs(1)),
		Example: `coop outcome report k3fabcde --progress 40 --review 2027-05-01 --text "Two quotes are in"`,
		RunE: func(c *cobra.Command, a []string) error {
			if w.Proposal = a[0]; c.Flags().Changed("progress") {
				w.Progress = &progress
			}
			if c.Flags().Changed("review") {
				w.Review = &review
			}
			return t.make(c.Context(), w, "report posted")
		},
	}
	c.Flags().StringVar(&w.Text, "text", "", "what has happened")
	c.Flags().StringVar(&w.State, "state", "", "planned, started, done or dropped")
	c.Flags().IntVar(&progress, "progress", 0, "how much is done, in percent")
	c.Flags().StringVar(&review, "review", "", "the day of the next review")
	return c
}
