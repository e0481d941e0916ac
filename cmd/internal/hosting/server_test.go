package hosting

import (
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/internal/lab/internet"
	"coop/sync/fromhome/portmap"
)

func wantCode(t *testing.T, err error, code string) {
	t.Helper()
	if code == "" && err != nil || code != "" && !reason.Is(err, code) {
		t.Errorf("got %v, want %q", err, code)
	}
}

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// newCertificate writes a certificate file, and returns a client that trusts it.
func newCertificate(t *testing.T, path, host string) *http.Client {
	certificate, key := internet.SelfSigned(t, host)
	write(t, path, certificate+key)
	client, roots := NewClient(), x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(certificate))
	client.Transport.(*http.Transport).TLSClientConfig = &tls.Config{RootCAs: roots}
	return client
}

func serveLocally(t *testing.T, l limits) (*Server, *http.Client) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "own.pem")
	client := newCertificate(t, path, "localhost")
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	free.Close()
	s, err := listen("", Settings{Name: fmt.Sprint("localhost:", free.Addr().(*net.TCPAddr).Port), Certificate: path}, l)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s, client
}

func TestOwnCertificateIsReloadedIfValid(t *testing.T) {
	s, client := serveLocally(t, publicLimits)
	probe := func(c *http.Client, want string) {
		t.Helper()
		_, err := Probe(t.Context(), c, s.settings.Name)
		wantCode(t, err, want)
	}
	probe(client, "")
	_, err := Listen("", s.settings)
	wantCode(t, err, "host/listen")
	renewed := newCertificate(t, s.settings.Certificate, "localhost")
	probe(renewed, "")
	probe(client, "host/untrusted")
	newCertificate(t, s.settings.Certificate, "other.test")
	probe(renewed, "")
	_, err = Listen("", s.settings)
	wantCode(t, err, "host/certificate-file")
}

func TestRequestsAreLimited(t *testing.T) {
	s, client := serveLocally(t, limits{conns: 9, connsPerSource: 9, burst: 8, requestTime: time.Minute})
	s.Handle("/", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, err := io.ReadAll(r.Body); err != nil {
			w.WriteHeader(http.StatusBadRequest)
		}
	}))
	long := strings.Repeat("x", maxBodyBytes+1)
	for _, c := range []struct {
		path string
		body io.Reader
		want int
	}{
		{"", strings.NewReader(long[1:]), http.StatusOK},
		{"", strings.NewReader(long), http.StatusRequestEntityTooLarge},
		{"", io.MultiReader(strings.NewReader(long)), http.StatusBadRequest}, // of unknown length
		{long[:2*maxHeaderBytes], nil, http.StatusRequestHeaderFieldsTooLarge},
		{"", nil, http.StatusTooManyRequests}, // its connection takes the last token
	} {
		request, _ := http.NewRequest(http.MethodPost, s.URL()+c.path, c.body)
		request.Header.Set("Expect", "100-continue")
		client.Transport.(*http.Transport).ExpectContinueTimeout = time.Minute
		response, err := client.Do(request)
		if err != nil {
			t.Fatal(c.want, err)
		}
		if response.Body.Close(); response.StatusCode != c.want {
			t.Errorf("got %s, want %d", response.Status, c.want)
		}
	}
	_, err := Probe(t.Context(), client, s.settings.Name)
	wantCode(t, err, "host/unreachable")
}

func TestSilentCallerIsDropped(t *testing.T) {
	s, _ := serveLocally(t, limits{conns: 1, connsPerSource: 1, burst: 1, requestTime: 50 * time.Millisecond})
	c, err := net.Dial("tcp", s.settings.Name)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	_ = c.SetDeadline(time.Now().Add(20 * time.Second))
	if _, err := io.ReadAll(c); err != nil {
		t.Error(err)
	}
}

func TestConnectionsAreLimitedPerSource(t *testing.T) {
	l := newLimitedListener(nil, limits{conns: 3, connsPerSource: 2, burst: 9})
	admit := func(remote string, want bool) func() {
		t.Helper()
		release, ok := l.admit(remote)
		if ok != want {
			t.Fatalf("%s admitted: %v", remote, ok)
		}
		return release
	}
	admit("[2001:db8:0:1::1]:1", true)
	admit("[2001:db8:0:2::1]:1", true)
	for i := range 100 {
		admit("[2001:db8:0:3::1]:1", false) // the same household
		release := admit(fmt.Sprintf("192.0.2.%d:1", i), true)
		admit("198.51.100.1:1", false)
		release()
		release()
	}
	if len(l.sources) > 6 {
		t.Errorf("%d sources are remembered", len(l.sources))
	}
}

func TestInvalidSettingsAreRefused(t *testing.T) {
	dir := t.TempDir()
	if s, err := Load(dir); s != (Settings{}) || err != nil {
		t.Errorf("an ordinary folder: %v, %v", s, err)
	}
	write(t, filepath.Join(dir, settingsFile), "{")
	_, err := Load(dir)
	wantCode(t, err, "host/settings")
	wantCode(t, Settings{Name: "coop.test", Port: 443}.Check(), "host/same-port")
	wantCode(t, Settings{Name: "coop.test:8443"}.Check(), "host/needs-certificate")
}

func TestCarrierGradeNATIsReported(t *testing.T) {
	s, _ := serveLocally(t, publicLimits)
	s.mapping.Store(&portmap.Mapping{Outside: netip.MustParseAddr("100.64.3.4")})
	wantCode(t, s.CheckRouter(), "host/shared-address")
}

func TestPortThatWasForwardedByHandIsNotReported(t *testing.T) {
	s, _ := serveLocally(t, publicLimits)
	s.mapping.Store(&portmap.Mapping{Refused: s.settings.ports()})
	wantCode(t, s.CheckRouter(), "host/forward")
	s.sawOutside.Store(true)
	if why := s.CheckRouter(); why != nil {
		t.Error(why)
	}
}

func TestRenewalIsOverdueWellBeforeTheEnd(t *testing.T) {
	const day = 24 * time.Hour
	end := time.Date(2027, 4, 1, 0, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		lifetime, left time.Duration
		want           time.Time
	}{
		{90 * day, 29 * day, time.Time{}}, {90 * day, 20 * day, end}, {90 * day, -2 * day, end},
		{6 * day, 2 * day, time.Time{}}, {6 * day, day, end},
	} {
		s := &Server{certificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
			return &tls.Certificate{Leaf: &x509.Certificate{NotBefore: end.Add(-c.lifetime), NotAfter: end}}, nil
		}}
		if got, err := s.Overdue(t.Context(), end.Add(-c.left)); !got.Equal(c.want) || err != nil {
			t.Errorf("with %v of %v left: got %v, %v", c.left, c.lifetime, got, err)
		}
	}
}

func TestRateLimitIsReportedAtOnce(t *testing.T) {
	authority := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Retry-After", "3600")
		http.Error(w, `{"detail": "too many failed authorizations"}`, http.StatusTooManyRequests)
	}))
	defer authority.Close()
	s := &Server{settings: Settings{Name: "coop.test", ACME: authority.URL}}
	if err := s.openCertificates(t.TempDir()); err != nil {
		t.Fatal(err)
	}
	_, err := s.Overdue(t.Context(), time.Now())
	wantCode(t, err, "host/rate-limited")
}

func TestChangedAppIsDetected(t *testing.T) {
	dir := t.TempDir()
	site := httptest.NewTLSServer(http.FileServer(http.Dir(dir)))
	defer site.Close()
	compare := func() error { return CompareApp(t.Context(), site.Client(), site.URL+"/", dir) }
	wantCode(t, compare(), "host/no-copy")
	sums := ""
	for _, name := range []string{"index.html", "shell.js"} {
		write(t, filepath.Join(dir, name), name)
		sums += fmt.Sprintf("%x  %s\n", sha256.Sum256([]byte(name)), name)
	}
	write(t, filepath.Join(dir, "SHA256SUMS"), sums)
	wantCode(t, compare(), "")
	write(t, filepath.Join(dir, "shell.js"), "changed")
	wantCode(t, compare(), AppDiffers)
	empty := httptest.NewTLSServer(http.NotFoundHandler())
	defer empty.Close()
	wantCode(t, CompareApp(t.Context(), empty.Client(), empty.URL+"/", dir), "host/no-app")
	_, err := Probe(t.Context(), site.Client(), site.Listener.Addr().String())
	wantCode(t, err, "host/not-coop")
}
