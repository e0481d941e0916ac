package replica_test

import (
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/sync/replica"
	"coop/sync/wire"
)

// returning returns the node of a person who has an invite and their root key, but none of their
// devices.
func (w *world) returning(who *node, name string) *node {
	n := w.newNode(name)
	grant := must(member.SignDeviceGrant(member.DeviceTerms{Coop: w.coop, Name: name}, who.root, n.key))
	n.joinRequest, n.root, n.leader = grant.Encode(), who.root, w.nodes[0].coop.State().Last
	n.start()
	return n
}

// TestSelfCertifiedDeviceAddsItselfOnce checks that a device with its own card is welcomed, adds itself once, and is
// welcomed by nodes that have not heard of it.
func TestSelfCertifiedDeviceAddsItselfOnce(t *testing.T) {
	w := newWorld(t, "Ana", "Bo", "Chi")
	ana, bo, chi := w.nodes[0], w.nodes[1], w.nodes[2]
	ana.invite("code", 1, 0)
	phone := w.returning(chi, "phone")
	link := w.dial(ana, phone)
	w.pass(3 * time.Second)
	if !phone.r.Joined() || phone.count(member.KindDeviceAdd) != 1 {
		t.Fatalf("the phone joined: %v, with %d cards: %v", phone.r.Joined(), phone.count(member.KindDeviceAdd), phone.events)
	}
	wantSame(t, ana, phone)
	if m, err := ana.coop.People().Author(phone.device()); err != nil || m.ID != chi.member() {
		t.Errorf("the phone is %s's: %v", m.Name, err)
	}
	link.close()

	phone.start() // restart
	w.dial(phone, bo)
	w.pass(3 * time.Second)
	if phone.count(member.KindDeviceAdd) != 1 {
		t.Error("it adds itself twice")
	}
	if !bo.coop.Stands(phone.device()) {
		t.Errorf("Bo, who had not heard of the phone, does not let it in: %v", bo.events)
	}
}

// TestInvalidSelfCertifiedDeviceIsRejected checks that the handshake fails whenever the card's record would not be
// accepted.
func TestInvalidSelfCertifiedDeviceIsRejected(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	bo.write(member.KindLeave, nil)
	w.pass(3 * time.Second)
	stranger := w.newNode("Mallory")
	tests := map[string]struct {
		of   *node
		want string
	}{
		"of somebody who left": {bo, "door/out(member/left(Bo))"},
		"of nobody":            {stranger, "door/unknown-code"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			n := w.returning(test.of, name)
			w.dial(ana, n)
			if got := strings.Join(n.eventReasons(replica.EventHandshakeRefused), " "); got != test.want {
				t.Errorf("the door says %q, want %q", got, test.want)
			}
			if n.r.Joined() || len(n.disk) > 0 {
				t.Errorf("it holds %d records", len(n.disk))
			}
		})
	}
	t.Run("of another device", func(t *testing.T) {
		p := w.call(ana, "Mallory", true).greet()
		p.say(p.showMessage(keyOf("device Mallory")))
		p.say(wire.Vouch{Certificates: []record.Certificate{certify(ana.root, ana, keyOf("device phone"))}})
		checkHandshake(t, p, "door/unknown")
	})
	t.Run("of somebody who left, and whom a sponsor admitted once", func(t *testing.T) {
		p, phone := w.call(ana, "phone", true).greet(), keyOf("device phone")
		p.say(p.showMessage(phone))
		p.say(wire.Vouch{Certificates: []record.Certificate{certify(bo.root, bo, phone), certify(ana.key, bo, bo.key)}})
		checkHandshake(t, p, "door/out(member/left(Bo))")
	})
}

// certify assigns a device to its owner.
func certify(by *record.Private, owner *node, device *record.Private) record.Certificate {
	return by.Certify(record.CertificateTerms{Coop: owner.w.coop, Owner: owner.member(), Device: device.Public()})
}

// recovery returns the recovery request, with new keys, of a person who lost all keys.
func (w *world) recovery(of *node, device string) member.JoinRequest {
	terms := member.JoinRequestTerms{Coop: w.coop, Recovers: of.member(), Name: of.name, DeviceName: device}
	return must(member.NewRecoveryRequest(terms, keyOf(device+" root of "+of.name), keyOf(device+" device of "+of.name)))
}

// TestRecoveryRequestWaitsUnlessMemberLeft checks that a recovery request waits and is told why, and that one for a
// departed member is rejected.
func TestRecoveryRequestWaitsUnlessMemberLeft(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo, chi := w.join(ana, "Bo"), w.join(ana, "Chi")
	chi.write(member.KindLeave, nil)
	w.pass(3 * time.Second)
	call := func(of *node) *peer {
		p := w.call(ana, "new "+of.name, true).greet()
		p.sendJoinRequest(keyOf("new device of "+of.name), of.member(), w.recovery(of, "new").Encode())
		return p
	}
	p := call(bo)
	if wait, ok := p.received[len(p.received)-1].(wire.Wait); !ok || wait.Reason.Code != replica.WaitDecision {
		t.Errorf("Bo hears %v", p.received[len(p.received)-1])
	}
	if n := len(ana.eventReasons(replica.EventJoinRequest)); n != 1 {
		t.Errorf("Ana is told of %d cards", n)
	}
	if p.say(wire.Vouch{JoinRequest: w.recovery(bo, "another").Encode()}); !p.closed {
		t.Error("a session shows a second card")
	}
	checkHandshake(t, call(chi), "door/nobody")
}
