package webtest

import (
	"slices"
	"testing"
	"time"
)

func ReportMilliseconds(b *testing.B, name string, runs int, do func()) {
	var took []time.Duration
	for range runs {
		began := time.Now()
		do()
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	b.ReportMetric(took[runs/2].Seconds()*1000, name+"-ms")
}
