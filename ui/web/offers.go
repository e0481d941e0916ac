package web

import (
	"net/url"
	"strconv"
	"time"

	"coop/crdt/listing"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// listingPage shows an offer or a request.
type listingPage struct {
	api.Listing
	Photo    int
	Activity listingActivity
	Deals    *listingDeals // nil under rules version 1
}

// PaymentLink returns the address of the payment form for the listing. Whoever does the work is paid: the owner of
// an offer, or the helper on a request.
func (p listingPage) PaymentLink() string {
	form, q := "/money/pay?", url.Values{"for": {p.ID.String()}}
	if p.IsPayee() {
		form = "/money/ask?"
	}
	if !p.Mine {
		q.Set("to", p.Owner.ID.String())
	}
	return form + q.Encode()
}

// IsPayee reports whether the user is the one to be paid for the listing.
func (p listingPage) IsPayee() bool { return p.Mine == (p.Kind == string(listing.Offer)) }

// HasOpenDeal reports whether the user has an unfinished deal on the listing. That makes its own payment, so the page
// then offers no separate one.
func (p listingPage) HasOpenDeal() bool { return p.Deals != nil && len(p.Deals.Open.Deals) > 0 }

// IsUnpaid reports whether the listing is a gift or a swap, for which no payment is expected.
func (p listingPage) IsUnpaid() bool {
	price, err := listing.ParsePrice(p.Price, "")
	return err == nil && (price.Kind == listing.PriceGift || price.Kind == listing.PriceBarter)
}

func offer(v *api.View, r *visit) (shown, error) {
	l, err := api.ListingR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if err != nil {
		return shown{}, err
	}
	d := listingPage{Listing: l}
	if d.Activity, err = findListingActivity(v, l.ID, record.ID{}); err != nil {
		return shown{}, err
	}
	if v.State.People.Rules >= 2 {
		deals, err := findListingDeals(v, l)
		if err != nil {
			return shown{}, err
		}
		d.Deals = &deals
	}
	listings, err := findPaymentListings(v, nil, d.Activity.ToPay...)
	if n, _ := strconv.Atoi(r.URL.Query().Get("photo")); 1 < n && n <= len(l.Photos) {
		d.Photo = n - 1
	}
	if len(l.Photos) > 0 && r.inside != nil {
		r.inside.node.LookAt(l.Photos[d.Photo].Large)
	}
	return shown{file: "offer", title: "{0}", of: l.Title, data: d, listings: listings,
		live: "head offer terms deals facts erase comments"}, err
}

// listingForm holds the initial values of the form that creates or edits a listing.
type listingForm struct {
	Listing  api.Listing
	New      bool
	Expires  string // the last day as YYYY-MM-DD, or empty
	Photos   []api.Photo
	Examples [2]string // prices in the co-op's units

	Base      string    // the version that the form edits
	Meanwhile []excerpt // the changes made since the version that was submitted
}

func newOffer(v *api.View, r *visit) (shown, error) {
	d := listingForm{New: true, Photos: photosForForm(v, r, nil), Examples: r.priceExamples(desk.Units(v.State))}
	return shown{file: "offer-edit", title: "Post an offer or request", data: d}, nil
}

func editOffer(v *api.View, r *visit) (shown, error) {
	l, err := api.ListingR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	d := listingForm{Listing: l, Photos: photosForForm(v, r, l.Photos), Examples: r.priceExamples(desk.Units(v.State))}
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
		d.Meanwhile = append(excerptsOf(changes(now.Since(was)), ""),
			compareTexts(was.Text("text"), now.Text("text"))...)
	}
	return shown{file: "offer-edit", title: "Edit {0}", of: l.Title, data: d}, err
}

// parseListingForm returns the listing that the submitted form describes.
func parseListingForm(v *visit) (l wish.Listing, err error) {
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
		ends = listing.EndOfDay(last).UnixMilli()
	}
	return wish.Listing{Kind: field("kind"), Title: field("title"), Text: field("text"), Price: &price,
		Category: field("category"), Quantity: field("quantity"), Place: field("place"), Expires: &ends,
		Photos: photosToKeep(v)}, nil
}

func addOffer(v *visit) (string, error) {
	l, err := parseListingForm(v)
	if err != nil {
		return "", err
	}
	made, err := v.do(wish.AddListing{Listing: l})
	return "/offers/" + made.ID.String(), err
}

func saveOffer(v *visit) (string, error) {
	l, err := parseListingForm(v)
	if err != nil {
		return "", err
	}
	base, err := baseOf(v)
	if err != nil {
		return "", err
	}
	id := v.PathValue("id")
	_, err = v.do(wish.EditListing{ID: id, Listing: l, Base: base})
	return "/offers/" + id, ignoreUnchanged(err)
}

func closeOffer(v *visit) (string, error) {
	_, err := v.do(wish.CloseListing{ID: v.PathValue("id")})
	return "", err
}

func reopenOffer(v *visit) (string, error) {
	_, err := v.do(wish.ReopenListing{ID: v.PathValue("id")})
	return "", err
}

// renewalPeriod is how long a listing stays up after it is renewed.
const renewalPeriod = 30 * 24 * time.Hour

func renewOffer(v *visit) (string, error) {
	ends := v.s.now().Add(renewalPeriod).UnixMilli()
	_, err := v.do(wish.EditListing{ID: v.PathValue("id"), Listing: wish.Listing{Expires: &ends}})
	return "", err
}
