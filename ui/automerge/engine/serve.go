//go:build cgo

package engine

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"time"

	"github.com/automerge/automerge-go"

	"coop/internal/confine"
)

// workPerCollection is the working time after which garbage is collected. The collector runs only between requests:
// it cannot see Automerge's memory, and the binding lets it free values that a call still reads.
const workPerCollection = 50 * time.Millisecond

// Main is the body of the child process. It serves requests from standard input until that is closed.
func Main() error {
	confine.Memory()
	debug.SetGCPercent(-1)
	in := json.NewDecoder(os.Stdin)
	out := json.NewEncoder(os.Stdout)
	docs := documents{}
	for worked := time.Duration(0); ; {
		var q Request
		if err := in.Decode(&q); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		began := time.Now()
		if err := out.Encode(docs.answer(q)); err != nil {
			return err
		}
		if worked += time.Since(began); worked > workPerCollection {
			worked = 0
			runtime.GC()
		}
	}
}

// documents holds the open documents by name.
type documents map[string]*doc

func (all documents) answer(q Request) (r Reply) {
	defer func() {
		if p := recover(); p != nil {
			delete(all, q.Doc) // it may be half changed
			r = Reply{Error: fmt.Sprintf("%.200v", p)}
		}
	}()
	switch d := all[q.Doc]; q.Op {
	case Open:
		all[q.Doc] = load(q.Data, false)
		r.Data = all[q.Doc].am.Save()
	case OpenFile:
		all[q.Doc] = load(q.Data, true)
		r.Root = all[q.Doc].root()
	case Close:
		delete(all, q.Doc)
	case Receive:
		must(d.peer(q.Peer).ReceiveMessage(q.Data))
		r.Data, r.Lost = d.index()
		fallthrough // some malformed messages make the library abort only when it answers them
	case Generate:
		m, _ := d.peer(q.Peer).GenerateMessage()
		r.Message = m.Bytes()
	case Leave:
		delete(d.peers, q.Peer)
	case Runs:
		r.Runs, r.More = d.runs(q.Settled)
	case Type:
		if q.Again {
			d.pending = d.untyped
		}
		r.Typing = d.typeRuns(q.Settled, q.Spans, q.Text)
	case Show:
		r.Data = d.show(q.Settled, q.Fields, q.Text, q.Label)
	case Annotate:
		d = load(q.Data, true)
		r.Data = addFields(d.am, q.Fields, d.root().String()).Save()
	case Announce:
		r.Message = pushMessage(addFields(automerge.New(), q.Fields, ""))
	}
	return r
}

// addFields makes a change that depends only on its arguments, so that making it twice is harmless.
func addFields(am *automerge.Doc, fields Fields, message string) *automerge.Change {
	seed := sha256.Sum256(must(json.Marshal([]any{am.Heads(), fields})))
	check(am.SetActorID(fmt.Sprintf("%s%x", ownActorPrefix, seed[:8])))
	updateMap(am.RootMap(), nil, fields)
	return commit(am, message, 0)
}

// pushMessage encodes a sync message with one change. The library's own would invite the peer to send its changes.
func pushMessage(c *automerge.Change) []byte {
	const version1 = 0x42
	hash, raw := c.Hash(), c.Save()
	b := append([]byte{version1, 1}, hash[:]...) // one head
	b = append(b, 0, 0, 1)                       // no needs, no filters, one change
	return append(binary.AppendUvarint(b, uint64(len(raw))), raw...)
}

// check panics on an error of the library, which [documents.answer] then reports.
func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}
