package main

import (
	"cmp"
	"errors"

	"coop/internal/lab/target"
)

// targets holds the upper limits of some lines. A limit applies to the ratio if the line has a baseline, and
// otherwise to the value. W1 and W3 have none; docs/internals/performance.md says why.
var targets = map[string]float64{
	"search for a rare word": 50,
	"search with facets":     50,
	"search heap":            150,
}

// judge compares a result's median with its target, if it has one. For W1 it notes the worst run.
func (r *result) judge(values, raw []float64) {
	if r.Work == "W1" {
		for i := range values {
			r.Worst = max(r.Worst, round(values[i]/raw[i]))
		}
	}
	r.Target = targets[r.Work]
	r.Missed = r.Target > 0 && r.checkTarget() != nil
}

func (r *result) checkTarget() error {
	return target.Check(r.Work, cmp.Or(r.Ratio, r.Value), 0, r.Target)
}

// missedTargets returns an error that names each result that missed its target, or nil.
func missedTargets(results []result) error {
	var missed []error
	for _, r := range results {
		if r.Missed {
			missed = append(missed, r.checkTarget())
		}
	}
	return errors.Join(missed...)
}
