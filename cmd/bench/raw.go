package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"sync"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/internal/sim/flood"
	"coop/node/keys"
	"coop/node/store"
	"coop/sync/p2p"
	"coop/sync/replica"
	"coop/sync/wire"
)

// raw is the baseline that replaces a node: it stores the records that it receives and knows nothing about co-ops.
// It therefore costs only the transport, the signatures and the disk.
type raw struct {
	dir   string
	store *store.Store
	net   *p2p.Net
	got   chan int // receives the number of records after each store

	mu   sync.Mutex
	send []wire.Message
	live chan replica.SessionID

	keeps  sync.RWMutex // held while storing records
	closed bool         // guarded by keeps
}

func newRaw(dir string, seed byte) *raw {
	s, err := openStore(dir, false)
	check(err)
	r := &raw{dir: dir, store: s, got: make(chan int, 1<<16), live: make(chan replica.SessionID, 8)}
	r.net, err = p2p.New(context.Background(), p2p.Config{
		Seed: [32]byte{seed}, Secret: [32]byte{1}, Handler: r, Listen: []string{"127.0.0.1:0"}, Log: quietLog(),
		Addrs: func() []string { return nil },
	})
	check(err)
	check(r.net.Start())
	return r
}

func (r *raw) close() {
	r.net.Stop()
	r.keeps.Lock()
	r.closed = true
	r.keeps.Unlock()
	r.store.Close()
	os.RemoveAll(r.dir)
}

// keep stores received records. Gossip may still deliver some while the network is stopping.
func (r *raw) keep(rs []*record.Record) {
	r.keeps.RLock()
	defer r.keeps.RUnlock()
	if !r.closed {
		check(r.store.Append(rs))
		r.got <- len(rs)
	}
}

// Connected and the methods below implement [p2p.Handler].
func (r *raw) Connected(id replica.SessionID, _ []byte, _ bool) {
	r.say(id, wire.Welcome{})
}

func (r *raw) say(id replica.SessionID, ms ...wire.Message) {
	r.mu.Lock()
	r.send = append(r.send, ms...)
	r.mu.Unlock()
	r.net.Ready(id)
}

func (r *raw) Message(id replica.SessionID, m wire.Message) {
	switch m := m.(type) {
	case wire.Welcome:
		r.live <- id
	case wire.Records:
		r.keep(m.Records)
	}
}

func (r *raw) Gossip(_ replica.SessionID, rs []*record.Record) (bool, error) {
	r.keep(rs)
	return true, nil
}

func (r *raw) Expects(replica.SessionID) wire.Expected {
	return wire.Expect(wire.Welcome{}, wire.Records{})
}
func (r *raw) Garbage(_ replica.SessionID, err error) { check(err) }
func (r *raw) Disconnected(replica.SessionID)         {}

func (r *raw) Next(replica.SessionID) (wire.Message, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.send) == 0 {
		return nil, false
	}
	m := r.send[0]
	r.send = r.send[1:]
	return m, true
}

// records returns the peer's last n records, or all of them if it has fewer.
func (p *peer) records(n int) (rs []*record.Record) {
	from := store.Ahead{Store: p.store}
	for i := max(0, p.store.Count()-n); i < p.store.Count(); i++ {
		r, err := from.Record(i)
		check(err)
		rs = append(rs, r)
	}
	return rs
}

// frames packs records into messages as a node does.
func frames(rs []*record.Record) (ms []wire.Message) {
	for len(rs) > 0 {
		n, lenBytes := 0, 0
		for n < len(rs) && lenBytes < wire.RecordsLen {
			lenBytes += len(rs[n].Raw) + len(rs[n].Body) + len(rs[n].Sig)
			n++
		}
		ms, rs = append(ms, wire.Records{Records: rs[:n]}), rs[n:]
	}
	return ms
}

// rawCatchUp returns the seconds needed to copy the peer's last n records to another store. That includes connecting,
// streaming, verifying and syncing, but not applying them to a state.
func (p *peer) rawCatchUp(dir string, n int) float64 {
	rs := p.records(n)
	a, b := newRaw(dir+"a", 1), newRaw(dir+"b", 2)
	defer a.close()
	defer b.close()
	began := time.Now()
	check(b.net.Connect(context.Background(), a.net.Addrs()[0]))
	a.say(<-a.live, frames(rs)...)
	if !b.await(len(rs), maxWait) {
		check(fmt.Errorf("raw: not all %d records came", len(rs)))
	}
	return seconds(began)
}

// await reports whether n records arrived within timeout.
func (r *raw) await(n int, timeout time.Duration) bool {
	for over := time.After(timeout); n > 0; {
		select {
		case k := <-r.got:
			n -= k
		case <-over:
			return false
		}
	}
	return true
}

// turn is the number of items after which node and baseline alternate, so that both see the same machine load.
const turn = 20

// turnPause is the pause before each turn, which lets the previous turn's background work finish.
const turnPause = 5 * time.Millisecond

// inTurns runs n items on the peer, alternating with the baseline for the same records. It returns both sets of
// latencies in milliseconds. Baseline records that did not arrive are omitted.
func (p *peer) inTurns(n int, item func(i int) float64, raw func(*record.Record) bool) (took, limit []float64) {
	for len(took) < n {
		some := min(turn, n-len(took))
		time.Sleep(turnPause)
		for range some {
			took = append(took, item(len(took)))
		}
		rs := p.records(some)
		time.Sleep(turnPause)
		for _, r := range rs {
			began := time.Now()
			if raw(r) {
				limit = append(limit, millis(began))
			}
		}
	}
	return took, limit
}

// rawGossip sets up a fully connected baseline group. spread stores a record on one host, publishes it, and waits until
// the others have stored it. end shuts the group down.
func (p *peer) rawGossip(others int) (spread func(*record.Record) bool, end func()) {
	var group []*raw
	for i := range 1 + others {
		b := newRaw(fmt.Sprint(p.dir, "raw", i), byte(i+1))
		for _, o := range group {
			check(b.net.Connect(context.Background(), o.net.Addrs()[0]))
			<-o.live
			<-b.live
		}
		group = append(group, b)
	}
	a, pen := group[0], p.rawPen()
	deaf := func(b *raw) bool { return len(b.got) == 0 } // not yet in the gossip mesh
	for ; slices.ContainsFunc(group[1:], deaf); time.Sleep(10 * time.Millisecond) {
		a.net.Publish([]*record.Record{pen.Write(coop.KindAck, nil)})
	}
	time.Sleep(100 * time.Millisecond) // let the last probes arrive
	for _, b := range group[1:] {
		for len(b.got) > 0 {
			<-b.got
		}
	}
	spread = func(r *record.Record) bool {
		check(a.store.Append([]*record.Record{r}))
		a.net.Publish([]*record.Record{r})
		return awaitAll(group[1:]) // gossip is best effort; a real node would pull
	}
	return spread, func() {
		for _, b := range group {
			b.close()
		}
	}
}

// rawPen returns a pen for baseline records, which no node receives.
func (p *peer) rawPen() *flood.Pen { return &flood.Pen{Key: p.dataDir.Device(), Last: p.records(1)[0]} }

// rawBurst returns the seconds until a second host has stored n records that are signed and synced in groups of writers
// and sent in larger batches. This is the baseline for writers who each wait for durability.
func (p *peer) rawBurst(dir string, n, writers int) float64 {
	a, b := newRaw(dir+"a", 1), newRaw(dir+"b", 2)
	defer a.close()
	defer b.close()
	check(b.net.Connect(context.Background(), a.net.Addrs()[0]))
	session := <-a.live
	pen := p.rawPen()
	like := p.records(1)[0]
	began := time.Now()
	const together = 100
	var rs []*record.Record
	for left := n; left > 0; left -= writers {
		had := len(rs)
		for range min(left, writers) {
			rs = append(rs, pen.Write(like.Kind, like.Body))
		}
		check(a.store.Append(rs[had:]))
		if len(rs) >= together || left <= writers {
			a.say(session, wire.Records{Records: rs, Left: 1})
			rs = nil
		}
	}
	if !b.await(n, maxWait) {
		check(fmt.Errorf("raw: not all %d records came", n))
	}
	return seconds(began)
}

// awaitAll reports whether one record reached every host of the group in time.
func awaitAll(group []*raw) bool {
	all := true
	for _, b := range group {
		all = b.await(1, time.Second) && all
	}
	return all
}

// rawOpen is the baseline for start-up: it only opens the store and starts the network.
func rawOpen(dir string) error {
	dataDir, err := keys.Open(dir)
	if err != nil {
		return err
	}
	defer dataDir.Close()
	s, err := openStore(dataDir.StoreDir(), false)
	if err != nil {
		return err
	}
	defer s.Close()
	r := &raw{store: s}
	r.net, err = p2p.New(context.Background(), p2p.Config{
		Seed: dataDir.Secrets().Transport, Handler: r, Listen: []string{"127.0.0.1:0"}, Log: quietLog(),
		Addrs: func() []string { return nil },
	})
	if err == nil {
		err = r.net.Start()
		r.net.Stop()
	}
	return err
}
