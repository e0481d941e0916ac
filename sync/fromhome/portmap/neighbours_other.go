//go:build !linux && !windows

package portmap

import "os/exec"

// neighbours returns the system's table of hardware addresses, or "".
func neighbours() string {
	table, _ := exec.Command("/usr/sbin/arp", "-an").Output()
	return string(table)
}
