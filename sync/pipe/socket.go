//go:build !js

package pipe

import (
	"context"
	"net"
	"net/http"

	"github.com/coder/websocket"
)

// socketClient follows no redirect, because the certificate must be that of the name that was dialled.
var socketClient = &http.Client{
	CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
}

// DialSocket opens a pipe over a WebSocket. ctx limits only the time until the pipe is open.
func DialSocket(ctx context.Context, url string) (net.Conn, error) {
	c, _, err := websocket.Dial(ctx, url, &websocket.DialOptions{HTTPClient: socketClient})
	if err != nil {
		return nil, err
	}
	return newSocketConn(c), nil
}

// AcceptSocket turns a request for a WebSocket into a pipe. If it fails, it has answered the request.
//
// Any origin may connect: the app can be hosted elsewhere, and the request carries no cookie or other authority.
func AcceptSocket(w http.ResponseWriter, r *http.Request) (net.Conn, error) {
	c, err := websocket.Accept(w, r, &websocket.AcceptOptions{InsecureSkipVerify: true})
	if err != nil {
		return nil, err
	}
	return newSocketConn(c), nil
}

// socketConn is the byte stream in a WebSocket's binary messages. It never holds a whole message in memory.
type socketConn struct {
	net.Conn
	socket *websocket.Conn
}

func newSocketConn(c *websocket.Conn) net.Conn {
	return &socketConn{websocket.NetConn(context.Background(), c, websocket.MessageBinary), c}
}

// Close skips the closing handshake, with which a silent peer could keep its connection for longer.
func (c *socketConn) Close() error {
	err := c.socket.CloseNow()
	_ = c.Conn.Close() // stops the timers of the deadlines
	return err
}
