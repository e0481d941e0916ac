package keys

import "golang.org/x/sys/unix"

// memoryDir is empty because macOS has no memory-backed directory.
const memoryDir = ""

// bootID returns a value that identifies the current boot.
func bootID() string {
	id, _ := unix.Sysctl("kern.bootsessionuuid")
	return id
}
