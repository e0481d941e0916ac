package main

import (
	"github.com/spf13/cobra"

	"coop/ui/api"
)

func notificationsCmd(t *terminal) *cobra.Command {
	var all, seen bool
	c := &cobra.Command{
		Use: "news [ID loud|normal|quiet]", Short: "Show your notifications", GroupID: "node",
		Aliases: []string{"notifications"},
		Args:    args(noneOrTwo),
		Long: `Shows unread notifications and upcoming deadlines, each with the reason you received it.

For one listing or proposal, choose "loud" to be notified of all activity, "quiet" to mute
it, or "normal" for the default. These settings stay private on this computer.`,
		Example: "coop news k3fabcde quiet",
		RunE: func(c *cobra.Command, a []string) error {
			if len(a) == 2 {
				return callAndPrint(t, c.Context(), api.HearR, api.HearQ{ID: a[0], How: a[1]}, func(api.Nothing) {
					t.note("✓ notifications for %s are set to %q", a[0], a[1])
				})
			}
			out, err := callRoute(t, c.Context(), api.NewsR, api.Nothing{})
			if err != nil {
				return err
			}
			if seen {
				if _, err := callRoute(t, c.Context(), api.SeeR, api.SeeQ{Place: out.Place}); err != nil {
					return err
				}
			}
			return t.printResult(out, func() { printNotifications(t, out, all) })
		},
	}
	c.Flags().BoolVar(&seen, "seen", false, "mark all notifications as read")
	c.Flags().BoolVar(&all, "all", false, "include notifications that you have read")
	return c
}

// noneOrTwo accepts either no arguments or exactly two.
func noneOrTwo(c *cobra.Command, a []string) error {
	if len(a) == 0 {
		return nil
	}
	return cobra.ExactArgs(2)(c, a)
}

func printNotifications(t *terminal, out api.NewsA, all bool) {
	var rows [][]string
	for _, n := range out.News {
		if !n.New && !all && n.Why != "due" {
			continue
		}
		says, when := line(n.What.Text), ""
		if n.More > 0 {
			says = t.tr("%s, and %d more", says, n.More)
		}
		if n.Until != nil && t.tty {
			when = t.tr("due %s", t.when(*n.Until))
		} else if n.Until != nil {
			when = "until " + t.when(*n.Until)
		} else if n.Time != nil {
			when = t.when(*n.Time)
		}
		rows = append(rows, []string{t.id(n.About.String()), t.cell(n.Why), says, when})
	}
	if rows != nil {
		t.printTable([]string{"ID", "REASON", "NOTIFICATION", "WHEN"}, rows)
	} else {
		t.note("no new notifications")
	}
}

// notificationWords are the [screenWords] for the reasons for a notification.
var notificationWords = wordTable{
	"due":       msg("action needed"),
	"account":   msg("your account"),
	"yours":     msg("your post"),
	"commented": msg("you commented"),
	"followed":  msg("following"),
	"everybody": msg("general"),
}
