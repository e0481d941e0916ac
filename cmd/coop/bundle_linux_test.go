package main_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"coop/internal/lab/tier"
)

// TestPipedJoinRequestIsReadOnce imports a request that needs approval from a pipe, alone and before another file.
func TestPipedJoinRequestIsReadOnce(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	v := newOfflineCoop(t)
	request, err := os.ReadFile(v.writeJoinRequest(v.dir))
	if err != nil {
		t.Fatal(err)
	}
	v.sync("bo")
	v.day = 20
	for _, others := range [][]string{nil, {v.file("bo")}} {
		r, w, err := os.Pipe()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write(request); err != nil { // it fits into the pipe's buffer
			t.Fatal(err)
		}
		w.Close()
		_, errs, status := v.try("ana", append([]string{"bundle", "read", fmt.Sprint("/dev/fd/", r.Fd())}, others...)...)
		r.Close()
		if status != 0 || !strings.Contains(errs, "! Cleo wants to join") {
			t.Errorf("with %v: status %d, %s", others, status, errs)
		}
	}
}
