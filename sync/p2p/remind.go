package p2p

import (
	"context"
	"slices"
	"sync"
	"time"

	pubsub "github.com/libp2p/go-libp2p-pubsub"
	pb "github.com/libp2p/go-libp2p-pubsub/pb"
	"github.com/libp2p/go-libp2p/core/event"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
)

// When a session moves to another connection, gossipsub can lose the peer for good. It forgets the peer's subscription
// with its own stream, though the peer's goes on and will not say it again; and it does not retry a stream that could
// not be opened. This file mends both.

// reminding is a host that says its subscription again to whoever opens a stream of gossip anew.
type reminding struct {
	guarded
	subscription []byte   // as a frame
	streams      sync.Map // by peer.ID, the *shared on which this node speaks
}

func newReminding(n *Net, topic string) *reminding {
	rpc := &pb.RPC{Subscriptions: []*pb.RPC_SubOpts{{Subscribe: new(true), Topicid: &topic}}}
	b, _ := proto.Marshal(rpc) // no field of it can be wrong
	return &reminding{guarded: guarded{n.host, n}, subscription: protowire.AppendBytes(nil, b)}
}

// NewStream is that of host.Host.
func (r *reminding) NewStream(ctx context.Context, p peer.ID, ids ...protocol.ID) (network.Stream, error) {
	s, err := r.guarded.NewStream(ctx, p, ids...)
	if err != nil {
		return nil, err
	}
	out := &shared{Stream: s, of: r}
	r.streams.Store(p, out)
	return out, nil
}

// SetStreamHandler is that of host.Host.
func (r *reminding) SetStreamHandler(id protocol.ID, handle network.StreamHandler) {
	r.guarded.SetStreamHandler(id, func(s network.Stream) {
		if out, ok := r.streams.Load(s.Conn().RemotePeer()); ok {
			r.n.spawn(out.(*shared).remind)
		}
		handle(s)
	})
}

// shared is a stream with two writers. Gossipsub writes a frame at a time, and resets every stream in the end.
type shared struct {
	network.Stream
	of      *reminding
	writing sync.Mutex
}

func (s *shared) Write(b []byte) (int, error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	return s.Stream.Write(b)
}

// Reset is that of network.Stream.
func (s *shared) Reset() error {
	s.of.streams.CompareAndDelete(s.Conn().RemotePeer(), s)
	return s.Stream.Reset()
}

func (s *shared) remind() {
	late := time.AfterFunc(writeMax, func() { _ = s.Reset() })
	defer late.Stop()
	_ = s.SetWriteDeadline(time.Time{}) // that of the last frame may be over
	if _, err := s.Write(s.of.subscription); err != nil {
		_ = s.Reset()
	}
}

// mendGossip offers gossip the peers again that it should have and has not.
func (n *Net) mendGossip() {
	has := n.gossip.ListPeers("")
	var lacks []peer.ID
	n.mu.Lock()
	for p, s := range n.byPeer {
		if s.allowed && s.live && !slices.Contains(has, p) {
			lacks = append(lacks, p)
		}
	}
	n.mu.Unlock()
	for _, p := range lacks {
		n.offerGossip(p)
	}
}

func (n *Net) offerGossip(p peer.ID) {
	err := n.opened.Emit(event.EvtPeerProtocolsUpdated{Peer: p, Added: []protocol.ID{pubsub.GossipSubID_v12}})
	if err != nil {
		n.cfg.Log.Debug("gossip", "error", err)
	}
}
