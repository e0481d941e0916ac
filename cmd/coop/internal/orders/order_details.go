package orders

import (
	"context"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/node/service/orders"
)

// typedDetails is the input of the commands that describe an article or a shelf item.
type typedDetails struct {
	orders.DescribeArticle
	file *string
}

// describeCmd completes c. Its arguments are a supplier and an article or, for the shelf, only an item.
func describeCmd(t *cli.Terminal, c *cobra.Command, onShelf bool) *cobra.Command {
	return cli.Declare(t, c, func(d *typedDetails, in *cli.Inputs) {
		if onShelf {
			in.Required(&d.Article)
			cli.FlagOrNil(in, in.String, &d.Limit, "max", "the largest quantity for one customer of the storefront")
		} else {
			in.Required(&d.Supplier, &d.Article)
			cli.FlagOrNil(in, in.String, &d.Limit, "max", "the largest quantity that one order buys")
		}
		in.OrStdin(cli.FlagOrNil(in, in.String, &d.Description, "text", "the description; an empty one removes it"))
		cli.FlagOrNil(in, in.String, &d.file, "photo", "a file with its picture; an empty name removes it")
	}, func(ctx context.Context, d typedDetails) error {
		d.Photo = d.file
		if d.file != nil && *d.file != "" {
			names, err := shared.AddPhotos(t, ctx, nil, []string{*d.file})
			if err != nil {
				return err
			}
			d.Photo = &(*names)[0]
		}
		return t.Sign(ctx, d.DescribeArticle, "details saved")
	})
}

func ownGoodsCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "own NAME", Short: "Say that a supplier stands for the co-op's own goods",
		Long: `For its own goods, such as its bread, the co-op keeps what is paid and owes no supplier.`,
	}, func(cmd *orders.SetOwnGoods, in *cli.Inputs) {
		in.Required(&cmd.Supplier)
		in.BoolVar(&cmd.Own, "own", true, "--own=false makes it an outside supplier again")
	}, "supplier changed")
}
