//go:build !linux

package files

// SmallPages does nothing: only on Linux do the pages of a file grow.
func SmallPages(string, int64) {}
