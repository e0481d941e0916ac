package allapi_test

import (
	"reflect"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/api/decideapi"
	"coop/ui/words"
)

// TestRoutesAreClosedToGuestsUnlessDeclared asks one route of each sort from a member's pages and from a guest's.
func TestRoutesAreClosedToGuestsUnlessDeclared(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	for status, isClosed := range map[member.Status]bool{member.StatusMember: false, member.StatusAssociate: true} {
		errs := nodetest.Ask(ana, func(v *view.View) (errs [2]error) {
			v.Me.Status = status
			pr := api.NewPresenter(v.ForPages(), words.Speaker{Language: words.English})
			_, errs[0] = decideapi.BylawsRoute.Answer(pr, api.Nothing{})
			_, errs[1] = booksapi.BudgetsRoute.Answer(pr, booksapi.BudgetsRequest{})
			return errs
		})
		if errs[0] != nil {
			t.Errorf("the bylaws are closed to a %s: %v", status, errs[0])
		}
		if got := reason.Is(errs[1], api.MembersOnly); got != isClosed {
			t.Errorf("the budgets for a %s: %v", status, errs[1])
		}
	}
}

// TestRoutesWithOneResponseAreScreenedAlike finds a new route that returns what another one screens.
func TestRoutesWithOneResponseAreScreenedAlike(t *testing.T) {
	screened := map[reflect.Type]string{}
	for _, e := range allapi.Reference() {
		if e.Screened {
			screened[e.Response] = e.Path
		}
	}
	if len(screened) < 29 {
		t.Errorf("only %d types of response are screened", len(screened))
	}
	for _, e := range allapi.Reference() {
		if other, ok := screened[e.Response]; ok && !e.Screened {
			t.Errorf("%s has no Screen, although %s has one for the same response", e.Path, other)
		}
	}
}
