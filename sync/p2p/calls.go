package p2p

import (
	"context"
	"errors"
	"io"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"

	"coop/sync/replica"
)

// A device calls the services of the always-on node on a stream beside their session, so that nodes without these
// protocols never see an unknown message. Each side writes one message and closes its half.
const (
	remindersProtocol  = "/coop/reminders/1"
	storefrontProtocol = "/coop/storefront/1"
	healthProtocol     = "/coop/health/1"
	maxCallBytes       = 64 << 10
	callTimeout        = 15 * time.Second
)

// ServeReminders answers the requests of welcomed peers. If answer fails, the peer's stream is reset.
func (n *Net) ServeReminders(answer func(from replica.SessionID, request []byte) ([]byte, error)) {
	n.serveCalls(remindersProtocol, answer)
}

// ServeStorefront is like [Net.ServeReminders], for sellers who fetch and answer their customers' requests.
func (n *Net) ServeStorefront(answer func(from replica.SessionID, request []byte) ([]byte, error)) {
	n.serveCalls(storefrontProtocol, answer)
}

// ServeHealth is like [Net.ServeReminders], for admins who ask what fails in the background.
func (n *Net) ServeHealth(answer func(from replica.SessionID, request []byte) ([]byte, error)) {
	n.serveCalls(healthProtocol, answer)
}

func (n *Net) serveCalls(id protocol.ID, answer func(replica.SessionID, []byte) ([]byte, error)) {
	guarded{n.host, n}.SetStreamHandler(id, func(stream network.Stream) {
		n.mu.Lock()
		s := n.byPeer[stream.Conn().RemotePeer()]
		n.mu.Unlock()
		_ = stream.SetDeadline(time.Now().Add(callTimeout))
		message, err := readCallMessage(stream)
		if err == nil && s != nil {
			message, err = answer(s.id, message)
		}
		if err != nil || s == nil {
			_ = stream.Reset()
			return
		}
		_, _ = stream.Write(message) // a peer without an answer asks again
		_ = stream.Close()
	})
}

// IsAlwaysOn reports whether a session's peer appears to be the always-on node.
func (n *Net) IsAlwaysOn(id replica.SessionID) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	s, proven := n.sessions[id], n.byPeer[n.alwaysOn.identified]
	return s != nil && (s == proven || (proven == nil && n.alwaysOn.is(s.peer)))
}

// checkAlwaysOn fails unless p is the peer that answers with the certificate for the always-on node's name. Any archive
// can list that name among its addresses.
func (n *Net) checkAlwaysOn(ctx context.Context, p peer.ID) (err error) {
	n.mu.Lock()
	known := n.alwaysOn
	n.mu.Unlock()
	if known.identified != p && known.socket != nil {
		if known.identified, err = n.identify(ctx, known.socket); err != nil {
			return err
		}
		n.mu.Lock()
		if known.socket.Equal(n.alwaysOn.socket) {
			n.alwaysOn.identified = known.identified
		}
		n.mu.Unlock()
	}
	if known.identified != p {
		return errors.New("the peer is not the always-on node")
	}
	return nil
}

// AskReminders sends a request to the always-on node, and returns what its [Net.ServeReminders] answers. It sends
// nothing if the session is with any other peer.
func (n *Net) AskReminders(ctx context.Context, to replica.SessionID, request []byte) ([]byte, error) {
	return n.callAlwaysOn(ctx, remindersProtocol, to, request)
}

// AskStorefront is like [Net.AskReminders], for [Net.ServeStorefront].
func (n *Net) AskStorefront(ctx context.Context, to replica.SessionID, request []byte) ([]byte, error) {
	return n.callAlwaysOn(ctx, storefrontProtocol, to, request)
}

// AskHealth returns what a peer's [Net.ServeHealth] answers. The question discloses nothing, so the peer need not prove
// its name, which it cannot do once its certificate has expired.
func (n *Net) AskHealth(ctx context.Context, to replica.SessionID) ([]byte, error) {
	return n.callAlwaysOn(ctx, healthProtocol, to, nil)
}

func (n *Net) callAlwaysOn(ctx context.Context, id protocol.ID, to replica.SessionID, request []byte) ([]byte, error) {
	n.mu.Lock()
	s := n.sessions[to]
	n.mu.Unlock()
	if s == nil {
		return nil, network.ErrNoConn
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	if id != healthProtocol {
		if err := n.checkAlwaysOn(ctx, s.peer); err != nil {
			return nil, err
		}
	}
	return n.call(ctx, id, s.peer, request)
}

// call sends a request and returns the answer. The stream lasts until ctx ends.
func (n *Net) call(ctx context.Context, id protocol.ID, to peer.ID, request []byte) ([]byte, error) {
	stream, err := guarded{n.host, n}.NewStream(ctx, to, id)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { _ = stream.Reset() })
	if _, err := stream.Write(request); err != nil {
		return nil, err
	}
	if err := stream.CloseWrite(); err != nil {
		return nil, err
	}
	return readCallMessage(stream)
}

func readCallMessage(r io.Reader) ([]byte, error) {
	b, err := io.ReadAll(io.LimitReader(r, maxCallBytes+1))
	if len(b) > maxCallBytes {
		return nil, errors.New("the message is too long")
	}
	return b, err
}
