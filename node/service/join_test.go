package service_test

import (
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/view"
	"coop/sync/replica"
)

// TestPublicInvitationCrowdsOutNoRequests checks that a public invitation cannot crowd out other requests, and that
// admitted devices are dropped first.
func TestPublicInvitationCrowdsOutNoRequests(t *testing.T) {
	key := func(kind, n int) record.Key { return record.Key{byte(kind), byte(n)} }
	wall, own, in := key(1, 1), key(1, 2), key(2, 3)
	requests, peers := map[record.Key]view.PendingJoin{}, []replica.Peer(nil)
	comes := func(n int, code record.Key, stays bool) record.Key {
		c := view.PendingJoin{Session: replica.SessionID(n), Seen: time.Unix(int64(n), 0)}
		c.Request = member.JoinRequest{JoinRequestTerms: member.JoinRequestTerms{Invite: code, Device: key(2, n)}}
		if requests[c.Request.Device] = c; stays {
			peers = append(peers, replica.Peer{Session: c.Session})
		}
		view.DropJoins(requests, peers, func(device record.Key) bool { return device == in })
		return c.Request.Device
	}
	left, waits := comes(1, own, false), comes(2, wall, true)
	comes(3, wall, true)
	for n := range 70 {
		comes(10+n, wall, false)
	}
	for n := range 70 {
		comes(100+n, wall, true)
	}
	for who, device := range map[string]record.Key{"who left a card with another code": left, "who waits": waits} {
		if _, ok := requests[device]; !ok {
			t.Errorf("%s is forgotten", who)
		}
	}
	if _, ok := requests[in]; ok || len(requests) != 64 {
		t.Errorf("%d cards are kept, that of who is in: %t", len(requests), ok)
	}
}
