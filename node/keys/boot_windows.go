package keys

import (
	"crypto/rand"

	"golang.org/x/sys/windows/registry"
)

// memoryDir is empty because Windows has no memory-backed directory.
const memoryDir = ""

// bootID returns a value that identifies the current login session. It is a
// random value in a volatile registry key, which is never written to the disk.
func bootID() string {
	key, err := registry.OpenKey(registry.CURRENT_USER, "Volatile Environment", registry.QUERY_VALUE|registry.SET_VALUE)
	if err != nil {
		return ""
	}
	defer key.Close()
	const name = "COOP_LOGIN"
	id, _, err := key.GetStringValue(name)
	if err != nil {
		if id = rand.Text(); key.SetStringValue(name, id) != nil {
			return ""
		}
	}
	return id
}
