package nodetest

import (
	"context"
	"errors"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
	"coop/node/view"
	"coop/sync/replica"
	"coop/sync/wire"
)

// A Street is a network without sockets. Nodes on it connect through
// [Street.Meet] or by dialing.
type Street struct {
	ClockOffset time.Duration // of the houses that are made after it is set

	last atomic.Uint64 // the last session ID
	// guarded by mu; by address
	mu    sync.Mutex
	ports map[string]*port // by address; guarded by mu
}

// NewStreet returns an empty street.
func NewStreet() *Street { return &Street{ports: map[string]*port{}} }

// A port is one node's attachment to the street.
type port struct {
	street    *Street
	addr      string
	node      *node.Node
	transport []byte
	bridges   []string
	house     *House
	running   sync.WaitGroup

	answerPreview atomic.Pointer[answerPreview] // nil until the node is attached

	mu       sync.Mutex
	ends     map[replica.SessionID]*end // guarded by mu
	isClosed bool                       // guarded by mu
	told     []wire.AddrTerms           // guarded by mu
	forgot   []string                   // guarded by mu
}

// An end is one side of a session.
type end struct {
	id      replica.SessionID
	port    *port
	other   *end
	pipe    net.Conn
	wake    chan struct{} // signalled when the node has a message to send
	gossip  chan []byte
	closing chan struct{}
	once    sync.Once
}

func (s *Street) open(name string, n *node.Node, transport []byte) *port {
	s.mu.Lock()
	defer s.mu.Unlock()
	d := &port{street: s, addr: address(name), node: n, transport: transport, ends: map[replica.SessionID]*end{}}
	s.ports[d.addr] = d
	return d
}

// address returns the address of the house called name.
func address(name string) string { return "/street/" + name + "/p2p/" + name }

// Meet connects every pair of houses.
func (s *Street) Meet(houses ...*House) {
	for i, h := range houses {
		for _, o := range houses[:i] {
			s.connect(h.port, o.port)
		}
	}
}

// Part cuts all connections of h, and waits until both sides have been told. A peer that still listed a cut connection
// would restore it in [House.Sleep].
func (s *Street) Part(h *House) {
	ends := h.port.all()
	for _, e := range ends {
		e.cut()
	}
	h.Await("its peers have been told", func(*view.View) bool {
		return !slices.ContainsFunc(ends, func(e *end) bool { return e.isListed() || e.other.isListed() })
	})
	h.Await("nobody is connected", func(v *view.View) bool { return len(v.Peers) == 0 })
}

func (s *Street) connect(a, b *port) {
	left, right := net.Pipe()
	x := &end{id: replica.SessionID(s.last.Add(1)), port: a, pipe: left}
	y := &end{id: replica.SessionID(s.last.Add(1)), port: b, pipe: right}
	x.other, y.other = y, x
	for _, e := range []*end{x, y} {
		e.wake = make(chan struct{}, 1)
		e.gossip = make(chan []byte, 64)
		e.closing = make(chan struct{})
		if !e.port.add(e) {
			left.Close()
			right.Close()
		}
	}
	for i, e := range []*end{x, y} {
		e.port.running.Add(2)
		e.port.node.Connected(e.id, e.other.port.transport, i == 0)
		go e.read()
		go e.write()
	}
}

func (d *port) add(e *end) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.ends[e.id] = e
	return !d.isClosed
}

func (d *port) all() (all []*end) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, e := range d.ends {
		all = append(all, e)
	}
	return all
}

func (d *port) end(id replica.SessionID) *end {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.ends[id]
}

// isListed reports whether the port still has this end.
func (e *end) isListed() bool { return e.port.end(e.id) != nil }

// cut ends a session immediately, on both sides.
func (e *end) cut() {
	for _, x := range []*end{e, e.other} {
		x.once.Do(func() { close(x.closing) })
		x.pipe.Close()
	}
}

func (e *end) read() {
	defer e.port.running.Done()
	defer func() {
		e.cut()
		e.port.node.Disconnected(e.id)
		e.port.mu.Lock()
		defer e.port.mu.Unlock()
		delete(e.port.ends, e.id)
	}()
	codec, err := wire.NewCodec()
	if err != nil {
		panic(err)
	}
	for {
		m, err := codec.ReadFrame(e.pipe, func() wire.Expected { return e.port.node.Expects(e.id) })
		if err != nil {
			if !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrClosedPipe) {
				e.port.node.Garbage(e.id, err)
				e.port.Close(e.id)
				_, _ = io.Copy(io.Discard, e.pipe) // until the peer has read the reason
			}
			return
		}
		e.port.node.Message(e.id, m)
	}
}

func (e *end) write() {
	defer e.port.running.Done()
	codec, err := wire.NewCodec()
	if err != nil {
		panic(err)
	}
	for {
		for m, ok := e.port.node.Next(e.id); ok; m, ok = e.port.node.Next(e.id) {
			if _, err := codec.WriteFrame(e.pipe, m); err != nil {
				return
			}
		}
		select {
		case <-e.wake:
		case b := <-e.gossip:
			e.other.deliverGossip(b)
		case <-e.closing:
			for len(e.gossip) > 0 { // deliver what was published before the close
				e.other.deliverGossip(<-e.gossip)
			}
			for m, ok := e.port.node.Next(e.id); ok; m, ok = e.port.node.Next(e.id) {
				if _, err := codec.WriteFrame(e.pipe, m); err != nil {
					return
				}
			}
			e.cut()
			return
		}
	}
}

// deliverGossip delivers a gossip message to the node.
func (e *end) deliverGossip(b []byte) {
	if rs, _, err := wire.DecodeGossip(b); err == nil {
		_, _ = e.port.node.Gossip(e.id, rs)
	}
}

// The following methods implement [node.Network].

func (d *port) Ready(id replica.SessionID) {
	if e := d.end(id); e != nil {
		select {
		case e.wake <- struct{}{}:
		default:
		}
	}
}

func (d *port) Close(id replica.SessionID) {
	if e := d.end(id); e != nil {
		e.once.Do(func() { close(e.closing) })
	}
}

// Publish sends to connected peers. A slow peer misses the message and has to
// pull.
func (d *port) Publish(rs []*record.Record) {
	b := wire.EncodeGossip(rs)
	for _, e := range d.all() {
		select {
		case e.gossip <- b:
		default:
		}
	}
}

func (d *port) Dial(_ context.Context, addr string) error {
	d.street.mu.Lock()
	other, ok := d.street.ports[addr]
	d.street.mu.Unlock()
	if !strings.Contains(addr, "/p2p/") {
		return reason.New("address/no-peer", addr)
	}
	if !ok {
		return reason.New("peer/silent", addr)
	}
	d.street.connect(d, other)
	return nil
}

func (d *port) Addrs() []string { return append([]string{d.addr}, d.bridges...) }

// Relays returns nil, because all nodes on a street reach each other.
func (d *port) Relays() []string { return nil }

// LastRelays returns nil.
func (d *port) LastRelays() []string { return nil }

// Probe does nothing, because connections on a street never fail silently.
func (d *port) Probe() {}

func (d *port) PassedOn(all []wire.AddrTerms) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.told = all
}

// Told returns, by device, the addresses that peers have passed on to the house.
func (h *House) Told() map[record.Key][]string {
	h.port.mu.Lock()
	defer h.port.mu.Unlock()
	told := map[record.Key][]string{}
	for _, t := range h.port.told {
		told[t.Device] = t.Addrs
	}
	return told
}

func (d *port) PeerAddrs(id replica.SessionID) []string { return []string{d.Addr(id)} }

func (d *port) Forget(addrs []string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.forgot = append(d.forgot, addrs...)
}

// Forgot returns the addresses that the node has told its network to forget
// since it started.
func (h *House) Forgot() []string {
	h.port.mu.Lock()
	defer h.port.mu.Unlock()
	return slices.Clone(h.port.forgot)
}

func (d *port) Addr(id replica.SessionID) string {
	if e := d.end(id); e != nil {
		return e.other.port.addr
	}
	return ""
}

func (d *port) Stop() {
	d.mu.Lock()
	d.isClosed = true
	d.mu.Unlock()
	for _, e := range d.all() {
		e.cut()
	}
	d.running.Wait()
	d.street.mu.Lock()
	defer d.street.mu.Unlock()
	if d.street.ports[d.addr] == d {
		delete(d.street.ports, d.addr)
	}
}
