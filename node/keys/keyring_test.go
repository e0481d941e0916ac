package keys

import (
	"testing"
	"testing/synctest"

	"coop/crdt/reason"
)

func TestSilentKeyringTimesOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		prompt := make(chan struct{})
		defer close(prompt)
		_, err := askKeyring(func() (string, error) { <-prompt; return "", nil })
		if !reason.Is(err, "keys/keyring-silent") {
			t.Errorf("got %v", err)
		}
	})
}
