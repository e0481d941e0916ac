package market_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/ui/web/internal/webtest"
)

// TestPostedOfferIsShownToEveryone checks that a posted offer is shown to its owner and to others.
func TestPostedOfferIsShownToEveryone(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	_ = street
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	page := a.Post("/offers/new", "kind", "offer", "title", "Bread", "price", "3.30 euro", "text", "Every *Friday*.")
	webtest.WantText(t, page, "Bread", "€3.30", "Every Friday.")
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, b.Get("/offers"), "Bread", "Ana")
}

// TestEndedListingsAreListedApart checks that closed and expired listings appear only under Ended, and among their owner's listings.
func TestEndedListingsAreListedApart(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	webtest.WantText(t, a.Get("/offers?which=over"), "No listings have ended yet.")
	a.Post("/offers/new", "kind", "offer", "title", "Plums", "expires", ana.Now().Format(time.DateOnly))
	a.Post(webtest.PagePath(a.Post("/offers/new", "kind", "offer", "title", "Honey")), "do", "close")
	a.Post("/offers/new", "kind", "offer", "title", "Bread")
	nodetest.AwaitSame(ana, others[0])
	for _, h := range []*nodetest.House{ana, others[0]} {
		h.Sleep(48 * time.Hour)
	}
	webtest.WantNoText(t, b.Get("/offers"), "Plums", "Honey")
	webtest.WantNoText(t, b.Get("/offers?which=over"), "Bread")
	webtest.WantText(t, b.Get("/offers?which=over&q=plum"), "Offer · Listing expired Plums")
	webtest.WantText(t, a.Get("/offers?which=mine"), "Offer · Listing expired Plums", "Offer · Listing closed Honey", "Offer Bread")
}

// TestMisspelledSearchFindsTheClosestWord checks that a misspelled search shows the results for the closest spelling.
func TestMisspelledSearchFindsTheClosestWord(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Chiara")
	a := webtest.OpenAsMember(t, ana)
	a.Post("/offers/new", "kind", "offer", "title", "Stone-oven Bread")
	others[0].Does(decide.OpenProposal{Title: "A bicycle for the depot"})
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, a.Get("/offers?q=bred"), "No exact matches. Showing results for “Bread”.", "Stone-oven Bread")
	webtest.WantNoText(t, a.Get("/offers?q=stone"), "No exact")
	webtest.WantNoText(t, a.Get("/offers?q=bicicle"), "Showing results")
	webtest.WantNoText(t, a.Get("/offers?q=bred&which=need"), "Showing results", "Stone-oven")
	webtest.WantText(t, a.Get("/find?q=bicicle"), "Showing results for “bicycle”.", "A bicycle for the depot")
	webtest.WantText(t, a.Get("/find?q=chiaro"), "Showing results for “Chiara”.", "People C")
	webtest.WantNoText(t, a.Get("/find?q=zebra"), "Showing results")
}

// TestStaleListingFormUndoesNoEdit checks that a stale form undoes no later edit. A conflict is refused and shown beside what was typed,
// and an untouched field resolves no conflict.
func TestStaleListingFormUndoesNoEdit(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	phone := nodetest.Join(t, street, ana.DeviceCode(0), "phone")
	street.Meet(ana, phone)
	phone.Await("it is let in", nodetest.Joined)
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, phone)
	at := webtest.PagePath(a.Post("/offers/new", "kind", "offer", "title", "Bread", "price", "3 euro", "text", "Old"))
	nodetest.AwaitSame(ana, phone)
	older := webtest.HiddenValue(a.Get(at+"/edit"), "base")
	b.Post(at+"/edit", "base", older, "kind", "offer", "title", "Bread", "price", "4 euro", "text", "New")
	nodetest.AwaitSame(ana, phone)
	webtest.WantText(t, a.Post(at+"/edit", "base", older, "kind", "offer", "title", "Rye", "price", "3 euro", "text", "Old"),
		"Rye", "€4.00", "New")

	page := a.PostExpecting(at+"/edit", http.StatusConflict, "base", older, "kind", "offer", "title", "Rye", "price", "5 euro",
		"text", "Old")
	webtest.WantText(t, page, "This listing changed while you were editing", "€3.00", "€4.00", "OldNew")
	if got := webtest.FieldValue(t, page, "price"); got != "5 euro" {
		t.Errorf("what was typed is gone: the price is %q", got)
	}
	newer := webtest.HiddenValue(page, "base")
	webtest.WantText(t, a.Post(at+"/edit", "base", newer, "kind", "offer", "title", "Rye", "price", "5 euro", "text", "New"), "€5.00")

	nodetest.AwaitSame(ana, phone)
	street.Part(phone)
	for price, h := range map[string]*nodetest.House{"6 euro": ana, "7 euro": phone} {
		h.Does(market.EditListing{ID: strings.TrimPrefix(at, "/offers/"), ListingFields: market.ListingFields{Price: &price}})
	}
	street.Meet(ana, phone)
	nodetest.AwaitSame(ana, phone)
	page = a.Get(at + "/edit")
	page = a.Post(at+"/edit", "base", webtest.HiddenValue(page, "base"), "kind", "offer", "title", "Barley",
		"price", webtest.FieldValue(t, page, "price"), "text", "New")
	webtest.WantText(t, page, "Barley", "€6.00", "€7.00")
}

// listingForms sends the forms for listings and comments.
func listingForms(t *testing.T, covered map[string]bool) {
	a := webtest.NewFormCoop(t, covered)
	ana := a.House
	jam := a.Send("/offers/new", "", "kind", "offer", "title", "Jam", "expires", ana.Now().AddDate(0, 0, 2).Format(time.DateOnly))
	a.Send(jam+"/edit", "", "title", "Plum jam")
	a.Send(jam+"/history/"+strings.TrimPrefix(jam, "/offers/"), "")
	a.Send(jam, "renew")
	a.Send(jam, "say", "text", "Two jars are left.")
	a.Send(jam, "reword", "new", "One jar is left.")
	a.Send(jam, "unsay")
	a.Send(jam, "close")
	a.Send(jam, "reopen")
	a.Send(jam, "close") // not a repeat, because it was reopened in between
	a.Send(strings.Replace(jam, "/offers/", "/erase/", 1), "")
	bread := "/offers/" + a.ByBo(market.AddListing{ListingFields: webtest.ListingCalled("Bread")})
	a.Send(bread, "hide", "why", "Spam")
	a.Send(bread, "show", "why", "A mistake")
}
