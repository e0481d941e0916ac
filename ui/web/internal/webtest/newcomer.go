package webtest

import (
	"context"
	"io"
	"path/filepath"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/backup"
	"coop/node/keys"
	"coop/node/start"
	"coop/ui/api"
)

// testBeginner sets up a data folder on a test network, as the program does for the welcome pages.
type testBeginner struct {
	*User
	street *nodetest.Street
	peer   *nodetest.House // the node that a new one connects to, or nil
}

// NewBeginner returns a user with an empty data folder, who can found a co-op or join that of peer.
func NewBeginner(t *testing.T, street *nodetest.Street, peer *nodetest.House) *User {
	p := OpenAsNewcomer(t)
	p.Server.Begin(testBeginner{p, street, peer})
	return p
}

// validate runs setUp on a scratch folder and returns its error, because nodetest would fail the test instead.
func (b testBeginner) validate(setUp func(*keys.DataDir) (string, error)) error {
	dataDir, err := keys.Open(filepath.Join(b.TB.TempDir(), "scratch"))
	if err != nil {
		return err
	}
	defer dataDir.Close()
	_, err = setUp(dataDir)
	return err
}

func (b testBeginner) attach(h *nodetest.House) {
	b.Server.Attach(h.Node, api.Process{})
	if b.peer != nil {
		b.street.Meet(b.peer, h)
	}
}

func (b testBeginner) Found(_ context.Context, in start.FoundAs) error {
	err := b.validate(func(dataDir *keys.DataDir) (string, error) {
		return start.Found(dataDir, func(*record.Record) error { return nil }, in, time.Now())
	})
	if err == nil {
		b.attach(nodetest.FoundWith(b.TB, b.street, in))
	}
	return err
}

func (b testBeginner) Join(_ context.Context, in start.JoinAs) error {
	in.Device = "new computer"
	err := b.validate(func(dataDir *keys.DataDir) (string, error) { return start.Join(dataDir, in, time.Now()) })
	if err == nil {
		b.attach(nodetest.JoinWith(b.TB, b.street, in))
	}
	return err
}

func (b testBeginner) Restore(_ context.Context, from io.Reader, words string) (backup.Held, error) {
	restored, held, err := nodetest.TryRestore(b.TB, b.street, from, words, "new computer")
	if err == nil {
		start.LoanPhrase(restored.DataDir)
		b.attach(restored)
	}
	return held, err
}
