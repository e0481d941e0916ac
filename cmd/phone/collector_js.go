package main

import "runtime/debug"

const (
	// gcPercent keeps the heap from running far ahead of its contents, because WebAssembly never gives memory back.
	gcPercent = 50

	// ballastBytes adds 20 MiB, at that percentage, to the growth between two collections. Otherwise a small heap would
	// be collected every few megabytes.
	ballastBytes = 40 << 20
)

// ballast counts as live heap. It is never touched, so the system gives it no memory.
//
//lint:ignore U1000 It only has to stay reachable.
var ballast []byte

// startCollector turns on the garbage collector, which node-worker.js has turned off.
func startCollector() {
	ballast = make([]byte, ballastBytes)
	debug.SetGCPercent(gcPercent)
}
