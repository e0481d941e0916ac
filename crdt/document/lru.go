package document

import (
	"github.com/hashicorp/golang-lru/v2/simplelru"

	"coop/crdt/history"
)

// lru is a cache by document that evicts the least recently used entry. It is an interface because a
// concrete generic type would be compiled again in every package that can reach a [Library].
type lru[V any] interface {
	Add(history.Ref, V) (evicted bool)
	Contains(history.Ref) bool
	Get(history.Ref) (V, bool)
	Len() int
	Peek(history.Ref) (V, bool)
	Purge()
	Remove(history.Ref) (present bool)
	RemoveOldest() (history.Ref, V, bool)
}

func newLRU[V any](size int, dropped func(history.Ref, V)) lru[V] {
	cache, err := simplelru.NewLRU(size, dropped)
	if err != nil {
		panic("document: " + err.Error())
	}
	return cache
}
