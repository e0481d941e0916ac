package node_test

import (
	"bytes"
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/payments"
	"coop/node/view"
)

// panickingCommand is a command with a bug.
type panickingCommand struct{ payments.Pay }

func (panickingCommand) Records(*command.Author) ([]command.Unsigned, error) { panic("planted") }

// TestPanicFailsOneCall checks that a panic in a read or a command fails only that call, and is
// logged once.
func TestPanicFailsOneCall(t *testing.T) {
	ana, ctx := nodetest.Found(t, nodetest.NewStreet(), "Ana"), t.Context()
	var logged []string
	ana.OnBug = func(entry string) { logged = append(logged, entry) }
	want := func(err error, code string) {
		t.Helper()
		if !reason.Is(err, code) {
			t.Errorf("got %v, want %s", err, code)
		}
	}
	for range 2 {
		want(ana.Node.Read(ctx, func(*view.View) { panic("planted") }), "bug/view")
	}
	if len(logged) != 1 || !strings.Contains(logged[0], "panic=planted at=coop/node_test.TestPanicFailsOneCall") {
		t.Errorf("logged %q", logged)
	}
	before := ana.Store.Count()
	_, err := ana.Node.Do(ctx, panickingCommand{})
	if want(err, "bug/command"); ana.Store.Count() != before {
		t.Error("a command that panics was signed")
	}
	pay := payments.Pay{Who: "treasury", Amount: "1"}
	_, err = ana.Node.Do(ctx, pay, func(*view.View, []record.ID, error) { panic("planted") })
	if want(err, "bug/result"); ana.Store.Count() == before {
		t.Error("the payment was not saved")
	}
	if _, err := ana.Node.Do(ctx, pay); err != nil {
		t.Error(err)
	}
}

// TestPanicWhileWritingStopsWrites checks that a panic outside the rules stops the node from writing until
// it is restarted, and leaves backups working.
func TestPanicWhileWritingStopsWrites(t *testing.T) {
	ana, ctx := nodetest.Found(t, nodetest.NewStreet(), "Ana"), t.Context()
	ana.OnBug = func(string) {}
	pay := payments.Pay{Who: "treasury", Amount: "1"}
	_ = ana.FileSyncer().Do(ctx, func() error { panic("planted") })
	if _, err := ana.Node.Do(ctx, pay); err == nil || err.Error() != "node/stopped-writing(bug/stopped)" {
		t.Errorf("got %v, want the node to have stopped writing", err)
	}
	if err := ana.Backups.Send(ctx, new(bytes.Buffer)); err != nil {
		t.Error(err)
	}
	if err := ana.Node.Close(); err == nil {
		t.Error("Close reports no error")
	}
	ana.Node = nil // the house would report that error too
	ana.Store.Close()
	ana.DataDir.Close()
}
