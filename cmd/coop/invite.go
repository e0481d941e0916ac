package main

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func inviteCmd(t *terminal) *cobra.Command {
	var q api.InviteQ
	var expires string
	c := &cobra.Command{
		Use: "invite", Short: "Create an invitation code", GroupID: "start", Args: args(cobra.NoArgs),
		Long: `Creates an invitation code, which you can send in a message or print. While Coop is running
on this computer, it automatically approves anyone who uses the code, up to --uses people.

For a code that you post in public, use --ask. A membership admin must then approve each
join request.`,
		Example: "coop invite --uses 20 --expires 30d --ask",
		RunE: func(c *cobra.Command, _ []string) error {
			if err := parseValidityHours(expires, &q.Hours); err != nil {
				return err
			}
			return t.invite(c, q, t.tr("the person you invite runs this and pastes the code: coop join - --as NAME"))
		},
	}
	c.Flags().IntVar(&q.Uses, "uses", 1, "how many people can join with it")
	c.Flags().StringVar(&expires, "expires", "",
		"how long the code is valid, such as 7d or 12h (default: set by the bylaws)")
	c.Flags().BoolVar(&q.Asks, "ask", false, "require approval for each join request")
	c.AddCommand(inviteListCmd(t), inviteTakeBackCmd(t))
	return c
}

func parseValidityHours(text string, hours *int) error {
	if text == "" {
		return nil
	}
	d, err := parseDuration(text)
	if err != nil || d < time.Hour {
		return usage("--expires must be at least one hour, such as 7d or 12h, not %q", text)
	}
	*hours = int(d / time.Hour)
	return nil
}

func (t *terminal) invite(c *cobra.Command, q api.InviteQ, next string) error {
	if !t.running() {
		t.note("! Coop is not running, so this code has no address for reaching you. Run `coop up` first")
	}
	return t.printInvitation(c, q, next)
}

// printInvitation creates an invitation and prints its code, followed by the given instructions.
func (t *terminal) printInvitation(c *cobra.Command, q api.InviteQ, next ...string) error {
	out, err := ask(t, c.Context(), api.InviteR, q)
	if err != nil {
		return err
	}
	return t.answer(out, func() {
		fmt.Fprintln(t.out, out.Code)
		until := t.date(out.Expires) + " " + out.Expires.Local().Format("15:04")
		t.note(oneOr(out.Uses, "  valid for %d use until %s. Anyone who has the code can use it",
			"  valid for %d uses until %s. Anyone who has the code can use it"), out.Uses, until)
		for _, n := range next {
			t.note("  %s", n)
		}
		if out.AppLink != "" {
			t.note("  on a phone, open this link instead: %s", out.AppLink)
		}
		t.note("  keep `coop up` running here until the code has been used")
		t.shutOut(out.ShutOut)
	})
}

func inviteListCmd(t *terminal) *cobra.Command {
	var all bool
	c := &cobra.Command{
		Use: "list", Short: "List open invitations", Aliases: []string{"ls"},
		Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			q := api.InvitesQ{State: "open"}
			if all {
				q.State = ""
			}
			out, err := whole(t, c.Context(), api.InvitesR, q)
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.printInvitations(out.Invites) })
		},
	}
	c.Flags().BoolVar(&all, "all", false, "include expired, used and revoked invitations")
	return c
}

func (t *terminal) printInvitations(all []api.Invite) {
	var rows [][]string
	for _, i := range all {
		rows = append(rows, []string{
			t.id(i.Key.String()), line(i.By.Name), t.tr("%d of %d", i.Used, i.Uses), t.whenSet(i.Expires),
			t.cell(i.State),
		})
	}
	t.table([]string{"KEY", "BY", "USED", "EXPIRES", "STATUS"}, rows)
	if len(rows) > 0 {
		t.note("  to revoke an invitation: coop invite revoke KEY")
	}
}

func inviteTakeBackCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "take-back CODE|KEY", Short: "Revoke an invitation", Args: args(cobra.ExactArgs(1)),
		Long: `Revokes an invitation, given its code or its key from "coop invite list". People who have
already joined with it are not affected.`,
		RunE: func(c *cobra.Command, a []string) error {
			return t.make(c.Context(), wish.TakeBackInvite{Invite: a[0]}, "invitation revoked")
		},
	}
}
