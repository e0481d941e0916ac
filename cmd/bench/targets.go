package main

// targets holds the upper limits of some lines. A limit applies to the ratio if the line has a baseline, and
// otherwise to the value.
var targets = map[string]float64{
	"W1":                                 1.2,
	"W1 peak memory":                     90,
	"W3 against writers who wait":        2,
	"search for a rare word":             50,
	"search for a word in every listing": 50,
	"search with facets":                 50,
	"search heap":                        150,
}

// judge compares a result with its target, if it has one. W1 must meet its target in every run, and the others in
// the median.
func (r *result) judge(values, raw []float64) {
	if r.Target = targets[r.Work]; r.Target == 0 {
		return
	}
	if r.Work == "W1" {
		for i := range values {
			r.Worst = max(r.Worst, round(values[i]/raw[i]))
		}
	}
	figure := r.Value
	if r.Ratio > 0 {
		figure = max(r.Ratio, r.Worst)
	}
	r.Missed = figure > r.Target
}
