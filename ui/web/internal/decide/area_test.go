package decide_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/ui/web/internal/decide"
	"coop/ui/web/internal/webtest"
)

// TestPages checks every route and template of the area for accessibility, width and size.
func TestPages(t *testing.T) {
	tier.Long(t)
	tier.Pages(t)
	webtest.CheckEveryPage(t, decide.Area, webtest.PageGroups{
		"boards":    boardPages,
		"conduct":   conductPages,
		"decisions": decisionPages,
		"history":   historyPages,
		"meeting":   meetingPages,
		"papers":    paperPages,
		"poll":      pollPages,
		"room":      roomPages,
		"secret":    secretPages,
		"upgrade":   upgradePages,
	})
}

func TestEveryFormSignsOnce(t *testing.T) {
	tier.Long(t)
	webtest.CheckEveryForm(t, decide.Area,
		conductForms, decisionForms, meetingForms, pollForms, roomForms, secretForms,
	)
}
