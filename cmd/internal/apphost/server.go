// Package apphost serves the files of the phone app on a local network that has no internet.
//
// Browsers install an app only from an HTTPS site that they trust. The package therefore creates a certificate
// authority that is valid for this one host, and serves a page over plain HTTP from which each phone installs it. The
// server has no access to a co-op's records or keys.
package apphost

import (
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"

	"coop/crdt/reason"
)

// Limits on what one caller can hold.
const (
	maxRequestTime  = 20 * time.Second
	maxResponseTime = 10 * time.Minute // the app is several megabytes, and the Wi-Fi may be slow
	maxHeaderBytes  = 16 << 10
)

// Server has the two sockets on which the app and its set-up page are served.
type Server struct {
	AppURL   string // the app's address
	SetupURL string // the address of the set-up page

	app, setup net.Listener
}

// Listen opens the sockets for a host from [ChooseHost]. A port of 0 selects a free one.
func Listen(host string, appPort, setupPort uint16) (s *Server, err error) {
	s = &Server{}
	if s.app, s.AppURL, err = listen("https", host, appPort); err != nil {
		return nil, err
	}
	if s.setup, s.SetupURL, err = listen("http", host, setupPort); err != nil {
		return nil, errors.Join(err, s.app.Close())
	}
	return s, nil
}

// listen opens a socket and returns its URL. For a name it listens on all interfaces, because a computer often resolves
// its own name to loopback.
func listen(scheme, host string, port uint16) (net.Listener, string, error) {
	ip := ""
	if net.ParseIP(host) != nil {
		ip = host
	}
	at := net.JoinHostPort(ip, strconv.Itoa(int(port)))
	l, err := net.Listen("tcp", at)
	if err != nil {
		return nil, "", reason.New("app/listen", at, err)
	}
	authority := net.JoinHostPort(host, strconv.Itoa(l.Addr().(*net.TCPAddr).Port))
	authority = strings.TrimSuffix(authority, map[string]string{"https": ":443", "http": ":80"}[scheme])
	return l, scheme + "://" + authority + "/", nil
}

// Close closes the sockets if they are still open.
func (s *Server) Close() error { return errors.Join(s.app.Close(), s.setup.Close()) }

// Serve serves the files in dir and the set-up page until ctx ends or a socket fails. It then closes the sockets.
func (s *Server) Serve(ctx context.Context, dir string, c *Certificates, setupPage http.Handler) error {
	app, setup := newHTTPServer(Files(dir)), newHTTPServer(setupPage)
	app.TLSConfig = &tls.Config{
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return c.at(time.Now()), nil },
	}
	ended := make(chan error, 2)
	go func() { ended <- app.ServeTLS(s.app, "", "") }()
	go func() { ended <- setup.Serve(s.setup) }()
	defer app.Close()
	defer setup.Close()
	select {
	case <-ctx.Done():
		return nil
	case err := <-ended:
		return err
	}
}

func newHTTPServer(h http.Handler) *http.Server {
	return &http.Server{
		Handler: h, ReadTimeout: maxRequestTime, WriteTimeout: maxResponseTime, MaxHeaderBytes: maxHeaderBytes,
		// Every phone that lacks the authority fails its handshake, which is not worth a message.
		ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelError),
	}
}
