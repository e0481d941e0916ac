package main_test

import (
	"fmt"
	"net"
	"net/http"
	"net/url"
	"regexp"
	"syscall"
	"testing"
	"time"

	"coop/internal/lab/tier"
)

// TestOpenTabsDoNotDelayShutdown stops the program while a browser holds its
// event streams, a request that it never finishes, and an unused connection.
func TestOpenTabsDoNotDelayShutdown(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	h := newClusterDir(t)
	h.createCoop("Ana", 0)
	node := h.startNode("Ana")
	out, errs, _ := h.tryCommand("Ana", "open", "--no-browser")
	address, err := url.Parse(regexp.MustCompile(`http://\S+`).FindString(out + errs))
	if err != nil {
		t.Fatal(err)
	}
	tab := openAddress(t, h.home("Ana"), address)
	for _, path := range []string{"/events", "/notices"} {
		stream, err := tab.browser.Get(tab.address + path)
		if err != nil || stream.StatusCode != http.StatusOK {
			t.Fatalf("%s: %v, %v", path, stream, err)
		}
		defer stream.Body.Close()
	}
	for _, sent := range []string{"", "POST /offers/new HTTP/1.1\r\n"} {
		c, err := net.Dial("tcp", address.Host)
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		fmt.Fprint(c, sent)
	}

	if err := node.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	kill := time.AfterFunc(maxSyncWait, func() { _ = node.Process.Kill() })
	defer kill.Stop()
	if err := node.Wait(); err != nil {
		t.Errorf("the program did not stop cleanly: %v", err)
	}
}
