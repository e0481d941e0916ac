package hosting

import (
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
)

const maxQuotaSources = 10_000

// Quota limits how often each source may do something in an hour. It keeps addresses only in memory.
type Quota struct {
	perHour int

	mu   sync.Mutex
	uses *simplelru.LRU[netip.Prefix, []time.Time]
}

// NewQuota returns a quota that nobody has used.
func NewQuota(perHour int) *Quota {
	uses, _ := simplelru.NewLRU[netip.Prefix, []time.Time](maxQuotaSources, nil) // fails only for a size below 1
	return &Quota{perHour: perHour, uses: uses}
}

// Allow counts one use by a remote address, or reports that it has none left.
func (q *Quota) Allow(remote string, now time.Time) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	source := sourcePrefix(remote)
	uses, _ := q.uses.Get(source)
	uses = slices.DeleteFunc(uses, func(at time.Time) bool { return now.Sub(at) >= time.Hour })
	if len(uses) >= q.perHour {
		return false
	}
	q.uses.Add(source, append(uses, now))
	return true
}
