package hosting

import (
	"maps"
	"net"
	"net/http"
	"net/netip"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

const (
	maxHeaderBytes  = 16 << 10
	maxBodyBytes    = 64 << 10
	maxResponseTime = 10 * time.Minute // the app is several megabytes, and a mobile network may be slow
)

// limits bound what callers can use. A source is an IPv4 address, or the IPv6 prefix of one household.
type limits struct {
	conns, connsPerSource int
	rate                  rate.Limit // of one source's new connections and requests together
	burst                 int
	requestTime           time.Duration // for a handshake, for reading a request, and between requests
}

// publicLimits let a general meeting of 300 share one router.
var publicLimits = limits{conns: 2048, connsPerSource: 400, rate: 50, burst: 2000, requestTime: 15 * time.Second}

// limitedListener closes connections that exceed the limits.
type limitedListener struct {
	net.Listener
	limits limits

	mu      sync.Mutex
	conns   int
	sources map[netip.Prefix]*source // at most twice limits.conns
}

type source struct {
	conns  int
	tokens *rate.Limiter
}

func newLimitedListener(l net.Listener, limits limits) *limitedListener {
	return &limitedListener{Listener: l, limits: limits, sources: map[netip.Prefix]*source{}}
}

func sourcePrefix(remote string) netip.Prefix {
	at, _ := netip.ParseAddrPort(remote)
	ip := at.Addr().Unmap()
	prefix, _ := ip.Prefix(min(ip.BitLen(), 56))
	return prefix
}

// sourceOf returns the entry for a remote address. The caller holds l.mu.
func (l *limitedListener) sourceOf(remote string) *source {
	prefix := sourcePrefix(remote)
	if l.sources[prefix] == nil {
		if len(l.sources) >= 2*l.limits.conns {
			maps.DeleteFunc(l.sources, func(_ netip.Prefix, s *source) bool { return s.conns == 0 })
		}
		l.sources[prefix] = &source{tokens: rate.NewLimiter(l.limits.rate, l.limits.burst)}
	}
	return l.sources[prefix]
}

// Accept implements [net.Listener].
func (l *limitedListener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if release, ok := l.admit(c.RemoteAddr().String()); ok {
			return &countedConn{c, release}, nil
		}
		c.Close()
	}
}

// admit counts a new connection until release is called, if the limits allow it.
func (l *limitedListener) admit(remote string) (release func(), ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.sourceOf(remote)
	if l.conns >= l.limits.conns || s.conns >= l.limits.connsPerSource || !s.tokens.Allow() {
		return nil, false
	}
	l.conns++
	s.conns++
	return sync.OnceFunc(func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.conns--
		s.conns--
	}), true
}

// limitRequests limits the rate and the size of the requests that reach next.
func (l *limitedListener) limitRequests(next http.Handler) http.Handler {
	next = http.MaxBytesHandler(next, maxBodyBytes)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		l.mu.Lock()
		allowed := l.sourceOf(r.RemoteAddr).tokens.Allow()
		l.mu.Unlock()
		switch {
		case !allowed:
			w.Header().Set("Retry-After", "10")
			refuse(w, http.StatusTooManyRequests)
		case r.ContentLength > maxBodyBytes:
			refuse(w, http.StatusRequestEntityTooLarge)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

func refuse(w http.ResponseWriter, status int) {
	w.Header().Set("Connection", "close")
	http.Error(w, http.StatusText(status), status)
}

type countedConn struct {
	net.Conn
	release func()
}

func (c *countedConn) Close() error {
	c.release()
	return c.Conn.Close()
}
