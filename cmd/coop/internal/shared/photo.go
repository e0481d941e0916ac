package shared

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"coop/cmd/coop/internal/cli"
	"coop/node"
	"coop/ui/api"
)

// AddPhotos stores picture files as photos, and returns names with the new photos' names appended.
func AddPhotos(t *cli.Terminal, ctx context.Context, names, files []string) (*[]string, error) {
	for _, path := range files {
		f, err := os.Open(path)
		if err != nil {
			return nil, cli.UsageError("%v", err)
		}
		b, err := io.ReadAll(io.LimitReader(f, node.MaxPictureBytes+1)) // the node rejects anything longer
		f.Close()
		if err != nil {
			return nil, cli.UsageError("%v", err)
		}
		p, err := cli.CallRoute(t, ctx, api.AddPhotoR, api.AddPhotoQ{Picture: b})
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
func DescribePhotos(t *cli.Terminal, l api.Listing) string {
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
	p, err := cli.CallRoute(t, ctx, api.PhotoR, api.IDQ{ID: photo.Large.String()})
	if err != nil {
		return err
	}
	return t.Export(path, p.JPEG)
}
