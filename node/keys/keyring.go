package keys

import (
	"time"

	"coop/crdt/reason"
)

// maxKeyringWait leaves the user time to answer the keyring's unlock prompt.
const maxKeyringWait = time.Minute

// askKeyring returns the result of call, or an error if that takes too long. A
// locked keyring waits for its prompt forever, even where nobody can see it, and
// the library cannot cancel the call.
func askKeyring(call func() (string, error)) (string, error) {
	type result struct {
		value string
		err   error
	}
	done := make(chan result, 1)
	go func() {
		value, err := call()
		done <- result{value, err}
	}()
	select {
	case r := <-done:
		return r.value, r.err
	case <-time.After(maxKeyringWait):
		return "", reason.New("keys/keyring-silent", int(maxKeyringWait.Seconds()))
	}
}
