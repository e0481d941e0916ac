//go:build !linux

package main_test

import "errors"

// Only Linux can mount a small tmpfs for a test.
func mountSmall(string, string) error { return errors.ErrUnsupported }

func unmount(string) {}

func remount(string, bool) error { return errors.ErrUnsupported }
