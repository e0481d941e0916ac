package replica_test

import (
	"bytes"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/sync/replica"
	"coop/sync/wire"
)

// TestStrangerLearnsNothing checks that a peer without the network secret is disconnected before it learns
// anything about the co-op.
func TestStrangerLearnsNothing(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.newcomer("Bo", ana.invite("code", 1, 0))
	bo.secret = seedOf("guessed")
	bo.start()
	l := w.dial(ana, bo)
	for i, n := range l.ends {
		if got, want := kinds(l.sentMessages[i]), "hello proof"; got != want {
			t.Errorf("%s says %q, want %q", n.name, got, want)
		}
		if got := n.eventReasons(replica.EventHandshakeRefused); len(got) != 1 || got[0] != "peer/secret" {
			t.Errorf("%s is told %q", n.name, got)
		}
	}
	if l.up {
		t.Error("the link is still up")
	}
	if len(bo.disk) > 0 || ana.coop.People().Members.Len() != 1 {
		t.Errorf("the stranger holds %d records; the co-op has %d people", len(bo.disk), ana.coop.People().Members.Len())
	}
}

// TestProtocolListsHandshakeCodes checks that the specification lists every reason code of the handshake.
func TestProtocolListsHandshakeCodes(t *testing.T) {
	source, protocol := must(os.ReadFile("handshake_admit.go")), must(os.ReadFile("../../docs/protocol/sync.md"))
	codes := regexp.MustCompile(`"((?:door|wait)/[a-z-]+)"`).FindAllSubmatch(source, -1)
	if len(codes) < 20 {
		t.Errorf("%d codes are in handshake_admit.go", len(codes))
	}
	for _, code := range codes {
		if !bytes.Contains(protocol, fmt.Appendf(nil, "`%s`", code[1])) {
			t.Errorf("sync.md does not have %s", code[1])
		}
	}
}

// TestProofIsBoundToConnectionAndDirection checks that a proof of the network secret is valid for one connection and
// one direction only.
func TestProofIsBoundToConnectionAndDirection(t *testing.T) {
	other := seedOf("other")
	for _, c := range []struct {
		name  string
		forge func(p *peer) [32]byte
		good  bool
	}{
		{name: "as it must be", forge: (*peer).mac, good: true},
		{name: "another secret", forge: func(p *peer) [32]byte {
			return mac(other, p.dialer, p.nonce, p.transport, p.theirs, p.to.transport)
		}},
		{name: "the node's own, sent back", forge: func(p *peer) [32]byte {
			return mac(p.to.w.secret, !p.dialer, p.theirs, p.to.transport, p.nonce, p.transport)
		}},
		{name: "in the other role", forge: func(p *peer) [32]byte {
			return mac(p.to.w.secret, !p.dialer, p.nonce, p.transport, p.theirs, p.to.transport)
		}},
		{name: "of another connection", forge: func(p *peer) [32]byte {
			return mac(p.to.w.secret, p.dialer, p.nonce, p.transport, other, p.to.transport)
		}},
		{name: "for another node", forge: func(p *peer) [32]byte {
			return mac(p.to.w.secret, p.dialer, p.nonce, p.transport, p.theirs, []byte("transport Chi"))
		}},
		{name: "of another node, relayed", forge: func(p *peer) [32]byte {
			return mac(p.to.w.secret, p.dialer, p.nonce, []byte("transport Chi"), p.theirs, p.to.transport)
		}},
	} {
		for _, dialer := range []bool{true, false} {
			t.Run(c.name, func(t *testing.T) {
				w := newWorld(t, "Ana")
				p := w.call(w.nodes[0], "Bo", dialer)
				p.say(wire.Hello{Version: wire.Version, Nonce: p.nonce})
				p.say(wire.Proof{MAC: c.forge(p)})
				want := "hello proof"
				if c.good {
					want = "hello proof show"
				}
				if got := kinds(p.received); got != want {
					t.Errorf("the node says %q, want %q", got, want)
				}
				if p.closed == c.good {
					t.Errorf("the session is closed: %v", p.closed)
				}
			})
		}
	}
}

func TestHelloOfAnotherVersionEndsSession(t *testing.T) {
	w := newWorld(t, "Ana")
	p := w.call(w.nodes[0], "Bo", true)
	p.say(wire.Hello{Version: wire.Version + 1, Nonce: p.nonce})
	got := strings.Join(w.nodes[0].eventReasons(replica.EventHandshakeRefused), " ")
	if !p.closed || kinds(p.received) != "hello" || got != "peer/version(2, 1)" {
		t.Errorf("closed %v after %q, told %q", p.closed, kinds(p.received), got)
	}
}

// TestNetworkSecretAloneAdmitsNobody tries peers that know the network secret but are not in the co-op, or cannot prove
// it.
func TestNetworkSecretAloneAdmitsNobody(t *testing.T) {
	ana := keyOf("device Ana")
	for _, c := range []struct {
		name string
		show func(p *peer) wire.Show
		want string // part of the expected reason for refusal, or empty if accepted
	}{
		{"a member", func(p *peer) wire.Show { return p.showMessage(ana) }, ""},
		{"signed for another connection", func(p *peer) wire.Show {
			s := p.showMessage(ana)
			s.Sig = ana.Sign(record.DomainTransport, wire.TransportClaim(p.to.w.coop, []byte("transport Chi")))
			return s
		}, "door/unsigned"},
		{"signed for another co-op", func(p *peer) wire.Show {
			s := p.showMessage(ana)
			s.Sig = ana.Sign(record.DomainTransport, wire.TransportClaim(record.ID(seedOf("other")), p.transport))
			return s
		}, "door/unsigned"},
		{"signed for another purpose", func(p *peer) wire.Show {
			s := p.showMessage(ana)
			s.Sig = ana.Sign(record.DomainRecord, wire.TransportClaim(p.to.w.coop, p.transport))
			return s
		}, "door/unsigned"},
		{"signed by another device", func(p *peer) wire.Show {
			s := p.showMessage(keyOf("device Mallory"))
			s.Device = ana.Public()
			return s
		}, "door/unsigned"},
		{"a key of small order", func(p *peer) wire.Show {
			return wire.Show{Device: record.Key{1}, Sig: record.Sig{1}}
		}, "door/unsigned"},
		{"a newcomer with a code that nobody here knows", func(p *peer) wire.Show {
			s := p.showMessage(keyOf("device Mallory"))
			s.Code = [8]byte{1}
			return s
		}, "door/unknown-code"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorld(t, "Bo", "Ana")
			p := w.call(w.nodes[0], "x", true).greet()
			p.say(c.show(p))
			checkHandshake(t, p, c.want)
		})
	}
}

// checkHandshake checks that a peer was welcomed, or was sent a bye with the wanted reason and nothing
// else.
func checkHandshake(t *testing.T, p *peer, want string) {
	t.Helper()
	if want == "" {
		if got := kinds(p.received); got != "hello proof show welcome" && got != "hello proof show ask welcome" || p.closed {
			t.Errorf("the node says %q (%s), closed %v; want a welcome", got, p.reason(), p.closed)
		}
		return
	}
	if got := kinds(p.received); got != "hello proof show bye" && got != "hello proof show ask bye" || !p.closed {
		t.Errorf("the node says %q, closed %v; want a bye", got, p.closed)
	}
	if got := p.reason(); got != want && !strings.HasPrefix(got, want+"(") {
		t.Errorf("the reason is %s, want %s", got, want)
	}
}

// vouchOf returns the vouch that a node sends to a peer that does not know its device.
func (w *world) vouchOf(n *node) []record.Certificate {
	w.t.Helper()
	p := w.call(n, "who asks", true).greet()
	defer n.r.Disconnected(p.id)
	p.say(p.showMessage(keyOf("who asks")))
	for _, m := range p.say(wire.Ask{}) {
		if vouch, ok := m.(wire.Vouch); ok {
			return vouch.Certificates
		}
	}
	w.t.Fatalf("%s says %v to who asks", n.name, kinds(p.received))
	return nil
}

// TestCertificateChainAdmitsUnknownDevice connects a device that the node does not know, whose sponsor is unknown too,
// with a certificate chain that ends at a known device.
func TestCertificateChainAdmitsUnknownDevice(t *testing.T) {
	setUp := func(t *testing.T) (w *world, ana, bo *node, phone *node) {
		w = newWorld(t, "Ana")
		ana = w.nodes[0]
		bo = w.join(ana, "Bo")
		w.links[0].close() // Bo does not learn of anyone who joins later
		chi := w.join(ana, "Chi")
		w.decide(ana, proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{chi.member()}}, ana)
		w.decide(ana, proposal.Effect{Kind: proposal.EffectOffice, Member: chi.member(), Name: member.Sponsor, On: true}, ana, chi)
		w.pass(3 * time.Second)
		dan := w.join(chi, "Dan")
		w.pass(3 * time.Second)
		phone = w.returning(dan, "phone")
		w.dial(ana, phone)
		w.pass(3 * time.Second)
		return w, ana, bo, phone
	}
	for _, c := range []struct {
		name   string
		change func(w *world, all []record.Certificate) []record.Certificate
		want   string
	}{
		{"as it must be", func(_ *world, all []record.Certificate) []record.Certificate { return all }, ""},
		{"none", func(*world, []record.Certificate) []record.Certificate { return nil }, "door/unknown"},
		{"without its own", func(_ *world, all []record.Certificate) []record.Certificate {
			return all[1:]
		}, "door/unknown"},
		{"without that of who admitted its person", func(_ *world, all []record.Certificate) []record.Certificate {
			return append(all[:1], all[2:]...)
		}, "door/device(device/unknown-root"},
		{"the other way round", func(_ *world, all []record.Certificate) []record.Certificate {
			slices.Reverse(all)
			return all
		}, "door/unknown"},
		{"one by a stranger", func(_ *world, all []record.Certificate) []record.Certificate {
			all[2] = keyOf("Mallory").Certify(all[2].CertificateTerms)
			return all
		}, "door/device(device/unknown-root"},
		{"one by a stranger in a member's name", func(_ *world, all []record.Certificate) []record.Certificate {
			all[2].Sig = keyOf("Mallory").Certify(all[2].CertificateTerms).Sig
			return all
		}, "door/device(device/unknown-root"},
		{"one of another co-op", func(w *world, all []record.Certificate) []record.Certificate {
			all[2].Coop = record.ID(seedOf("other"))
			all[2] = w.nodes[0].key.Certify(all[2].CertificateTerms)
			return all
		}, "door/device(device/unknown-root"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w, _, bo, phone := setUp(t)
			all := w.vouchOf(phone)
			if len(all) != 3 {
				t.Fatalf("%d certificates, want those of the phone, of Dan and of Chi", len(all))
			}
			p := w.call(bo, "phone", true).greet()
			p.say(p.showMessage(phone.key))
			p.say(wire.Vouch{Certificates: c.change(w, all)})
			checkHandshake(t, p, c.want)
		})
	}
	t.Run("two real nodes", func(t *testing.T) {
		w, _, bo, phone := setUp(t)
		w.dial(bo, phone)
		wantSame(t, bo, phone)
	})
}

// TestTwoNewcomersBridgePartition joins two sides of a partition through two newcomers that do not know each other.
func TestTwoNewcomersBridgePartition(t *testing.T) {
	w := newWorld(t, "Ana", "Ben")
	ana, ben := w.nodes[0], w.nodes[1]
	bo, chi := w.join(ana, "Bo"), w.join(ben, "Chi")
	w.dial(bo, chi)
	w.pass(3 * time.Second)
	wantSame(t, ana, ben, bo, chi)
}

// TestCertificatesMayFollowWelcome admits a newcomer elsewhere while its card is in flight. Its certificates
// then reach a node that has already welcomed it.
func TestCertificatesMayFollowWelcome(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	i := ana.invite("code", 2, 0)
	chi := w.newNode("Chi")
	p := w.call(ana, "Chi", true).greet()
	show := p.showMessage(chi.key)
	key := i.Key().Public()
	show.Code = [8]byte(key[:8])
	p.say(show)
	request := joinRequestOf(chi, i)
	ana.write(member.KindAdmit, member.Admit(request, ana.key))
	p.say(wire.Vouch{JoinRequest: request.Encode()})
	if p.say(wire.Vouch{Certificates: []record.Certificate{certify(ana.key, chi, chi.key)}}); p.closed {
		t.Errorf("the door closes on who was let in: %s", p.reason())
	}
	if p.say(wire.Vouch{}); !p.closed {
		t.Error("a vouch too many does not close the door")
	}
}

// TestRemovedMemberCannotVouch has a removed member certify a stranger.
func TestRemovedMemberCannotVouch(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	bo.write(member.KindLeave, nil)
	w.pass(3 * time.Second)
	mallory := keyOf("Mallory")
	p := w.call(ana, "Mallory", true).greet()
	p.say(p.showMessage(mallory))
	p.say(wire.Vouch{Certificates: []record.Certificate{bo.key.Certify(record.CertificateTerms{Coop: w.coop, Device: mallory.Public()})}})
	checkHandshake(t, p, "door/out(member/left(Bo))")
}

// removals lists the ways to remove Bo or his first device.
var removals = []struct {
	name, want string
	remove     func(w *world, ana, bo *node)
}{
	{"left", "door/out(member/left(Bo))", func(_ *world, _, bo *node) { bo.write(member.KindLeave, nil) }},
	{"expelled", "door/out(member/expelled(Bo))", func(w *world, ana, bo *node) {
		w.decide(ana, proposal.Effect{Kind: proposal.EffectExpel, Member: bo.member()}, ana)
	}},
	{"revoked", "door/out(device/revoked(Bo/laptop))", func(w *world, ana, bo *node) {
		phone := must(member.SignDeviceGrant(member.DeviceTerms{Coop: w.coop, Name: "phone"}, bo.root, keyOf("phone")))
		bo.write(member.KindDeviceAdd, phone.Encode())
		bo.write(member.KindRevoke, member.NewRevoke(bo.device()))
	}},
}

// TestRemovedDeviceIsDisconnected connects a device whose removal is committed.
func TestRemovedDeviceIsDisconnected(t *testing.T) {
	for _, c := range removals {
		t.Run(c.name, func(t *testing.T) {
			w := newWorld(t, "Ana")
			ana := w.nodes[0]
			bo := w.join(ana, "Bo")
			l := w.links[0]
			c.remove(w, ana, bo)
			w.pass(3 * time.Second)
			if l.up {
				t.Error("the session that was open then is still open")
			}
			if got := bo.eventReasons(replica.EventHandshakeRefused); len(got) == 0 || got[0] != c.want {
				t.Errorf("at the open session Bo is told %q, want %q", got, c.want)
			}
			later := ana.writeAny(coop.KindAck, nil)

			bo.events = nil
			l = w.dial(ana, bo)
			if l.up || kinds(l.sentMessages[0]) != "hello proof show bye" {
				t.Errorf("Ana's node says %q", kinds(l.sentMessages[0]))
			}
			if got := bo.eventReasons(replica.EventHandshakeRefused); len(got) == 0 || got[0] != c.want {
				t.Errorf("Bo is told %q, want %q", got, c.want)
			}
			if bo.holds(later) {
				t.Error("Bo holds what was written later")
			}
		})
	}
}

// TestNodeHandlesOwnRemovalDuringHandshake has a node learn of its own removal between its show and the peer's ask.
// Its show had no code that the peer could be expected to know.
func TestNodeHandlesOwnRemovalDuringHandshake(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	p := w.call(bo, "Chi", true).greet()
	p.say(p.showMessage(keyOf("device Chi")))
	bo.write(member.KindLeave, nil)
	w.pass(3 * time.Second)
	w.call(bo, "y", true).enter(ana.key).say(records(ana.disk[len(bo.disk):]...))
	if bo.coop.Stands(bo.device()) || p.closed {
		t.Fatalf("Bo has not heard that he is out, or has closed the door before he was asked: %q", p.reason())
	}
	p.say(wire.Ask{})
	if want := "door/not-in"; !p.closed || p.reason() != want {
		t.Errorf("Bo's node says %q, want %q", p.reason(), want)
	}
}

// TestUncommittedRemovalAllowsHandshake checks that an uncommitted removal does not affect the handshake.
func TestUncommittedRemovalAllowsHandshake(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo, chi := w.join(ana, "Bo"), w.join(ana, "Chi")
	w.pass(3 * time.Second)
	for _, l := range w.links {
		l.close()
	}
	l := w.dial(bo, chi)
	bo.write(member.KindLeave, nil)
	w.pass(3 * time.Second)
	if got := chi.coop.People().Stands(bo.device()); got {
		t.Fatal("Chi has not heard that Bo left")
	}
	if !l.up {
		t.Error("Chi's node closed the door on an act that is not committed")
	}
	l.close()
	if l := w.dial(bo, chi); !l.up || len(chi.eventReasons(replica.EventHandshakeRefused)) > 0 {
		t.Errorf("Chi's node did not let Bo in: %v", chi.events)
	}
}

// TestEquivocatorIsSentBothRecords checks that a device that equivocated is sent both records.
func TestEquivocatorIsSentBothRecords(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	l := w.links[0]
	twin, admission := bo.chain(), ana.disk[len(ana.disk)-1]
	bo.writeAny(coop.KindAck, nil)
	w.pass(3 * time.Second)
	other := twin.next("note", []byte("other"), admission)
	p := w.call(ana, "y", true).enter(ana.key)
	p.say(records(other))
	p.say(wire.End{})
	if _, _, ok := ana.coop.History().Fork(bo.device()); !ok {
		t.Fatalf("Ana does not hold the fork: %v", ana.events)
	}
	w.run()
	if l.up {
		t.Error("the session that was open then is still open")
	}
	for _, name := range []string{"the open session", "a new session"} {
		var last wire.Message
		if said := l.sentMessages[0]; len(said) > 0 {
			last = said[len(said)-1]
		}
		bye, ok := last.(wire.Bye)
		if !ok || len(bye.Evidence) != 2 || bye.Reason.Error() != "door/out(device/forked(Bo/laptop))" {
			t.Fatalf("%s ends with %T %+v", name, last, last)
		}
		a, b := must(record.Decode(bye.Evidence[0])), must(record.Decode(bye.Evidence[1]))
		if a.Verify() != nil || b.Verify() != nil || !a.HeaderOnly || !b.HeaderOnly {
			t.Errorf("%s: the evidence is not two signed headers", name)
		}
		if a.Device != bo.device() || b.Device != bo.device() || a.Seq != b.Seq || a.ID == b.ID {
			t.Errorf("%s: the evidence proves nothing: %v %v", name, a.Header, b.Header)
		}
		if n := len(bo.eventReasons(replica.EventForked)); n != 1 {
			t.Errorf("%s: Bo's node says %d times that it was shown the proof, want once", name, n)
		}
		l = w.dial(ana, bo)
	}
}

// TestOnlyProofOfEquivocationStopsSigning checks that a node stops signing on proof that its device equivocated, and on
// nothing less.
func TestOnlyProofOfEquivocationStopsSigning(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	before := bo.writeAny("note", nil)
	signs := func(n *node, what string) *record.Record { return n.chain().next("note", []byte(what)) }
	first, second := signs(bo, "one"), signs(bo, "two")
	forged := *second.Erase()
	forged.Sig[0] ^= 1
	for _, c := range []struct {
		name     string
		evidence []*record.Record
		proves   bool
	}{
		{"nothing", nil, false},
		{"one record", []*record.Record{first}, false},
		{"one record twice", []*record.Record{first, first}, false},
		{"two slots", []*record.Record{before, first}, false},
		{"a signature that is not its own", []*record.Record{first, &forged}, false},
		{"two records of another device", []*record.Record{signs(ana, "one"), signs(ana, "two")}, false},
		{"two records in one slot", []*record.Record{first, second}, true},
	} {
		p := w.call(bo, c.name, true).enter(ana.key)
		bye := wire.Bye{Reason: *reason.New("go")}
		for _, r := range c.evidence {
			bye.Evidence = append(bye.Evidence, r.Erase().Encode())
		}
		p.say(bye)
		if got := len(bo.eventReasons(replica.EventForked)) > 0; got != c.proves {
			t.Errorf("%s: believed %v", c.name, got)
		}
		_, err := bo.r.Write(bo.now(), "note", nil)
		if (err != nil) != c.proves || err != nil && !reason.Is(err, "device/forked") {
			t.Errorf("%s: then Bo writes: %v", c.name, err)
		}
		bo.commit()
	}
	bo.start()
	bo.r.Unlock(bo.key)
	if _, err := bo.r.Write(bo.now(), "note", nil); err == nil {
		t.Error("after a restart Bo's device signs again")
	}
}

// TestDeviceRemovedDuringPullGetsResponse checks that a device removed during a pull still gets the response. So
// both copies of a data directory get both records and can see who signed what.
func TestDeviceRemovedDuringPullGetsResponse(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	bo.writeAny("note", nil)
	twin := bo.chain()
	bo.writeAny("note", []byte("one"))
	w.pass(3 * time.Second)
	p := w.call(ana, "twin", true).enter(bo.key)
	other := twin.next("note", []byte("other"))
	if said := p.say(wire.Pull{Digest: [32]byte{1}, Tips: []record.ID{other.ID}}); kinds(said) != "probe" {
		t.Fatalf("Ana answers %s", kinds(said))
	}
	said := p.say(records(other))
	if kinds(said) != "records end bye" || !p.closed {
		t.Fatalf("Ana says %s to who forked while it pulled", kinds(said))
	}
	if got := said[0].(wire.Records).Records; !slices.ContainsFunc(got, func(r *record.Record) bool { return r.Device == bo.device() && r.ID != other.ID }) {
		t.Error("the record of the other copy is not in the answer")
	}
}

// TestByeStopsPullResponse checks that a peer's bye stops the response to its pull.
func TestByeStopsPullResponse(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	p := w.call(ana, "Bo", true).enter(bo.key)
	ana.r.Message(ana.now(), p.id, wire.Pull{Digest: [32]byte{1}, Tips: []record.ID{}})
	if said := p.say(wire.Bye{Reason: *reason.New("go")}); len(said) > 0 || !p.closed {
		t.Errorf("Ana says %s to who said bye", kinds(said))
	}
}

// TestInvitersNodeAdmitsNewcomer has a newcomer join at the node of the member who invited it.
func TestInvitersNodeAdmitsNewcomer(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.newcomer("Bo", ana.invite("code", 1, 0))
	l := w.dial(bo, ana)
	if m, ok := ana.coop.People().Person(bo.member()); !ok || m.Status != member.StatusAssociate || m.Name != "Bo" {
		t.Errorf("Bo is %+v, %v", m, ok)
	}
	if got := ana.count(member.KindAdmit); got != 1 {
		t.Errorf("%d admissions, want 1", got)
	}
	if len(ana.eventReasons(replica.EventJoinRequest)) > 0 || strings.Contains(kinds(l.sentMessages[1]), "wait") {
		t.Error("a person was asked")
	}
	if !bo.r.Joined() || len(bo.eventReasons(replica.EventWelcome)) != 1 {
		t.Errorf("Bo did not join: %v", bo.events)
	}
	wantSame(t, ana, bo)
	if _, err := bo.r.Write(bo.now(), coop.KindAck, nil); err != nil {
		t.Errorf("Bo cannot write: %v", err)
	}
}

// TestUnusableInvitesAdmitNobody tries invites that are invalid, or that this node may not admit.
func TestUnusableInvitesAdmitNobody(t *testing.T) {
	for _, c := range []struct {
		name    string
		prepare func(w *world, ana *node) member.Invite
		want    string // part of the expected reason, or empty if the newcomer may wait
	}{
		{"used up", func(w *world, ana *node) member.Invite {
			i := ana.invite("code", 1, 0)
			w.dial(ana, w.newcomer("Chi", i))
			return i
		}, "door/invite(invite/used-up(Mallory, 1, 1))"},
		{"expired", func(w *world, ana *node) member.Invite {
			i := ana.invite("code", 1, w.now.Add(time.Hour).UnixMilli())
			w.now = w.now.Add(time.Hour + time.Second)
			return i
		}, ""},
		{"revoked", func(_ *world, ana *node) member.Invite {
			i := ana.invite("code", 1, 0)
			ana.write(member.KindUninvite, member.NewUninvite(i.Key().Public()))
			return i
		}, "door/invite(invite/revoked(Mallory))"},
		{"unknown", func(w *world, ana *node) member.Invite {
			return member.Invite{Coop: w.coop, Seed: seedOf("made up"), Leader: w.coop}
		}, "door/unknown-code"},
		{"of another co-op", func(w *world, ana *node) member.Invite {
			i := ana.invite("code", 1, 0)
			i.Coop = record.ID(seedOf("other"))
			return i
		}, "door/other-card"},
		{"issued by somebody else", func(w *world, ana *node) member.Invite {
			bo := w.join(ana, "Bo")
			w.decide(ana, proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{bo.member()}}, ana)
			w.decide(ana, proposal.Effect{Kind: proposal.EffectOffice, Member: bo.member(), Name: member.Sponsor, On: true}, ana, bo)
			i := bo.invite("code", 1, 0)
			w.pass(3 * time.Second)
			return i
		}, ""},
		{"at a locked node", func(w *world, ana *node) member.Invite {
			i := ana.invite("code", 1, 0)
			ana.startWith(func(cfg *replica.Config) { cfg.Key = nil })
			return i
		}, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorld(t, "Ana")
			ana := w.nodes[0]
			mallory := w.newcomer("Mallory", c.prepare(w, ana))
			people := ana.coop.People().Members.Len()
			// The node belongs to the code's co-op, but names the right co-op in the handshake.
			p := w.call(ana, "Mallory", true).greet()
			p.sendJoinRequest(mallory.key, must(member.ParseJoinRequest(mallory.joinRequest)).Invite, mallory.joinRequest)
			if got := ana.coop.People().Members.Len(); got != people {
				t.Errorf("%d people, want %d", got, people)
			}
			if c.want != "" {
				checkHandshake(t, p, c.want)
				return
			}
			if got := kinds(p.received); got != "hello proof show ask wait" || p.closed {
				t.Errorf("the node says %q (%s), closed %v", got, p.reason(), p.closed)
			}
			if got := len(ana.eventReasons(replica.EventJoinRequest)); got != 1 {
				t.Errorf("the person was told of %d cards, want 1", got)
			}
			if said := p.say(wire.Pull{Tips: []record.ID{}}); strings.Contains(kinds(said), "records") || !p.closed {
				t.Errorf("who waits pulls and gets %q", kinds(said))
			}
		})
	}
}

// TestNamesakeWaitsForApproval checks that a newcomer needs approval, and is told so, if its name equals or
// resembles that of a current or former member, or if it is a former member.
func TestNamesakeWaitsForApproval(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	i := ana.invite("code", 2, 0)
	other := w.newcomer("bO", i)
	l := w.dial(other, ana)
	if !l.up || len(ana.eventReasons(replica.EventJoinRequest)) == 0 || ana.coop.Introduced(other.device()) {
		t.Fatalf("a second Bo: session %v, admitted %v", l.up, ana.coop.Introduced(other.device()))
	}
	ana.write(member.KindAdmit, admission(other.joinRequest, ana.key))
	w.run()
	if !other.r.Joined() {
		t.Error("admitted by the sponsor, the second Bo has not joined")
	}
	bo.write(member.KindLeave, nil)
	other.write(member.KindLeave, nil)
	w.pass(3 * time.Second)
	j := ana.invite("another code", 9, 0)
	for _, name := range []string{"BO", "B\u043e", "\u0391na", "Tr\u0435asury"} { // letters that are not Latin
		n := w.newcomer(name, j)
		w.dial(n, ana)
		if ana.coop.Introduced(n.device()) {
			t.Errorf("%+q is let in unasked", name)
		}
		if waits := n.eventReasons(replica.EventWaiting); len(waits) == 0 || waits[0] != "wait/by-hand("+name+")" {
			t.Errorf("%+q is told %v", name, waits)
		}
	}
	if n := w.newcomer("Bobo", j); !ana.coop.Introduced(n.device()) {
		if w.dial(n, ana); !ana.coop.Introduced(n.device()) {
			t.Error("who has a name of their own is not let in")
		}
	}
}

// TestAnotherDevicesJoinRequestIsRejected presents a card that another device signed.
func TestAnotherDevicesJoinRequestIsRejected(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.newcomer("Bo", ana.invite("code", 1, 0))
	p := w.call(ana, "Mallory", true).greet()
	p.sendJoinRequest(keyOf("device Mallory"), must(member.ParseJoinRequest(bo.joinRequest)).Invite, bo.joinRequest)
	checkHandshake(t, p, "door/other-card")
	if got := ana.count(member.KindAdmit); got != 0 {
		t.Errorf("%d admissions", got)
	}
}

// TestInviteCanRequireApprovalAtIssuer checks that an invite that requires approval does so at its issuer's node too.
func TestInviteCanRequireApprovalAtIssuer(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	code := member.Invite{Coop: w.coop, Seed: seedOf("code"), Secret: w.secret}
	ana.write(member.KindInvite, member.NewInvite(code.Key().Public(), 1, 0, true))
	code.Leader = ana.coop.State().Last
	bo := w.newcomer("Bo", code)
	w.dial(ana, bo)
	w.pass(3 * time.Second)
	if got := bo.eventReasons(replica.EventWaiting); len(got) != 1 || got[0] != "wait/sponsor" || ana.count(member.KindAdmit) != 0 {
		t.Errorf("Bo is told %q", got)
	}
	ana.write(member.KindAdmit, admission(bo.joinRequest, ana.key))
	w.pass(3 * time.Second)
	if !bo.r.Joined() {
		t.Errorf("Bo was not let in once admitted: %v", bo.events)
	}
}

// TestNewcomerWaitsUntilAdmittedElsewhere has a newcomer wait at a node that did not invite it, until it is admitted
// elsewhere.
func TestNewcomerWaitsUntilAdmittedElsewhere(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	chi := w.newcomer("Chi", ana.invite("code", 1, 0))
	w.pass(3 * time.Second) // Bo learns of the invitation
	w.links[0].close()
	l := w.dial(bo, chi)
	requests := 0
	for _, e := range bo.events {
		if e.Kind == replica.EventJoinRequest && e.Device == chi.device() && string(e.JoinRequest) == string(chi.joinRequest) {
			requests++
		}
	}
	if requests != 1 {
		t.Errorf("Bo is told of %d cards, want 1: %v", requests, bo.events)
	}
	if got := chi.eventReasons(replica.EventWaiting); len(got) != 1 || got[0] != "wait/sponsor" {
		t.Errorf("Chi is told %q", got)
	}
	if got := chi.r.Peers()[0]; got.Live || got.Waits.Code != replica.WaitSponsor {
		t.Errorf("Chi sees %+v", got)
	}
	if len(chi.disk) > 0 {
		t.Errorf("who waits holds %d records", len(chi.disk))
	}
	ana.write(member.KindAdmit, admission(chi.joinRequest, ana.key))
	w.dial(ana, bo)
	w.pass(3 * time.Second)
	if !l.up || !chi.r.Joined() {
		t.Errorf("Chi was not let in once admitted: %v", chi.events)
	}
	wantSame(t, ana, bo, chi)
}

// TestIncompleteNewcomerServesAndWritesNothing interrupts a newcomer's first pull. Until it has everything that its
// invite names, it serves, displays and writes nothing.
func TestIncompleteNewcomerServesAndWritesNothing(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	for range 12 {
		ana.writeAny("note", make([]byte, 60_000))
	}
	w.pass(3 * time.Second)
	chi := w.newcomer("Chi", ana.invite("code", 1, 0))
	w.pass(3 * time.Second)
	l := w.open(ana, chi)
	parts := 0
	l.cut = func(from int, m wire.Message) bool {
		if _, ok := m.(wire.Records); ok && from == 0 {
			parts++
		}
		return parts == 2
	}
	w.run()
	if l.up || len(chi.disk) == 0 {
		t.Fatalf("the pull was not cut: Chi holds %d records", len(chi.disk))
	}
	if chi.r.Joined() {
		t.Fatal("Chi has joined, with half of the records")
	}
	if _, err := chi.r.Write(chi.now(), coop.KindAck, nil); err == nil {
		t.Error("Chi can write, with half of the records")
	}

	t.Run("who pulls from it gets nothing", func(t *testing.T) {
		p := w.call(chi, "Bo", true).enter(bo.key)
		if got := kinds(p.say(wire.Pull{Tips: []record.ID{}})); got != "end" {
			t.Errorf("Chi answers %q", got)
		}
		chi.r.Disconnected(p.id)
	})
	t.Run("gossip is no way around", func(t *testing.T) {
		p := w.call(chi, "Bo", true).enter(bo.key)
		before := len(chi.disk)
		of := &chain{w: w, key: ana.key} // from where Chi holds all there is
		for _, r := range chi.disk {
			if r.Device == ana.device() {
				of.prev = r
			}
		}
		if pass, err := chi.r.Gossip(chi.now(), p.id, []*record.Record{of.next("note", nil)}); pass || err != nil {
			t.Errorf("pass %v, %v", pass, err)
		}
		if chi.commit(); len(chi.disk) != before {
			t.Error("it was taken")
		}
		chi.r.Disconnected(p.id)
	})
	t.Run("it goes on, with another node", func(t *testing.T) {
		half := len(chi.disk)
		chi.start() // also after a restart
		w.pass(3 * time.Second)
		l := w.dial(bo, chi)
		if !chi.r.Joined() {
			t.Errorf("Chi has not joined: %v", chi.events)
		}
		wantSame(t, ana, bo, chi)
		got := 0
		for _, m := range l.sentMessages[0] {
			if rs, ok := m.(wire.Records); ok {
				got += len(rs.Records)
			}
		}
		if want := len(bo.disk) - half; got != want {
			t.Errorf("the rest took %d records, want %d", got, want)
		}
	})
}

// TestNodeStaysJoinedAfterRestart checks that a node is still joined after a restart without peers.
func TestNodeStaysJoinedAfterRestart(t *testing.T) {
	w := newWorld(t, "Ana")
	bo := w.join(w.nodes[0], "Bo")
	w.links[0].close()
	if bo.start(); !bo.r.Joined() {
		t.Fatal("after a restart Bo's node waits to be let in")
	}
	bo.write("doc/create", offer())
}

// TestNewcomerNeverJoinsWrongHistory checks that a newcomer never joins through nodes that lack what its invite names.
func TestNewcomerNeverJoinsWrongHistory(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	i := ana.invite("code", 1, 0)
	i.Leader = record.ID(seedOf("a leader that only another past has"))
	bo := w.newcomer("Bo", i)
	w.dial(ana, bo)
	w.pass(10 * time.Minute)
	if bo.r.Joined() {
		t.Error("Bo joined")
	}
	if _, err := bo.r.Write(bo.now(), coop.KindAck, nil); err == nil {
		t.Error("Bo can write")
	}
}

// TestNewcomerRejectsAnotherCoop has a node that knows the network secret send a newcomer another co-op.
func TestNewcomerRejectsAnotherCoop(t *testing.T) {
	w := newWorld(t, "Ana")
	bo := w.newcomer("Bo", w.nodes[0].invite("code", 1, 0))
	p := w.call(bo, "Mallory", true).enter(keyOf("device Mallory"))
	p.say(records(foundingRecord("Elm Street", "Mallory")))
	if !p.closed || !strings.Contains(p.reason(), "record/refused(A3, record/other-coop(") {
		t.Errorf("closed %v, %q", p.closed, p.reason())
	}
	if len(bo.disk) > 0 {
		t.Error("it was taken")
	}
}

// TestAdditionalDeviceWaitsUntilAdded connects a member's additional device.
func TestAdditionalDeviceWaitsUntilAdded(t *testing.T) {
	setUp := func(t *testing.T) (w *world, ana, phone *node, i member.Invite) {
		w = newWorld(t, "Ana")
		ana = w.nodes[0]
		phone = w.newNode("phone")
		i = member.Invite{Coop: w.coop, Seed: seedOf("code"), Secret: w.secret, Leader: ana.coop.State().Last, Member: ana.member(), Root: ana.root.Public()}
		phone.joinRequest, phone.leader = must(member.NewDeviceRequest(i, "phone", phone.key)).Encode(), i.Leader
		phone.start()
		return w, ana, phone, i
	}
	t.Run("granted", func(t *testing.T) {
		w, ana, phone, i := setUp(t)
		w.dial(ana, phone)
		if got := ana.eventReasons(replica.EventJoinRequest); len(got) != 1 {
			t.Fatalf("Ana is told of %d cards, want 1", len(got))
		}
		if got := phone.eventReasons(replica.EventWaiting); len(got) != 1 || len(phone.disk) > 0 {
			t.Errorf("the phone is told %q and holds %d records", got, len(phone.disk))
		}
		grant := must(must(member.ParseDeviceRequest(phone.joinRequest)).Grant(w.coop, i.Key().Public(), ana.root))
		ana.write(member.KindDeviceAdd, grant.Encode())
		w.run()
		if !phone.r.Joined() {
			t.Errorf("the phone was not let in: %v", phone.events)
		}
		wantSame(t, ana, phone)
	})
	t.Run("of another device", func(t *testing.T) {
		w, ana, phone, _ := setUp(t)
		p := w.call(ana, "Mallory", true).greet()
		p.sendJoinRequest(keyOf("device Mallory"), ana.root.Public(), phone.joinRequest)
		checkHandshake(t, p, "door/card")
	})
}

// TestNewcomerIsAdmittedAfterUnlock has a newcomer arrive while the issuer's node is locked.
func TestNewcomerIsAdmittedAfterUnlock(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	i := ana.invite("code", 1, 0)
	w.pass(3 * time.Second)
	ana.startWith(func(cfg *replica.Config) { cfg.Key = nil })
	bo := w.newcomer("Bo", i)
	l := w.dial(ana, bo)
	w.pass(3 * time.Second)
	ana.r.Unlock(ana.key)
	ana.commit()
	w.pass(3 * time.Minute)
	if !l.up || !bo.r.Joined() {
		t.Errorf("Bo was not let in: %v", bo.events)
	}
}
