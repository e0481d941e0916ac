package main

import (
	"os"
	"path/filepath"
	"runtime"
	"runtime/pprof"
)

// profiles is the directory for the profiles of this process and its children. If it is empty, profiling is off.
var profiles string

// profile starts profiling this process and returns a function that stops it.
func profile(process string) (end func()) {
	if profiles == "" {
		return func() {}
	}
	check(os.MkdirAll(profiles, 0o755))
	file := func(kind string) *os.File { // the file is closed when the process exits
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
