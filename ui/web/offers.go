package web

import (
	"net/url"
	"strconv"
	"strings"
	"time"

	"coop/crdt/listing"
	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
)

// offersD is a page of offers and needs, and what was asked for.
type offersD struct {
	api.ListingsA
	Which, Search string
	Instead       string // words that were found in place of others, which nothing has; "": those that were typed
	More          string // the address of the next page; "": this is the last
}

// To is the address of those of another kind, with the same words.
func (d offersD) To(which string) string {
	q := url.Values{}
	for name, value := range map[string]string{"q": d.Search, "which": which} {
		if value != "" {
			q.Set(name, value)
		}
	}
	return strings.TrimSuffix("/offers?"+q.Encode(), "?")
}

// offersPage is how many stand on a page.
const offersPage = 60

func offers(v *api.View, r *visit) (shown, error) {
	q := r.URL.Query()
	d := offersD{Which: q.Get("which"), Search: strings.TrimSpace(q.Get("q"))}
	ask := api.ListingsQ{Search: d.Search, Newest: d.Search == "",
		Page: api.Page{After: q.Get("after"), Limit: offersPage}}
	switch d.Which {
	case "offer", "need":
		ask.Kind = d.Which
	case "mine":
		ask.Mine, ask.All = true, true
	case "over":
		ask.Over = true
	}
	var err error
	d.Instead, err = seek(v, d.Search, false, func(words string) (any bool, err error) {
		ask.Search = words
		d.ListingsA, err = api.ListingsR.Answer(v, ask)
		return len(d.Listings) > 0, err
	})
	if err != nil {
		return shown{}, err
	}
	if d.Next != "" {
		q.Set("q", ask.Search)
		q.Set("after", d.Next)
		d.More = "/offers?" + q.Encode()
	}
	return shown{file: "offers", title: "Offers and needs", data: d, live: "which listings"}, nil
}

// offerPageD is an offer or a need, and which of its photos is shown large.
type offerPageD struct {
	api.Listing
	Photo int
}

func offer(v *api.View, r *visit) (shown, error) {
	l, err := api.ListingR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	d := offerPageD{Listing: l}
	if n, _ := strconv.Atoi(r.URL.Query().Get("photo")); 1 < n && n <= len(l.Photos) {
		d.Photo = n - 1
	}
	if len(l.Photos) > 0 && r.inside != nil {
		r.inside.node.LookAt(l.Photos[d.Photo].Large)
	}
	return shown{file: "offer", title: "{0}", of: l.Title, data: d, live: "head offer terms facts erase comments"}, err
}

// offerD is what stands in the form of an offer or need before anybody types.
type offerD struct {
	Listing api.Listing
	New     bool
	Expires string // as a field for days has it
	Photos  []api.Photo

	Base      string       // the version that the form is made from
	Meanwhile []api.Change // what others changed since an older one, from which this person went on
}

func newOffer(v *api.View, r *visit) (shown, error) {
	d := offerD{New: true, Photos: photosShown(v, r, nil)}
	return shown{file: "offer-edit", title: "Offer or need something", data: d}, nil
}

func editOffer(v *api.View, r *visit) (shown, error) {
	l, err := api.ListingR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	d := offerD{Listing: l, Photos: photosShown(v, r, l.Photos)}
	if l.Expires != nil {
		d.Expires = l.Expires.Local().Format(time.DateOnly)
	}
	if err != nil {
		return shown{}, err
	}
	library := v.Coop.Library()
	d.Base = ids(library.Version(l.ID))
	if saw, err := baseOf(r); err == nil && len(saw) > 0 && ids(saw) != d.Base {
		was, wrong := library.ValueAt(l.ID, saw)
		if wrong != nil {
			return shown{}, wrong
		}
		now, _ := library.Value(l.ID)
		d.Meanwhile = changes(now.Since(was))
	}
	return shown{file: "offer-edit", title: "Change {0}", of: l.Title, data: d}, err
}

// listingOf reads the form of an offer or need.
func listingOf(v *visit) (l wish.Listing, err error) {
	price := v.s.called(v.voice).priceKept(v.typed("price"))
	field := func(name string) *string {
		typed := v.typed(name)
		return &typed
	}
	ends := int64(0)
	if typed := v.typed("expires"); typed != "" {
		last, ok := listing.ParseDay(typed, time.Local)
		if !ok {
			return l, reason.New("request/day", typed)
		}
		ends = last.AddDate(0, 0, 1).Add(-time.Millisecond).UnixMilli() // the whole day
	}
	return wish.Listing{Kind: field("kind"), Title: field("title"), Text: field("text"), Price: &price,
		Category: field("category"), Quantity: field("quantity"), Place: field("place"), Expires: &ends,
		Photos: photosOf(v)}, nil
}

func addOffer(v *visit) (string, error) {
	l, err := listingOf(v)
	if err != nil {
		return "", err
	}
	made, err := v.do(wish.AddListing{Listing: l})
	return "/offers/" + made.ID.String(), err
}

func saveOffer(v *visit) (string, error) {
	l, err := listingOf(v)
	if err != nil {
		return "", err
	}
	base, err := baseOf(v)
	if err != nil {
		return "", err
	}
	id := v.PathValue("id")
	_, err = v.do(wish.EditListing{ID: id, Listing: l, Base: base})
	return "/offers/" + id, unlessSaid(err)
}

func closeOffer(v *visit) (string, error) {
	_, err := v.do(wish.CloseListing{ID: v.PathValue("id")})
	return "", err
}

func reopenOffer(v *visit) (string, error) {
	_, err := v.do(wish.ReopenListing{ID: v.PathValue("id")})
	return "", err
}

// renewed is how much longer an offer stands that is renewed.
const renewed = 30 * 24 * time.Hour

func renewOffer(v *visit) (string, error) {
	ends := v.s.now().Add(renewed).UnixMilli()
	_, err := v.do(wish.EditListing{ID: v.PathValue("id"), Listing: wish.Listing{Expires: &ends}})
	return "", err
}
