package main

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

const (
	secretFlagHelp = "hold a secret ballot"

	maxBallotInput = 64 << 10 // bytes
)

const secretVoteHelp = `In a secret ballot, give - as the choice, to keep your vote out of the shell's history.
Coop then asks for it or reads standard input. Separate choices with commas or line breaks.`

func secretCmds(t *terminal) []*cobra.Command {
	return []*cobra.Command{
		signCmd(t, &cobra.Command{
			Use: "support ID", Short: "Support a secret ballot, so that voting can begin",
			ValidArgsFunction: t.completeWith(completeProposals),
		}, func(w *wish.SupportProposal, in *inputs) { in.arg(&w.Proposal) }, "support recorded"),
		queryCmd(t, api.TrusteesR, printTrustees, &cobra.Command{
			Use: "trustees", Short: "Show who holds the keys for secret ballots",
		}, nil),
	}
}

func printTrustees(t *terminal, out api.TrusteesA) {
	for _, seat := range out.Trustees {
		t.printFields("trustee", seat.Member.Name+" ("+seat.Device+")")
	}
	t.printFields("keys", strconv.Itoa(out.ReadyKeys), "awaited", joinNames(out.Awaited),
		"faulty", joinNames(out.Blamed), "warning", formatMessage(out.Warning))
	if len(out.Trustees) == 0 || out.Warning != nil && len(out.Awaited) == 0 {
		t.printFields("next", "coop proposal open --title T --effect trustees:NAME,NAME,NAME")
	}
}

func supportHint(t *terminal) string {
	return t.tr("voting begins when a second member runs: coop proposal support ID")
}

// hintAfterOpening returns the next step for the new proposal m, which is usual unless it is secret. The bylaws can
// make a proposal secret without the flag.
func hintAfterOpening(t *terminal, ctx context.Context, m api.Made, usual string) string {
	if t.quiet || t.json {
		return usual
	}
	if p, err := callRoute(t, ctx, api.ProposalR, api.IDQ{ID: m.ID.String()}); err == nil && p.Secret != nil {
		return supportHint(t)
	}
	return usual
}

// readChoices returns the choices of a ballot. If they are "-" and no option has that name, it reads them from
// standard input.
func readChoices(t *terminal, ctx context.Context, poll string, typed []string) (choices []string, err error) {
	if !slices.Equal(typed, []string{"-"}) {
		return typed, nil
	}
	p, err := callRoute(t, ctx, api.ProposalR, api.IDQ{ID: poll})
	if err != nil || slices.ContainsFunc(p.Result.Options, func(o api.OptionTotal) bool { return o.Name == "-" }) {
		return typed, err
	}
	input, err := readBallotInput(t, p)
	if err != nil {
		return nil, err
	}
	for row := range strings.Lines(input) {
		if row = strings.TrimSpace(row); row != "" {
			choices = append(choices, row)
		}
	}
	if choices == nil || len(input) > maxBallotInput {
		return nil, usage("the vote on standard input is empty or too long")
	}
	return choices, nil
}

func readBallotInput(t *terminal, p api.Proposal) (string, error) {
	if !t.canPrompt() {
		input, err := t.readInput("-", maxBallotInput)
		return string(input), err
	}
	for _, o := range p.Result.Options {
		if o.Number > 0 {
			t.note("  #%d %s", o.Number, line(o.Label))
		}
	}
	t.note("  %s", strings.Replace(ballotSyntax(p.Type), "…", ",…", 1))
	return t.readSecret("Your vote (not shown): ")
}

// reportSecretBallot prints the tracking code of the ballot m. The choices that were typed as arguments stay unsaid.
func reportSecretBallot(t *terminal, m api.Made, p api.Proposal, typed []string) error {
	if err := t.printSigned(m, "secret vote recorded"); err != nil || t.quiet || t.json {
		return err
	}
	for _, b := range p.Secret.Ballots {
		if b.Record != nil && *b.Record == m.ID {
			t.note("  %s", line(describeSecretBallot(t, b)))
		}
	}
	if typed[0] != "-" {
		t.note("! your shell's history may now show this vote. Next time, give - as the choice")
	}
	return nil
}

func describeSecretBallot(t *terminal, b api.SecretBallot) string {
	return t.tr("tracking code %s for %s, cast by %s (%s).", b.Code, b.Voter.Name, b.Device.Member.Name,
		b.Device.Device) + " " + b.Sentence.Text
}

func castProxyVote(t *terminal, ctx context.Context, w wish.VoteByProxy) (err error) {
	typed := w.Choices
	if w.Choices, err = readChoices(t, ctx, w.Proposal, typed); err != nil {
		return err
	}
	m, err := t.do(ctx, w)
	if err != nil {
		return err
	}
	if p, _ := callRoute(t, ctx, api.ProposalR, api.IDQ{ID: w.Proposal}); p.Secret != nil {
		return reportSecretBallot(t, m, p, typed)
	}
	return t.printSigned(m, "proxy vote recorded")
}

// printSecrecy prints the progress of a secret poll, and the user's tracking codes.
func printSecrecy(t *terminal, p api.Proposal) {
	t.printFields("secret", p.Secret.Progress.Text, "warning", formatMessage(p.Secret.Warning))
	if p.Secret.MaySupport {
		t.printFields("next", "coop proposal support "+p.ID.Short())
	}
	for _, b := range p.Secret.Ballots {
		if b.Record != nil {
			t.printFields("vote", describeSecretBallot(t, b))
		}
	}
}

// scoreCounts says how often an option of a secret score poll got each score.
func scoreCounts(t *terminal, p api.Proposal, o api.OptionTotal) (notes []string) {
	if p.Secret == nil || p.Secret.Scores == nil {
		return nil
	}
	for score, n := range p.Secret.Scores[o.Number-1] {
		if n > 0 {
			notes = append(notes, t.tr("score %d: %d", score, n))
		}
	}
	return notes
}

var secretTasks = taskFormats{
	desk.TaskSecretKeys: {command: func(api.Status, api.Task) string { return "coop proposal trustees" }},
	desk.TaskSupport: {command: func(_ api.Status, task api.Task) string {
		return "coop proposal support " + task.Proposal.ID.Short()
	}},
	desk.TaskSecretProxy: {command: func(_ api.Status, task api.Task) string {
		return fmt.Sprintf("coop meeting vote-for %s %s -", task.Proposal.ID.Short(), task.People[0].ID.Short())
	}},
}
