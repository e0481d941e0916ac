package orders

import (
	"strconv"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node"
	"coop/node/service/sales"
	"coop/ui/api/ordersapi"
)

// publishCommands returns the commands that choose which listings are public.
func publishCommands(t *cli.Terminal) []*cobra.Command {
	return []*cobra.Command{
		cli.SignCmd(t, &cobra.Command{Use: "publish ID...", Short: "Show your offers in the public storefront"},
			func(cmd *sales.PublishListings, in *cli.Inputs) { in.Remaining(&cmd.Listings, 1) }, "storefront updated"),
		cli.SignCmd(t, &cobra.Command{Use: "unpublish ID...", Short: "Remove your offers from the public storefront"},
			func(cmd *sales.PublishListings, in *cli.Inputs) {
				cmd.Private = true
				in.Remaining(&cmd.Listings, 1)
			}, "storefront updated"),
	}
}

// storefrontSettingCommands returns the commands that show and correct the storefront.
func storefrontSettingCommands(t *cli.Terminal) []*cobra.Command {
	return []*cobra.Command{
		cli.QueryCmd(t, ordersapi.StorefrontRoute, printStorefront,
			&cobra.Command{Use: "show", Short: "Show the storefront's settings"}, nil),
		cli.SignCmd(t, &cobra.Command{Use: "edit", Short: "Change the storefront's texts and logo, without a vote"},
			bindStorefrontDetails, "storefront updated"),
		cli.ListCmd(t, ordersapi.ProductsRoute, printProducts,
			&cobra.Command{Use: "products [WORDS...]", Short: "List what the storefront offers"},
			func(q *ordersapi.ProductsRequest, in *cli.Inputs) { in.Words(&q.Search, 0) }),
	}
}

func bindStorefrontDetails(cmd *sales.EditStorefront, in *cli.Inputs) {
	text := func(field **string, flag, help string) { in.OrStdin(cli.FlagOrNil(in, in.String, field, flag, help)) }
	text(&cmd.Name, "name", cli.Msg("the name that customers see"))
	text(&cmd.Tagline, "tagline", cli.Msg("one line below the name"))
	text(&cmd.Colour, "colour", cli.Msg("a colour, such as #2f6b3c"))
	text(&cmd.Language, "site-language", cli.Msg("the site's language: en, de or es"))
	text(&cmd.Contact, "contact", cli.Msg("how customers reach the co-op"))
	text(&cmd.Pickup, "pickup", cli.Msg("where and when customers collect their goods"))
	text(&cmd.Legal, "legal", cli.Msg("the legal notice, or - for standard input"))
	text(&cmd.Privacy, "privacy", cli.Msg("the privacy notice, or - for standard input"))
	cli.FlagOrNil(in, in.Bool, &cmd.Prepay, "prepay", cli.Msg("ask customers to pay fixed prices in advance"))
	logo := in.String("logo", "", "a picture file, or an empty value to remove the logo")
	in.Checks = append(in.Checks, func(t *cli.Terminal) (err error) {
		if in.Changed("logo") {
			cmd.Logo = &[]byte{}
		}
		if *logo != "" {
			*cmd.Logo, err = t.ReadInputWith(*logo, node.ReadPicture)
		}
		return err
	})
}

func printStorefront(t *cli.Terminal, f ordersapi.StorefrontResponse) {
	if !f.Open {
		t.Note("There is no storefront. To propose one: coop proposal open --title Storefront --effect storefront")
		return
	}
	t.PrintFields("name", f.Name, "tagline", f.Tagline, "address", f.Address, "colour", f.Colour,
		"language", f.Language, "contact", f.Contact, "pickup", f.Pickup, "legal", f.Legal, "privacy", f.Privacy)
	if f.Host != nil {
		t.PrintFields("host", f.Host.Name)
	}
	shown := map[bool]string{true: t.Word("yes"), false: t.Word("no")}
	t.PrintFields("shelf", shown[f.Shelf], "about", shown[f.About], "bylaws", shown[f.Bylaws],
		"totals", shown[f.Totals], "licence", f.Licence, "prepay", shown[f.Prepay])
	for _, s := range f.Suppliers {
		t.PrintFields("supplier", s.Name)
	}
	for _, d := range f.Decisions {
		t.PrintFields("decision", d.Title)
	}
}

func printProducts(t *cli.Terminal, out ordersapi.ProductsResponse) {
	var rows [][]string
	for _, p := range out.Products {
		stock, pickup := "", ""
		if !p.Pickup.IsZero() {
			pickup = t.When(p.Pickup)
		}
		if p.Stock != nil {
			stock = strconv.FormatInt(*p.Stock, 10)
			if p.Weighed {
				stock += " g"
			}
		}
		rows = append(rows, []string{
			p.Key, cli.Line(p.Title), p.Price, p.Unit, stock, cli.Line(p.Payee.Name), cli.Line(p.Measure), pickup,
		})
	}
	t.PrintTable([]string{"CODE", "TITLE", "PRICE", "CURRENCY", "STOCK", "ACCOUNT", "SIZE", "PICKUP"}, rows)
}
