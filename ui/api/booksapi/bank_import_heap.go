package booksapi

import (
	"context"
	"math"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

// The garbage collector lets the heap grow to twice what is in use. That is too much while a large file, its entries
// and the response are all held at once.
const (
	minSoftLimit    = 120 << 20 // bytes; the program's mapped files come on top
	softHeadroom    = 60 << 20  // bytes above the live heap, for a node that is large already
	minLimitedBytes = 32 << 10  // a smaller file has few entries, even if it is compressed
)

// softLimit counts the requests that hold the runtime's memory limit.
var softLimit struct {
	sync.Mutex
	holders int
}

// LimitMemory has the garbage collector work harder instead of growing the heap, if q has a large file, until ctx ends.
// It leaves a limit that the user has set.
func (q BankImportRequest) LimitMemory(ctx context.Context) {
	if len(q.File) < minLimitedBytes || ctx.Done() == nil {
		return
	}
	softLimit.Lock()
	defer softLimit.Unlock()
	if softLimit.holders == 0 && debug.SetMemoryLimit(-1) != math.MaxInt64 {
		return
	}
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	if softLimit.holders == 0 {
		debug.SetMemoryLimit(max(minSoftLimit, int64(live[0].Value.Uint64())+softHeadroom))
	}
	softLimit.holders++
	context.AfterFunc(ctx, func() {
		softLimit.Lock()
		defer softLimit.Unlock()
		softLimit.holders--
		if softLimit.holders == 0 {
			debug.SetMemoryLimit(math.MaxInt64)
		}
	})
}
