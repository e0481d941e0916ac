package p2p_test

import (
	"encoding/hex"
	"io"
	"slices"
	"testing"

	"github.com/libp2p/go-libp2p/core/network"

	"coop/crdt/reason"
	"coop/sync/replica"
)

// TestOtherVersionIsNamed dials peers that send the hello of another version. Dial and
// the replica name the version, and nothing is reported as malformed.
func TestOtherVersionIsNamed(t *testing.T) {
	for _, c := range []struct{ name, hello, want string }{
		{"recorded from 3a2c32c",
			"000000260001820158206cd473f4a5180983aaa69f40bf6fee265c75c1c2557c8edf4cdcf3842e3d3dee", "peer/older(0, 1)"},
		{"a later version", "0000000400018102", "peer/version(2, 1)"},
	} {
		t.Run(c.name, func(t *testing.T) {
			ana := start(t, "Ana")
			h := stranger(t, ana, false)
			h.SetStreamHandler("/coop/sync/1.1", func(s network.Stream) {
				defer s.Close()
				_, _ = s.Write(must(hex.DecodeString(c.hello)))
				_, _ = io.Copy(io.Discard, s)
			})
			addr := h.Network().ListenAddresses()[0].String() + "/p2p/" + h.ID().String()
			for range 2 { // the second time the peer is connected already
				if err := ana.net.Dial(t.Context(), addr); err == nil || err.Error() != c.want {
					t.Fatalf("Dial: %v, want %s", err, c.want)
				}
			}
			until(t, "the session ends", func() bool { return len(ana.handshakeCodes()) > 0 })
			ana.mu.Lock()
			defer ana.mu.Unlock()
			if slices.ContainsFunc(ana.events, func(e replica.Event) bool { return e.Kind == replica.EventGarbage }) {
				t.Error("the hello was reported as malformed")
			}
			logged := reason.New("door/closed", reason.New("peer/stranger"), ana.events[0].Reason)
			if why := replica.VersionMismatch(logged); why == nil || why.Error() != c.want {
				t.Errorf("the replica reports %v, want %s", logged, c.want)
			}
		})
	}
}
