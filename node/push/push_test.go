package push

import (
	"bytes"
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"io"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

var b64 = base64.RawURLEncoding

// service is a push service on loopback with one subscribed browser. Its sender resolves names from a list, and
// connects to the service whichever address it asks for.
type service struct {
	sender   *Sender
	to       Subscription
	browser  *ecdh.PrivateKey
	resolved []netip.Addr
	dialled  []string
	posts    chan post
}

type post struct {
	header http.Header
	body   []byte
}

func newService(t *testing.T, status int, resolved ...string) *service {
	s := &service{browser: must(ecdh.P256().GenerateKey(rand.Reader)), posts: make(chan post, 20)}
	for _, ip := range resolved {
		s.resolved = append(s.resolved, netip.MustParseAddr(ip))
	}
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.posts <- post{r.Header, must(io.ReadAll(r.Body))}
		w.Header().Set("Location", "/elsewhere")
		w.WriteHeader(status)
	}))
	t.Cleanup(server.Close)
	roots := x509.NewCertPool()
	roots.AddCert(server.Certificate())
	s.sender = newSender([32]byte{1}, "https://coop.example.org", publicDialer{
		func(context.Context, string, string) ([]netip.Addr, error) { return s.resolved, nil },
		func(_ context.Context, _, address string) (net.Conn, error) {
			s.dialled = append(s.dialled, address)
			return net.Dial("tcp", server.Listener.Addr().String())
		},
	}, roots)
	s.to = Subscription{"https://example.com/secret", b64.EncodeToString(s.browser.PublicKey().Bytes()),
		b64.EncodeToString([]byte("sixteen bytes..."))}
	return s
}

// decrypt does what a browser does (RFC 8291, section 3.4).
func (s *service) decrypt(body []byte) []byte {
	salt, senderKey, sealed := body[:16], body[21:86], body[86:]
	shared := must(s.browser.ECDH(must(ecdh.P256().NewPublicKey(senderKey))))
	info := "WebPush: info\x00" + string(s.browser.PublicKey().Bytes()) + string(senderKey)
	secret := must(hkdf.Key(sha256.New, shared, must(b64.DecodeString(s.to.Auth)), info, 32))
	key := must(hkdf.Key(sha256.New, secret, salt, "Content-Encoding: aes128gcm\x00", 16))
	nonce := must(hkdf.Key(sha256.New, secret, salt, "Content-Encoding: nonce\x00", 12))
	padded := must(must(cipher.NewGCM(must(aes.NewCipher(key)))).Open(nil, nonce, sealed, nil))
	return padded[:bytes.LastIndexByte(padded, 2)]
}

func TestBrowserReadsMessage(t *testing.T) {
	s := newService(t, http.StatusCreated, "11.0.0.1")
	for _, text := range []string{"The order closes tonight", strings.Repeat("x", MaxPayloadLen)} {
		if err := s.sender.Send(t.Context(), s.to, []byte(text), time.Hour); err != nil {
			t.Fatal(err)
		}
		p := <-s.posts
		if got := s.decrypt(p.body); string(got) != text || len(p.body) != recordLen || p.header.Get("TTL") != "3600" {
			t.Errorf("got %q in %d bytes with %v", got, len(p.body), p.header)
		}
		token, key, _ := strings.Cut(strings.TrimPrefix(p.header.Get("Authorization"), "vapid t="), ", k=")
		parts := strings.Split(token, ".")
		hash, sig := sha256.Sum256([]byte(parts[0]+"."+parts[1])), must(b64.DecodeString(parts[2]))
		public := must(ecdsa.ParseUncompressedPublicKey(elliptic.P256(), must(b64.DecodeString(key))))
		if key != NewSender([32]byte{1}, "").PublicKey() || key == NewSender([32]byte{2}, "").PublicKey() ||
			!ecdsa.Verify(public, hash[:], new(big.Int).SetBytes(sig[:32]), new(big.Int).SetBytes(sig[32:])) {
			t.Error("the message is not signed with the key of the secret")
		}
	}
}

func TestTokenIsReusedAndUrgencyIsStated(t *testing.T) {
	s := newService(t, http.StatusCreated, "11.0.0.1")
	ctx := t.Context()
	if err := errors.Join(s.sender.Send(ctx, s.to, nil, time.Hour), s.sender.SendUrgent(ctx, s.to, nil, time.Hour)); err != nil {
		t.Fatal(err)
	}
	first, second := (<-s.posts).header, (<-s.posts).header
	if first.Get("Authorization") != second.Get("Authorization") || first.Get("Urgency") != "normal" ||
		second.Get("Urgency") != "high" {
		t.Errorf("got %v and %v", first, second)
	}
}

func TestFailuresAreClassifiedWithoutRetry(t *testing.T) {
	for status, gone := range map[int]bool{404: true, 410: true, 307: false, 429: false, 500: false} {
		s := newService(t, status, "11.0.0.1")
		err := s.sender.Send(t.Context(), s.to, nil, time.Hour)
		if err == nil || errors.Is(err, ErrGone) != gone || len(s.posts) != 1 {
			t.Errorf("status %d: %v after %d requests", status, err, len(s.posts))
		}
	}
}

func TestDialsOnlyPublicAddresses(t *testing.T) {
	s := newService(t, http.StatusCreated, "127.0.0.1", "10.0.0.1")
	err := s.sender.Send(t.Context(), s.to, nil, time.Hour)
	if !errors.Is(err, errNotPublic) || s.dialled != nil || strings.Contains(err.Error(), "secret") {
		t.Errorf("dialled %v: %v", s.dialled, err)
	}
	s = newService(t, http.StatusCreated, "10.0.0.1", "11.0.0.1")
	if err := s.sender.Send(t.Context(), s.to, nil, time.Hour); err != nil || !slices.Equal(s.dialled, []string{"11.0.0.1:443"}) {
		t.Errorf("dialled %v: %v", s.dialled, err)
	}
	s.to.Endpoint = "http://example.com/"
	if err := s.sender.Send(t.Context(), s.to, nil, time.Hour); !errors.Is(err, errInvalid) {
		t.Errorf("without HTTPS: %v", err)
	}
}

func TestIsPublicExcludesReservedRanges(t *testing.T) {
	for want, list := range map[bool]string{
		true: "11.0.0.1 100.128.0.1 172.32.0.1 ::ffff:11.0.0.1 2a00::1",
		false: "0.0.0.0 0.1.2.3 10.0.0.1 100.64.0.1 127.0.0.2 169.254.1.1 172.16.0.1 192.168.1.1 198.18.0.1 224.0.0.1 " +
			"255.255.255.255 :: ::1 ::ffff:10.0.0.1 ::10.0.0.1 64:ff9b::a00:1 2001::1 2002:a00:1:: fd00::1 fe80::1 " +
			"fec0::1 ff02::1 2a00::1%eth0",
	} {
		for ip := range strings.FieldsSeq(list) {
			if isPublic(netip.MustParseAddr(ip)) != want {
				t.Errorf("%s: want %v", ip, want)
			}
		}
	}
}

func TestMalformedSubscriptionsAreInvalid(t *testing.T) {
	good := newService(t, http.StatusCreated).to
	bad := []Subscription{{good.Endpoint, good.Auth, good.Auth}, {good.Endpoint, good.Key, "short"}}
	for _, endpoint := range []string{
		"", "http://example.com/", "https://example.com:8443/", "https://bo@example.com/", "https://11.0.0.1/",
		"https://[::ffff:10.0.0.1]/", "https://localhost./", "https:example.com", "https://example.com/\n",
	} {
		bad = append(bad, Subscription{endpoint, good.Key, good.Auth})
	}
	if i := slices.IndexFunc(bad, Subscription.Valid); i >= 0 || !good.Valid() {
		t.Errorf("bad subscription %d is valid, or the good one is not", i)
	}
}
