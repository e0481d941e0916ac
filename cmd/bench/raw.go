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
	"coop/node/keys"
	"coop/node/store"
	"coop/sync/flood"
	"coop/sync/p2p"
	"coop/sync/replica"
	"coop/sync/wire"
)

// raw stands where a node would: what it is sent it stores, and it knows nothing
// of co-ops. It is the least that sync, signatures and disk cost.
type raw struct {
	dir   string
	store *store.Store
	net   *p2p.Net
	got   chan int // how many records came, once they are stored

	mu   sync.Mutex
	send []wire.Message
	live chan replica.SessionID

	keeps  sync.RWMutex // held while records are stored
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

// keep stores records that came. Gossip may still bring some while the network stops.
func (r *raw) keep(rs []*record.Record) {
	r.keeps.RLock()
	defer r.keeps.RUnlock()
	if !r.closed {
		check(r.store.Append(rs))
		r.got <- len(rs)
	}
}

// Connected and the methods below are a p2p.Handler's.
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

// records returns the last records of a peer, as far as it has so many.
func (p *peer) records(n int) (rs []*record.Record) {
	from := store.Ahead{Store: p.store}
	for i := max(0, p.store.Count()-n); i < p.store.Count(); i++ {
		r, err := from.Record(i)
		check(err)
		rs = append(rs, r)
	}
	return rs
}

// frames packs records as a node does.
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

// rawCatchUp returns how many seconds the last n records of a peer need from one store
// to another: connected, streamed, checked, synced, but not folded.
func (p *peer) rawCatchUp(dir string, n int) float64 {
	rs := p.records(n)
	a, b := newRaw(dir+"a", 1), newRaw(dir+"b", 2)
	defer a.close()
	defer b.close()
	began := time.Now()
	check(b.net.Dial(context.Background(), a.net.Addrs()[0]))
	a.say(<-a.live, frames(rs)...)
	if !b.await(len(rs), waitMax) {
		check(fmt.Errorf("raw: not all %d records came", len(rs)))
	}
	return seconds(began)
}

// await reports whether n records came in time.
func (r *raw) await(n int, atMost time.Duration) bool {
	for over := time.After(atMost); n > 0; {
		select {
		case k := <-r.got:
			n -= k
		case <-over:
			return false
		}
	}
	return true
}

// turn is how many items a node has before the raw limit has the same: so both meet the machine in the same mood.
const turn = 20

// breath is the pause before a turn, for what the one before has left to do.
const breath = 5 * time.Millisecond

// inTurns returns how many milliseconds each of n items took at a peer, and how many its record did without a co-op, if
// it came.
func (p *peer) inTurns(n int, item func(i int) float64, raw func(*record.Record) bool) (took, limit []float64) {
	for len(took) < n {
		some := min(turn, n-len(took))
		time.Sleep(breath)
		for range some {
			took = append(took, item(len(took)))
		}
		rs := p.records(some)
		time.Sleep(breath)
		for _, r := range rs {
			if began := time.Now(); raw(r) {
				limit = append(limit, millis(began))
			}
		}
	}
	return took, limit
}

// rawGossip returns what has a record stored by one, published, and stored by so many others, who are all connected.
func (p *peer) rawGossip(others int) (spread func(*record.Record) bool, end func()) {
	var group []*raw
	for i := range 1 + others {
		b := newRaw(fmt.Sprint(p.dir, "raw", i), byte(i+1))
		for _, o := range group {
			check(b.net.Dial(context.Background(), o.net.Addrs()[0]))
			<-o.live
			<-b.live
		}
		group = append(group, b)
	}
	a, pen := group[0], p.rawPen()
	deaf := func(b *raw) bool { return len(b.got) == 0 } // gossip has not heard of it
	for ; slices.ContainsFunc(group[1:], deaf); time.Sleep(10 * time.Millisecond) {
		a.net.Publish([]*record.Record{pen.Write(coop.KindAck, nil)})
	}
	time.Sleep(100 * time.Millisecond) // the last of it is on its way
	for _, b := range group[1:] {
		for len(b.got) > 0 {
			<-b.got
		}
	}
	spread = func(r *record.Record) bool {
		check(a.store.Append([]*record.Record{r}))
		a.net.Publish([]*record.Record{r})
		return awaitAll(group[1:]) // gossip promises nothing: a node would pull
	}
	return spread, func() {
		for _, b := range group {
			b.close()
		}
	}
}

// rawPen signs records that no node gets.
func (p *peer) rawPen() *flood.Pen { return &flood.Pen{Key: p.home.Device(), Last: p.records(1)[0]} }

// rawBurst returns how many seconds it takes until another has stored n records, of which so many at a time are signed
// and synced, and many sent together. That is the least for writers who each wait until theirs is durable.
func (p *peer) rawBurst(dir string, n, writers int) float64 {
	a, b := newRaw(dir+"a", 1), newRaw(dir+"b", 2)
	defer a.close()
	defer b.close()
	check(b.net.Dial(context.Background(), a.net.Addrs()[0]))
	session, pen, like, began := <-a.live, p.rawPen(), p.records(1)[0], time.Now()
	const together = 100
	var rs []*record.Record
	for left := n; left > 0; left -= writers {
		had := len(rs)
		for range min(left, writers) {
			rs = append(rs, pen.Write(like.Kind, like.Body))
		}
		if check(a.store.Append(rs[had:])); len(rs) >= together || left <= writers {
			a.say(session, wire.Records{Records: rs, Left: 1})
			rs = nil
		}
	}
	if !b.await(n, waitMax) {
		check(fmt.Errorf("raw: not all %d records came", n))
	}
	return seconds(began)
}

// awaitAll reports whether one record came to all in time.
func awaitAll(group []*raw) bool {
	all := true
	for _, b := range group {
		all = b.await(1, time.Second) && all
	}
	return all
}

// rawOpen is the least that a process does which shows a home: it opens the
// store and starts the network.
func rawOpen(dir string) error {
	home, err := keys.Open(dir)
	if err != nil {
		return err
	}
	defer home.Close()
	s, err := openStore(home.StoreDir(), false)
	if err != nil {
		return err
	}
	defer s.Close()
	r := &raw{store: s}
	r.net, err = p2p.New(context.Background(), p2p.Config{
		Seed: home.Secrets().Transport, Handler: r, Listen: []string{"127.0.0.1:0"}, Log: quietLog(),
		Addrs: func() []string { return nil },
	})
	if err == nil {
		err = r.net.Start()
		r.net.Stop()
	}
	return err
}
