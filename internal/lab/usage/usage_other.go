//go:build !unix

package usage

import (
	"io/fs"
	"time"
)

var started = time.Now()

// CPU approximates the processor time of this process by the time since it started.
func CPU() time.Duration { return time.Since(started) }

// Disk approximates the bytes that a file occupies by its length.
func Disk(info fs.FileInfo) int64 { return info.Size() }
