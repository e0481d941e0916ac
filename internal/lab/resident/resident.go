// Package resident reads how much memory a process has in RAM. Only Linux reports that.
package resident

import (
	"fmt"
	"os"
	"strings"
)

// Memory holds a process's resident memory, in bytes.
type Memory struct {
	Now       float64
	Peak      float64 // unlike the figure from wait4, this does not start at the parent's size
	Anonymous float64 // the part of Now that is not mapped from files, which the system cannot reclaim
}

// Of returns the memory of a running process. It fails once the process has ended, even before anyone waits for it.
func Of(pid int) (Memory, error) {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return Memory{}, err
	}
	var m Memory
	for label, size := range map[string]*float64{"VmRSS:": &m.Now, "VmHWM:": &m.Peak, "RssAnon:": &m.Anonymous} {
		_, rest, _ := strings.Cut(string(status), label)
		if _, err := fmt.Sscan(rest, size); err != nil {
			return Memory{}, fmt.Errorf("reading %s of process %d: %w", label, pid, err)
		}
		*size *= 1024
	}
	return m, nil
}
