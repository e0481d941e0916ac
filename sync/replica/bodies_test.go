package replica_test

import (
	"strings"
	"testing"
	"time"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/sync/wire"
)

// cheated returns a node that wrote more than fits in one message, and another that received all of
// it header-only.
func cheated(t *testing.T) (w *world, ada, bo *node) {
	w = newWorld(t, "ada", "bo")
	ada, bo = w.nodes[0], w.nodes[1]
	i := must(bo.r.Import(wire.Bundle{Coop: w.coop}))
	for range 5 {
		r := ada.writeAny(document.KindCreate, bytesOf("long", record.MaxBodyLen))
		if err := i.Message(bo.now(), records(r.Erase())); err != nil {
			t.Fatal(err)
		}
	}
	if bo.commit(); len(bo.coop.Lacking()) != 5 {
		t.Fatal("header-only records are not taken")
	}
	return w, ada, bo
}

func TestBodiesAreAskedFor(t *testing.T) {
	w, ada, bo := cheated(t)
	w.dial(ada, bo)
	w.run()
	if n := len(bo.coop.Lacking()); n > 0 {
		t.Errorf("%d bodies did not come", n)
	}
}

// TestSyncFileReplyHasMissingBodies checks that the reply to a sync file has the bodies that its writer lacks.
func TestSyncFileReplyHasMissingBodies(t *testing.T) {
	_, ada, bo := cheated(t)
	carry := func(from, to *node, held ...[]record.ID) []record.ID {
		e := from.r.Export(held...)
		i := must(to.r.Import(must(e.Next()).(wire.Bundle)))
		for m := must(e.Next()); m != nil; m = must(e.Next()) {
			if err := i.Message(to.now(), overWire(m)); err != nil {
				t.Fatal(err)
			}
		}
		holds, _ := i.Holds()
		return holds
	}
	if carry(ada, bo, carry(bo, ada)); len(bo.coop.Lacking()) > 0 {
		t.Error("the bodies did not come")
	}
}

// requestsBodies reports whether a node requests bodies after a pull with this ending.
func (s *stage) requestsBodies(end wire.End) bool {
	s.ana.r.Pull(s.p.id)
	s.p.listen()
	return strings.Contains(strings.ToLower(kinds(s.p.say(end))), "lack")
}

// TestBodiesCostLittle checks that a peer that lacks the same bodies is not asked, that a large
// round causes a pause, and that bodies may not be trickled.
func TestBodiesCostLittle(t *testing.T) {
	s := newStage(t)
	c := s.chi.chain()
	rs := []*record.Record{c.next(document.KindEdit, []byte("x"), s.head()).Erase()}
	for range 300 {
		rs = append(rs, c.next(document.KindEdit, []byte("x")).Erase())
	}
	s.p.say(records(rs...))
	same := wire.End{HeaderOnly: s.ana.coop.HeaderOnlyDigest()}
	if s.p.say(same); s.requestsBodies(same) {
		t.Error("who lacks the same is asked")
	}
	if !s.requestsBodies(wire.End{}) {
		t.Fatal("who lacks nothing is not asked")
	}
	if s.p.say(wire.Bodies{}); s.requestsBodies(wire.End{}) {
		t.Error("asked again at once")
	}
	s.p = s.call(s.ana, "Chi", true).enter(s.chi.key)
	if s.p.say(same); s.requestsBodies(wire.End{}) {
		t.Error("asked again at once, in another session")
	}
	s.now = s.now.Add(6 * time.Second)
	if !s.requestsBodies(wire.End{}) {
		t.Fatal("never asked again")
	}
	if s.p.say(wire.Bodies{Left: 300}); !s.p.closed {
		t.Error("bodies may drip")
	}
}

// The bodies in a sync file cause one re-evaluation of their document, however many messages they
// take. Where space is short, a file lists few missing bodies.
func TestImportedBodiesRebuildDocumentOnce(t *testing.T) {
	s := newStage(t)
	c := s.chi.chain()
	var whole []*record.Record
	for range 20 {
		whole = append(whole, c.next(document.KindEdit, []byte("x"), s.head()))
	}
	for _, r := range whole {
		s.p.say(records(r.Erase()))
	}
	out := s.ana.r.Export()
	out.Brief()
	for m := must(out.Next()); m != nil; m = must(out.Next()) {
		if lack, ok := m.(wire.Lack); ok && len(lack.IDs) > 8 {
			t.Errorf("%d are named", len(lack.IDs))
		}
	}
	in := must(s.ana.r.Import(wire.Bundle{Coop: s.coop}))
	for _, r := range whole {
		if err := in.Message(s.now, records(r)); err != nil || len(s.ana.coop.Lacking()) != len(whole) {
			t.Fatalf("a body is taken alone: %v", err)
		}
	}
	if err := in.Close(); err != nil || s.ana.coop.Lacking() != nil {
		t.Errorf("the bodies are not taken: %v", err)
	}
}
