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
		Aliases: []string{"members"},
	}
	c.AddCommand(memberListCmd(t), memberShowCmd(t), memberRegisterCmd(t), memberProposeCmd(t), memberWaitingCmd(t),
		memberAdmitCmd(t), memberRefuseCmd(t), memberRecoverCmd(t), memberRenameCmd(t), memberLeaveCmd(t),
		memberAllowCmd(t))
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
			out, err := ask(t, c.Context(), api.AllowR, api.AllowQ{Who: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				t.note("✓ raised the limit for %s for one day", a[0])
				t.note("  if the changes came in a sync file, import it again")
			})
		},
	}
}

func memberListCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List everyone in the co-op", Aliases: []string{"ls"}, Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := whole(t, c.Context(), api.MembersR, api.MembersQ{Gone: true})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, m := range out.Members {
					rows = append(rows, []string{
						t.id(m.ID.String()), line(m.Name), t.standingCell(m), roles(m, t.cell), nameOf(m.Sponsor),
						t.whenSet(m.Heard),
					})
				}
				t.table([]string{"ID", "NAME", "STATUS", "ROLES", "INVITED BY", "LAST SEEN"}, rows)
			})
		},
	}
}

// roles lists a member's roles, each worded by [terminal.cell] or [terminal.word].
func roles(m api.Member, word func(string) string) string {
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
func (t *terminal) describeStanding(m api.Member) string {
	parts := []string{t.word(m.ShownStanding())}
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

// standingCell is [terminal.describeStanding] for a table. The piped form is a released format.
func (t *terminal) standingCell(m api.Member) string {
	if t.tty {
		return t.describeStanding(m)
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

func memberShowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "show WHO", Short: "Show a person's details", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			m, err := ask(t, c.Context(), api.MemberR, api.WhoQ{Who: a[0]})
			if err != nil {
				return err
			}
			return t.answer(m, func() {
				fmt.Fprintln(t.out, line(m.Name))
				t.fields("status", t.describeStanding(m), "since", t.whenSet(m.Since), "roles", roles(m, t.word),
					"invited by", nameOf(m.Sponsor), "last seen", t.whenSet(m.Heard), "id", m.ID.String())
				t.printMembership(m)
				for _, f := range m.Former {
					t.fields("formerly", t.tr("%s (changed %s, record %s)",
						f.Name, t.whenSet(f.Until), t.id(f.Act.String())))
				}
				for _, d := range m.Devices {
					t.fields("device", t.describeDevice(d))
				}
			})
		},
	}
}

func memberRegisterCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "register [ID]", Short: "Show the register of members, now or as of a decision",
		Args: args(cobra.MaximumNArgs(1)),
		Long: `Shows each person's status, when it began, and the decision or record that set it. Give
the ID of a decision or any other record to see the register just after it took effect.
Dates come from the clock of the device that signed each record.`,
		RunE: func(c *cobra.Command, a []string) error {
			out, err := whole(t, c.Context(), api.RegisterR, api.RegisterQ{AsOf: strings.Join(a, "")})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.printRegister(out) })
		},
	}
}

func (t *terminal) printRegister(out api.RegisterA) {
	var rows [][]string
	for _, p := range out.People {
		by, title, _ := t.describeDecision(p.Decision, p.Act.String())
		status := t.pipedOr(p.Standing, t.word(p.ShownStanding()))
		rows = append(rows, []string{
			t.id(p.ID.String()), line(p.Name), status, t.when(p.Since), t.when(p.Joined), by, title,
		})
	}
	t.table([]string{"ID", "NAME", "STATUS", "SINCE", "JOINED", "RECORD", ""}, rows)
	if out.Final {
		t.note("✓ confirmed (last change: %s)", t.when(out.Time))
		return
	}
	t.note("! some entries are pending and may change (last change: %s)", t.when(out.Time))
}

func (t *terminal) describeDevice(d api.Device) string {
	s := d.Name + ", " + t.word(d.State)
	if d.Teller {
		s += ", " + t.word("teller")
	}
	if d.Here {
		s += ", " + t.tr("this computer")
	}
	return s
}

func memberProposeCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "propose NAME…", Short: "Propose guests for membership", Args: args(cobra.MinimumNArgs(1)),
		RunE: func(c *cobra.Command, a []string) error { return t.propose(c.Context(), a) },
	}
}

// propose opens a proposal to make people members.
func (t *terminal) propose(ctx context.Context, people []string) error {
	return t.talk(ctx, func(ctx context.Context, c *api.Client) error {
		m, err := c.ProposeMembers(ctx, people)
		if err != nil {
			return err
		}
		return t.made(m, "proposal opened", voteHint)
	})
}

func memberRenameCmd(t *terminal) *cobra.Command {
	var w wish.Rename
	c := &cobra.Command{
		Use: "rename NAME", Short: "Change your name", Args: args(cobra.ExactArgs(1)),
		Long: `Changes your name everywhere in the co-op. Your previous name stays visible in your
details, and anyone who types it is told your new name.`,
		RunE: func(c *cobra.Command, a []string) error {
			w.Name = a[0]
			return t.make(c.Context(), w, t.tr("your name is now %s", w.Name))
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
			s, err := ask(t, c.Context(), api.StatusR, api.StatusQ{})
			if err != nil {
				return err
			}
			if w.Coop == "" && s.Me != nil {
				t.note("to see everything that is still open, run: coop member unsettled")
				t.note("to erase your profile before you leave, run: coop profile erase")
				return hinted(usage("to rejoin later, you will need an invitation and your recovery phrase. %s",
					t.finalBalance(s.Balances)), "to leave, add --yes %q", s.Coop.Name)
			}
			if err := t.make(c.Context(), w, "you have left the co-op"); err != nil {
				return err
			}
			t.note("  %s", t.finalBalance(s.Balances))
			return nil
		},
	}
	c.Flags().StringVar(&w.Coop, "yes", "", "the co-op's name, to confirm")
	return c
}

// finalBalance describes the balance that stays on the account of someone who leaves.
func (t *terminal) finalBalance(balances []api.Balance) string {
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
