package nodetest

import (
	"bytes"
	"context"
	"io"
	"testing"

	"coop/node/backup"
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

// Restore returns the house of a new device on which a single backup was restored.
func Restore(t testing.TB, street *Street, single []byte, words, device string) *House {
	t.Helper()
	h, _, err := TryRestore(t, street, bytes.NewReader(single), words, device)
	if err != nil {
		t.Fatal(err)
	}
	return h
}

// TryRestore is like [Restore] for any backup, which may be refused.
func TryRestore(t testing.TB, street *Street, from io.Reader, words, device string) (*House, backup.Held, error) {
	t.Helper()
	h := house(t, street, device)
	dataDir, err := keys.Open(h.dir)
	if err != nil {
		t.Fatal(err)
	}
	held, err := start.Restore(dataDir, from, words, device)
	if err := dataDir.Close(); err != nil {
		t.Fatal(err)
	}
	if err != nil {
		return nil, held, err
	}
	h.openHome()
	h.start()
	h.t.Cleanup(h.Close)
	h.See() // as in "coop backup restore": the node's first pass adds the device
	return h, held, nil
}
