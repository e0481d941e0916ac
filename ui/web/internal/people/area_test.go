package people_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/ui/web/internal/people"
	"coop/ui/web/internal/webtest"
)

// TestPages checks every route and template of the area for accessibility, width and size.
func TestPages(t *testing.T) {
	tier.Long(t)
	tier.Pages(t)
	webtest.CheckEveryPage(t, people.Area, webtest.PageGroups{
		"classes":   classPages,
		"departure": departurePages,
		"handout":   handoutPages,
		"helpers":   helperPages,
		"joining":   joiningPages,
		"link":      linkPages,
		"movein":    moveInPages,
		"people":    peoplePages,
		"sealed":    sealedPages,
		"trouble":   problemPages,
	})
}

func TestEveryFormSignsOnce(t *testing.T) {
	tier.Long(t)
	webtest.CheckEveryForm(t, people.Area,
		invitationForms, classForms, helperForms, linkForms, joiningForms, forgetForms, sealedForms,
		departureForms,
	)
}
