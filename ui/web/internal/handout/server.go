package handout

import (
	"net"
	"net/http"
	"net/netip"
	"slices"
	"sync"
	"time"

	"coop/crdt/reason"
)

const (
	preferredPort = "4748"
	maxDownloads  = 4 // at once; further ones wait
)

// LocalAddrs returns this computer's IPv4 addresses on local networks. Tests replace it to stay on loopback.
var LocalAddrs = func() (all []netip.Addr) {
	interfaces, _ := net.Interfaces() // the caller reports that there is no address
	for _, i := range interfaces {
		if i.Flags&net.FlagRunning == 0 || i.Flags&net.FlagPointToPoint != 0 { // unplugged, or a tunnel
			continue
		}
		addrs, _ := i.Addrs()
		for _, a := range addrs {
			if p, err := netip.ParsePrefix(a.String()); err == nil && p.Addr().Is4() && isLocal(p.Addr()) {
				all = append(all, p.Addr())
			}
		}
	}
	return all
}

func isLocal(a netip.Addr) bool { return a.IsPrivate() || a.IsLinkLocalUnicast() }

// Handler serves each program under its name, and leaves other paths to page. It answers only the local network.
func (all Programs) Handler(page http.Handler) http.Handler {
	slots := make(chan struct{}, maxDownloads)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		from, _ := netip.ParseAddrPort(r.RemoteAddr) // the zero address is not local
		if !isLocal(from.Addr()) && !from.Addr().IsLoopback() {
			http.NotFound(w, r)
			return
		}
		i := slices.IndexFunc(all, func(p Program) bool { return r.URL.Path == "/"+p.Name })
		if i < 0 || r.Method != http.MethodGet {
			page.ServeHTTP(w, r)
			return
		}
		select {
		case slots <- struct{}{}:
			defer func() { <-slots }()
		case <-r.Context().Done():
			return
		}
		w.Header().Set("Content-Type", "application/octet-stream")
		if all[i].write(w) != nil {
			panic(http.ErrAbortHandler) // otherwise the browser would keep a partial file
		}
	})
}

// A Server listens on the local network for a limited time. The zero value is off. It is safe for concurrent use.
type Server struct {
	mu     sync.Mutex
	server *http.Server // nil while it is off; guarded by mu
	status Status       // guarded by mu
}

// Status says where a [Server] can be reached. It is zero while the server is off.
type Status struct {
	URLs  []string
	Until time.Time
}

// Start serves h until lifetime has passed. It does nothing if the server is on.
func (s *Server) Start(h http.Handler, lifetime time.Duration) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.server != nil {
		return nil
	}
	server := &http.Server{Handler: h, ReadTimeout: 10 * time.Second, MaxHeaderBytes: 16 << 10}
	for _, addr := range LocalAddrs() {
		for _, port := range []string{preferredPort, "0"} {
			if l, err := net.Listen("tcp", net.JoinHostPort(addr.String(), port)); err == nil {
				s.status.URLs = append(s.status.URLs, "http://"+l.Addr().String())
				go server.Serve(l)
				break
			}
		}
	}
	if len(s.status.URLs) == 0 {
		return reason.New("app/no-network")
	}
	s.server, s.status.Until = server, time.Now().Add(lifetime).Round(0)
	go func() { // a timer would stand still while a laptop sleeps
		for len(s.Status().URLs) > 0 {
			time.Sleep(min(lifetime, time.Second))
		}
	}()
	return nil
}

// Status returns the server's status, after stopping it if its time is over.
func (s *Server) Status() Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	if time.Now().After(s.status.Until) {
		s.stopLocked()
	}
	return s.status
}

// Stop closes the server and its connections.
func (s *Server) Stop() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stopLocked()
}

func (s *Server) stopLocked() {
	if s.server != nil {
		s.server.Close()
	}
	s.server, s.status = nil, Status{}
}
