package p2p

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base32"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync/atomic"

	pubsub "github.com/libp2p/go-libp2p-pubsub"
	pb "github.com/libp2p/go-libp2p-pubsub/pb"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"

	"coop/crdt/record"
	"coop/sync/wire"
)

// maxQueuedGossip limits the messages that wait for the handler, to 24 MB at most. Further ones are dropped, and the
// last records of a burst then arrive only after the sender's next hint.
const maxQueuedGossip = 128

// startGossip joins the co-op's topic. Its name is an HMAC under the network secret, and only
// welcomed peers see even that.
func (n *Net) startGossip() error {
	var err error
	name := topicName(n.cfg.Secret)
	n.gossip, err = pubsub.NewGossipSub(n.ctx, newResubscribingHost(n, name),
		pubsub.WithMessageSignaturePolicy(pubsub.StrictNoSign),
		pubsub.WithNoAuthor(),
		pubsub.WithMessageIdFn(messageID),
		pubsub.WithMaxMessageSize(2*wire.MaxGossipLen),
		pubsub.WithBlacklist(strangers{n}),
		pubsub.WithAppSpecificRpcInspector(n.inspect),
		pubsub.WithSubscriptionFilter(pubsub.WrapLimitSubscriptionFilter(pubsub.NewAllowlistSubscriptionFilter(name),
			maxSubscriptions)),
		pubsub.WithFloodPublish(true), // see marks
		pubsub.WithPeerOutboundQueueSize(1024),
		pubsub.WithValidateQueueSize(maxQueuedGossip),
	)
	if err != nil {
		return fmt.Errorf("gossip: %w", err)
	}
	if err := n.gossip.RegisterTopicValidator(name, n.validate, pubsub.WithValidatorInline(true)); err != nil {
		return fmt.Errorf("gossip: %w", err)
	}
	if n.topic, err = n.gossip.Join(name); err != nil {
		return fmt.Errorf("gossip: %w", err)
	}
	// The validator delivers records to the handler, so no subscription needs to be read.
	if n.unrelay, err = n.topic.Relay(); err != nil {
		return fmt.Errorf("gossip: %w", err)
	}
	return nil
}

func topicName(secret [32]byte) string {
	h := hmac.New(sha256.New, secret[:])
	h.Write([]byte(record.DomainTopic))
	return base32.StdEncoding.EncodeToString(h.Sum(nil))
}

func messageID(m *pb.Message) string {
	id := sha256.Sum256(m.GetData())
	return string(id[:])
}

// Publish gossips this node's own records.
func (n *Net) Publish(rs []*record.Record) {
	if err := n.topic.Publish(n.ctx, wire.EncodeGossip(rs, n.marks()...)); err != nil && n.ctx.Err() == nil {
		n.cfg.Log.Debug("publish", "error", err)
	}
}

// marks returns the marks of this node and of its gossip peers. They let receivers skip forwarding.
// Without them, in a full mesh, gossipsub has every node send every message to every other.
func (n *Net) marks() []wire.Mark {
	n.mu.Lock()
	defer n.mu.Unlock()
	all := []wire.Mark{n.mark}
	for _, s := range n.byPeer {
		if s.allowed && s.live {
			all = append(all, s.mark)
		}
	}
	return all
}

// reachesMore reports whether this node has a gossip peer that is not in reached.
func (n *Net) reachesMore(reached []wire.Mark) bool {
	return slices.ContainsFunc(n.marks(), func(m wire.Mark) bool { return !slices.Contains(reached, m) })
}

// validate delivers a gossip message to the handler and decides whether to forward it. Pubsub calls it from
// several goroutines, so a record may overtake its ancestors. The replica keeps it until they arrive.
func (n *Net) validate(_ context.Context, from peer.ID, m *pubsub.Message) pubsub.ValidationResult {
	if from == n.host.ID() {
		return pubsub.ValidationAccept
	}
	n.mu.Lock()
	s, ok := n.byPeer[from]
	n.mu.Unlock()
	if !ok {
		return pubsub.ValidationIgnore
	}
	rs, reached, err := wire.DecodeGossip(m.Data)
	if errors.Is(err, record.ErrTooNew) {
		n.cfg.Log.Warn("a peer runs a newer version", "peer", from, "error", err)
		return pubsub.ValidationIgnore
	}
	if err != nil {
		n.cfg.Log.Warn("bad gossip", "peer", from, "error", err)
		return pubsub.ValidationReject
	}
	pass, err := n.cfg.Handler.Gossip(s.id, rs)
	switch {
	case err != nil:
		n.cfg.Log.Warn("bad gossip", "peer", from, "error", err)
		return pubsub.ValidationReject
	case pass && n.reachesMore(reached):
		return pubsub.ValidationAccept
	}
	return pubsub.ValidationIgnore
}

// strangers is the gossip blacklist: every peer that the replica has not welcomed.
type strangers struct{ n *Net }

func (strangers) Add(peer.ID) bool { return false }

func (b strangers) Contains(p peer.ID) bool {
	return p != b.n.host.ID() && p != "" && !b.n.welcomed(p)
}

// welcomed reports whether the replica has accepted a peer.
func (n *Net) welcomed(p peer.ID) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	s, ok := n.byPeer[p]
	return ok && s.gossips
}

// maxSubscriptions bounds the subscriptions in one RPC. An honest peer has one.
const maxSubscriptions = 8

var errStranger = errors.New("nobody let this peer in")

// inspect rejects an RPC from a peer that is no longer welcome, before gossipsub records any of it.
func (n *Net) inspect(from peer.ID, _ *pubsub.RPC) error {
	if (strangers{n}).Contains(from) {
		return errStranger
	}
	return nil
}

// guarded is a host that resets strangers' streams without reading them. It also opens no stream to
// a peer that has not welcomed this node.
type guarded struct {
	host.Host
	n *Net
}

// SetStreamHandler implements [host.Host]. handle gets only the streams of welcomed peers.
func (g guarded) SetStreamHandler(id protocol.ID, handle network.StreamHandler) {
	g.Host.SetStreamHandler(id, func(s network.Stream) {
		switch {
		case !g.n.mayOpen(s):
		case strangers{g.n}.Contains(s.Conn().RemotePeer()):
			_ = s.Reset()
		default:
			handle(s)
		}
	})
}

// NewStream implements [host.Host]. It first waits for the peer's welcome. Otherwise gossipsub
// would retry a refused stream at once, and the peer would disconnect for too many streams.
func (g guarded) NewStream(ctx context.Context, p peer.ID, ids ...protocol.ID) (network.Stream, error) {
	for {
		g.n.mu.Lock()
		s := g.n.byPeer[p]
		over := s == nil || s.over
		g.n.mu.Unlock()
		if over {
			return nil, errStranger
		}
		select {
		case <-s.accepted:
			return g.Host.NewStream(ctx, p, ids...)
		case <-s.closing: // a new session may have replaced this one
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// countingReader counts the bytes read from a stream and keeps the last error.
type countingReader struct {
	r   io.Reader
	n   *atomic.Int64
	err error // the error of the last read
}

func (c *countingReader) Read(b []byte) (int, error) {
	k, err := c.r.Read(b)
	c.n.Add(int64(k))
	c.err = err
	return k, err
}
