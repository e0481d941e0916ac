// Package node is one member's node: the only loop, the only writer and the
// only clock. It owns the store and the replica of one co-op; people's commands,
// the network's messages and the ticks of time reach it as inputs, one after
// the other.
//
// What an input wrote or took is on the disk, in one synced batch, before
// anybody is told of it: neither the person who asked nor a peer.
//
//	input → replica → store (synced) → marker → answer, network, events
package node

import (
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/attention"
	"coop/node/backup"
	"coop/node/desk"
	"coop/node/eraser"
	"coop/node/keys"
	"coop/node/once"
	"coop/node/oracle"
	"coop/node/past"
	"coop/node/photos"
	"coop/node/places"
	"coop/node/store"
	"coop/node/vigil"
	"coop/sync/replica"
	"coop/sync/wire"
)

const (
	// inputsMost is how many inputs one commit may gather: they share an fsync.
	inputsMost = 256

	// snapshotEvery is how many records may be held beyond those a cached fold
	// covers, at least: what a start after a crash has to fold again. It grows with
	// what is held, so that a long catch-up does not write everything again and again.
	snapshotEvery = 2000

	// unsavedShare: a node that stops leaves one in so many records out of the caches rather than write those anew.
	// Else each command would write hundreds of megabytes in a large co-op.
	unsavedShare = 1000

	// retryAfter is how often a node that cannot write, or not note that it may sign
	// again, looks whether it can.
	retryAfter = time.Second
)

// Network carries what the replica says to its peers, and finds them.
type Network interface {
	Ready(replica.SessionID)
	Close(replica.SessionID)
	Publish([]*record.Record)
	Dial(ctx context.Context, addr string) error
	places.Network
	Stop()
}

// Config is what a node is made of.
type Config struct {
	Home  *keys.Home
	Store *store.Store
	Now   func() time.Time
	Seed  [32]byte // for nonces and pauses
	Log   *slog.Logger
	Agent string

	Unlisted bool // nobody is told where this node is but who is connected to it

	Automerge oracle.Program // runs it in another process; nil: there is none

	StagedMost int64 // how much all devices of one person may have wait, in bytes; 0: StagedMost
	PhotosMost int64 // how much of the photos of others is kept, in bytes; 0: PhotosMost
}

// StagedMost is how much of what may not be taken one person may have wait on the
// disk, in bytes.
const StagedMost = replica.StagedMost

// Node is a running node. Its methods may be called by any goroutine.
type Node struct {
	*queue
	cfg      Config
	replica  *replica.Replica
	coop     *coop.Coop
	network  Network   // set before it is used, by Attach; guarded by the loop
	attached time.Time // when that was

	// The rest belongs to the loop.
	after     []func(error) // to call when what was handled is durable
	broken    error         // the store failed: nothing more is taken or written
	ahead     store.Ahead
	begun     bool        // the next commit has something to finish
	snapshot  int         // records the cached fold covers
	stored    []record.ID // anchors that the home keeps
	joined    bool        // it was in its co-op, and holds what it held then
	cards     map[record.Key]desk.Card
	cardWords func() string // of the card that this computer shows at doors
	door      door
	lately    desk.Lately // see desk.Desk

	eraser eraser.Eraser
	others desk.Others
	vigil  *vigil.Vigil
	watch  watch
	wishes *once.Wishes
	places places.Places
	photos *photos.Photos // works beside the loop
	Oracle *oracle.Oracle // likewise
	*news
	*attention.Attention

	Backups *backup.Maker // works beside the loop
	Latch   *keys.Latch   // likewise
	Past    past.Shelf    // likewise
}

// ErrClosed says that the node is closed.
var ErrClosed error = reason.New("node/closed")

// Open starts the node on a home that has a co-op, or is joining one. The caller
// closes the store and the home after it has closed the node.
func Open(cfg Config) (*Node, error) {
	n, err := read(cfg)
	if err != nil {
		return nil, err
	}
	if n.wishes, err = once.Read(cfg.Store); err != nil {
		return nil, err
	}
	if h := n.coop.History(); h.Len() > 0 && h.Coop() != cfg.Home.Secrets().Coop {
		return nil, reason.New("home/two-coops")
	}
	rc, err := n.replicaConfig()
	if err != nil {
		return nil, err
	}
	n.replica = replica.New(rc)
	n.replica.ResumeAllowances(cfg.Now(), cfg.Store.Cache(allowancesCache))
	n.vigil.Sign = n.replica.Unlock
	n.places = places.Places{Home: cfg.Home, Replica: n.replica, Log: cfg.Log, Unlisted: cfg.Unlisted}
	if n.vigil.Fork == nil && cfg.Store.Fixed() == nil { // else nothing is ever signed
		n.vigil.Begin(desk.Reaches(n.coop, cfg.Home.Secrets().Kept.Anchors))
	}
	n.watch = watch{cfg: cfg, coop: n.coop, replica: n.replica, say: n.say}
	if err := n.watch.begin(); err != nil {
		return nil, err
	}
	n.eraser = eraser.Eraser{Store: cfg.Store, Photos: n.photos, Coop: n.coop, Log: cfg.Log, News: n.wake,
		Device: cfg.Home.Device().Public(), Recache: func() { n.snapshot = 0; n.saveFold(); n.saveAllowances() }}
	n.eraser.Resume()
	go n.loop()
	return n, nil
}

// read returns the node of an open home as far as it can be read without running.
func read(cfg Config) (*Node, error) {
	n := &Node{
		cfg: cfg, queue: newQueue(), cards: map[record.Key]desk.Card{}, Latch: keys.NewLatch(cfg.Home, cfg.Now),
		news: &news{log: cfg.Log, clock: cfg.Now, followers: map[chan struct{}]struct{}{}},
		Past: past.Shelf(cfg.Home.PastDir()),
	}
	n.ahead.Store = cfg.Store
	n.cardWords = sync.OnceValue(func() string { return desk.WordsOf(cfg.Home.Secrets().Card) })
	var err error
	n.Oracle, err = oracle.Open(oracle.Config{
		Program: cfg.Automerge, Store: cfg.Store, Read: n.Read, News: n.wake, Now: cfg.Now, Log: cfg.Log,
	})
	if err == nil {
		err = n.restore()
	}
	if err != nil {
		return nil, err
	}
	n.vigil = &vigil.Vigil{Home: cfg.Home, Coop: n.coop, Log: cfg.Log, Say: n.say}
	var noDoor, noSeen, noShared, noPhotos error
	n.door, noDoor = readDoor(cfg.Store)
	n.Attention, noSeen = attention.Read(cfg.Store, n.atDesk, n.wake)
	n.others, noShared = readOthers(cfg.Store)
	n.photos, noPhotos = photos.Open(cfg.Home.PhotosDir(), cmp.Or(cfg.PhotosMost, PhotosMost))
	if noPhotos == nil {
		n.Backups = &backup.Maker{Home: cfg.Home, Store: cfg.Store, Album: n.photos.Album(), Look: n.Read, Do: n.do,
			Stopped: n.stopped, Settings: attention.Names}
		noPhotos = n.Backups.Read()
	}
	return n, errors.Join(n.vigil.ReadFork(), noDoor, noSeen, noShared, noPhotos)
}

// load returns a record the node holds. One that cannot be read any more stops
// the node: it could not go on without lying.
func (n *Node) load(ref history.Ref) *record.Record {
	var r *record.Record
	var err error
	if n.replica != nil {
		r, err = n.replica.Load(ref)
	} else {
		r, err = n.ahead.Record(int(ref))
	}
	if err != nil {
		panic(unreadable{err})
	}
	return r
}

type unreadable struct{ error }

// restore reads the store, and its caches as far as they go.
func (n *Node) restore() error {
	s := n.cfg.Store
	n.stored = n.cfg.Home.Secrets().Kept.Anchors
	var refused error
	err := loading(func() {
		n.coop, n.snapshot, refused = coop.Restore(coop.Stored{Load: n.load, Records: s.Count(), Anchors: n.stored,
			Graph: s.Cache(store.Graph), Fold: s.Cache(store.Fold)})
	})
	if err = cmp.Or(err, refused); err != nil {
		return reason.New("home/unreadable", err)
	}
	return nil
}

const allowancesCache = "allowances"

// keep has the home know what it must know without the store: that this node has
// joined, for should what its invite names ever be taken back it is a member's node
// all the same; and the anchors of epochs that the minutes reached, with which no
// later fold decides those anew. A node that is not in keeps what it knew before,
// and so does one that cannot judge who the tellers are.
func (n *Node) keep() error {
	if !n.replica.Joined() || n.coop.History().Len() == 0 || n.joined && n.coop.Outdated() != nil {
		return nil
	}
	anchors := n.coop.Minutes().Anchors()
	if n.joined && slices.Equal(anchors, n.stored) {
		return nil
	}
	n.joined, n.stored, n.snapshot = true, anchors, 0 // a cached fold that lacks an anchor is of no use
	return n.cfg.Home.Keep(func(k *keys.Kept) { k.Joined, k.Back, k.Anchors = true, false, anchors })
}

// Close stops the loop after what was begun is durable, and saves the fold.
func (n *Node) Close() error {
	n.Oracle.Close()
	n.end()
	n.photos.Wait()
	n.Backups.Wait()
	return n.broken
}

// loop is the one goroutine that touches the replica.
func (n *Node) loop() {
	defer close(n.stopped)
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case in := <-n.inputs:
			n.handle(in)
			n.drain()
		case <-timer.C:
			n.handle(input{do: func() error { n.replica.Tick(n.cfg.Now()); return nil }})
		case <-n.quit:
			n.drain()
			n.commit()
			n.eraser.Scrub()
			if n.coop.History().Len()-n.snapshot > n.snapshot/unsavedShare {
				n.saveFold()
			}
			n.saveAllowances()
			n.places.Keep()
			if n.network != nil {
				keepOthers(n.others, n.cfg.Store, n.cfg.Log)
			}
			return
		}
		if left, waits := n.looksFor(); waits && left <= 0 {
			n.vigil.Alone()
		}
		if n.watch.due(n.cfg.Now()) {
			n.watch.look()
		}
		n.commit()
		left, waits := n.places.SeeTo(n.cfg.Now())
		wait := n.eraser.SeeTo(n.replica.NextTick(n.cfg.Now()).Sub(n.cfg.Now()))
		if waits {
			wait = min(wait, left)
		}
		if left, waits := n.looksFor(); waits {
			wait = min(wait, max(left, retryAfter))
		}
		if n.writable() != nil {
			wait = max(wait, retryAfter) // what is due cannot be done, and would be due again at once
		}
		timer.Reset(wait)
	}
}

// looksFor returns how much longer somebody is looked for who can say what this device signed;
// false if nobody is any more, or somebody was found.
func (n *Node) looksFor() (left time.Duration, waits bool) {
	live := func(p replica.Peer) bool { return p.Live }
	if !n.vigil.Asks() || n.network == nil || slices.ContainsFunc(n.replica.Peers(), live) {
		return 0, false
	}
	return n.attached.Add(vigil.AskMax).Sub(n.cfg.Now()), true
}

// writable says why no record can be taken or written now, or nil. For want of
// room nothing is begun, so that all goes on by itself when there is room again.
func (n *Node) writable() error {
	if n.broken != nil {
		return n.broken
	}
	return n.cfg.Store.Room()
}

// drain handles what is queued, so that it shares one commit.
func (n *Node) drain() {
	for range inputsMost {
		select {
		case in := <-n.inputs:
			n.handle(in)
		default:
			return
		}
	}
}

// handle does one input. A record that cannot be read breaks the node, not the
// program.
func (n *Node) handle(in input) {
	var err error
	if !in.reads {
		err = n.writable()
	}
	if err == nil {
		n.begun = n.begun || !in.reads
		err = n.guard(in.do)
	}
	if in.done == nil {
		return
	}
	if err != nil {
		in.done(err)
		return
	}
	n.after = append(n.after, in.done)
}

func (n *Node) guard(do func() error) (err error) {
	if unread := loading(func() { err = do() }); unread != nil {
		n.fail(unread)
		return n.broken
	}
	return err
}

// loading does what may load records, and says why one could not be read, or nil.
func loading(do func()) (err error) {
	defer func() {
		if p := recover(); p != nil {
			u, ok := p.(unreadable)
			if !ok {
				panic(p)
			}
			err = u.error
		}
	}()
	do()
	return nil
}

func (n *Node) fail(err error) {
	n.broken = reason.New("node/stopped-writing", err)
	n.cfg.Log.Error("node stopped writing", "error", err)
}

// commit makes durable what was handled, and then tells everybody.
func (n *Node) commit() {
	var out replica.Output
	err := n.broken
	if err == nil && !n.begun {
		err = n.writable()
	}
	n.begun = false
	if err == nil {
		err = n.guard(func() error {
			out = n.replica.Take(n.cfg.Now())
			return nil
		})
	}
	if err == nil && len(out.Store) > 0 {
		if err = n.cfg.Store.Append(out.Store, n.wishes.Fresh()...); err != nil {
			n.fail(err)
			err = n.broken
		} else {
			n.wishes.Stored()
			n.vigil.Mark(out.Store)
		}
	}
	if err == nil {
		bodies := func() error { return n.coop.StoreBodies(n.eraser.Replace) }
		if err = cmp.Or(n.keep(), n.guard(bodies)); err != nil {
			n.fail(err)
			err = n.broken
		}
	}
	for _, done := range n.after {
		done(err)
	}
	n.after = nil
	if err != nil {
		return
	}
	n.tell(out)
	if len(out.Store) > 0 {
		n.wake()
	}
	if len(out.Events) > 0 {
		n.commit()
	}
	if n.coop.History().Len()-n.snapshot >= max(snapshotEvery, n.snapshot/2) && len(out.Store) == 0 && !n.receives() {
		n.saveFold()
	}
}

// receives reports whether a peer is still sending many records, and no more came than a start folds in seconds.
func (n *Node) receives() bool {
	sends := func(p replica.Peer) bool { return p.Left > 0 }
	return n.coop.History().Len()-n.snapshot < 50*snapshotEvery && slices.ContainsFunc(n.replica.Peers(), sends)
}

// tell hands the replica's output to the network and to people.
func (n *Node) tell(out replica.Output) {
	for _, e := range out.Events {
		n.event(e) // which may write: the next commit stores that
	}
	n.photos.Arrived(out.Blobs)
	if n.network == nil {
		return
	}
	for _, rs := range batches(out.Gossip) {
		n.network.Publish(rs)
	}
	for _, id := range out.Ready {
		n.network.Ready(id)
	}
	for _, id := range out.Close {
		n.network.Close(id)
	}
	if out.Addrs {
		n.places.Use()
	}
}

// batches joins own records into as few gossip messages as they fit.
func batches(groups [][]*record.Record) [][]*record.Record {
	var out [][]*record.Record
	lenBytes := 0
	for _, g := range groups {
		for _, r := range g {
			size := len(r.Raw) + len(r.Body) + 96
			if len(out) == 0 || len(out[len(out)-1]) == wire.MaxGossip || lenBytes+size > wire.GossipRoom {
				out, lenBytes = append(out, nil), 0
			}
			out[len(out)-1] = append(out[len(out)-1], r)
			lenBytes += size
		}
	}
	return out
}

// saveFold caches the fold, so that the next start need not repeat it.
func (n *Node) saveFold() {
	held := n.coop.History().Len()
	if held == 0 || held == n.snapshot || n.writable() != nil {
		return
	}
	s := n.cfg.Store
	if err := cmp.Or(s.PutCache(store.Graph, n.coop.SaveGraph), s.PutCache(store.Fold, n.coop.SaveFold)); err != nil {
		n.cfg.Log.Warn("the fold could not be cached", "error", err)
	}
	n.snapshot = held
}

// saveAllowances may fail: then they are full at the next start.
func (n *Node) saveAllowances() {
	_ = n.cfg.Store.PutCache(allowancesCache, func(w io.Writer) { w.Write(n.replica.Allowances()) })
}

func newRandom(seed [32]byte) *rand.Rand { return rand.New(rand.NewChaCha8(seed)) }

// Attach gives the node its network, which must hand what comes in to this
// node's methods. Another one may take its place later.
func (n *Node) Attach(network Network) error {
	first := false
	err := n.ask(context.Background(), func() {
		first = n.network == nil
		n.network, n.attached = network, n.cfg.Now()
		n.places.Attach(network, n.attached)
	})
	if err != nil || !first {
		return err
	}
	n.Oracle.Start()
	return n.startPhotos()
}

// The methods below are what a network calls. See replica.Replica.

// Connected begins a session.
func (n *Node) Connected(id replica.SessionID, transport []byte, dialer bool) {
	_ = n.ask(context.Background(), func() { n.replica.Connected(n.cfg.Now(), id, transport, dialer) })
}

// Expects returns what a peer may say now.
func (n *Node) Expects(id replica.SessionID) (e wire.Expected) {
	_ = n.ask(context.Background(), func() { e = n.replica.Expects(id) })
	return e
}

// Message handles what a peer said and returns when that is durable. A node
// that cannot take records ends the session: a peer waits for no lost answer.
func (n *Node) Message(id replica.SessionID, m wire.Message) {
	replica.Check(m)
	err := n.do(context.Background(), func() error {
		switch m.(type) {
		case wire.Welcome, wire.Pull, wire.Clock:
			n.watch.looked = 0 // by now another clock may be known
		}
		n.replica.Message(n.cfg.Now(), id, m)
		return nil
	})
	if err != nil {
		_ = n.ask(context.Background(), func() { n.network.Close(id) })
	}
}

// Garbage closes a session whose peer does not speak the protocol.
func (n *Node) Garbage(id replica.SessionID, err error) {
	_ = n.ask(context.Background(), func() { n.replica.Garbage(id, err) })
}

// Next returns the next message for a session's peer. It waits until all it may
// hold is durable: a peer must never know a record that a crash can take back. A photo is
// read here and not in the loop.
func (n *Node) Next(id replica.SessionID) (m wire.Message, ok bool) {
	var photo wire.Want
	var wanted bool
	ask := func() {
		if m, ok = n.replica.Next(id); !ok {
			photo, wanted = n.replica.Wanted(id)
		}
	}
	err := n.do(context.Background(), func() error { ask(); return nil })
	if err == nil && wanted {
		return n.photos.Give(photo), true
	}
	return m, ok && err == nil
}

// Gossip judges records a peer published.
func (n *Node) Gossip(id replica.SessionID, rs []*record.Record) (pass bool, err error) {
	if asked := n.now(context.Background(), false, func() {
		if n.replica.Welcome(id) {
			pass, err = n.replica.Gossip(n.cfg.Now(), id, rs)
		}
	}); asked != nil {
		return false, nil
	}
	return pass, err
}
