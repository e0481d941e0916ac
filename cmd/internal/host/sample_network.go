package host

import (
	"bytes"
	"context"
	"sync"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
	"coop/sync/replica"
	"coop/sync/wire"
)

// A sampleNetwork carries the sync protocol between the sample's nodes in memory, so that they open no socket.
type sampleNetwork struct {
	mu     sync.Mutex           // serializes setOnline; event loops never take it
	online map[*samplePort]bool // guarded by mu
	lastID replica.SessionID    // guarded by mu
	codec  *wire.Codec
}

func newSampleNetwork() (*sampleNetwork, error) {
	codec, err := wire.NewCodec()
	return &sampleNetwork{online: map[*samplePort]bool{}, codec: codec}, err
}

// A samplePort is one node's [node.Network]. It has no address, and can dial nobody.
type samplePort struct {
	network  *sampleNetwork
	node     *node.Node
	identity []byte
	outboxes sync.Map       // a *sampleOutbox for each replica.SessionID
	sessions sync.WaitGroup // counts the sessions that either node still knows
}

// A sampleOutbox is one direction of a session.
type sampleOutbox struct {
	ready  chan struct{}
	gossip chan []byte
	cut    context.CancelFunc // ends both directions
}

// maxQueuedGossip limits an outbox. A peer that misses gossip pulls the records instead.
const maxQueuedGossip = 256

// attach gives a node a port, which starts offline.
func (n *sampleNetwork) attach(f folder) (*samplePort, error) {
	key := record.NewPrivate(f.dataDir.Secrets().Transport).Public()
	p := &samplePort{network: n, node: f.node, identity: wire.TransportIdentity(key)}
	return p, f.node.Attach(p)
}

// setOnline ends the port's sessions. If online is set, it then connects to all other ports that are online.
func (p *samplePort) setOnline(online bool) {
	n := p.network
	n.mu.Lock()
	defer n.mu.Unlock()
	delete(n.online, p)
	for _, out := range p.outboxes.Range {
		out.(*sampleOutbox).cut()
	}
	p.sessions.Wait()
	if online {
		for other := range n.online {
			n.lastID++
			connectPorts(n.lastID, [2]*samplePort{p, other})
		}
		n.online[p] = true
	}
}

func (p *samplePort) isOnline() bool {
	p.network.mu.Lock()
	defer p.network.mu.Unlock()
	return p.network.online[p]
}

// connectPorts starts a session, which the first port dials.
func connectPorts(id replica.SessionID, ports [2]*samplePort) {
	ctx, cut := context.WithCancel(context.Background())
	var outboxes [2]*sampleOutbox
	for i, p := range ports {
		outboxes[i] = &sampleOutbox{make(chan struct{}, 1), make(chan []byte, maxQueuedGossip), cut}
		p.outboxes.Store(id, outboxes[i])
		p.sessions.Add(1)
		p.node.Connected(id, ports[1-i].identity, i == 0)
	}
	var senders sync.WaitGroup
	for i, p := range ports {
		senders.Go(func() { p.send(ctx, id, outboxes[i], ports[1-i].node) })
	}
	go func() {
		senders.Wait()
		cut()
		for _, p := range ports {
			p.node.Disconnected(id)
			p.outboxes.Delete(id)
		}
		for _, p := range ports {
			p.sessions.Done()
		}
	}()
}

// send delivers a session's messages until it ends. They are encoded on the way, so that nodes share no memory.
func (p *samplePort) send(ctx context.Context, id replica.SessionID, out *sampleOutbox, to *node.Node) {
	defer out.cut()
	for ctx.Err() == nil {
		if m, ok := p.node.Next(id); ok {
			var frame bytes.Buffer
			_, err := p.network.codec.WriteFrame(&frame, m)
			if err == nil {
				m, err = p.network.codec.ReadFrame(&frame, func() wire.Expected { return to.Expects(id) })
			}
			if err != nil {
				return
			}
			to.Message(id, m)
			continue
		}
		select {
		case <-ctx.Done():
		case <-out.ready:
		case b := <-out.gossip:
			if records, _, err := wire.DecodeGossip(b); err == nil {
				_, _ = to.Gossip(id, records) // all ports are neighbours, so nothing needs forwarding
			}
		}
	}
}

func (p *samplePort) Ready(id replica.SessionID) {
	if out, ok := p.outboxes.Load(id); ok {
		select {
		case out.(*sampleOutbox).ready <- struct{}{}:
		default:
		}
	}
}

func (p *samplePort) Close(id replica.SessionID) {
	if out, ok := p.outboxes.Load(id); ok {
		out.(*sampleOutbox).cut()
	}
}

func (p *samplePort) Publish(records []*record.Record) {
	for _, out := range p.outboxes.Range {
		select {
		case out.(*sampleOutbox).gossip <- wire.EncodeGossip(records):
		default:
		}
	}
}

func (p *samplePort) Stop() { p.setOnline(false) }

func (*samplePort) Dial(context.Context, string) error   { return reason.New("sample/unavailable") }
func (*samplePort) Probe()                               {}
func (*samplePort) Addrs() []string                      { return nil }
func (*samplePort) Relays() []string                     { return nil }
func (*samplePort) LastRelays() []string                 { return nil }
func (*samplePort) PassedOn([]wire.AddrTerms)            {}
func (*samplePort) Addr(replica.SessionID) string        { return "" }
func (*samplePort) PeerAddrs(replica.SessionID) []string { return nil }
func (*samplePort) Forget([]string)                      {}
