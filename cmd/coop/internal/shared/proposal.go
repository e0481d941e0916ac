package shared

import (
	"context"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// DescribeDecision returns the ID and title of a decision, and what its confirmation is waiting for. If d is nil, it
// returns only the ID of the record act.
func DescribeDecision(t *cli.Terminal, d *api.Decision, act string) (id, title string, waits *api.Localized) {
	if d == nil {
		return t.ID(act), "", nil
	}
	return t.ID(d.ID.String()), cli.Line(d.Title), d.Waits
}

// CompleteProposals offers the IDs of proposals to the shell.
func CompleteProposals(t *cli.Terminal, ctx context.Context) (out []cobra.Completion, err error) {
	all, err := cli.CallRoute(t, ctx, decideapi.ProposalsRoute, decideapi.ProposalsRequest{})
	for _, p := range all.Proposals {
		out = append(out, cobra.CompletionWithDesc(p.ID.Short(), cli.Line(p.Title)))
	}
	return out, err
}

// VoteHint is the next step after opening a proposal.
const VoteHint = "cast your vote: coop vote ID yes|no|abstain"

// SupportHint returns the next step after opening a secret poll.
func SupportHint(t *cli.Terminal) string {
	return t.Tr("voting begins when a second member runs: coop proposal support ID")
}

// HintAfterOpening returns the next step for the new proposal m, which is usual unless it is secret. The bylaws can
// make a proposal secret without the flag.
func HintAfterOpening(t *cli.Terminal, ctx context.Context, m api.CommandResult, usual string) string {
	if t.Quiet || t.JSON {
		return usual
	}
	p, err := cli.CallRoute(t, ctx, decideapi.ProposalRoute, api.IDRequest{ID: m.ID.String()})
	if err == nil && p.Secret != nil {
		return SupportHint(t)
	}
	return usual
}
