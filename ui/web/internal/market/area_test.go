package market_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/ui/web/internal/market"
	"coop/ui/web/internal/webtest"
)

// TestPages checks every route and template of the area for accessibility, width and size.
func TestPages(t *testing.T) {
	tier.Long(t)
	tier.Pages(t)
	webtest.CheckEveryPage(t, market.Area, webtest.PageGroups{
		"deal":   dealPages,
		"offers": offerPages,
		"photos": photoPages,
		"upload": uploadPages,
	})
}

func TestEveryFormSignsOnce(t *testing.T) {
	tier.Long(t)
	webtest.CheckEveryForm(t, market.Area,
		listingForms, dealForms,
	)
}
