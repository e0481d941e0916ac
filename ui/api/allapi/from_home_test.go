package allapi_test

import (
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/node/service/computer"
	"coop/sync/fromhome/reach"
)

func TestFromHomeGivesTheStepThatHelps(t *testing.T) {
	peer := func(way reach.Way) []reach.Peer { return []reach.Peer{{Way: way}} }
	for name, c := range map[string]struct {
		status     reach.Status
		health     computer.Health
		code, step string
	}{
		"alone":            {reach.Status{Peers: peer(reach.NoNote)}, computer.HealthUnknown, "afar/nobody", ""},
		"in the same room": {reach.Status{Peers: peer(reach.Nearby)}, computer.HealthUnknown, "afar/nobody", ""},
		"connected":        {reach.Status{Peers: peer(reach.Direct)}, computer.HealthGood, "afar/connected", ""},
		"relayed": {
			reach.Status{ChangesPorts: true, Peers: peer(reach.Relayed)}, computer.HealthGood, "afar/connected", "",
		},
		"symmetric, away": {
			reach.Status{ChangesPorts: true, Port: reach.PortAway},
			computer.HealthUnknown, "afar/strict-router", "afar/step-call-home",
		},
		"symmetric, no UPnP": {
			reach.Status{ChangesPorts: true, Port: reach.PortRefused},
			computer.HealthUnknown, "afar/strict-router", "afar/step-upnp",
		},
		"behind the provider's NAT": {
			reach.Status{Port: reach.PortShared, Peers: peer(reach.PortsVary)},
			computer.HealthUnknown, "afar/blocked", "afar/step-others",
		},
		"connected, and another computer is off": {
			reach.Status{Peers: []reach.Peer{{Way: reach.Direct}, {Way: reach.PortsVary}}},
			computer.HealthGood, "afar/connected", "",
		},
		"no answer": {reach.Status{Peers: peer(reach.Unanswered)}, computer.HealthUnknown, "afar/no-answer", ""},
		"behind one router": {
			reach.Status{Peers: []reach.Peer{{Way: reach.Unanswered, SameAddress: true}}},
			computer.HealthUnknown, "afar/same-address", "",
		},
	} {
		c.status.State = reach.Listed
		health, says := computer.FromHomeStatus(c.status)
		if health != c.health || says.Code != c.code || !strings.Contains(says.Error(), c.step) {
			t.Errorf("%s: got %v, with the health %d", name, says, health)
		}
	}
}

func TestOnlyAReachedComputerIsCalledReachable(t *testing.T) {
	for _, port := range []reach.Port{reach.PortOpened, reach.PortNotNeeded} {
		for _, reached := range []time.Time{{}, time.Unix(1, 0)} {
			s := reach.Status{State: reach.Listed, Port: port, ReachedNearby: time.Unix(1, 0), ReachedFromAfar: reached}
			wantWell := func(health computer.Health, says *reason.Reason) {
				if (health == computer.HealthGood) == reached.IsZero() {
					t.Errorf("port %s, reached at %v: got %v, with the health %d", port, reached, says, health)
				}
			}
			wantWell(computer.RouterStatus(s))
			wantWell(computer.RelayStatus(s, []string{"/ip4/192.168.1.5/tcp/4001"}))
			wantWell(computer.RelayStatus(s, []string{"/dns/coop.test/tcp/4001"}))
		}
	}
}

func TestPrivateAddressesAreNotCalledPublic(t *testing.T) {
	for address, want := range map[string]bool{
		"/ip4/11.0.0.2/tcp/1": true, "/ip6/2a00::1/udp/1/quic-v1": true, "/dns/coop.test/tcp/443/wss": true,
		"/ip4/192.168.1.5/tcp/1": false, "/ip4/100.64.0.1/tcp/1": false, "/ip4/127.0.0.1/tcp/1": false,
		"/ip6/fd00::1/tcp/1": false, "/ip6zone/eth0/ip6/fe80::1/tcp/1": false, "/ip4": false, "": false,
		"/ip4/0.1.2.3/tcp/1": false, "/ip4/240.0.0.1/tcp/1": false, "/ip6/::ffff:100.64.0.1/tcp/1": false,
	} {
		if reach.IsPublic(address) != want {
			t.Errorf("%q is public: %t", address, !want)
		}
	}
}
