package portmap

import (
	"os/exec"
	"syscall"
)

// neighbours returns the system's table of hardware addresses, or "".
func neighbours() string {
	arp := exec.Command("arp", "-a")
	arp.SysProcAttr = &syscall.SysProcAttr{HideWindow: true}
	table, _ := arp.Output()
	return string(table)
}
