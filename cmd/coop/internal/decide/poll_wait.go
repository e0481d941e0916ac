package decide

import (
	"context"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// closeVoting signs a teller's close, and warns if that has cut a sole teller's wait for voters short.
func closeVoting(t *cli.Terminal, ctx context.Context, id string) error {
	return t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
		// the command reports the same error
		before, _ := api.Call(ctx, c, decideapi.ProposalRoute, api.IDRequest{ID: id})
		m, err := c.Do(ctx, decide.CloseProposal{Proposal: id})
		if err != nil {
			return err
		}
		err = t.PrintSigned(m, "you confirmed that the voting period has ended",
			t.Tr("voting closes once most tellers confirm it: coop proposal show %s", id))
		if w := before.VoterWait; w != nil && !t.Quiet && !t.JSON {
			t.Note("! you closed voting early. Votes that are still on their way from %s do not count",
				cli.JoinNames(w.Missing))
		}
		return err
	})
}

// printVoterWait prints for whom a sole teller waits, or that it did not.
func printVoterWait(t *cli.Terminal, p decideapi.Proposal) {
	switch w := p.VoterWait; {
	case p.ClosedEarlyBy != nil:
		t.PrintFields("warning",
			t.Tr("%s closed voting early, while it was still waiting for some voters", cli.Line(p.ClosedEarlyBy.Name)))
	case w == nil:
	case w.Here:
		t.PrintFields("waiting", t.Tr("for %s, at most until %s", cli.JoinNames(w.Missing), t.When(w.Until)))
	default:
		t.PrintFields("waiting", t.Tr("the only teller may be waiting for %s", cli.JoinNames(w.Missing)))
	}
}
