// Package push sends Web Push messages (RFC 8030), encrypted for one browser (RFC 8291). It knows nothing about co-ops.
//
// Whoever subscribes chooses the address that the sender posts to. A [Sender] therefore connects only to public
// addresses by HTTPS, uses no proxy, follows no redirect, and reads nothing but the status of the response.
package push

import (
	"context"
	"crypto/ecdh"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	webpush "github.com/SherClockHolmes/webpush-go"
)

const (
	// MaxPayloadLen is the limit of a message in bytes. All are padded to one length, which reveals nothing.
	MaxPayloadLen = 2700
	recordLen     = 2816 // the payload with its header and tag; well below the 4,096 that services must accept

	sendTimeout = 15 * time.Second
	authLen     = 16
)

// ErrGone means that a subscription has ended, and must not be used again.
var ErrGone = errors.New("the push subscription has ended")

var (
	errInvalid   = errors.New("the push subscription is malformed")
	errNotPublic = errors.New("the push service has no public address")
)

// Subscription is a push address from a browser's PushManager. The keys are in base64url.
type Subscription struct {
	Endpoint string
	Key      string // the browser's public key, "p256dh"
	Auth     string // its authentication secret
}

// Valid reports whether the keys and the address are well-formed. It does not resolve the address.
func (s Subscription) Valid() bool {
	key, badKey := base64.RawURLEncoding.DecodeString(strings.TrimRight(s.Key, "="))
	auth, badAuth := base64.RawURLEncoding.DecodeString(strings.TrimRight(s.Auth, "="))
	_, badPoint := ecdh.P256().NewPublicKey(key)
	return errors.Join(badKey, badAuth, badPoint) == nil && len(auth) == authLen && isEndpoint(s.Endpoint)
}

// A Sender posts messages to push services. It is safe for concurrent use.
type Sender struct {
	key     *ecdh.PrivateKey
	contact string
	client  *http.Client
}

// NewSender returns a sender whose key (RFC 8292) is derived from secret. Push services are given contact, an HTTPS
// address, as that of its operator.
func NewSender(secret [32]byte, contact string) *Sender {
	dialer := publicDialer{net.DefaultResolver.LookupNetIP, (&net.Dialer{Timeout: dialTimeout}).DialContext}
	return newSender(secret, contact, dialer, nil)
}

func newSender(secret [32]byte, contact string, dialer publicDialer, roots *x509.CertPool) *Sender {
	s := &Sender{contact: contact, client: &http.Client{
		Timeout:       sendTimeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Transport: &tokenReuser{RoundTripper: &http.Transport{
			DialContext: dialer.dialContext, TLSClientConfig: &tls.Config{RootCAs: roots}, ForceAttemptHTTP2: true,
			TLSHandshakeTimeout: sendTimeout, DisableKeepAlives: true, MaxResponseHeaderBytes: 16 << 10,
		}},
	}}
	for s.key == nil { // one hash in 2³² is not a valid key
		secret = sha256.Sum256(append([]byte("coop/push-key"), secret[:]...))
		s.key, _ = ecdh.P256().NewPrivateKey(secret[:])
	}
	return s
}

// PublicKey returns the applicationServerKey with which browsers must subscribe, in base64url.
func (s *Sender) PublicKey() string {
	return base64.RawURLEncoding.EncodeToString(s.key.PublicKey().Bytes())
}

// Send hands a message to the push service, which drops it if the browser stays offline for longer than lifetime.
func (s *Sender) Send(ctx context.Context, to Subscription, payload []byte, lifetime time.Duration) error {
	return s.send(ctx, to, payload, lifetime, webpush.UrgencyNormal)
}

// SendUrgent is like [Sender.Send], and asks the service to wake a phone that is saving power.
func (s *Sender) SendUrgent(ctx context.Context, to Subscription, payload []byte, lifetime time.Duration) error {
	return s.send(ctx, to, payload, lifetime, webpush.UrgencyHigh)
}

func (s *Sender) send(
	ctx context.Context, to Subscription, payload []byte, lifetime time.Duration, urgency webpush.Urgency,
) error {
	if !to.Valid() {
		return errInvalid
	}
	response, err := webpush.SendNotificationWithContext(ctx, slices.Clip(payload), // it appends the padding
		&webpush.Subscription{Endpoint: to.Endpoint, Keys: webpush.Keys{Auth: to.Auth, P256dh: to.Key}},
		&webpush.Options{
			HTTPClient: s.client, RecordSize: recordLen, Subscriber: s.contact, TTL: int(lifetime.Seconds()),
			VAPIDPublicKey: s.PublicKey(), VAPIDPrivateKey: base64.RawURLEncoding.EncodeToString(s.key.Bytes()),
			Urgency: urgency,
		})
	if failed, ok := errors.AsType[*url.Error](err); ok {
		err = failed.Err // the endpoint is a secret, and errors get logged
	}
	if err != nil {
		return err
	}
	response.Body.Close()
	switch status := response.StatusCode; {
	case status == http.StatusNotFound || status == http.StatusGone:
		return ErrGone
	case status/100 != 2:
		return fmt.Errorf("the push service answered with status %d", status)
	}
	return nil
}
