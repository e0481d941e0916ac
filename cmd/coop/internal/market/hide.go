package market

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/market"
	"coop/ui/api"
	"coop/ui/api/marketapi"
)

func hideCmd(t *cli.Terminal) *cobra.Command {
	var cmd market.Hide
	c := &cobra.Command{
		Use: "hide ID", Short: "Hide a listing or a comment", Args: cli.Args(cobra.ExactArgs(1)),
		ValidArgsFunction: t.CompleteWith(completeListings),
		Long: `Hides a listing or a comment on this computer. No one else is told. A moderator can hide
it for everyone with --from-all and a reason, which everyone can read.

Nothing is deleted. To see hidden items, use "coop listing list --hidden",
"coop listing show" or "coop comment show".`,
		Example: `coop hide k3fabcde --from-all "spam"`,
		RunE: func(c *cobra.Command, a []string) error {
			cmd.ID = a[0]
			if c.Flags().Changed("from-all") {
				return t.Sign(c.Context(), cmd, "hidden for everyone",
					t.Tr("to undo this: coop unhide --for-all %s", cmd.ID))
			}
			return hideLocally(t, c, marketapi.HideRequest{ID: cmd.ID}, t.Tr("hidden on this computer"))
		},
	}
	c.Flags().StringVar(&cmd.Why, "from-all", "", "hide it for everyone, with this reason (moderators only)")
	return c
}

func unhideCmd(t *cli.Terminal) *cobra.Command {
	var all bool
	c := &cobra.Command{
		Use: "unhide ID", Short: "Unhide a listing or a comment", Args: cli.Args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			if all {
				return t.Sign(c.Context(), market.Show{ID: a[0]}, "visible to everyone again")
			}
			return hideLocally(t, c, marketapi.HideRequest{ID: a[0], Show: true},
				t.Tr("visible on this computer again"))
		},
	}
	c.Flags().BoolVar(&all, "for-all", false, "unhide it for everyone (moderators only)")
	return c
}

func hideLocally(t *cli.Terminal, c *cobra.Command, q marketapi.HideRequest, did string) error {
	return cli.CallAndPrint(t, c.Context(), marketapi.HideRoute, q, func(api.Nothing) { t.Note("✓ %s", did) })
}
