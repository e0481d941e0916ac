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
		Use: "member", Short: "Who is in the co-op, and who waits to be", GroupID: "people",
		Aliases: []string{"members"},
	}
	c.AddCommand(memberListCmd(t), memberShowCmd(t), memberRegisterCmd(t), memberProposeCmd(t), memberWaitingCmd(t),
		memberAdmitCmd(t), memberRecoverCmd(t), memberRenameCmd(t), memberLeaveCmd(t), memberAllowCmd(t))
	return c
}

func memberAllowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "allow NAME", Short: "Take at once what waits of somebody who wrote very much",
		Args: args(cobra.ExactArgs(1)),
		Long: `A computer takes only so much of one person at a time; the rest comes slowly, and
` + "`coop status`" + ` names them. This takes it now. Ask them first what it is: all members
come to keep it for ever.`,
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.AllowR, api.AllowQ{Who: a[0]})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				t.note("✓ for a day this computer takes more of %s, and passes it on", a[0])
				t.note("  if it came in a file, read that again")
			})
		},
	}
}

func memberListCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "Show everybody", Aliases: []string{"ls"}, Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := whole(t, c.Context(), api.MembersR, api.MembersQ{Gone: true})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, m := range out.Members {
					rows = append(rows, []string{
						t.id(m.ID.String()), line(m.Name), standing(m), offices(m), nameOf(m.Sponsor),
						t.whenSet(m.Heard),
					})
				}
				t.table([]string{"ID", "NAME", "STANDING", "OFFICES", "SPONSOR", "HEARD"}, rows)
			})
		},
	}
}

func offices(m api.Member) string {
	all := m.Offices
	if m.Teller {
		all = append(all, "teller")
	}
	return strings.Join(all, ", ")
}

// standing is what somebody is, and what to know of them: what they were called last, whom
// they could be taken for, and what they left behind.
func standing(m api.Member) string {
	text := m.Standing
	if n := len(m.Former); n > 0 {
		text += ", was " + m.Former[n-1].Name
	}
	if len(m.Owes) > 0 {
		text += ", owing " + amountsOf(m.Owes)
	}
	for _, other := range m.Alike {
		text += ", not " + other.ID.Short() + " of like name"
	}
	return text
}

func memberShowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "show WHO", Short: "Show one person", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			m, err := ask(t, c.Context(), api.MemberR, api.WhoQ{Who: a[0]})
			if err != nil {
				return err
			}
			return t.answer(m, func() {
				fmt.Fprintln(t.out, line(m.Name))
				t.fields("standing", standing(m), "since", t.whenSet(m.Since), "offices", offices(m), "sponsor",
					nameOf(m.Sponsor),
					"heard", t.whenSet(m.Heard), "id", m.ID.String())
				for _, f := range m.Former {
					t.fields("before", f.Name+", until "+t.whenSet(f.Until)+", by the act "+t.id(f.Act.String()))
				}
				for _, d := range m.Devices {
					t.fields("computer", deviceText(d))
				}
			})
		},
	}
}

func memberRegisterCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "register [ID]", Short: "Who was what in the co-op, as of a decision or now",
		Args: args(cobra.MaximumNArgs(1)),
		Long: `Shows the register of members: who is a member, an associate or resting, who left or was
expelled, since when, and by which decision or other act. With the ID of a decision, or of any
record, it is as it was once that had its effect. All days are by the clocks of who signed.`,
		RunE: func(c *cobra.Command, a []string) error {
			out, err := whole(t, c.Context(), api.RegisterR, api.RegisterQ{AsOf: strings.Join(a, "")})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.register(out) })
		},
	}
}

func (t *terminal) register(out api.RegisterA) {
	var rows [][]string
	for _, p := range out.People {
		by, title, _ := t.decided(p.Decision, p.Act.String())
		rows = append(rows, []string{
			t.id(p.ID.String()), line(p.Name), p.Standing, t.when(p.Since), t.when(p.Joined), by, title,
		})
	}
	t.table([]string{"ID", "NAME", "STANDING", "SINCE", "JOINED", "BY", ""}, rows)
	if out.Final {
		t.note("✓ as of %s; it is final", t.when(out.Time))
		return
	}
	t.note("! as of %s; not all of it is in the minutes yet, so it may change", t.when(out.Time))
}

func deviceText(d api.Device) string {
	s := d.Name + ", " + d.State
	if d.Teller {
		s += ", keeps the minutes"
	}
	if d.Here {
		s += ", this computer"
	}
	return s
}

func memberProposeCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "propose NAME…", Short: "Propose that associates become members", Args: args(cobra.MinimumNArgs(1)),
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
		return t.made(m, "proposed", voteOnIt)
	})
}

func memberWaitingCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "waiting", Short: "Show who asks this node to be let in", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := ask(t, c.Context(), api.NewcomersR, api.Nothing{})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.newcomers(out) })
		},
	}
}

func (t *terminal) newcomers(out api.NewcomersA) {
	var rows [][]string
	for _, n := range out.Newcomers {
		if t.tty && !t.quiet { // the words must not be cut
			fmt.Fprintf(t.out, "%s, on %s\n", line(n.Name), line(n.Device))
			t.fields("card", n.ID.Short(), "words", n.Words, "since", t.when(n.Seen), "asks", n.Asks.Text,
				"next", n.Asks.Hint)
			continue
		}
		what := "wants to join"
		if n.Of != nil {
			what = "lost their keys; says they are " + n.Of.Name
		}
		rows = append(rows, []string{n.ID.Short(), n.Words, line(n.Name), line(n.Device), line(what), t.when(n.Seen)})
	}
	if len(rows) > 0 {
		t.table(nil, rows)
	}
	if len(out.Newcomers) > 0 {
		t.note("  the words of each card stand on the screen that shows it: ask the person for them, by voice")
	}
	if out.Hidden > 0 {
		t.note("  and %s: whose words were told to you is found by them, --effect recover:NAME,ONE-TWO-THREE-FOUR",
			count(out.Hidden, "more card"))
	}
}

func memberAdmitCmd(t *terminal) *cobra.Command {
	var w wish.Admit
	c := &cobra.Command{
		Use: "admit NAME|CARD", Short: "Admit somebody who waits, or carry their card to a sponsor",
		Args: args(cobra.ExactArgs(1)),
		Long: `Admits somebody who waits, or carries their card to a sponsor. A card is named as
"coop member waiting" shows it, or by its four words with hyphens between. Who has the name
of somebody else, or nearly so, or was in the co-op before, is admitted with --yes: you know
who it is.`,
		RunE: func(c *cobra.Command, a []string) error {
			w.Who = a[0]
			return t.admit(c.Context(), w)
		},
	}
	c.Flags().BoolVar(&w.Sure, "yes", false, "you know who it is, whatever the node says of the name")
	return c
}

// admit lets somebody in. Who is no sponsor only carries the card, and is told so.
func (t *terminal) admit(ctx context.Context, w wish.Admit) error {
	return t.talk(ctx, func(ctx context.Context, c *api.Client) error {
		m, err := c.Do(ctx, w)
		if err != nil {
			return err
		}
		if m.Admitted == nil {
			return t.made(m, "carried the card of "+w.Who+" to the sponsors, who can admit them")
		}
		return t.made(m, "admitted "+m.Admitted.Name, "coop member propose "+m.Admitted.ID.Short())
	})
}

func memberRenameCmd(t *terminal) *cobra.Command {
	var w wish.Rename
	c := &cobra.Command{
		Use: "rename NAME", Short: "Take another name", Args: args(cobra.ExactArgs(1)),
		Long: `Takes another name, which stands from then on wherever people read of you. The name you
have now stays with you for all to see, and who types it is told what you are called.`,
		RunE: func(c *cobra.Command, a []string) error {
			w.Name = a[0]
			return t.make(c.Context(), w, "you are called "+w.Name+" now")
		},
	}
	c.Flags().BoolVar(&w.Sure, "yes", false, "you want it although it looks like the name of somebody else")
	return c
}

func memberLeaveCmd(t *terminal) *cobra.Command {
	var w wish.Leave
	c := &cobra.Command{
		Use: "leave --yes NAME-OF-THE-CO-OP", Short: "Leave the co-op", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			s, err := ask(t, c.Context(), api.StatusR, api.StatusQ{})
			if err != nil {
				return err
			}
			if w.Coop == "" && s.Me != nil {
				return usage("who leaves can come back only by an invite and with their 24 words, as an associate "+
					"with the same account. Yours is at %s. To leave, name the co-op with --yes",
					leftAt(s.Balances, "once you are gone"))
			}
			if err := t.make(c.Context(), w, "you left"); err != nil {
				return err
			}
			t.note("  your account is at %s", leftAt(s.Balances, "now"))
			return nil
		},
	}
	c.Flags().StringVar(&w.Coop, "yes", "", "the name of the co-op, to show that you mean it")
	return c
}

// leftAt says what the account of somebody who leaves is at: it stays so.
func leftAt(balances []api.Balance, when string) string {
	isZero := func(amount string) bool { return strings.Trim(amount, "0.") == "" }
	var all []string
	below := ""
	for _, b := range balances {
		if isZero(b.Balance) && isZero(b.Reserved) {
			continue
		}
		text := b.Sum
		if !isZero(b.Reserved) {
			text += " (less " + b.Reserved + " if what you paid is accepted)"
		}
		all = append(all, text)
		if strings.HasPrefix(b.Balance, "-") {
			below = ": what is below zero you owe the others"
		}
	}
	if all == nil {
		return "zero"
	}
	return strings.Join(all, ", ") + ", and nobody can settle it " + when + below
}
