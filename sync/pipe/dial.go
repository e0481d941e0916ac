//go:build !js

package pipe

import (
	"context"
	"crypto/rand"
	"crypto/x509"
	"errors"
	"net"
	"time"

	"github.com/pion/dtls/v3"
	"github.com/pion/stun/v3"
)

// checkInterval is the time between the connectivity checks that keep a pipe open.
const checkInterval = 3 * time.Second

var errWrongCertificate = errors.New("the listener has the certificate of another co-op")

// Dial opens a pipe to the listener at address, a host and a UDP port, in the way that a browser
// does. ctx limits only the time until the pipe is open.
func Dial(ctx context.Context, credentials *Credentials, address string) (net.Conn, error) {
	remote, err := net.ResolveUDPAddr("udp", address)
	if err != nil {
		return nil, err
	}
	route, err := net.DialUDP("udp", nil, remote) // sends nothing, but selects the source address
	if err != nil {
		return nil, err
	}
	local := *route.LocalAddr().(*net.UDPAddr)
	route.Close()
	local.Port = 0
	socket, err := net.ListenUDP("udp", &local)
	if err != nil {
		return nil, err
	}
	return dialFrom(ctx, credentials, socket, remote)
}

// dialFrom is like [Dial] on a given socket, which it closes when the pipe ends.
func dialFrom(ctx context.Context, credentials *Credentials, socket net.PacketConn, remote net.Addr) (net.Conn, error) {
	p := newPath(newConn(context.Background(), socket.LocalAddr(), remote), socket)
	answered, result := make(chan struct{}, 1), make(chan error, 2)
	go credentials.receive(p, answered)
	go credentials.keepChecking(p)
	go func() {
		defer socket.Close()
		defer p.cancel()
		select {
		case <-answered:
			result <- credentials.call(p, func() { p.open.Store(true); result <- nil })
		case <-p.ctx.Done():
			result <- net.ErrClosed
		}
	}()
	var err error
	select {
	case err = <-result:
	case <-ctx.Done():
		err = ctx.Err()
	}
	if err != nil {
		p.cancel()
		return nil, err
	}
	return p.conn, nil
}

// receive reads a caller's socket until it is closed, and signals each answer to a check.
func (c *Credentials) receive(p *path, answered chan<- struct{}) {
	defer p.cancel()
	packet := make([]byte, maxPacketLen)
	for {
		n, _, err := p.socket.ReadFrom(packet)
		if err != nil {
			return
		}
		if isDTLS(packet[:n]) {
			p.deliver(packet[:n])
		} else if c.decodeSTUN(packet[:n], stun.BindingSuccess) != nil {
			select {
			case answered <- struct{}{}:
			default:
			}
		}
	}
}

// keepChecking sends connectivity checks until the pipe ends.
func (c *Credentials) keepChecking(p *path) {
	name := rand.Text()
	for {
		_, _ = p.WriteTo(c.newCheck(name), p.remote)
		pause := retryInterval
		if p.open.Load() {
			pause = checkInterval
		}
		select {
		case <-time.After(pause):
		case <-p.ctx.Done():
			return
		}
	}
}

// call runs the caller's end of a pipe until it ends. See [conn.run].
func (c *Credentials) call(p *path, opened func()) error {
	secure, err := c.newClient(p)
	if err != nil {
		return err
	}
	return p.run(secure, opened)
}

// newClient returns a DTLS client that accepts the co-op's certificate and no other.
func (c *Credentials) newClient(p *path) (*dtls.Conn, error) {
	pinned := func(chain [][]byte, _ [][]*x509.Certificate) error {
		if len(chain) == 0 || fingerprint(chain[0]) != fingerprint(c.certificate) {
			return errWrongCertificate
		}
		return nil
	}
	return dtls.ClientWithOptions(p, p.remote, dtls.WithInsecureSkipVerify(true),
		dtls.WithVerifyPeerCertificate(pinned), dtls.WithFlightInterval(retryInterval), dtls.WithLoggerFactory(silent))
}
