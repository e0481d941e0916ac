package nodetest

import (
	"bytes"
	"context"
	"testing"

	"coop/node/keys"
	"coop/node/start"
)

// Backup returns a backup of the house's data directory.
func (h *House) Backup() []byte {
	h.t.Helper()
	var b bytes.Buffer
	if err := h.Backups.Send(context.Background(), &b); err != nil {
		h.t.Fatal(err)
	}
	return b.Bytes()
}

// Restore returns the house of a new device on which backup was restored.
func Restore(t testing.TB, street *Street, backup []byte, words, device string) *House {
	t.Helper()
	h := house(t, street, device)
	dataDir, err := keys.Open(h.dir)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := start.Restore(dataDir, bytes.NewReader(backup), words, device); err != nil {
		t.Fatal(err)
	}
	if err := dataDir.Close(); err != nil {
		t.Fatal(err)
	}
	h.openHome()
	h.start()
	h.t.Cleanup(h.Close)
	h.See() // as in "coop backup restore": the node's first pass adds the device
	return h
}
