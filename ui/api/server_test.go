package api

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/ui/words"
)

// TestUnencodableResponseIsAnError: an answer that JSON cannot hold is an error that the reader
// sees, and no empty success.
func TestUnencodableResponseIsAnError(t *testing.T) {
	w := httptest.NewRecorder()
	(&Server{PlainSpeaker: DefaultSpeaker}).respond(w, map[string]any{"time": time.UnixMilli(record.MaxTime + 1).UTC()}, nil)
	var got struct{ Error *Error }
	if err := json.Unmarshal(w.Body.Bytes(), &got); err != nil {
		t.Fatalf("%q: %v", w.Body, err)
	}
	if w.Code != http.StatusInternalServerError || got.Error == nil || got.Error.Status != words.Failed {
		t.Errorf("answered %d %s", w.Code, w.Body)
	}
}
