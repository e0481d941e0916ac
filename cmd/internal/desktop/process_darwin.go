package desktop

import (
	"encoding/binary"
	"strings"

	"golang.org/x/sys/unix"
)

// commandOf returns the command line of one of the user's processes, or nil.
func commandOf(pid int) []string {
	// The answer has the number of words, the executable's path, padding, the words and the environment.
	const countBytes = 4
	b, err := unix.SysctlRaw("kern.procargs2", pid)
	if err != nil || len(b) < countBytes {
		return nil
	}
	count := int(binary.NativeEndian.Uint32(b))
	_, rest, _ := strings.Cut(string(b[countBytes:]), "\x00")
	words := strings.Split(strings.TrimLeft(rest, "\x00"), "\x00")
	return words[:min(count, len(words))]
}
