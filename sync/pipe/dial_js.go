package pipe

import (
	"context"
	"errors"
	"net"
	"sync"
	"syscall/js"
)

const (
	// portName is the global under which the worker keeps the MessagePort from servePipes in pipe.js.
	portName = "coopPipes"

	// sendWindow bounds the bytes that the page has not yet reported as sent. It must exceed
	// creditBytes in pipe.js.
	sendWindow = 256 << 10

	// maxUnreadBytes ends a pipe whose peer sends far more than is read. A browser has no way to
	// slow down a data channel. An honest peer stays within the windows of its streams.
	maxUnreadBytes = 32 << 20
)

var (
	errNoPage   = errors.New("the page has not given this worker a port for pipes")
	errNoAnswer = errors.New("the connection did not open")
)

// Dial opens a pipe to the listener at address, a host and a UDP port. ctx limits only the time
// until the pipe is open.
func Dial(ctx context.Context, credentials *Credentials, address string) (net.Conn, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	return dialThroughPage(ctx, map[string]any{
		"host": host, "port": port, "username": listenerName, "password": credentials.password,
		"fingerprint": fingerprint(credentials.certificate),
	})
}

// DialSocket is like [Dial] for the WebSocket at url.
func DialSocket(ctx context.Context, url string) (net.Conn, error) { return dialThroughPage(ctx, url) }

// dialThroughPage asks the page for a pipe. See pipe.js for the forms of target.
func dialThroughPage(ctx context.Context, target any) (net.Conn, error) {
	page := js.Global().Get(portName)
	if !page.Truthy() {
		return nil, errNoPage
	}
	ports := js.Global().Get("MessageChannel").New()
	c := newConn(context.Background(), &net.UDPAddr{}, &net.UDPAddr{}) // a browser reveals neither address
	channel := newPageChannel(c, ports.Get("port1"))
	page.Call("postMessage", target, []any{ports.Get("port2")})
	select {
	case <-channel.opened:
		go c.copyBothWays(channel)
		return c, nil
	case <-c.ctx.Done():
		return nil, errNoAnswer
	case <-ctx.Done():
		c.cancel()
		return nil, ctx.Err()
	}
}

// OnWake calls f, until ctx ends, whenever the app returns to the screen or the network changes. f
// must not block. Only one function can be registered at a time.
func OnWake(ctx context.Context, f func()) {
	page := js.Global().Get(portName)
	if !page.Truthy() {
		return
	}
	handler := js.FuncOf(func(js.Value, []js.Value) any { f(); return nil })
	page.Set("onmessage", handler)
	context.AfterFunc(ctx, func() {
		if page.Get("onmessage").Equal(handler.Value) {
			page.Set("onmessage", js.Null())
		}
		handler.Release()
	})
}

// pageChannel is a data channel or a WebSocket that the page holds for this worker. pipe.js
// describes the messages on its port.
type pageChannel struct {
	conn   *conn
	port   js.Value
	opened chan struct{}

	mu          sync.Mutex
	changed     sync.Cond // signals a change of the fields below
	unread      [][]byte  // received messages, oldest first
	unreadBytes int
	unsentBytes int
	ended       bool // whether either side has closed the channel
	wasOpen     bool
}

func newPageChannel(c *conn, port js.Value) *pageChannel {
	p := &pageChannel{conn: c, port: port, opened: make(chan struct{})}
	p.changed.L = &p.mu
	handler := js.FuncOf(func(_ js.Value, args []js.Value) any { p.handle(args[0].Get("data")); return nil })
	port.Set("onmessage", handler)
	context.AfterFunc(c.ctx, func() {
		port.Set("onmessage", js.Null())
		port.Call("postMessage", "close")
		port.Call("close")
		handler.Release()
		p.mu.Lock()
		defer p.mu.Unlock()
		p.ended = true
		p.changed.Broadcast()
	})
	return p
}

// handle processes a message from the page.
func (p *pageChannel) handle(message js.Value) {
	p.mu.Lock()
	defer p.mu.Unlock()
	defer p.changed.Broadcast()
	switch {
	case message.Type() == js.TypeNumber:
		p.unsentBytes -= message.Int()
	case message.Type() == js.TypeObject:
		size := message.Length()
		if p.unreadBytes += size; size > maxMessageLen || p.unreadBytes > maxUnreadBytes {
			p.ended = true
			p.conn.cancel()
		} else if !p.ended {
			data := make([]byte, size)
			js.CopyBytesToGo(data, message)
			p.unread = append(p.unread, data)
		}
	case message.String() == "open":
		p.wasOpen = true
		close(p.opened)
	default:
		p.ended = true
		if !p.wasOpen {
			p.conn.cancel() // otherwise the reader does so, after the last message
		}
	}
}

func (p *pageChannel) Read(message []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for len(p.unread) == 0 {
		if p.ended {
			return 0, net.ErrClosed
		}
		p.changed.Wait()
	}
	n := copy(message, p.unread[0])
	p.unread[0], p.unread = nil, p.unread[1:]
	p.unreadBytes -= n
	return n, nil
}

func (p *pageChannel) Write(message []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for p.unsentBytes >= sendWindow && !p.ended {
		p.changed.Wait()
	}
	if p.ended {
		return 0, net.ErrClosed
	}
	p.unsentBytes += len(message)
	data := js.Global().Get("Uint8Array").New(len(message))
	js.CopyBytesToJS(data, message)
	p.port.Call("postMessage", data, []any{data.Get("buffer")})
	return len(message), nil
}
