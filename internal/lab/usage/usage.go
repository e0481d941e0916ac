// Package usage measures processor time and disk space for benchmarks, on every system.
package usage
