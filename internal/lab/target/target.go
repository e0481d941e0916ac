// Package target fails a benchmark that misses a stated target.
//
// Every target of the benchmarks goes through [Check]. State a time as a ratio to a baseline from the same run where
// there is one, because machines differ.
package target

import (
	"fmt"
	"math"
	"time"
)

// None is the limit of a figure that is only reported.
var None = math.Inf(1)

// A Benchmark is the part of [testing.B] that reports a figure.
type Benchmark interface {
	Helper()
	Elapsed() time.Duration
	ReportMetric(n float64, unit string)
	Error(args ...any)
}

// Check returns an error unless a figure is between least and most. A figure that is not a number misses any target.
func Check(name string, got, least, most float64) error {
	switch {
	case got >= least && got <= most:
		return nil
	case got < least:
		return fmt.Errorf("%s is %.4g, and the target is at least %.4g", name, got, least)
	}
	return fmt.Errorf("%s is %.4g, and the target is at most %.4g", name, got, most)
}

// AtMost reports a figure as [testing.B.ReportMetric] does, and fails the benchmark if it is above limit.
func AtMost(b Benchmark, got float64, unit string, limit float64) {
	b.Helper()
	report(b, got, unit, -None, limit)
}

// AtLeast is like [AtMost] for a figure that must not be below limit.
func AtLeast(b Benchmark, got float64, unit string, limit float64) {
	b.Helper()
	report(b, got, unit, limit, None)
}

// MeanTime fails the benchmark if its n iterations took longer than limit on average. Call it after the loop.
func MeanTime(b Benchmark, n int, limit time.Duration) {
	b.Helper()
	AtMost(b, 1000*b.Elapsed().Seconds()/float64(n), "ms/op", 1000*limit.Seconds())
}

func report(b Benchmark, got float64, unit string, least, most float64) {
	b.Helper()
	b.ReportMetric(got, unit)
	if err := Check(unit, got, least, most); err != nil {
		b.Error(err)
	}
}
