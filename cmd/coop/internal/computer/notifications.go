package computer

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
	"coop/ui/api/allapi"
)

func notificationsCmd(t *cli.Terminal) *cobra.Command {
	var all, seen bool
	c := &cobra.Command{
		Use: "news [ID loud|normal|quiet]", Short: "Show your notifications",
		Annotations: cli.ListOf(),
		Aliases:     []string{"notifications"},
		Args:        cli.Args(noneOrTwo),
		Long: `Shows unread notifications and upcoming deadlines, each with the reason you received it.

For one listing or proposal, choose "loud" to be notified of all activity, "quiet" to mute
it, or "normal" for the default. These settings stay private on this computer.`,
		Example: "coop news k3fabcde quiet",
		RunE: func(c *cobra.Command, a []string) error {
			if len(a) == 2 {
				return cli.CallAndPrint(t, c.Context(), allapi.HearRoute, allapi.HearRequest{ID: a[0], How: a[1]},
					func(api.Nothing) {
						t.Note("✓ notifications for %s are set to %q", a[0], a[1])
					})
			}
			out, err := cli.CallRoute(t, c.Context(), allapi.NotificationsRoute, api.Nothing{})
			if err != nil {
				return err
			}
			if seen {
				if _, err := cli.CallRoute(t, c.Context(), allapi.SeeRoute,
					allapi.SeeRequest{Place: out.Place}); err != nil {
					return err
				}
			}
			return t.PrintResult(out, func() { printNotifications(t, out, all) })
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

func printNotifications(t *cli.Terminal, out allapi.NotificationsResponse, all bool) {
	var rows [][]string
	for _, n := range out.Notifications {
		if !n.New && !all && n.Why != "due" {
			continue
		}
		says, when := cli.Line(n.What.Text), ""
		if n.More > 0 {
			says = t.Tr("%s, and %d more", says, n.More)
		}
		if n.Until != nil && t.TTY {
			when = t.Tr("due %s", t.When(*n.Until))
		} else if n.Until != nil {
			when = "until " + t.When(*n.Until)
		} else if n.Time != nil {
			when = t.When(*n.Time)
		}
		rows = append(rows, []string{t.ID(n.About.String()), t.Cell(n.Why), says, when})
	}
	if rows != nil {
		t.PrintTable([]string{"ID", "REASON", "NOTIFICATION", "WHEN"}, rows)
	} else {
		t.Note("no new notifications")
	}
}

// notificationWords are the words on screen for the reasons for a notification.
var notificationWords = cli.WordTable{
	"due":       cli.Msg("action needed"),
	"account":   cli.Msg("your account"),
	"yours":     cli.Msg("your post"),
	"commented": cli.Msg("you commented"),
	"followed":  cli.Msg("following"),
	"everybody": cli.Msg("general"),
}
