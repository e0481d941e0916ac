package replica_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/lab/tier"
	"coop/sync/wire"
)

// learns reports whether a peer received something in plaintext.
func (p *peer) learns(what []byte) bool {
	for _, m := range p.received {
		if bytes.Contains(wire.Encode(m), what) {
			return true
		}
	}
	return false
}

// TestNamesAreForMembers checks that a peer with only the network secret, such as an expelled
// member or the holder of a used invite, learns no name or root key of later members, whichever
// side dials. The reason in a bye has no ids.
func TestNamesAreForMembers(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	bo.write(member.KindLeave, nil)
	w.pass(3 * time.Second)
	used := ana.invite("code for Dan", 1, 0)
	w.dial(ana, w.newcomer("Dan", used))
	chi := w.join(ana, "Chi from the mill")
	next := w.newcomer("Eve from the hill", ana.invite("for Eve", 1, 0))
	root := next.root.Public()
	attackers := map[string]*peer{}
	for _, to := range []*node{ana, chi, next} {
		out := w.call(to, "out of "+to.name, true).greet()
		out.say(out.showMessage(bo.key))
		attackers["who left, at "+to.name] = out

		key := keyOf("device of nobody")
		holder := w.call(to, "holder at "+to.name, true).greet()
		holder.sendJoinRequest(key, used.Key().Public(), joinRequestOf(w.newNode("Finn"), used).Encode())
		attackers["a used code, at "+to.name] = holder

		asks := w.call(to, "asks "+to.name, true).greet()
		asks.say(asks.showMessage(key))
		asks.say(wire.Ask{MAC: mac(used.Key().Public(), true, asks.nonce, asks.transport, asks.theirs, to.transport)})
		attackers["who asks, at "+to.name] = asks
	}
	for name, p := range attackers {
		for _, secret := range [][]byte{[]byte("Chi from"), []byte("Eve from"), root[:]} {
			if p.learns(secret) {
				t.Errorf("%s: hears %q", name, secret)
			}
		}
		for _, of := range []*node{ana, bo, chi} {
			id, device := of.member(), of.device()
			if b := record.Marshal(p.bye().Reason); bytes.Contains(b, id[:]) || bytes.Contains(b, device[:]) {
				t.Errorf("%s: the bye has an id of %s: %s", name, of.name, p.reason())
			}
		}
	}
	if l := w.dial(next, ana); !l.up || !next.r.Joined() {
		t.Errorf("who has the code does not come in: %v", next.events)
	}
	if l := w.dial(next, chi); !l.up || !chi.coop.Stands(next.device()) {
		t.Errorf("Chi, who had not heard of who came, does not let them in: %v", chi.events)
	}
}

// TestUselessCertificateChainCostsLittle sends a useless certificate chain of maximum length from a peer that knows
// only the network secret. An unsolicited vouch must not be processed.
func TestUselessCertificateChainCostsLittle(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	start := keyOf("Mallory 0")
	var vouch []record.Certificate
	for n, of := 1, start; n <= wire.MaxVouch; n++ {
		by := keyOf(fmt.Sprint("Mallory ", n))
		vouch = append(vouch, by.Certify(record.CertificateTerms{Coop: w.coop, Device: of.Public()}))
		of = by
	}
	p := w.call(ana, "Mallory", true).greet()
	p.say(p.showMessage(start))
	p.say(wire.Vouch{Certificates: vouch})
	checkHandshake(t, p, "door/unknown")
	q := w.call(ana, "Ana again", true).enter(ana.key)
	if q.say(wire.Vouch{Certificates: vouch}); !q.closed {
		t.Error("a vouch that nobody asked for does not close the door")
	}
}

// stream answers a pull with records and an end message.
func (p *peer) stream(t *testing.T, rs []*record.Record) {
	t.Helper()
	for len(rs) > 0 && !p.closed {
		n, size := 0, 0
		for n < len(rs) && size < wire.RecordsLen-4096 {
			size += len(rs[n].Encode())
			n++
		}
		p.say(wire.Records{Records: rs[:n], Left: uint64(len(rs) - n)})
		rs = rs[n:]
	}
	p.say(wire.End{})
	if p.closed {
		t.Fatalf("closed: %s", p.reason())
	}
}

// joinRequests returns the first records of many devices, each of which adds itself with a card signed by
// one person's root key.
func (w *world) joinRequests(of *node, name string, n int, last *record.Record) (rs []*record.Record) {
	for i := range n {
		key := keyOf(fmt.Sprint(name, i))
		grant := must(member.SignDeviceGrant(member.DeviceTerms{Coop: w.coop, Name: "n"}, of.root, key))
		rs = append(rs, (&chain{w: w, key: key}).next(member.KindDeviceAdd, grant.Encode(), last))
	}
	return rs
}

// TestOnePersonsDeviceRequestsAreBounded has one person send a thousand device cards while nothing is committed. Only
// the allowed number is accepted, and the cost of applying them is proportional to each message, not to everything
// pending.
func TestOnePersonsDeviceRequestsAreBounded(t *testing.T) {
	tier.Long(t)
	w := newWorld(t, "Ana", "Ben", "Cleo")
	ana := w.nodes[0]
	eve := w.join(ana, "Eve")
	w.pass(time.Minute)
	w.links[0].close()
	p := w.call(ana, "Eve", true).enter(eve.key)
	rs := w.joinRequests(eve, "card ", 1000, ana.disk[len(ana.disk)-1])
	held, folded := len(ana.disk), ana.coop.Work().Folded
	p.stream(t, rs)
	if got := len(ana.disk) - held; got > member.MaxDevices {
		t.Errorf("%d of %d cards were taken, more than %d", got, len(rs), member.MaxDevices)
	}
	if got := ana.coop.Work().Folded - folded; got > 16*member.MaxDevices {
		t.Errorf("%d acts were folded for %d cards", got, len(rs))
	}
	if _, of := ana.coop.Troubles(); of > 2 {
		t.Errorf("they leave %d troubles", of)
	}
}

// TestDifferentDeviceRequestSetsConverge checks that two nodes converge after each has accepted a different maximal set
// of one person's cards. Neither is a teller, whose acks would spread the cards anyway, and her
// accomplices acknowledge the unauthorized ones. So it depends on the rule that all cards of such a
// root are covered.
func TestDifferentDeviceRequestSetsConverge(t *testing.T) {
	v := newVillage(t, 3)
	eve := v.others[0]
	for i, n := range []*node{v.bo, v.cy} {
		helper := &chain{w: v.world, key: v.others[1+i].key}
		note := helper.next("note", nil, v.last)
		n.receiveRecords(append(v.joinRequests(eve, "card for "+n.name, member.MaxDevices-1, v.last), note)...)
		// One is deeper, so it sorts last in every order and is authorized nowhere. At the other
		// node it therefore displaces no card that would need an acknowledgement there.
		late := v.joinRequests(eve, "late card for "+n.name, 1, note)
		n.receiveRecords(late...)
		if n.coop.Stands(late[0].Device) {
			t.Fatalf("all cards at %s stand: there is nothing that her helper covers", n.name)
		}
		n.receiveRecords(helper.next("note", nil, late...))
	}
	v.dial(v.bo, v.cy)
	v.pass(5 * time.Minute)
	wantSame(t, v.bo, v.cy)
}

// TestRepeatedRecordsDoNotExtendPull checks that repeated records keep neither a pull nor its staging area open.
func TestRepeatedRecordsDoNotExtendPull(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	p := w.call(ana, "Eve", true).enter(ana.key)
	r := (&chain{w: w, key: keyOf("stranger"), prev: ana.disk[0]}).next("note", []byte("x"))
	for range 10 {
		p.say(records(r, ana.disk[0]))
		w.pass(20 * time.Second)
		p.listen()
	}
	if !p.closed {
		t.Error("a repeated record held the pull open for 200 seconds")
	}
}

// garbage returns an unacceptable record of the given total size.
func garbage(c *chain, size int) *record.Record { return c.next("note", make([]byte, size-200)) }

// TestOnePersonsDevicesShareStagingLimit checks that one person's devices share a staging limit, and that a flood
// from one of them pauses all.
func TestOnePersonsDevicesShareStagingLimit(t *testing.T) {
	s, a := newAreaStage(t, 0)
	phones := []*peer{s.p}
	for i, r := range s.joinRequests(s.chi, "phone ", 3, s.ana.disk[len(s.ana.disk)-1]) {
		s.ana.receiveRecords(r)
		phones = append(phones, s.call(s.ana, fmt.Sprint("Chi's phone ", i), true).enter(keyOf(fmt.Sprint("phone ", i))))
	}
	quiet := phones[len(phones)-1] // writes no flood
	phones = phones[:len(phones)-1]
	quiet.say(wire.End{})
	chains := make([]*chain, len(phones))
	for i := range chains {
		chains[i] = &chain{w: s.world, key: keyOf(fmt.Sprint("stranger ", i)), prev: s.ana.disk[0]}
	}
	closed := func() (n int) {
		for _, p := range phones {
			if p.closed {
				n++
			}
		}
		return n
	}
	for range stagedFirst / record.MaxBodyLen {
		for i, p := range phones {
			if !p.closed {
				s.ana.r.Message(s.ana.now(), p.id, records(garbage(chains[i], record.MaxBodyLen)))
				p.listen()
			}
		}
		if closed() > 0 {
			break
		}
	}
	if a.peak > stagedFirst || closed() != 1 {
		t.Errorf("%d devices of one person staged %d bytes, %d are sent away", len(phones), a.peak, closed())
	}
	for i, p := range phones {
		if p.closed {
			continue
		}
		if p.say(records(garbage(chains[i], record.MaxBodyLen))); p.closed {
			t.Error("what was dropped still counts")
		}
		p.say(wire.End{})
	}
	if a.open != 0 || a.sum != 0 {
		t.Errorf("%d areas with %d bytes are left", a.open, a.sum)
	}
	before := len(quiet.received)
	quiet.say(wire.Hint{Digest: [32]byte{1}})
	if strings.Contains(kinds(quiet.received[before:]), "pull") {
		t.Error("after a flood another device of the same person is pulled from at once")
	}
}

// TestTrickleDoesNotKeepPullOpen checks that one new record a minute does not keep a pull open, while a steady slow
// link does.
func TestTrickleDoesNotKeepPullOpen(t *testing.T) {
	for name, c := range map[string]struct {
		size int
		held bool
	}{"a drip": {500, false}, "a slow link": {record.MaxBodyLen, true}} {
		w := newWorld(t, "Ana")
		ana := w.nodes[0]
		p := w.call(ana, "Eve", true).enter(ana.key)
		chain := &chain{w: w, key: keyOf("stranger"), prev: ana.disk[0]}
		for range 120 {
			rs := []*record.Record{garbage(chain, c.size)}
			if c.held {
				rs = append(rs, garbage(chain, c.size))
			}
			p.say(records(rs...))
			w.pass(50 * time.Second)
			p.listen()
		}
		if p.closed == c.held {
			t.Errorf("%s, for 100 minutes: closed %v", name, p.closed)
		}
	}
}

// TestDeviceHasOneSession checks that a device has one session per node, and so one staging area.
func TestDeviceHasOneSession(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	first := w.call(ana, "Bo's first", true).enter(bo.key)
	second := w.call(ana, "Bo's second", true).enter(bo.key)
	first.listen()
	if !first.closed || second.closed {
		t.Errorf("two sessions of one device: the first is closed %v, the second %v", first.closed, second.closed)
	}
}
