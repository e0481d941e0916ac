package host

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestSampleStoryEndsByDayAndInThePast(t *testing.T) {
	for minutes := 0; minutes < 24*60; minutes += 20 {
		now := time.Date(2027, 1, 2, 0, minutes, 0, 0, time.UTC)
		start := sampleStart(now)
		end := start.Add(sampleDays * sampleDay)
		if start.Hour() < 9 || end.Hour() > 17 || !end.Before(now) || now.Sub(end) > 25*time.Hour {
			t.Errorf("at %v, the story runs from %v to %v", now, start, end)
		}
	}
}

func TestOnlyAbandonedSamplesAreRemoved(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	dir := filepath.Join(os.TempDir(), samplePrefix+"1")
	must(t, os.MkdirAll(filepath.Join(dir, "1"), 0o700))
	home, err := OpenKeys(t.Context(), filepath.Join(dir, "0"), nil)
	must(t, err)
	removeAbandonedSamples()
	_, err = os.Stat(dir)
	must(t, err)
	home.Close()
	removeAbandonedSamples()
	if _, err := os.Stat(dir); err == nil {
		t.Error("the abandoned sample is still there")
	}
}
