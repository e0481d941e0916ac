//go:build !linux && !darwin && !windows

package desktop

// commandOf returns nil, so no process counts as one that the user has opened.
func commandOf(int) []string { return nil }
