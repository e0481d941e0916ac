package main

import (
	"strconv"

	"github.com/spf13/cobra"

	"coop/node"
	"coop/node/wish"
	"coop/ui/api"
)

// publishCommands returns the commands that choose which listings are public.
func publishCommands(t *terminal) []*cobra.Command {
	return []*cobra.Command{
		signCmd(t, &cobra.Command{Use: "publish ID...", Short: "Show your offers in the public storefront"},
			func(w *wish.PublishListings, in *inputs) { in.remaining(&w.Listings, 1) }, "storefront updated"),
		signCmd(t, &cobra.Command{Use: "unpublish ID...", Short: "Remove your offers from the public storefront"},
			func(w *wish.PublishListings, in *inputs) {
				w.Private = true
				in.remaining(&w.Listings, 1)
			}, "storefront updated"),
	}
}

// storefrontSettingCommands returns the commands that show and correct the storefront.
func storefrontSettingCommands(t *terminal) []*cobra.Command {
	return []*cobra.Command{
		queryCmd(t, api.StorefrontR, printStorefront,
			&cobra.Command{Use: "show", Short: "Show the storefront's settings"}, nil),
		signCmd(t, &cobra.Command{Use: "edit", Short: "Change the storefront's texts and logo, without a vote"},
			bindStorefrontDetails, "storefront updated"),
		listCmd(t, api.ProductsR, printProducts,
			&cobra.Command{Use: "products [WORDS...]", Short: "List what the storefront offers"},
			func(q *api.ProductsQ, in *inputs) { in.words(&q.Search, 0) }),
	}
}

func bindStorefrontDetails(w *wish.EditStorefront, in *inputs) {
	text := func(field **string, flag, help string) { in.orStdin(flagOrNil(in, in.String, field, flag, help)) }
	text(&w.Name, "name", msg("the name that customers see"))
	text(&w.Tagline, "tagline", msg("one line below the name"))
	text(&w.Colour, "colour", msg("a colour, such as #2f6b3c"))
	text(&w.Language, "site-language", msg("the site's language: en, de or es"))
	text(&w.Contact, "contact", msg("how customers reach the co-op"))
	text(&w.Pickup, "pickup", msg("where and when customers collect their goods"))
	text(&w.Legal, "legal", msg("the legal notice, or - for standard input"))
	text(&w.Privacy, "privacy", msg("the privacy notice, or - for standard input"))
	logo := in.String("logo", "", "a picture file, or an empty value to remove the logo")
	in.checks = append(in.checks, func(t *terminal) (err error) {
		if in.Changed("logo") {
			w.Logo = &[]byte{}
		}
		if *logo != "" {
			*w.Logo, err = t.readInput(*logo, node.MaxPictureBytes)
		}
		return err
	})
}

func printStorefront(t *terminal, f api.StorefrontA) {
	if !f.Open {
		t.note("There is no storefront. To propose one: coop proposal open --title Storefront --effect storefront")
		return
	}
	t.printFields("name", f.Name, "tagline", f.Tagline, "address", f.Address, "colour", f.Colour,
		"language", f.Language, "contact", f.Contact, "pickup", f.Pickup, "legal", f.Legal, "privacy", f.Privacy)
	if f.Host != nil {
		t.printFields("host", f.Host.Name)
	}
	shown := map[bool]string{true: t.word("yes"), false: t.word("no")}
	t.printFields("shelf", shown[f.Shelf], "about", shown[f.About], "bylaws", shown[f.Bylaws],
		"totals", shown[f.Totals], "licence", f.Licence)
	for _, s := range f.Suppliers {
		t.printFields("supplier", s.Name)
	}
	for _, d := range f.Decisions {
		t.printFields("decision", d.Title)
	}
}

func printProducts(t *terminal, out api.ProductsA) {
	var rows [][]string
	for _, p := range out.Products {
		stock := ""
		if p.Stock != nil {
			if stock = strconv.FormatInt(*p.Stock, 10); p.Weighed {
				stock += " g"
			}
		}
		rows = append(rows, []string{p.Key, line(p.Title), p.Price, p.Unit, stock, line(p.Payee.Name)})
	}
	t.printTable([]string{"CODE", "TITLE", "PRICE", "CURRENCY", "STOCK", "ACCOUNT"}, rows)
}
