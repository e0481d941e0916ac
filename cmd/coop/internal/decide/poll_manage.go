package decide

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

const secondHelp = `If the proposal makes changes and someone else has voted, a second member must agree with
"coop proposal second". That cannot be someone whom the proposal is about.`

// manageCmds returns the subcommands of "proposal" that manage a poll.
func manageCmds(t *cli.Terminal) []*cobra.Command {
	all := []*cobra.Command{
		cli.Declare(t, &cobra.Command{
			Use: "extend ID", Short: "Move the deadline of your proposal", Long: secondHelp,
		}, func(cmd *decide.ExtendProposal, in *cli.Inputs) {
			in.Required(&cmd.Proposal)
			in.IntVar(&cmd.Days, "days", 0, "how many days to add")
			in.StringVar(&cmd.Closes, "until", "", `when voting ends, such as "2027-01-14 18:00"`)
			in.StringVar(&cmd.Note, "note", "", "an explanation for the other members")
		}, func(ctx context.Context, cmd decide.ExtendProposal) error {
			return signOrRequest(t, ctx, cmd, cmd.Proposal, t.Tr("deadline moved"))
		}),
		cli.Declare(t, &cobra.Command{
			Use: "withdraw ID", Short: "Withdraw your proposal", Long: secondHelp,
		}, func(cmd *decide.WithdrawPoll, in *cli.Inputs) {
			in.Required(&cmd.Proposal)
			in.StringVar(&cmd.Note, "note", "", "an explanation for the other members")
		}, func(ctx context.Context, cmd decide.WithdrawPoll) error {
			return signOrRequest(t, ctx, cmd, cmd.Proposal, t.Tr("proposal withdrawn"))
		}),
		cli.SignCmd(t, &cobra.Command{
			Use: "second ID", Short: "Agree that a proposal is extended or withdrawn",
		}, func(cmd *decide.SecondChange, in *cli.Inputs) {
			in.Required(&cmd.Proposal)
			in.BoolVar(&cmd.Cancel, "cancel", false, "take back your own request instead")
		}, "request answered"),
		cli.SignCmd(t, &cobra.Command{
			Use: "add-option ID [OPTION]", Short: "Add an option or a date to your poll",
		}, func(cmd *decide.AddOption, in *cli.Inputs) {
			in.Required(&cmd.Proposal)
			in.Optional(&cmd.Text)
			in.StringVar(&cmd.Person, "candidate", "", "a member as the option")
		}, "option added"),
		cli.SignCmd(t, &cobra.Command{
			Use: "remind ID", Short: "Remind those who have not voted on your proposal",
		}, func(cmd *decide.RemindVoters, in *cli.Inputs) { in.Required(&cmd.Proposal) }, "voters reminded"),
		cli.SignCmd(t, &cobra.Command{
			Use: "retitle ID TITLE", Short: "Correct the title of your proposal or draft",
			Long: "A proposal is withdrawn and opened again with a new ID. Votes are not carried over.",
		}, func(cmd *decide.CorrectTitle, in *cli.Inputs) {
			in.Required(&cmd.Proposal, &cmd.Title)
			in.BoolVar(&cmd.Restart, "restart", false, "start again even if others have voted or the meeting is close")
		}, "title corrected"),
		meetCmd(t),
	}
	for _, c := range all {
		c.ValidArgsFunction = t.CompleteWith(shared.CompleteProposals)
	}
	return all
}

func meetCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "meet ID", Short: "Call a meeting on the date that won a poll",
	}, func(cmd *decide.MeetAsPolled, in *cli.Inputs) {
		in.Required(&cmd.Proposal)
		in.StringVar(&cmd.Time, "time", "", "when it starts, such as 18:00 (default: as in the poll)")
		in.StringVar(&cmd.Place, "place", "", "where it takes place")
		in.StringVar(&cmd.Secretary, "secretary", "", "who takes the minutes (default: someone who can come)")
	}, "meeting called")
}

// signOrRequest signs a change to a proposal, and says so if it has to wait for a second member.
func signOrRequest(t *cli.Terminal, ctx context.Context, cmd command.Command, proposal, done string) error {
	m, err := t.Do(ctx, cmd)
	if err != nil {
		return err
	}
	p, err := cli.CallRoute(t, ctx, decideapi.ProposalRoute, api.IDRequest{ID: proposal})
	if err == nil && p.Poll != nil && p.Poll.Request != nil {
		return t.PrintSigned(m, "change requested",
			t.Tr("another member must agree: coop proposal second %s", p.ID.Short()))
	}
	return t.PrintSigned(m, done)
}

// printManagement prints what the author of a poll has changed, and who cannot take part.
func printManagement(t *cli.Terminal, p decideapi.Proposal) {
	for _, c := range p.Poll.Changes {
		t.PrintFields("changed", strings.TrimSpace(c.What.Text+" "+c.Note))
	}
	if c := p.Poll.Request; c != nil {
		t.PrintFields("waiting", strings.TrimSpace(c.What.Text+" "+c.Note))
	}
	if n := p.Poll.WithoutDevice; n > 0 {
		t.PrintFields("warning", t.Tr("members without a device, who can vote only at a meeting: %d", n))
	}
}
