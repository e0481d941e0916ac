//go:build !linux && !darwin && !windows

package letterbox

func isRemovable(string) bool { return false }
