package market

import (
	"cmp"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/market"
	"coop/ui/api"
	"coop/ui/api/marketapi"
)

func eraseCmd(t *cli.Terminal) *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "erase ID", Short: "Permanently erase your listing, comment or attachment",
		Args: cli.Args(cobra.ExactArgs(1)),
		Long: `Erases your listing or comment, with all its versions and photos. Every device deletes it
once the erasure is confirmed. This cannot be undone. Coop first shows what will remain.

Erasing someone else's content requires a proposal. Proposals themselves cannot be erased.`,
		Example: `coop erase k3fabcde
coop proposal open --title "Erase an address" --effect erase:k3fabcde`,
		RunE: func(c *cobra.Command, a []string) error {
			e, err := cli.CallRoute(t, c.Context(), marketapi.ErasureRoute, api.IDRequest{ID: a[0]})
			if err == nil && e.Mine && !e.ReliedOn && e.By == nil { // otherwise the node refuses, with its own reason
				err = confirmErasure(t, e, yes)
			}
			if err != nil {
				return err
			}
			return t.SignAndDescribe(c.Context(), market.Erase{ID: e.ID.String()}, func(m api.CommandResult) string {
				if m.Waits != nil {
					return t.Word("to be erased")
				}
				return t.Tr("erased")
			})
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "do not ask for confirmation")
	return c
}

func confirmErasure(t *cli.Terminal, e marketapi.ErasureResponse, yes bool) error {
	if !t.JSON && !t.Quiet {
		t.Note("! after %.60q is erased, this will remain:", cli.Line(cmp.Or(e.Title, e.Text, e.ID.Short())))
		for _, s := range e.Stays {
			t.Note("  - %s", s.Text)
		}
	}
	if yes {
		return nil
	}
	return t.Confirm("Erase it permanently?", "erasing cannot be undone", false)
}
