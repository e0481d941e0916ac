package main

import "runtime/debug"

const (
	// gcPercent keeps the heap from running far ahead of its contents, because WebAssembly never gives memory back.
	gcPercent = 50

	// ballastBytes lets the heap grow by half as much again between two collections. Otherwise a small heap would be
	// collected every few megabytes.
	ballastBytes = 40 << 20
)

// ballast counts as live heap. It is never touched, so the system gives it no memory.
//
// A percentage that follows the heap's size would be no substitute. The program learns of a collection only after the
// sweep, and a percentage that suited a small heap lets a larger one grow far until then.
//
//lint:ignore U1000 It only has to stay reachable.
var ballast []byte

// startCollector turns on the garbage collector, which node-worker.js has turned off.
func startCollector() {
	ballast = make([]byte, ballastBytes)
	debug.SetGCPercent(gcPercent)
}
