package desktop

import (
	"fmt"
	"strings"
)

// commandOf returns the command line of a process, or nil if it is unknown or belongs to a system-wide service.
func commandOf(pid int) []string {
	groups := readFile(fmt.Sprintf("/proc/%d/cgroup", pid))
	if strings.Contains(groups, "/system.slice/") && groups != readFile("/proc/self/cgroup") {
		return nil
	}
	line, found := strings.CutSuffix(readFile(fmt.Sprintf("/proc/%d/cmdline", pid)), "\x00")
	if !found {
		return nil
	}
	return strings.Split(line, "\x00")
}
