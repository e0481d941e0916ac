package computer_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/ui/web/internal/computer"
	"coop/ui/web/internal/webtest"
)

// TestPages checks every route and template of the area for accessibility, width and size.
func TestPages(t *testing.T) {
	tier.Long(t)
	tier.Pages(t)
	webtest.CheckEveryPage(t, computer.Area, webtest.PageGroups{
		"backup":    backupPages,
		"first":     startPages,
		"homes":     accountPages,
		"hosting":   hostingPages,
		"no-access": noAccessPages,
		"outbox":    outboxPages,
		"phone":     phonePages,
		"reminders": reminderPages,
		"reversals": reversalPages,
		"seat":      seatPages,
		"settings":  settingsPages,
	})
}

func TestEveryFormSignsOnce(t *testing.T) {
	tier.Long(t)
	webtest.CheckEveryForm(t, computer.Area,
		settingsForms, hostingForms, reversalForms, seatForms,
	)
}
