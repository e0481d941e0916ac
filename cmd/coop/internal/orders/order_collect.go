package orders

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/orders"
)

func orderCollectCmd(t *cli.Terminal) *cobra.Command {
	var cmd orders.CollectOrder
	c := &cobra.Command{
		Use: "collect ID WHO…", Short: "Record that members have collected their goods",
		Args:    cli.Args(cobra.MinimumNArgs(2)),
		Long:    `Fixes what they get. If you correct the delivery afterwards, only the others get less or more.`,
		Example: "coop order collect k3fabcde Bo Chi",
		RunE: func(c *cobra.Command, a []string) error {
			cmd.Order, cmd.Who = a[0], a[1:]
			if cmd.Undo {
				return t.Sign(c.Context(), cmd, "their goods no longer count as collected")
			}
			return t.Sign(c.Context(), cmd, "their goods count as collected")
		},
	}
	c.Flags().BoolVar(&cmd.Undo, "undo", false, "they have not collected after all")
	return c
}
