// Package market has the commands for listings, comments and deals.
package market

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
)

// Area returns the commands of this package and their words.
func Area() cli.Area {
	return cli.Area{
		Name:        "market",
		Summary:     cli.Msg("Listings, comments and deals"),
		AddCommands: addCommands,
		Words:       []cli.WordTable{listingWords},
	}
}

func addCommands(t *cli.Terminal, root *cobra.Command) {
	root.AddCommand(listingCmd(t), commentCmd(t), historyCmd(t), hideCmd(t), unhideCmd(t), eraseCmd(t))
	addDealCommands(t, root)
	cli.MustFind(root, "export").AddCommand(exportPhotoCmd(t))
}
