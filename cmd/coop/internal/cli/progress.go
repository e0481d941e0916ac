package cli

import (
	"context"
	"sync"
	"time"
)

// Progress is an [io.Writer] that counts bytes and reports the count periodically.
type Progress struct {
	t     *Terminal
	size  int64 // the expected total, or 0 if it is unknown
	Bytes int64
	next  time.Time

	endWait func() // see [Terminal.AwaitDownload]; may be nil
}

// ProgressInterval is the time between progress reports.
const ProgressInterval = 2 * time.Second

// ReportPeriodically calls report in the background at every progressInterval. The function that it returns ends the
// reports and waits for the current one.
func ReportPeriodically(ctx context.Context, report func(context.Context)) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var reporting sync.WaitGroup
	reporting.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(ProgressInterval):
				report(ctx)
			}
		}
	})
	return func() {
		cancel()
		reporting.Wait()
	}
}

// NoteWhileBusy tells a person periodically that the command is still working, until stop is called. It is for work
// whose size is unknown. Nothing else may write to the terminal meanwhile.
func (t *Terminal) NoteWhileBusy(ctx context.Context) (stop func()) {
	if !t.ForPerson() {
		return func() {}
	}
	return ReportPeriodically(ctx, func(context.Context) { t.Note("  still working") })
}

// NewProgress returns a writer that reports progress towards size bytes, or 0 if the size is unknown.
func (t *Terminal) NewProgress(size int64) *Progress {
	return &Progress{t: t, size: size, next: time.Now().Add(ProgressInterval)}
}

// AwaitDownload is like [Terminal.NewProgress] for a file that the node must first prepare. Until its first byte
// arrives or stop is called, it works like [Terminal.NoteWhileBusy].
func (t *Terminal) AwaitDownload(ctx context.Context) (p *Progress, stop func()) {
	p = t.NewProgress(0)
	p.endWait = t.NoteWhileBusy(ctx)
	return p, p.endWait
}

func (c *Progress) Write(b []byte) (int, error) {
	if c.endWait != nil && c.Bytes == 0 {
		c.endWait()
	}
	c.Bytes += int64(len(b))
	if time.Now().Before(c.next) {
		return len(b), nil
	}
	c.next = time.Now().Add(ProgressInterval)
	if c.size > 0 {
		c.t.Note("  %s of %s", c.t.Size(c.Bytes), c.t.Size(c.size))
	} else {
		c.t.Note("  %s so far", c.t.Size(c.Bytes))
	}
	return len(b), nil
}
