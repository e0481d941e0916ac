package p2p

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	ma "github.com/multiformats/go-multiaddr"
)

func TestAbsentPeerIsDialledOverQUICOnceAnHour(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c dialTarget
		var minutes []int
		for ; c.failed < 130; c.failed++ {
			if c.takeFallback() {
				minutes = append(minutes, c.failed)
			}
			time.Sleep(time.Minute)
		}
		if want := []int{3, 63, 123}; !slices.Equal(minutes, want) {
			t.Errorf("QUIC is tried in minutes %v, want %v", minutes, want)
		}
		if c.last = (contact{addr: ma.StringCast("/ip4/10.0.0.1/udp/1/quic-v1"), ended: time.Now()}); !c.takeFallback() {
			t.Error("a peer that was last reached over QUIC must wait for it")
		}
		tries := 0
		for range 450 {
			if time.Sleep(briefEvery); c.takeFallback() {
				tries++
			}
		}
		if tries != 9 {
			t.Errorf("it is then tried %d times in an hour, want 9", tries)
		}
	})
}

func TestBriefDialsGoOnlyToPrivateTCPAddressesOfKnownPeers(t *testing.T) {
	var addrs []ma.Multiaddr
	for _, a := range []string{"10.0.0.1/tcp/1", "10.0.0.2/tcp/1", "10.0.0.2/udp/1/quic-v1", "11.0.0.1/tcp/1"} {
		addrs = append(addrs, ma.StringCast("/ip4/"+a))
	}
	recent := contact{addr: ma.StringCast("/ip4/10.0.0.2/tcp/50000"), ended: time.Now()}
	for want, c := range map[string]dialTarget{
		"[/ip4/10.0.0.1/tcp/1 /ip4/10.0.0.2/tcp/1]": {remembered: true},
		"[/ip4/10.0.0.2/tcp/1]":                     {remembered: true, last: recent},
		"[]":                                        {hasForwardedAddrs: true},
	} {
		c.pause = dialFar
		if got := fmt.Sprint(c.briefAddrs(addrs)); got != want {
			t.Errorf("dials %s, want %s", got, want)
		}
	}
}

func TestSlownessBuysAStrangerAtMostAMinute(t *testing.T) {
	for latency, seconds := range map[time.Duration]float64{0: 15, time.Second: 35, time.Hour: 75} {
		if got := scaleTimeout(strangerTimeout, latency); got.Seconds() != seconds {
			t.Errorf("with a latency of %v a stranger has %v, want %vs", latency, got, seconds)
		}
	}
}

func TestLongAbsentPeerIsDialledBeforeItsPauseEnds(t *testing.T) {
	n, back := quietNet(t), limitedHost(t, 2)
	n.cfg.Addrs = func() []string { return []string{withID(back.Network().ListenAddresses()[0], back.ID())} }
	n.dialTargets[back.ID()] = &dialTarget{pause: dialFar, begun: time.Now().Add(-briefEvery), next: time.Now().Add(time.Hour)}
	for end := time.Now().Add(30 * time.Second); len(back.Network().Peers()) == 0; time.Sleep(10 * time.Millisecond) {
		if n.dialAll(); time.Now().After(end) {
			t.Fatal("the peer is not dialled")
		}
	}
}

func TestFallbackIsLeftOnlyIfPeerAnswersOverTCP(t *testing.T) {
	n, bo, other := quietNet(t), limitedHost(t, 2), limitedHost(t, 3)
	tcp := bo.Network().ListenAddresses()
	if err := bo.Network().Listen(ma.StringCast("/ip4/127.0.0.1/udp/0/quic-v1")); err != nil {
		t.Fatal(err)
	}
	quic := slices.DeleteFunc(bo.Network().ListenAddresses(), isTCP)
	if err := n.Connect(t.Context(), withID(quic[0], bo.ID())); err != nil {
		t.Fatal(err)
	}
	c := n.host.Network().ConnsToPeer(bo.ID())[0]
	if n.leaveFallback(bo.ID(), other.Network().ListenAddresses()); c.IsClosed() {
		t.Error("it is left for another peer's TCP port")
	}
	if n.leaveFallback(bo.ID(), tcp); !c.IsClosed() {
		t.Error("it is kept although TCP works")
	}
}
