package main

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"coop/crdt/listing"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/words"
)

func voteCmd(t *terminal) *cobra.Command {
	var w wish.Vote
	c := &cobra.Command{
		Use: "vote ID yes|no|abstain", Short: "Vote, or change your vote", GroupID: "decide",
		Args: args(cobra.ExactArgs(2)),
		Long: `Votes on a proposal. Votes are not secret: all members can see yours permanently.
You can change your vote while the proposal is open.`,
		Example: `coop vote k3fabcde yes --reason "We need a new roof"`,
		RunE: func(c *cobra.Command, a []string) error {
			w.Proposal, w.Option = a[0], parseVoteOption(a[1])
			return t.vote(c.Context(), w)
		},
	}
	c.Flags().StringVar(&w.Reason, "reason", "", "a short explanation of your vote")
	return c
}

// parseVoteOption maps a vote typed in any supported language, or its first letter in English, to the API's value. It
// returns other input unchanged, for the node to reject.
func parseVoteOption(typed string) string {
	for said, option := range map[string]string{"Yes": "yes", "No": "no", "Abstain": "abstain"} {
		for _, l := range words.Languages() {
			own := strings.ReplaceAll(l.Sentence(said), "\u00ad", "") // drop soft hyphens
			if listing.Fold(typed) == listing.Fold(own) || strings.EqualFold(typed, option[:1]) {
				return option
			}
		}
	}
	return typed
}

func (t *terminal) vote(ctx context.Context, w wish.Vote) error {
	return t.talk(ctx, func(ctx context.Context, c *api.Client) error {
		m, err := c.Do(ctx, w)
		if err == nil {
			err = t.made(m, t.tr("vote recorded: %s", t.word(w.Option)))
		}
		if err != nil || t.quiet || t.json {
			return err
		}
		return t.reportVoteResult(ctx, c, w.Proposal)
	})
}

// reportVoteResult prints a proposal's count after the user's vote, and warns if the vote may not count.
func (t *terminal) reportVoteResult(ctx context.Context, c *api.Client, id string) error {
	p, err := api.Ask(ctx, c, api.ProposalR, api.IDQ{ID: id})
	if err != nil {
		return err
	}
	s, err := api.Ask(ctx, c, api.StatusR, api.StatusQ{})
	if err != nil {
		return err
	}
	t.note("  %s: %s", t.word(p.Status), t.describeTally(p))
	if p.Over {
		t.note("! the voting period has ended. " +
			"Your vote counts only if it reaches the tellers before they close voting")
	}
	if text := t.tellerRemovalWarning(p); text != "" {
		t.note("! %s", text)
	}
	for _, v := range p.Votes {
		if s.Me != nil && v.Member.ID == s.Me.ID && v.Late {
			t.note("! the proposal was already decided, so your vote is marked late and does not count")
		}
	}
	return nil
}
