// Package lazy computes package-level values on first use. Every command starts a new process, and few commands need
// the patterns and tables of the parsers. A value must depend only on constants.
package lazy

import (
	"regexp"
	"sync"
)

// Value is [sync.OnceValue] for the deterministic packages, which do not import sync. The result of compute must
// depend only on constants.
func Value[T any](compute func() T) func() T { return sync.OnceValue(compute) }

// Func is like [Value] for a function of one argument, such as a type. It keeps every result, so there must be few
// arguments.
func Func[K comparable, V any](compute func(K) V) func(K) V {
	var known sync.Map
	return func(key K) V {
		v, ok := known.Load(key)
		if !ok {
			v, _ = known.LoadOrStore(key, compute(key))
		}
		return v.(V)
	}
}

// Regexp returns a function that compiles a pattern once. The pattern must be a literal, so that a test can compile it.
func Regexp(pattern string) func() *regexp.Regexp {
	return Value(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}
