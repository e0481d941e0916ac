package main

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

// addJoiningCommands adds the commands for agreements, admission and profiles.
func addJoiningCommands(t *terminal, root *cobra.Command) {
	agreement := &cobra.Command{Use: "agreement", Short: "Read and accept the membership agreement", GroupID: "people"}
	agreement.AddCommand(
		queryCmd(t, api.JoiningR, printJoining, &cobra.Command{
			Use: "show", Short: "Show the membership agreement and the questions for guests",
		}, nil),
		signCmd(t, &cobra.Command{Use: "accept ID", Short: "Accept the membership agreement"},
			func(w *wish.AcceptAgreement, in *inputs) { in.arg(&w.Agreement) }, "agreement accepted"),
	)
	profile := &cobra.Command{Use: "profile", Short: "Share your skills and contact details", GroupID: "people"}
	profile.AddCommand(
		profileSetCmd(t),
		queryCmd(t, api.ProfilesR, printProfiles, &cobra.Command{
			Use: "list [WORD...]", Short: "List profiles, or search them by name or skill",
		}, func(q *api.ProfilesQ, in *inputs) { in.words(&q.Search, 0) }),
		profileEraseCmd(t),
	)
	root.AddCommand(agreement, profile)
	mustFind(root, "member").AddCommand(
		memberApplyCmd(t),
		signCmd(t, &cobra.Command{Use: "endorse NAME", Short: "Support a guest's membership"},
			func(w *wish.Endorse, in *inputs) { in.arg(&w.Who) }, "endorsement saved"),
	)
}

func printJoining(t *terminal, out api.JoiningA) {
	printAgreement(t, out.Agreement)
	if out.Questions != "" && !t.quiet {
		t.printLines("\n" + t.tr("Questions for guests:") + "\n" + out.Questions)
	}
}

func printAgreement(t *terminal, a *api.Agreement) {
	switch {
	case a == nil:
		t.note("this co-op has no membership agreement")
	case t.quiet:
		fmt.Fprintln(t.out, a.ID)
	case a.Unread != nil:
		t.printLines(a.Title + "\n\n" + a.Unread.Text)
	case a.Accepted:
		t.printLines(a.Title + "\n\n" + a.Text)
		t.note("you have accepted this agreement")
	default:
		t.printLines(a.Title + "\n\n" + a.Text)
		t.note("to accept it, run: coop agreement accept %s", a.ID.Short())
	}
}

func memberApplyCmd(t *terminal) *cobra.Command {
	return signCmd(t, &cobra.Command{
		Use: "apply TEXT", Short: "Answer the questions for guests (- reads standard input)",
	}, func(w *wish.AnswerQuestions, in *inputs) {
		in.arg(&w.Text)
		in.orStdin(&w.Text)
	}, "answers saved")
}

func profileSetCmd(t *terminal) *cobra.Command {
	return declare(t, &cobra.Command{
		Use: "set", Short: "Change your profile, which everyone in the co-op can read",
		Example: `coop profile set --skills "Bike repair, Spanish" --contact "Flat 3"`,
	}, func(w *wish.SaveProfile, in *inputs) {
		flagOrNil(in, in.String, &w.Bio, "bio", "a few words about you")
		flagOrNil(in, in.String, &w.Skills, "skills", "what you can help with")
		flagOrNil(in, in.String, &w.Contact, "contact", "how people can reach you")
	}, func(ctx context.Context, w wish.SaveProfile) error {
		if w == (wish.SaveProfile{}) {
			return usage("give --bio, --skills or --contact")
		}
		return t.sign(ctx, w, "profile saved")
	})
}

func printProfiles(t *terminal, out api.ProfilesA) {
	var rows [][]string
	for _, p := range out.Profiles {
		rows = append(rows,
			[]string{t.id(p.Who.ID.String()), line(p.Who.Name), line(p.Skills), line(p.Contact)})
	}
	t.printTable([]string{"ID", "NAME", "SKILLS", "CONTACT"}, rows)
}

func profileEraseCmd(t *terminal) *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "erase --yes", Short: "Erase your profile and your answers to the questions for guests",
		Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !yes {
				return withHint(usage("erasing is permanent, but backups and copies that people made may remain"),
					"to erase your profile and answers, add --yes")
			}
			return t.sign(c.Context(), wish.EraseProfile{}, "each computer erases them once this is confirmed")
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "confirm that you want to erase them")
	return c
}

// printMembership prints a person's suspension, profile and progress towards membership.
func printMembership(t *terminal, m api.Member) {
	if x := m.Suspension; x != nil {
		t.printFields("suspended", t.tr("until %s", x.Until.Local().Format("2006-01-02 15:04")))
	}
	if p := m.Profile; p != nil {
		t.printFields("bio", p.Bio, "skills", p.Skills, "contact", p.Contact)
	}
	if m.Application != nil {
		t.printFields("answers", m.Application.Text)
	}
	if a := m.Admission; a != nil && a.MustAgree {
		t.printFields("agreement", t.tr("not accepted yet"))
	}
	if a := m.Admission; a != nil && a.Needed > 0 {
		t.printFields("endorsed", fmt.Sprintf("%d/%d", len(a.Endorsers), a.Needed))
	}
}
