package hosting

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"encoding/json"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	"golang.org/x/crypto/acme"
	"golang.org/x/crypto/acme/autocert"

	"coop/crdt/reason"
	"coop/sync/fromhome/portmap"
	"coop/sync/fromhome/reach"
)

// Server is the HTTPS listener of an always-on node.
type Server struct {
	settings    Settings
	mux         *http.ServeMux
	http        *http.Server
	certificate certificateSource

	// These are set if the certificates come from an authority.
	cache   autocert.Cache
	manager atomic.Pointer[autocert.Manager]

	ownName string      // a random server name, by which the server recognizes its own call
	sawOwn  atomic.Bool // whether such a call has arrived

	sawOutside atomic.Bool // whether a call has come from the internet, so that the HTTPS port must be forwarded

	stopMapping func()
	mapped      chan struct{}                   // closed once the router has been asked, or at once if it is not to be
	mapping     atomic.Pointer[portmap.Mapping] // the router's latest answer
	running     sync.WaitGroup
}

// Listen starts the server for the data folder dir. It needs no working internet connection: it keeps asking the router
// in the background, and gets a certificate when one is first needed. The caller must call [Server.Close].
func Listen(dir string, settings Settings) (*Server, error) {
	return listen(dir, settings, publicLimits)
}

func listen(dir string, settings Settings, limits limits) (_ *Server, err error) {
	s := &Server{
		settings: settings, mux: http.NewServeMux(), mapped: make(chan struct{}),
		ownName: strings.ToLower(rand.Text()) + ".invalid",
	}
	if err = s.openCertificates(dir); err != nil {
		return nil, err
	}
	number := strconv.Itoa(settings.httpsPort())
	at := ":" + number
	if settings.IsLocal() {
		at = "127.0.0.1" + at
	}
	socket, err := net.Listen("tcp", at)
	if err != nil {
		return nil, reason.New("host/listen", number, err)
	}
	s.mux.HandleFunc("GET "+infoPath, s.serveInfo)
	limited := newLimitedListener(socket, limits)
	s.http = &http.Server{
		Handler: limited.limitRequests(s.mux), MaxHeaderBytes: maxHeaderBytes,
		ReadTimeout: limits.requestTime, IdleTimeout: limits.requestTime, WriteTimeout: maxResponseTime,
		ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelError), // strangers could fill the log
	}
	// HTTP/2 is off. WebSockets do not use it, and the limit on connections then also bounds requests in progress.
	config := &tls.Config{GetCertificate: s.getCertificate, NextProtos: []string{"http/1.1", acme.ALPNProto}}
	s.running.Go(func() { _ = s.http.Serve(tls.NewListener(limited, config)) })
	ctx, cancel := context.WithCancel(context.Background())
	s.stopMapping = cancel
	s.mapping.Store(&portmap.Mapping{})
	s.running.Go(func() { s.keepMapping(ctx) })
	return s, nil
}

// Handle serves the requests that match a pattern of [http.ServeMux], within the server's limits.
func (s *Server) Handle(pattern string, h http.Handler) { s.mux.Handle(pattern, h) }

// URL returns the server's address, which ends in a slash.
func (s *Server) URL() string { return "https://" + s.settings.Name + "/" }

// Close stops the server and gives the ports back to the router. A connection that a handler took over stays open.
func (s *Server) Close() {
	s.stopMapping()
	s.http.Close()
	s.running.Wait()
}

func (s *Server) getCertificate(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	if hello.ServerName == s.ownName {
		s.sawOwn.Store(true)
		return nil, nil // fails the handshake
	}
	if from, err := netip.ParseAddrPort(hello.Conn.RemoteAddr().String()); err == nil && reach.IsPublicIP(from.Addr()) {
		s.sawOutside.Store(true)
	}
	return s.certificate(hello)
}

func (s *Server) serveInfo(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(Info{Name: s.settings.Name, App: s.settings.App != ""})
}
