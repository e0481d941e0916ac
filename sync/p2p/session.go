package p2p

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
	"github.com/multiformats/go-multistream"

	"coop/sync/replica"
	"coop/sync/wire"
)

const (
	simultaneousDial = time.Second     // dials in both directions within this time count as simultaneous
	byeTimeout       = 2 * time.Second // how long to wait for a peer to read our bye
	maxDrainBytes    = 1 << 20         // bytes in flight that are read and discarded meanwhile
	firstBackoff     = 5 * time.Second // first backoff after a refused session
	maxBackoff       = 10 * time.Minute
	maxBackoffs      = 1024 // backoffs remembered; any stranger can cause one
)

// session is the stream to one peer. It has one goroutine for reading and one for writing.
type session struct {
	id           replica.SessionID
	peer         peer.ID
	mark         wire.Mark // the peer's identifier in gossip
	addr         string    // the remote address, with the peer id
	stream       network.Stream
	wake         chan struct{} // signals the writer that there is a message
	closing      chan struct{} // closed when the session starts to end
	allowed      bool          // whether this node has welcomed the peer; guarded by Net.mu
	gossips      bool          // whether allowed holds here or held in the replaced session; guarded by Net.mu
	peerMustWait bool          // whether this node told the peer to wait; guarded by Net.mu
	inside       bool          // whether allowed or waits ever held, here or in the replaced one; guarded by Net.mu
	over         bool          // whether closing is closed; guarded by Net.mu
	live         bool          // whether the peer has welcomed this node; guarded by Net.mu
	accepted     chan struct{} // closed when live is set
	toldToWait   chan struct{} // signals that the peer told this node to wait
	relays       bool          // whether the peer is a relay for this node; guarded by Net.mu
	mustWait     bool          // whether the peer told this node to wait; guarded by Net.mu
	hidden       bool          // whether the remote address is one that [fromHome.hides]
	relayAsked   time.Time     // see [fromHome.seekRelays]; guarded by Net.mu
	shortcuts    shortcuts
	frames       frameQueue
	sharing
	probe
}

// await waits for done, and returns false if the session ends first.
func (s *session) await(done <-chan struct{}) bool {
	select {
	case <-done:
		return true
	case <-s.closing:
		return false
	}
}

// connected handles a new connection. A peer dials only when it has no connection, so its earlier
// ones are dead even if nothing has reported that yet, as after a crash or a pulled cable.
func (n *Net) connected(c network.Conn) {
	n.arrived(c)
	p, anew := c.RemotePeer(), false
	crossing := simultaneousDial + 2*latency(c) // or on a slow link each side would close the one that it dialled
	for _, old := range n.host.Network().ConnsToPeer(p) {
		switch {
		case old == c:
		case relayed(old) && !relayed(c):
			anew = true // move the session to the direct connection
		case c.Stat().Direction != network.DirInbound:
		case old.Stat().Direction == network.DirOutbound && c.Stat().Opened.Sub(old.Stat().Opened) < crossing:
			anew = true // simultaneous dials or a quick restart: only the new one is surely alive
		default:
			_ = old.Close()
		}
	}
	n.noteLocal(c)
	n.hurryDial(p)
	wake(n.siteChanged)
	n.open(p, anew)
}

// open opens the session stream to a connected peer, if that is this side's role. With anew, it
// does so even if a session seems to exist.
func (n *Net) open(p peer.ID, anew bool) {
	if n.host.ID() > p {
		return
	}
	n.spawn(func() {
		n.mu.Lock()
		s, busy := n.byPeer[p]
		busy = busy && !anew && !s.stream.Conn().IsClosed()
		n.mu.Unlock()
		if busy || n.ctx.Err() != nil {
			return
		}
		stream, err := n.newStream(p)
		if err != nil {
			n.cfg.Log.Debug("no stream", "peer", p, "error", err)
			n.reopen(p)
			return
		}
		n.runSession(stream, true)
	})
}

// newStream opens a stream on the newest connection to a peer, preferring direct ones. libp2p's own
// choice could be an older connection to a computer that was switched off.
func (n *Net) newStream(p peer.ID) (network.Stream, error) {
	conns := n.host.Network().ConnsToPeer(p)
	if len(conns) == 0 {
		return nil, network.ErrNoConn
	}
	indirect := func(c network.Conn) bool { return relayed(c) }
	if direct := slices.DeleteFunc(slices.Clone(conns), indirect); len(direct) > 0 {
		conns = direct
	}
	c := slices.MaxFunc(conns, func(a, b network.Conn) int { return a.Stat().Opened.Compare(b.Stat().Opened) })
	ctx, cancel := context.WithTimeout(n.ctx, connectTimeout)
	defer cancel()
	s, err := c.NewStream(ctx)
	if err != nil {
		return nil, err
	}
	if eager, ok := proposeEagerly(s); ok {
		return eager, nil
	}
	if err = s.SetDeadline(time.Now().Add(connectTimeout)); err == nil {
		err = multistream.SelectProtoOrFail(protocol.ID(protocolID), s)
	}
	if err == nil {
		err = s.SetProtocol(protocolID)
	}
	if err == nil {
		err = s.SetDeadline(time.Time{})
	}
	if err != nil {
		_ = s.Reset()
		return nil, err
	}
	return s, nil
}

// accept handles a session stream that the peer opened.
func (n *Net) accept(stream network.Stream) {
	if !n.mayOpen(stream) {
		return
	}
	if n.host.ID() < stream.Conn().RemotePeer() || n.ctx.Err() != nil {
		_ = stream.Reset()
		return
	}
	n.spawn(func() { n.runSession(stream, false) })
}

// runSession runs a session until its stream ends. A newer stream from the same peer replaces an
// older one, because the peer knows better which is dead.
func (n *Net) runSession(stream network.Stream, dialer bool) {
	s := &session{
		id: replica.SessionID(n.nextID.Add(1)), peer: stream.Conn().RemotePeer(), stream: stream,
		wake: make(chan struct{}, 1), closing: make(chan struct{}), accepted: make(chan struct{}),
		toldToWait: make(chan struct{}, 1), mark: wire.MarkOf([]byte(stream.Conn().RemotePeer())),
		frames: frameQueue{ready: make(chan struct{}, 1)},
	}
	s.addr = withID(stream.Conn().RemoteMultiaddr(), s.peer)
	s.hidden = n.fromHome.hides(stream.Conn().RemoteMultiaddr())
	n.mu.Lock()
	if old, ok := n.byPeer[s.peer]; ok {
		// Carry over the state. The peer's topic subscriptions must not be lost in between, and the
		// connection has no timeout unless this session restores it.
		s.gossips, s.inside = old.gossips, old.inside
		_ = old.stream.Reset()
	}
	n.sessions[s.id], n.byPeer[s.peer] = s, s
	n.mu.Unlock()

	written := make(chan struct{})
	n.spawn(func() {
		defer close(written)
		n.write(s)
	})
	n.cfg.Handler.Connected(s.id, []byte(s.peer), dialer)
	n.read(s)
	n.Close(s.id)
	<-written
	n.end(s)
}

func (n *Net) end(s *session) {
	n.mu.Lock()
	delete(n.sessions, s.id)
	replaced := n.byPeer[s.peer] != s
	if !replaced {
		delete(n.byPeer, s.peer)
		if s.inside {
			n.closeEvicted(n.connections.settle(s.peer, stranger, true))
		}
	}
	live := s.live
	n.mu.Unlock()
	_ = s.stream.Reset()
	wake(n.siteChanged)
	n.cfg.Handler.Disconnected(s.id)
	if replaced || n.host.Network().Connectedness(s.peer) != network.Connected {
		return
	}
	// If there were two connections, the surviving one has no session yet.
	if !live && !s.stream.Conn().IsClosed() && !n.inBackoff(s.peer) {
		n.backOff(s.peer) // the peer never said welcome, so back off
	}
	n.reopen(s.peer)
}

// reopen schedules a new session with a peer that is still connected after its session ended.
func (n *Net) reopen(p peer.ID) {
	if n.host.ID() > p {
		return // the peer opens the stream
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.pauses[p] == nil && n.ctx.Err() == nil {
		n.pauses[p] = time.AfterFunc(max(dialFirst, time.Until(n.backoffs[p].until)), func() { n.resume(p) })
	}
}

// resume opens the scheduled session, unless a backoff has started in the meantime.
func (n *Net) resume(p peer.ID) {
	n.mu.Lock()
	delete(n.pauses, p)
	n.mu.Unlock()
	switch {
	case n.ctx.Err() != nil || n.host.Network().Connectedness(p) != network.Connected:
	case n.inBackoff(p):
		n.reopen(p)
	default:
		n.open(p, false)
	}
}

// read passes each message to the handler and waits until it has been handled.
func (n *Net) read(s *session) {
	codec := n.codec.Share()
	in := &countingReader{r: s.stream, n: &n.Received}
	frames := n.newFrameReader(s, in)
	var taking sync.WaitGroup // handles one batch of records while the next is read and verified
	for {
		m, err := frames.read(codec, func() wire.Expected { taking.Wait(); return n.cfg.Handler.Expects(s.id) })
		taking.Wait()
		n.noteVersion(s, m, err)
		if rs, ok := m.(wire.Records); ok && err == nil && rs.Left > 0 {
			codec.Unasked = n.cfg.Handler.Expects(s.id) & wire.Expect(rs)
			taking.Go(func() { n.cfg.Handler.Message(s.id, m) })
			continue
		}
		codec.Unasked = 0
		if err != nil {
			if !in.streamEnded(err) {
				n.cfg.Handler.Garbage(s.id, err)
				n.Close(s.id)
				_, _ = io.CopyN(io.Discard, s.stream, maxDrainBytes) // until the peer has read the bye
			}
			return
		}
		n.cfg.Handler.Message(s.id, m)
		switch m.(type) {
		case wire.Welcome:
			n.markLive(s)
		case wire.Wait:
			n.mu.Lock()
			s.mustWait = true
			n.mu.Unlock()
			wake(s.toldToWait)
		case wire.Bye:
			n.backOff(s.peer)
		}
	}
}

// streamEnded reports whether err was caused by the end of the stream, for whatever reason, and not
// by a malformed message.
func (c *countingReader) streamEnded(err error) bool {
	return c.err != nil && (errors.Is(err, c.err) || errors.Is(err, io.ErrUnexpectedEOF))
}

// write sends the handler's messages one at a time, as fast as the peer reads them.
func (n *Net) write(s *session) {
	codec := n.codec.Share()
	for {
		for m, ok := n.cfg.Handler.Next(s.id); ok; m, ok = n.cfg.Handler.Next(s.id) {
			if err := n.writeOne(codec, s, m); err != nil {
				_ = s.stream.Reset()
				return
			}
		}
		if !n.awaitMessage(s) {
			n.flushAndClose(codec, s)
			return
		}
	}
}

// awaitMessage writes link frames until the handler has a message. It returns false if the session ends first.
func (n *Net) awaitMessage(s *session) bool {
	for {
		select {
		case <-s.wake:
			return true
		case <-s.closing:
			return false
		case <-s.frames.ready:
			if n.writeLinkFrames(s) != nil {
				_ = s.stream.Reset()
				return false
			}
		}
	}
}

func (s *session) extendWriteDeadline() error {
	timeout := stallTimeout
	select {
	case <-s.closing:
		timeout = writeTimeout
	default:
	}
	return s.stream.SetWriteDeadline(time.Now().Add(timeout))
}

func (n *Net) writeOne(codec *wire.Codec, s *session, m wire.Message) error {
	if s.sendsInParts(m) {
		return s.writeInParts(codec, m)
	}
	if err := errors.Join(n.writeLinkFrames(s), s.extendWriteDeadline()); err != nil {
		return err
	}
	switch m.(type) {
	case wire.Welcome:
		n.allow(s)
	case wire.Wait:
		n.keepWaitingNewcomer(s)
	case wire.Pull, wire.Hint, wire.Clock:
		// A hint follows each write. On a dead link, TCP would only retry ever more slowly.
		s.checkAlive()
	}
	sent, err := codec.WriteFrame(s.stream, m)
	n.Sent.Add(int64(sent))
	switch m.(type) {
	case wire.Bye:
		n.backOff(s.peer)
	case wire.News:
		// Noise delivers a gathered write only as a whole, and the first pulls would add a second at 9.6 kbit/s.
		sleep(n.ctx, 2*gatherTime)
	}
	return err
}

// flushAndClose sends the remaining messages, which may include a bye, and gives the peer a short
// time to read them.
func (n *Net) flushAndClose(codec *wire.Codec, s *session) {
	for m, ok := n.cfg.Handler.Next(s.id); ok; m, ok = n.cfg.Handler.Next(s.id) {
		if n.writeOne(codec, s, m) != nil {
			break
		}
	}
	_ = s.stream.CloseWrite()
	_ = s.stream.SetReadDeadline(time.Now().Add(byeTimeout + min(latency(s.stream.Conn()), answerTimeout)))
}

// Ready tells the network that [Handler.Next] has a message for a session.
func (n *Net) Ready(id replica.SessionID) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if s, ok := n.sessions[id]; ok {
		select {
		case s.wake <- struct{}{}:
		default:
		}
	}
}

// Close ends a session after its remaining messages have been sent. Gossip with the peer stops at
// once.
func (n *Net) Close(id replica.SessionID) {
	n.mu.Lock()
	s, ok := n.sessions[id]
	if !ok || s.over {
		n.mu.Unlock()
		return
	}
	s.over = true
	s.allowed = false
	s.gossips = false
	s.peerMustWait = false
	last := n.byPeer[s.peer] == s
	n.mu.Unlock()
	if last {
		// gossipsub consults the blacklist only for new peers, so it must be told explicitly.
		n.gossip.BlacklistPeer(s.peer)
	}
	close(s.closing)
	_ = s.stream.SetWriteDeadline(time.Now().Add(writeTimeout))
}

// allow admits a peer to gossip. It runs just before the welcome is sent, because the peer may
// start to gossip as soon as it reads that.
func (n *Net) allow(s *session) {
	n.mu.Lock()
	s.allowed, s.gossips = !s.over, !s.over
	both := s.live && s.allowed
	if s.allowed {
		s.inside = true
		for old := range n.welcomedPeers {
			if len(n.welcomedPeers) < maxMet {
				break
			}
			delete(n.welcomedPeers, old)
		}
		n.welcomedPeers[s.peer] = true
		n.connections.settle(s.peer, friend, false)
	}
	n.mu.Unlock()
	if both {
		n.gossipWith(s)
	}
	if relayed(s.stream.Conn()) {
		n.spawn(func() { n.punch(s) })
	} else {
		n.spawn(func() { n.useRelay(s) })
	}
}

// keepWaitingNewcomer keeps the connection of a newcomer that was told to wait for approval.
func (n *Net) keepWaitingNewcomer(s *session) {
	n.mu.Lock()
	defer n.mu.Unlock()
	s.peerMustWait = !s.over
	if s.peerMustWait {
		s.inside = true
		n.closeEvicted(n.connections.settle(s.peer, newcomer, false))
	}
}

// markLive records that the peer has welcomed this node.
func (n *Net) markLive(s *session) {
	n.mu.Lock()
	delete(n.backoffs, s.peer)
	if !s.live {
		s.live = true
		close(s.accepted)
	}
	both := s.allowed
	n.mu.Unlock()
	if both {
		n.gossipWith(s)
	}
}

// gossipWith starts gossip with a peer once both sides have said welcome.
func (n *Net) gossipWith(s *session) {
	n.meet(s.peer)
	n.fromHome.noteWelcome(s.stream.Conn())
	n.startSharing(s)
	n.leaveCircuits(s.stream.Conn())
	n.offerGossip(s.peer)
}

// backOff starts or doubles the pause before a new session with a peer.
func (n *Net) backOff(p peer.ID) {
	n.mu.Lock()
	defer n.mu.Unlock()
	pause := min(max(2*n.backoffs[p].pause, firstBackoff), maxBackoff)
	for old := range n.backoffs {
		if len(n.backoffs) < maxBackoffs {
			break
		}
		delete(n.backoffs, old)
	}
	n.backoffs[p] = backoff{until: time.Now().Add(pause), pause: pause}
}
