package main

import (
	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

func proxyCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "proxy", Short: "Let another member vote for you", GroupID: "decide"}
	c.AddCommand(proxySetCmd(t), proxyListCmd(t), &cobra.Command{
		Use: "revoke", Short: "End your proxy", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			return t.make(c.Context(), wish.RevokeProxy{}, "proxy revoked")
		},
	})
	return c
}

func proxySetCmd(t *terminal) *cobra.Command {
	var w wish.SetProxy
	c := &cobra.Command{
		Use: "set NAME", Short: "Choose your proxy", Args: args(cobra.ExactArgs(1)),
		Long: `If you have not voted when a poll closes, this member's vote counts for you too. Your own vote
always comes first. Proxies do not apply to sign-ups, draws, expulsions or suspensions.`,
		RunE: func(c *cobra.Command, a []string) error {
			w.Holder = a[0]
			return t.make(c.Context(), w, "proxy saved")
		},
	}
	c.Flags().StringVar(&w.Proposal, "proposal", "", "only for the proposal with this ID")
	c.Flags().StringVar(&w.Meeting, "meeting", "", "only for the meeting with this ID")
	return c
}

func proxyListCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List who votes for whom", Aliases: []string{"ls"}, Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := ask(t, c.Context(), api.ProxiesR, api.Nothing{})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, p := range out.Proxies {
					scope := t.describeLink(p.Proposal)
					if p.Meeting != nil {
						scope = t.tr("meeting %s", p.Meeting.Short())
					}
					rows = append(rows, []string{line(p.Grantor.Name), line(p.Holder.Name), line(scope)})
				}
				t.table([]string{"MEMBER", "PROXY", "ONLY FOR"}, rows)
			})
		},
	}
}
