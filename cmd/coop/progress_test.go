package main_test

import (
	"context"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"coop/cmd/coop/internal/cli"
)

func TestOnlyAPersonIsToldThatACommandIsStillWorking(t *testing.T) {
	for _, c := range []struct {
		name      string
		terminal  *cli.Terminal
		takes     time.Duration
		wantNotes int
	}{
		{"quick", &cli.Terminal{TTY: true}, cli.ProgressInterval / 2, 0},
		{"slow", &cli.Terminal{TTY: true}, cli.ProgressInterval * 5 / 2, 2},
		{"piped", &cli.Terminal{}, cli.ProgressInterval * 5 / 2, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			var notes strings.Builder
			c.terminal.Out = io.Discard
			c.terminal.Err = &notes
			c.terminal.Getenv = func(string) string { return "" }
			stop := c.terminal.NoteWhileBusy(context.Background())
			time.Sleep(c.takes)
			stop()
			time.Sleep(2 * cli.ProgressInterval)
			if want := strings.Repeat("  still working\n", c.wantNotes); notes.String() != want {
				t.Errorf("%s: got %q, want %q", c.name, notes.String(), want)
			}
		})
	}
}
