// Package dht is a read-only client (BEP 43) of BitTorrent's Mainline DHT (BEP 5) that reads and writes mutable items
// (BEP 44), over IPv4.
//
// It owns no socket, so that it can share QUIC's. It answers no packet, accepts a reply only from the node that was
// asked, and believes an item only with its signature. Every operation sends a bounded number of queries.
package dht

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"coop/sync/fromhome/dht/bencode"
)

const (
	replyTimeout = 2 * time.Second
	minGrace     = 200 * time.Millisecond // for the last replies, once most have arrived

	// libtorrent bans an address that sends it 50 packets in ten seconds. A home may have several nodes.
	nodeQueryGap   = 500 * time.Millisecond
	nodeQueryBurst = 4
	queryGap       = 25 * time.Millisecond
	queryBurst     = 32

	headerBytes = 28 // IPv4 and UDP
)

// Config holds the arguments of [NewClient].
type Config struct {
	// Send sends a datagram to a node that has answered a lookup, or drops it.
	Send func(packet []byte, to netip.AddrPort)
	// SendLookup is like Send for an address that is only said to be a node, and should use another port. libtorrent
	// names the writers of items as nodes, even read-only ones. A query from the port at which such a writer will be
	// called makes its router pick another port for the answer.
	SendLookup func(packet []byte, to netip.AddrPort)
	// FirstNodes returns the nodes to ask when the known ones do not answer.
	FirstNodes func(context.Context) []netip.AddrPort
	// Known is the result of [Client.GoodNodes] in an earlier run.
	Known []netip.AddrPort
}

// A Client sends queries. Its methods are safe for concurrent use.
type Client struct {
	cfg      Config
	idSecret [32]byte // see [Client.idFor]
	pace     *rate.Limiter
	bytes    atomic.Int64

	mu        sync.Mutex
	waiting   map[transaction]asker
	nodePace  map[netip.AddrPort]*rate.Limiter // of the nodes that were asked recently
	good      []contact                        // nodes that have answered, the latest last
	avoided   map[netip.AddrPort]time.Time     // when each failed to store an item
	widenedAt time.Time                        // when a lookup last stayed incomplete after asking the first nodes
}

type transaction struct {
	node netip.AddrPort
	id   string
}

// An asker waits for the reply to one query.
type asker struct {
	arrivals chan<- received // has room for it
	meter    *atomic.Int64
	sent     time.Time
}

type received struct {
	reply
	roundTrip time.Duration
}

// NewClient returns a client. The caller must pass it the DHT's packets; see [IsPacket].
func NewClient(cfg Config) *Client {
	c := &Client{
		cfg: cfg, pace: rate.NewLimiter(rate.Every(queryGap), queryBurst),
		waiting: map[transaction]asker{}, nodePace: map[netip.AddrPort]*rate.Limiter{},
		avoided: map[netip.AddrPort]time.Time{},
	}
	rand.Read(c.idSecret[:]) // never fails
	return c
}

// idFor returns the node ID for the queries about one item. With a single ID, whoever knew an old item could recognize
// this computer at later ones, and at any address.
func (c *Client) idFor(target ID) ID {
	sum := sha256.Sum256(append(c.idSecret[:], target[:]...))
	return ID(sum[:idLen])
}

// Bytes returns the size of all queries and their replies, with IP and UDP headers.
func (c *Client) Bytes() int64 { return c.bytes.Load() }

// Deliver handles an incoming packet. It neither blocks nor keeps the packet.
func (c *Client) Deliver(packet []byte, from netip.AddrPort) {
	from = netip.AddrPortFrom(from.Addr().Unmap(), from.Port())
	r, ok := parseReply(packet, from)
	if !ok {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	t := transaction{from, r.transaction}
	if a, ok := c.waiting[t]; ok {
		delete(c.waiting, t)
		c.count(packet, a.meter)
		a.arrivals <- received{r, time.Since(a.sent)}
	}
}

func (c *Client) count(packet []byte, meter *atomic.Int64) {
	c.bytes.Add(int64(len(packet) + headerBytes))
	meter.Add(int64(len(packet) + headerBytes))
}

// A round is one query to several nodes at once.
type round struct {
	send   func(packet []byte, to netip.AddrPort)
	method string
	target ID // of the item that it is about
	nodes  []netip.AddrPort
	args   func(netip.AddrPort) bencode.Dict
	enough int           // replies after which the others get only as long again as those took
	meter  *atomic.Int64 // counts the bytes
}

// post sends a round's queries when it is their turn. The caller must pass the result to [Client.stopExpecting].
func (c *Client) post(ctx context.Context, r round, arrivals chan<- received) (sent []transaction) {
	if len(r.nodes) == 0 || !c.awaitTurn(ctx, r.nodes) {
		return nil
	}
	id := c.idFor(r.target)
	for _, node := range r.nodes {
		t := c.expect(node, asker{arrivals, r.meter, time.Now()})
		sent = append(sent, t)
		args := r.args(node)
		args["id"] = string(id[:])
		packet := bencode.Append(nil, bencode.Dict{"t": t.id, "y": "q", "ro": int64(1), "q": r.method, "a": args})
		c.count(packet, r.meter)
		r.send(packet, node)
	}
	return sent
}

// ask carries out a round and returns the replies.
func (c *Client) ask(ctx context.Context, r round) (replies []reply) {
	arrivals := make(chan received, len(r.nodes))
	defer c.stopExpecting(c.post(ctx, r, arrivals))
	sent := time.Now()
	timeout := time.NewTimer(replyTimeout)
	defer timeout.Stop()
	for len(replies) < len(r.nodes) {
		select {
		case got := <-arrivals:
			replies = append(replies, got.reply)
			if len(replies) == r.enough {
				timeout.Reset(max(time.Since(sent), minGrace))
			}
		case <-timeout.C:
			return replies
		case <-ctx.Done():
			return nil
		}
	}
	return replies
}

// awaitTurn waits until all the nodes may be asked. It reports false if ctx ends first.
func (c *Client) awaitTurn(ctx context.Context, nodes []netip.AddrPort) bool {
	var delay time.Duration
	c.mu.Lock()
	for node, pace := range c.nodePace {
		if pace.Tokens() >= nodeQueryBurst {
			delete(c.nodePace, node)
		}
	}
	for _, node := range nodes {
		if c.nodePace[node] == nil {
			c.nodePace[node] = rate.NewLimiter(rate.Every(nodeQueryGap), nodeQueryBurst)
		}
		delay = max(delay, c.nodePace[node].Reserve().Delay(), c.pace.Reserve().Delay())
	}
	c.mu.Unlock()
	select {
	case <-time.After(delay):
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

func (c *Client) expect(node netip.AddrPort, a asker) transaction {
	var id [4]byte
	rand.Read(id[:]) // never fails
	t := transaction{node, string(id[:])}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.waiting[t] = a
	return t
}

func (c *Client) stopExpecting(all []transaction) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, t := range all {
		delete(c.waiting, t)
	}
}
