// Package nodetest runs real nodes for tests. A [House] is a node with its data
// directory and store in a temporary directory. A [Street] replaces the network
// and carries real frames through in-memory pipes. [Willow] sets up a small
// co-op.
package nodetest

import (
	"crypto/sha256"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/machine"
	"coop/node"
	"coop/node/crosscheck"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/store"
	"coop/node/view"
	"coop/sync/wire"
)

// maxWait bounds every wait for something that nodes do on their own.
const maxWait = 20 * time.Second

// A House is one device in a test: a data directory and the node that runs on
// it.
type House struct {
	*node.Node
	Name    string
	DataDir *keys.DataDir
	Store   *store.Store

	Unlisted   bool               // applies from the node's next start
	PhotosMost int64              // applies from the node's next start
	Automerge  crosscheck.Program // applies from the next start; runs in the test's process by default
	Bridges    []string           // unreachable extra addresses; applies from the next start

	// OnBug, if not nil, is told of each panic that the node logs. Otherwise a panic fails the test.
	OnBug func(entry string)
	// OnLog, if not nil, is told of every entry of the log. Set it while the house is closed.
	OnLog func(entry string)

	t      testing.TB
	dir    string
	street *Street
	port   *port
	phone  bool

	mu  sync.Mutex
	off time.Duration // the offset of the house's clock; guarded by mu
}

// Found returns the house of who, the founder of a new co-op. Its unit is the
// hour unless units are given.
func Found(t testing.TB, street *Street, who string, units ...string) *House {
	t.Helper()
	return FoundWith(t, street, start.FoundAs{Name: "Willow Street", As: who, Device: "laptop", Units: units})
}

// FoundWith is like [Found] with all options.
func FoundWith(t testing.TB, street *Street, as start.FoundAs) *House {
	t.Helper()
	h := house(t, street, as.As)
	h.fill(func() (string, error) {
		founding := func(r *record.Record) error { return h.Store.Append([]*record.Record{r}) }
		return start.Found(h.DataDir, founding, as, h.Now())
	})
	return h
}

// Fill returns the house of who, whose empty data directory and store are filled by a function.
func Fill(t testing.TB, street *Street, who string, fill func(*keys.DataDir, *store.Store) error) *House {
	t.Helper()
	h := house(t, street, who)
	h.fill(func() (string, error) { return "", fill(h.DataDir, h.Store) })
	return h
}

// Join returns the house of who, which asks to join with an invitation. For a
// device invitation, who is the name of the device.
func Join(t testing.TB, street *Street, code, who string) *House {
	t.Helper()
	h := house(t, street, who)
	return join(h, start.JoinAs{Code: code, As: who, Device: "laptop"})
}

// JoinByPhone is like [Join] for a node that runs on a phone.
func JoinByPhone(t testing.TB, street *Street, code, who string) *House {
	t.Helper()
	h := house(t, street, who)
	h.phone = true
	return join(h, start.JoinAs{Code: code, As: who, Device: "phone"})
}

// JoinWith is like [Join] with all options.
func JoinWith(t testing.TB, street *Street, in start.JoinAs) *House {
	t.Helper()
	return join(house(t, street, in.Device), in)
}

// Return returns the house of a member who has no device left, and comes back
// with an invitation and the recovery phrase.
func Return(t testing.TB, street *Street, code, words, device string) *House {
	t.Helper()
	return join(house(t, street, device), start.JoinAs{Code: code, As: device, Words: words})
}

func join(h *House, in start.JoinAs) *House {
	h.t.Helper()
	h.fill(func() (string, error) { return start.Join(h.DataDir, in, h.Now()) })
	return h
}

// JoinAgain gives a waiting house another invitation and restarts its node.
func (h *House) JoinAgain(code string) error {
	h.t.Helper()
	return h.JoinAgainAs(start.JoinAs{Code: code})
}

// JoinAgainAs is like [House.JoinAgain] with all options.
func (h *House) JoinAgainAs(in start.JoinAs) error {
	h.t.Helper()
	h.Close()
	h.openHome()
	err := start.JoinAgain(h.DataDir, h.Store, in, h.Now())
	h.start()
	return err
}

func house(t testing.TB, street *Street, who string) *House {
	return &House{Name: who, Automerge: inProcess, t: t, dir: filepath.Join(t.TempDir(), who), street: street,
		off: street.ClockOffset}
}

func (h *House) fill(fill func() (words string, err error)) {
	h.t.Helper()
	h.openHome()
	if _, err := fill(); err != nil {
		h.t.Fatal(err)
	}
	h.start()
	h.t.Cleanup(h.Close)
}

func (h *House) openHome() {
	h.t.Helper()
	var err error
	if h.DataDir, err = keys.Open(h.dir); err != nil {
		h.t.Fatal(err)
	}
	if h.Store, err = store.Open(h.DataDir.StoreDir()); err != nil {
		h.t.Fatal(err)
	}
}

// At makes the house use the data directory dir from the next [House.Reopen] on,
// and returns the previous one.
func (h *House) At(dir string) (before string) {
	before, h.dir = h.dir, dir
	return before
}

// start runs the node on the open data directory.
func (h *House) start() {
	h.t.Helper()
	if err := h.open(); err != nil {
		h.t.Fatal(err)
	}
}

// Start starts the node of a closed house. If that fails, it closes everything
// again and returns the error.
func (h *House) Start() error {
	h.t.Helper()
	h.openHome()
	err := h.open()
	if err != nil {
		h.Store.Close()
		h.DataDir.Close()
	}
	return err
}

func (h *House) open() error {
	secret := h.DataDir.Secrets().Transport
	transport := wire.TransportIdentity(record.NewPrivate(secret).Public())
	n, err := node.Open(node.Config{
		DataDir: h.DataDir, Store: h.Store, Now: h.Now, Seed: sha256.Sum256(secret[:]),
		Log: slog.New(bugLog{slog.DiscardHandler, h}), Agent: "nodetest", Unlisted: h.Unlisted,
		PhotosMost: h.PhotosMost, Automerge: h.Automerge, Phone: h.phone,
	})
	if err != nil {
		return err
	}
	h.Node, h.port = n, h.street.open(h.Name, n, transport)
	h.port.bridges, h.port.house = h.Bridges, h
	return n.Attach(h.port)
}

// inProcess runs Automerge in the test's process.
func inProcess() (io.ReadWriteCloser, error) {
	here, there := net.Pipe()
	go func() { _ = crosscheck.Serve(there) }() // returns when here is closed
	return here, nil
}

// Close shuts the node down cleanly. It may be called more than once.
func (h *House) Close() {
	if h.Node == nil {
		return
	}
	h.port.Stop()
	if err := h.Node.Close(); err != nil {
		h.t.Errorf("%s's node closes: %v", h.Name, err)
	}
	h.Node = nil
	if err := h.Store.Close(); err != nil {
		h.t.Errorf("%s's store closes: %v", h.Name, err)
	}
	if err := h.DataDir.Close(); err != nil {
		h.t.Errorf("%s's home closes: %v", h.Name, err)
	}
}

// Reopen restarts the node.
func (h *House) Reopen() {
	h.t.Helper()
	h.Close()
	h.openHome()
	h.start()
}

// Now returns the time on the house's clock: the real time plus all calls of
// [House.Sleep].
func (h *House) Now() time.Time {
	h.mu.Lock()
	defer h.mu.Unlock()
	return time.Now().Add(h.off)
}

// Sleep advances this house's clock by d, as if the computer had slept. It
// reconnects to its peers, because a continuing session would see its deadlines
// expire.
func (h *House) Sleep(d time.Duration) {
	h.t.Helper()
	ends, before := h.port.all(), 0
	if len(ends) > 0 {
		before = countLive(h.See())
		h.street.Part(h)
	}
	h.mu.Lock()
	h.off += d
	h.mu.Unlock()
	for _, e := range ends {
		h.street.connect(h.port, e.other.port)
	}
	if before > 0 {
		h.Await("those who were there before", func(v *view.View) bool { return countLive(v) >= before })
	}
}

// countLive returns the number of peers with which a node exchanges records.
func countLive(v *view.View) (n int) {
	for _, p := range v.Peers {
		if p.Live {
			n++
		}
	}
	return n
}

// See returns the node's view without Coop and Load, which belong to the event
// loop. Use [Ask] for those.
func (h *House) See() *view.View {
	h.t.Helper()
	seen := Ask(h, func(v *view.View) *view.View { return v })
	seen.Coop, seen.Load = nil, nil
	return seen
}

// Await waits until the node's view satisfies is, and fails the test after a
// timeout.
func (h *House) Await(what string, is func(*view.View) bool) *view.View {
	h.t.Helper()
	for end := time.Now().Add(maxWait); ; time.Sleep(5 * time.Millisecond) {
		v := h.See()
		if is(v) {
			return v
		}
		if time.Now().After(end) {
			h.t.Fatalf("%s's node does not show within %s: %s\nevents: %v", h.Name, maxWait, what, v.Events)
		}
	}
}

// AwaitSame waits until all houses have the same state and no pending records.
func AwaitSame(houses ...*House) {
	t := houses[0].t
	t.Helper()
	for end := time.Now().Add(maxWait); ; time.Sleep(5 * time.Millisecond) {
		if same(houses) {
			return
		}
		if time.Now().After(end) {
			for _, h := range houses {
				t.Log(h.describe())
			}
			t.Fatalf("%d houses do not come to hold the same records within %s", len(houses), maxWait)
		}
	}
}

// describe summarizes what a house holds, for a failure message.
func (h *House) describe() string {
	v := Ask(h, func(v *view.View) string {
		all := v.Coop.History()
		return fmt.Sprintf("%d records, tips %v, state %v, order %d, pending %v, %d peers", all.Len(), all.Tips(),
			v.State.Digest(), v.State.Order, v.State.Pending, len(v.Peers))
	})
	return fmt.Sprintf("%s: %s; events %v", h.Name, v, h.See().Events)
}

func same(houses []*House) bool {
	var views []*view.View
	for _, h := range houses {
		v := h.See()
		if v.State == nil || len(v.State.Pending) > 0 {
			return false
		}
		if len(views) > 0 && v.State.Frontier != views[0].State.Frontier {
			return false
		}
		views = append(views, v)
	}
	first := views[0].State.Digest() // last, because it encodes the whole state
	return !slices.ContainsFunc(views[1:], func(v *view.View) bool { return v.State.Digest() != first })
}

// RunDir gives the test process its own runtime directory for marker witnesses.
// It is meant for TestMain, and returns a function that removes the directory
// and exits with the given code.
func RunDir() (remove func(code int)) {
	machine.ShortenTempDir()
	dir, err := os.MkdirTemp("", "run")
	if err == nil {
		err = os.Setenv("XDG_RUNTIME_DIR", dir)
	}
	if err != nil {
		panic(err)
	}
	return func(code int) {
		os.RemoveAll(dir)
		os.Exit(code)
	}
}
