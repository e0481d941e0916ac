package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"coop/crdt/reason"
	"coop/node"
	"coop/ui/api"
)

// addPhotos stores picture files as photos, and returns names with the new photos' names appended.
func addPhotos(t *terminal, ctx context.Context, names, files []string) (*[]string, error) {
	for _, path := range files {
		f, err := os.Open(path)
		if err != nil {
			return nil, usage("%v", err)
		}
		b, err := io.ReadAll(io.LimitReader(f, node.MaxPictureBytes+1)) // the node rejects anything longer
		f.Close()
		if err != nil {
			return nil, usage("%v", err)
		}
		p, err := callRoute(t, ctx, api.AddPhotoR, api.AddPhotoQ{Picture: b})
		if err != nil {
			e := *t.localize(err)
			e.Text = path + ": " + e.Text
			return nil, &e
		}
		names = append(names, p.Name)
	}
	return &names, nil
}

// changePhotos returns a listing's new photos: the existing ones, or those selected by --keep-photos, followed by
// the added files.
func changePhotos(t *terminal, c *cobra.Command, id, keep string, files []string) (*[]string, error) {
	l, err := callRoute(t, c.Context(), api.ListingR, api.IDQ{ID: id})
	if err != nil {
		return nil, err
	}
	names := []string{}
	for _, p := range l.Photos {
		names = append(names, p.Name)
	}
	if c.Flags().Changed("keep-photos") {
		kept := []string{}
		for typed := range strings.FieldsFuncSeq(keep, func(r rune) bool { return r == ',' || r == ' ' }) {
			n, err := strconv.Atoi(typed)
			if err != nil || n < 1 || n > len(names) || slices.Contains(kept, names[n-1]) {
				return nil, usage("--keep-photos: %q is repeated or is not a photo number (photos in this listing: %d)",
					typed, len(names))
			}
			kept = append(kept, names[n-1])
		}
		names = kept
	}
	return addPhotos(t, c.Context(), names, files)
}

// describePhotos lists the dimensions of a listing's photos, and marks those that are not on this computer.
func describePhotos(t *terminal, l api.Listing) string {
	var all []string
	for _, p := range l.Photos {
		one := fmt.Sprintf("%d × %d", p.Width, p.Height)
		if !p.LargeHere {
			one = t.tr("%s (not downloaded yet)", one)
		}
		all = append(all, one)
	}
	return strings.Join(all, ", ")
}

func exportPhotoCmd(t *terminal) *cobra.Command {
	var number int
	c := &cobra.Command{
		Use: "photo ID FILE", Short: "Export a listing's photo as a JPEG file", Args: args(cobra.ExactArgs(2)),
		Long: "Export a listing's photo as a JPEG file\n\n" + newFileHelp,
		RunE: func(c *cobra.Command, a []string) error {
			l, err := callRoute(t, c.Context(), api.ListingR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			if number < 1 || number > len(l.Photos) {
				return reason.New("photo/number", number, len(l.Photos))
			}
			return savePhoto(t, c.Context(), l.Photos[number-1], a[1])
		},
	}
	c.Flags().IntVar(&number, "number", 1, "which photo to export")
	return c
}

// savePhoto exports the large size of a photo.
func savePhoto(t *terminal, ctx context.Context, photo api.Photo, path string) error {
	p, err := callRoute(t, ctx, api.PhotoR, api.IDQ{ID: photo.Large.String()})
	if err != nil {
		return err
	}
	return t.export(path, p.JPEG)
}
