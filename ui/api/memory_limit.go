package api

import "sync"

// The garbage collector lets the heap grow to twice what is in use. That is too much while a large file, its entries
// and the response are all held at once.
const (
	MinSoftLimit    = 120 << 20 // bytes; the program's mapped files come on top
	SoftHeadroom    = 60 << 20  // bytes above the live heap, for a node that is large already
	MinLimitedBytes = 32 << 10  // a smaller file has few entries, even if it is compressed
)

// SoftLimit counts the requests that hold the runtime's memory limit.
var SoftLimit struct {
	sync.Mutex
	Holders int
}
