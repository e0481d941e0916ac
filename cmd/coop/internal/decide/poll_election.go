package decide

import (
	"cmp"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/rules/tally"
	"coop/node/service/decide"
	"coop/ui/api/decideapi"
)

func electionCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "election", Short: "Elect people to a role",
		Long: `An election has two steps. First members stand as candidates, then everyone votes among them.
You can name a role of your own, such as board. A role with powers, such as treasurer, needs a
mandate first: coop proposal open --title T --effect mandate:treasurer,1,elect,NAME`,
	}
	c.AddCommand(
		electionNominationsCmd(t), electionOpenCmd(t),
		cli.ListCmd(t, decideapi.RolesRoute, printRoles, &cobra.Command{
			Use: "list", Short: "List roles with their holders and terms", Aliases: []string{"ls"},
		}, nil),
	)
	return c
}

// addElectionFlags adds the flags that both steps of an election have.
func addElectionFlags(c *cobra.Command, cmd *decide.OpenProposal) {
	c.Flags().StringVar(&cmd.Title, "title", "", "a short title")
	c.Flags().StringVar(&cmd.Text, "text", "", "the text, in Markdown (- reads standard input)")
	c.Flags().IntVar(&cmd.Days, "days", 0, "how many days voting stays open (default: set by the bylaws)")
	c.Flags().StringVar(&cmd.Meeting, "meeting", "", "the ID of the meeting that the poll belongs to")
}

func electionNominationsCmd(t *cli.Terminal) *cobra.Command {
	cmd := decide.OpenProposal{Type: string(tally.TypeOptIn)}
	c := &cobra.Command{
		Use: "nominations ROLE", Short: "Ask members to stand as candidates", Args: cli.Args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) (err error) {
			if cmd.Text, err = t.ReadText(cmd.Text); err != nil {
				return err
			}
			cmd.Role, cmd.Title = a[0], cmp.Or(cmd.Title, t.Tr("Nominations: %s", t.Word(a[0])))
			return t.Sign(c.Context(), cmd, "nominations opened", "to stand as a candidate: coop vote ID yes")
		},
	}
	addElectionFlags(c, &cmd)
	return c
}

func electionOpenCmd(t *cli.Terminal) *cobra.Command {
	var cmd decide.OpenProposal
	var everyone bool
	c := &cobra.Command{
		Use: "open ROLE", Short: "Start the election among the candidates", Args: cli.Args(cobra.ExactArgs(1)),
		Example: "coop election open board --seats 5 --until 2028-06-30",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if cmd.Text, err = t.ReadText(cmd.Text); err != nil {
				return err
			}
			if everyone {
				cmd.Type, cmd.Top = cmp.Or(cmd.Type, string(tally.TypeDraw)), 1
			}
			if everyone && cmd.Type != string(tally.TypeDraw) {
				return cli.UsageError("--everyone needs --type draw")
			}
			cmd.Role, cmd.Title = a[0], cmp.Or(cmd.Title, t.Tr("Election: %s", t.Word(a[0])))
			return t.Sign(c.Context(), cmd, "election opened", "coop proposal show ID")
		},
	}
	addElectionFlags(c, &cmd)
	fs := c.Flags()
	fs.StringVar(&cmd.Type, "type", "", "elect (the default), approve, or draw, which needs no nominations")
	fs.IntVar(&cmd.Seats, "seats", 0, "how many options or people win (default: 1; for a board, all its seats)")
	fs.StringVar(&cmd.Until, "until", "", "the last day of the term, as YYYY-MM-DD")
	fs.StringVar(&cmd.Follows, "nominations", "", "the ID of the nominations (default: the latest)")
	fs.StringArrayVar(&cmd.Stay, "stay", nil, "a holder of the role whose seat is not up for election (repeatable)")
	fs.BoolVar(&cmd.Secret, "secret", false, secretFlagHelp)
	fs.BoolVar(&everyone, "everyone", false, "draw among all members who do not opt out")
	return c
}

func printRoles(t *cli.Terminal, out decideapi.RolesResponse) {
	var rows [][]string
	for _, r := range out.Roles {
		rows = append(rows, []string{
			t.Cell(r.Name), cli.JoinNames(r.Holders), t.OptionalTime(r.Until), cli.Line(describeElection(t, r)),
		})
	}
	t.PrintTable([]string{"ROLE", "HOLDERS", "UNTIL", "STATUS"}, rows)
}

// describeElection says how far the next election to a role has come.
func describeElection(t *cli.Terminal, r decideapi.Role) string {
	switch {
	case r.Open != nil:
		return describeLink(t, r.Open)
	case r.Nominations != nil:
		return t.Tr("candidates: %s", cli.JoinNames(r.Nominees))
	case r.Mandate != nil:
		return t.Tr("%s can start an election", r.Mandate.Convener.Name)
	case r.Expired:
		return t.Tr("term has ended")
	}
	return ""
}
