package webtest

import (
	"runtime"
	"runtime/debug"
	"slices"
	"testing"
	"time"

	"coop/internal/lab/target"
)

// ReportMilliseconds reports the median time of several runs.
func ReportMilliseconds(b *testing.B, name string, runs int, do func()) {
	WithinMilliseconds(b, name, target.None, runs, do)
}

// WithinMilliseconds is like [ReportMilliseconds], and fails the benchmark if the median is above limit.
func WithinMilliseconds(b *testing.B, name string, limit float64, runs int, do func()) {
	b.Helper()
	var took []time.Duration
	for range runs {
		began := time.Now()
		do()
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	target.AtMost(b, took[runs/2].Seconds()*1000, name+"-ms", limit)
}

// PeakMegabytes returns the most memory that the process has in use while do runs. It collects garbage as the program
// does, whatever GOGC is set to for the compiler's sake.
func PeakMegabytes(do func()) float64 {
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	debug.FreeOSMemory()
	done, peak := make(chan bool), make(chan uint64)
	go func() {
		var most uint64
		for running := true; running; {
			select {
			case running = <-done:
			case <-time.After(20 * time.Millisecond):
			}
			var stats runtime.MemStats
			runtime.ReadMemStats(&stats)
			most = max(most, stats.Sys-stats.HeapReleased)
		}
		peak <- most
	}()
	do()
	close(done)
	return float64(<-peak) / 1e6
}
