package home_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/ui/web/internal/home"
	"coop/ui/web/internal/webtest"
)

// TestPages checks every route and template of the area for accessibility, width and size.
func TestPages(t *testing.T) {
	tier.Long(t)
	tier.Pages(t)
	webtest.CheckEveryPage(t, home.Area, webtest.PageGroups{
		"edits":    editPages,
		"everyday": everydayPages,
		"help":     helpPages,
		"menus":    menuPages,
	})
}

func TestEveryFormSignsOnce(t *testing.T) {
	tier.Long(t)
	webtest.CheckEveryForm(t, home.Area,
		taskForms, menuForms, jobForms, editForms,
	)
}
