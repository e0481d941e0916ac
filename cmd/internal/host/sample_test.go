package host

import (
	"os"
	"path/filepath"
	"testing"
)

func TestOnlyAbandonedSamplesAreRemoved(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	dir := filepath.Join(os.TempDir(), samplePrefix+"1")
	must(t, os.MkdirAll(filepath.Join(dir, "1"), 0o700))
	dataDir, err := OpenKeys(t.Context(), filepath.Join(dir, "0"), nil)
	must(t, err)
	removeAbandonedSamples()
	_, err = os.Stat(dir)
	must(t, err)
	dataDir.Close()
	removeAbandonedSamples()
	if _, err := os.Stat(dir); err == nil {
		t.Error("the abandoned sample is still there")
	}
}
