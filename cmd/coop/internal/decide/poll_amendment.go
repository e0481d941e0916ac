package decide

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/decide"
	"coop/ui/api/decideapi"
)

func amendmentCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "amendment", Short: "Propose and answer changes to a proposal's text"}
	c.AddCommand(
		amendmentProposeCmd(t),
		cli.QueryCmd(t, decideapi.AmendmentRoute, printAmendment, &cobra.Command{
			Use: "show ID", Short: "Show what an amendment would change",
		}, cli.BindID),
		amendmentAcceptCmd(t), amendmentRefuseCmd(t), amendmentPromoteCmd(t),
	)
	return c
}

func amendmentProposeCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "propose PROPOSAL --text T", Short: "Propose another text for an open proposal",
	}, func(cmd *decide.ProposeAmendment, in *cli.Inputs) {
		in.Required(&cmd.Proposal)
		in.StringVar(&cmd.Text, "text", "", "the complete new text (- reads standard input)")
		in.StringVar(&cmd.Reason, "note", "", "why the text should change")
		in.OrStdin(&cmd.Text)
	}, "amendment proposed", "coop amendment show ID")
}

func printAmendment(t *cli.Terminal, a decideapi.Amendment) {
	fmt.Fprintln(t.Out, cli.Line(t.Tr("Amendment to %s", describeLink(t, &a.Proposal))))
	t.PrintFields("status", amendmentStatus(t, a), "by", a.Author.Name, "reason", a.Reason, "answer", a.Note,
		"seconded", cli.JoinNames(a.Seconded), "id", a.ID.String())
	var marked strings.Builder
	for _, part := range a.Changes {
		format := map[string]string{"same": "%s", "removed": "[-%s-]", "added": "{+%s+}"}[part.Kind]
		fmt.Fprintf(&marked, format, part.Text)
	}
	t.PrintText(marked.String())
	if a.MayRule {
		t.Note("  next: coop amendment accept %[1]s, or coop amendment decline %[1]s", a.ID.Short())
	}
}

func amendmentStatus(t *cli.Terminal, a decideapi.Amendment) string {
	switch a.AtMeeting {
	case "waiting":
		return t.Tr("waiting for the meeting")
	case "carried":
		return t.Tr("carried at the meeting")
	case "defeated":
		return t.Tr("not carried at the meeting")
	}
	switch decide.AmendmentStatus(a.Status) {
	case decide.AmendmentAccepted:
		return t.Tr("accepted as revision %d", a.Base+1)
	case decide.AmendmentRefused:
		return t.Tr("refused by the author")
	case decide.AmendmentOutdated:
		return t.Tr("can no longer be accepted")
	}
	return t.Tr("waiting for an answer")
}

func amendmentAcceptCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "accept ID", Short: "Accept an amendment to your proposal",
		Long: `Replaces the text of your proposal and asks everyone to vote again. Votes against it keep
counting until they are changed. If the author has left, three voters can accept instead.`,
	}, func(cmd *decide.AcceptAmendment, in *cli.Inputs) {
		in.Required(&cmd.Amendment)
		in.IntVar(&cmd.Days, "days", 0, "how many days voting stays open (default: set by the bylaws)")
	}, "you accepted the amendment")
}

func amendmentRefuseCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "decline ID", SuggestFor: []string{"refuse"}, Short: "Decline an amendment to your proposal",
	}, func(cmd *decide.RefuseAmendment, in *cli.Inputs) {
		in.Required(&cmd.Amendment)
		in.StringVar(&cmd.Note, "note", "", "why you decline it")
	}, "amendment refused")
}

func amendmentPromoteCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "promote ID", Short: "Start a separate vote on a refused amendment",
	}, func(cmd *decide.PromoteAmendment, in *cli.Inputs) {
		in.Required(&cmd.Amendment)
		in.StringVar(&cmd.Title, "title", "", "a short title")
		in.IntVar(&cmd.Days, "days", 0, "how many days voting stays open (default: set by the bylaws)")
	}, "proposal opened", "coop proposal show ID")
}
