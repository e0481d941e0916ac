package p2p

import (
	"bytes"
	"errors"
	"io"
	"net"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/protocol"
	"github.com/libp2p/go-libp2p/p2p/security/noise"
	manet "github.com/multiformats/go-multiaddr/net"
	"github.com/multiformats/go-multistream"
)

// libp2p proposes a protocol and waits for the answer before it speaks it. On a distant link, this file sends the first
// message of Noise and of the session along with the proposal. The peer reads the same bytes, a round trip sooner.

// isDistant reports whether c is a TCP socket whose link has a round trip of farDistance or more.
func isDistant(c net.Conn) bool {
	lowest, _ := tcpRoundTrips(c)
	return lowest >= farDistance
}

// multistreamHeader is the first line from each side. Each line starts with its length.
const multistreamHeader = "\x13" + multistream.ProtocolID + "\n"

// noiseProposal is multistream-select's proposal of Noise, and also the answer that accepts it.
var noiseProposal = []byte(multistreamHeader + "\x07" + noise.ID + "\n")

var errNoNoise = errors.New("the peer does not speak Noise")

// eagerConn is a dialled socket that holds back the proposal of Noise until Noise's first message joins it. It gives
// the upgrader the expected answer at once, and checks the real one before it passes on anything else. Noise's
// last message likewise waits for the ping with which yamux starts, and for whatever has been gathered with that.
type eagerConn struct {
	manet.Conn
	onReply func() error // runs when Noise's reply begins to arrive; an error ends the handshake

	expected *bytes.Reader // the part of the expected answer that has not been read yet
	checked  bool          // whether the real answer has been read
	held     []byte        // what has been written and not sent
	packets  int           // how many of the first two packets have been sent
}

func newEagerConn(socket manet.Conn, onReply func() error) *eagerConn {
	return &eagerConn{Conn: socket, onReply: onReply, expected: bytes.NewReader(noiseProposal)}
}

func (c *eagerConn) Write(b []byte) (int, error) {
	if c.packets == 2 {
		return c.Conn.Write(b)
	}
	isProposal := c.packets == 0 && len(c.held)+len(b) <= len(noiseProposal)
	endsNoise := c.packets == 1 && len(c.held) == 0
	c.held = append(c.held, b...)
	if isProposal || endsNoise {
		return len(b), nil
	}
	packet := c.held
	c.held = nil
	c.packets++
	if _, err := c.Conn.Write(packet); err != nil {
		return 0, err
	}
	return len(b), nil
}

func (c *eagerConn) Read(b []byte) (int, error) {
	if c.checked {
		return c.Conn.Read(b)
	}
	if c.expected.Len() > 0 {
		return c.expected.Read(b)
	}
	answer := make([]byte, len(noiseProposal))
	if _, err := io.ReadFull(c.Conn, answer); err != nil {
		return 0, err
	}
	if !bytes.Equal(answer, noiseProposal) {
		return 0, errNoNoise
	}
	c.checked = true
	k, err := c.Conn.Read(b)
	if err == nil {
		err = c.onReply()
	}
	if err != nil {
		return 0, err // io.ReadFull would drop an error that comes with enough bytes
	}
	return k, nil
}

func (c *eagerConn) socket() net.Conn { return c.Conn }

// socketOf returns the socket below an [eagerConn] or a [replyingConn], or else c itself.
func socketOf(c net.Conn) net.Conn {
	if wrapper, ok := c.(interface{ socket() net.Conn }); ok {
		return wrapper.socket()
	}
	return c
}

// eagerStream is a session stream whose hello goes out with the proposal of protocolID. If the peer refuses that
// protocol, the first read fails.
type eagerStream struct {
	network.Stream
	lazy multistream.LazyConn
}

func (s eagerStream) Read(b []byte) (int, error)  { return s.lazy.Read(b) }
func (s eagerStream) Write(b []byte) (int, error) { return s.lazy.Write(b) }

// proposeEagerly turns a session stream of a distant connection into an [eagerStream], and returns false for any other.
func proposeEagerly(s network.Stream) (network.Stream, bool) {
	var m *meter
	if !s.Conn().As(&m) || !isDistant(m.socket()) {
		return nil, false
	}
	if s.SetProtocol(protocolID) != nil {
		return nil, false
	}
	return eagerStream{s, multistream.NewMSSelect(s, protocol.ID(protocolID))}, true
}
