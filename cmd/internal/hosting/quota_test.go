package hosting

import (
	"testing"
	"time"

	"coop/crdt/reason"
)

func TestQuotaLimitsEachSourcePerHour(t *testing.T) {
	q := NewQuota(2)
	for _, use := range []struct {
		remote string
		minute int64
		want   bool
	}{
		{"[2001:db8::1]:1", 0, true}, {"[2001:db8::2]:2", 30, true}, {"[2001:db8::3]:3", 59, false},
		{"192.0.2.1:1", 59, true}, {"[2001:db8::1]:1", 60, true}, {"[2001:db8::1]:1", 61, false},
	} {
		if got := q.Allow(use.remote, time.Unix(60*use.minute, 0)); got != use.want {
			t.Errorf("%+v: got %v", use, got)
		}
	}
}

func TestStorefrontNeedsItsOwnName(t *testing.T) {
	for name, refused := range map[string]bool{"example.org": true, "a.example.org:8443": true, "a.example.org": false} {
		err := Settings{Name: "example.org", Storefront: name}.Check()
		if reason.Is(err, "host/storefront-name") != refused {
			t.Errorf("%s: %v", name, err)
		}
	}
}
