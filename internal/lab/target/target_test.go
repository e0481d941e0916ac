package target_test

import (
	"fmt"
	"math"
	"testing"
	"time"

	"coop/internal/lab/target"
)

type benchmark struct {
	metrics map[string]float64
	failure string
}

func (*benchmark) Helper()                               {}
func (*benchmark) Elapsed() time.Duration                { return time.Second }
func (b *benchmark) ReportMetric(n float64, unit string) { b.metrics[unit] = n }
func (b *benchmark) Error(args ...any)                   { b.failure = fmt.Sprint(args...) }

func TestOnlyAMissedTargetFails(t *testing.T) {
	for name, c := range map[string]struct {
		report func(*benchmark)
		want   string
	}{
		"at the limit": {func(b *benchmark) { target.AtMost(b, 50, "ms", 50) }, ""},
		"no target":    {func(b *benchmark) { target.AtMost(b, 1e9, "ms", target.None) }, ""},
		"above":        {func(b *benchmark) { target.AtMost(b, 51, "ms", 50) }, "ms is 51, and the target is at most 50"},
		"not a number": {func(b *benchmark) { target.AtMost(b, math.NaN(), "x", 1) }, "x is NaN, and the target is at most 1"},
		"enough":       {func(b *benchmark) { target.AtLeast(b, 99, "pairs", 99) }, ""},
		"below":        {func(b *benchmark) { target.AtLeast(b, 9, "n", 10) }, "n is 9, and the target is at least 10"},
		"quick":        {func(b *benchmark) { target.MeanTime(b, 10, 100*time.Millisecond) }, ""},
		"slow": {
			func(b *benchmark) { target.MeanTime(b, 5, 100*time.Millisecond) },
			"ms/op is 200, and the target is at most 100",
		},
	} {
		b := &benchmark{metrics: map[string]float64{}}
		c.report(b)
		if b.failure != c.want || len(b.metrics) != 1 {
			t.Errorf("%s: got the failure %q and the metrics %v, want %q and one metric", name, b.failure, b.metrics, c.want)
		}
	}
}
