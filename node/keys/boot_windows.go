package keys

import (
	"crypto/rand"

	"golang.org/x/sys/windows/registry"
)

// memoryDir would be a folder that is on no disk: there is none.
const memoryDir = ""

// bootID names the time since this user logged in, by a random value in a key of the registry that is on no disk.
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
