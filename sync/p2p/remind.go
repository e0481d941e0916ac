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

// When a session moves to another connection, gossipsub can lose the peer for good, in two ways. It
// forgets the peer's subscription when its own stream ends, although the peer's stream continues
// and will not repeat it. And it does not retry a stream that it could not open. This file works
// around both.

// resubscribingHost is a host that repeats its subscription to each peer that opens a new gossip
// stream.
type resubscribingHost struct {
	guarded
	subscription []byte   // the subscription, as a length-prefixed frame
	streams      sync.Map // the outbound *sharedStream for each peer.ID
}

func newResubscribingHost(n *Net, topic string) *resubscribingHost {
	rpc := &pb.RPC{Subscriptions: []*pb.RPC_SubOpts{{Subscribe: new(true), Topicid: &topic}}}
	b, _ := proto.Marshal(rpc) // marshalling this message cannot fail
	return &resubscribingHost{guarded: guarded{n.host, n}, subscription: protowire.AppendBytes(nil, b)}
}

// NewStream implements host.Host.
func (r *resubscribingHost) NewStream(ctx context.Context, p peer.ID, ids ...protocol.ID) (network.Stream, error) {
	s, err := r.guarded.NewStream(ctx, p, ids...)
	if err != nil {
		return nil, err
	}
	out := &sharedStream{Stream: s, of: r}
	r.streams.Store(p, out)
	return out, nil
}

// SetStreamHandler implements host.Host.
func (r *resubscribingHost) SetStreamHandler(id protocol.ID, handle network.StreamHandler) {
	r.guarded.SetStreamHandler(id, func(s network.Stream) {
		if out, ok := r.streams.Load(s.Conn().RemotePeer()); ok {
			r.n.spawn(out.(*sharedStream).remind)
		}
		handle(s)
	})
}

// sharedStream is an outbound gossip stream with two writers. That is safe because gossipsub writes
// one whole frame at a time. gossipsub eventually resets every stream, which unregisters it.
type sharedStream struct {
	network.Stream
	of      *resubscribingHost
	writing sync.Mutex
}

func (s *sharedStream) Write(b []byte) (int, error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	return s.Stream.Write(b)
}

// Reset implements [network.Stream].
func (s *sharedStream) Reset() error {
	s.of.streams.CompareAndDelete(s.Conn().RemotePeer(), s)
	return s.Stream.Reset()
}

func (s *sharedStream) remind() {
	late := time.AfterFunc(writeTimeout, func() { _ = s.Reset() })
	defer late.Stop()
	_ = s.SetWriteDeadline(time.Time{}) // the deadline of the last frame may have passed
	if _, err := s.Write(s.of.subscription); err != nil {
		_ = s.Reset()
	}
}

// repairGossip offers gossipsub the live peers that it has lost.
func (n *Net) repairGossip() {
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
	// Identify gives up after 5 s. Without its list of protocols, the subscription would wait for a round trip.
	_ = n.host.Peerstore().AddProtocols(p, pubsub.GossipSubID_v12)
	err := n.opened.Emit(event.EvtPeerProtocolsUpdated{Peer: p, Added: []protocol.ID{pubsub.GossipSubID_v12}})
	if err != nil {
		n.cfg.Log.Debug("gossip", "error", err)
	}
}
