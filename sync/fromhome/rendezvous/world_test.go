package rendezvous

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net/netip"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/dhttest"
	"coop/sync/fromhome/reach"
)

// A world is an internet in memory, under a fake clock: a DHT, and computers behind home routers. Queries to the DHT
// take 50 to 300 ms, and one in ten is lost.
type world struct {
	t   *testing.T
	dht *dhttest.DHT

	mu        sync.Mutex
	random    *rand.Rand
	lossless  bool
	distance  int // the routers between two homes, without their own
	dhtBytes  int // of all queries and replies, with their headers
	computers []*computer
	addresses int
	sessions  uint64
	sent      []packet // everything but the queries to the DHT
}

// A packet is a knock, or a dial as a whole.
type packet struct {
	from   *computer
	to     netip.AddrPort
	isDial bool
}

// inWorld runs a test at noon, with a DHT of the given size.
func inWorld(t *testing.T, nodes int, test func(*world)) {
	addrs := make([]netip.AddrPort, nodes)
	for i := range addrs {
		addrs[i] = netip.AddrPortFrom(netip.AddrFrom4([4]byte{12, byte(i >> 16), byte(i >> 8), byte(i)}), 6881)
	}
	inWorldOf(t, dhttest.New(addrs), test)
}

func inWorldOf(t *testing.T, d *dhttest.DHT, test func(*world)) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(12 * time.Hour)
		w := &world{t: t, dht: d, distance: 10, random: rand.New(rand.NewPCG(1, 2))}
		defer func() {
			for _, c := range w.computers {
				c.stop()
			}
		}()
		test(w)
	})
}

// A routerKind is a set of traits. A router without any keeps the port, and drops the packets that nobody asked for.
type routerKind int

const (
	tracking routerKind = 1 << iota // remembers such a packet, and then gives its computer another port for that sender
	changesPort
	symmetric
	upnp
	behindProvider // a second NAT, which a short knock does not pass
	declining      // it answers, and opens no port
	doubleNAT      // a second one at home
	otherProvider  // its address begins otherwise

	strict routerKind = 0
)

const (
	quicPort    = 4001
	headerBytes = 28
	flowMemory  = 30 * time.Second
)

type router struct {
	kind     routerKind
	ip       netip.Addr
	name     string
	flows    map[netip.AddrPort]flow      // by the remote address
	unasked  map[netip.AddrPort]time.Time // by the sender
	forwards bool
	asked    int
}

type flow struct {
	port uint16
	used time.Time
}

func (w *world) newRouter(kind routerKind) *router {
	w.addresses++
	provider := byte(11)
	if kind&otherProvider != 0 {
		provider = 31
	}
	return &router{
		kind: kind, ip: netip.AddrFrom4([4]byte{provider, 0, byte(w.addresses >> 8), byte(w.addresses)}),
		name: fmt.Sprint("router ", w.addresses), flows: map[netip.AddrPort]flow{},
		unasked: map[netip.AddrPort]time.Time{},
	}
}

// translate returns the public source of a packet to an address.
func (w *world) translate(r *router, to netip.AddrPort) netip.AddrPort {
	f := r.flows[to]
	switch {
	case time.Since(f.used) < flowMemory:
	case r.kind&symmetric != 0 || time.Since(r.unasked[to]) < flowMemory:
		f.port = uint16(20000 + w.random.IntN(20000))
	case r.kind&changesPort != 0:
		f.port = 50000
	default:
		f.port = quicPort
	}
	r.flows[to] = flow{f.port, time.Now()}
	return netip.AddrPortFrom(r.ip, f.port)
}

// route returns the computer that a packet reaches, or nil, and whether that had not sent to its source.
func (w *world) route(from, to netip.AddrPort) (c *computer, unasked bool) {
	for _, c := range w.computers {
		r := c.router
		if r.ip != to.Addr() {
			continue
		}
		if f := r.flows[from]; f.port == to.Port() && time.Since(f.used) < flowMemory {
			return c, false
		}
		if r.forwards && to.Port() == quicPort {
			return c, true
		}
		if r.kind&tracking != 0 {
			r.unasked[from] = time.Now()
		}
	}
	return nil, false
}

// A computer runs a service. It is also that service's network, router and node.
type computer struct {
	*world
	*Service
	name              string
	device, transport *record.Private
	unlisted          bool
	clockAhead        time.Duration

	// These are guarded by world.mu.
	router       *router
	local        Addrs
	offline      bool // whether its packets to the DHT are lost
	offlineAtPut bool // whether it goes offline when it tries to store an item
	file         []byte
	saves        int
	saveErr      error
	deliver      func([]byte, netip.AddrPort)
	answer       func(record.Key, []byte) ([]byte, error)
	links        map[*computer]uint64
	removed      []*computer // as far as it knows
	isOut        bool
	isTeller     bool
	joinsWith    *Invitation // nil for a member
	revoked      map[record.Key]bool
	usedUp       map[record.Key]bool
	exposed      map[record.Key]bool
	awaited      map[record.Key]bool
	waiting      bool
	news         []string
	reached      time.Time
	allowance    int64
	relayedNow   int64
}

// member adds a member's computer, which is not running and has the switch off.
func (w *world) member(name string, kind routerKind) *computer {
	w.mu.Lock()
	defer w.mu.Unlock()
	c := &computer{
		world: w, name: name, router: w.newRouter(kind), links: map[*computer]uint64{},
		device:    record.NewPrivate(sha256.Sum256([]byte("device " + name))),
		transport: record.NewPrivate(sha256.Sum256([]byte("transport " + name))),
		local:     Addrs{V4: netip.AddrPortFrom(netip.MustParseAddr("192.168.1.5"), quicPort)},
		revoked:   map[record.Key]bool{}, usedUp: map[record.Key]bool{},
	}
	w.computers = append(w.computers, c)
	return c
}

// members adds computers that have the switch on, have agreed on a key in one room, and are not running.
func (w *world) members(kinds ...routerKind) (all []*computer) {
	key := drawKey(Removals{}, time.Now())
	for _, kind := range kinds {
		all = append(all, w.member(fmt.Sprint("member ", len(w.computers)), kind))
	}
	for _, c := range all {
		c.load()
		c.memory.Key = key
		for _, other := range all {
			c.noteHolder(other.device.Public())
		}
		c.turnOn()
		c.Service = nil
	}
	return all
}

func (c *computer) load() {
	c.Service = New(Config{
		Device: c.device, Transport: c.transport, Unlisted: c.unlisted, Saved: c.file, Save: c.write,
		Coop:    func(context.Context, []Invitation) (Coop, error) { return c.coop(), nil },
		Changed: c.tell, Router: c, Log: slog.New(slog.DiscardHandler),
		Now: func() time.Time { return time.Now().Add(c.clockAhead) },
	})
}

func (c *computer) start() *computer {
	c.load()
	c.Attach(simulatedNetwork{c})
	return c
}

func (c *computer) stop() {
	if c.Service != nil {
		c.Service.Close()
	}
	c.change(c.dropLinks)
}

func (c *computer) choose(choice reach.Choice) {
	c.t.Helper()
	if err := c.Choose(choice); err != nil {
		c.t.Fatal(err)
	}
}

func (c *computer) turnOn() *computer {
	c.choose(reach.Choice{On: true, FirstNodes: c.dht.FirstNodes()})
	return c
}

// change runs f under the world's lock.
func (w *world) change(f func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	f()
}

// renumber gives the computer's router a new public address.
func (c *computer) renumber() {
	c.change(func() {
		name := c.router.name
		c.router = c.newRouter(c.router.kind)
		c.router.name = name
		c.dropLinks()
	})
}

func (c *computer) dropLinks() {
	for other := range c.links {
		delete(other.links, c)
	}
	clear(c.links)
}

func (c *computer) write(b []byte) error {
	c.world.mu.Lock()
	defer c.world.mu.Unlock()
	if c.saveErr == nil {
		c.file = b
		c.saves++
	}
	return c.saveErr
}

func (c *computer) tell(news *reason.Reason) {
	if news != nil {
		c.change(func() { c.news = append(c.news, news.Code) })
	}
}

// coop returns the computer's state of the co-op, after syncing the removals with its peers.
func (c *computer) coop() Coop {
	c.world.mu.Lock()
	defer c.world.mu.Unlock()
	for other := range c.links {
		if len(other.removed) > len(c.removed) && !slices.Contains(other.removed, c) {
			c.removed = other.removed
		}
	}
	for _, gone := range c.removed {
		delete(gone.links, c)
		delete(c.links, gone)
	}
	if c.joinsWith != nil {
		return Coop{JoiningWith: c.joinsWith, Waiting: c.waiting}
	}
	coop := Coop{
		Joined: true, Admitted: true, Out: c.isOut, Removals: Removals{Count: uint32(len(c.removed))},
		Devices: map[record.Key]Device{}, Owners: map[record.Key]record.Key{},
		Revoked: maps.Clone(c.revoked), UsedUp: maps.Clone(c.usedUp), Exposed: c.exposed, Awaited: c.awaited,
	}
	for _, other := range c.computers {
		if other != c && other.joinsWith == nil && !slices.Contains(c.removed, other) {
			coop.Devices[other.device.Public()] = Device{Active: true, Teller: other.isTeller}
			coop.Owners[other.transport.Public()] = other.device.Public()
		}
	}
	return coop
}

func (c *computer) status() reach.Status { return c.Status(c.coop()) }

func (c *computer) wayTo(other *computer) reach.Way {
	for _, p := range c.status().Peers {
		if p.Device == other.device.Public() {
			return p.Way
		}
	}
	return ""
}

func (c *computer) key() noteKey {
	c.Service.mu.Lock()
	defer c.Service.mu.Unlock()
	return c.memory.Key
}

func (c *computer) Identity() (name string) {
	c.change(func() { name = c.router.name })
	return name
}

func (c *computer) Forward(context.Context, uint16) (outside netip.Addr, release func()) {
	c.world.mu.Lock()
	defer c.world.mu.Unlock()
	r := c.router
	r.asked++
	switch {
	case r.kind&declining != 0:
		return r.ip, nil
	case r.kind&upnp == 0:
		return outside, nil
	case r.kind&behindProvider != 0:
		return netip.MustParseAddr("100.64.0.7"), func() {}
	}
	r.forwards = true
	return r.ip, func() { c.change(func() { r.forwards = false }) }
}

// simulatedNetwork implements [Network].
type simulatedNetwork struct{ c *computer }

func (n simulatedNetwork) Open(deliver func([]byte, netip.AddrPort), answer func(record.Key, []byte) ([]byte, error)) {
	n.c.change(func() {
		n.c.deliver = deliver
		n.c.answer = answer
	})
}

func (n simulatedNetwork) Close() { n.Open(nil, nil) }

func (n simulatedNetwork) Local() (local Addrs) {
	n.c.change(func() { local = n.c.local })
	return local
}

// checkIsOpen fails the test if the service uses the network after closing it. The caller holds the world's lock.
func (n simulatedNetwork) checkIsOpen(use string) bool {
	if n.c.deliver == nil {
		n.c.world.t.Errorf("the network was closed before the end of a %s", use)
	}
	return n.c.deliver != nil
}

func (n simulatedNetwork) Send(query []byte, to netip.AddrPort) {
	w := n.c.world
	w.mu.Lock()
	defer w.mu.Unlock()
	if !n.checkIsOpen("query") {
		return
	}
	from, deliver := w.translate(n.c.router, to), n.c.deliver
	oneWay := time.Duration(25+w.random.IntN(125)) * time.Millisecond
	w.dhtBytes += len(query) + headerBytes
	if n.c.offlineAtPut && bytes.Contains(query, []byte("1:q3:put")) {
		n.c.offline = true
	}
	if n.c.offline || (!w.lossless && w.random.IntN(10) == 0) {
		return
	}
	time.AfterFunc(oneWay, func() {
		if answer := w.dht.Handle(query, from, to); answer != nil {
			w.change(func() { w.dhtBytes += len(answer) + headerBytes })
			time.AfterFunc(oneWay, func() { deliver(answer, to) })
		}
	})
}

func (n simulatedNetwork) SendLookup(query []byte, to netip.AddrPort) { n.Send(query, to) }

func (n simulatedNetwork) Knock(to netip.AddrPort, ttl int) {
	w := n.c.world
	w.mu.Lock()
	defer w.mu.Unlock()
	n.checkIsOpen("knock")
	w.sent = append(w.sent, packet{n.c, to, false})
	own := 1 // the routers up to the last NAT
	if n.c.router.kind&doubleNAT != 0 {
		own = 2
	} else if n.c.router.kind&behindProvider != 0 {
		own = 5
	}
	passes := func(routers int) bool { return ttl == 0 || ttl > routers }
	if !passes(own) {
		return
	}
	from := w.translate(n.c.router, to)
	if passes(own + w.distance) {
		w.route(from, to)
	}
}

func (n simulatedNetwork) Dial(ctx context.Context, peer record.Key, addrs []netip.AddrPort) error {
	w := n.c.world
	w.change(func() {
		for _, to := range addrs {
			w.sent = append(w.sent, packet{n.c, to, true})
		}
	})
	for try := 0; try < 5 && ctx.Err() == nil; try++ {
		if n.connect(peer, addrs[0]) {
			return nil
		}
		sleep(ctx, time.Second, nil)
	}
	time.Sleep(time.Millisecond) // a real dial takes a moment to stop, and may still succeed then
	w.change(func() { n.checkIsOpen("dial") })
	return errors.New("no answer")
}

func (n simulatedNetwork) connect(peer record.Key, to netip.AddrPort) bool {
	w := n.c.world
	w.mu.Lock()
	defer w.mu.Unlock()
	other, unasked := w.route(w.translate(n.c.router, to), to)
	if other == nil || other.deliver == nil || other.transport.Public() != peer {
		return false
	}
	if unasked {
		other.reached = time.Now()
	}
	w.link(n.c, other)
	return true
}

// link starts a session, unless one side knows that the other was removed. The caller holds w.mu.
func (w *world) link(a, b *computer) {
	if a.links[b] == 0 && !slices.Contains(a.removed, b) && !slices.Contains(b.removed, a) {
		w.sessions++
		a.links[b] = w.sessions
		b.links[a] = w.sessions
	}
}

func (n simulatedNetwork) Links() map[record.Key]Link {
	n.c.world.mu.Lock()
	defer n.c.world.mu.Unlock()
	links := map[record.Key]Link{}
	for other, session := range n.c.links {
		links[other.transport.Public()] = Link{session, reach.Direct, other.answer != nil}
	}
	return links
}

func (n simulatedNetwork) Call(_ context.Context, peer record.Key, offer []byte) ([]byte, error) {
	var answer func(record.Key, []byte) ([]byte, error)
	n.c.change(func() {
		for other := range n.c.links {
			if other.transport.Public() == peer {
				answer = other.answer
			}
		}
	})
	if answer == nil {
		return nil, errors.New("not connected")
	}
	return answer(n.c.transport.Public(), offer)
}

func (n simulatedNetwork) Reached() (nearby, afar time.Time) {
	n.c.change(func() { afar = n.c.reached })
	return nearby, afar
}

func (n simulatedNetwork) Relay(allowance int64) (used int64) {
	n.c.change(func() {
		used = n.c.relayedNow
		n.c.relayedNow = 0
		n.c.allowance = allowance
	})
	return used
}

// areOneGroup reports whether the computers are connected, directly or through one another.
func (w *world) areOneGroup(all ...*computer) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	group := []*computer{all[0]}
	for i := 0; i < len(group); i++ {
		for other := range group[i].links {
			if slices.Contains(all, other) && !slices.Contains(group, other) {
				group = append(group, other)
			}
		}
	}
	return len(group) == len(all)
}

// await fails the test unless a condition holds within a time of the fake clock, and returns how long that took.
func (w *world) await(what string, within time.Duration, holds func() bool) time.Duration {
	w.t.Helper()
	began := time.Now()
	for !holds() {
		if time.Since(began) > within {
			w.t.Fatalf("not within %v: %s", within, what)
		}
		time.Sleep(time.Second)
	}
	return time.Since(began)
}

func (w *world) awaitGroup(within time.Duration, all ...*computer) time.Duration {
	w.t.Helper()
	return w.await("they form one group", within, func() bool { return w.areOneGroup(all...) })
}

// packets returns the knocks and dials for which keep is true.
func (w *world) packets(keep func(packet) bool) (kept []packet) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(w.sent), func(p packet) bool { return !keep(p) })
}

// readable returns the entries that were put under today's item of a secret, from a time on.
func (w *world) readable(origin secret, from time.Time) (entries []entry) {
	for _, q := range w.dht.Queries() {
		plain, err := origin.forDay(dayOf(q.Time)).open([]byte(q.Value))
		if err == nil && !q.Time.Before(from) {
			entries = append(entries, parseEntries(plain)...)
		}
	}
	return entries
}

func want[T comparable](t *testing.T, what string, got, wanted T) {
	t.Helper()
	if got != wanted {
		t.Errorf("%s: got %v, want %v", what, got, wanted)
	}
}
