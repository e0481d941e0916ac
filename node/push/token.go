package push

import (
	"net/http"
	"sync"
	"time"
)

const (
	// tokenReuse is how long a token is used. Apple asks for at least an hour, and a token is valid for twelve.
	tokenReuse = 6 * time.Hour

	maxTokens = 64 // subscribers choose the services
)

// A tokenReuser sends each push service the same Authorization header for a while. The library signs a new token for
// every message.
type tokenReuser struct {
	http.RoundTripper

	mu     sync.Mutex
	since  time.Time         // by the wall clock, by which tokens expire
	tokens map[string]string // by host
}

// RoundTrip implements [http.RoundTripper].
func (t *tokenReuser) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Authorization", t.tokenFor(r.URL.Host, r.Header.Get("Authorization")))
	return t.RoundTripper.RoundTrip(r)
}

func (t *tokenReuser) tokenFor(host, fresh string) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	if now := time.Now().Round(0); now.Sub(t.since).Abs() >= tokenReuse || len(t.tokens) >= maxTokens {
		t.since, t.tokens = now, map[string]string{}
	}
	if t.tokens[host] == "" {
		t.tokens[host] = fresh
	}
	return t.tokens[host]
}
