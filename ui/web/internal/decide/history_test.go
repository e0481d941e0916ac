package decide_test

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/ui/web/internal/webtest"
)

// versionsOf returns the addresses of the versions that a page links to, in order.
func versionsOf(page string) (all []string) {
	for _, m := range regexp.MustCompile(`href="([^"]*/history/[a-z2-7]{52}[^"]*)"`).FindAllStringSubmatch(page, -1) {
		all = append(all, m[1])
	}
	return slices.Compact(all)
}

// TestDraftVersionsAreComparedAndRestored checks authorship, comparing and restoring versions of a draft, and that restoring keeps concurrent
// edits.
func TestDraftVersionsAreComparedAndRestored(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	page := a.Post("/drafts/new", "title", "House rules", "text", "Close the door.")
	at := webtest.PagePath(page)
	nodetest.AwaitSame(ana, others[0])
	b.Post(at, "base", draftBase(b, at), "text", "Close the red door.")
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, a.Get(at), "Close the red door.", "Edit history")

	page = a.Get(at + "/history")
	webtest.WantText(t, page, "House rules", "Close the1 red2 door.1", "Words added: 1, removed: 0", "Words added: 3, removed: 0")
	all := versionsOf(page)
	if len(all) != 2 {
		t.Fatalf("the versions are %q", all)
	}
	latest, first := all[0], all[1]
	webtest.WantText(t, a.Get(latest), "Bo", "Current version", "Close the red door.")
	page = a.Get(first)
	webtest.WantText(t, page, "Differences", "Only in the current version", "This version Close the door.", "Restore this version")
	if !strings.Contains(page, "Close the <ins>red </ins>door.") {
		t.Errorf("no word is marked:\n%s", page)
	}
	compare := versionsOf(a.Get(at + "/history?with=" + first[strings.LastIndex(first, "/")+1:]))
	if page := a.Get(compare[1]); !strings.Contains(page, "Close the <del>red </del>door.") {
		t.Errorf("beside the first version no word is marked:\n%s", page)
	}

	base := webtest.HiddenValue(page, "base")
	b.Post(at, "base", draftBase(b, at), "text", "Close the red door. Sweep.")
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, a.Post(first, "base", base), "These edits by other people were kept too", "Sweep.")
	webtest.WantText(t, a.Get(at), "Close the door. Sweep.")
	page = a.Post(first, "base", webtest.HiddenValue(a.Get(first), "base"))
	if webtest.WantText(t, page, "Close the door. Edit"); webtest.PagePath(page) != at {
		t.Errorf("it ends on %s", webtest.PagePath(page))
	}
	a.PostExpecting(first, http.StatusBadRequest, "base", "x")
}

// TestOnlyTheOwnerRestoresAListing checks that only its owner can restore a version of a listing.
func TestOnlyTheOwnerRestoresAListing(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	at := webtest.PagePath(a.Post("/offers/new", "kind", "offer", "title", "Bread", "price", "3 euro", "text", "Every Friday."))
	a.Post(at+"/edit", "kind", "offer", "title", "Rye bread", "price", "4 euro", "text", "Every Monday.")
	nodetest.AwaitSame(ana, others[0])
	page := b.Get(at + "/history")
	webtest.WantText(t, page, "Price: €3.00 €4.00", "Title: Bread Rye bread", "Every FridayMonday.", "Type: Offer")
	all := versionsOf(page)
	first := all[len(all)-1]
	page = b.Get(first)
	webtest.WantText(t, page, "Price €3.00", "Every Friday.")
	if strings.Contains(webtest.MainText(page), "Restore this version") {
		t.Error("anybody can change an offer")
	}
	base := webtest.HiddenValue(a.Get(first), "base")
	a.Post(at, "do", "close")
	webtest.WantText(t, a.PostExpecting(first, http.StatusConflict, "base", base), "it was edited in the meantime")
	webtest.WantText(t, a.Post(first, "base", webtest.HiddenValue(a.Get(first), "base")), "Bread", "€3.00", "Every Friday.", "closed")
}

// TestConflictsAreShownUntilResolved checks that conflicting edits from two devices are shown until the owner resolves them.
func TestConflictsAreShownUntilResolved(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	phone := nodetest.JoinByPhone(t, street, ana.DeviceCode(0), "phone")
	street.Meet(ana, phone)
	phone.Await("it is let in", nodetest.Joined)
	a := webtest.OpenAsMember(t, ana)
	at := webtest.PagePath(a.Post("/offers/new", "kind", "offer", "title", "Bread", "price", "3 euro"))
	nodetest.AwaitSame(ana, phone)
	street.Part(phone)
	for i, h := range []*nodetest.House{ana, phone} {
		price := []string{"4 euro", "5 euro"}[i]
		h.Does(market.EditListing{ID: strings.TrimPrefix(at, "/offers/"), ListingFields: market.ListingFields{Price: &price}})
	}
	street.Meet(ana, phone)
	nodetest.AwaitSame(ana, phone)
	webtest.WantText(t, a.Get("/offers"), "Conflicting edits")
	webtest.WantText(t, a.Get(at), "Conflicting edits: price", "€4.00 · laptop · ", "€5.00 · phone · ")
	webtest.WantText(t, a.Get("/"), "You have 1 thing to do, Ana", "Edit conflicts", "Bread", ".00 / €", "Choose a version")
	webtest.WantText(t, a.Get("/news"), `"Bread" has conflicting edits from two of your devices`)
	a.Post(at+"/edit", "kind", "offer", "title", "Bread", "price", "5 euro")
	if strings.Contains(webtest.MainText(a.Get("/offers")), "Conflicting") {
		t.Error("what was settled is still marked")
	}
	webtest.WantNoText(t, a.Get("/"), "thing to do", "Edit conflicts")
}

// historyPages visits the pages of versions and conflicts.
func historyPages(t *testing.T, ctx context.Context) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	a, all := webtest.OpenAsMember(t, ana), append(others, ana)
	draft := others[0].Does(decide.DraftProposal{Title: "House rules for the shed",
		Text: "Close the door.\n\nThe light goes off at ten, and nobody works with the saw after eight."}).String()
	for i, says := range []string{
		"Close the door behind you.\n\nThe light goes off at ten, and nobody works with the saw after eight.",
		"Close the door behind you.\n\nThe light goes off at eleven, and nobody works with the saw after eight.\n\n- Sweep when you are done.",
	} {
		nodetest.AwaitSame(all...)
		all[i+1].Does(decide.EditText{Draft: draft, Text: says})
	}
	jam := webtest.PagePath(a.Post("/offers/new", "kind", "offer", "title", "Jam of elderberries", "price", "2 euro/jar", "place", "Depot"))
	a.Post(jam+"/edit", "kind", "offer", "title", "Jam of elderberries", "price", "2.50 euro/jar", "text", "Bring back the jar.")
	nodetest.AwaitSame(all...)
	text := versionsOf(a.Get("/drafts/" + draft + "/history"))
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	webtest.CheckPages(t, ctx, a, map[string]string{
		"history": "/drafts/" + draft + "/history", "version": text[2], "latest": text[0],
		"versions": text[1] + "?with=" + text[2][strings.LastIndex(text[2], "/")+1:],
		"compare":  "/drafts/" + draft + "/history?with=" + text[2][strings.LastIndex(text[2], "/")+1:],
	})
	phone := nodetest.Join(t, street, ana.DeviceCode(0), "phone")
	street.Meet(append(all, phone)...)
	phone.Await("it is let in", nodetest.Joined)
	nodetest.AwaitSame(append(all, phone)...)
	older := webtest.HiddenValue(a.Get(jam+"/edit"), "base")
	street.Part(phone)
	for price, h := range map[string]*nodetest.House{"3 euro/jar": ana, "4 euro/jar": phone} {
		h.Does(market.EditListing{ID: strings.TrimPrefix(jam, "/offers/"), ListingFields: market.ListingFields{Price: &price}})
	}
	for by, says := range map[*nodetest.House]string{ana: "Close the gate.", phone: "Close the window."} {
		by.Does(decide.EditText{Draft: draft, Text: says})
	}
	street.Meet(append(all, phone)...)
	nodetest.AwaitSame(append(all, phone)...)
	webtest.CheckPages(t, ctx, a, map[string]string{
		"offers-apart": "/offers", "offer-apart": jam, "offer-apart-edit": jam + "/edit", "draft-apart": "/drafts/" + draft,
		"offer-older": jam + "/edit with kind=offer&title=Jam&price=9+euro&base=" + older, "computers": "/computer",
	})
}

func TestHistoryGroupsASitting(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a := webtest.OpenAsMember(t, ana)
	text := "Bring"
	draft := ana.Does(decide.DraftProposal{Title: "Picnic", Text: text}).String()
	for i := range 36 {
		nodetest.AwaitSame(ana, others[0])
		text += fmt.Sprint(" thing", i)
		[]*nodetest.House{ana, others[0]}[i/18].Does(decide.EditText{Draft: draft, Text: text})
	}
	nodetest.AwaitSame(ana, others[0])

	history := "/drafts/" + draft + "/history"
	page := a.Get(history)
	webtest.WantText(t, page, "36 edits · Ana and Bo", "Words added: 36, removed: 0", "thing16 thing172 thing18")
	webtest.WantNoText(t, page, "Older versions")
	if rows := versionsOf(page); len(rows) != 2 {
		t.Errorf("the history has %d rows, want the sitting and the creation", len(rows))
	}
	page = a.Get(history + "?each=1")
	webtest.WantText(t, page, "Older versions")
	if rows := versionsOf(page); len(rows) != 30 {
		t.Errorf("the list of each edit has %d rows, want a full page", len(rows))
	}
}
