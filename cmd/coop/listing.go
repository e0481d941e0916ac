package main

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/crdt/listing"
	"coop/node/wish"
	"coop/ui/api"
)

func listingCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "listing", Short: "Post and browse offers and requests", GroupID: "trade", Aliases: []string{"listings"},
	}
	c.AddCommand(listingAddCmd(t), listingListCmd(t), listingShowCmd(t), listingEditCmd(t), listingImportCmd(t),
		listingCloseCmd(t), listingReopenCmd(t))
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
	fs.StringVar(&f.expires, "expires", "", "when to hide the listing: 30d, 12h, 2027-01-31 or never")
	fs.StringArrayVar(&f.photos, "photo", nil, "a photo file; its location and date are removed (repeatable)")
}

// read returns the fields whose flags were given. The other fields are nil, so an edit leaves them unchanged.
func (f *listingFlags) read(t *terminal, c *cobra.Command) (l wish.Listing, err error) {
	given := func(name string, value *string) *string {
		if c.Flags().Changed(name) {
			return value
		}
		return nil
	}
	if f.offer && f.need {
		return l, usage("use either --offer or --need")
	}
	if c.Flags().Changed("text") {
		if f.text, err = t.readText(f.text); err != nil {
			return l, err
		}
	}
	l = wish.Listing{
		Title: given("title", &f.title), Text: given("text", &f.text), Category: given("category", &f.category),
		Price: given("price", &f.price), Quantity: given("quantity", &f.quantity), Place: given("place", &f.place),
	}
	if c.Flags().Changed("tags") {
		tags := strings.FieldsFunc(f.tags, func(r rune) bool { return r == ',' })
		l.Tags = &tags
	}
	if f.offer || f.need {
		kind := map[bool]string{true: "offer", false: "need"}[f.offer]
		l.Kind = &kind
	}
	if c.Flags().Changed("expires") {
		ms, err := t.parseExpiry(f.expires)
		if err != nil {
			return l, err
		}
		l.Expires = &ms
	}
	return l, nil
}

// parseExpiry parses --expires into Unix milliseconds, or 0 for "never". A date means the end of that local day.
func (t *terminal) parseExpiry(s string) (int64, error) {
	if s == "never" {
		return 0, nil
	}
	if d, err := parseDuration(s); err == nil {
		return t.now().Add(d).UnixMilli(), nil
	}
	if day, ok := listing.ParseDay(s, time.Local); ok {
		over := listing.EndOfDay(day)
		if over.Before(t.now()) {
			return 0, usage("%s is in the past", s)
		}
		return over.UnixMilli(), nil
	}
	return 0, usage("--expires must be like 30d, 12h, 2027-01-31 or never, not %q", s)
}

// parseDuration parses a positive duration in the form of [time.ParseDuration], or a number of days such as "30d".
func parseDuration(s string) (time.Duration, error) {
	hours := s
	if days, ok := strings.CutSuffix(s, "d"); ok {
		n, err := strconv.ParseUint(days, 10, 16)
		if err != nil {
			return 0, fmt.Errorf("%q is not a number of days", days)
		}
		hours = strconv.FormatUint(24*n, 10) + "h"
	}
	d, err := time.ParseDuration(hours)
	if err == nil && d <= 0 {
		err = fmt.Errorf("%s is not a positive duration", s)
	}
	return d, err
}

func listingAddCmd(t *terminal) *cobra.Command {
	var f listingFlags
	c := &cobra.Command{
		Use: "add --offer|--need --title T", Short: "Post an offer or a request",
		Example: `coop listing add --offer --title "Brown bread" --price "2.20 euro/piece" --category Bakery`,
		Args:    args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !f.offer && !f.need {
				return usage("use either --offer or --need")
			}
			l, err := f.read(t, c)
			if err == nil && len(f.photos) > 0 {
				l.Photos, err = t.addPhotos(c.Context(), nil, f.photos)
			}
			if err != nil {
				return err
			}
			return t.make(c.Context(), wish.AddListing{Listing: l}, "listing published", "coop listing list --mine")
		},
	}
	f.bind(c)
	return c
}

func listingEditCmd(t *terminal) *cobra.Command {
	var f listingFlags
	var keep, restore string
	c := &cobra.Command{
		Use: "edit ID", Short: "Edit or renew your listing", Args: args(cobra.ExactArgs(1)),
		Example: `coop listing edit k3fabcde --price "5 euro/kg" --expires 30d`,
		RunE: func(c *cobra.Command, a []string) error {
			l, err := f.read(t, c)
			if err == nil && (len(f.photos) > 0 || c.Flags().Changed("keep-photos")) {
				l.Photos, err = t.changePhotos(c, a[0], keep, f.photos)
			}
			if err != nil {
				return err
			}
			if (l == wish.Listing{}) == (restore == "") {
				return usage("give either the fields to change, such as --price, or an earlier version with --restore")
			}
			return t.make(c.Context(), wish.EditListing{ID: a[0], Listing: l, Restore: restore}, "listing updated")
		},
	}
	f.bind(c)
	c.Flags().StringVar(&keep, "keep-photos", "", `the photos to keep, in order, such as "3,1" ("" removes all)`)
	c.Flags().StringVar(&restore, "restore", "", `restore the version with this ID from "coop history"`)
	return c
}

func listingCloseCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "close ID", Short: "Close your listing", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			return t.make(c.Context(), wish.CloseListing{ID: a[0]}, "listing closed")
		},
	}
}

func listingReopenCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "reopen ID", Short: "Reopen your closed listing", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			return t.make(c.Context(), wish.ReopenListing{ID: a[0]}, "listing reopened")
		},
	}
}

func listingListCmd(t *terminal) *cobra.Command {
	var q api.ListingsQ
	c := &cobra.Command{
		Use: "list", Short: "Browse and search listings", Aliases: []string{"ls"}, Args: args(cobra.NoArgs),
		Example: "coop listing list --search bread --sort price",
		RunE: func(c *cobra.Command, _ []string) error {
			if err := oneOf("kind", q.Kind, string(listing.Offer), string(listing.Need)); err != nil {
				return err
			}
			if err := oneOf("sort", q.Sort, api.SortTitle, api.SortNewest, api.SortPrice); err != nil {
				return err
			}
			out, err := whole(t, c.Context(), api.ListingsR, q)
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				t.printListings(out.Listings)
				t.warn(out.Incomplete)
			})
		},
	}
	c.Flags().StringVar(&q.Search, "search", "", "show listings that contain all of these words")
	c.Flags().StringVar(&q.Kind, "kind", "", "filter by kind: offer or need")
	c.Flags().StringVar(&q.Category, "category", "", "filter by category")
	c.Flags().StringVar(&q.Tag, "tag", "", "filter by tag")
	c.Flags().StringVar(&q.Owner, "by", "", "filter by author")
	c.Flags().BoolVar(&q.Mine, "mine", false, "show only your listings")
	c.Flags().BoolVar(&q.All, "all", false, "include closed and expired listings")
	c.Flags().BoolVar(&q.Hidden, "hidden", false, "include hidden listings")
	c.Flags().StringVar(&q.Sort, "sort", "", "sort by title, newest or price (default: title)")
	c.Flags().BoolVar(&q.Newest, "newest", false, "same as --sort newest")
	atMostOne(c, "sort", "newest")
	return c
}

func (t *terminal) printListings(all []api.Listing) {
	var rows [][]string
	for _, l := range all {
		rows = append(rows, []string{
			t.id(l.ID.String()), t.cell(l.Kind), line(l.Title), line(t.price(l.Price)), line(l.Category),
			line(l.Owner.Name), listingStatus(l, t.cell),
		})
	}
	t.table([]string{"ID", "KIND", "TITLE", "PRICE", "CATEGORY", "BY", "STATUS"}, rows)
	t.note(oneOr(len(rows), "%d listing", "%d listings"), len(rows))
	if slices.ContainsFunc(all, func(l api.Listing) bool { return l.Apart != nil }) {
		t.note("  next: to review conflicting edits: coop listing show ID")
	}
}

// listingStatus describes the state of a listing, with each part worded by [terminal.cell] or [terminal.word].
func listingStatus(l api.Listing, word func(string) string) string {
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

func listingShowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "show ID", Short: "Show a listing and its comments", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			l, err := ask(t, c.Context(), api.ListingR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(l, func() { t.printListing(l) })
		},
	}
}

func (t *terminal) printListing(l api.Listing) {
	fmt.Fprintf(t.out, "%s: %s\n", t.word(l.Kind), line(l.Title))
	t.fields("price", t.price(l.Price), "quantity", l.Quantity, "category", l.Category,
		"tags", strings.Join(l.Tags, ", "), "place", l.Place, "photos", t.describePhotos(l),
		"code", l.Code, "list", l.List, "by", l.Owner.Name, "status", listingStatus(l, t.word),
		"", t.describeHiding(l.Hidden), "expires", t.whenSet(l.Expires),
		"id", l.ID.String())
	for _, a := range l.Apart {
		t.fields("conflict", t.describeConflict(a))
	}
	if l.Apart != nil {
		t.note("  next: choose the version to keep with `coop listing edit`, `close` or `reopen`")
	}
	t.printText(l.Text)
	t.printComments(l.ID, l.Comments, l.MoreComments)
}

// describeConflict describes the conflicting values of a field, each with its source and time.
func (t *terminal) describeConflict(a api.Apart) string {
	var values []string
	for _, v := range a.Values {
		by := v.Device
		if v.Author != nil && v.Author.ID != a.Values[0].Author.ID || a.Field == "text" {
			by = nameOf(v.Author)
		}
		values = append(values, fmt.Sprintf("%s (%s, %s)", cmp.Or(v.Value, t.tr("empty")), by, t.whenSet(v.Time)))
	}
	return t.label(a.Field) + ": " + t.list(values)
}
