package allapi_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"strings"
	"syscall"
	"testing"

	"coop/crdt/reason"
	"coop/internal/lab/nodetest"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/words"
)

func TestOversizedRequestNamesLimit(t *testing.T) {
	ana, w := nodetest.Found(t, nodetest.NewStreet(), "Ana"), httptest.NewRecorder()
	r := httptest.NewRequest(http.MethodPost, api.Base+"do/pay", bytes.NewReader(make([]byte, 22<<20)))
	allapi.New(ana.Node, words.English, api.Process{}).ServeHTTP(w, r)
	if w.Code != http.StatusBadRequest || !strings.Contains(w.Body.String(), "the limit of 21 MiB") {
		t.Errorf("%d %s", w.Code, w.Body)
	}
}

// TestDiskErrorsAreExplained also checks that scripts still get the same code.
func TestDiskErrorsAreExplained(t *testing.T) {
	for errno, want := range map[syscall.Errno]string{
		syscall.ENOSPC: "the disk is full", syscall.EDQUOT: "the disk is full", syscall.EROFS: "the disk is read-only",
		syscall.EFBIG: "too large for this disk", syscall.EIO: "the disk did not respond",
	} {
		cause := fmt.Errorf("saving: %w", &fs.PathError{Op: "write", Path: "stick/file", Err: errno})
		for code, err := range map[string]error{"other": cause, "file/unwritten": reason.New("file/unwritten", "f", cause)} {
			if e := api.AsError(err); e.Code != code || !strings.Contains(e.Text, want) || e.Hint == "" {
				t.Errorf("%v: %+v", errno, e.Localized)
			}
		}
	}
}
