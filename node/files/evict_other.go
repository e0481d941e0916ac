//go:build !linux && !darwin && !windows

package files

// Evict does nothing, because Coop knows no way to drop a file from this system's cache.
func Evict(string) {}
