package main

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"coop/node/keys"
	"coop/sync/p2p"
	"coop/ui/api"
	"coop/ui/apiv1"
	"coop/ui/words"
)

// network are the flags of a command that runs the network.
type network struct {
	listen   []string
	noMDNS   bool
	relay    bool
	announce []string
}

func (f *network) bind(t *terminal, c *cobra.Command) {
	fs := c.Flags()
	fs.StringArrayVar(&f.listen, "listen", nil,
		"address to listen on, host:port or a multiaddr; may be given many times (default: all, on a port chosen once)")
	fs.BoolVar(&f.noMDNS, "no-mdns", false, "neither announce this node on the local network nor look for others there")
	fs.BoolVar(&f.relay, "relay", false,
		"carry calls between members behind routers; this computer sees who talks with whom, when and how much")
	fs.StringArrayVar(&f.announce, "announce", nil,
		"host:port at which a router passes calls from the internet on to this computer")
	fs.BoolVar(&t.unlisted, "unlisted", false,
		"do not have members pass on to each other where this computer is; "+
			"who is connected to it sees that all the same")
}

// served is a node that runs, with its network and its local interface.
type served struct {
	parts
	net     *p2p.Net
	client  *api.Client
	stopped context.Context // ends when the node is asked to stop
}

// serve runs a node and calls during while it runs.
func (t *terminal) serve(ctx context.Context, dir string, f network, during func(*served) error) error {
	var p parts
	err := inTurn(ctx, dir, func() (err error) {
		p, err = t.openParts(dir, notFixed)
		return err
	})
	if err != nil {
		return err
	}
	defer p.close()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	if t.window == nil {
		if t.window, err = t.openWindow(p.home); err != nil {
			return err
		}
		defer t.window.end()
	}
	net, err := t.startNetwork(ctx, p, f)
	if err != nil {
		return err
	}
	defer net.Stop()
	process := api.Process{Down: stop, Open: t.window.address, Examine: net.Examine, Remove: func() {
		t.forsake(p.home, dir)
		stop()
	}}
	process.Relaying, process.SetRelay = net.Relaying, func(on bool) error {
		if err := p.home.SetRelay(on); err != nil {
			return err
		}
		return net.SetRelay(on)
	}
	handler := api.New(p.node, words.English, process)
	s := &served{parts: p, net: net, client: api.Direct(handler), stopped: ctx}
	t.window.Attach(p.node, process)
	listener, err := api.Listen(keys.Socket(dir))
	if err != nil {
		return err
	}
	defer answerCalls(listener, apiv1.Handler(handler))()
	return during(s)
}

// forsake has a home taken off this computer when its node has ended, and no longer run at login.
func (t *terminal) forsake(home *keys.Home, dir string) {
	home.RemoveOnClose()
	if err := t.noLogin(context.Background(), dir); err != nil {
		t.logger().Warn("it still runs at login", "home", dir, "error", err)
	}
}

// answerCalls serves the local interface until the function it returns is called.
func answerCalls(listener net.Listener, handler http.Handler) (end func()) {
	calls, endCalls := context.WithCancel(context.Background())
	server := &http.Server{
		Handler: handler, ReadHeaderTimeout: 10 * time.Second,
		BaseContext: func(net.Listener) context.Context { return calls },
	}
	server.RegisterOnShutdown(endCalls) // those who follow the log would never leave
	go server.Serve(listener)
	return func() {
		closing, done := context.WithTimeout(context.Background(), 2*time.Second)
		defer done()
		if server.Shutdown(closing) != nil {
			server.Close()
		}
	}
}

// startNetwork listens where the flags say, or on the port this home has always had.
func (t *terminal) startNetwork(ctx context.Context, p parts, f network) (*p2p.Net, error) {
	secrets := p.home.Secrets()
	listen, err := t.listenOn(p.home, f)
	if err != nil {
		return nil, err
	}
	net, err := p2p.New(ctx, p2p.Config{
		Seed: secrets.Transport, Secret: secrets.Network, Handler: p.node, Listen: listen, MDNS: !f.noMDNS,
		Log: t.logger(), Addrs: p.node.KnownAddrs, Relay: f.relay || secrets.Relay, Announce: f.announce,
	})
	if err != nil {
		return nil, err
	}
	if err = p.node.Attach(net); err == nil {
		err = net.Start()
	}
	if err != nil {
		net.Stop()
		return nil, err
	}
	return net, nil
}

func (t *terminal) listenOn(home *keys.Home, f network) ([]string, error) {
	if len(f.listen) > 0 {
		return f.listen, nil
	}
	port := home.Secrets().Port
	if port == 0 {
		l, err := net.Listen("tcp", ":0")
		if err != nil {
			return nil, err
		}
		port = l.Addr().(*net.TCPAddr).Port
		l.Close()
		if err := home.SetPort(port); err != nil {
			return nil, err
		}
	}
	return everywhere(port), nil
}

// everywhere is a port on all addresses of this computer.
func everywhere(port int) []string {
	return []string{fmt.Sprintf("0.0.0.0:%d", port), fmt.Sprintf("[::]:%d", port)}
}
