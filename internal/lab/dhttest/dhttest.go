// Package dhttest is a DHT for tests, in memory or on loopback. Its nodes store mutable items as libtorrent's do, and
// can be made to misbehave.
package dhttest

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha1"
	"encoding/binary"
	"fmt"
	"maps"
	"math/bits"
	"net"
	"net/netip"
	"slices"
	"sync"
	"testing"
	"time"

	"coop/sync/fromhome/dht/bencode"
)

const (
	itemLife    = 2 * time.Hour // the least that BEP 44 asks for; see [DHT.KeepItems]
	maxValueLen = 1000          // encoded
	bucketSize  = 8
)

// A Fault is how a node misbehaves.
type Fault int

// The values of [Fault].
const (
	Honest    Fault = iota
	Silent          // it answers nothing
	Forgetful       // it acknowledges a put and drops it
	Forging         // it claims a later version with other content, and another address of the caller
	Refusing        // it gives a token, and answers every put with an error
	Routing         // it lacks BEP 44, and treats get like find_node
	Deaf            // it lacks BEP 44, and ignores get
	Lying           // like Forgetful, but it names only its accomplices, and another address of the caller
)

// A DHT is a set of nodes. Its methods are safe for concurrent use.
type DHT struct {
	mu      sync.Mutex
	nodes   []*node
	byAddr  map[netip.AddrPort]*node
	queries []Query
	keeps   bool        // whether items never expire
	large   *Population // nil unless the nodes are made on demand
}

// A Query is a packet that a node has received.
type Query struct {
	Time     time.Time
	From, To netip.AddrPort
	Method   string
	Target   string
	Value    string // of a put
	HasCAS   bool
	ReadOnly bool
}

type node struct {
	id    [sha1.Size]byte
	addr  netip.AddrPort
	fault Fault
	terse bool // whether its replies to get and put lack the caller's address
	items map[string]item
	table []*node // nil until it is first asked
}

type item struct {
	seq             int64
	key, value, sig string
	stored          time.Time
}

// New returns a DHT in memory with a node at each address. See [DHT.Handle].
func New(addrs []netip.AddrPort) *DHT {
	d := &DHT{byAddr: map[netip.AddrPort]*node{}}
	for _, addr := range addrs {
		n := &node{id: sha1.Sum([]byte(addr.String())), addr: addr, items: map[string]item{}}
		if !addr.Addr().IsLoopback() {
			n.fitID()
		}
		d.nodes = append(d.nodes, n)
		d.byAddr[addr] = n
	}
	return d
}

// Serve starts a DHT of eight nodes on loopback, which lasts until the test ends.
func Serve(t testing.TB) *DHT {
	t.Helper()
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	sockets := map[netip.AddrPort]*net.UDPConn{}
	for range bucketSize {
		socket, err := net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { socket.Close() })
		sockets[netip.MustParseAddrPort(socket.LocalAddr().String())] = socket
	}
	d := New(slices.Collect(maps.Keys(sockets)))
	for addr, socket := range sockets {
		running.Go(func() { d.serve(socket, addr) })
	}
	return d
}

func (d *DHT) serve(socket *net.UDPConn, addr netip.AddrPort) {
	buffer := make([]byte, 2048)
	for {
		n, from, err := socket.ReadFromUDPAddrPort(buffer)
		if err != nil {
			return
		}
		if answer := d.Handle(buffer[:n], from, addr); answer != nil {
			_, _ = socket.WriteToUDPAddrPort(answer, from)
		}
	}
}

// FirstNodes returns the addresses of the first two nodes, as HOST:PORT.
func (d *DHT) FirstNodes() []string {
	return []string{d.nodes[0].addr.String(), d.nodes[1].addr.String()}
}

// SetFault gives all nodes a fault.
func (d *DHT) SetFault(f Fault) { d.SetFaults(func(int) Fault { return f }) }

// SetFaults gives each node the fault for its index.
func (d *DHT) SetFaults(of func(index int) Fault) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for i, n := range d.nodes {
		n.fault = of(i)
	}
}

// KeepItems makes the nodes keep items for good, as libtorrent does while it has room.
func (d *DHT) KeepItems() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.keeps = true
}

// Queries returns everything that the nodes have received.
func (d *DHT) Queries() []Query {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.queries)
}

// Handle returns the answer of the node at the address to, or nil.
func (d *DHT) Handle(packet []byte, from, to netip.AddrPort) []byte {
	d.mu.Lock()
	defer d.mu.Unlock()
	n := d.nodeAt(to)
	if n == nil {
		return nil
	}
	m, _ := bencode.Parse(packet)
	args := m.Dict("a")
	q := Query{
		Time: time.Now(), From: from, To: to, Method: m.Text("q"), Target: args.Text("target"), Value: args.Text("v"),
		HasCAS: args["cas"] != nil, ReadOnly: m.Int("ro") == 1,
	}
	if q.Method == "put" {
		target := sha1.Sum([]byte(args.Text("k")))
		q.Target = string(target[:])
	}
	d.queries = append(d.queries, q)
	isAboutItem := q.Method == "get" || q.Method == "put"
	isMalformed := q.Method != "ping" && len(q.Target) != sha1.Size
	if n.fault == Silent || (n.fault == Deaf && isAboutItem) || isMalformed {
		return nil
	}
	body, code := d.answer(n, q, args)
	if code != 0 {
		return bencode.Append(nil, bencode.Dict{"t": m.Text("t"), "y": "e", "e": []any{code, "refused"}})
	}
	if n.fault == Forging || n.fault == Lying {
		from = netip.AddrPortFrom(d.nodes[0].addr.Addr(), from.Port()+1)
	}
	reply := bencode.Dict{"t": m.Text("t"), "y": "r", "r": body, "ip": compact(from)}
	if n.terse && isAboutItem {
		delete(reply, "ip")
	}
	return bencode.Append(nil, reply)
}

// answer returns the body of a node's reply, or an error code.
func (d *DHT) answer(n *node, q Query, args bencode.Dict) (body bencode.Dict, code int64) {
	maps.DeleteFunc(n.items, func(_ string, i item) bool { return !d.keeps && time.Since(i.stored) > itemLife })
	id := n.id
	if n.addr.Addr().As4()[0] == accompliceNet && d.large != nil {
		id = d.large.accompliceID(n.addr, q.Target)
	}
	body = bencode.Dict{"id": string(id[:])}
	switch {
	case q.Method == "ping":
	case q.Method == "put":
		code = n.put(q, args)
	case d.large != nil:
		body["nodes"] = d.large.referrals(n, q.Target)
	default:
		body["nodes"] = d.nearestKnown(n, q.Target)
	}
	if q.Method == "get" && n.fault != Routing {
		n.get(q, args.Int("seq"), body)
	}
	return body, code
}

func token(q Query) string {
	sum := sha1.Sum([]byte(q.From.Addr().String() + q.To.String() + q.Target))
	return string(sum[:4])
}

func (n *node) get(q Query, since int64, body bencode.Dict) {
	body["token"] = token(q)
	held, ok := n.items[q.Target]
	if !ok {
		return
	}
	if n.fault == Forging {
		held.seq += 1000
		held.value = "forged" + held.value[min(len(held.value), len("forged")):]
	}
	body["seq"] = held.seq
	if held.seq > since {
		body["k"] = held.key
		body["v"] = held.value
		body["sig"] = held.sig
	}
}

// put returns an error code of BEP 5 or 44, or zero.
func (n *node) put(q Query, args bencode.Dict) (code int64) {
	next := item{args.Int("seq"), args.Text("k"), q.Value, args.Text("sig"), time.Now()}
	held, exists := n.items[q.Target]
	value := bencode.Append(nil, next.value)
	signed := fmt.Appendf(nil, "3:seqi%de1:v%s", next.seq, value)
	isKept := n.fault != Forgetful && n.fault != Lying
	switch {
	case n.fault == Refusing || n.fault == Routing:
		return 204
	case args.Text("token") != token(q) || len(next.key) != ed25519.PublicKeySize:
		return 203
	case len(value) > maxValueLen:
		return 205
	case !ed25519.Verify([]byte(next.key), signed, []byte(next.sig)):
		return 206
	case exists && args["cas"] != nil && args.Int("cas") != held.seq:
		return 301
	case exists && next.seq < held.seq:
		return 302
	case isKept && (!exists || next.seq > held.seq):
		n.items[q.Target] = next
	}
	return 0
}

// nearestKnown returns the nodes in n's routing table that are nearest to target, in compact form.
func (d *DHT) nearestKnown(n *node, target string) (list string) {
	if n.table == nil {
		n.table = d.routingTable(n)
	}
	slices.SortFunc(n.table, func(a, b *node) int { return bytes.Compare(a.distance(target), b.distance(target)) })
	for _, other := range n.table[:min(len(n.table), bucketSize)] {
		list += string(other.id[:]) + compact(other.addr)
	}
	return list
}

// routingTable returns up to eight nodes for each length of the prefix that they share with n.
func (d *DHT) routingTable(n *node) (table []*node) {
	filled := map[int]int{}
	start := slices.Index(d.nodes, n)
	for _, other := range slices.Concat(d.nodes[start+1:], d.nodes[:start]) {
		shared := bits.LeadingZeros64(binary.BigEndian.Uint64(n.id[:]) ^ binary.BigEndian.Uint64(other.id[:]))
		if filled[shared] < bucketSize {
			filled[shared]++
			table = append(table, other)
		}
	}
	return table
}

func (n *node) distance(target string) []byte {
	d := n.id
	for i := range d {
		d[i] ^= target[i]
	}
	return d[:]
}

func compact(a netip.AddrPort) string {
	return string(binary.BigEndian.AppendUint16(a.Addr().Unmap().AsSlice(), a.Port()))
}
