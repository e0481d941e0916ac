package market

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/internal/parse"
	"coop/node/service/market"
	"coop/ui/api/marketapi"
)

func listingCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		SuggestFor: []string{"offer", "need", "search"},
		Use:        "listing", Short: "Post and browse offers and requests",
		Aliases: []string{"listings", "offers"},
	}
	c.AddCommand(
		listingAddCmd(t), listingListCmd(t),
		cli.QueryCmd(t, marketapi.ListingRoute, PrintListing, &cobra.Command{
			Use: "show ID", Short: "Show a listing and its comments",
			ValidArgsFunction: t.CompleteWith(completeListings),
		}, cli.BindID),
		listingEditCmd(t), listingImportCmd(t),
		cli.SignCmd(t, &cobra.Command{
			Use: "close ID", Short: "Close your listing",
			ValidArgsFunction: t.CompleteWith(completeListings),
		}, func(cmd *market.CloseListing, in *cli.Inputs) { in.Required(&cmd.ID) }, "listing closed"),
		cli.SignCmd(t, &cobra.Command{
			Use: "reopen ID", Short: "Reopen your closed listing",
			ValidArgsFunction: t.CompleteWith(completeListings),
		}, func(cmd *market.ReopenListing, in *cli.Inputs) { in.Required(&cmd.ID) }, "listing reopened"),
	)
	return c
}

// listingFlags holds the flags that "listing add" and "listing edit" share.
type listingFlags struct {
	offer, need                                                  bool
	title, text, category, tags, price, quantity, place, expires string

	photos []string // paths of picture files
}

func (f *listingFlags) bind(c *cobra.Command) {
	fs := c.Flags()
	fs.BoolVar(&f.offer, "offer", false, "list something that you offer")
	fs.BoolVar(&f.need, "need", false, "list something that you need")
	fs.StringVar(&f.title, "title", "", "a short title")
	fs.StringVar(&f.text, "text", "", "the text, in Markdown (- reads standard input)")
	fs.StringVar(&f.category, "category", "", "a category, such as Bakery")
	fs.StringVar(&f.tags, "tags", "", "tags, separated by commas")
	fs.StringVar(&f.price, "price", "", `a price, such as "4.50 euro/kg", "2-3 hour", "gift" or "swap for apples"`)
	fs.StringVar(&f.quantity, "quantity", "", "the quantity available")
	fs.StringVar(&f.place, "place", "", "the location")
	fs.StringVar(&f.expires, "until", "", "when to hide the listing: 30d, 12h, 2027-01-31 or never")
	fs.StringArrayVar(&f.photos, "photo", nil, "a photo file; its location and date are removed (repeatable)")
}

// read returns the fields whose flags were given. The other fields are nil, so an edit leaves them unchanged.
func (f *listingFlags) read(t *cli.Terminal, c *cobra.Command) (l market.ListingFields, err error) {
	if f.offer && f.need {
		return l, cli.UsageError("use either --offer or --need")
	}
	if c.Flags().Changed("text") {
		if f.text, err = t.ReadText(f.text); err != nil {
			return l, err
		}
	}
	l = market.ListingFields{
		Title: cli.IfGiven(c, "title", &f.title), Text: cli.IfGiven(c, "text", &f.text),
		Category: cli.IfGiven(c, "category", &f.category), Price: cli.IfGiven(c, "price", &f.price),
		Quantity: cli.IfGiven(c, "quantity", &f.quantity), Place: cli.IfGiven(c, "place", &f.place),
	}
	if c.Flags().Changed("tags") {
		tags := strings.FieldsFunc(f.tags, func(r rune) bool { return r == ',' })
		l.Tags = &tags
	}
	if f.offer || f.need {
		kind := map[bool]string{true: "offer", false: "need"}[f.offer]
		l.Kind = &kind
	}
	if c.Flags().Changed("until") {
		ms, err := parseExpiry(t, f.expires)
		if err != nil {
			return l, err
		}
		l.Expires = &ms
	}
	return l, nil
}

// parseExpiry parses --until into Unix milliseconds, or 0 for "never". A date means the end of that local day.
func parseExpiry(t *cli.Terminal, s string) (int64, error) {
	if s == "never" {
		return 0, nil
	}
	if d, ok := parse.Duration(s); ok {
		return t.Now().Add(d).UnixMilli(), nil
	}
	day, err := parse.Day(s)
	if reason.Is(err, "date/ambiguous") {
		return 0, err
	}
	if err == nil {
		over := listing.EndOfDay(day)
		if over.Before(t.Now()) {
			return 0, cli.UsageError("%s is in the past", s)
		}
		return over.UnixMilli(), nil
	}
	return 0, cli.UsageError("--until must be like 30d, 12h, 2027-01-31 or never, not %q", s)
}

func listingAddCmd(t *cli.Terminal) *cobra.Command {
	var f listingFlags
	var person string
	c := &cobra.Command{
		Use: "add --offer|--need --title T", Short: "Post an offer or a request", Aliases: []string{"create", "post"},
		Example: `coop listing add --offer --title "Brown bread" --price "2.20 euro/piece" --category Bakery`,
		Args:    cli.Args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !f.offer && !f.need {
				return cli.UsageError("use either --offer or --need")
			}
			l, err := f.read(t, c)
			if err == nil && len(f.photos) > 0 {
				l.Photos, err = shared.AddPhotos(t, c.Context(), nil, f.photos)
			}
			if err != nil {
				return err
			}
			cmd := market.AddListing{ListingFields: l, For: person}
			return t.Sign(c.Context(), cmd, "listing published", "coop listing list --mine")
		},
	}
	f.bind(c)
	c.Flags().StringVar(&person, "for", "", "the member without a device for whom you post it")
	return c
}

func listingEditCmd(t *cli.Terminal) *cobra.Command {
	var f listingFlags
	var keep, restore string
	c := &cobra.Command{
		Use: "edit ID", Short: "Edit or renew your listing", Args: cli.Args(cobra.ExactArgs(1)),
		ValidArgsFunction: t.CompleteWith(completeListings),
		Example:           `coop listing edit k3fabcde --price "5 euro/kg" --until 30d`,
		RunE: func(c *cobra.Command, a []string) error {
			l, err := f.read(t, c)
			if err == nil && (len(f.photos) > 0 || c.Flags().Changed("keep-photos")) {
				l.Photos, err = changePhotos(t, c, a[0], keep, f.photos)
			}
			if err != nil {
				return err
			}
			if (l == market.ListingFields{}) == (restore == "") {
				return cli.UsageError(
					"give either the fields to change, such as --price, or an earlier version with --restore")
			}
			return t.Sign(c.Context(), market.EditListing{ID: a[0], ListingFields: l, Restore: restore},
				"listing updated")
		},
	}
	f.bind(c)
	c.Flags().StringVar(&keep, "keep-photos", "", `the photos to keep, in order, such as "3,1" ("" removes all)`)
	c.Flags().StringVar(&restore, "restore", "", `restore the version with this ID from "coop history"`)
	return c
}

func listingListCmd(t *cli.Terminal) *cobra.Command {
	return cli.ListCmd(t, marketapi.ListingsRoute, printFoundListings, &cobra.Command{
		Use: "list", Short: "Browse and search listings", Aliases: []string{"ls"},
		Example: "coop listing list --search bread --sort price",
	}, func(q *marketapi.ListingsRequest, in *cli.Inputs) {
		in.StringVar(&q.Search, "search", "", "show listings that contain all of these words")
		in.StringVar(&q.Kind, "kind", "", "filter by kind: offer or need")
		in.StringVar(&q.Category, "category", "", "filter by category")
		in.StringVar(&q.Tag, "tag", "", "filter by tag")
		in.StringVar(&q.Owner, "by", "", "filter by author")
		in.BoolVar(&q.Mine, "mine", false, "show only your listings")
		in.BoolVar(&q.All, "all", false, "include closed and expired listings")
		in.BoolVar(&q.Hidden, "hidden", false, "include hidden listings")
		in.StringVar(&q.Sort, "sort", "", "sort by title, newest or price (default: title)")
		in.OneOf("kind", string(listing.Offer), string(listing.Need))
		in.OneOf("sort", marketapi.SortTitle, marketapi.SortNewest, marketapi.SortPrice)
	})
}

func printFoundListings(t *cli.Terminal, out marketapi.ListingsResponse) {
	PrintListings(t, out.Listings)
	t.Warn(out.Incomplete)
}

// PrintListings prints a table of listings.
func PrintListings(t *cli.Terminal, all []marketapi.Listing) {
	var rows [][]string
	for _, l := range all {
		rows = append(rows, []string{
			t.ID(l.ID.String()), t.Cell(l.Kind), cli.Line(l.Title), cli.Line(formatPrice(t, l.Price)),
			cli.Line(l.Category),
			cli.Line(l.Party().Name), listingStatus(l, t.Cell),
		})
	}
	t.PrintTable([]string{"ID", "KIND", "TITLE", "PRICE", "CATEGORY", "BY", "STATUS"}, rows)
	t.Note(cli.Pluralize(len(rows), "%d listing", "%d listings"), len(rows))
	if slices.ContainsFunc(all, func(l marketapi.Listing) bool { return l.Apart != nil }) {
		t.Note("  next: to review conflicting edits: coop listing show ID")
	}
}

// listingStatus describes the state of a listing, with each part worded by [cli.Terminal.Cell] or [cli.Terminal.Word].
func listingStatus(l marketapi.Listing, word func(string) string) string {
	if l.Erasing {
		return word("to be erased")
	}
	status := word(l.Status)
	if l.Status == "open" && l.Over {
		status = word("over")
	}
	if l.Hidden != nil {
		status += ", " + word("hidden")
	}
	if l.Apart != nil {
		status += ", " + word("apart")
	}
	return status
}

// PrintListing prints one listing with its comments.
func PrintListing(t *cli.Terminal, l marketapi.Listing) {
	fmt.Fprintf(t.Out, "%s: %s\n", t.Word(l.Kind), cli.Line(l.Title))
	t.PrintFields("price", formatPrice(t, l.Price), "quantity", l.Quantity, "category", l.Category,
		"tags", strings.Join(l.ShownTags(), ", "), "place", l.Place, "photos", shared.DescribePhotos(t, l),
		"code", l.Code, "list", l.List, "by", l.Owner.Name, "status", listingStatus(l, t.Word),
		"", shared.DescribeHiding(t, l.Hidden), "expires", t.OptionalTime(l.Expires),
		"id", l.ID.String())
	if l.For != nil {
		t.PrintFields("posted for", l.For.Name)
	}
	for _, a := range l.Apart {
		t.PrintFields("conflict", shared.DescribeConflict(t, a))
	}
	if l.Apart != nil {
		t.Note("  next: choose the version to keep with `coop listing edit`, `close` or `reopen`")
	}
	t.PrintText(l.Text)
	shared.PrintComments(t, l.ID, l.Comments, l.MoreComments)
}

// listingWords are the words on screen for listings and their import.
var listingWords = cli.WordTable{
	"need":  cli.Msg("request"),
	"apart": cli.Msg("conflicting edits"),
	"comma": cli.Msg("comma"),
	"point": cli.Msg("point"),
}

func completeListings(t *cli.Terminal, ctx context.Context) (out []cobra.Completion, err error) {
	all, err := cli.CallRoute(t, ctx, marketapi.ListingsRoute, marketapi.ListingsRequest{})
	for _, l := range all.Listings {
		out = append(out, cobra.CompletionWithDesc(l.ID.Short(), cli.Line(l.Title)))
	}
	return out, err
}

// formatPrice formats the stored price of a listing. A pipe gets it unchanged.
func formatPrice(t *cli.Terminal, stored string) string {
	p, err := listing.ParsePrice(stored, "")
	switch {
	case err != nil || !t.ForPerson():
		return stored
	case p.Kind == listing.PriceAmount || p.Kind == listing.PriceRange:
		return t.Language().FormatPrice(p.From, p.To, p.Unit, p.Per)
	case p.Kind == listing.PriceGift:
		return t.Tr("gift")
	}
	return stored
}
