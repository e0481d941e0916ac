package market

import (
	"context"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/crdt/rules/listing"
	"coop/node/service/market"
	"coop/node/start"
	"coop/node/successor"
	"coop/ui/api"
	"coop/ui/api/marketapi"
)

// CopyListings copies the user's open listings from a predecessor.
func CopyListings(t *cli.Terminal, ctx context.Context, old *start.Old) (api.CommandResult, error) {
	cmd := market.BringListings{Listings: []market.ListingFields{}}
	for _, d := range old.Drafts(t.Now()) {
		photos, err := copyPhotos(t, ctx, old, d.Photos)
		if err != nil {
			return api.CommandResult{}, err
		}
		fields := successor.ListingFields(d)
		fields.Photos = &photos
		cmd.Listings = append(cmd.Listings, fields)
	}
	return t.Do(ctx, cmd)
}

// copyPhotos copies photos from a predecessor and returns their new names. It skips those that were never
// downloaded.
func copyPhotos(
	t *cli.Terminal, ctx context.Context, old *start.Old, photos []listing.Photo,
) (names []string, err error) {
	for _, p := range photos {
		b := old.PhotoStore.Read(p.Large)
		if b == nil {
			continue
		}
		added, err := cli.CallRoute(t, ctx, marketapi.AddPhotoRoute, marketapi.AddPhotoRequest{Picture: b})
		if err != nil {
			return nil, err
		}
		names = append(names, added.Name)
	}
	return names, nil
}

func importFrom(t *cli.Terminal, ctx context.Context, from string) error {
	old, err := shared.ReadPredecessor(t, ctx, from)
	if err != nil {
		return err
	}
	out, err := CopyListings(t, ctx, old)
	if err != nil {
		return err
	}
	return reportCopiedListings(t, out)
}
