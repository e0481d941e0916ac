package computer_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/sync/replica"
	"coop/ui/web/internal/webtest"
)

// TestBothSidesLearnOfRateLimits checks that both sides are told when a member's records are rate-limited, whether they arrive by file or
// by network, and that the receiver can accept the rest.
func TestBothSidesLearnOfRateLimits(t *testing.T) {
	tier.Long(t)
	street, ana, rest := nodetest.Willow(t, false, "Bo")
	bo := rest[0]
	street.Part(bo)
	text := strings.Repeat("🥕", 10_000)
	var list market.BringListings
	for i := range replica.Burst/len(text) + 20 {
		list.Listings = append(list.Listings, market.ListingFields{Kind: new("offer"), Title: new(fmt.Sprint("Carrots ", i)), Text: &text})
	}
	bo.Does(list)
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo)
	webtest.WantText(t, uploadSyncFiles(a, http.StatusOK, "", b.Post("/sync/stick", "do", "save")), "Bo made more changes", "has not imported")
	ana.Reopen() // restarting does not refill the quota
	a = webtest.OpenAsMember(t, ana)
	webtest.WantText(t, a.Get("/"), "has not imported")
	street.Meet(ana, bo)
	bo.Await("that he is told", func(v *view.View) bool { return v.Peers != nil && v.Peers[0].Delays })
	webtest.WantText(t, b.Get("/"), "Ana is accepting your changes slowly")
	home := a.Get("/")
	webtest.WantText(t, home, "Bo made more changes", "Propose expulsion")
	webtest.WantText(t, a.Post("/", "do", "allow", "who", webtest.HiddenValue(home, "who")), "Their changes will now be accepted")
	nodetest.AwaitSame(ana, bo)
	if strings.Contains(a.Get("/"), "made more changes") {
		t.Error("she is still told")
	}
}

func TestLimitOfPendingActionsIsExplained(t *testing.T) {
	tier.Long(t)
	street, ana, rest := nodetest.Willow(t, true, "Bo")
	bo := rest[0]
	street.Part(bo)
	pay := payments.Pay{Who: "treasury", Amount: "0.01"}
	for range 256 {
		bo.Does(pay)
	}
	bo.Refuses(pay, "act/backlog")
	webtest.WantText(t, webtest.OpenAsMember(t, bo).Get("/"), "256 pending actions have reached the limit")
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	bo.Does(pay)
}
