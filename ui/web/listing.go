package web

import (
	"net/url"
	"strconv"
	"time"

	"coop/crdt/listing"
	"coop/crdt/member"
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

func showListing(v *api.View, r *visit) (pageResult, error) {
	l, err := api.ListingR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if err != nil {
		return pageResult{}, err
	}
	d := listingPage{Listing: l}
	if d.Activity, err = findListingActivity(v, l.ID, record.ID{}); err != nil {
		return pageResult{}, err
	}
	if v.State.People.Has(member.Trading) {
		deals, err := findListingDeals(v, l)
		if err != nil {
			return pageResult{}, err
		}
		d.Deals = &deals
	}
	listings, err := findPaymentListings(v, nil, d.Activity.ToPay...)
	if n, _ := strconv.Atoi(r.query("photo")); 1 < n && n <= len(l.Photos) {
		d.Photo = n - 1
	}
	if len(l.Photos) > 0 && r.backend != nil {
		r.backend.node.LookAt(l.Photos[d.Photo].Large)
	}
	return pageResult{file: "offer", title: "{0}", titleArg: l.Title, data: d, listings: listings,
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

func showNewListing(v *api.View, r *visit) (pageResult, error) {
	d := listingForm{New: true, Photos: photosForForm(v, r, nil), Examples: r.priceExamples(desk.Units(v.State))}
	return pageResult{file: "offer-edit", title: "Post an offer or request", data: d}, nil
}

func showEditListing(v *api.View, r *visit) (pageResult, error) {
	l, err := api.ListingR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	d := listingForm{Listing: l, Photos: photosForForm(v, r, l.Photos), Examples: r.priceExamples(desk.Units(v.State))}
	if l.Expires != nil {
		d.Expires = l.Expires.Local().Format(time.DateOnly)
	}
	if err != nil {
		return pageResult{}, err
	}
	library := v.Coop.Library()
	d.Base = formatVersion(library.Version(l.ID))
	if saw, err := postedVersion(r); err == nil && len(saw) > 0 && formatVersion(saw) != d.Base {
		was, wrong := library.ValueAt(l.ID, saw)
		if wrong != nil {
			return pageResult{}, wrong
		}
		now, _ := library.Value(l.ID)
		d.Meanwhile = append(excerptsOf(apiChanges(now.Since(was)), ""),
			compareTexts(was.Text("text"), now.Text("text"))...)
	}
	return pageResult{file: "offer-edit", title: "Edit {0}", titleArg: l.Title, data: d}, err
}

// parseListingForm returns the listing that the submitted form describes.
func parseListingForm(v *visit) (l wish.Listing, err error) {
	price := v.s.withLatestNouns(v.translator).storedPrice(v.typed("price"))
	field := func(name string) *string { return new(v.typed(name)) }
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

func addListing(v *visit) (string, error) {
	l, err := parseListingForm(v)
	if err != nil {
		return "", err
	}
	return v.signAndOpen("/offers/", wish.AddListing{Listing: l})
}

func saveListing(v *visit) (string, error) {
	l, err := parseListingForm(v)
	if err != nil {
		return "", err
	}
	base, err := postedVersion(v)
	if err != nil {
		return "", err
	}
	id := v.PathValue("id")
	_, err = v.do(wish.EditListing{ID: id, Listing: l, Base: base})
	return "/offers/" + id, ignoreUnchanged(err)
}

// renewalPeriod is how long a listing stays up after it is renewed.
const renewalPeriod = 30 * 24 * time.Hour

func renewListing(v *visit) (string, error) {
	ends := v.s.now().Add(renewalPeriod).UnixMilli()
	return v.sign(wish.EditListing{ID: v.PathValue("id"), Listing: wish.Listing{Expires: &ends}})
}

// listingHelpers has the template helpers for listings and price lists.
type listingHelpers struct{ frame }

// Listings returns the template helpers for listings and price lists.
func (f frame) Listings() listingHelpers { return listingHelpers{f} }
