package home_test

import (
	"strings"
	"testing"

	"coop/node/nodetest"
	"coop/node/wish"
	"coop/sync/replica"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

// TestSearchFindsPeopleListingsAndProposals checks that one search finds people, listings and proposals.
func TestSearchFindsPeopleListingsAndProposals(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Émile")
	a := webtest.OpenAsMember(t, ana)
	a.Post("/offers/new", "kind", "offer", "title", "Emil and the detectives")
	others[0].Does(wish.OpenProposal{Title: "A key for Emile"})
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, a.Get("/find?q=emil"), "People É Émile Member", "Emil and the detectives", "A key for Emile")
	webtest.WantText(t, a.Get("/find?q=zebra"), "No results.")
	webtest.WantText(t, a.Get("/find"), "Search for people, listings and decisions.")
}

// TestSearchWarnsWhileSyncing checks that both search pages warn of missing results only while records are arriving.
func TestSearchWarnsWhileSyncing(t *testing.T) {
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	for _, path := range []string{"/find", "/offers"} {
		for _, peer := range []replica.Peer{{Live: true, Left: 500}, {Live: true, Equal: true}} {
			page := ana.ShowWith(path+"?q=rice", func(v *api.View) { v.Peers = []replica.Peer{peer} })
			if warns := strings.Contains(page, "still syncing"); warns != (peer.Left > 0) {
				t.Errorf("%s with %d records to come: warns %v", path, peer.Left, warns)
			}
		}
	}
}
