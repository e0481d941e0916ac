package main

import (
	"cmp"
	"fmt"
	"io"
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
		Use: "listing", Short: "What members offer and need", GroupID: "trade", Aliases: []string{"listings"},
	}
	c.AddCommand(listingAddCmd(t), listingListCmd(t), listingShowCmd(t), listingEditCmd(t), listingImportCmd(t),
		listingCloseCmd(t), listingReopenCmd(t))
	return c
}

// listingFlags are what a listing says; those that were given are sent.
type listingFlags struct {
	offer, need                                                  bool
	title, text, category, tags, price, quantity, place, expires string

	photos []string // files
}

func (f *listingFlags) bind(c *cobra.Command) {
	fs := c.Flags()
	fs.BoolVar(&f.offer, "offer", false, "you offer it")
	fs.BoolVar(&f.need, "need", false, "you need it")
	fs.StringVar(&f.title, "title", "", "one line")
	fs.StringVar(&f.text, "text", "", "more about it, Markdown; - reads standard input")
	fs.StringVar(&f.category, "category", "", "one word or two")
	fs.StringVar(&f.tags, "tags", "", "words, with commas between them")
	fs.StringVar(&f.price, "price", "", `"4.50 euro/kg", "2-3 hour", "gift", "swap for apples", or any words`)
	fs.StringVar(&f.quantity, "quantity", "", "how much there is")
	fs.StringVar(&f.place, "place", "", "where")
	fs.StringVar(&f.expires, "expires", "", "30d, 12h, a date such as 2027-01-31, or never")
	fs.StringArrayVar(&f.photos, "photo", nil, "a picture in a file, without where and when it was taken; "+
		"may be given many times")
}

// read turns the flags that were given into what somebody says of a listing.
func (f *listingFlags) read(t *terminal, c *cobra.Command) (l wish.Listing, err error) {
	given := func(name string, value *string) *string {
		if c.Flags().Changed(name) {
			return value
		}
		return nil
	}
	if f.offer && f.need {
		return l, usage("say --offer or --need, not both")
	}
	if c.Flags().Changed("text") {
		if f.text, err = t.textFrom(f.text); err != nil {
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
		ms, err := t.expiry(f.expires)
		if err != nil {
			return l, err
		}
		l.Expires = &ms
	}
	return l, nil
}

// textFrom returns a text, or what stands on standard input for "-".
func (t *terminal) textFrom(text string) (string, error) {
	if text != "-" {
		return text, nil
	}
	b, err := io.ReadAll(io.LimitReader(t.in, 1<<20))
	return string(b), err
}

// expiry reads when something is over, in unix milliseconds; 0 is never.
func (t *terminal) expiry(s string) (int64, error) {
	if s == "never" {
		return 0, nil
	}
	if d, err := parseDuration(s); err == nil {
		return t.now().Add(d).UnixMilli(), nil
	}
	if day, ok := listing.ParseDay(s, time.Local); ok {
		over := day.AddDate(0, 0, 1)
		if over.Before(t.now()) {
			return 0, usage("%s is over already", s)
		}
		return over.UnixMilli(), nil
	}
	return 0, usage("%q is no time: write 30d, 12h, 2027-01-31 or never", s)
}

// parseDuration reads Go's durations, and days.
func parseDuration(s string) (time.Duration, error) {
	hours := s
	if days, ok := strings.CutSuffix(s, "d"); ok {
		n, err := strconv.ParseUint(days, 10, 16)
		if err != nil {
			return 0, fmt.Errorf("%q is no number of days", days)
		}
		hours = strconv.FormatUint(24*n, 10) + "h"
	}
	d, err := time.ParseDuration(hours)
	if err == nil && d <= 0 {
		err = fmt.Errorf("%s is no time from now", s)
	}
	return d, err
}

func listingAddCmd(t *terminal) *cobra.Command {
	var f listingFlags
	c := &cobra.Command{
		Use: "add --offer|--need --title T", Short: "Offer something, or say what you need",
		Example: `coop listing add --offer --title "Brown bread" --price "2.20 euro/piece" --category Bakery`,
		Args:    args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !f.offer && !f.need {
				return usage("say --offer or --need")
			}
			l, err := f.read(t, c)
			if err == nil && len(f.photos) > 0 {
				l.Photos, err = t.addPhotos(c.Context(), nil, f.photos)
			}
			if err != nil {
				return err
			}
			return t.make(c.Context(), wish.AddListing{Listing: l}, "listed", "coop listing list --mine")
		},
	}
	f.bind(c)
	return c
}

func listingEditCmd(t *terminal) *cobra.Command {
	var f listingFlags
	var keep, restore string
	c := &cobra.Command{
		Use: "edit ID", Short: "Change or renew a listing of yours", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			l, err := f.read(t, c)
			if err == nil && (len(f.photos) > 0 || c.Flags().Changed("keep-photos")) {
				l.Photos, err = t.changePhotos(c, a[0], keep, f.photos)
			}
			if err != nil {
				return err
			}
			if (l == wish.Listing{}) == (restore == "") {
				return usage("say what to change, such as --price \"5 euro/kg\", or an edit to --restore")
			}
			return t.make(c.Context(), wish.EditListing{ID: a[0], Listing: l, Restore: restore}, "changed")
		},
	}
	f.bind(c)
	c.Flags().StringVar(&keep, "keep-photos", "", `which photos stay, in which order, such as "3,1"; "" is none`)
	c.Flags().StringVar(&restore, "restore", "", "an edit, as coop history shows it: say again what it said then")
	return c
}

func listingCloseCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "close ID", Short: "Close a listing of yours", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			return t.make(c.Context(), wish.CloseListing{ID: a[0]}, "closed")
		},
	}
}

func listingReopenCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "reopen ID", Short: "Open a closed listing of yours again", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			return t.make(c.Context(), wish.ReopenListing{ID: a[0]}, "reopened")
		},
	}
}

func listingListCmd(t *terminal) *cobra.Command {
	var q api.ListingsQ
	c := &cobra.Command{
		Use: "list", Short: "Show the listings", Aliases: []string{"ls"}, Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if err := oneOf("kind", q.Kind, string(listing.Offer), string(listing.Need)); err != nil {
				return err
			}
			out, err := whole(t, c.Context(), api.ListingsR, q)
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.listings(out.Listings) })
		},
	}
	c.Flags().StringVar(&q.Search, "search", "", "words that must all be in it")
	c.Flags().StringVar(&q.Kind, "kind", "", "only this kind: offer or need")
	c.Flags().StringVar(&q.Category, "category", "", "only this category")
	c.Flags().StringVar(&q.Tag, "tag", "", "only what has this tag")
	c.Flags().StringVar(&q.Owner, "by", "", "only those of this person")
	c.Flags().BoolVar(&q.Mine, "mine", false, "only yours")
	c.Flags().BoolVar(&q.All, "all", false, "also those that are closed or over")
	c.Flags().BoolVar(&q.Hidden, "hidden", false, "also those that are hidden")
	c.Flags().BoolVar(&q.Newest, "newest", false, "the latest first, not by title")
	return c
}

func (t *terminal) listings(all []api.Listing) {
	var rows [][]string
	for _, l := range all {
		rows = append(rows, []string{
			t.id(l.ID.String()), l.Kind, line(l.Title), line(l.Price), line(l.Category), line(l.Owner.Name),
			t.listingStatus(l),
		})
	}
	t.table([]string{"ID", "KIND", "TITLE", "PRICE", "CATEGORY", "BY", "STATUS"}, rows)
	t.note("%s", count(len(rows), "listing"))
	if slices.ContainsFunc(all, func(l api.Listing) bool { return l.Apart != nil }) {
		t.note("  next: what is apart was changed in two ways at the same time: coop listing show ID")
	}
}

// listingStatus says whether a listing is open, closed, or over by itself, that it is hidden, and that there is
// something to settle in it.
func (t *terminal) listingStatus(l api.Listing) string {
	status := l.Status
	if status == "open" && l.Over {
		status = "over"
	}
	if l.Erasing {
		return "to be erased"
	}
	if l.Hidden != nil {
		status += ", hidden"
	}
	if l.Apart != nil {
		status += ", apart"
	}
	return status
}

func listingShowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "show ID", Short: "Show one listing", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			l, err := ask(t, c.Context(), api.ListingR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(l, func() { t.listing(l) })
		},
	}
}

func (t *terminal) listing(l api.Listing) {
	fmt.Fprintf(t.out, "%s: %s\n", l.Kind, line(l.Title))
	t.fields("price", l.Price, "quantity", l.Quantity, "category", l.Category, "tags", strings.Join(l.Tags, ", "),
		"place", l.Place, "photos", photosOf(l), "code", l.Code, "list", l.List, "by", l.Owner.Name,
		"status", t.listingStatus(l), "hidden", t.hidden(l.Hidden), "expires", t.whenSet(l.Expires),
		"id", l.ID.String())
	for _, a := range l.Apart {
		t.fields("apart", t.apart(a))
	}
	if l.Apart != nil {
		t.note("  next: say what counts: coop listing edit, close or reopen")
	}
	t.text(l.Text)
	t.comments(l.ID, l.Comments, l.MoreComments)
}

// apart says what two computers wrote into a field at the same time.
func (t *terminal) apart(a api.Apart) string {
	var values []string
	for _, v := range a.Values {
		by := v.Device
		if v.Author != nil && v.Author.ID != a.Values[0].Author.ID || a.Field == "text" {
			by = nameOf(v.Author)
		}
		values = append(values, fmt.Sprintf("%s (%s, %s)", cmp.Or(v.Value, "nothing"), by, t.whenSet(v.Time)))
	}
	return a.Field + " became at the same time " + strings.Join(values, " and ")
}

// fields prints names and values, leaving out what is empty.
func (t *terminal) fields(pairs ...string) {
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			fmt.Fprintf(t.out, "  %-10s %s\n", pairs[i], line(pairs[i+1]))
		}
	}
}

func (t *terminal) whenSet(at *time.Time) string {
	if at == nil {
		return ""
	}
	return t.when(*at)
}

// text prints what a member wrote, a line at a time.
func (t *terminal) text(s string) {
	if s == "" {
		return
	}
	fmt.Fprintln(t.out)
	for l := range strings.SplitSeq(strings.TrimRight(s, "\n"), "\n") {
		fmt.Fprintln(t.out, "  "+line(l))
	}
}
