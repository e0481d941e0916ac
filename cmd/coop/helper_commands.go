package main

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"coop/crdt/member"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// addHelperCommands adds the commands for acting for someone else, and for members without a device.
func addHelperCommands(t *terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "helper", GroupID: "people", Short: "Manage who may act on an account", Aliases: []string{"helpers"},
	}
	c.AddCommand(
		signCmd(t, &cobra.Command{
			Use: "add NAME", Short: "Let someone act on your account, or change what they may do",
			Example: "coop helper add Bo --limit 50 --may order,pay",
		}, func(w *wish.AddHelper, in *inputs) {
			bindHelper(&w.Helper, &w.Of, in)
			bindPowers(&w.Powers, in)
		}, "helper saved"),
		signCmd(t, &cobra.Command{Use: "renew NAME", Short: "Make a helper's whole total available again"},
			func(w *wish.RenewHelper, in *inputs) { bindHelper(&w.Helper, &w.Of, in) }, "total renewed"),
		signCmd(t, &cobra.Command{Use: "remove NAME", Short: "Stop someone from acting on your account"},
			func(w *wish.RemoveHelper, in *inputs) { bindHelper(&w.Helper, &w.Of, in) }, "helper removed"),
		queryCmd(t, api.HelpersR, printHelpers, &cobra.Command{
			Use: "list [WHO]", Short: "List a person's helpers, and the people they help", Aliases: []string{"ls"},
		}, bindWho),
		queryCmd(t, api.InviteHouseholdR, func(t *terminal, out api.InviteA) {
			printInvitationCode(t, out, t.tr("whoever joins with it can spend from your account"))
		}, &cobra.Command{Use: "invite", Short: "Invite someone in your household to share your account"}, bindPowers),
	)
	root.AddCommand(c)
	mustFind(root, "member").AddCommand(memberLinkCmd(t), memberRecordCmd(t))
	for _, path := range []string{
		"pay", "request", "accept", "decline", "cancel", "ledger", "order", "deal", "shelf", "shift", "status",
		"bank top-up",
	} {
		mustFind(root, path).PersistentFlags().StringVar(&t.onBehalfOf, "on-behalf-of", "",
			"use the account of someone whom you help")
	}
}

func bindHelper(helper, of *string, in *inputs) {
	in.arg(helper)
	in.StringVar(of, "of", "", "whose helper they are, if not yours")
}

func bindPowers(p *wish.Powers, in *inputs) {
	in.StringArrayVar(&p.Limits, "limit", nil,
		"the total that a helper may spend until it is renewed (once per currency)")
	in.StringSliceVar(&p.May, "may", nil, "what a helper may do: order, pay, trade, shifts (default: all)")
}

func bindWithoutDevice(on *bool, helpers *[]string, p *wish.Powers, in *inputs) {
	in.BoolVar(on, "without-device", false, "admit people who have not joined, as members without a device")
	in.StringArrayVar(helpers, "helper", nil, "who acts for them: a name, or role:NAME (repeatable)")
	bindPowers(p, in)
}

// checkWithoutDevice refuses the flags about helpers unless members without a device are admitted.
func checkWithoutDevice(on bool, helpers []string, p wish.Powers) error {
	if !on && len(helpers)+len(p.Limits)+len(p.May) > 0 {
		return usage("--helper, --limit and --may need --without-device")
	}
	return nil
}

// behalfContext returns the context for the flag --on-behalf-of. It asks the node about helpers first, because one
// that runs an older program would ignore the flag and use the user's own account.
func (t *terminal) behalfContext(ctx context.Context, c *api.Client) (context.Context, error) {
	if t.onBehalfOf == "" {
		return ctx, nil
	}
	ctx = api.OnBehalfOf(ctx, t.onBehalfOf)
	_, err := api.Ask(ctx, c, api.HelpersR, api.WhoQ{})
	return ctx, err
}

func memberProposeCmd(t *terminal) *cobra.Command {
	withoutDevice := false
	return declare(t, &cobra.Command{
		Use: "propose NAME…", Short: "Propose guests for membership", ValidArgsFunction: t.completeWith(completePeople),
		Example: `coop member propose --without-device "Mrs Lind" --helper Bo`,
	}, func(w *wish.ProposeWithoutDevice, in *inputs) {
		in.remaining(&w.Names, 1)
		bindWithoutDevice(&withoutDevice, &w.Helpers, &w.Powers, in)
	}, func(ctx context.Context, w wish.ProposeWithoutDevice) error {
		if err := checkWithoutDevice(withoutDevice, w.Helpers, w.Powers); err != nil {
			return err
		}
		if !withoutDevice {
			return proposeMembers(t, ctx, w.Names)
		}
		m, err := t.do(ctx, w.Titled(t.tr("New members without a device")))
		if err != nil {
			return err
		}
		return t.printSigned(m, "proposal opened", hintAfterOpening(t, ctx, m, voteHint))
	})
}

func memberLinkCmd(t *terminal) *cobra.Command {
	return declare(t, &cobra.Command{
		Use: "link NAME [GUEST]", Short: "Give a member their first device, which has joined as a guest",
	}, func(w *wish.ChangeMember, in *inputs) {
		w.What = member.ChangeLink
		in.arg(&w.Who)
		in.optional(&w.Guest)
	}, func(ctx context.Context, w wish.ChangeMember) error { return changeMember(t, ctx, w) })
}

func memberRecordCmd(t *terminal) *cobra.Command {
	return declare(t, &cobra.Command{
		Use: "record WHO CHANGE [NAME]", Short: "Record a change to a member without a device",
		Long:    "CHANGE is resigned, died or returned, which two officers sign; withdraw; or name.",
		Example: `coop member record "Mrs Lind" resigned`,
	}, func(w *wish.ChangeMember, in *inputs) {
		in.arg(&w.Who, &w.What)
		in.optional(&w.Name)
	}, func(ctx context.Context, w wish.ChangeMember) error { return changeMember(t, ctx, w) })
}

// changeMember signs a change, and says if it still needs a second officer.
func changeMember(t *terminal, ctx context.Context, w wish.ChangeMember) error {
	if err := t.sign(ctx, w, "change signed"); err != nil || t.json || w.What == member.ChangeName {
		return err
	}
	now, err := callRoute(t, ctx, api.HelpersR, api.WhoQ{Who: w.Who})
	if err == nil { // the change is signed even if it cannot be described
		printWaitingChange(t, now.Change)
	}
	return nil
}

func printWaitingChange(t *terminal, c *api.WaitingChange) {
	if c != nil {
		t.note("! a second officer must confirm: %s", c.Says.Text)
	}
}

func printHelpers(t *terminal, out api.HelpersA) {
	var rows [][]string
	for _, a := range append(out.Helpers, out.Accounts...) {
		who := []string{line(a.Owner.Name), line(a.Name), strings.Join(a.May, ",")}
		for _, total := range a.Totals {
			rows = append(rows, append(who, t.number(total.Limit), t.number(total.Left), t.unit(total.Unit)))
		}
		if a.Unlimited {
			rows = append(rows, append(who, "", "", ""))
		} else if len(a.Totals) == 0 {
			rows = append(rows, append(who, "0", "0", ""))
		}
	}
	if rows == nil {
		t.note("There are no helpers.")
	} else {
		t.printTable([]string{"ACCOUNT", "HELPER", "MAY", "TOTAL", "LEFT", "CURRENCY"}, rows)
	}
	printWaitingChange(t, out.Change)
}

// withActed adds both names to the note of something that a helper did, unless a program reads the output.
func withActed(t *terminal, note string, a *api.Acted) string {
	if a == nil || !t.forPerson() {
		return note
	}
	return strings.TrimSpace(note + " (" + a.Text + ")")
}

// helperTaskCommand returns the command that does one of the tasks of helpers and of those who oversee them.
func helperTaskCommand(_ api.Status, task api.Task) string {
	switch {
	case task.Payment != nil:
		return "coop accept " + task.Payment.ID.Short()
	case task.People == nil:
		return "coop ledger statement NAME"
	case task.Kind == string(desk.TaskHelp):
		return "coop status --on-behalf-of " + task.People[0].ID.Short()
	}
	return "coop helper list " + task.People[0].ID.Short()
}

var helperTasks = taskFormats{
	desk.TaskHelp:            {command: helperTaskCommand},
	desk.TaskPrintStatements: {command: helperTaskCommand},
	desk.TaskCountersign:     {command: helperTaskCommand},
	desk.TaskRenewHelper:     {command: helperTaskCommand},
	desk.TaskConfirmChange:   {command: helperTaskCommand},
}
