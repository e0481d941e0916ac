package replica_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
	"coop/sync/wire"
)

// moves sets a node's addresses.
func (n *node) moves(addrs ...string) {
	n.r.SetAddrs(n.now(), addrs)
	n.commit()
}

// addrsOf returns the addresses that a node has for another, or "" if it has none.
func (n *node) addrsOf(device record.Key) string {
	for _, l := range n.r.Addrs() {
		if l.Terms.Device == device {
			return strings.Join(l.Terms.Addrs, " ")
		}
	}
	return ""
}

func (n *node) wantAddrs(what string, who *node, want string) {
	n.w.t.Helper()
	if got := n.addrsOf(who.device()); got != want {
		n.w.t.Errorf("%s: %s thinks that %s is at %q, want %q", what, n.name, who.name, got, want)
	}
}

// list returns a signed address list for a device.
func (w *world) list(device *record.Private, transport string, counter uint64, addrs ...string) wire.AddrList {
	key := keyOf(transport)
	terms := wire.AddrTerms{Coop: w.coop, Device: device.Public(), Transport: wire.TransportIdentity(key.Public()), Counter: counter, Addrs: addrs}
	return wire.SignAddrs(terms, device.Sign(record.DomainTransport, wire.TransportClaim(w.coop, terms.Transport)), key)
}

// addrLists returns the address lists that a node sent to a scripted peer.
func (p *peer) addrLists() (lists []wire.AddrList) {
	for _, m := range p.received {
		if a, ok := m.(wire.Addrs); ok {
			lists = append(lists, a.Lists...)
		}
	}
	return lists
}

// completePull completes a pull, after which the node considers the peer to be in sync.
func (p *peer) completePull() *peer {
	p.say(wire.Pull{})
	return p
}

// advance advances the node's time and collects its messages.
func (p *peer) advance(d time.Duration) {
	p.to.w.pass(d)
	p.listen()
}

// inOne returns a co-op of four nodes in a star around the first.
func inOne(t *testing.T) (w *world, ana, bo, chi, dora *node, links []*link) {
	w = newWorld(t, "Ana", "Bo", "Chi", "Dora")
	for i, n := range w.nodes {
		n.moves(fmt.Sprintf("/ip4/10.0.0.%d/tcp/1", i))
	}
	for _, n := range w.nodes[1:] {
		links = append(links, w.dial(w.nodes[0], n))
	}
	w.pass(10 * time.Second)
	return w, w.nodes[0], w.nodes[1], w.nodes[2], w.nodes[3], links
}

// TestAddrsSpreadThroughOneNode checks that addresses and their changes spread through one central node, and
// that a list is sent only when it is new.
func TestAddrsSpreadThroughOneNode(t *testing.T) {
	w, _, bo, chi, dora, links := inOne(t)
	for _, n := range w.nodes {
		for i, o := range w.nodes {
			n.wantAddrs("connected to one", o, fmt.Sprintf("/ip4/10.0.0.%d/tcp/1", i))
		}
	}
	chi.moves("/ip6/fd00::1/udp/1/quic-v1", "/ip4/10.0.0.9/tcp/1", "no address", "/ip4/10.0.0.9/tcp/1")
	w.pass(10 * time.Second)
	dora.wantAddrs("moved", chi, "/ip4/10.0.0.9/tcp/1 /ip6/fd00::1/udp/1/quic-v1")
	chi.moves("/ip4/10.0.0.9/tcp/1", "/ip6/fd00::1/udp/1/quic-v1")
	w.pass(time.Minute)
	told := 0
	for _, m := range links[1].sentMessages[1] {
		if _, ok := m.(wire.Addrs); ok {
			told++
		}
	}
	if told != 2 {
		t.Errorf("Chi, who moved once, said %d times where nodes are", told)
	}
	chi.moves()
	w.pass(10 * time.Second)
	dora.wantAddrs("does not say any more", chi, "")

	// Bo goes offline and returns on another day with the addresses that he stored.
	kept := bo.r.Addrs()
	links[0].close()
	dora.moves("/ip4/10.0.0.8/tcp/1")
	w.pass(time.Minute)
	bo.start()
	bo.r.LearnAddrs(bo.now(), kept)
	bo.moves("/ip4/10.0.0.7/tcp/1")
	bo.wantAddrs("as it was kept", dora, "/ip4/10.0.0.3/tcp/1")
	w.dial(bo, chi)
	w.pass(10 * time.Second)
	bo.wantAddrs("news of the day", dora, "/ip4/10.0.0.8/tcp/1")
	dora.wantAddrs("news of the day", bo, "/ip4/10.0.0.7/tcp/1")
}

// TestOldAddrsNeverReplaceNewer checks that an old list never replaces a newer one, and that a restored data
// directory can still publish its addresses.
func TestOldAddrsNeverReplaceNewer(t *testing.T) {
	w, ana, bo, chi, dora, links := inOne(t)
	old := w.list(dora.key, "transport Dora", 1, "/ip4/10.0.0.3/tcp/1")
	dora.moves("/ip4/10.0.0.8/tcp/1")
	w.pass(10 * time.Second)
	links[0].close()
	w.call(ana, "Bo", true).enter(bo.key).say(wire.Addrs{Lists: []wire.AddrList{old}})
	ana.wantAddrs("an old list was brought again", dora, "/ip4/10.0.0.8/tcp/1")
	w.pass(10 * time.Second)
	for _, n := range []*node{ana, chi} {
		n.wantAddrs("an old list was brought again", dora, "/ip4/10.0.0.8/tcp/1")
	}
	links[2].close()
	dora.start() // without its stored addresses
	dora.moves("/ip4/10.0.0.5/tcp/1")
	w.dial(ana, dora)
	w.pass(10 * time.Second)
	for _, n := range []*node{ana, chi, dora} {
		n.wantAddrs("a home that was put back", dora, "/ip4/10.0.0.5/tcp/1")
	}

	// Chi's computer crashes before it stores its last announcement, and its address changes.
	kept := chi.r.Addrs()
	chi.moves("/ip4/10.0.0.6/tcp/1")
	w.pass(10 * time.Second)
	links[1].close()
	chi.start()
	chi.r.LearnAddrs(chi.now(), kept)
	chi.moves("/ip4/10.0.0.7/tcp/1")
	w.dial(ana, chi)
	w.pass(10 * time.Second)
	ana.wantAddrs("a home that was put back by one", chi, "/ip4/10.0.0.7/tcp/1")
}

// TestAddrsOfCopiesSettle checks that two data directories with one key do not correct each other
// forever.
func TestAddrsOfCopiesSettle(t *testing.T) {
	w, _, bo, _, dora, links := inOne(t)
	links[0].close()
	links[2].close()
	said := func() (counter uint64) {
		for _, l := range dora.r.Addrs() {
			if l.Terms.Device == dora.device() {
				counter = l.Terms.Counter
			}
		}
		return counter
	}
	dora.start()
	dora.moves("/ip4/10.0.0.5/tcp/1")
	p := w.call(dora, "Bo", true).enter(bo.key)
	for range 100 {
		p.say(wire.Addrs{Lists: []wire.AddrList{w.list(dora.key, "transport Dora", said()+1, "/ip4/10.0.0.6/tcp/1")}})
		w.pass(5 * time.Second)
	}
	if said() > 20 {
		t.Errorf("in answer to a copy the home said %d times where it is", said())
	}
}

// TestAddrsSurviveLostStore checks that a node that lost its store keeps all addresses, so that it can
// reconnect to any peer.
func TestAddrsSurviveLostStore(t *testing.T) {
	w := newWorld(t, "Ana")
	lost := w.newNode("Bo")
	lost.start()
	var kept []wire.AddrList
	for i := range 20 {
		who := fmt.Sprint("device ", i)
		kept = append(kept, w.list(keyOf(who), who, 1, "/ip4/10.0.0.1/tcp/1"))
	}
	lost.r.LearnAddrs(lost.now(), kept)
	w.pass(10 * time.Second)
	if got := len(lost.r.Addrs()); got != len(kept) {
		t.Errorf("of %d lists %d are left", len(kept), got)
	}
}

// TestAddrsAreForMembers checks that lists are neither sent to nor accepted from an unauthorized
// device, and that a removed device is forgotten.
func TestAddrsAreForMembers(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	ana.moves("/ip4/10.0.0.1/tcp/1")
	bo, chi := w.join(ana, "Bo"), w.join(ana, "Chi")
	for i, n := range []*node{bo, chi} {
		n.moves(fmt.Sprintf("/ip4/10.0.0.%d/tcp/1", 2+i))
	}
	w.pass(10 * time.Second)
	chi.wantAddrs("both are in", bo, "/ip4/10.0.0.2/tcp/1")

	// Mallory awaits approval, because the name Bo is taken. No addresses are exchanged with her.
	mallory := w.newNode("Mallory")
	i := ana.invite("for Mallory", 1, 0)
	waits := w.call(ana, "Mallory", true).greet()
	namesake := must(member.NewJoinRequest(member.JoinRequestTerms{Coop: w.coop, Name: "Bo", DeviceName: "laptop"}, i.Key(), mallory.root, mallory.key))
	waits.sendJoinRequest(mallory.key, i.Key().Public(), namesake.Encode())
	w.pass(10 * time.Second)
	waits.listen()
	if len(waits.addrLists()) > 0 || waits.closed {
		t.Fatalf("who waits at the door hears %s, closed: %v", kinds(waits.received), waits.closed)
	}
	waits.say(wire.Addrs{Lists: []wire.AddrList{w.list(mallory.key, "transport Mallory", 1, "/ip4/10.6.6.6/tcp/1")}})
	if ana.wantAddrs("not admitted", mallory, ""); !waits.closed {
		t.Error("who waits at the door may pass addresses on")
	}

	// A member forwards the addresses of a device that is admitted only afterwards.
	w.links[0].close()
	p := w.call(ana, "Bo", true).enter(bo.key).completePull()
	p.advance(10 * time.Second)
	if len(p.addrLists()) != 3 {
		t.Errorf("Bo is told of %d devices, want Ana's, Chi's and his own", len(p.addrLists()))
	}
	p.say(wire.Addrs{Lists: []wire.AddrList{w.list(mallory.key, "transport Mallory", 1, "/ip4/10.6.6.6/tcp/1")}})
	p.advance(10 * time.Second)
	ana.wantAddrs("not admitted yet", mallory, "")
	ana.write(member.KindAdmit, member.Admit(joinRequestOf(mallory, i), ana.key))
	p.advance(10 * time.Second)
	ana.wantAddrs("admitted", mallory, "/ip4/10.6.6.6/tcp/1")
	chi.wantAddrs("admitted", mallory, "/ip4/10.6.6.6/tcp/1")

	// Bo is expelled by a decision that he may not have received.
	w.decide(ana, proposal.Effect{Kind: proposal.EffectExpel, Member: bo.member()}, ana)
	w.pass(10 * time.Second)
	for _, n := range []*node{ana, chi} {
		n.wantAddrs("put out", bo, "")
	}
	before := len(p.addrLists())
	p.say(wire.Addrs{Lists: []wire.AddrList{w.list(bo.key, "transport Bo", 9, "/ip4/10.6.6.6/tcp/1")}})
	chi.moves("/ip4/10.0.0.9/tcp/1")
	p.advance(10 * time.Second)
	ana.wantAddrs("put out", bo, "")
	if len(p.addrLists()) > before || !p.closed {
		t.Errorf("who was put out is told of %d devices, closed: %v", len(p.addrLists())-before, p.closed)
	}
	chiSays := w.call(ana, "Chi", true).enter(chi.key)
	chiSays.say(wire.Addrs{Lists: []wire.AddrList{w.list(bo.key, "transport Bo", 10, "/ip4/10.6.6.6/tcp/1")}})
	chiSays.advance(10 * time.Second)
	ana.wantAddrs("put out, brought by another", bo, "")
}

// TestAddrsFloodDisplacesNobody checks that a member with many devices and ever-changing addresses displaces
// nobody, and that forwarded and held-back lists are bounded.
func TestAddrsFloodDisplacesNobody(t *testing.T) {
	tier.Long(t)
	w, ana, bo, _, dora, links := inOne(t)
	var phones []*record.Private
	for i := range 20 {
		key := keyOf(fmt.Sprint("phone ", i))
		phones = append(phones, key)
		grant := must(member.SignDeviceGrant(member.DeviceTerms{Coop: w.coop, Name: fmt.Sprint("phone ", i)}, bo.root, key))
		bo.writeAny(member.KindDeviceAdd, grant.Encode())
	}
	w.pass(10 * time.Second)
	links[0].close()
	p := w.call(ana, "Bo", true).enter(bo.key).completePull()
	links[1].sentMessages[0] = nil // Ana's messages to Chi
	for counter := range uint64(100) {
		for i, key := range phones {
			p.say(wire.Addrs{Lists: []wire.AddrList{w.list(key, fmt.Sprint("phone ", i), 1+counter, fmt.Sprintf("/ip4/10.6.%d.%d/tcp/1", counter, i))}})
		}
		ana.r.Tick(ana.now())
	}
	ofBo := 0
	for _, l := range ana.r.Addrs() {
		if slices.ContainsFunc(append(phones, bo.key), func(k *record.Private) bool { return k.Public() == l.Terms.Device }) {
			ofBo++
		}
	}
	if ofBo != 8 {
		t.Errorf("of 21 devices of Bo %d are remembered, want 8", ofBo)
	}
	w.pass(10 * time.Second)
	passed := 0
	for _, m := range links[1].sentMessages[0] {
		if a, ok := m.(wire.Addrs); ok {
			passed += len(a.Lists)
		}
	}
	if passed > 8 {
		t.Errorf("of what Bo said in one moment %d lists are passed on, want one of a device", passed)
	}
	ana.wantAddrs("others stay", dora, "/ip4/10.0.0.3/tcp/1")

	// Address lists of unknown devices are queued, up to a limit per peer.
	early := func(from, to int) {
		var lists []wire.AddrList
		for i := from; i < to; i++ {
			lists = append(lists, w.list(keyOf(fmt.Sprint("ghost ", i)), fmt.Sprint("ghost ", i), 1, "/ip4/10.6.6.6/tcp/1"))
		}
		p.say(wire.Addrs{Lists: lists})
	}
	for i := range 10 {
		early(i*wire.MaxLists, (i+1)*wire.MaxLists)
	}
	var intro []*record.Private
	for _, i := range []int{0, 639} {
		intro = append(intro, keyOf(fmt.Sprint("ghost ", i)))
		grant := must(member.SignDeviceGrant(member.DeviceTerms{Coop: w.coop, Name: fmt.Sprint("ghost ", i)}, dora.root, intro[len(intro)-1]))
		dora.writeAny(member.KindDeviceAdd, grant.Encode())
	}
	w.pass(10 * time.Second)
	if ana.addrsOf(intro[0].Public()) == "" || ana.addrsOf(intro[1].Public()) != "" {
		t.Errorf("of 640 lists that came early the first is %q and the last %q, want that 64 wait", ana.addrsOf(intro[0].Public()), ana.addrsOf(intro[1].Public()))
	}

	// A message with more lists than an honest node sends closes the session before it is read.
	for i := range 33 {
		if p.closed {
			t.Fatalf("the door closed after %d messages", i)
		}
		early(0, wire.MaxLists)
	}
	if !p.closed || p.reason() != "door/broken(other("+wire.ErrUnexpected.Error()+"))" {
		t.Errorf("after 33 messages of 64 lists in one moment, closed: %v, %q", p.closed, p.reason())
	}
}
