package main

import (
	"bytes"
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"coop/crdt/record"
	"coop/node/store"
	"coop/node/view"
)

// disk holds the simulated delay and the fsync counter for all stores in this process.
var disk struct {
	slower time.Duration // extra delay per fsync; change only while no store is open
	syncs  atomic.Int64  // number of fsyncs by nodes
}

func openStore(dir string, counted bool) (*store.Store, error) {
	s, err := store.Open(dir)
	if err == nil {
		s.Synced = func() {
			time.Sleep(disk.slower)
			if counted {
				disk.syncs.Add(1)
			}
		}
	}
	return s, err
}

// onSlowDisk returns a workload that runs w once with a twentieth of its items and 8 ms added to each fsync of records.
// A final line counts the fsyncs of all its nodes since the co-op was founded.
func onSlowDisk(w work) work {
	return work{"slow disk", func(b *bench) {
		runs := b.runs
		b.runs, disk.slower = 1, 8*time.Millisecond
		disk.syncs.Store(0)
		w.run(b)
		b.print(w.name+" syncs", 0, "syncs", []float64{float64(disk.syncs.Load())}, nil)
		b.runs, disk.slower = runs, 0
	}, append(w.lines[:len(w.lines):len(w.lines)], w.name+" syncs")}
}

// loopback returns the bytes that all processes have sent over the loopback interface, including packet headers.
func loopback() float64 { return counter("/proc/net/dev", "lo:") }

// counter returns the number that follows word in a /proc file, or 0 if there is none.
func counter(file, word string) (n float64) {
	b, _ := os.ReadFile(file)
	_, behind, _ := bytes.Cut(b, []byte(word))
	fmt.Sscan(string(behind), &n)
	return n
}

// ownMemory returns this process's anonymous resident memory in megabytes. The system cannot reclaim that part.
func ownMemory() float64 { return counter("/proc/self/status", "RssAnon:") / 1024 }

// watchOwnMemory samples ownMemory 50 times a second. The returned function stops it and returns the maximum.
func watchOwnMemory() (most func() float64) {
	asked := make(chan float64)
	go func() {
		for peak := 0.0; ; {
			peak = max(peak, ownMemory())
			select {
			case asked <- peak:
				return
			case <-time.After(20 * time.Millisecond):
			}
		}
	}()
	return func() float64 { return <-asked }
}

// idled is the report of a child process whose node was idle.
type idled struct{ Core, Memory, Own, Written float64 }

// idle measures an idle node with 1,000 listings and one peer for a minute.
func (b *bench) idle() {
	a := b.found()
	defer a.close()
	b.fill(a, b.size(1000))
	var got idled
	b.child(&got, "idle", b.home(), a.invite(), fmt.Sprint(b.size(60000), "ms"))
	b.print("idle", 0, "% of a core", []float64{got.Core}, nil)
	b.print("idle memory", 0, "MB", []float64{got.Memory}, nil)
	b.print("idle memory that is no file's", 0, "MB", []float64{got.Own}, nil)
	b.print("idle disk", 0, "B", []float64{got.Written}, nil)
}

func rest(dir, code, long string) (out idled) {
	d, err := time.ParseDuration(long)
	check(err)
	p := joiner(dir, code, "Bo")
	defer p.close()
	p.online()
	p.await(func(v view.View) bool { return v.Joined && v.Me.ID != (record.ID{}) })
	time.Sleep(d / 4) // let the traffic caused by joining settle
	written := func() float64 { return counter("/proc/self/io", "\nwrite_bytes:") }
	wrote := written()
	out.Core = 100 * cpu(func() { time.Sleep(d) }) / d.Seconds()
	out.Written = written() - wrote
	out.Memory = counter("/proc/self/status", "VmRSS:") / 1024
	out.Own = ownMemory()
	return out
}
