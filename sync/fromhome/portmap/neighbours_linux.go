package portmap

import "os"

// neighbours returns the system's table of hardware addresses, or "".
func neighbours() string {
	table, _ := os.ReadFile("/proc/net/arp")
	return string(table)
}
