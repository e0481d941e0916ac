package decide

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// The commands in this file take a step that cannot be undone, so they first show what it would do.

// finalStep asks before such a step. It asks only on a terminal, so that scripts need no flag.
type finalStep struct {
	*cli.Terminal
	yes bool
}

func (f *finalStep) asks() bool { return !f.yes && !f.JSON && !f.Quiet && f.TTY && f.CanPrompt() }

func (f *finalStep) confirm(question string) error {
	if !f.asks() {
		return nil
	}
	return f.Confirm(question, "", false)
}

// previewItem prints an item and its votes so far. If it cannot be read, signing gives the reason.
func (f *finalStep) previewItem(ctx context.Context, id string) (p decideapi.Proposal, ok bool) {
	p, err := cli.CallRoute(f.Terminal, ctx, decideapi.ProposalRoute, api.IDRequest{ID: id})
	if err != nil || p.Item == nil || p.Item.Stage != "waiting" {
		return p, false
	}
	f.Note("  %s: %s", DisplayTitle(p), describeTally(f.Terminal, p))
	if len(p.Silent) > 0 {
		f.Note("  not voted: %s", cli.JoinNames(p.Silent))
	}
	return p, true
}

// previewLapses prints the items that lapse when a meeting ends, and reports whether there are any.
func (f *finalStep) previewLapses(m decideapi.Meeting) (any bool) {
	for _, p := range m.Polls {
		if p.Item != nil && p.Item.Lapses {
			f.Note("! %q is not concluded and would lapse: %s", DisplayTitle(p), describeTally(f.Terminal, p))
			any = true
		}
	}
	return any
}

func meetingConcludeCmd(t *cli.Terminal) *cobra.Command {
	f := finalStep{Terminal: t}
	var votes, notes []string
	var onPaper bool
	var casting string
	return cli.Declare(t, &cobra.Command{
		Use: "conclude PROPOSAL [WHO=CHOICE]...", Short: "End a vote in the app, as the chair or secretary",
		Long: "The vote ends when both the chair and the secretary have done this.",
		Example: `coop meeting conclude 5k2mq7xa
coop meeting conclude 5k2mq7xa Ana=yes Bo=yes Cy=no --note "Cy=It costs too much"`,
	}, func(cmd *decide.ConcludeItem, in *cli.Inputs) {
		in.Required(&cmd.Proposal)
		in.Remaining(&votes, 0)
		in.StringArrayVar(&notes, "note", nil, "a board member's reason for their vote, as WHO=TEXT")
		in.StringVar(&casting, "casting-vote", "", "the chair's vote on a tied motion: yes or no")
		in.BoolVar(&onPaper, "paper", false, "a board voted in secret; give the totals as CHOICE=N")
		cli.YesFlag(in.Cmd, &f.yes)
	}, func(ctx context.Context, cmd decide.ConcludeItem) (err error) {
		cmd.Room = new(decide.BoardVotes)
		if onPaper {
			cmd.Room.Papers = votes
		} else if cmd.Room.Votes, err = readDirectorVotes(votes, notes); err != nil {
			return err
		}
		cmd.Room.CastingVote = casting
		if p, ok := f.previewItem(ctx, cmd.Proposal); ok {
			previewConclusion(t, p.Item, votes)
			if len(votes) == 0 && p.Item.VotesRecord != nil {
				cmd.Room.Confirm = p.Item.VotesRecord.String()
			}
			if err := f.confirm(cli.Msg("End this vote?")); err != nil {
				return err
			}
		}
		return t.Sign(ctx, cmd, "request signed")
	})
}

func previewConclusion(t *cli.Terminal, item *decideapi.AgendaItem, votes []string) {
	if len(votes) == 0 {
		for _, v := range item.VotesWaiting {
			if v.Director != nil {
				v.Text = v.Director.Name + "=" + v.Text
			}
			votes = append(votes, v.Text)
		}
	}
	if len(votes) > 0 {
		t.Note("  in the room: %s", t.List(votes))
	} else if item.IfEnded != nil {
		t.Note("  if it ends now: %s", item.IfEnded.Text)
	}
	if item.CastingWaiting != "" {
		t.Note("  %s: %s", t.Tr("casting vote"), item.CastingWaiting)
	}
	printItemWarnings(t, item)
	if item.Unfixed {
		t.Note("! absent members can still vote until the tellers confirm this")
		t.Note("  to fix the result now, two scrutineers run `coop meeting count --from-app`")
	}
	if len(item.WithoutDevice) > 0 {
		t.Note("! present without a device: %s. To include them, count hands or papers with `coop meeting count`",
			cli.JoinNames(item.WithoutDevice))
	}
}

func readDirectorVotes(votes, notes []string) (all []decide.DirectorVote, err error) {
	for _, typed := range votes {
		who, choice, ok := strings.Cut(typed, "=")
		if !ok {
			return nil, cli.UsageError("write a board member's vote as WHO=CHOICE, such as Ana=yes")
		}
		all = append(all, decide.DirectorVote{Director: who, Choices: []string{choice}})
	}
	for _, typed := range notes {
		who, why, _ := strings.Cut(typed, "=")
		i := slices.IndexFunc(all, func(v decide.DirectorVote) bool { return strings.EqualFold(v.Director, who) })
		if i < 0 {
			return nil, cli.UsageError("--note takes WHO=TEXT for someone whose vote you have given")
		}
		all[i].Reason = why
	}
	return all, nil
}

func meetingPostponeCmd(t *cli.Terminal) *cobra.Command {
	f := finalStep{Terminal: t}
	return cli.Declare(t, &cobra.Command{
		Use: "postpone PROPOSAL", Short: "Take a proposal off the agenda, or to another meeting",
	}, func(cmd *decide.PostponeItem, in *cli.Inputs) {
		in.Required(&cmd.Proposal)
		in.StringVar(&cmd.Meeting, "meeting", "", "the meeting that takes it up")
		cli.YesFlag(in.Cmd, &f.yes)
	}, func(ctx context.Context, cmd decide.PostponeItem) error {
		if _, ok := f.previewItem(ctx, cmd.Proposal); ok {
			if err := f.confirm(cli.Msg("Postpone it and discard its votes?")); err != nil {
				return err
			}
		}
		return t.Sign(ctx, cmd, "proposal postponed")
	})
}

func meetingCancelCmd(t *cli.Terminal) *cobra.Command {
	f := finalStep{Terminal: t}
	return cli.Declare(t, &cobra.Command{
		Use: "cancel ID", Short: "Cancel a meeting that you called",
	}, func(cmd *decide.CancelMeeting, in *cli.Inputs) {
		in.Required(&cmd.Meeting)
		cli.YesFlag(in.Cmd, &f.yes)
	}, func(ctx context.Context, cmd decide.CancelMeeting) error {
		m, err := cli.CallRoute(t, ctx, decideapi.MeetingRoute, api.IDRequest{ID: cmd.Meeting})
		if err == nil && f.previewLapses(m) {
			if err := f.confirm(cli.Msg("Cancel the meeting?")); err != nil {
				return err
			}
		}
		return t.Sign(ctx, cmd, "meeting cancelled")
	})
}

// confirmMinutes shows what has changed since an earlier signature, and what final minutes would leave out. If the
// meeting cannot be read, signing gives the reason.
func (f *finalStep) confirmMinutes(ctx context.Context, id string) error {
	m, err := cli.CallRoute(f.Terminal, ctx, decideapi.MeetingRoute, api.IDRequest{ID: id})
	if err != nil {
		return nil
	}
	changed := noteChangesSinceSigning(f.Terminal, m)
	lapses := f.asks() && f.previewLapses(m) // otherwise the node's warnings say so
	if warnOfWaitingCounts(f.Terminal, m) {
		return f.confirm(cli.Msg("Final minutes leave out that count. Sign anyway?"))
	} else if lapses || changed {
		return f.confirm(cli.Msg("Sign anyway?"))
	}
	return nil
}
