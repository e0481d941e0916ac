package node

import (
	"cmp"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/addrbook"
	"coop/node/archive"
	"coop/node/backup"
	"coop/node/clock"
	"coop/node/crosscheck"
	"coop/node/customer"
	"coop/node/eraser"
	"coop/node/idempotency"
	"coop/node/internal/outbox"
	"coop/node/internal/phonebook"
	"coop/node/keys"
	"coop/node/live"
	"coop/node/photos"
	"coop/node/prefs"
	"coop/node/rollback"
	"coop/node/seal"
	"coop/node/service/computer"
	"coop/node/snapshot"
	"coop/node/store"
	"coop/node/view"
	"coop/node/zone"
	"coop/sync/replica"
)

// Config holds the dependencies and limits of a [Node]. DataDir, Store, Now and Log
// are required.
type Config struct {
	DataDir *keys.DataDir    // the open data directory
	Store   *store.Store     // the open store of DataDir
	Now     func() time.Time // reads the clock
	Seed    [32]byte         // seeds the generator of nonces and random delays
	Log     *slog.Logger
	Agent   string // the program's name and version, as shown to peers

	// Reading, if not nil, reports the progress of a start that has to replay
	// many records.
	Reading func(done, all int)

	// Unlisted keeps the node's addresses from being passed on. Only directly
	// connected peers learn them.
	Unlisted bool

	// Phone tells the co-op that this device is a phone, so that no node
	// suggests it as a teller.
	Phone bool

	// Automerge starts a process that runs Automerge. If it is nil, documents
	// are neither cross-checked nor exported in that format.
	Automerge crosscheck.Program

	// StagedMost limits the bytes that one person's devices may have staged.
	// Zero means [StagedMost].
	StagedMost int64
	// PhotosMost limits the bytes of other members' photos that are kept. Zero
	// means [PhotosMost].
	PhotosMost int64
}

// StagedMost is the default limit, in bytes per person, for staged records:
// those that were received but cannot be accepted yet, and wait on the disk.
const StagedMost = replica.StagedMost

// A Node is a running member node; see the package comment. Its methods are safe
// for concurrent use unless they say otherwise.
type Node struct {
	*queue
	cfg      Config
	replica  *replica.Replica
	coop     *coop.Coop
	network  Network     // nil until Attach is called; owned by the loop
	attached time.Time   // when network was attached
	probing  atomic.Bool // whether a call of Probe is waiting for the loop

	// The loop owns the following fields, except where noted.
	commits          commitPipeline
	broken           error                           // why the node has stopped writing, or nil; see [Node.fail]
	joins            map[record.Key]view.PendingJoin // pending join and recovery requests, by device
	refusals         *refusals
	verificationCode func() string // returns the verification code of this device's own request
	handshake        handshakeStatus
	removal          removalReport
	unsent           photos.Unsent
	events           eventLog
	followers        followers
	seat             view.Seat // see [Node.SetSeat]
	repair           repairState
	files            fileSync
	viewCache        view.Cache // results that successive views share
	reviews          reviewWatch
	tellers          tellerMemory
	contacts         contacts
	company          company
	bugs             loggedBugs // safe for concurrent use

	checkpoint  checkpointer
	edits       editWatch
	snapshots   snapshot.Saver
	eraser      eraser.Eraser
	others      view.Others
	rollback    *rollback.Detector
	clock       *clock.Monitor
	idempotency *idempotency.Store
	addrBook    addrbook.Book
	photos      *photos.Photos      // safe for concurrent use
	Checker     *crosscheck.Checker // cross-checks documents; safe for concurrent use
	*prefs.Prefs

	keyring        *seal.Keyring
	recordsAtStart int

	photosAwaitJoin bool // whether the last scan for photos came before the node had joined

	fromHome *fromHome // safe for concurrent use

	phonebook *phonebook.Book // empty unless this is a phone; safe for concurrent use
	portsDue  chan struct{}   // signals that a session may be ready to be asked for open ports

	verifier sync.WaitGroup // counts the goroutine that verifies the store

	Backups *backup.Maker // writes backups; safe for concurrent use
	KeyLock *keys.Lock    // locks signing behind the passphrase; safe for concurrent use
	Archive archive.Shelf // imported histories of other co-ops; safe for concurrent use

	Reminders *Reminders

	Outbox *outbox.Box // the commands that wait until a phone may sign

	Writing     *live.Hub // the texts that are being written live; safe for concurrent use
	writingHost writingHost

	Customers   *customer.Book // safe for concurrent use; see [Node.CustomersChanged]
	requestsDue chan struct{}  // signals that there may be requests to fetch or answers to send

	bankMemory *bankMemory // nil until [Node.BankMemory] has loaded it
}

// ErrClosed is returned by calls on a node that has been closed.
var ErrClosed error = reason.New("node/closed")

// Open starts a node on a data directory that belongs to a co-op or is joining
// one. The caller must call [Node.Close] before closing the store and the
// directory.
func Open(cfg Config) (*Node, error) {
	n, err := loadNode(cfg)
	if err != nil {
		return nil, err
	}
	if n.idempotency, err = idempotency.Read(cfg.Store); err != nil {
		return nil, err
	}
	if n.Reminders, err = loadReminders(n); err != nil {
		return nil, err
	}
	n.openOutbox()
	n.requestsDue = make(chan struct{}, 1)
	if n.Customers, err = customer.OpenBook(keys.CustomersDir(cfg.DataDir.Dir())); err != nil {
		n.cfg.Log.Warn("some customers' requests were skipped", "error", err)
	}
	if h := n.coop.History(); h.Len() > 0 && h.Coop() != cfg.DataDir.Secrets().Coop {
		return nil, reason.New("home/two-coops")
	}
	rc, err := n.replicaConfig()
	if err != nil {
		return nil, err
	}
	n.replica = replica.New(rc)
	n.snapshots.Resume(n.replica, cfg.Now())
	if err := n.catchUnreadable(n.loadFileRequests); err != nil {
		return nil, reason.New("home/unreadable", err)
	}
	n.checkpoint = checkpointer{dataDir: cfg.DataDir, replica: n.replica, joined: rc.Joined == nil,
		anchors: cfg.DataDir.Secrets().Kept.Anchors}
	n.addrBook = addrbook.Book{DataDir: cfg.DataDir, Replica: n.replica, Log: cfg.Log, Unlisted: cfg.Unlisted}
	if cfg.Store.Fixed() == nil { // a read-only node never signs
		n.rollback.Begin(computer.HasLastAnchor(n.coop, cfg.DataDir.Secrets().Kept.Anchors))
	}
	device := cfg.DataDir.Device().Public()
	n.clock, err = clock.NewMonitor(clock.Config{
		Store: cfg.Store, Coop: n.coop, Replica: n.replica, Now: cfg.Now, Log: cfg.Log, Warn: n.events.say,
		LastWrite: func() time.Time { return (&view.View{Coop: n.coop}).Wrote(device) },
		Device:    device, ByFile: n.files.last,
	})
	if err != nil {
		return nil, err
	}
	n.eraser = eraser.Eraser{Store: cfg.Store, Photos: n.photos, Coop: n.coop, Log: cfg.Log, Changed: n.followers.wake,
		Device: device, Recache: n.purgeCaches}
	n.eraser.Resume()
	if err := n.catchUnreadable(n.repairStore); err != nil { // so that the first view names all damage
		return nil, reason.New("home/unreadable", err)
	}
	go n.loop()
	return n, nil
}

// loadNode reads a node's state from the disk. The result has no replica and no
// running loop.
func loadNode(cfg Config) (*Node, error) {
	n := &Node{
		cfg: cfg, queue: newQueue(), joins: map[record.Key]view.PendingJoin{},
		KeyLock: keys.NewLock(cfg.DataDir, cfg.Now),
		events:  eventLog{log: cfg.Log, now: cfg.Now}, followers: followers{},
		Archive: archive.Shelf(cfg.DataDir.PastDir()), commits: commitPipeline{synced: make(chan error, 1)},
	}
	n.commits.ahead.Store = cfg.Store
	n.writingHost.n = n
	n.Writing = live.NewHub(&n.writingHost)
	n.fromHome = newFromHome(n)
	n.openPhonebook()
	n.verificationCode = sync.OnceValue(func() string { return view.WordsOf(cfg.DataDir.Secrets().JoinRequest) })
	var err error
	n.Checker, err = crosscheck.Open(crosscheck.Config{
		Program: cfg.Automerge, Store: cfg.Store, Read: n.Read, Changed: n.followers.wake, Now: cfg.Now, Log: cfg.Log,
	})
	if err == nil {
		err = n.restoreState()
	}
	if err == nil {
		err = n.loadTellerMemory()
	}
	if err == nil {
		n.contacts, err = loadContacts(cfg.Store, n.coop.History().Len())
	}
	if err == nil {
		n.removal, err = loadRemovalReport(cfg.Store)
	}
	if err == nil {
		_, err = cfg.Store.ReadSmall(unsentFilesName, &n.unsent.Files)
	}
	if err != nil {
		return nil, err
	}
	n.keyring, n.recordsAtStart = n.newKeyring(), n.coop.History().Len()
	n.rollback = &rollback.Detector{DataDir: cfg.DataDir, Coop: n.coop, Log: cfg.Log,
		Say:  func(why *reason.Reason) { n.events.say(why); n.followers.wake() },
		Sign: func(key *record.Private) { n.replica.Unlock(key) }}
	var errHandshake, errAttention, errSightings, errRefusals, errFiles, errPhotos error
	n.handshake, errHandshake = loadHandshakeStatus(cfg.Store)
	n.Prefs, errAttention = prefs.Read(cfg.Store, n.doWithView, n.followers.wake)
	n.others, errSightings = loadSightings(cfg.Store)
	n.refusals, errRefusals = loadRefusals(cfg.Store)
	n.files, errFiles = loadFileSync(cfg.Store)
	n.photos, errPhotos = photos.Open(cfg.DataDir.PhotosDir(), cmp.Or(cfg.PhotosMost, PhotosMost))
	if errPhotos == nil {
		n.Backups = n.newBackupMaker()
		errPhotos = n.Backups.Read()
	}
	return n, errors.Join(n.rollback.ReadFork(), errHandshake, errAttention, errSightings, errRefusals, errFiles,
		errPhotos)
}

// restoreState rebuilds the co-op's state from the caches and from the records
// that they do not cover.
func (n *Node) restoreState() error {
	n.coop = coop.New(n.load)
	n.coop.Survive(n.reportPanic)
	n.coop.UseZones(zone.Find)
	n.snapshots = snapshot.Saver{Store: n.cfg.Store, Coop: n.coop, Log: n.cfg.Log, DataDir: n.cfg.DataDir, Load: n.load,
		Reading: n.cfg.Reading, Damaged: n.reportCachesReplaced}
	var refused error
	if err := cmp.Or(n.catchUnreadable(func() { refused = n.snapshots.Restore() }), refused); err != nil {
		return reason.New("home/unreadable", err)
	}
	return nil
}

// Close makes the queued work durable, saves the caches and stops the node. It
// returns the error that stopped the node from writing, if any. It does not stop
// the network.
func (n *Node) Close() error {
	n.fromHome.close()
	n.Checker.Close()
	n.stop()
	n.verifier.Wait()
	n.photos.Wait()
	n.Backups.Wait()
	return n.broken
}
