package web_test

import (
	"testing"

	"coop/ui/web/internal/webtest"
)

func TestEveryRouteIsClassifiedForPrivacy(t *testing.T) {
	listed := map[string]int{}
	for _, path := range append(stringsOf(t, "discreet.go", "discreetPages"), stringsOf(t, "guests.go", "guestPages")...) {
		listed[path]++
	}
	for _, s := range webtest.Site().Subjects {
		for _, route := range s.Routes {
			if n := listed[route.Path]; n != 1 {
				t.Errorf("%s is listed %d times: add it once to discreetPages or guestPages", route.Path, n)
			}
			delete(listed, route.Path)
		}
	}
	for path := range listed {
		t.Errorf("%s is not a route", path)
	}
}
