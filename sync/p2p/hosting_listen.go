//go:build !js

package p2p

import (
	"context"
	"net"
	"net/http"

	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"coop/sync/pipe"
)

// SocketHandler returns the handler for [SocketPath]. It needs [Config.Name] and a network that has started. Each
// caller takes a stranger's slot until it is welcomed, like a TCP connection.
func (n *Net) SocketHandler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		raw, err := pipe.AcceptSocket(w, r)
		if err != nil {
			return
		}
		c, ok := inboundPipe(raw, socketSuffix)
		if !ok {
			return
		}
		ctx, cancel := context.WithTimeout(n.ctx, answerTimeout)
		defer cancel()
		select {
		case n.pipes.sockets <- c:
		case <-ctx.Done():
			c.Close()
		}
	})
}

// socketListener is the [manet.Listener] for the connections of [Net.SocketHandler].
type socketListener struct {
	conns  <-chan *pipeConn
	closed <-chan struct{}
	close  func()
}

func newSocketListener(conns <-chan *pipeConn) *socketListener {
	ctx, cancel := context.WithCancel(context.Background())
	return &socketListener{conns, ctx.Done(), cancel}
}

// Addr, Multiaddr, Accept and Close implement [manet.Listener].
func (*socketListener) Addr() net.Addr { return &net.TCPAddr{} }

func (*socketListener) Multiaddr() ma.Multiaddr { return socketSuffix }

func (l *socketListener) Accept() (manet.Conn, error) {
	select {
	case c := <-l.conns:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *socketListener) Close() error {
	l.close()
	return nil
}
