package filesync_test

import (
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
)

// TestLaterVersionsAreReported checks that notes and parcels of a later format are reported as such.
func TestLaterVersionsAreReported(t *testing.T) {
	s := nodetest.Found(t, nodetest.NewStreet(), "Ana").FileSyncer()
	note := s.Note(nil)
	for text, want := range map[string]string{
		strings.Replace(note, "have1", "HAVE2", 1):  "bundle/note-version(2, 1)",
		strings.Replace(note, "have1", "have12", 1): "bundle/note-version(12, 1)",
		"have 2": "bundle/note",
	} {
		if _, err := s.ReadNote(text); err == nil || err.Error() != want {
			t.Errorf("note %q: %v, want %s", text, err, want)
		}
	}
	if _, err := s.Exchange(t.Context(), record.Marshal([]any{2, "anything"})); !reason.Is(err, "pictures/version") {
		t.Errorf("a parcel of version 2: %v", err)
	}
}
