package shared

import (
	"context"
	"fmt"
	"strings"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/reason"
	"coop/node"
	"coop/ui/api"
	"coop/ui/api/marketapi"
)

// AddPhotos stores picture files as photos, and returns names with the new photos' names appended.
func AddPhotos(t *cli.Terminal, ctx context.Context, names, files []string) (*[]string, error) {
	for _, path := range files {
		var p api.Photo
		b, err := t.ReadInputWith(path, node.ReadPicture)
		if err == nil {
			p, err = cli.CallRoute(t, ctx, marketapi.AddPhotoRoute, marketapi.AddPhotoRequest{Picture: b})
		} else if !reason.Is(err, "photo/long") {
			return nil, err // it names the file already
		}
		if err != nil {
			e := *t.Localize(err)
			e.Text = path + ": " + e.Text
			return nil, &e
		}
		names = append(names, p.Name)
	}
	return &names, nil
}

// DescribePhotos lists the dimensions of a listing's photos, and marks those that are not on this computer.
func DescribePhotos(t *cli.Terminal, l marketapi.Listing) string {
	var all []string
	for _, p := range l.Photos {
		one := fmt.Sprintf("%d × %d", p.Width, p.Height)
		if !p.LargeHere {
			one = t.Tr("%s (not downloaded yet)", one)
		}
		all = append(all, one)
	}
	return strings.Join(all, ", ")
}

// SavePhoto exports the large size of a photo.
func SavePhoto(t *cli.Terminal, ctx context.Context, photo api.Photo, path string) error {
	p, err := cli.CallRoute(t, ctx, marketapi.PhotoRoute, api.IDRequest{ID: photo.Large.String()})
	if err != nil {
		return err
	}
	return t.Export(path, p.JPEG)
}
