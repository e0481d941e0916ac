package main

import (
	"math"
	"runtime"
	"slices"

	"coop/internal/lab/usage"
	"coop/internal/sim/flood"
)

// tinyActs names the floods of operations that do not need a new key for each record.
var tinyActs = []string{"invites", "seat passes", "withdrawn proposals", "votes", "payments", "requests", "rules",
	"hidings", "erasures", "nonsense"}

// liars returns a workload that applies the named floods, or all, while the tellers are offline. The tellers then
// return and commit them.
func liars(name string, size flood.Size, only ...string) work {
	floods := slices.DeleteFunc(slices.Clone(flood.Floods), func(f flood.Flood) bool {
		return only != nil && !slices.Contains(only, f.Name)
	})
	w := work{name: name, run: func(b *bench) {
		for _, f := range floods {
			b.flooded(f, flood.Size{Records: b.size(size.Records), Bytes: b.size(size.Bytes)})
		}
	}}
	for _, f := range floods {
		for _, line := range []string{"sent", "taken", "next act", "minuted", "heap", "next act then"} {
			w.lines = append(w.lines, f.Name+": "+line)
		}
	}
	return w
}

func megabytes(n int) flood.Size { return flood.Size{Records: math.MaxInt, Bytes: n * 1e6} }

// flooded prints the CPU cost of one flood, excluding the disk and the verification of the records' own signatures.
func (b *bench) flooded(f flood.Flood, size flood.Size) {
	v := flood.NewVillage(max(b.size(60), 5), b.size(300))
	rs, bytes := v.Flood(f, size), 0
	for _, r := range rs {
		bytes += len(r.Encode())
	}
	say := func(line, unit string, values ...float64) { b.print(f.Name+": "+line, len(rs), unit, values, nil) }
	next := func() (took []float64) {
		for range 5 {
			took = append(took, 1000*cpu(v.Next))
		}
		return took
	}
	before := heap()
	say("sent", "MB", float64(bytes)/1e6)
	say("taken", "s", cpu(func() { v.Take(rs...) }))
	waiting := heap()
	say("next act", "ms", next()...)
	say("minuted", "s", cpu(v.Minute))
	say("heap", "MB", max(waiting, heap())-before)
	say("next act then", "ms", next()...)
}

// cpu returns the CPU seconds that this process uses while do runs.
func cpu(do func()) float64 {
	before := usage.CPU()
	do()
	return (usage.CPU() - before).Seconds()
}

// heap returns the heap in use, in megabytes.
func heap() float64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return float64(m.HeapAlloc) / 1e6
}
