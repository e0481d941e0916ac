package p2p

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"

	"coop/crdt/record"
	"coop/sync/wire"
)

// addrTermsOf returns the address terms of a numbered node.
func addrTermsOf(i int, addrs ...string) wire.AddrTerms {
	key := record.NewPrivate([32]byte{2, byte(i), byte(i >> 8)})
	return wire.AddrTerms{Transport: wire.TransportIdentity(key.Public()), Addrs: addrs}
}

// TestOnlyPlainForwardedAddressesAreDialled checks which forwarded addresses are dialled. DNS names, relays, loopback,
// link-local and multicast addresses and this node's own are not. A later list replaces an earlier
// one.
func TestOnlyPlainForwardedAddressesAreDialled(t *testing.T) {
	n := quietNet(t, wire0)
	n.stopDialling()
	good := []string{"/ip4/192.0.2.1/tcp/4001", "/ip6/2001:db8::1/udp/4001/quic-v1", "/ip4/10.0.0.1/tcp/80"}
	bad := []string{
		"/ip4/127.0.0.1/tcp/6379", "/ip6/::1/tcp/6379", "/ip4/0.0.0.0/tcp/1", "/ip4/169.254.169.254/tcp/80", "/ip6/fe80::1/tcp/1", "/ip4/224.0.0.1/udp/1/quic-v1",
		"/ip6/::ffff:127.0.0.1/tcp/1", "/dns4/example.org/tcp/1", "/ip4/192.0.2.1/udp/53", "/ip4/192.0.2.1/tcp/1/ws", "/ip4/192.0.2.1", "nonsense",
		"/ip4/192.0.2.1/tcp/1/p2p/" + peerID(t, 7) + "/p2p-circuit", "/ip6zone/eth0/ip6/fe80::1/tcp/1",
	}
	own := addrTermsOf(1, good...)
	own.Transport = []byte(n.host.ID())
	n.PassedOn([]wire.AddrTerms{addrTermsOf(1, slices.Concat(bad, good)...), addrTermsOf(2, bad...), own, {Transport: []byte("no identity"), Addrs: good}})
	told := func() (all []string) {
		n.mu.Lock()
		defer n.mu.Unlock()
		for p, addrs := range n.forwarded {
			for _, a := range addrs {
				all = append(all, p.String()+" "+a.String())
			}
		}
		return all
	}
	var want []string
	for _, a := range good {
		want = append(want, peerID(t, 1)+" "+a)
	}
	if got := told(); !slices.Equal(got, want) {
		t.Errorf("told %q, want %q", got, want)
	}
	n.PassedOn([]wire.AddrTerms{addrTermsOf(3, good[0])})
	if got := told(); !slices.Equal(got, []string{peerID(t, 3) + " " + good[0]}) {
		t.Errorf("then told %q", got)
	}
	n.listen, _ = listenAddrs([]string{"127.0.0.1:0"})
	if n.PassedOn([]wire.AddrTerms{addrTermsOf(3, bad[0], good[0])}); len(told()) != 2 {
		t.Errorf("a node that only this computer can reach is told %q", told())
	}
	if !n.isKnownPeer(decoded(t, peerID(t, 3))) || n.isKnownPeer(decoded(t, peerID(t, 1))) {
		t.Error("whose address is said now is no stranger; who is not there any more is one")
	}
}

func decoded(t *testing.T, id string) peer.ID {
	t.Helper()
	p, err := peer.Decode(id)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// TestForwardedDialsAreCapped checks that hundreds of forwarded peers are dialled a few at a time, with
// backoff, and leave room for known peers.
func TestForwardedDialsAreCapped(t *testing.T) {
	friend := "/ip4/192.0.2.9/tcp/4001/p2p/" + peerID(t, 5000)
	n := quietNet(t, wire0)
	n.cfg.Addrs = func() []string { return []string{friend} }
	n.stopDialling() // nothing is sent
	var all []wire.AddrTerms
	for i := range 500 {
		all = append(all, addrTermsOf(i, fmt.Sprintf("/ip4/192.0.2.1/tcp/%d", 1+i)))
	}
	n.PassedOn(all)
	n.dialAll()
	n.mu.Lock()
	for _, c := range n.dialTargets {
		c.begun, c.next, c.busy = time.Time{}, time.Time{}, false
	}
	n.mu.Unlock()
	n.dialAll()
	n.mu.Lock()
	called := 0
	for _, c := range n.dialTargets {
		if !c.begun.IsZero() {
			called++
		}
	}
	n.mu.Unlock()
	if called != maxForwardedDials+1 {
		t.Errorf("%d are called at once, want %d and a friend", called, maxForwardedDials)
	}
	c := &dialTarget{hasForwardedAddrs: true, begun: time.Now()}
	var last time.Duration
	for range 20 {
		c.noteResult(true, c.priority(), true) // the peer accepts the connection but refuses the session
		last = c.pause
	}
	if last != maxForwardedPause {
		t.Errorf("who never lets this node in is called every %v, want %v", last, maxForwardedPause)
	}
	n.PassedOn(nil)
	n.mu.Lock()
	for _, c := range n.dialTargets {
		c.busy = false
	}
	n.mu.Unlock()
	n.dialAll()
	n.mu.Lock()
	defer n.mu.Unlock()
	if len(n.dialTargets) != 1 {
		t.Errorf("%d are called whom nobody names any more", len(n.dialTargets)-1)
	}
}

// TestRemovedPeerIsNoLongerDialled checks that a removed peer is no longer dialled, that a dial in progress ends, and
// that the peer is a stranger until it is remembered again.
func TestRemovedPeerIsNoLongerDialled(t *testing.T) {
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()
	p, port := decoded(t, peerID(t, 1)), silent.Addr().(*net.TCPAddr).Port
	addr := fmt.Sprintf("/ip4/127.0.0.1/tcp/%d/p2p/%s", port, p)
	remembered := []string{addr}
	n := quietNet(t, wire0)
	n.cfg.Addrs = func() []string { return remembered }
	n.PassedOn([]wire.AddrTerms{addrTermsOf(1, "/ip4/192.0.2.1/tcp/1")})
	n.welcomedPeers[p] = true
	n.connections.put(from("10.0.0.1", 1), from("10.0.0.1", 1), friend, p)
	n.dialAll()
	time.Sleep(yield) // one of the two waits for the other to dial first
	n.dialAll()
	_ = silent.(*net.TCPListener).SetDeadline(time.Now().Add(answerTimeout))
	call, err := silent.Accept()
	if err != nil || !n.isKnownPeer(p) {
		t.Fatalf("who is remembered is not called, or not known: %v", err)
	}
	defer call.Close()

	remembered = nil
	n.Forget([]string{"nonsense", addr})
	_ = call.SetReadDeadline(time.Now().Add(answerTimeout - time.Second))
	if _, err := io.Copy(io.Discard, call); errors.Is(err, os.ErrDeadlineExceeded) {
		t.Error("the call goes on")
	}
	n.dialAll()
	n.mu.Lock()
	called := n.dialTargets[p] != nil
	n.mu.Unlock()
	if called || n.isKnownPeer(p) {
		t.Errorf("who was put out is called: %v, or known", called)
	}
	for _, c := range n.connections.all {
		if c.rank != stranger {
			t.Error("who was put out needs no place of a stranger")
		}
	}
	remembered = []string{addr}
	n.knownAt = time.Time{}
	if n.dialAll(); !n.isKnownPeer(p) {
		t.Error("who is remembered again is a stranger")
	}
}

// TestKnownPeerIsDialledPromptlyAtNewAddress checks that a long-absent known peer is dialled promptly at a new
// forwarded address, and that a peer that never said welcome is not.
func TestKnownPeerIsDialledPromptlyAtNewAddress(t *testing.T) {
	n := quietNet(t, wire0)
	tell := func(addr string) { n.PassedOn([]wire.AddrTerms{addrTermsOf(1, addr), addrTermsOf(2, addr)}) }
	tell("/ip4/192.0.2.1/tcp/1")
	now := time.Now()
	late := now.Add(dialFar)
	friend, other := &dialTarget{handshakeDone: true, begun: now, next: late}, &dialTarget{hasForwardedAddrs: true, begun: now, next: late}
	n.dialTargets[decoded(t, peerID(t, 1))], n.dialTargets[decoded(t, peerID(t, 2))] = friend, other
	if tell("/ip4/192.0.2.1/tcp/1"); friend.next != late {
		t.Error("the same address ends the pause")
	}
	if tell("/ip4/192.0.2.2/tcp/1"); friend.next != now.Add(dialFirst) || other.next != late {
		t.Errorf("the friend is called in %v, the other in %v", friend.next.Sub(now), other.next.Sub(now))
	}
	for port := range maxMoves {
		friend.next = late
		tell(fmt.Sprint("/ip4/192.0.2.3/tcp/", 1+port))
	}
	if friend.next != late {
		t.Error("who makes up ever more addresses has each called at once")
	}
}
