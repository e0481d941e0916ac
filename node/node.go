package node

import (
	"cmp"
	"errors"
	"log/slog"
	"sync"
	"time"

	"coop/crdt/coop"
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
)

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
	refusals  *refusals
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
	var noDoor, noSeen, noShared, noRefusals, noPhotos error
	n.door, noDoor = readDoor(cfg.Store)
	n.Attention, noSeen = attention.Read(cfg.Store, n.atDesk, n.followers.wake)
	n.others, noShared = readOthers(cfg.Store)
	n.refusals, noRefusals = loadRefusals(cfg.Store)
	n.photos, noPhotos = photos.Open(cfg.Home.PhotosDir(), cmp.Or(cfg.PhotosMost, PhotosMost))
	if noPhotos == nil {
		n.Backups = &backup.Maker{Home: cfg.Home, Store: cfg.Store, Album: n.photos.Album(), Look: n.Read, Do: n.do,
			Stopped: n.stopped, Settings: attention.Names}
		noPhotos = n.Backups.Read()
	}
	return n, errors.Join(n.vigil.ReadFork(), noDoor, noSeen, noShared, noRefusals, noPhotos)
}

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

// Close stops the loop after what was begun is durable, and saves the fold.
func (n *Node) Close() error {
	n.Oracle.Close()
	n.end()
	n.photos.Wait()
	n.Backups.Wait()
	return n.broken
}
