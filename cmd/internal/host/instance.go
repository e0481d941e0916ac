package host

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"slices"
	"time"

	"coop/cmd/internal/hosting"
	"coop/crdt/record"
	"coop/node"
	"coop/node/customer"
	"coop/node/keys"
	"coop/node/successor"
	"coop/node/view"
	"coop/sync/p2p"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/web"
	"coop/ui/words"
)

// Network says how a node takes part in the network.
type Network struct {
	Listen   []string // addresses to listen on; nil means all interfaces, on the folder's own port
	Announce []string // public addresses that a router forwards to this computer
	NoMDNS   bool     // whether to skip discovery on the local network

	// The folder remembers the following. Their zero values change nothing.
	Relay    bool     // whether to act as a relay, on the addresses above
	EndRelay bool     // whether to stop being one
	FromHome *bool    // whether to sync from home, with the present network as home
	DHT      []string // the first nodes of the DHT; an empty list restores the built-in ones
	Folder   *string  // the shared folder to sync through; empty for none
}

// An Instance is a running node with its network, its API socket and its web UI.
// Its owner must call [Instance.Close].
type Instance struct {
	Node   *node.Node
	Net    *p2p.Net
	Public *hosting.Server // nil unless this is an always-on node

	hosting hosting.Settings
	mailbox *customer.Mailbox // nil unless this is an always-on node
	host    *Host
	dataDir *keys.DataDir
	ui      *webUI
	handler http.Handler
	ctx     context.Context
	cleanup []func() // run in reverse order by Close
}

// Start runs the node of a data folder. Its web UI shows no other folders; for
// that, use a [Group].
func (h *Host) Start(ctx context.Context, dir string, network Network, unlock Unlocker) (*Instance, error) {
	return h.start(ctx, dir, network, unlock, func(dataDir *keys.DataDir) (*webUI, error) {
		return h.serveUI(dataDir, nil)
	})
}

// start is like Start, with the web UI that serveUI returns. The instance closes it.
func (h *Host) start(
	ctx context.Context, dir string, network Network, unlock Unlocker, serveUI func(*keys.DataDir) (*webUI, error),
) (_ *Instance, err error) {
	f, err := h.open(ctx, dir, unlock)
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancel(ctx)
	i := &Instance{Node: f.node, host: h, dataDir: f.dataDir, ctx: ctx, cleanup: []func(){f.close, stop}}
	defer func() {
		if err != nil {
			i.Close()
		}
	}()
	i.startBackups()
	if i.ui, err = serveUI(f.dataDir); err != nil {
		return nil, err
	}
	i.cleanup = append(i.cleanup, i.ui.close)
	if i.hosting, err = hosting.Load(dir); err != nil {
		return nil, err
	}
	if err := network.chooseFromHome(ctx, f.node); err != nil {
		return nil, err
	}
	if err := i.startNetwork(network); err != nil {
		return nil, err
	}
	if err := i.saveRelay(network); err != nil {
		return nil, err
	}
	if err := i.startPublic(); err != nil {
		return nil, err
	}
	i.startReminders()
	sharedFolder, err := i.startSharedFolder(network.Folder)
	if err != nil {
		return nil, err
	}
	process := api.Process{
		Down: stop, Open: i.ui.address, Examine: i.Net.Examine, Relaying: i.Net.Relaying, SetRelay: i.setRelay,
		Hosting: i, SharedFolder: sharedFolder, SyncNetwork: h.networkSync(f, nil),
		ReadNetwork: h.networkReader(f, nil),
		Remove: func() {
			h.removeOnClose(f.dataDir)
			stop()
		},
	}
	f.bridge.Resume()
	i.handler = f.bridge.Handler(allapi.New(f.node, words.English, process))
	i.ui.Attach(f.node, process)
	listener, err := api.Listen(keys.Socket(dir))
	if err != nil {
		return nil, err
	}
	i.cleanup = append(i.cleanup, serveHTTP(listener, h.identify(i.handler)))
	go i.keepComparingApp()
	return i, nil
}

// Close stops the instance and releases its data folder.
func (i *Instance) Close() {
	for _, undo := range slices.Backward(i.cleanup) {
		undo()
	}
}

// Context returns a context that ends when the instance is asked to stop.
func (i *Instance) Context() context.Context { return i.ctx }

// Client returns a new client for the instance's API.
func (i *Instance) Client() *api.Client { return api.Direct(i.handler) }

// Address returns a link that lets one browser into the web UI.
func (i *Instance) Address() string { return i.ui.address("") }

func (i *Instance) startNetwork(given Network) (err error) {
	anyPort := len(given.forHosting(i.hosting).Listen) == 0
	n := i.withSavedRelay(given).forHosting(i.hosting)
	if len(n.Listen) == 0 {
		n.Listen = allInterfaces(i.ownPort())
	}
	secrets := i.dataDir.Secrets()
	i.Net, err = p2p.New(i.ctx, p2p.Config{
		Seed: secrets.Transport, Secret: secrets.Network, Handler: i.Node, Listen: n.Listen, MDNS: !n.NoMDNS,
		Log: i.host.Log, Addrs: i.Node.KnownAddrs, Relay: n.Relay, Announce: n.Announce,
		Name: i.hosting.Name, AnyPort: anyPort,
	})
	if err != nil {
		return err
	}
	i.cleanup = append(i.cleanup, i.Net.Stop)
	if err := i.Node.Attach(i.Net); err != nil {
		return err
	}
	return i.Net.Start()
}

// ownPort returns the port of the data folder, or 0 if none is free. It is chosen once and then kept, because peers
// remember it.
func (i *Instance) ownPort() int {
	if port := i.dataDir.Secrets().Port; port != 0 {
		return port
	}
	l, err := net.Listen("tcp", ":0")
	if err != nil {
		return 0
	}
	l.Close()
	port := l.Addr().(*net.TCPAddr).Port
	if err := i.dataDir.SetPort(port); err != nil {
		i.host.Log.Warn("the port was not saved", "error", err)
	}
	return port
}

// allInterfaces returns the IPv4 and IPv6 wildcard addresses with a port.
func allInterfaces(port int) []string {
	return []string{fmt.Sprintf("0.0.0.0:%d", port), fmt.Sprintf("[::]:%d", port)}
}

// maintenanceInterval is the time between the passes of [Instance.Maintain].
const maintenanceInterval = 2 * time.Second

// Maintain does periodic work until the instance is asked to stop. It keeps the
// names in the folder's label current, turns on requested reminders, and carries
// over what is left from a predecessor. After each pass it tells report, which may
// be nil, whether this device can sign as a member of the co-op.
func (i *Instance) Maintain(report func(canSign bool)) {
	tick := time.NewTicker(maintenanceInterval)
	defer tick.Stop()
	for {
		canSign := false
		person := ""
		coop := ""
		err := i.Node.Read(i.ctx, func(v *view.View) {
			if canSign = v.Broken == nil && v.Joined && v.Me.ID != (record.ID{}); canSign {
				person, coop = v.Me.Name, v.State.People.Name
			}
		})
		if err != nil {
			return // the node is stopping
		}
		if canSign {
			if err := i.dataDir.Call(person, coop); err != nil {
				i.host.Log.Warn("the data folder keeps its old label", "error", err)
			}
			i.applyReminderRequest()
			if _, err := successor.Step(i.ctx, i.Node); err != nil && i.ctx.Err() == nil {
				i.host.Log.Warn("carrying over from the previous co-op failed", "error", err)
			}
		}
		if report != nil {
			report(canSign)
		}
		select {
		case <-tick.C:
		case <-i.ctx.Done():
			return
		}
	}
}

// A webUI serves pages to the browsers of this computer.
type webUI struct {
	*web.Server
	hostPort string
	close    func() // may be called more than once
}

// address returns a link that lets one browser in. A user without a co-op is shown
// the invitation, if one is given.
func (w *webUI) address(invite string) string { return "http://" + w.hostPort + w.TicketWith(invite) }

// anyLoopbackPort is the address of a web UI that has no port of its own.
const anyLoopbackPort = "127.0.0.1:0"

// serveUI starts the web UI of a data folder. It uses the same port as last time
// if that is free, because people keep bookmarks. The computer may be nil.
func (h *Host) serveUI(dataDir *keys.DataDir, c web.Computer) (*webUI, error) {
	saved := dataDir.Window()
	l, err := web.Listen(fmt.Sprintf("127.0.0.1:%d", saved.Port))
	if err != nil {
		l, err = web.Listen(anyLoopbackPort)
	}
	if err != nil {
		return nil, err
	}
	if port := l.Addr().(*net.TCPAddr).Port; port != saved.Port {
		saved.Port = port
		if err := dataDir.SetWindow(saved); err != nil {
			h.Log.Warn("the port of the pages was not saved", "error", err)
		}
	}
	return newWebUI(l, web.New(saved.Key, h.Log), c), nil
}

func newWebUI(l net.Listener, s *web.Server, c web.Computer) *webUI {
	s.On(c)
	return &webUI{s, l.Addr().String(), serveHTTP(l, s.Handler())}
}

// shutdownTimeout limits the wait for requests in progress when a server stops.
const shutdownTimeout = 2 * time.Second

// serveHTTP serves a handler until the returned function is called.
func serveHTTP(listener net.Listener, handler http.Handler) (shutdown func()) {
	requests, cancelRequests := context.WithCancel(context.Background())
	server := &http.Server{
		Handler: handler, ReadHeaderTimeout: 10 * time.Second,
		BaseContext: func(net.Listener) context.Context { return requests },
	}
	server.RegisterOnShutdown(cancelRequests) // streams would otherwise never end
	go server.Serve(listener)
	return func() {
		ctx, cancel := context.WithTimeout(context.Background(), shutdownTimeout)
		defer cancel()
		if server.Shutdown(ctx) != nil {
			server.Close()
		}
	}
}
