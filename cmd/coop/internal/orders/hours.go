package orders

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/work"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
)

// addHoursCommands adds the commands for hours worked.
func addHoursCommands(t *cli.Terminal, root *cobra.Command) {
	c := &cobra.Command{Use: "hours", Short: "Record and confirm hours worked"}
	c.AddCommand(
		cli.SignCmd(t, &cobra.Command{
			Use: "add HOURS", Short: "Record hours worked, for a second person to confirm",
			Example: "coop hours add 7:30 --note Baking",
		}, func(cmd *work.AddHours, in *cli.Inputs) {
			in.Required(&cmd.Hours)
			in.StringVar(&cmd.Day, "day", "", "the day of the work, as YYYY-MM-DD")
			in.StringVar(&cmd.Who, "who", "", "record and confirm someone else's hours")
			in.StringVar(&cmd.Note, "note", "", "what the work was")
			in.StringVar(&cmd.Client, "client", "", "the client that the work was for")
			in.StringVar(&cmd.BilledAs, "billed-as", "", "a price of the client, in place of their hourly rate")
			bindHoursKind(&cmd.Kind, in)
			in.StringVar(&cmd.Until, "until", "", "repeat leave or sickness from Monday to Friday until this day")
		}, "hours recorded"),
		cli.SignCmd(t, &cobra.Command{Use: "from-shifts [WHO]", Short: "Record attended shifts as hours worked"},
			func(cmd *work.AddShiftHours, in *cli.Inputs) {
				in.Optional(&cmd.Who)
				in.BoolVar(&cmd.All, "all", false, "also the shifts that seem to be recorded already")
			}, "hours recorded"),
		cli.SignCmd(t, &cobra.Command{Use: "confirm [ID...]", Short: "Confirm other members' hours"},
			func(cmd *work.ReviewHours, in *cli.Inputs) {
				in.Remaining(&cmd.Entries, 0)
				in.BoolVar(&cmd.All, "all", false, "all entries that wait for your confirmation")
			}, "hours confirmed"),
		cli.SignCmd(t, &cobra.Command{
			Use: "decline ID...", Aliases: []string{"withdraw"}, Short: "Decline hours, or withdraw your own",
		}, func(cmd *work.ReviewHours, in *cli.Inputs) {
			cmd.Decline = true
			in.Remaining(&cmd.Entries, 1)
			in.StringVar(&cmd.Note, "note", "", "what you checked or found")
		}, "these hours no longer count"),
		hoursCorrectCmd(t), hoursMonthCmd(t),
		cli.ListCmd(t, ordersapi.HoursRoute, printHours, &cobra.Command{Use: "list [WHO]", Short: "List hours worked"},
			func(q *ordersapi.HoursRequest, in *cli.Inputs) {
				in.Optional(&q.Who)
				in.BoolVar(&q.ToConfirm, "to-confirm", false, "all entries that wait for your confirmation")
				in.StringVar(&q.Search, "search", "", "text in the note")
				in.StringVar(&q.Client, "client", "", "the client that the work was for")
				in.StringVar(&q.Month, "month", "", "only the hours that count in this month, as YYYY-MM")
			}),
		cli.QueryCmd(t, ordersapi.HoursEntryRoute, printHoursEntry, &cobra.Command{
			Use: "show ID", Short: "Show an entry of hours and its history",
		}, cli.BindID),
		cli.ListCmd(t, ordersapi.HoursTotalsRoute, printHoursTotals, &cobra.Command{
			Use: "totals", Short: "Total each member's hours, by default in this financial year",
		}, func(q *ordersapi.HoursTotalsRequest, in *cli.Inputs) {
			in.StringVar(&q.From, "from", "", "the first day to count, as YYYY-MM-DD")
			in.StringVar(&q.To, "until", "", "the last day to count, as YYYY-MM-DD")
		}),
	)
	root.AddCommand(c)
}

func hoursCorrectCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "correct ID [HOURS]", Short: "Correct hours; your own then need confirming again"}
	return cli.SignCmd(t, c, func(cmd *work.CorrectHours, in *cli.Inputs) {
		in.Required(&cmd.Entry)
		in.Optional(&cmd.Hours)
		in.StringVar(&cmd.Day, "day", "", "the day of the work, as YYYY-MM-DD")
		cli.FlagOrNil(in, in.String, &cmd.Note, "note", "what the work was")
		cli.FlagOrNil(in, in.String, &cmd.Client, "client", "the client that the work was for")
		cli.FlagOrNil(in, in.String, &cmd.BilledAs, "billed-as", "a price of the client, in place of their hourly rate")
		bindHoursKind(&cmd.Kind, in)
	}, "hours corrected")
}

func bindHoursKind(kind *string, in *cli.Inputs) {
	in.StringVar(kind, "kind", "", "work, travel, leave or sick")
	in.OneOf("kind", "work", "travel", "leave", "sick")
}

func clientName(c *api.Item) string { return cli.Line(cmp.Or(c, &api.Item{}).Title) }

func printHours(t *cli.Terminal, out ordersapi.HoursResponse) {
	if len(out.Entries) == 0 {
		t.Note("No hours found.")
		return
	}
	var rows [][]string
	for _, e := range out.Entries {
		rows = append(rows, []string{
			t.ID(e.ID.String()), e.Day, cli.Line(e.Who.Name), e.Hours, t.Cell(e.Status), cli.Line(e.Note),
			clientName(e.Client), cmp.Or(cli.Line(e.BilledAs), t.Cell(e.Kind)),
		})
	}
	if slices.ContainsFunc(out.Entries, func(e ordersapi.HoursEntry) bool { return e.Client != nil || e.Kind != "" }) {
		t.PrintTable([]string{"ID", "DATE", "NAME", "HOURS", "STATUS", "NOTE", "CLIENT", "KIND"}, rows)
	} else {
		t.PrintTable([]string{"ID", "DATE", "NAME", "HOURS", "STATUS", "NOTE", cli.PipeOnly, cli.PipeOnly}, rows)
	}
}

func printHoursEntry(t *cli.Terminal, e ordersapi.HoursEntryResponse) {
	fmt.Fprintln(t.Out, cli.Line(e.Who.Name))
	t.PrintFields(t.Tr("date"), e.Day, t.Tr("worked"), e.Hours, t.Tr("note"), e.Note,
		t.Tr("client"), clientName(e.Client), t.Tr("kind"), t.Cell(e.Kind), t.Tr("price"), cli.Line(e.BilledAs))
	for _, h := range e.History {
		what := fmt.Sprintf("%s, %s: %s, %s", t.When(h.Time), h.By.Name, h.Day, h.Hours)
		t.PrintFields(t.Cell(h.Status), t.WithPending(what, h.Committed), "", h.Answer)
	}
}

func printHoursTotals(t *cli.Terminal, out ordersapi.HoursTotalsResponse) {
	var rows [][]string
	for _, total := range out.Totals {
		rows = append(rows, []string{cli.Line(total.Who.Name), total.Confirmed.Hours, total.Waiting.Hours})
	}
	t.PrintTable([]string{"NAME", "HOURS", "UNCONFIRMED"}, rows)
	t.Note("hours worked from %s to %s", out.From, out.To)
}
