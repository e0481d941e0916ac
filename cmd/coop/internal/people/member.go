package people

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/node/service/people"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/api/computerapi"
	"coop/ui/api/peopleapi"
)

func memberCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "member", Short: "Manage members and join requests",
		Aliases: []string{"members", "people"},
	}
	c.AddCommand(
		cli.ListCmd(t, peopleapi.MembersRoute, printMembers, &cobra.Command{
			Use: "list", Short: "List everyone in the co-op", Aliases: []string{"ls"},
		}, func(q *peopleapi.MembersRequest, _ *cli.Inputs) { q.Gone = true }),
		cli.QueryCmd(t, peopleapi.MemberRoute, printMember, &cobra.Command{
			Use: "show WHO", Short: "Show a person's details", ValidArgsFunction: t.CompleteWith(shared.CompletePeople),
		}, func(q *api.WhoRequest, in *cli.Inputs) { in.Required(&q.Who) }),
		memberProposeCmd(t), memberRegisterCmd(t), memberWaitingCmd(t), memberAdmitCmd(t), memberRefuseCmd(t),
		memberDismissCmd(t), memberRecoverCmd(t), memberRenameCmd(t), memberLeaveCmd(t), memberAllowCmd(t),
	)
	return c
}

func memberAllowCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "allow NAME", Short: "Accept a member's rate-limited changes now",
		Args: cli.Args(cobra.ExactArgs(1)),
		Long: `Coop limits how quickly it accepts changes from one person, and "coop status" shows who is
affected. This command raises the limit for a day. Ask the person what they are sending
first, because every member will store it permanently.`,
		RunE: func(c *cobra.Command, a []string) error {
			return cli.CallAndPrint(t, c.Context(), computerapi.AllowRoute, computerapi.AllowRequest{Who: a[0]},
				func(api.Nothing) {
					t.Note("✓ raised the limit for %s for one day", a[0])
					t.Note("  if the changes came in a sync file, import it again")
				})
		},
	}
}

func printMembers(t *cli.Terminal, out peopleapi.MembersResponse) {
	var rows [][]string
	for _, m := range out.Members {
		rows = append(rows, []string{
			t.ID(m.ID.String()), cli.Line(m.Name), standingCell(t, m), formatRoles(m, t.Cell), cli.NameOf(m.Sponsor),
			t.OptionalTime(m.Heard),
		})
	}
	t.PrintTable([]string{"ID", "NAME", "STATUS", "ROLES", "INVITED BY", "LAST SEEN"}, rows)
}

// formatRoles lists a member's roles, each worded by [cli.Terminal.Cell] or [cli.Terminal.Word].
func formatRoles(m peopleapi.Member, word func(string) string) string {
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
func describeStanding(t *cli.Terminal, m peopleapi.Member) string {
	parts := []string{t.Word(m.ShownStanding())}
	if m.WithoutDevice {
		parts = append(parts, t.Tr("no device"))
	}
	if n := len(m.Former); n > 0 {
		parts = append(parts, t.Tr("formerly %s", m.Former[n-1].Name))
	}
	if len(m.Owes) > 0 {
		parts = append(parts, t.Tr("owes %s", t.Sums(m.Owes)))
	}
	for _, other := range m.Alike {
		parts = append(parts, t.Tr("name similar to %s", other.ID.Short()))
	}
	return strings.Join(parts, ", ")
}

// standingCell is [describeStanding] for a table. The piped form is a released format.
func standingCell(t *cli.Terminal, m peopleapi.Member) string {
	if t.TTY {
		return describeStanding(t, m)
	}
	text := m.Standing
	if n := len(m.Former); n > 0 {
		text += ", was " + m.Former[n-1].Name
	}
	separator := ", owing "
	for _, debt := range m.Owes {
		text += separator + t.Amount(debt.Amount, debt.Unit)
		separator = " and "
	}
	for _, other := range m.Alike {
		text += ", not " + other.ID.Short() + " of like name"
	}
	return text
}

func printMember(t *cli.Terminal, m peopleapi.Member) {
	fmt.Fprintln(t.Out, cli.Line(m.Name))
	t.PrintFields("status", describeStanding(t, m), "since", t.OptionalTime(m.Since), "roles", formatRoles(m, t.Word),
		"invited by", cli.NameOf(m.Sponsor), "last seen", t.OptionalTime(m.Heard), "id", m.ID.String())
	t.PrintFields("departed", m.Departed,
		"roles set aside", formatRoles(peopleapi.Member{Offices: m.RolesSetAside}, t.Word))
	printMembership(t, m)
	for _, f := range m.Former {
		t.PrintFields("formerly", t.Tr("%s (changed %s, record %s)",
			f.Name, t.OptionalTime(f.Until), t.ID(f.Act.String())))
	}
	for _, d := range m.Devices {
		t.PrintFields("device", describeDevice(t, d))
	}
}

func memberRegisterCmd(t *cli.Terminal) *cobra.Command {
	return cli.ListCmd(t, peopleapi.RegisterRoute, printRegister, &cobra.Command{
		Use: "register [ID]", Short: "Show the register of members, now or as of a decision",
		Long: `Shows each person's status, when it began, and the decision or record that set it. Give
the ID of a decision or any other record to see the register just after it took effect.
Dates come from the clock of the device that signed each record.`,
	}, func(q *peopleapi.RegisterRequest, in *cli.Inputs) { in.Optional(&q.AsOf) })
}

func printRegister(t *cli.Terminal, out peopleapi.RegisterResponse) {
	var rows [][]string
	for _, p := range out.People {
		by, title, _ := shared.DescribeDecision(t, p.Decision, p.Act.String())
		status := t.PipedOr(p.Standing, t.Word(p.ShownStanding()))
		since := t.When(p.Since)
		if t.TTY && p.Departed != "" { // the piped column is a time
			since = p.Departed
		}
		rows = append(rows, []string{
			t.ID(p.ID.String()), cli.Line(p.Name), status, since, t.When(p.Joined), by, title,
		})
	}
	t.PrintTable([]string{"ID", "NAME", "STATUS", "SINCE", "JOINED", "RECORD", ""}, rows)
	if out.Final {
		t.Note("✓ confirmed (last change: %s)", t.When(out.Time))
		return
	}
	t.Note("! some entries are pending and may change (last change: %s)", t.When(out.Time))
}

func describeDevice(t *cli.Terminal, d peopleapi.Device) string {
	s := d.Name + ", " + t.Word(d.State)
	if d.Teller {
		s += ", " + t.Word("teller")
	}
	if d.Here {
		s += ", " + t.Tr("this computer")
	}
	return s
}

// proposeMembers opens a proposal to make people members.
func proposeMembers(t *cli.Terminal, ctx context.Context, names []string) error {
	m, err := t.Do(ctx, people.ProposeMembers{Who: names})
	if err != nil {
		return err
	}
	return t.PrintSigned(m, "proposal opened", shared.HintAfterOpening(t, ctx, m, shared.VoteHint))
}

func memberRenameCmd(t *cli.Terminal) *cobra.Command {
	var cmd people.Rename
	c := &cobra.Command{
		Use: "rename NAME", Short: "Change your name", Args: cli.Args(cobra.ExactArgs(1)),
		Long: `Changes your name everywhere in the co-op. Your previous name stays visible in your
details, and anyone who types it is told your new name.`,
		RunE: func(c *cobra.Command, a []string) error {
			cmd.Name = a[0]
			return t.Sign(c.Context(), cmd, t.Tr("your name is now %s", cmd.Name))
		},
	}
	c.Flags().BoolVar(&cmd.Sure, "yes", false, "use the name even if it resembles someone else's")
	return c
}

func memberLeaveCmd(t *cli.Terminal) *cobra.Command {
	var cmd people.Leave
	c := &cobra.Command{
		Use: "leave --yes CO-OP-NAME", Short: "Leave the co-op", Args: cli.Args(cobra.NoArgs),
		Long: `Leaves the co-op. Settle your balance first, because you cannot make payments afterwards.
With a new invitation and your recovery phrase, you can rejoin with the same account.`,
		RunE: func(c *cobra.Command, _ []string) error {
			s, err := cli.CallRoute(t, c.Context(), allapi.StatusRoute, allapi.StatusRequest{})
			if err != nil {
				return err
			}
			if u, err := cli.CallRoute(t, c.Context(), booksapi.UnsettledRoute, api.WhoRequest{}); err == nil &&
				u.Warning != nil {
				t.Note("! %s", u.Warning.Text)
			}
			if cmd.Coop == "" && s.Me != nil {
				t.Note("to see everything that is still open, run: coop member unsettled")
				t.Note("your profile stays while you have a balance or shares, unless you add --erase-profile")
				t.Note("the private messages that you sent are erased with your profile, " +
					"but not before 30 days have passed")
				return cli.WithHint(
					cli.UsageError("to rejoin later, you will need an invitation and your recovery phrase. %s",
						finalBalance(t, s.Balances)), "to leave, add --yes %q", s.Coop.Name)
			}
			if err := t.Sign(c.Context(), cmd, "you have left the co-op"); err != nil {
				return err
			}
			t.Note("  %s", finalBalance(t, s.Balances))
			return nil
		},
	}
	c.Flags().StringVar(&cmd.Coop, "yes", "", "the co-op's name, to confirm")
	c.Flags().BoolVar(&cmd.EraseProfile, "erase-profile", false,
		"erase your profile even if a balance or shares remain")
	return c
}

// finalBalance describes the balance that stays on the account of someone who leaves.
func finalBalance(t *cli.Terminal, balances []booksapi.Balance) string {
	isZero := func(amount string) bool { return strings.Trim(amount, "0.") == "" }
	var all []string
	owes := false
	for _, b := range balances {
		switch {
		case !isZero(b.Reserved):
			all = append(all, t.Tr("%s (%s reserved for pending payments)", b.Sum, t.Sum(b.Reserved, b.Unit)))
		case !isZero(b.Balance):
			all = append(all, b.Sum)
		}
		owes = owes || strings.HasPrefix(b.Balance, "-")
	}
	switch {
	case all == nil:
		return t.Tr("Your balance is zero.")
	case owes:
		return t.Tr("Your balance is %s. You will still owe the negative amount after leaving.", t.List(all))
	}
	return t.Tr("Your balance is %s. You cannot spend it after leaving.", t.List(all))
}

// memberWords are the words on screen for people and their roles.
var memberWords = cli.WordTable{
	"associate":               cli.Msg("guest"),
	"resting":                 cli.Msg("inactive"),
	peopleapi.Suspended:       cli.Msg("suspended"),
	peopleapi.Dismissed:       cli.Msg("access ended"),
	peopleapi.AwaitsAgreement: cli.Msg("guest until they accept the agreement"),
	"died":                    cli.Msg("deceased"),
	"resigned":                cli.Msg("resigned"),
	"founder":                 cli.Msg("founder"),
	"sponsor":                 cli.Msg("membership admin"),
	"teller":                  cli.Msg("teller"),
}
