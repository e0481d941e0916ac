package main

import (
	"context"
	"sync"
	"time"
)

// progressWriter is an [io.Writer] that counts bytes and reports the count periodically.
type progressWriter struct {
	t     *terminal
	size  int64 // the expected total, or 0 if it is unknown
	bytes int64
	next  time.Time
}

// progressInterval is the time between progress reports.
const progressInterval = 2 * time.Second

// reportPeriodically calls report in the background at every progressInterval. The function that it returns ends the
// reports and waits for the current one.
func reportPeriodically(ctx context.Context, report func(context.Context)) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var reporting sync.WaitGroup
	reporting.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(progressInterval):
				report(ctx)
			}
		}
	})
	return func() {
		cancel()
		reporting.Wait()
	}
}

func (t *terminal) newProgress(size int64) *progressWriter {
	return &progressWriter{t: t, size: size, next: time.Now().Add(progressInterval)}
}

func (c *progressWriter) Write(b []byte) (int, error) {
	c.bytes += int64(len(b))
	if time.Now().Before(c.next) {
		return len(b), nil
	}
	c.next = time.Now().Add(progressInterval)
	if c.size > 0 {
		c.t.note("  %s of %s", c.t.size(c.bytes), c.t.size(c.size))
	} else {
		c.t.note("  %s so far", c.t.size(c.bytes))
	}
	return len(b), nil
}
