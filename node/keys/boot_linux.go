package keys

import "os"

// memoryDir is a memory-backed directory.
const memoryDir = "/dev/shm"

// bootID returns a value that identifies the current boot.
func bootID() string {
	b, _ := os.ReadFile("/proc/sys/kernel/random/boot_id")
	return string(b)
}
