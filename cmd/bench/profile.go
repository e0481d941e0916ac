package main

import (
	"os"
	"path/filepath"
	"runtime"
	"runtime/pprof"
)

// profiles is the folder into which this process and its children write theirs; "": none are taken.
var profiles string

// profile begins those of a process, and returns what ends them.
func profile(process string) (end func()) {
	if profiles == "" {
		return func() {}
	}
	check(os.MkdirAll(profiles, 0o755))
	file := func(kind string) *os.File { // it is closed with the process
		f, err := os.Create(filepath.Join(profiles, process+"."+kind))
		check(err)
		return f
	}
	runtime.SetBlockProfileRate(100_000)
	check(pprof.StartCPUProfile(file("cpu")))
	return func() {
		pprof.StopCPUProfile()
		for _, kind := range []string{"allocs", "block"} {
			check(pprof.Lookup(kind).WriteTo(file(kind), 0))
		}
	}
}
