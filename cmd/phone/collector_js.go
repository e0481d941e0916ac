package main

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

const (
	// minGCPercent keeps a large heap from running far ahead of its contents, because WebAssembly never gives memory
	// back.
	minGCPercent = 50

	// minHeapGoal is how far any heap may grow before it is collected. A start stays below it, and the beginning of an
	// initial sync needs few collections.
	minHeapGoal = 72 << 20

	// assumedLiveBytes stands in for a smaller live heap. The runtime scales its own minimum of 4 MiB by the
	// percentage, and takes that as the goal of the first collection.
	assumedLiveBytes = 4 << 20
)

// paceCollector sets the goal of the next garbage collection, and runs again after it. The first call turns on the
// collector, which node-worker.js has turned off.
func paceCollector() {
	sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(sample)
	live := max(int(sample[0].Value.Uint64()), assumedLiveBytes)
	debug.SetGCPercent(max(minGCPercent, 100*(minHeapGoal-live)/live))

	// The object has a pointer, so it is allocated by itself. Nothing refers to it, and the next collection frees it.
	runtime.AddCleanup(new(*int), func(struct{}) { paceCollector() }, struct{}{})
}
