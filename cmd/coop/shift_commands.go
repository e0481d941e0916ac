package main

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

// addShiftCommands adds the commands for work shifts.
func addShiftCommands(t *terminal, root *cobra.Command) {
	c := &cobra.Command{Use: "shift", Short: "Plan work shifts, sign up and count participation", GroupID: "trade"}
	c.AddCommand(
		shiftOpenCmd(t),
		&cobra.Command{
			Use: "list", Short: "List the upcoming shifts", Args: args(cobra.NoArgs),
			RunE: func(c *cobra.Command, _ []string) error {
				return listShifts(t, c.Context(), api.ShiftsR, api.Nothing{})
			},
		},
		&cobra.Command{
			Use: "show ID", Short: "List all dates of a shift", Args: args(cobra.ExactArgs(1)),
			RunE: func(c *cobra.Command, a []string) error {
				return listShifts(t, c.Context(), api.ShiftR, api.IDQ{ID: a[0]})
			},
		},
		onShiftDate(t, &cobra.Command{Use: "join ID", Short: "Sign up for a shift, or join its waiting list"},
			msg("sign-up saved"), func(d wish.ShiftDate) wish.Wish { return wish.JoinShift(d) }),
		onShiftDate(t, &cobra.Command{Use: "leave ID", Short: "Withdraw from a shift"},
			msg("sign-up withdrawn"), func(d wish.ShiftDate) wish.Wish { return wish.LeaveShift(d) }),
		onShiftDate(t, &cobra.Command{Use: "cancel ID", Short: "Cancel a date of a shift that you organize"},
			msg("date cancelled"), func(d wish.ShiftDate) wish.Wish { return wish.CancelShift(d) }),
		shiftConfirmCmd(t), shiftPointsCmd(t),
	)
	root.AddCommand(c)
}

func shiftOpenCmd(t *terminal) *cobra.Command {
	var w wish.OpenShift
	c := &cobra.Command{
		Use: "open", Short: "Plan a shift", Args: args(cobra.NoArgs),
		Example: `coop shift open --title "Unload the van" --start "2027-01-05 16:00" --end 18:00 --places 2 --dates 4`,
		RunE:    func(c *cobra.Command, _ []string) error { return t.make(c.Context(), w, "shift published") },
	}
	fs := c.Flags()
	fs.StringVar(&w.Title, "title", "", "what needs to be done")
	fs.StringVar(&w.Start, "start", "", "first date and start time")
	fs.StringVar(&w.End, "end", "", "end time")
	fs.Uint32Var(&w.Places, "places", 1, "people needed")
	fs.Uint32Var(&w.Points, "points", 1, "points for attending")
	fs.Uint32Var(&w.Dates, "dates", 1, "number of dates")
	fs.Uint32Var(&w.Every, "every", 7, "days between dates")
	return c
}

func shiftDateFlag(c *cobra.Command, date *uint32) {
	c.Flags().Uint32Var(date, "date", 0, "number of the date, if the shift has several")
}

// onShiftDate completes c as a command that acts on one date of a shift.
func onShiftDate(t *terminal, c *cobra.Command, did string, build func(wish.ShiftDate) wish.Wish) *cobra.Command {
	var date wish.ShiftDate
	c.Args = args(cobra.ExactArgs(1))
	c.RunE = func(c *cobra.Command, a []string) error {
		date.Shift = a[0]
		return t.make(c.Context(), build(date), did)
	}
	shiftDateFlag(c, &date.Date)
	return c
}

func shiftConfirmCmd(t *terminal) *cobra.Command {
	var w wish.ConfirmShift
	c := &cobra.Command{
		Use: "confirm ID [NAME...]", Short: "Confirm who attended a shift", Args: args(cobra.MinimumNArgs(1)),
		Long: "The organizer confirms everyone else, and one of them then confirms the organizer.",
		RunE: func(c *cobra.Command, a []string) error {
			w.Shift, w.Attended = a[0], a[1:]
			return t.make(c.Context(), w, "attendance confirmed")
		},
	}
	shiftDateFlag(c, &w.Date)
	return c
}

func listShifts[Q any](t *terminal, ctx context.Context, route api.Route[Q, api.ShiftsA], q Q) error {
	out, err := ask(t, ctx, route, q)
	if err != nil {
		return err
	}
	names := func(people []api.Who) string {
		var all []string
		for _, who := range people {
			all = append(all, line(who.Name))
		}
		return strings.Join(all, ", ")
	}
	return t.answer(out, func() {
		var rows [][]string
		for _, d := range out.Dates {
			when, people := d.From.Format(time.RFC3339), d.SignedUp
			if t.tty {
				when = d.From.Local().Format("2006-01-02 15:04") + d.Until.Local().Format("–15:04")
			}
			if d.Status == "confirmed" {
				people = d.Attended
			}
			rows = append(rows, []string{
				t.id(d.Shift.String()), strconv.Itoa(d.Date), when, line(d.Title), t.cell(d.Status),
				fmt.Sprintf("%d/%d", len(people), d.Places), names(people), names(d.Waiting),
			})
		}
		t.table([]string{"ID", "DATE", "WHEN", "TITLE", "STATUS", "PLACES", "PEOPLE", "WAITING LIST"}, rows)
	})
}

func shiftPointsCmd(t *terminal) *cobra.Command {
	var q api.ParticipationQ
	c := &cobra.Command{
		Use: "points", Short: "Show everyone's participation in a period", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := ask(t, c.Context(), api.ParticipationR, q)
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, p := range out.People {
					rows = append(rows, []string{
						t.id(p.Who.ID.String()), line(p.Who.Name), fmt.Sprint(p.Points), fmt.Sprint(out.Target),
					})
				}
				t.table([]string{"ID", "NAME", "POINTS", "TARGET"}, rows)
				last := out.Until.AddDate(0, 0, -1)
				t.note("period: %s to %s", out.From.Format(time.DateOnly), last.Format(time.DateOnly))
			})
		},
	}
	c.Flags().StringVar(&q.Day, "day", "", "any day in the period (default: today)")
	return c
}
