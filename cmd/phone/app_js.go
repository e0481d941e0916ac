package main

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"coop/node"
	"coop/node/backup"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/store"
	"coop/sync/p2p"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/web"
	"coop/ui/words"
)

// dataDir is the path of the phone's only data directory.
const dataDir = "/coop"

// A browser grants less storage than a computer has. See [node.Config].
const (
	maxStagedBytes = 16 << 20
	maxPhotoBytes  = 16 << 20
)

// An app runs the phone's data directory: empty at first, then with a node, and empty again if the user removes the
// co-op. It implements [web.Beginner] and [web.Reapplier].
type app struct {
	log      *slog.Logger
	cookies  cookieJar
	current  atomic.Pointer[handlers]
	removing atomic.Bool // whether the user has asked to remove the co-op

	mu      sync.Mutex // guards the fields below
	dataDir *keys.DataDir
	store   *store.Store
	node    *node.Node // nil while the directory is empty
	network *p2p.Net   // nil while the directory is empty
}

var _ web.Reapplier = (*app)(nil)

// handlers answer requests for one state of the data directory.
type handlers struct {
	ui    *web.Server
	pages http.Handler
	api   http.Handler
}

// open opens the data directory, and starts its node if it has a co-op.
func (a *app) open() error {
	if err := a.openStorage(); err != nil {
		return err
	}
	ui := web.New([32]byte{}, a.log) // the key only names the cookies
	ui.Phone = true
	ui.Begin(a)
	a.current.Store(&handlers{ui, ui.EmbeddedHandler(), api.HandlerWithoutNode(words.English, api.Process{})})
	if a.dataDir.Empty() {
		return nil
	}
	return a.startNode()
}

func (a *app) openStorage() (err error) {
	if a.dataDir, err = keys.Open(dataDir); err != nil {
		return err
	}
	a.store, err = store.Open(a.dataDir.StoreDir())
	return err
}

// close stops the node and closes the data directory.
func (a *app) close() {
	a.network.Stop()
	a.node.Close()
	a.store.Close()
	a.dataDir.Close()
	a.node, a.network = nil, nil
}

func (a *app) startNode() (err error) {
	cfg := node.Config{
		DataDir: a.dataDir, Store: a.store, Now: time.Now, Log: a.log, Agent: "coop-phone " + version, Phone: true,
		StagedMost: maxStagedBytes, PhotosMost: maxPhotoBytes,
		Reading: func(done, all int) { shell.Call("progress", done, all) },
	}
	rand.Read(cfg.Seed[:]) // never fails
	if a.node, err = node.Open(cfg); err != nil {
		return err
	}
	secrets := a.dataDir.Secrets()
	a.network, err = p2p.New(context.Background(), p2p.Config{
		Seed: secrets.Transport, Secret: secrets.Network, Handler: a.node, Log: a.log, Addrs: a.node.KnownAddrs,
	})
	if err != nil {
		return err
	}
	if err := a.node.Attach(a.network); err != nil {
		return err
	}
	if err := a.network.Start(); err != nil {
		return err
	}
	process := api.Process{Remove: func() { a.removing.Store(true) }}
	h := *a.current.Load()
	h.ui.Attach(a.node, process)
	h.api = allapi.New(a.node, words.English, process)
	a.current.Store(&h)
	shell.Call("opened")
	return nil
}

// Join asks to join a co-op, or adds the phone as a device.
func (a *app) Join(_ context.Context, in start.JoinAs) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.node != nil { // the form was sent twice
		return nil
	}
	if _, err := start.Join(a.dataDir, in, time.Now()); err != nil {
		return err
	}
	if err := a.startNode(); err != nil {
		fail(err) // the request is stored, so a restart continues with it
	}
	return nil
}

// JoinAgain restarts a waiting node with another invitation, or with the same one if the other is refused.
func (a *app) JoinAgain(_ context.Context, in start.JoinAs) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.close()
	if err := a.openStorage(); err != nil {
		fail(err)
	}
	refusal := start.JoinAgain(a.dataDir, a.store, in, time.Now())
	if err := a.startNode(); err != nil {
		fail(err)
	}
	return refusal
}

// Found refuses: phones do not reach each other, so a co-op starts on a computer.
func (*app) Found(context.Context, start.FoundAs) error { return errors.ErrUnsupported }

// Restore refuses: a phone gets the records from a member's computer.
func (*app) Restore(context.Context, io.Reader, string) (backup.Held, error) {
	return backup.Held{}, errors.ErrUnsupported
}

// removeIfAsked erases the data directory if the user has asked for that, and opens it again empty.
func (a *app) removeIfAsked() {
	if !a.removing.Swap(false) {
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	deleteLastHome()
	a.dataDir.RemoveOnClose()
	a.close()
	a.cookies.clear()
	if err := a.open(); err != nil {
		fail(err)
	}
	shell.Call("erased")
}
