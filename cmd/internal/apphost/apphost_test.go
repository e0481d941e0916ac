package apphost

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func trusting(authority *x509.Certificate) *x509.CertPool {
	roots := x509.NewCertPool()
	roots.AddCert(authority)
	return roots
}

// TestAuthorityRefusesOtherNames signs with the authority's key, as a dishonest operator could.
func TestAuthorityRefusesOtherNames(t *testing.T) {
	key, from := must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader)), time.Now().Add(-time.Hour)
	hosts := []string{"192.168.1.10", "fd00::10", "shop.lan"}
	for _, own := range hosts {
		a := must(newAuthority(own, from))
		for _, name := range append(hosts, "192.168.1.1", "fd00::1", "bank.example", "workshop.lan", "localhost") {
			c := must(a.issue(name, &key.PublicKey, from))
			_, err := c.Verify(x509.VerifyOptions{Roots: trusting(a.certificate), DNSName: name})
			var invalid x509.CertificateInvalidError
			refused := errors.As(err, &invalid) && invalid.Reason == x509.CANotAuthorizedForThisName
			if name == own && err != nil || name != own && !refused {
				t.Errorf("the authority for %s signs for %s: got %v", own, name, err)
			}
		}
	}
}

func TestCertificatesLastTenYears(t *testing.T) {
	path, start := filepath.Join(t.TempDir(), "new", "certificates.pem"), time.Now()
	first := must(LoadCertificates(path, "shop.lan", start))
	for now := start; now.Before(start.AddDate(10, 0, 0)); now = now.Add(61 * day) {
		c := must(LoadCertificates(path, "shop.lan", now))
		for _, clock := range []time.Time{now.Add(-6 * day), now.Add(6 * day)} { // the phone's
			options := x509.VerifyOptions{Roots: trusting(first.Authority), DNSName: "shop.lan", CurrentTime: clock}
			if _, err := c.at(now).Leaf.Verify(options); err != nil {
				t.Fatalf("at %v: %v", now, err)
			}
		}
	}
	file := string(must(os.ReadFile(path)))
	stored := first.key.(*ecdsa.PrivateKey)
	if strings.Count(file, "BEGIN PRIVATE KEY") != 1 || stored.PublicKey.Equal(first.Authority.PublicKey) {
		t.Error("the authority's key is stored")
	}
	refuses := func(host string, now time.Time, code string) {
		t.Helper()
		if _, err := LoadCertificates(path, host, now); !reason.Is(err, code) {
			t.Errorf("got %v, want %s", err, code)
		}
	}
	refuses("other.lan", start, "app/certificates-other-host")
	refuses("shop.lan", start.AddDate(11, 0, 0), "app/certificates-expired")
	for _, damaged := range []string{"", file[:len(file)/2], file[strings.Index(file, "-----BEGIN PRIVATE"):]} {
		must(0, os.WriteFile(path, []byte(damaged), 0o600))
		refuses("shop.lan", start, "app/certificates-damaged")
		if string(must(os.ReadFile(path))) != damaged {
			t.Error("a damaged file was replaced")
		}
	}
}

func TestHostIsTheOnlyPrivateAddress(t *testing.T) {
	for typed, want := range map[string]string{
		"10.0.0.5": "10.0.0.5", "::ffff:10.0.0.5": "10.0.0.5", "Shop.LAN": "shop.lan", "a.home.arpa": "a.home.arpa",
		"lan": "", "com": "", "bank.example": "", "203.0.113.1": "", "0.0.0.0": "", "10.0.0.5:8443": "", "*.lan": "",
	} {
		if got, err := ChooseHost(typed); got != want || reason.Is(err, "app/host") != (want == "") {
			t.Errorf("%q: got %q, %v; want %q", typed, got, err, want)
		}
	}
	var addrs []net.Addr
	for _, step := range []struct{ add, host, code string }{
		{"127.0.0.1", "", "app/no-network"}, {"192.168.1.10", "192.168.1.10", ""}, {"fd00::1", "192.168.1.10", ""},
		{"172.17.0.1", "", "app/several-networks"},
	} {
		addrs = append(addrs, ipRange(netip.MustParseAddr(step.add), 8))
		if got, err := onlyPrivate(addrs); got != step.host || err != nil && !reason.Is(err, step.code) {
			t.Errorf("%v: got %q, %v", addrs, got, err)
		}
	}
}

func TestAppIsServedOnlyOverTLS(t *testing.T) {
	outside := t.TempDir()
	dir := filepath.Join(outside, "phone")
	must(0, os.Mkdir(dir, 0o700))
	if err := CheckFiles(dir); !reason.Is(err, "app/no-files") {
		t.Errorf("an empty folder: got %v", err)
	}
	for _, name := range []string{
		"index.html", "service-worker.js", "SHA256SUMS", "coop.wasm.br", ".hidden.txt", "key.pem", "../secret.txt",
	} {
		must(0, os.WriteFile(filepath.Join(dir, name), []byte(name), 0o600))
	}
	_ = os.Symlink("../secret.txt", filepath.Join(dir, "link.txt")) // not every system has links
	must(0, CheckFiles(dir))

	c := must(LoadCertificates(filepath.Join(outside, "c.pem"), "127.0.0.1", time.Now()))
	s := must(Listen("127.0.0.1", 0, 0))
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() { ended <- s.Serve(ctx, dir, c, http.NotFoundHandler()) }()
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: trusting(c.Authority)}}
	defer transport.CloseIdleConnections()
	get := func(url string) (string, *http.Response) {
		request := must(http.NewRequest(http.MethodGet, url, nil))
		request.Header.Set("Accept-Encoding", "gzip, br")
		response := must(transport.RoundTrip(request))
		defer response.Body.Close()
		return string(must(io.ReadAll(response.Body))), response
	}
	for path, want := range map[string][3]string{
		"":                  {"index.html", "text/html; charset=utf-8", ""},
		"service-worker.js": {"service-worker.js", "text/javascript; charset=utf-8", ""},
		"coop.wasm.br":      {"coop.wasm.br", "application/octet-stream", "br"},
	} {
		body, r := get(s.AppURL + path)
		if got := [3]string{body, r.Header.Get("Content-Type"), r.Header.Get("Content-Encoding")}; got != want {
			t.Errorf("/%s: got %q, want %q", path, got, want)
		}
	}
	for _, path := range []string{".hidden.txt", "key.pem", "link.txt", "..%2Fsecret.txt", "missing.js", "a/b.js"} {
		if _, r := get(s.AppURL + path); r.StatusCode != http.StatusNotFound {
			t.Errorf("/%s: got %s", path, r.Status)
		}
	}
	if _, r := get(s.SetupURL + "index.html"); r.StatusCode != http.StatusNotFound {
		t.Errorf("the app is served without TLS: %s", r.Status)
	}
	if _, err := Listen("127.0.0.1", 0, uint16(s.app.Addr().(*net.TCPAddr).Port)); !reason.Is(err, "app/listen") {
		t.Errorf("a port in use: got %v", err)
	}
	stop()
	must(0, <-ended)
}
