package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func memberCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "member", Short: "Manage members and join requests", GroupID: "people",
		Aliases: []string{"members", "people"},
	}
	c.AddCommand(
		listCmd(t, api.MembersR, printMembers, &cobra.Command{
			Use: "list", Short: "List everyone in the co-op", Aliases: []string{"ls"},
		}, func(q *api.MembersQ, _ *inputs) { q.Gone = true }),
		queryCmd(t, api.MemberR, printMember, &cobra.Command{
			Use: "show WHO", Short: "Show a person's details", ValidArgsFunction: t.completeWith(completePeople),
		}, func(q *api.WhoQ, in *inputs) { in.arg(&q.Who) }),
		memberProposeCmd(t), memberRegisterCmd(t), memberWaitingCmd(t), memberAdmitCmd(t), memberRefuseCmd(t),
		memberRecoverCmd(t), memberRenameCmd(t), memberLeaveCmd(t), memberAllowCmd(t),
	)
	return c
}

func memberAllowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "allow NAME", Short: "Accept a member's rate-limited changes now",
		Args: args(cobra.ExactArgs(1)),
		Long: `Coop limits how quickly it accepts changes from one person, and "coop status" shows who is
affected. This command raises the limit for a day. Ask the person what they are sending
first, because every member will store it permanently.`,
		RunE: func(c *cobra.Command, a []string) error {
			return callAndPrint(t, c.Context(), api.AllowR, api.AllowQ{Who: a[0]}, func(api.Nothing) {
				t.note("✓ raised the limit for %s for one day", a[0])
				t.note("  if the changes came in a sync file, import it again")
			})
		},
	}
}

func printMembers(t *terminal, out api.MembersA) {
	var rows [][]string
	for _, m := range out.Members {
		rows = append(rows, []string{
			t.id(m.ID.String()), line(m.Name), standingCell(t, m), formatRoles(m, t.cell), nameOf(m.Sponsor),
			t.optionalTime(m.Heard),
		})
	}
	t.printTable([]string{"ID", "NAME", "STATUS", "ROLES", "INVITED BY", "LAST SEEN"}, rows)
}

// formatRoles lists a member's roles, each worded by [terminal.cell] or [terminal.word].
func formatRoles(m api.Member, word func(string) string) string {
	var all []string
	for _, role := range m.Offices {
		all = append(all, word(role))
	}
	if m.Teller {
		all = append(all, word("teller"))
	}
	return strings.Join(all, ", ")
}

// describeStanding describes a person's status, with their previous name, any debt they left, and people with similar
// names.
func describeStanding(t *terminal, m api.Member) string {
	parts := []string{t.word(m.ShownStanding())}
	if m.WithoutDevice {
		parts = append(parts, t.tr("no device"))
	}
	if n := len(m.Former); n > 0 {
		parts = append(parts, t.tr("formerly %s", m.Former[n-1].Name))
	}
	if len(m.Owes) > 0 {
		parts = append(parts, t.tr("owes %s", t.sums(m.Owes)))
	}
	for _, other := range m.Alike {
		parts = append(parts, t.tr("name similar to %s", other.ID.Short()))
	}
	return strings.Join(parts, ", ")
}

// standingCell is [describeStanding] for a table. The piped form is a released format.
func standingCell(t *terminal, m api.Member) string {
	if t.tty {
		return describeStanding(t, m)
	}
	text := m.Standing
	if n := len(m.Former); n > 0 {
		text += ", was " + m.Former[n-1].Name
	}
	separator := ", owing "
	for _, debt := range m.Owes {
		text += separator + t.amount(debt.Amount, debt.Unit)
		separator = " and "
	}
	for _, other := range m.Alike {
		text += ", not " + other.ID.Short() + " of like name"
	}
	return text
}

func printMember(t *terminal, m api.Member) {
	fmt.Fprintln(t.out, line(m.Name))
	t.printFields("status", describeStanding(t, m), "since", t.optionalTime(m.Since), "roles", formatRoles(m, t.word),
		"invited by", nameOf(m.Sponsor), "last seen", t.optionalTime(m.Heard), "id", m.ID.String())
	printMembership(t, m)
	for _, f := range m.Former {
		t.printFields("formerly", t.tr("%s (changed %s, record %s)",
			f.Name, t.optionalTime(f.Until), t.id(f.Act.String())))
	}
	for _, d := range m.Devices {
		t.printFields("device", describeDevice(t, d))
	}
}

func memberRegisterCmd(t *terminal) *cobra.Command {
	return listCmd(t, api.RegisterR, printRegister, &cobra.Command{
		Use: "register [ID]", Short: "Show the register of members, now or as of a decision",
		Long: `Shows each person's status, when it began, and the decision or record that set it. Give
the ID of a decision or any other record to see the register just after it took effect.
Dates come from the clock of the device that signed each record.`,
	}, func(q *api.RegisterQ, in *inputs) { in.optional(&q.AsOf) })
}

func printRegister(t *terminal, out api.RegisterA) {
	var rows [][]string
	for _, p := range out.People {
		by, title, _ := describeDecision(t, p.Decision, p.Act.String())
		status := t.pipedOr(p.Standing, t.word(p.ShownStanding()))
		rows = append(rows, []string{
			t.id(p.ID.String()), line(p.Name), status, t.when(p.Since), t.when(p.Joined), by, title,
		})
	}
	t.printTable([]string{"ID", "NAME", "STATUS", "SINCE", "JOINED", "RECORD", ""}, rows)
	if out.Final {
		t.note("✓ confirmed (last change: %s)", t.when(out.Time))
		return
	}
	t.note("! some entries are pending and may change (last change: %s)", t.when(out.Time))
}

func describeDevice(t *terminal, d api.Device) string {
	s := d.Name + ", " + t.word(d.State)
	if d.Teller {
		s += ", " + t.word("teller")
	}
	if d.Here {
		s += ", " + t.tr("this computer")
	}
	return s
}

// proposeMembers opens a proposal to make people members.
func proposeMembers(t *terminal, ctx context.Context, people []string) error {
	var m api.Made
	err := t.withClient(ctx, func(ctx context.Context, c *api.Client) (err error) {
		m, err = c.ProposeMembers(ctx, people)
		return err
	})
	if err != nil {
		return err
	}
	return t.printSigned(m, "proposal opened", hintAfterOpening(t, ctx, m, voteHint))
}

func memberRenameCmd(t *terminal) *cobra.Command {
	var w wish.Rename
	c := &cobra.Command{
		Use: "rename NAME", Short: "Change your name", Args: args(cobra.ExactArgs(1)),
		Long: `Changes your name everywhere in the co-op. Your previous name stays visible in your
details, and anyone who types it is told your new name.`,
		RunE: func(c *cobra.Command, a []string) error {
			w.Name = a[0]
			return t.sign(c.Context(), w, t.tr("your name is now %s", w.Name))
		},
	}
	c.Flags().BoolVar(&w.Sure, "yes", false, "use the name even if it resembles someone else's")
	return c
}

func memberLeaveCmd(t *terminal) *cobra.Command {
	var w wish.Leave
	c := &cobra.Command{
		Use: "leave --yes CO-OP-NAME", Short: "Leave the co-op", Args: args(cobra.NoArgs),
		Long: `Leaves the co-op. Settle your balance first, because you cannot make payments afterwards.
With a new invitation and your recovery phrase, you can rejoin as a guest with the same
account.`,
		RunE: func(c *cobra.Command, _ []string) error {
			s, err := callRoute(t, c.Context(), api.StatusR, api.StatusQ{})
			if err != nil {
				return err
			}
			if w.Coop == "" && s.Me != nil {
				t.note("to see everything that is still open, run: coop member unsettled")
				t.note("to erase your profile before you leave, run: coop profile erase")
				return withHint(usage("to rejoin later, you will need an invitation and your recovery phrase. %s",
					finalBalance(t, s.Balances)), "to leave, add --yes %q", s.Coop.Name)
			}
			if err := t.sign(c.Context(), w, "you have left the co-op"); err != nil {
				return err
			}
			t.note("  %s", finalBalance(t, s.Balances))
			return nil
		},
	}
	c.Flags().StringVar(&w.Coop, "yes", "", "the co-op's name, to confirm")
	return c
}

// finalBalance describes the balance that stays on the account of someone who leaves.
func finalBalance(t *terminal, balances []api.Balance) string {
	isZero := func(amount string) bool { return strings.Trim(amount, "0.") == "" }
	var all []string
	owes := false
	for _, b := range balances {
		switch {
		case !isZero(b.Reserved):
			all = append(all, t.tr("%s (%s reserved for pending payments)", b.Sum, t.sum(b.Reserved, b.Unit)))
		case !isZero(b.Balance):
			all = append(all, b.Sum)
		}
		owes = owes || strings.HasPrefix(b.Balance, "-")
	}
	switch {
	case all == nil:
		return t.tr("Your balance is zero.")
	case owes:
		return t.tr("Your balance is %s. You owe the negative amount, and cannot settle it after leaving.", t.list(all))
	}
	return t.tr("Your balance is %s. You cannot spend it after leaving.", t.list(all))
}

// memberWords are the [screenWords] for people and their roles.
var memberWords = wordTable{
	"associate":   msg("guest"),
	"resting":     msg("inactive"),
	api.Suspended: msg("suspended"),
	"founder":     msg("founder"),
	"sponsor":     msg("membership admin"),
	"teller":      msg("teller"),
}
