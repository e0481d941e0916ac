package replica_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/blob"
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/sync/replica"
	"coop/sync/wire"
)

// bytesOf returns n bytes of unique content.
func bytesOf(what string, n int) []byte {
	b := make([]byte, n)
	rand.NewChaCha8(seedOf(what)).Read(b)
	return b
}

// has stores blobs on a node and returns them as another node would seek them.
func (n *node) has(all ...[]byte) (sought []replica.Sought) {
	if n.blobs == nil {
		n.blobs = map[record.ID][]byte{}
	}
	for _, b := range all {
		n.blobs[blob.Name(b)] = b
		sought = append(sought, replica.Sought{ID: blob.Name(b), Pieces: blob.MaxPieces})
	}
	return sought
}

// keep stores received blobs.
func (n *node) keep() {
	for len(n.receivedBlobs) > 0 && !n.slow {
		n.has(n.receivedBlobs[0].Bytes)
		n.receivedBlobs = n.receivedBlobs[1:]
		n.r.Kept()
		n.commit()
	}
}

// give answers a peer's blob request, as the real node does.
func (n *node) give(id replica.SessionID) (wire.Message, bool) {
	want, ok := n.r.Wanted(id)
	for _, name := range want.Blobs {
		if b, held := n.blobs[name]; held {
			p, _ := blob.Cut(b, want.At)
			return wire.Piece{Piece: p}, n.corruptPieces == nil || !n.corruptPieces(want.At)
		}
	}
	return wire.Piece{}, ok
}

func (n *node) seek(sought []replica.Sought) {
	n.r.Seek(sought)
	n.commit()
}

// silent makes a node ignore blob requests.
func silent(uint64) bool { return true }

func holds(t *testing.T, n *node, all ...[]byte) {
	t.Helper()
	for i, b := range all {
		if !bytes.Equal(n.blobs[blob.Name(b)], b) {
			t.Errorf("%s lacks blob %d", n.name, i)
		}
	}
}

// asked returns how many blobs were requested from one side, and in how many messages.
func (l *link) asked(by int) (blobs, messages int) {
	for _, m := range l.sentMessages[by] {
		if w, ok := m.(wire.Want); ok {
			blobs, messages = blobs+len(w.Blobs), messages+1
		}
	}
	return blobs, messages
}

// TestBlobsArriveInPieces checks that sought blobs arrive in pieces from any peer that has them.
func TestBlobsArriveInPieces(t *testing.T) {
	w := newWorld(t, "ana", "bo")
	ana, bo := w.nodes[0], w.nodes[1]
	all := [][]byte{bytesOf("a", 1), bytesOf("b", blob.PieceLen), bytesOf("c", blob.MaxLen), bytesOf("d", 70_000)}
	bo.seek(ana.has(all...))
	l := w.dial(ana, bo)
	holds(t, bo, all...)
	if blobs, messages := l.asked(1); blobs != 8 || messages != 8 {
		t.Errorf("%d asked for in %d messages, for 8 pieces", blobs, messages)
	}
}

// TestInterruptedBlobResumesFromAnotherPeer checks that another peer sends only the missing pieces of an interrupted
// blob.
func TestInterruptedBlobResumesFromAnotherPeer(t *testing.T) {
	w := newWorld(t, "ana", "bo", "chiara")
	ana, bo, chiara := w.nodes[0], w.nodes[1], w.nodes[2]
	large := bytesOf("large", blob.MaxLen)
	sought := ana.has(large)
	chiara.has(large)
	first := w.dial(ana, bo)
	pieces := 0
	first.cut = func(from int, m wire.Message) bool {
		if _, piece := m.(wire.Piece); piece {
			pieces++
		}
		return pieces == 3
	}
	bo.seek(sought)
	w.run()
	if holds := bo.blobs[blob.Name(large)]; holds != nil || first.up {
		t.Fatalf("Bo has %d bytes, and Ana is there: %v", len(holds), first.up)
	}
	second := w.dial(chiara, bo)
	holds(t, bo, large)
	if _, messages := second.asked(1); messages != blob.MaxPieces-2 {
		t.Errorf("Chiara gave %d pieces of 4, after 2", messages)
	}
}

// TestSilentPeerIsPassedOverForBlobs checks that other peers are asked when one does not respond.
func TestSilentPeerIsPassedOverForBlobs(t *testing.T) {
	w := newWorld(t, "ana", "bo", "chiara")
	ana, bo, chiara := w.nodes[0], w.nodes[1], w.nodes[2]
	b := bytesOf("b", 100)
	w.dial(ana, bo)
	w.dial(chiara, bo)
	chiara.has(b)
	ana.corruptPieces = silent
	bo.seek(ana.has(b))
	w.run()
	if bo.blobs != nil {
		t.Fatal("two were asked for one thing at once")
	}
	w.pass(11 * time.Second)
	holds(t, bo, b)
}

// TestPeerWithFewBlobsIsAskedInBatches checks that a peer with few blobs is asked for all of them in a few messages,
// and is asked again later.
func TestPeerWithFewBlobsIsAskedInBatches(t *testing.T) {
	w := newWorld(t, "ana", "bo", "chiara")
	ana, bo, chiara := w.nodes[0], w.nodes[1], w.nodes[2]
	var all [][]byte
	for i := range 1000 {
		all = append(all, bytesOf(fmt.Sprint(i), 10))
	}
	sought := ana.has(all...)
	bo.has(all[700])
	l := w.dial(bo, chiara)
	chiara.seek(sought)
	w.run()
	holds(t, chiara, all[700])
	if blobs, messages := l.asked(1); blobs > 1200 || messages > 15 {
		t.Errorf("%d asked for, in %d messages", blobs, messages)
	}
	// Bo gets them from Ana, and Chiara from him.
	bo.seek(sought)
	w.dial(ana, bo)
	holds(t, bo, all...)
	w.pass(5 * time.Second)
	holds(t, chiara, all...)
	before := len(l.sentMessages[1])
	w.pass(time.Hour)
	if blobs, _ := l.asked(1); blobs > 4000 {
		t.Errorf("%d asked for, %d messages in an hour without anything to seek", blobs, len(l.sentMessages[1])-before)
	}
}

// TestRequestNeverListsBlobTwice changes the sought blobs while a request is outstanding. No request may list
// a blob twice, which would end the session.
func TestRequestNeverListsBlobTwice(t *testing.T) {
	var all [][]byte
	for i := range 4 {
		all = append(all, bytesOf(fmt.Sprint(i), 10))
	}
	for when := range 12 { // message deliveries after the first
		w := newWorld(t, "bo", "chiara")
		bo, chiara := w.nodes[0], w.nodes[1]
		sought := bo.has(all...)
		bo.blobs = nil
		bo.has(all[1])
		l := w.dial(bo, chiara)
		chiara.seek(sought)
		for range when {
			w.flight()
		}
		chiara.seek(sought)
		w.pass(time.Minute)
		holds(t, chiara, all[1])
		for _, m := range l.sentMessages[1] {
			if want, ok := m.(wire.Want); ok && slices.Contains(want.Blobs[1:], want.Blobs[0]) {
				t.Errorf("after %d flights one of %d is asked for twice", when, len(want.Blobs))
			}
		}
	}
}

// TestUnavailableBlobIsRetriedWithBackoff checks the backoff for a blob that no peer has.
func TestUnavailableBlobIsRetriedWithBackoff(t *testing.T) {
	w := newWorld(t, "ana", "bo")
	l := w.dial(w.nodes[0], w.nodes[1])
	w.nodes[1].seek([]replica.Sought{{ID: record.ID{1}, Pieces: 1}})
	w.pass(24 * time.Hour)
	if _, messages := l.asked(1); messages < 100 || messages > 170 {
		t.Errorf("asked %d times in a day", messages)
	}
}

// TestUnrequestedPieceIsDropped checks that an unrequested piece is not kept, even if its blob is sought.
func TestUnrequestedPieceIsDropped(t *testing.T) {
	w := newWorld(t, "ana", "bo")
	ana, bo := w.nodes[0], w.nodes[1]
	one, other, third := bytesOf("one", 100), bytesOf("other", 100), bytesOf("third", 2*blob.PieceLen)
	piece := func(b []byte, at uint64) wire.Message {
		p, _ := blob.Cut(b, at)
		return wire.Piece{Piece: p}
	}
	for what, c := range map[string]struct {
		seeks [][]byte
		gives wire.Message
	}{
		"unasked":             {nil, piece(one, 0)},
		"nothing, unasked":    {nil, wire.Piece{}},
		"another":             {[][]byte{one}, piece(other, 0)},
		"one that is sought":  {[][]byte{one, other}, piece(other, 0)},
		"another piece of it": {[][]byte{third}, piece(third, 1)},
	} {
		ana.corruptPieces = silent
		l := w.dial(ana, bo)
		bo.seek(ana.has(c.seeks...))
		w.run()
		l.deliver(0, c.gives)
		w.run()
		if l.up || len(bo.blobs) > 0 {
			t.Errorf("%s: taken, Bo has %d", what, len(bo.blobs))
		}
		bo.seek(nil)
	}
}

// TestOversizedBlobIsAbandoned checks that a blob with too many pieces is abandoned after the first.
func TestOversizedBlobIsAbandoned(t *testing.T) {
	w := newWorld(t, "ana", "bo")
	ana, bo := w.nodes[0], w.nodes[1]
	bo.slow = true
	sought := ana.has(bytesOf("long", blob.PieceLen+1))
	sought[0].Pieces = 1
	bo.seek(sought)
	l := w.dial(ana, bo)
	if _, messages := l.asked(1); messages != 1 || len(bo.receivedBlobs) != 1 || bo.receivedBlobs[0].Bytes != nil {
		t.Errorf("%d pieces asked for, came: %v", messages, bo.receivedBlobs)
	}
}

// TestBlobFetchingWaitsForDisk checks that fetching waits for the driver.
func TestBlobFetchingWaitsForDisk(t *testing.T) {
	w := newWorld(t, "ana", "bo")
	ana, bo := w.nodes[0], w.nodes[1]
	var all [][]byte
	for i := range 20 {
		all = append(all, bytesOf(fmt.Sprint(i), 10))
	}
	bo.slow = true
	bo.seek(ana.has(all...))
	w.dial(ana, bo)
	if n := len(bo.receivedBlobs); n != 4 {
		t.Errorf("%d came, and none is kept", n)
	}
	bo.slow = false
	bo.commit()
	w.run()
	holds(t, bo, all...)
}

// TestUnfinishedBlobsUseLittleMemory checks that many unfinished blobs from one peer use little memory, and that other
// peers still deliver them.
func TestUnfinishedBlobsUseLittleMemory(t *testing.T) {
	w := newWorld(t, "ana", "bo", "chiara")
	ana, bo, chiara := w.nodes[0], w.nodes[1], w.nodes[2]
	var all [][]byte
	for i := range 40 {
		all = append(all, bytesOf(fmt.Sprint(i), blob.PieceLen+1))
	}
	ana.corruptPieces = func(at uint64) bool { return at > 0 }
	l := w.dial(ana, bo)
	bo.seek(ana.has(all...))
	w.run()
	if len(bo.blobs) > 0 {
		t.Fatal("Ana gave a whole one")
	}
	l.close()
	chiara.has(all...)
	w.dial(chiara, bo)
	w.pass(time.Minute)
	holds(t, bo, all...)
}

// TestBlobsAreForMembers checks that no blobs are exchanged with a welcomed but unauthorized
// device.
func TestBlobsAreForMembers(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	w.links[0].close() // Bo does not learn of anyone who joins later
	chi := w.join(ana, "Chi")
	b := bytesOf("b", 100)
	bo.seek(bo.has(bytesOf("other", 10)))
	bo.has(b)
	p := w.call(bo, "Chi", true).greet()
	p.say(p.showMessage(chi.key))
	p.say(wire.Vouch{Certificates: w.vouchOf(chi)})
	said := append(p.say(wire.Welcome{}), p.say(wire.Want{Blobs: []record.ID{blob.Name(b)}})...)
	if got := kinds(said); p.closed || got != "pull" {
		t.Errorf("Bo says %q, closed %v", got, p.closed)
	}
	if want, asked := bo.r.Wanted(p.id); !asked || len(want.Blobs) > 0 {
		t.Errorf("Bo is to give %v to somebody he does not know, asked %v", want, asked)
	}
	w.dial(ana, bo) // now he does
	if got := kinds(p.say(wire.Want{Blobs: []record.ID{blob.Name(b)}})); strings.Contains(got, "piece") || !strings.Contains(got, "want") {
		t.Errorf("Bo says %q", got)
	}
	if _, asked := bo.r.Wanted(p.id); !asked {
		t.Error("Bo gives nothing to a member")
	}
}

// TestRecordsAreSentBeforePhotos checks that records are sent before photos.
func TestRecordsAreSentBeforePhotos(t *testing.T) {
	w := newWorld(t, "ana", "bo")
	ana, bo := w.nodes[0], w.nodes[1]
	for range 20 {
		ana.write(coop.KindAck, bytesOf("long", 60_000))
	}
	b := bytesOf("b", 10)
	bo.seek(ana.has(b))
	l := w.dial(ana, bo)
	said := kinds(l.sentMessages[0])
	if records, piece := strings.LastIndex(said, "records"), strings.Index(said, "piece"); records < 0 || piece < records {
		t.Errorf("Ana says %s", said)
	}
	holds(t, bo, b)
}
