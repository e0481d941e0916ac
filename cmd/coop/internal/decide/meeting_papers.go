package decide

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/ui/api/decideapi"
)

func ballotPaperCmd(t *cli.Terminal) *cobra.Command {
	return cli.QueryCmd(t, decideapi.BallotPaperRoute, printPaperForm, &cobra.Command{
		Use: "ballot-paper PROPOSAL", Short: "Print a ballot paper for a vote at a meeting",
		ValidArgsFunction: t.CompleteWith(shared.CompleteProposals),
	}, cli.BindID)
}

func proxyFormCmd(t *cli.Terminal) *cobra.Command {
	return cli.QueryCmd(t, decideapi.ProxyFormRoute, printPaperForm, &cobra.Command{
		Use: "proxy-form ID", Short: "Print a proxy form for a meeting",
	}, cli.BindID)
}

func printPaperForm(t *cli.Terminal, f decideapi.PaperForm) {
	for line := range strings.Lines(f.Text) {
		fmt.Fprintln(t.Out, cli.Line(strings.TrimSuffix(line, "\n")))
	}
}
