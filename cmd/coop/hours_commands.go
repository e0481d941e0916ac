package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

// addHoursCommands adds the commands for hours worked.
func addHoursCommands(t *terminal, root *cobra.Command) {
	c := &cobra.Command{Use: "hours", GroupID: "books", Short: "Record and confirm hours worked"}
	c.AddCommand(
		signCmd(t, &cobra.Command{
			Use: "add HOURS", Short: "Record hours worked, for a second person to confirm",
			Example: "coop hours add 7:30 --note Baking",
		}, func(w *wish.AddHours, in *inputs) {
			in.arg(&w.Hours)
			in.StringVar(&w.Day, "day", "", "the day of the work, as YYYY-MM-DD")
			in.StringVar(&w.Who, "who", "", "record and confirm someone else's hours")
			in.StringVar(&w.Note, "note", "", "what the work was")
		}, "hours recorded"),
		signCmd(t, &cobra.Command{Use: "from-shifts [WHO]", Short: "Record attended shifts as hours worked"},
			func(w *wish.AddShiftHours, in *inputs) { in.optional(&w.Who) }, "hours recorded"),
		signCmd(t, &cobra.Command{Use: "confirm [ID...]", Short: "Confirm other members' hours"},
			func(w *wish.ReviewHours, in *inputs) {
				in.remaining(&w.Entries, 0)
				in.BoolVar(&w.All, "all", false, "all entries that wait for your confirmation")
			}, "hours confirmed"),
		signCmd(t, &cobra.Command{
			Use: "decline ID...", Aliases: []string{"withdraw"}, Short: "Decline hours, or withdraw your own",
		}, func(w *wish.ReviewHours, in *inputs) {
			w.Decline = true
			in.remaining(&w.Entries, 1)
			in.StringVar(&w.Note, "note", "", "what you checked or found")
		}, "these hours no longer count"),
		hoursCorrectCmd(t),
		listCmd(t, api.HoursR, printHours, &cobra.Command{Use: "list [WHO]", Short: "List hours worked"},
			func(q *api.HoursQ, in *inputs) {
				in.optional(&q.Who)
				in.BoolVar(&q.ToConfirm, "to-confirm", false, "all entries that wait for your confirmation")
				in.StringVar(&q.Search, "search", "", "text in the note")
			}),
		queryCmd(t, api.HoursEntryR, printHoursEntry, &cobra.Command{
			Use: "show ID", Short: "Show an entry of hours and its history",
		}, bindID),
		queryCmd(t, api.HoursTotalsR, printHoursTotals, &cobra.Command{
			Use: "totals", Short: "Total each member's hours, by default in this financial year",
		}, func(q *api.HoursTotalsQ, in *inputs) {
			in.StringVar(&q.From, "from", "", "the first day to count, as YYYY-MM-DD")
			in.StringVar(&q.To, "to", "", "the last day to count, as YYYY-MM-DD")
		}),
	)
	root.AddCommand(c)
}

func hoursCorrectCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "correct ID [HOURS]", Short: "Correct hours; your own then need confirming again"}
	return signCmd(t, c, func(w *wish.CorrectHours, in *inputs) {
		in.arg(&w.Entry)
		in.optional(&w.Hours)
		in.StringVar(&w.Day, "day", "", "the day of the work, as YYYY-MM-DD")
		flagOrNil(in, in.String, &w.Note, "note", "what the work was")
	}, "hours corrected")
}

func printHours(t *terminal, out api.HoursA) {
	if len(out.Entries) == 0 {
		t.note("No hours found.")
		return
	}
	var rows [][]string
	for _, e := range out.Entries {
		rows = append(rows, []string{
			t.id(e.ID.String()), e.Day, line(e.Who.Name), e.Hours, t.cell(e.Status), line(e.Note),
		})
	}
	t.printTable([]string{"ID", "DATE", "NAME", "HOURS", "STATUS", "NOTE"}, rows)
}

func printHoursEntry(t *terminal, e api.HoursEntryA) {
	fmt.Fprintln(t.out, line(e.Who.Name))
	t.printFields(t.tr("date"), e.Day, t.tr("worked"), e.Hours, t.tr("note"), e.Note)
	for _, h := range e.History {
		what := fmt.Sprintf("%s, %s: %s, %s", t.when(h.Time), h.By.Name, h.Day, h.Hours)
		t.printFields(t.cell(h.Status), t.withPending(what, h.Minuted), "", h.Answer)
	}
}

func printHoursTotals(t *terminal, out api.HoursTotalsA) {
	var rows [][]string
	for _, total := range out.Totals {
		rows = append(rows, []string{line(total.Who.Name), total.Confirmed.Hours, total.Waiting.Hours})
	}
	t.printTable([]string{"NAME", "HOURS", "UNCONFIRMED"}, rows)
	t.note("hours worked from %s to %s", out.From, out.To)
}
