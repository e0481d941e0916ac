package host

import (
	"syscall"
	"testing"
	"time"

	"coop/internal/lab/target"
)

func processorTime(b *testing.B) time.Duration {
	var used syscall.Rusage
	must(b, syscall.Getrusage(syscall.RUSAGE_SELF, &used))
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}

// BenchmarkTargetSampleOpens measures the time from the click on a kind of sample to its Home.
func BenchmarkTargetSampleOpens(b *testing.B) {
	for _, kind := range []string{"food", "worker", "time-bank", "network"} {
		b.Run(kind, func(b *testing.B) {
			var used time.Duration
			for b.Loop() {
				before := processorTime(b)
				address, err := thisComputer{group: newGroup(b)}.OpenSampleOf(b.Context(), kind, "en")
				must(b, err)
				signIn(b, address)
				used += processorTime(b) - before
			}
			b.ReportMetric(used.Seconds()/float64(b.N), "cpu-s/op")
			target.MeanTime(b, b.N, 3*time.Second)
		})
	}
}
