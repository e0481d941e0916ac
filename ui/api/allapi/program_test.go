package allapi_test

import (
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"coop/ui/api"
	"coop/ui/words"
)

func TestNodeOfAnotherVersionIsRefused(t *testing.T) {
	current := api.HandlerWithoutNode(words.English, api.Process{})
	for name, c := range map[string]struct {
		node    http.Handler
		refused bool
	}{
		"the same version": {api.WithProgram("coop new", current), false},
		"another version":  {api.WithProgram("coop old", current), true},
		"no version":       {http.NotFoundHandler(), true},
	} {
		t.Run(name, func(t *testing.T) {
			err := api.Dial(serveOnSocket(t, c.node)).CheckProgram(t.Context(), "coop new")
			if !c.refused {
				if err != nil {
					t.Fatal(err)
				}
				return
			}
			if statusOf(t, err) != words.Unavailable || api.AsError(err).Code != "node/other-version" {
				t.Errorf("got %v, want node/other-version", err)
			}
		})
	}
}

// serveOnSocket serves h until the test ends, and returns the socket's path.
func serveOnSocket(t *testing.T, h http.Handler) string {
	dir, err := os.MkdirTemp("", "coop") // the path of t.TempDir is too long for a socket
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	socket := filepath.Join(dir, "node.sock")
	l, err := net.Listen("unix", socket)
	if err != nil {
		t.Fatal(err)
	}
	server := &httptest.Server{Listener: l, Config: &http.Server{Handler: h}}
	server.Start()
	t.Cleanup(server.Close)
	return socket
}
