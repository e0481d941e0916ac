// Package lookalike detects names that people could mistake for each other, using the confusable
// skeletons of Unicode UTS 39.
//
// Use it for warnings and to decide what a node may do automatically. Its tables come from a
// library and change between versions, so the state machine must never depend on it.
package lookalike

import (
	"slices"
	"strings"
	"unicode"

	lru "github.com/hashicorp/golang-lru/v2"

	"coop/crdt/text"
)

// Names indexes values by the appearance of their names.
type Names[T any] map[string][]T

// Add indexes the value of under name.
func (n Names[T]) Add(name string, of T) {
	for _, k := range skeletons(name) {
		n[k] = append(n[k], of)
	}
}

// Like returns the values whose names equal or resemble name, ignoring case. The result may contain
// duplicates.
func (n Names[T]) Like(name string) (all []T) {
	for _, k := range skeletons(name) {
		all = append(all, n[k]...)
	}
	return all
}

// Alike reports whether two names are equal or look alike, ignoring case.
func Alike(a, b string) bool {
	n := Names[bool]{}
	n.Add(a, true)
	return n.Like(b) != nil
}

// Contains reports whether any word of name is [Alike] other.
func Contains(name, other string) bool {
	words := strings.FieldsFunc(name, func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) })
	return slices.ContainsFunc(words, func(word string) bool { return Alike(word, other) })
}

// skeletons returns two UTS 39 skeletons of name. Names are alike if they share either. The first
// is of the name as written, which matches I with l. The second is of the case-folded name, which
// matches Latin and Cyrillic letters across cases.
func skeletons(name string) [2]string {
	if k, ok := skeletonCache.Get(name); ok {
		return k
	}
	k := [2]string{"as written " + text.Fold(skeleton(name)),
		"in one case " + skeleton(text.Fold(name))}
	skeletonCache.Add(name, k)
	return k
}

// skeletonCache holds recent results of [skeletons]. Computing one takes microseconds, and a node
// compares every join request with every member after each change.
var skeletonCache = newCache()

func newCache() *lru.Cache[string, [2]string] {
	c, err := lru.New[string, [2]string](1 << 12)
	if err != nil {
		panic(err) // the size is not positive
	}
	return c
}
