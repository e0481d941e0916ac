package decide

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/decide"
	"coop/ui/api/decideapi"
)

func proxyCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "proxy", Short: "Let another member vote for you"}
	c.AddCommand(
		proxySetCmd(t),
		cli.ListCmd(t, decideapi.ProxiesRoute, printProxies, &cobra.Command{
			Use: "list", Short: "List who votes for whom", Aliases: []string{"ls"},
		}, nil),
		cli.SignCmd[decide.RevokeProxy](t, &cobra.Command{
			Use: "remove", SuggestFor: []string{"revoke"}, Short: "End your proxy",
		}, nil, "proxy revoked"),
	)
	return c
}

func proxySetCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "set NAME", Short: "Choose your proxy",
		Long: `If you have not voted when a poll closes, this member's vote counts for you too. Your own vote
always comes first. Proxies do not apply to sign-ups, draws, expulsions or suspensions.`,
	}, func(cmd *decide.SetProxy, in *cli.Inputs) {
		in.Required(&cmd.Holder)
		in.StringVar(&cmd.Proposal, "proposal", "", "only for the proposal with this ID")
		in.StringVar(&cmd.Meeting, "meeting", "", "only for the meeting with this ID")
	}, "proxy saved")
}

func printProxies(t *cli.Terminal, out decideapi.ProxiesResponse) {
	var rows [][]string
	for _, p := range out.Proxies {
		scope := describeLink(t, p.Proposal)
		if p.Meeting != nil {
			scope = t.Tr("meeting %s", p.Meeting.Short())
		}
		rows = append(rows, []string{cli.Line(p.Grantor.Name), cli.Line(p.Holder.Name), cli.Line(scope)})
	}
	t.PrintTable([]string{"MEMBER", "PROXY", "ONLY FOR"}, rows)
}
