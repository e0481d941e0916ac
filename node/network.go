package node

import (
	"context"

	"coop/crdt/record"
	"coop/node/addrbook"
	"coop/sync/replica"
	"coop/sync/wire"
)

// A Network finds peers and carries the replica's messages; package sync/p2p
// implements it. Except for Dial and Stop, the node calls its methods from the
// event loop, so they must not block.
type Network interface {
	// Ready signals that [Node.Next] has a message for the session.
	Ready(replica.SessionID)
	// Close ends the session once its remaining messages are sent.
	Close(replica.SessionID)
	// Publish gossips records that this device wrote.
	Publish([]*record.Record)
	// Dial connects to the peer at addr.
	Dial(ctx context.Context, addr string) error
	// Probe checks whether silent peers are still there. See [Node.Probe].
	Probe()
	addrbook.Network
	// Stop closes all connections and waits until the network has stopped.
	Stop()
}

// Attach gives the node a network, or replaces the one it has. The network must
// report each session through [Node.Connected], [Node.Message], [Node.Gossip],
// [Node.Garbage] and [Node.Disconnected], and send what [Node.Next] returns.
//
// The first call also starts the fetching of photos, the handing over of
// [Reminders], and the daily checks of the documents and the store.
func (n *Node) Attach(network Network) error {
	n.writingHost.attach(network)
	if ports, ok := network.(portsNetwork); ok && !n.cfg.Phone {
		ports.ServePorts(n.answerPorts)
	}
	first := false
	err := n.read(context.Background(), func() {
		first = n.network == nil
		n.network, n.attached = network, n.cfg.Now()
		n.addrBook.Attach(network, n.attached)
		n.usePhonebook()
	})
	if err == nil {
		n.fromHome.attach(network)
	}
	if err != nil || !first {
		return err
	}
	n.Checker.Start()
	if _, ok := network.(reminderNetwork); ok {
		go n.Reminders.keepHandingOver()
	}
	if asks, ok := network.(healthNetwork); ok {
		go n.keepAskingHealth(asks)
	}
	if sells, ok := network.(storefrontNetwork); ok {
		go n.keepFetchingRequests(sells)
	}
	if n.cfg.Phone {
		go n.keepLearningPorts()
	}
	n.verifier.Go(n.verifyInBackground)
	return n.startPhotos()
}

// Probe has the network check whether silent peers are still there. That costs
// traffic, so call it when a person opens a page or runs a command, and not for
// background work. It returns at once.
func (n *Node) Probe() {
	if n.probing.Swap(true) {
		return
	}
	go func() {
		_ = n.read(context.Background(), func() {
			if n.contacts.noticed.IsZero() {
				n.contacts.noticed = n.cfg.Now()
			}
			n.probing.Store(false)
			if n.network != nil {
				n.network.Probe()
			}
		})
	}()
}

// Connected starts a session with the peer that has proved the given transport
// identity. The argument dialer reports whether this node opened the connection.
func (n *Node) Connected(id replica.SessionID, transport []byte, dialer bool) {
	_ = n.read(context.Background(), func() { n.replica.Connected(n.cfg.Now(), id, transport, dialer) })
}

// Expects returns the kinds of message that the peer may send now, so that the
// network need not decode any other.
func (n *Node) Expects(id replica.SessionID) (e wire.Expected) {
	_ = n.read(context.Background(), func() { e = n.replica.Expects(id) })
	return e
}

// Message handles a message from a peer and returns when its effects are
// durable. For a batch of records that more will follow, it returns as soon as
// the write has begun. If the node cannot accept records, it closes the session
// so that the peer does not wait for an answer.
func (n *Node) Message(id replica.SessionID, m wire.Message) {
	replica.Check(m)
	do := n.do
	rs, _ := m.(wire.Records)
	if news, ok := m.(wire.News); ok {
		rs.Records = news.Records
	}
	n.verifyBallots(context.Background(), rs.Records, func() bool { return n.replica.Welcome(id) })
	if rs.Left > 0 {
		do = n.doUntilSealed // apply the next records while these are written
	}
	err := do(context.Background(), func() error {
		switch m.(type) {
		case wire.Welcome, wire.Pull:
			n.noteOnline()
			n.clock.PeersChanged()
		case wire.Clock:
			n.clock.PeersChanged()
		case wire.End:
			n.Reminders.wake()
			notify(n.requestsDue)
			notify(n.portsDue)
		}
		n.replica.Message(n.cfg.Now(), id, m)
		return nil
	})
	if err != nil {
		_ = n.read(context.Background(), func() { n.network.Close(id) })
		n.Disconnected(id) // at once, or the peer would be blamed for messages that follow from the lost one
	}
}

// Garbage closes the session of a peer that violated the protocol with err.
func (n *Node) Garbage(id replica.SessionID, err error) {
	_ = n.read(context.Background(), func() { n.replica.Garbage(id, err) })
}

// Next returns the next message to send to a peer, or false if there is none. It
// waits until the message's contents are durable, because a peer must never see
// a record that a crash could take back. Photos are read on the caller's
// goroutine, outside the loop.
func (n *Node) Next(id replica.SessionID) (m wire.Message, ok bool) {
	var photo wire.Want
	var wanted, carries, hasUnsent bool
	ask := func() {
		if m, ok = n.replica.Next(id); !ok {
			photo, wanted = n.replica.Wanted(id)
		}
		carries = wanted && n.replica.Carries()
		hasUnsent = len(n.unsent.Files) > 0
	}
	err := n.do(context.Background(), func() error { ask(); return nil })
	if err == nil && wanted {
		if carries {
			n.photos.Carry(photo.Blobs)
		}
		piece := n.photos.Give(photo)
		if hasUnsent {
			_ = n.read(context.Background(), func() { n.noteSent(piece) }) // fails only once the node has stopped
		}
		return piece, true
	}
	return m, ok && err == nil
}

// Gossip handles records that a peer published, and reports whether to forward
// them. It ignores peers that have not completed the handshake.
func (n *Node) Gossip(id replica.SessionID, rs []*record.Record) (pass bool, err error) {
	n.verifyBallots(context.Background(), rs, func() bool { return n.replica.Welcome(id) })
	if asked := n.runNow(context.Background(), false, func() {
		if n.replica.Welcome(id) {
			pass, err = n.replica.Gossip(n.cfg.Now(), id, rs)
		}
	}); asked != nil {
		return false, nil
	}
	return pass, err
}

// Disconnected ends a session. Records that arrived earlier from the peer's
// device no longer count as evidence that it is online.
func (n *Node) Disconnected(id replica.SessionID) {
	_ = n.read(context.Background(), func() {
		n.others.See(n.coop, n.replica.Peers())
		for _, p := range n.replica.Peers() {
			if p.Session == id {
				n.others.Part(n.coop, p.Device, n.cfg.Now())
			}
		}
		n.replica.Disconnected(id)
		if len(n.replica.Peers()) == 0 {
			n.noteOffline()
		}
	})
}
