package orders_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/ui/web/internal/orders"
	"coop/ui/web/internal/webtest"
)

// TestPages checks every route and template of the area for accessibility, width and size.
func TestPages(t *testing.T) {
	tier.Long(t)
	tier.Pages(t)
	webtest.CheckEveryPage(t, orders.Area, webtest.PageGroups{
		"client":           clientPages,
		"hours":            hoursPages,
		"job":              jobPages,
		"order":            orderPages,
		"order-correction": correctionPages,
		"order-day":        hubPages,
		"order-series":     seriesPages,
		"order-weekly":     weeklyOrderPages,
		"sale-day":         saleDayPages,
		"sales":            salePages,
		"service":          servicePages,
		"shelf":            shelfPages,
		"shift":            shiftPages,
		"supplier":         supplierPages,
	})
}

func TestEveryFormSignsOnce(t *testing.T) {
	tier.Long(t)
	webtest.CheckEveryForm(t, orders.Area,
		hoursForms, correctionForms, supplierForms, orderForms, releaseForm, weeklyOrderForms, saleForms, shelfForms,
		shiftForms, seriesForms, clientForms, saleDayForms, hubForms, serviceForms, jobForms,
	)
}
