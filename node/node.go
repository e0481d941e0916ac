// Package node is one member's node: the only loop, the only writer and the
// only clock. It owns the store and the replica of one co-op; people's commands,
// the network's messages and the ticks of time reach it as inputs, one after
// the other.
//
// What an input wrote or took is on the disk, in one synced batch, before
// anybody is told of it: neither the person who asked nor a peer.
//
//	input → replica → store (synced) → marker → answer, network, events
//
// The next inputs are handled during the sync.
package node

import (
	"cmp"
	"context"
	"errors"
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
	"coop/node/cacher"
	"coop/node/clock"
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

// retryAfter is how often a node that cannot write, or not note that it may sign
// again, looks whether it can.
const retryAfter = time.Second

// Network carries what the replica says to its peers, and finds them.
type Network interface {
	Ready(replica.SessionID)
	Close(replica.SessionID)
	Publish([]*record.Record)
	Dial(ctx context.Context, addr string) error
	Probe() // somebody looks who is there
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

	Reading func(done, all int) // is told how far a start is that must read very many records; it may be nil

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
	commits   commits
	broken    error // the store failed: nothing more is taken or written
	cards     map[record.Key]desk.Card
	cardWords func() string // of the card that this computer shows at doors
	door      door
	events    eventLog
	followers followers
	lately    desk.Lately // see desk.Desk

	keeper keeper
	cacher cacher.Cacher
	eraser eraser.Eraser
	others desk.Others
	vigil  *vigil.Vigil
	clock  *clock.Monitor
	wishes *once.Wishes
	places places.Places
	photos *photos.Photos // works beside the loop
	Oracle *oracle.Oracle // likewise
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
	n.cacher.Resume(n.replica, cfg.Now())
	n.keeper = keeper{home: cfg.Home, replica: n.replica, joined: rc.Joined == nil,
		anchors: cfg.Home.Secrets().Kept.Anchors}
	n.places = places.Places{Home: cfg.Home, Replica: n.replica, Log: cfg.Log, Unlisted: cfg.Unlisted}
	if cfg.Store.Fixed() == nil { // else nothing is ever signed
		n.vigil.Begin(desk.Reaches(n.coop, cfg.Home.Secrets().Kept.Anchors))
	}
	device := cfg.Home.Device().Public()
	n.clock, err = clock.NewMonitor(clock.Config{
		Store: cfg.Store, Coop: n.coop, Replica: n.replica, Now: cfg.Now, Log: cfg.Log, Warn: n.events.say,
		LastWrite: func() time.Time { return (&desk.Desk{Coop: n.coop}).Wrote(device) },
	})
	if err != nil {
		return nil, err
	}
	n.eraser = eraser.Eraser{Store: cfg.Store, Photos: n.photos, Coop: n.coop, Log: cfg.Log, News: n.followers.wake,
		Device: device, Recache: n.rebuildCaches}
	n.eraser.Resume()
	go n.loop()
	return n, nil
}

// read returns the node of an open home as far as it can be read without running.
func read(cfg Config) (*Node, error) {
	n := &Node{
		cfg: cfg, queue: newQueue(), cards: map[record.Key]desk.Card{}, Latch: keys.NewLatch(cfg.Home, cfg.Now),
		events: eventLog{log: cfg.Log, now: cfg.Now}, followers: followers{},
		Past: past.Shelf(cfg.Home.PastDir()), commits: commits{synced: make(chan error, 1)},
	}
	n.commits.ahead.Store = cfg.Store
	n.cardWords = sync.OnceValue(func() string { return desk.WordsOf(cfg.Home.Secrets().Card) })
	var err error
	n.Oracle, err = oracle.Open(oracle.Config{
		Program: cfg.Automerge, Store: cfg.Store, Read: n.Read, News: n.followers.wake, Now: cfg.Now, Log: cfg.Log,
	})
	if err == nil {
		err = n.restore()
	}
	if err != nil {
		return nil, err
	}
	n.vigil = &vigil.Vigil{Home: cfg.Home, Coop: n.coop, Log: cfg.Log, Say: n.events.say,
		Sign: func(key *record.Private) { n.replica.Unlock(key) }}
	var noDoor, noSeen, noShared, noPhotos error
	n.door, noDoor = readDoor(cfg.Store)
	n.Attention, noSeen = attention.Read(cfg.Store, n.atDesk, n.followers.wake)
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
		r, err = n.commits.record(ref)
	}
	if err != nil {
		panic(unreadable{err})
	}
	return r
}

type unreadable struct{ error }

// restore reads the store, and its caches as far as they go.
func (n *Node) restore() error {
	n.coop = coop.New(n.load)
	n.cacher = cacher.Cacher{Store: n.cfg.Store, Coop: n.coop, Log: n.cfg.Log, Home: n.cfg.Home, Load: n.load,
		Reading: n.cfg.Reading}
	var refused error
	if err := cmp.Or(loading(func() { refused = n.cacher.Restore() }), refused); err != nil {
		return reason.New("home/unreadable", err)
	}
	return nil
}

// cache has the cacher write, once all that is held is stored.
func (n *Node) cache(write func()) {
	if n.flush(); n.writable() == nil {
		_ = n.fail(loading(write))
	}
}

// rebuildCaches discards the caches and writes new ones from the current state.
func (n *Node) rebuildCaches() {
	n.cacher.Invalidate()
	n.cache(n.cacher.SaveAll)
}

// Close stops the loop after what was begun is durable, and saves the fold.
func (n *Node) Close() error {
	n.Oracle.Close()
	n.end()
	n.photos.Wait()
	n.Backups.Wait()
	return n.broken
}

// loop is the one goroutine that touches the replica. While one commit is synced it handles the inputs of the next.
func (n *Node) loop() {
	defer close(n.stopped)
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case in := <-n.commits.intake(n.inputs):
			n.handle(in)
			n.drain()
		case err := <-n.commits.synced:
			n.finish(n.commits.syncing, n.fail(err))
		case <-timer.C:
			n.handle(input{do: func() error { n.replica.Tick(n.cfg.Now()); return nil }})
		case <-n.quit:
			n.windUp()
			return
		}
		if n.commits.syncing != nil {
			continue
		}
		n.clock.Poll()
		n.commit()
		timer.Reset(n.chores())
	}
}

// chores does what is due beside the inputs, and returns how long the loop may sleep.
func (n *Node) chores() time.Duration {
	if left, waits := n.looksFor(); waits && left <= 0 {
		n.flush()
		n.vigil.Alone()
		n.commit() // what the device owes
	}
	if n.eraser.Due() {
		n.flush()
		n.eraser.Scrub()
	}
	if left, owed := n.cacher.Due(); owed && left <= 0 {
		n.cache(func() { _ = n.fail(n.cacher.SeeTo()) })
	}
	left, waits := n.places.SeeTo(n.cfg.Now())
	wait := n.replica.NextTick(n.cfg.Now()).Sub(n.cfg.Now())
	if waits {
		wait = min(wait, left)
	}
	if left, pending := n.eraser.Next(); pending {
		wait = min(wait, left)
	}
	if left, owed := n.cacher.Due(); owed {
		wait = min(wait, left)
	}
	if left, waits := n.looksFor(); waits {
		wait = min(wait, max(left, retryAfter))
	}
	if n.writable() != nil {
		wait = max(wait, retryAfter) // what is due cannot be done, and would be due again at once
	}
	return wait
}

// windUp finishes what was begun, and keeps what spares the next start some work.
func (n *Node) windUp() {
	n.drain()
	n.commit()
	n.flush()
	n.eraser.Scrub()
	n.cache(n.cacher.SaveAll)
	n.places.Keep()
	if n.network != nil {
		keepOthers(n.others, n.cfg.Store, n.cfg.Log)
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
		case in := <-n.commits.intake(n.inputs):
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
		n.commits.begun = n.commits.begun || !in.reads
		err = n.guard(in.do)
	}
	if refused := in; err != nil { // which may rest on records that are not durable yet
		refused.isSealed(err)
		in = input{done: func(error) { refused.isDone(err) }}
	}
	n.commits.handled = append(n.commits.handled, in)
}

func (n *Node) guard(do func() error) (err error) {
	if unread := loading(func() { err = do() }); unread != nil {
		return n.fail(unread)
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

// fail breaks the node if there is an error, and says so.
func (n *Node) fail(err error) error {
	if err == nil {
		return nil
	}
	n.broken = reason.New("node/stopped-writing", err)
	n.cfg.Log.Error("node stopped writing", "error", err)
	return n.broken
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

// Message handles what a peer said and returns when that is durable; records behind which more come, when their commit
// has begun. A node that cannot take records ends the session: a peer waits for no lost answer.
func (n *Node) Message(id replica.SessionID, m wire.Message) {
	replica.Check(m)
	do := n.do
	if rs, ok := m.(wire.Records); ok && rs.Left > 0 {
		do = n.begin // the next are folded while these are synced
	}
	err := do(context.Background(), func() error {
		switch m.(type) {
		case wire.Welcome, wire.Pull, wire.Clock:
			n.clock.PeersChanged()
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
