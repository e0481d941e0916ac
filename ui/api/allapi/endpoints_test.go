package allapi

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/ui/api"
	"coop/ui/words"
)

// TestEndpointsAreDistinct checks that no endpoint hides another.
func TestEndpointsAreDistinct(t *testing.T) {
	seen := map[string]bool{}
	for _, r := range Reference() {
		name := fmt.Sprint(r.Path, " POST=", r.Acts)
		if seen[name] {
			t.Errorf("%s is declared twice", name)
		}
		seen[name] = true
	}
}

func TestEndpointsMatchMethodAndPath(t *testing.T) {
	handler := New(nodetest.Found(t, nodetest.NewStreet(), "Ana").Node, words.English, api.Process{})
	for request, want := range map[string]bool{
		"GET status": true, "HEAD status": true, "POST status": false, "GET status/": false, "GET do/pay": false,
	} {
		method, path, _ := strings.Cut(request, " ")
		w := httptest.NewRecorder()
		handler.ServeHTTP(w, httptest.NewRequest(method, api.Base+path, nil))
		if (w.Code == http.StatusOK) != want || strings.Contains(w.Body.String(), "request/route") == want {
			t.Errorf("%s: got %d, %s", request, w.Code, w.Body)
		}
	}
}
