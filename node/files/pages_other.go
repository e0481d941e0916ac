//go:build !linux

package files

// SmallPages does nothing, because only Linux grows the pages of a file.
func SmallPages(string, int64) {}
