package web_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/peers"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// staticText returns the text outside a page's live regions, which stays until a reload. It leaves out forms, which hold
// the user's input, and times, which change anyway.
func staticText(t *testing.T, path, page string) (says []string) {
	t.Helper()
	live := map[string]bool{}
	for _, m := range regexp.MustCompile(`#([\w-]+):outerMorph`).FindAllStringSubmatch(page, -1) {
		if live[m[1]] = true; strings.Count(page, ` id="`+m[1]+`"`) != 1 {
			t.Errorf("%s has not one region %q", path, m[1])
		}
	}
	var read func(*html.Node)
	read = func(n *html.Node) {
		switch text := strings.TrimSpace(n.Data); {
		case n.Type == html.TextNode && text != "":
			says = append(says, text)
		case slices.Contains([]string{"head", "form", "time"}, text):
		case slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == "id" && live[a.Val] }):
		default:
			for child := range n.ChildNodes() {
				read(child)
			}
		}
	}
	read(webtest.CheckHarmless(t, path, page))
	return says
}

// TestChangesByOthersStayInLiveRegions checks that everyday actions by others change only the live regions of a page.
func TestChangesByOthersStayInLiveRegions(t *testing.T) {
	tier.Long(t)
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	a, bo, all := webtest.OpenAsMember(t, ana), others[0], append(others, ana)
	bread := bo.Does(market.AddListing{ListingFields: webtest.ListingCalled("Bread")}).String()
	office := bo.Does(decide.OpenProposal{Title: "Bo pays", Text: "He can count.",
		Effects: []string{"office:Bo,treasurer", "budget:Bo,1 hour,flour"}}).String()
	text := bo.Does(decide.DraftProposal{Title: "House rules", Text: "Close the door."})
	draft := text.String()
	paid := ana.Does(payments.Pay{Who: "Bo", Amount: "2"}).String()
	unpaid := ana.Does(payments.Pay{Who: "Bo", Amount: "3"}).String()
	nodetest.AwaitSame(all...)
	a.Get("/") // the first visit shows an extra note
	before := map[string][]string{}
	for _, path := range []string{
		"/", "/news", "/offers", "/offers/" + bread, "/offers/" + bread + "/history", "/decisions", "/decisions/" + office,
		"/drafts/" + draft, "/bylaws", "/money", "/money/unpaid", "/money/statement", "/payments/" + paid, "/treasury", "/people",
		"/people/" + webtest.IDOf(bo), "/people/" + webtest.IDOf(ana), "/sync", "/trouble", "/records/" + paid, "/find?q=bread",
	} {
		before[path] = staticText(t, path, a.Get(path))
	}
	bo.Does(market.EditListing{ID: bread, ListingFields: market.ListingFields{
		Title: new("Rye bread"), Text: new("On Fridays"), Price: new("2 hour"), Place: new("Depot")}})
	bo.Does(market.CloseListing{ID: bread})
	bo.Does(market.AddListing{ListingFields: webtest.ListingCalled("White bread")})
	bo.Does(decide.EditText{Draft: draft, Text: "Close the shed."})
	others[1].Does(decide.EditText{Draft: draft, Text: "Close the gate.", Base: []record.ID{text}})
	bo.Does(payments.Accept{Payment: paid})
	bo.Does(payments.Decline{Payment: unpaid})
	bo.Does(payments.Pay{Who: "treasury", Amount: "1"})
	bo.Does(payments.Request{Who: "Ana", Amount: "1"})
	for _, h := range others {
		h.Does(market.Comment{About: office, Text: "Good."})
		h.Does(decide.Vote{Proposal: office, Option: "yes"})
	}
	nodetest.AwaitSame(all...)
	for path, said := range before {
		if now := staticText(t, path, a.Get(path)); !slices.Equal(said, now) {
			t.Errorf("%s goes on saying %q, and not %q", path, without(said, now), without(now, said))
		}
	}
}

func without(all, these []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(s string) bool { return slices.Contains(these, s) })
}

// TestSharedFiguresSayWhoHasSynced checks that pages with shared figures say how many other people have synced recently.
func TestSharedFiguresSayWhoHasSynced(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	a, poll := webtest.OpenAsMember(t, ana), ana.Does(decide.OpenProposal{Title: "A bell"}).String()
	nodetest.AwaitSame(append(others, ana)...)
	street.Part(ana)
	ana.Await("she is alone", func(v *view.View) bool { return !peers.OfflineSince(v).IsZero() })
	ana.Sleep(48 * time.Hour)
	for _, path := range []string{
		"/", "/money", "/money/statement", "/treasury", "/decisions", "/decisions/" + poll, "/people/" + webtest.IDOf(others[0]),
	} {
		webtest.WantText(t, a.Get(path), "0 of 2 others synced")
	}
}
