package decide

import (
	"context"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/record"
	"coop/internal/parse"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// addPollCommands adds the commands for polls.
func addPollCommands(t *cli.Terminal, root *cobra.Command) {
	root.AddCommand(tallyCmd(t), amendmentCmd(t), proxyCmd(t), electionCmd(t), discussionCmd(t))
	cli.MustFind(root, "proposal").AddCommand(append(manageCmds(t), pollTemplateCmd(t))...)
	cli.MustFind(root, "proposal").AddCommand(secretCmds(t)...)
	cli.MustFind(root, "proposal").AddCommand(cli.ListCmd(t, decideapi.PollTypesRoute, printPollTypes, &cobra.Command{
		Use: "types", Short: "List the types of poll",
	}, nil))
	cli.MustFind(root, "export").AddCommand(exportBallotsCmd(t), exportBeleniosCmd(t))
}

// pollFlags holds the flags of "proposal open" that describe options.
type pollFlags struct{ options, candidates, effects []string }

func (f *pollFlags) add(fs *pflag.FlagSet, cmd *decide.OpenProposal) {
	fs.StringVar(&cmd.Type, "type", "", `the type of poll; see "coop proposal types" (default: yes, no or abstain)`)
	fs.StringArrayVar(&f.options, "option", nil, `an option, or a time such as "2027-01-14 18:00-20:00" (repeatable)`)
	fs.StringArrayVar(&f.candidates, "candidate", nil, "a member as an option (repeatable)")
	fs.StringArrayVar(&f.effects, "option-effect", nil, "N=EFFECT: a change to make if option N wins (repeatable)")
	fs.IntVar(&cmd.Seats, "seats", 0, "how many options or people win (default: 1; for a board, all its seats)")
	fs.IntVar(&cmd.Top, "top", 0, "the most options to approve, the highest score, or the number of dots")
	fs.StringVar(&cmd.Meeting, "meeting", "", "the ID of the meeting that the poll belongs to")
	fs.StringVar(&cmd.Closes, "until", "", `when voting ends, such as "2027-01-14 18:00"`)
	fs.StringArrayVar(&cmd.Stay, "stay", nil, "a holder of the role whose seat is not up for election (repeatable)")
	fs.BoolVar(&cmd.Secret, "secret", false, secretFlagHelp)
	fs.StringVar(&cmd.Template, "template", "", "the name of a template that fills in what you leave out")
}

// pollOptions returns the options that the flags describe.
func (f *pollFlags) pollOptions() (all []decide.PollOption, err error) {
	for _, text := range f.options {
		all = append(all, decide.PollOption{Text: text})
	}
	for _, name := range f.candidates {
		all = append(all, decide.PollOption{Person: name})
	}
	for _, typed := range f.effects {
		number, effect, _ := strings.Cut(typed, "=")
		n, ok := parse.Int[int](number)
		if !ok || n < 1 || n > len(all) {
			return nil, cli.UsageError("--option-effect must start with the number of an option and =, not %q", typed)
		}
		all[n-1].Effects = append(all[n-1].Effects, effect)
	}
	return all, nil
}

// warnOfPastOptions points out the times of a poll that are over, which usually have a mistyped year.
func warnOfPastOptions(t *cli.Terminal, ctx context.Context, poll record.ID) error {
	if t.Quiet || t.JSON {
		return nil
	}
	p, err := cli.CallRoute(t, ctx, decideapi.ProposalRoute, api.IDRequest{ID: poll.String()})
	if err != nil {
		return err
	}
	for _, o := range p.Poll.Options {
		if o.Past {
			t.Note("! %s is in the past", cli.Line(o.Label))
		}
	}
	return nil
}

func printPollTypes(t *cli.Terminal, out decideapi.PollTypesResponse) {
	var rows [][]string
	for _, p := range out.Types {
		rows = append(rows, []string{p.Type, p.Name.Text, p.Name.Hint})
	}
	t.PrintTable([]string{"TYPE", "NAME", "USE"}, rows)
}

func exportBallotsCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "ballots ID FILE", Short: "Export a ranked poll or an election as a BLT file",
		Aliases: []string{"blt"}, Args: cli.Args(cobra.ExactArgs(2)),
		Long: `Exports the ballots that count, without the voters' names. Recount the file with
"coop tally" or another program that reads BLT files.

` + cli.NewFileHelp,
		RunE: func(c *cobra.Command, a []string) error {
			file, err := cli.CallRoute(t, c.Context(), decideapi.BallotFileRoute, api.IDRequest{ID: a[0]})
			if err != nil {
				return err
			}
			return t.Export(a[1], []byte(file.BLT))
		},
	}
}
