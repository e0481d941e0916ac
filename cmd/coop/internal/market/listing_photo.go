package market

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/crdt/reason"
	"coop/internal/parse"
	"coop/ui/api"
	"coop/ui/api/marketapi"
)

// changePhotos returns a listing's new photos: the existing ones, or those selected by --keep-photos, followed by
// the added files.
func changePhotos(t *cli.Terminal, c *cobra.Command, id, keep string, files []string) (*[]string, error) {
	l, err := cli.CallRoute(t, c.Context(), marketapi.ListingRoute, api.IDRequest{ID: id})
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
			n, ok := parse.Int[int](typed)
			if !ok || n < 1 || n > len(names) || slices.Contains(kept, names[n-1]) {
				return nil, cli.UsageError(
					"--keep-photos: %q is repeated or is not a photo number (photos in this listing: %d)",
					typed, len(names))
			}
			kept = append(kept, names[n-1])
		}
		names = kept
	}
	return shared.AddPhotos(t, c.Context(), names, files)
}

func exportPhotoCmd(t *cli.Terminal) *cobra.Command {
	var number int
	c := &cobra.Command{
		Use: "photo ID FILE", Short: "Export a listing's photo as a JPEG file", Args: cli.Args(cobra.ExactArgs(2)),
		Long: "Export a listing's photo as a JPEG file\n\n" + cli.NewFileHelp,
		RunE: func(c *cobra.Command, a []string) error {
			l, err := cli.CallRoute(t, c.Context(), marketapi.ListingRoute, api.IDRequest{ID: a[0]})
			if err != nil {
				return err
			}
			if number < 1 || number > len(l.Photos) {
				return reason.New("photo/number", number, len(l.Photos))
			}
			return shared.SavePhoto(t, c.Context(), l.Photos[number-1], a[1])
		},
	}
	c.Flags().IntVar(&number, "number", 1, "which photo to export")
	return c
}
