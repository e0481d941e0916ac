package decide

import (
	"context"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/format/charset"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// maxPapersBytes bounds a BLT file with a meeting's ballot papers.
const maxPapersBytes = 256 << 10

// addRoomCommands adds the commands for votes at meetings.
func addRoomCommands(t *cli.Terminal, root *cobra.Command) {
	cli.MustFind(root, "meeting").AddCommand(
		meetingMoveCmd(t), meetingAmendCmd(t), meetingNominateCmd(t), meetingProxyVoteCmd(t), meetingRollCmd(t),
		meetingCountCmd(t), meetingPostponeCmd(t),
		cli.QueryCmd(t, decideapi.MeetingNoticeRoute, printNotice, &cobra.Command{
			Use: "notice ID", Short: "Print the notice of a meeting",
		}, cli.BindID),
		meetingConcludeCmd(t),
		cli.SignCmd(t, &cobra.Command{
			Use: "reorder PROPOSAL [NEXT]", Short: "Move a proposal before another on the agenda, or to its end",
		}, func(cmd *decide.ReorderItem, in *cli.Inputs) {
			in.Required(&cmd.Proposal)
			in.Optional(&cmd.Before)
		}, "agenda updated"),
		cli.SignCmd(t, &cobra.Command{
			Use: "witness PROPOSAL", Short: "Confirm a disputed count, or your board's decision",
			Long: "Confirming your board's decision is final: it is your signature, and you cannot take it back.",
		}, func(cmd *decide.WitnessCount, in *cli.Inputs) { in.Required(&cmd.Proposal) }, "count signed"),
		cli.SignCmd(t, &cobra.Command{
			Use: "demand PROPOSAL", Short: "Demand that a vote in the room is repeated in the app",
		}, func(cmd *decide.DemandVote, in *cli.Inputs) { in.Required(&cmd.Proposal) }, "request signed"),
	)
}

func meetingMoveCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "edit ID", SuggestFor: []string{"move"}, Short: "Change the time, place or agenda of a meeting",
	}, func(cmd *decide.MoveMeeting, in *cli.Inputs) {
		in.Required(&cmd.Meeting)
		in.StringVar(&cmd.Start, "from", "", "its date and start time")
		in.StringVar(&cmd.End, "until", "", "the time at which it ends")
		in.StringVar(&cmd.Title, "title", "", "the name of the meeting")
		in.Func("place", "its place or video link", func(place string) error { cmd.Place = &place; return nil })
		in.StringVar(&cmd.Agenda, "agenda", "", "its agenda, or - to read standard input")
		in.OrStdin(&cmd.Agenda)
	}, "notice sent")
}

func meetingAmendCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "amend PROPOSAL", Short: "Record an amendment from the floor",
	}, func(cmd *decide.AmendItem, in *cli.Inputs) {
		in.Required(&cmd.Proposal)
		in.StringVar(&cmd.Title, "title", "", "the motion's new title")
		in.StringVar(&cmd.Text, "text", "", "its complete new text, or - to read standard input")
		in.StringArrayVar(&cmd.Amounts, "amount", nil, "a lower amount; repeat it for each amount in the motion")
		in.OrStdin(&cmd.Text)
	}, "motion amended")
}

func meetingNominateCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "nominate PROPOSAL [WHO]", Short: "Add a candidate to a meeting's election",
	}, func(cmd *decide.NominateCandidate, in *cli.Inputs) {
		in.Required(&cmd.Proposal)
		in.Optional(&cmd.Person)
		in.BoolVar(&cmd.Withdraw, "withdraw", false, "withdraw the candidate")
	}, "candidates updated")
}

func meetingProxyVoteCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "vote-for PROPOSAL WHO CHOICE...", Short: "Vote separately for someone whose proxy you hold",
	}, func(cmd *decide.VoteByProxy, in *cli.Inputs) {
		in.Required(&cmd.Proposal, &cmd.Grantor)
		in.Remaining(&cmd.Choices, 1)
		in.StringVar(&cmd.Reason, "note", "", "their reason, which all members can read")
	}, func(ctx context.Context, cmd decide.VoteByProxy) error { return castProxyVote(t, ctx, cmd) })
}

func meetingRollCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "roll ID", Short: "Sign the attendance list, as a scrutineer",
		Long: "It counts when a second scrutineer has signed the same.",
	}, func(cmd *decide.SignAttendance, in *cli.Inputs) {
		in.Required(&cmd.Meeting)
		in.StringArrayVar(&cmd.Present, "present", nil, "someone who was present; repeat it to give the whole list")
		in.StringArrayVar(&cmd.Proxies, "proxy", nil, "a written proxy, as MEMBER=HOLDER")
		in.StringVar(&cmd.Confirm, "confirm", "", "sign what another scrutineer entered under this ID")
	}, "attendance recorded")
}

func meetingCountCmd(t *cli.Terminal) *cobra.Command {
	var path, encoding string
	c := cli.Declare(t, &cobra.Command{
		Use: "count PROPOSAL [CHOICE=N]...", Short: "Sign the votes cast in the room, as a scrutineer",
		Long:    "It counts when a second scrutineer has signed the same.",
		Example: "coop meeting count 5k2mq7xa yes=41 no=6 abstain=3",
	}, func(cmd *decide.SignCount, in *cli.Inputs) {
		in.Required(&cmd.Proposal)
		in.Remaining(&cmd.Totals, 0)
		in.BoolVar(&cmd.OnPaper, "paper", false, "the vote was on paper, not by a show of hands")
		in.BoolVar(&cmd.FromApp, "from-app", false, "add the votes from the app; count only the hands of the others")
		in.BoolVar(&cmd.Remove, "remove", false, "remove the result, for example one for the wrong proposal")
		in.Uint32Var(&cmd.Voters, "voters", 0, "how many people voted, if each could choose several options")
		in.Uint32Var(&cmd.None, "none", 0, "the votes for none of the candidates")
		in.Uint32Var(&cmd.Blank, "blank", 0, "the number of blank papers")
		in.Uint32Var(&cmd.Spoiled, "spoiled", 0, "the number of spoiled papers")
		in.StringVar(&path, "blt", "", "a BLT file with the ranked papers")
		in.StringArrayVar(&cmd.RunOff, "run-off", nil, "the votes for a tied option in a second round, as OPTION=N")
		in.BoolVar(&cmd.Majority, "majority", false, "require an absolute majority, or else a --run-off")
		in.StringVar(&cmd.CastingVote, "casting-vote", "", "the chair's vote on a tied motion: yes or no")
		in.Uint32Var(&cmd.Lot, "lot", 0, "a number drawn in the room, to break ties")
		in.StringVar(&cmd.Confirm, "confirm", "", "sign what another scrutineer entered under this ID")
	}, func(ctx context.Context, cmd decide.SignCount) error {
		if path != "" {
			file, err := t.ReadInput(path, maxPapersBytes)
			if len(file) > maxPapersBytes {
				return cli.UsageError("this file is too large for the papers of one meeting")
			} else if err == nil {
				cmd.BLT, err = charset.Text(file, encoding)
			}
			if err != nil {
				return err
			}
		}
		if err := t.Sign(ctx, cmd, "count signed"); err != nil {
			return err
		}
		if p, err := cli.CallRoute(t, ctx, decideapi.ProposalRoute, api.IDRequest{ID: cmd.Proposal}); err == nil &&
			!t.JSON && !t.Quiet {
			noteDeclared(t, p.Item)
		}
		return nil
	})
	cli.EncodingFlag(c, &encoding)
	return c
}
