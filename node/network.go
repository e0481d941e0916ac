package node

import (
	"context"

	"coop/crdt/record"
	"coop/node/places"
	"coop/sync/replica"
	"coop/sync/wire"
)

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

// Disconnected ends a session. What came before from its device shows no more that it is
// there.
func (n *Node) Disconnected(id replica.SessionID) {
	_ = n.ask(context.Background(), func() {
		n.others.See(n.coop, n.replica.Peers())
		for _, p := range n.replica.Peers() {
			if p.Session == id {
				n.others.Part(n.coop, p.Device, n.cfg.Now())
			}
		}
		n.replica.Disconnected(id)
	})
}
