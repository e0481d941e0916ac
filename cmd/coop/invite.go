package main

import (
	"context"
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
			t.note("  anyone who joins receives all of the co-op's records, even as a guest")
			return createInvitation(t, c, q,
				t.tr("the person you invite runs this and pastes the code: coop join - --as NAME"))
		},
	}
	c.Flags().IntVar(&q.Uses, "uses", 1, "how many people can join with it")
	c.Flags().StringVar(&expires, "expires", "",
		"how long the code is valid, such as 7d or 12h (default: set by the bylaws)")
	c.Flags().BoolVar(&q.Asks, "ask", false, "require approval for each join request")
	c.AddCommand(inviteListCmd(t), inviteRevokeCmd(t))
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

func createInvitation(t *terminal, c *cobra.Command, q api.InviteQ, next string) error {
	if !t.isRunning() {
		t.note("! Coop is not running, so this code has no address for reaching you. Run `coop up` first")
	}
	return printInvitation(t, c, q, next)
}

// printInvitation creates an invitation and prints its code, followed by the given instructions.
func printInvitation(t *terminal, c *cobra.Command, q api.InviteQ, next ...string) error {
	return callAndPrint(t, c.Context(), api.InviteR, q, func(out api.InviteA) { printInvitationCode(t, out, next...) })
}

func printInvitationCode(t *terminal, out api.InviteA, next ...string) {
	fmt.Fprintln(t.out, out.Code)
	until := t.date(out.Expires) + " " + out.Expires.Local().Format("15:04")
	t.note(pluralize(out.Uses, "  valid for %d use until %s. Anyone who has the code can use it",
		"  valid for %d uses until %s. Anyone who has the code can use it"), out.Uses, until)
	for _, n := range next {
		t.note("  %s", n)
	}
	if out.AppLink != "" {
		t.note("  on a phone, open this link instead: %s", out.AppLink)
	}
	t.note("  keep `coop up` running here until the code has been used")
	t.warnIfRejected(out.ShutOut)
}

func inviteListCmd(t *terminal) *cobra.Command {
	return declare(t, &cobra.Command{
		Use: "list", Short: "List open invitations", Aliases: []string{"ls"},
	}, func(all *bool, in *inputs) {
		in.BoolVar(all, "all", false, "include expired, used and revoked invitations")
	}, func(ctx context.Context, all bool) error {
		q := api.InvitesQ{State: "open"}
		if all {
			q.State = ""
		}
		return printAllPages(t, ctx, api.InvitesR, q, func(out api.InvitesA) { printInvitations(t, out.Invites) })
	})
}

func printInvitations(t *terminal, all []api.Invite) {
	var rows [][]string
	for _, i := range all {
		rows = append(rows, []string{
			t.id(i.Key.String()), line(i.By.Name), t.tr("%d of %d", i.Used, i.Uses), t.optionalTime(i.Expires),
			t.cell(i.State),
		})
	}
	t.printTable([]string{"KEY", "BY", "USED", "EXPIRES", "STATUS"}, rows)
	if len(rows) > 0 {
		t.note("  to revoke an invitation: coop invite revoke KEY")
	}
}

func inviteRevokeCmd(t *terminal) *cobra.Command {
	return signCmd(t, &cobra.Command{
		Use: "take-back CODE|KEY", Short: "Revoke an invitation", Aliases: []string{"revoke"},
		Long: `Revokes an invitation, given its code or its key from "coop invite list". People who have
already joined with it are not affected.`,
	}, func(w *wish.TakeBackInvite, in *inputs) { in.arg(&w.Invite) }, "invitation revoked")
}

// inviteWords are the [screenWords] for invitations.
var inviteWords = wordTable{"used up": msg("used up"), "taken back": msg("revoked")}
