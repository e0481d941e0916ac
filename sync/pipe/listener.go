//go:build !js

package pipe

import (
	"context"
	"crypto/tls"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
	"github.com/pion/dtls/v3"
)

const (
	// maxChecked is the number of addresses whose last connectivity check is remembered.
	maxChecked = 4096

	// maxUnverified bounds the callers that have not yet returned a DTLS cookie, and whose address
	// may therefore be forged. As many again may be evicted and still closing.
	maxUnverified = 64

	// maxUnaccepted bounds the pipes that wait for [Listener.Accept].
	maxUnaccepted = 64

	// silenceTimeout ends a pipe whose caller has stopped sending connectivity checks. Browsers send
	// one about every 5 seconds or more often (RFC 7675).
	silenceTimeout = 20 * time.Second
)

// Listener accepts pipes on any number of UDP sockets. A packet without the password gets no answer
// and leaves no state.
//
// A pipe is accepted as soon as its caller has shown that it receives packets at its address, before
// the DTLS handshake is complete. From then on it is like an accepted TCP connection: the user must
// limit how many there are and how long they may stay unauthenticated.
type Listener struct {
	credentials *Credentials
	ctx         context.Context
	cancel      context.CancelFunc
	accepted    chan *conn
	calls       sync.WaitGroup // one goroutine for each caller
	reads       sync.WaitGroup // one goroutine for each socket

	mu         sync.Mutex
	sockets    []net.PacketConn
	checked    *simplelru.LRU[netip.AddrPort, string] // the username fragment that each address last sent
	byName     map[string]*caller
	byAddr     map[netip.AddrPort]*caller
	unverified []*caller // oldest first
	starting   int       // unverified callers, including those that are closing
}

// caller is the listener's end of a pipe.
type caller struct {
	*path
	name     string         // its ICE username fragment
	addr     netip.AddrPort // the source of its ClientHello, to which all packets are sent
	silence  *time.Timer
	verified bool // guarded by Listener.mu
}

// NewListener returns a listener with no sockets. The caller must close it.
func NewListener(credentials *Credentials) *Listener {
	l := &Listener{
		credentials: credentials, accepted: make(chan *conn, maxUnaccepted),
		byName: map[string]*caller{}, byAddr: map[netip.AddrPort]*caller{},
	}
	l.checked, _ = simplelru.NewLRU[netip.AddrPort, string](maxChecked, nil) // fails only for a size below one
	l.ctx, l.cancel = context.WithCancel(context.Background())
	return l
}

// Serve starts to answer callers on a UDP socket, which the listener closes when it is done.
func (l *Listener) Serve(socket net.PacketConn) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.ctx.Err() != nil {
		socket.Close()
		return
	}
	l.sockets = append(l.sockets, socket)
	l.reads.Go(func() {
		packet := make([]byte, maxPacketLen+1)
		for {
			n, from, err := socket.ReadFrom(packet)
			if err != nil {
				return
			}
			if udp, ok := from.(*net.UDPAddr); ok {
				l.handlePacket(socket, packet[:n], udp.AddrPort())
			}
		}
	})
}

// Accept returns the next pipe, or [net.ErrClosed] once the listener is closed. Both addresses of a
// pipe are of type [*net.UDPAddr].
func (l *Listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.accepted:
		return c, nil
	case <-l.ctx.Done():
		return nil, net.ErrClosed
	}
}

// Close closes all pipes, which tells their callers, and then the sockets.
func (l *Listener) Close() error {
	l.mu.Lock()
	l.cancel()
	sockets := l.sockets
	l.sockets = nil
	l.mu.Unlock()
	l.calls.Wait()
	for _, socket := range sockets {
		socket.Close()
	}
	l.reads.Wait()
	return nil
}

func (l *Listener) handlePacket(socket net.PacketConn, packet []byte, from netip.AddrPort) {
	if len(packet) > maxPacketLen {
		return
	}
	if isDTLS(packet) {
		if c := l.route(socket, packet, from); c != nil {
			c.deliver(packet)
		}
	} else if response, name := l.credentials.answerCheck(packet, from); response != nil {
		l.noteCheck(from, name)
		_, _ = socket.WriteTo(response, net.UDPAddrFromAddrPort(from)) // the caller repeats its check
	}
}

// noteCheck records a valid connectivity check.
func (l *Listener) noteCheck(from netip.AddrPort, name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.checked.Add(from, name)
	if c := l.byName[name]; c != nil {
		c.silence.Reset(silenceTimeout)
	}
}

// route returns the caller to which a DTLS packet belongs, or nil. A browser with several interfaces
// may send from any address that it has checked. A ClientHello from such an address starts a pipe.
func (l *Listener) route(socket net.PacketConn, packet []byte, from netip.AddrPort) *caller {
	l.mu.Lock()
	defer l.mu.Unlock()
	name, ok := l.checked.Peek(from)
	if !ok {
		return l.byAddr[from] // so that a flood of checks cannot cut off an existing pipe
	}
	if c := l.byName[name]; c != nil {
		return c
	}
	if !startsWith(packet, clientHello) || l.starting >= 2*maxUnverified || l.ctx.Err() != nil {
		return nil
	}
	return l.start(socket, from, name)
}

// start adds a caller. The caller of start holds l.mu.
func (l *Listener) start(socket net.PacketConn, from netip.AddrPort, name string) *caller {
	if old := l.byAddr[from]; old != nil {
		l.remove(old) // an address has one pipe, as it has one TCP connection
	}
	c := &caller{name: name, addr: from}
	c.path = newPath(newConn(l.ctx, socket.LocalAddr(), net.UDPAddrFromAddrPort(from)), socket)
	c.onServerHello = func() { l.verify(c) }
	c.silence = time.AfterFunc(silenceTimeout, c.cancel)
	l.byName[name], l.byAddr[from] = c, c
	l.starting++
	if l.unverified = append(l.unverified, c); len(l.unverified) > maxUnverified {
		l.remove(oldestOfBusiest(l.unverified))
	}
	l.calls.Go(func() {
		l.answer(c)
		l.mu.Lock()
		defer l.mu.Unlock()
		l.remove(c)
		if !c.verified {
			l.starting--
		}
	})
	return c
}

// oldestOfBusiest returns the first of the callers from the IP address that has the most.
func oldestOfBusiest(callers []*caller) *caller {
	share := map[netip.Addr]int{}
	for _, c := range callers {
		share[c.addr.Addr()]++
	}
	return slices.MaxFunc(callers, func(a, b *caller) int { return share[a.addr.Addr()] - share[b.addr.Addr()] })
}

// remove closes a caller's pipe and forgets it. The caller of remove holds l.mu.
func (l *Listener) remove(c *caller) {
	c.cancel()
	c.silence.Stop()
	if l.byName[c.name] == c {
		delete(l.byName, c.name)
		delete(l.byAddr, c.addr)
		l.unverified = slices.DeleteFunc(l.unverified, func(other *caller) bool { return other == c })
	}
}

// verify offers a pipe to [Listener.Accept]. DTLS sends a ServerHello only after the caller has
// returned its cookie.
func (l *Listener) verify(c *caller) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if c.verified || c.ctx.Err() != nil {
		return
	}
	c.verified = true
	l.starting--
	l.unverified = slices.DeleteFunc(l.unverified, func(other *caller) bool { return other == c })
	select {
	case l.accepted <- c.conn:
	default:
		l.remove(c)
	}
}

// answer runs the listener's end of a pipe until it ends. Why a caller failed is of no interest.
func (l *Listener) answer(c *caller) {
	secure, err := dtls.ServerWithOptions(c.path, c.remote,
		dtls.WithCertificates(tls.Certificate{
			Certificate: [][]byte{l.credentials.certificate}, PrivateKey: l.credentials.key,
		}),
		// Browsers negotiate SRTP even if there is no media.
		dtls.WithSRTPProtectionProfiles(dtls.SRTP_AEAD_AES_128_GCM, dtls.SRTP_AES128_CM_HMAC_SHA1_80),
		dtls.WithFlightInterval(retryInterval), dtls.WithLoggerFactory(silent))
	if err == nil {
		_ = c.run(secure, func() { c.open.Store(true) })
	}
}
