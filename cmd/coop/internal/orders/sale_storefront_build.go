package orders

import (
	"context"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/record"
	"coop/ui/api"
	"coop/ui/api/marketapi"
	"coop/ui/api/ordersapi"
	"coop/ui/storefront"
)

// builtSite is the JSON output of "coop storefront build".
type builtSite struct {
	Folder        string `json:"folder"`
	Files         int    `json:"files"`
	Products      int    `json:"products"`
	MissingPhotos int    `json:"missing_photos"`
}

func storefrontBuildCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "build DIR", Short: "Write the website into a folder, for any web server",
		Args: cli.Args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			return t.WithClient(c.Context(), func(ctx context.Context, client *api.Client) error {
				return buildStorefront(t, ctx, client, a[0])
			})
		},
	}
}

func buildStorefront(t *cli.Terminal, ctx context.Context, client *api.Client, dir string) error {
	content, err := api.Call(ctx, client, ordersapi.PublicSiteRoute, api.Nothing{})
	if err != nil {
		return err
	}
	site := storefront.New(content, func(id record.ID) ([]byte, error) {
		photo, err := api.Call(ctx, client, marketapi.PhotoRoute, api.IDRequest{ID: id.String()})
		return photo.JPEG, err
	})
	out := builtSite{Folder: dir, Products: len(content.Products)}
	if out.Files, err = site.Write(dir); err != nil {
		return err
	}
	for _, p := range content.Products {
		for _, photo := range p.Photos {
			if !photo.SmallHere {
				out.MissingPhotos++
			}
		}
	}
	return t.PrintResult(out, func() {
		t.Note("✓ the website is in %s", dir)
		if out.MissingPhotos > 0 {
			t.Note("! some photos are not on this computer yet. Build it again after syncing")
		}
	})
}
