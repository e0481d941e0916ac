package people

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/people"
	"coop/ui/api/peopleapi"
)

// addJoiningCommands adds the commands for agreements, admission and profiles.
func addJoiningCommands(t *cli.Terminal, root *cobra.Command) {
	agreement := &cobra.Command{Use: "agreement", Short: "Read and accept the membership agreement"}
	agreement.AddCommand(
		cli.QueryCmd(t, peopleapi.JoiningRoute, printJoining, &cobra.Command{
			Use: "show", Short: "Show the membership agreement and the questions for guests",
		}, nil),
		cli.SignCmd(t, &cobra.Command{Use: "accept ID", Short: "Accept the membership agreement"},
			func(cmd *people.AcceptAgreement, in *cli.Inputs) { in.Required(&cmd.Agreement) }, "agreement accepted"),
	)
	profile := &cobra.Command{Use: "profile", Short: "Share your skills and contact details"}
	profile.AddCommand(
		profileSetCmd(t),
		cli.ListCmd(t, peopleapi.ProfilesRoute, printProfiles, &cobra.Command{
			Use: "list [WORD...]", Short: "List profiles, or search them by name or skill",
		}, func(q *peopleapi.ProfilesRequest, in *cli.Inputs) { in.Words(&q.Search, 0) }),
		profileEraseCmd(t),
		cli.SignCmd(t, &cobra.Command{Use: "forget NAME", Short: "Erase a former member's profile at their request"},
			func(cmd *people.ForgetProfile, in *cli.Inputs) { in.Required(&cmd.Who) }, "request saved"),
	)
	root.AddCommand(agreement, profile)
	cli.MustFind(root, "member").AddCommand(
		memberApplyCmd(t),
		cli.SignCmd(t, &cobra.Command{Use: "endorse NAME", Short: "Support a guest's membership"},
			func(cmd *people.Endorse, in *cli.Inputs) { in.Required(&cmd.Who) }, "endorsement saved"),
	)
}

func printJoining(t *cli.Terminal, out peopleapi.JoiningResponse) {
	printAgreement(t, out.Agreement)
	if out.Questions != "" && !t.Quiet {
		t.PrintLines("\n" + t.Tr("Questions for guests:") + "\n" + out.Questions)
	}
}

func printAgreement(t *cli.Terminal, a *peopleapi.Agreement) {
	switch {
	case a == nil:
		t.Note("this co-op has no membership agreement")
	case t.Quiet:
		fmt.Fprintln(t.Out, a.ID)
	case a.Unread != nil:
		t.PrintLines(a.Title + "\n\n" + a.Unread.Text)
	case a.Accepted:
		t.PrintLines(a.Title + "\n\n" + a.Text)
		t.Note("you have accepted this agreement")
	default:
		t.PrintLines(a.Title + "\n\n" + a.Text)
		t.Note("to accept it, run: coop agreement accept %s", a.ID.Short())
	}
}

func memberApplyCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "apply TEXT", Short: "Answer the questions for guests (- reads standard input)",
	}, func(cmd *people.AnswerQuestions, in *cli.Inputs) {
		in.Required(&cmd.Text)
		in.OrStdin(&cmd.Text)
	}, "answers saved")
}

func profileSetCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "edit", SuggestFor: []string{"set"}, Short: "Change your profile, which everyone in the co-op can read",
		Example: `coop profile edit --skills "Bike repair, Spanish" --contact "Flat 3"`,
	}, func(cmd *people.SaveProfile, in *cli.Inputs) {
		cli.FlagOrNil(in, in.String, &cmd.Bio, "bio", "a few words about you")
		cli.FlagOrNil(in, in.String, &cmd.Skills, "skills", "what you can help with")
		cli.FlagOrNil(in, in.String, &cmd.Contact, "contact", "how people can reach you")
	}, func(ctx context.Context, cmd people.SaveProfile) error {
		if cmd == (people.SaveProfile{}) {
			return cli.UsageError("give --bio, --skills or --contact")
		}
		return t.Sign(ctx, cmd, "profile saved")
	})
}

func printProfiles(t *cli.Terminal, out peopleapi.ProfilesResponse) {
	var rows [][]string
	for _, p := range out.Profiles {
		rows = append(rows,
			[]string{t.ID(p.Who.ID.String()), cli.Line(p.Who.Name), cli.Line(p.Skills), cli.Line(p.Contact)})
	}
	t.PrintTable([]string{"ID", "NAME", "SKILLS", "CONTACT"}, rows)
}

func profileEraseCmd(t *cli.Terminal) *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "erase --yes", Short: "Erase your profile and your answers to the questions for guests",
		Args: cli.Args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !yes {
				return cli.WithHint(
					cli.UsageError("erasing is permanent, but backups and copies that people made may remain"),
					"to erase your profile and answers, add --yes")
			}
			return t.Sign(c.Context(), people.EraseProfile{}, "each computer erases them once this is confirmed")
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "confirm that you want to erase them")
	return c
}

// printMembership prints a person's suspension, profile and progress towards membership.
func printMembership(t *cli.Terminal, m peopleapi.Member) {
	if x := m.Suspension; x != nil {
		t.PrintFields("suspended", t.Tr("until %s", x.Until.Local().Format("2006-01-02 15:04")))
	}
	if p := m.Profile; p != nil {
		t.PrintFields("bio", p.Bio, "skills", p.Skills, "contact", p.Contact)
	}
	if m.Application != nil {
		t.PrintFields("answers", m.Application.Text)
		t.Warn(m.Application.Unreadable)
	}
	if a := m.Admission; a != nil && a.MustAgree {
		t.PrintFields("agreement", t.Tr("not accepted yet"))
	}
	if a := m.Admission; a != nil && a.Needed > 0 {
		t.PrintFields("endorsed", fmt.Sprintf("%d/%d", len(a.Endorsers), a.Needed))
	}
}
