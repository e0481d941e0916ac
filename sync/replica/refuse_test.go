package replica_test

import (
	"testing"

	"coop/crdt/rules/member"
	"coop/sync/replica"
	"coop/sync/wire"
)

// TestRefusedRequestDoesNotReturn checks that a refused caller is told so, and that its request
// comes back neither over the network nor in a sync file.
func TestRefusedRequestDoesNotReturn(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	refused := false
	ana.startWith(func(c *replica.Config) { c.Refused = func(member.JoinRequest) bool { return refused } })
	invite := ana.invite("code", 1, w.now.UnixMilli()-1) // expired, so the request waits for approval
	bo := w.newcomer("Bo", invite)
	knock := func() *peer {
		p := w.call(ana, "Bo", true).greet()
		p.sendJoinRequest(bo.key, must(member.ParseJoinRequest(bo.joinRequest)).Invite, bo.joinRequest)
		return p
	}
	first := knock()
	ana.r.Refuse(keyOf("another device").Public())
	if first.listen(); first.closed {
		t.Fatalf("closed before the refusal: %s", first.reason())
	}

	refused = true
	ana.r.Refuse(bo.device())
	first.listen()
	for name, p := range map[string]*peer{"waiting": first, "returning": knock()} {
		if !p.closed || p.reason() != replica.HandshakeRefused {
			t.Errorf("the %s caller: closed %v, told %q", name, p.closed, p.reason())
		}
	}
	file := must(ana.r.Import(wire.Bundle{Coop: w.coop}))
	if err := file.Message(ana.now(), wire.Vouch{JoinRequest: bo.joinRequest}); err != nil {
		t.Errorf("a sync file with the request: %v", err)
	}
	if ana.commit(); len(ana.eventReasons(replica.EventJoinRequest)) != 1 {
		t.Errorf("the request was shown %d times, want once", len(ana.eventReasons(replica.EventJoinRequest)))
	}
}
