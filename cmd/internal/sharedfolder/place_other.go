//go:build !linux && !darwin && !windows

package sharedfolder

func isRemovable(string) bool { return false }
