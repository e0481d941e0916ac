package service_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/market"
)

// offer returns a listing with the usual fields.
func offer(title, price string) market.ListingFields {
	kind := string(listing.Offer)
	return market.ListingFields{Kind: &kind, Title: &title, Price: &price}
}

func TestListingsCanBeClosedReopenedAndDiscussed(t *testing.T) {
	w, ana := found(t)
	bo := w.join(ana, "Bo")
	id := ana.mustRun(market.AddListing{ListingFields: offer("Apples", "2 hour")})
	typed, title := id.String(), "Red apples"
	edit := func(typed string, l market.ListingFields) market.EditListing {
		return market.EditListing{ID: typed, ListingFields: l}
	}
	retitle, below := market.ListingFields{Title: &title}, "-1 hour"
	bo.refused(edit(typed, retitle), "field/of-another", "title")
	ana.refused(edit(typed, market.ListingFields{}), "document/nothing-changed")
	ana.refused(edit(typed, market.ListingFields{Price: &below}), "field/wrong", "price, amount/below-zero")
	ana.refused(edit(typed[:3], retitle), "listing/short-id", typed[:3]+", 4")
	ana.refused(edit("2222", retitle), "listing/none", "2222")
	ana.mustRun(edit(typed[:6], retitle))
	ana.refused(market.AddListing{ListingFields: offer("", "")}, "field/wrong", "title/empty")
	bo.refused(market.CloseListing{ID: typed}, "field/of-another", "status")
	ana.mustRun(market.CloseListing{ID: typed})
	ana.refused(market.CloseListing{ID: typed}, "listing/closed-already")
	if l, _ := w.state().Listings.Get(id); l.Title != "Red apples" || l.Status != listing.Closed {
		t.Errorf("it is %q, %s", l.Title, l.Status)
	}
	ana.mustRun(market.ReopenListing{ID: typed})
	bo.mustRun(market.Comment{About: typed, Text: "how many?"})
	bo.refused(market.Comment{About: "2222", Text: "how many?"}, "about/none", "2222")
	bo.refused(market.Comment{About: typed}, "field/wrong", "comment/empty")
}

// TestListingExpiryMustBeInFuture checks that an expiry must be in the future by a trusted clock.
func TestListingExpiryMustBeInFuture(t *testing.T) {
	w, ana := found(t)
	soup := func(ends time.Time) market.AddListing {
		l, at := offer("Soup", ""), ends.UnixMilli()
		l.Expires = &at
		return market.AddListing{ListingFields: l}
	}
	ana.refused(soup(w.now.Add(-time.Hour)), "listing/ended")
	ana.clockDoubt = reason.New("clock/set-back")
	ana.refused(soup(w.now.Add(oneDay)), "clock/set-back")
	ana.mustRun(market.AddListing{ListingFields: offer("Soup", "")}) // has no expiry date
	ana.clockDoubt = nil
	id := ana.mustRun(soup(w.now.Add(oneDay)))
	w.now = w.now.Add(2 * oneDay)
	title := "Cold soup"
	ana.mustRun(market.EditListing{ID: id.String(), ListingFields: market.ListingFields{Title: &title}}) // keeps its expiry date
}

func TestBringListingsSkipsDuplicates(t *testing.T) {
	w, ana := found(t)
	eggs := offer("Eggs", "3 hour")
	eggs.Tags = &[]string{"fresh"}
	w.join(ana, "Bo").mustRun(market.AddListing{ListingFields: eggs}) // another member's listing is not a duplicate
	bread, title, price := eggs, "Bread", "4 hour"
	bread.Title = &title
	bring := func(want int, all ...market.ListingFields) string {
		t.Helper()
		ids, err := ana.tryRun(market.BringListings{Listings: all})
		if err != nil || len(ids) != want {
			t.Fatalf("%d listings were brought, want %d; %v", len(ids), want, err)
		}
		return append(ids, ana.id())[0].String()
	}
	ana.refused(market.BringListings{Listings: []market.ListingFields{eggs, offer("Pears", "-1 hour")}}, "listing/of", "Pears")
	ana.mustRun(market.CloseListing{ID: bring(2, eggs, bread, bread)})
	bring(0, eggs, bread)
	eggs.Price = &price
	bring(1, eggs)
}

// TestImportUpdatesMatchingListings checks that a matching row updates its listing, an identical row does
// nothing, and missing listings are closed only on request.
func TestImportUpdatesMatchingListings(t *testing.T) {
	_, ana := found(t)
	take := func(cmd market.ImportListings, want market.ImportSummary, records int) {
		t.Helper()
		_, got, err := cmd.Plan(&command.Author{View: ana.view(), Effects: service.AllEffects, Key: ana.key})
		same := slices.Equal(got.New, want.New) && slices.Equal(got.Changed, want.Changed) &&
			slices.Equal(got.Same, want.Same) && slices.Equal(got.Gone, want.Gone) &&
			slices.Equal(got.Foreign, want.Foreign) && len(got.Twice) == len(want.Twice)
		if err != nil || !same {
			t.Errorf("got %+v, %v, want %+v", got, err, want)
		}
		for i, why := range want.Twice {
			if !why.Equal(*got.Twice[i]) {
				t.Errorf("got %v, want %v", got.Twice[i], why)
			}
		}
		if ids, err := ana.tryRun(cmd); err != nil || len(ids) != records {
			t.Errorf("%d records came of it, %v, want %d", len(ids), err, records)
		}
	}
	file := func(rows string) market.ImportListings {
		return market.ImportListings{File: []byte("title,price\n" + rows), Unit: "hour", List: "shop"}
	}
	take(file("Apples,2\nPears,3\nPears,3\nPlums,4 gold\nPlums,5\n"), market.ImportSummary{
		New: []string{"Apples", "Pears", "Plums", "Plums"}, Foreign: []string{"gold"},
		Twice: []*reason.Reason{reason.New("import/same-row", 4, 3), reason.New("import/same-name", 5, 6, "Plums")},
	}, 4)
	take(file("Apples,2\nPears,4\nBread,1\n"), market.ImportSummary{
		New: []string{"Bread"}, Changed: []string{"Pears"}, Same: []string{"Apples"}, Gone: []string{"Plums", "Plums"},
	}, 2)
	closes := file("Apples,2\nPears,4\n")
	closes.CloseGone = true
	take(closes, market.ImportSummary{Same: []string{"Apples", "Pears"}, Gone: []string{"Bread", "Plums", "Plums"}}, 3)
	open := 0
	for _, l := range ana.state().Listings.All() {
		if l.Status == listing.Open {
			open++
		}
	}
	if open != 2 {
		t.Errorf("%d listings are open, want 2", open)
	}
}

// TestOneBadRowStopsImport checks that one bad row stops the whole import.
func TestOneBadRowStopsImport(t *testing.T) {
	_, ana := found(t)
	for _, test := range []struct {
		cmd  market.ImportListings
		code string
		says string
	}{
		{
			market.ImportListings{File: []byte("title,price\nApples,2\nPears,-1\n"), Unit: "hour"},
			"table/bad-rows", "import/cell(3, price, amount/below-zero",
		},
		{market.ImportListings{File: []byte("title,price,expires\nApples,2 hour,2020-01-01\n")}, "import/row", "2, listing/ended"},
		{market.ImportListings{File: []byte("title\nApples\n"), Unit: "HOUR"}, "import/unit", "HOUR, hour, [hour euro]"},
		{market.ImportListings{File: []byte("title\nApples\n"), Decimals: "dots"}, "import/decimals", "dots"},
	} {
		ana.refused(test.cmd, test.code, test.says)
	}
}

// TestOnlyOwnCommentsCanBeChanged checks that members can edit and withdraw only their own comments.
func TestOnlyOwnCommentsCanBeChanged(t *testing.T) {
	w, ana := found(t)
	bo := w.join(ana, "Bo")
	about := ana.mustRun(market.AddListing{ListingFields: offer("Apples", "")}).String()
	id := bo.mustRun(market.Comment{About: about, Text: "how many?"})
	says := func(want listing.Comment) {
		t.Helper()
		aboutID, _ := record.ParseID(about)
		want.ID, want.Owner, want.About = id, bo.id(), aboutID
		if c, _ := w.state().Comments.Get(id); c != want {
			t.Errorf("it is %+v, want %+v", c, want)
		}
	}
	ana.refused(market.EditComment{ID: id.String(), Text: "none"}, "field/of-another", "text")
	ana.refused(market.WithdrawComment{ID: id.String()}, "field/of-another", "withdrawn")
	bo.refused(market.EditComment{ID: id.String()}, "field/wrong", "comment/empty")
	bo.refused(market.EditComment{ID: about, Text: "how few?"}, "comment/none")
	bo.mustRun(market.EditComment{ID: id.String()[:6], Text: "how few?"})
	says(listing.Comment{Text: "how few?"})
	bo.mustRun(market.WithdrawComment{ID: id.String()})
	says(listing.Comment{Withdrawn: true})
	bo.refused(market.EditComment{ID: id.String(), Text: "many"}, "comment/withdrawn")
	bo.refused(market.WithdrawComment{ID: id.String()}, "comment/withdrawn")
}

// TestRestatingFieldResolvesConflict checks that restating a field resolves a conflict between two computers,
// even if the listing already shows that value.
func TestRestatingFieldResolvesConflict(t *testing.T) {
	w, ana := found(t)
	phone := ana.addDevice("phone")
	id := ana.mustRun(market.AddListing{ListingFields: offer("Apples", "2 hour")})
	apart := func(by command.Command, op document.Op) {
		t.Helper()
		at := phone.header(document.KindEdit)
		ana.mustRun(by)
		phone.add(at, document.Edit{Doc: id, Ops: []document.Op{op}}.Encode(), phone.key)
		if n := len(w.coop.Library().Conflicts(id)); n != 1 {
			t.Fatalf("%d fields were changed apart, want 1", n)
		}
	}
	settled := func(by command.Command, over string) {
		t.Helper()
		before, _ := w.state().Listings.Get(id)
		ana.mustRun(by)
		if after, _ := w.state().Listings.Get(id); after.Price != before.Price || after.Status != before.Status {
			t.Errorf("it became %+v, and was %+v", after, before)
		}
		if n := len(w.coop.Library().Conflicts(id)); n != 0 {
			t.Errorf("%d fields are not settled", n)
		}
		ana.refused(by, over)
	}
	edit := func(l market.ListingFields) market.EditListing {
		return market.EditListing{ID: id.String(), ListingFields: l}
	}
	price := "3 hour"
	apart(edit(market.ListingFields{Price: &price}), document.Put("price", "4 hour"))
	// The edit does not mention the price.
	ana.refused(edit(market.ListingFields{Title: offer("Apples", "").Title}), "document/nothing-changed")
	l, _ := w.state().Listings.Get(id)
	shown := l.Price.String()
	settled(edit(market.ListingFields{Price: &shown}), "document/nothing-changed")

	apart(market.CloseListing{ID: id.String()}, document.Put("status", "open"))
	if l, _ := w.state().Listings.Get(id); l.Status == listing.Closed {
		settled(market.CloseListing{ID: id.String()}, "listing/closed-already")
	} else {
		settled(market.ReopenListing{ID: id.String()}, "listing/open-already")
	}
}

// TestImportResolvesNoConflict checks that importing an export that contains both sides of a
// conflict does not resolve it.
func TestImportResolvesNoConflict(t *testing.T) {
	w, ana := found(t)
	phone := ana.addDevice("phone")
	l, says := offer("Bread", "2 hour"), "Baked on Friday."
	l.Text = &says
	id := ana.mustRun(market.AddListing{ListingFields: l})
	text := func(day string) []document.Op { return document.Diff("text", says, "Baked on "+day+".") }
	at, monday := phone.header(document.KindEdit), "Baked on Monday."
	ana.mustRun(market.EditListing{ID: id.String(), ListingFields: market.ListingFields{Text: &monday}})
	phone.add(at, document.Edit{Doc: id, Ops: text("Sunday")}.Encode(), phone.key)
	passages, err := w.coop.Library().Passages(id, nil, "text")
	both := document.Flat(passages)
	if err != nil || !strings.Contains(both, " / ") {
		t.Fatalf("the text is %q, %v", both, err)
	}
	file := func(text string) market.ImportListings {
		return market.ImportListings{File: []byte("title,kind,text,price,apart\nBread,offer," + text + ",2 hour,text: x / y\n")}
	}
	if ids, err := ana.tryRun(file(both)); err != nil || len(ids) != 0 {
		t.Errorf("%d records came of what was there, %v", len(ids), err)
	}
	if ids, err := ana.tryRun(file(monday)); err != nil || len(ids) != 1 {
		t.Errorf("%d records came of a choice, %v", len(ids), err)
	}
	if l, _ := w.state().Listings.Get(id); l.Text != monday {
		t.Errorf("the text is %q", l.Text)
	}
}

// TestRestoredVersionKeepsTimeDependentFields checks that restoring a version keeps the fields that depend on time,
// and is refused if the listing has changed since its owner saw it.
func TestRestoredVersionKeepsTimeDependentFields(t *testing.T) {
	w, ana := found(t)
	bo, first := w.join(ana, "Bo"), offer("Apples", "2 hour")
	first.Tags = &[]string{"sweet"}
	id := ana.mustRun(market.AddListing{ListingFields: first})
	later := offer("Red apples", "gift")
	later.Tags = &[]string{"sour"}
	ana.mustRun(market.EditListing{ID: id.String(), ListingFields: later})
	seen := w.coop.Library().Version(id)
	ana.mustRun(market.CloseListing{ID: id.String()})
	back := market.EditListing{ID: id.String(), Restore: id.String(), Base: seen}
	ana.refused(back, "document/changed-meanwhile")
	back.Base = w.coop.Library().Version(id)
	bo.refused(back, "field/of-another", "title")
	ana.mustRun(back)
	l, _ := w.state().Listings.Get(id)
	if l.Title != "Apples" || l.Price.String() != "2 hour" || !slices.Equal(l.Tags, []string{"sweet"}) ||
		l.Status != listing.Closed {
		t.Errorf("it is %+v", l)
	}
	back.Base = nil
	ana.refused(back, "document/nothing-changed")
	back.Restore = ana.coop.History().Coop().String()
	ana.refused(back, "version/no-edit")
}

// TestEmptyTagsEqualNoTags checks that no tags and an empty list of tags are the same.
func TestEmptyTagsEqualNoTags(t *testing.T) {
	_, ana := found(t)
	eggs := market.ListingFields{Kind: new("offer"), Title: new("Eggs")}
	ana.mustRun(market.AddListing{ListingFields: eggs})
	for _, eggs.Tags = range []*[]string{nil, {}} {
		if ids, err := ana.tryRun(market.BringListings{Listings: []market.ListingFields{eggs}}); err != nil || len(ids) != 0 {
			t.Errorf("tags %v: wrote %d records, %v", eggs.Tags, len(ids), err)
		}
	}
}
