package coop_test

import (
	"fmt"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// authorization is a node's verdict on a device's authorization.
type authorization struct{ introduced, authorized, byLog bool }

func (d *testDevice) standing(device record.Key) authorization {
	return authorization{d.c.Introduced(device), d.c.Stands(device), d.c.StandsByLog(device)}
}

// TestDeviceIsAuthorizedUntilRemovalCommits checks that a device is authorized from its provisional admission
// until its removal is committed.
func TestDeviceIsAuthorizedUntilRemovalCommits(t *testing.T) {
	_, ds := found(t, "Ana", "Ben")
	ana, ben := ds[0], ds[1]
	request := ana.invited("Cleo")
	equal(t, "before the admission", ana.standing(request.Device), authorization{})
	refuse(t, fmt.Sprint(ana.c.WhyNot(request.Device)), "device/unknown(")
	equal(t, "a founder", ana.standing(ben.device()), authorization{true, true, true})

	ana.act(member.KindAdmit, member.Admit(request, ana.key))
	cleo := ana.w.desk("Cleo", "Cleo", ana.held)
	equal(t, "admitted, not committed", ana.standing(cleo.device()), authorization{true, true, false})
	commitAll(ana, ben)
	equal(t, "admitted, committed", ana.standing(cleo.device()), authorization{true, true, true})
	equal(t, "why not", ana.c.WhyNot(cleo.device()), nil)

	phone := cleo.pull(ana).addDevice("Cleo's phone")
	ana.pull(cleo)
	equal(t, "a further device, not committed", ana.standing(phone.device()), authorization{true, true, false})
	commitAll(ana, ben)
	cleo.pull(ana).act(member.KindRevoke, member.NewRevoke(phone.device()))
	ana.pull(cleo)
	equal(t, "acts of a device that was revoked, not committed", ana.c.People().Stands(phone.device()), false)
	equal(t, "revoked, not committed", ana.standing(phone.device()), authorization{true, true, true})
	commitAll(ana, ben)
	equal(t, "revoked, committed", ana.standing(phone.device()), authorization{true, false, false})
	refuse(t, fmt.Sprint(ana.c.WhyNot(phone.device())), "device/revoked(")

	cleo.pull(ana).act(member.KindLeave, nil)
	ana.pull(cleo)
	equal(t, "left, not committed", ana.standing(cleo.device()), authorization{true, true, true})
	commitAll(ana, ben)
	equal(t, "left, committed", ana.standing(cleo.device()), authorization{true, false, false})
	refuse(t, fmt.Sprint(ana.c.WhyNot(cleo.device())), "member/left(")
}

// TestUncommittedRemovalSparesIntroducedPeople checks that an uncommitted removal does not affect the people whom
// the removed device introduced.
func TestUncommittedRemovalSparesIntroducedPeople(t *testing.T) {
	w, ds := found(t, "Ana", "Ben")
	ana, ben := ds[0], ds[1]
	phone := ben.addDevice("Ben's phone")
	sync(ana, ben, phone)
	commitAll(ana, ben)
	sync(w.desks...)

	// Ben revokes his phone, which concurrently admits Cleo.
	ben.act(member.KindRevoke, member.NewRevoke(phone.device()))
	for range 5 {
		phone.ack() // so that the revocation comes first in the order
	}
	cleo := phone.join("Cleo")
	ana.pull(ben, cleo)
	refuse(t, ana.problem(admissionOf(t, ana, cleo)), "revoked")
	equal(t, "Cleo, whom only a removed device admitted", ana.standing(cleo.device()), authorization{true, true, false})
	commitAll(ana, ben)
	equal(t, "Cleo once the removal is committed", ana.standing(cleo.device()), authorization{})
	equal(t, "Ben's phone", ana.standing(phone.device()), authorization{true, false, false})
	same(ana, &testDevice{w: w, name: "a refold", c: replay(t, shuffled(ana.held, 3))})
}

func admissionOf(t *testing.T, d, of *testDevice) record.ID {
	t.Helper()
	ref, ok := d.c.History().IntroducedBy(of.device())
	if !ok {
		t.Fatalf("nothing introduces %s", of.name)
	}
	return d.c.History().ID(ref)
}

// TestOnlyAuthorizedRecordsAreAcceptable checks which records a node accepts from a peer in their own right.
func TestOnlyAuthorizedRecordsAreAcceptable(t *testing.T) {
	w, ds := found(t, "Ana", "Ben")
	ana, ben := ds[0], ds[1]
	gone, cleo := ana.join("Gone"), ana.join("Cleo")
	commitAll(ana, ben)
	sync(w.desks...)
	gone.act(member.KindLeave, nil)
	twin := w.desk("Cleo", "Cleo", cleo.held)
	cleo.ack()
	twin.offer("Pears")
	ben.addDevice("Ben's old device")
	ben.act(member.KindRevoke, member.NewRevoke(key("Ben's old device").Public()))
	ana.pull(gone, cleo, twin, ben)
	commitAll(ana, ben)

	// card returns the record by which a new device adds itself.
	request := func(who, name string) *record.Record {
		return w.desk(who, name, ana.held).sign(member.KindDeviceAdd, w.deviceGrant(who, name))
	}
	forkedRequest := request("Ben", "Ben's forked device")
	newDevice := w.desk("Ben", "Ben's forked device", ana.held)
	other := newDevice.sign(member.KindDeviceAdd, w.deviceGrant("Ben", "Ben's forked device"))
	newcomer := ana.sign(member.KindAdmit, member.Admit(ana.invited("Dora"), ana.key))
	first := request("Ben", "Ben's next device")
	h := first.Header
	h.Seq, h.Prev, h.Parents, h.Depth = 2, first.ID, nil, h.Depth+1
	again, err := record.New(h, first.Body, key("Ben's next device"))
	if err != nil {
		t.Fatal(err)
	}
	tests := []struct {
		name string
		r    *record.Record
		want bool
	}{
		{"the founding record", ana.held[0], true},
		{"a record of a device that stands", ben.sign(coop.KindAck, nil), true},
		{"an act of a device that stands and has no effect", ben.sign("new/thing", nil), true},
		{"the admission of a newcomer", newcomer, true},
		{"the own card of a new device", request("Ben", "Ben's new device"), true},
		{"a record of somebody who left", gone.sign(coop.KindAck, nil), false},
		{"the own card of a new device of somebody who left", request("Gone", "Gone's new device"), false},
		{"the own card of a new device, as its second record", again, false},
		{"the own card of a device that was revoked", request("Ben", "Ben's old device"), false},
		{"a record of a forked device", cleo.sign(coop.KindAck, nil), false},
		{"the own card of a new device of somebody whose other device forked", request("Cleo", "Cleo's new device"), true},
		{"a record of a stranger", (&testDevice{w: w, key: key("stranger"), c: ana.c}).sign(coop.KindAck, nil), false},
		{"a device's first record with the card of another", (&testDevice{w: w, key: key("thief"), c: ana.c}).sign(member.KindDeviceAdd, w.deviceGrant("Ben", "Ben's new device")), false},
		{"a device's first record with half a card", (&testDevice{w: w, key: key("thief"), c: ana.c}).sign(member.KindDeviceAdd, w.deviceGrant("Ben", "thief")[:99]), false},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			equal(t, "takeable", ana.c.Takeable(test.r), test.want)
		})
	}
	equal(t, "the founding record, for who holds nothing", coop.New(nil).Takeable(ana.held[0]), true)
	equal(t, "anything else, for who holds nothing", coop.New(nil).Takeable(ben.sign(coop.KindAck, nil)), false)

	ana.add(forkedRequest)
	ana.c.Changed() // within a stream it may be judged as if the card came later
	equal(t, "more of a device that has come by its card", ana.c.Takeable(newDevice.sign(coop.KindAck, nil)), true)
	ana.add(other)
	equal(t, "the own card of a device that forked", ana.c.Takeable(other), false)

	// A person whose joining and leaving are both uncommitted may still add a
	// device.
	brief := ana.join("Finn")
	brief.act(member.KindLeave, nil)
	ana.pull(brief)
	equal(t, "Finn", ana.member(brief).Status, member.StatusLeft)
	equal(t, "a card of somebody who left, not committed", ana.c.Takeable(request("Finn", "Finn's new device")), true)
	commitAll(ana, ben)
	equal(t, "a card of somebody who left, committed", ana.c.Takeable(request("Finn", "Finn's new device")), false)

	for i := range member.MaxDevices {
		ben.pull(ana).write(member.KindDeviceAdd, w.deviceGrant("Ben", fmt.Sprint("many ", i)))
		ana.pull(ben)
	}
	equal(t, "devices of Ben", len(ana.member(ben).Devices), member.MaxDevices)
	commitAll(ana, ben)
	equal(t, "one device too many", ana.c.Takeable(request("Ben", "Ben's last device")), false)
}

// TestRecoveryReplacesRootForDeviceRequests checks that the old root key's cards stop counting when a
// recovery is committed, and the new key's count as soon as it is known.
func TestRecoveryReplacesRootForDeviceRequests(t *testing.T) {
	w, ana, ben, cleo, _, _ := village(t)
	request, err := member.NewRecoveryRequest(member.JoinRequestTerms{Coop: w.id, Recovers: cleo.id(), Name: "Cleo", DeviceName: "new"}, rootOf("Cleo again"), key("Cleo again"))
	if err != nil {
		t.Fatal(err)
	}
	ben.decide([]*testDevice{cleo, w.desks[3]}, proposal.Effect{Kind: proposal.EffectRecover, Member: cleo.id(), Body: request.Encode()})
	ana.pull(ben)
	old := (&testDevice{w: w, key: key("old"), c: ana.c}).sign(member.KindDeviceAdd, w.deviceGrant("Cleo", "old"))
	fresh := (&testDevice{w: w, key: key("fresh"), c: ana.c}).sign(member.KindDeviceAdd, w.deviceGrant("Cleo again", "fresh"))
	equal(t, "old device, not committed", ana.standing(cleo.device()), authorization{true, true, true})
	equal(t, "new device, not committed", ana.standing(key("Cleo again").Public()), authorization{true, true, false})
	equal(t, "card of the old root, not committed", ana.c.Takeable(old), true)
	equal(t, "card of the new root, not committed", ana.c.Takeable(fresh), true)
	ana.ack()
	equal(t, "old device, committed", ana.standing(cleo.device()), authorization{true, false, false})
	equal(t, "new device, committed", ana.standing(key("Cleo again").Public()), authorization{true, true, true})
	equal(t, "card of the old root, committed", ana.c.Takeable(old), false)
	equal(t, "card of the new root, committed", ana.c.Takeable(fresh), true)
	ana.add(fresh)
	equal(t, "problem of the card", ana.problem(fresh.ID), "")
	equal(t, "Cleo's devices", len(ana.member(cleo).Devices), 2)
}

// TestUnauthorizedRecordsAwaitAcknowledgement checks that an unauthorized device's records are uncovered until a
// committed, authorized device acknowledges them.
func TestUnauthorizedRecordsAwaitAcknowledgement(t *testing.T) {
	w, ds := found(t, "Ana", "Ben")
	ana, ben := ds[0], ds[1]
	cleo := ana.join("Cleo")
	commitAll(ana, ben)
	sync(w.desks...)
	bare := func(d *testDevice) (ids []record.ID) {
		for _, ref := range d.c.Uncovered(d.device()) {
			ids = append(ids, d.c.History().ID(ref))
		}
		return ids
	}
	phone := cleo.addDevice("Cleo's phone")
	sync(ana, cleo, phone)
	commitAll(ana, ben)
	phone.pull(ana)
	cleo.pull(ana).act(member.KindRevoke, member.NewRevoke(phone.device()))
	ana.pull(cleo)
	late := phone.offer("Pears") // written before Cleo's phone learned of it
	commitAll(ana, ben)
	equal(t, "bare at Ana's", len(bare(ana)), 0)
	fresh := ana.sign(member.KindAdmit, member.Admit(ana.invited("Dora"), ana.key))
	ana.add(fresh)
	dora := w.desk("Dora", "Dora", ana.held)

	ana.pull(phone)
	ben.pull(ana)
	equalSlices(t, "bare at Ana's once she holds it", bare(ana), []record.ID{late})
	dora.pull(ana)
	dora.ack()
	ana.pull(dora)
	ben.pull(dora)
	equalSlices(t, "bare although somebody has it in their past whom the minutes do not know", bare(ana), []record.ID{late})
	equal(t, "bare for Dora, who wrote so herself", len(bare(dora)), 0)
	ben.ack()
	ana.pull(ben)
	equal(t, "bare once Ben covers it", len(bare(ana)), 0)
	more := phone.offer("Plums")
	ana.pull(phone)
	equalSlices(t, "bare when more comes", bare(ana), []record.ID{more})

	twin := w.desk("Cleo", "Cleo", cleo.held)
	a, b := cleo.ack(), twin.offer("Figs")
	ana.pull(cleo, twin)
	equal(t, "bare with both branches of a fork", len(bare(ana)), 3)
	ana.ack()
	equal(t, "bare once Ana covers all", len(bare(ana)), 0)
	for _, id := range []record.ID{a, b} {
		ref, _ := ana.c.History().Find(id)
		tip := ana.c.History().TipsOf(ana.device())[0]
		equal(t, "in the past of the cover", ana.c.History().InPast(ref, tip), true)
	}
}

// TestEquivocationExcludesDevice checks that the first of two records with one sequence number takes
// effect, both are kept as proof, the device is excluded, and its owner can use
// another.
func TestEquivocationExcludesDevice(t *testing.T) {
	w, ana, ben, cleo, _, _ := village(t)
	phone := ben.addDevice("Ben's phone")
	commitAll(ana.pull(ben))
	sync(w.desks...)
	twin := w.desk("Ben", "Ben", ben.held)
	one, other := ben.pay(w.id, 100), twin.pay(w.id, 200)
	later := ben.pay(w.id, 10)
	laterThere := twin.pay(w.id, 20)
	figs, seen := twin.offer("Figs"), twin.ack()

	here := w.desk("Cleo", "here", cleo.held).pull(ben, twin)
	there := w.desk("Cleo", "there", cleo.held).pull(twin, ben)
	same(here, there)
	s := here.c.State()
	first, second, won := one, other, int64(100)
	if here.problem(one) != "" {
		first, second, won = other, one, 200
	}
	equal(t, "the first in the order", here.problem(first), "")
	for _, id := range []record.ID{second, later, laterThere, figs, seen} {
		refuse(t, here.problem(id), "device/forked("+ben.device().Short())
	}
	equal(t, "what the treasury has", here.balance(w.id), won)
	equal(t, "a content is not lost for all that", s.Listings.Has(figs), true)
	d, _ := s.People.Devices.Get(ben.device())
	equal(t, "forked", d.Forked, true)
	equal(t, "the second record", d.Second, second)
	a, b, ok := here.c.History().Fork(ben.device())
	shown := map[record.ID]bool{here.c.History().ID(a): true, here.c.History().ID(b): true}
	if !ok || !shown[one] || !shown[other] {
		t.Errorf("evidence: got %v, %v, want %s and %s", shown, ok, one.Short(), other.Short())
	}
	equal(t, "the device", here.standing(ben.device()), authorization{true, false, false})
	refuse(t, fmt.Sprint(here.c.WhyNot(ben.device())), "device/forked")
	equal(t, "Ben", here.member(ben).Status, member.StatusMember)

	phone.pull(here)
	phone.pay(w.id, 1)
	equal(t, "nothing is bare once the phone has the old tips in its past", len(phone.c.Uncovered(phone.device())), 0)
	ana.pull(phone).ack()
	equal(t, "with the teller too", ana.problem(first), "")
	equal(t, "what the treasury has in the minutes", ana.c.State().Committed.Ledger.Account(ledger.AccountKey{Unit: "hour", Owner: w.id}).Balance, won+1)
}

// TestCommittedSideOfEquivocationWins checks that the committed side of a fork wins, even if the
// other has less depth.
func TestCommittedSideOfEquivocationWins(t *testing.T) {
	w, ana, ben, _, _, _ := village(t)
	twin := w.desk("Ben", "Ben", ben.held)
	for range 5 {
		ana.ack()
	}
	ben.pull(ana)
	deep, flat := ben.pay(w.id, 100), twin.pay(w.id, 200)
	ana.pull(ben).ack()
	equal(t, "before the fork is known", ana.problem(deep), "")
	ana.pull(twin)
	equal(t, "the committed one", ana.problem(deep), "")
	refuse(t, ana.problem(flat), "device/forked("+ben.device().Short())
	ana.ack()
	equal(t, "the committed one", ana.problem(deep), "")
	equal(t, "what the treasury has", ana.balance(w.id), 100)
}

// TestEquivocatingTellerKeepsSeatUntilPassed checks that a forked teller keeps its seat until its root key
// passes it on.
func TestEquivocatingTellerKeepsSeatUntilPassed(t *testing.T) {
	w, ds := found(t, "Ana", "Ben", "Cleo")
	ana, ben, cleo := ds[0], ds[1], ds[2]
	phone := ben.addDevice("Ben's phone")
	sync(w.desks...)
	commitAll(ana, cleo)
	sync(w.desks...)
	twin := w.desk("Ben", "Ben", ben.held)
	ben.ack()
	twin.offer("Figs")
	sync(ana, cleo, phone, ben, twin)
	commitAll(ana, cleo)
	equal(t, "Ben's seat", ana.c.People().Tellers[1], ben.device())
	phone.pull(ana)
	refuse(t, phone.problem(phone.write(member.KindSeatPass, phone.c.People().NewSeatPass(ben.device(), phone.device(), true, nil))), "seat/by-another("+ben.device().Short())
	phone.act(member.KindSeatPass, phone.c.People().NewSeatPass(ben.device(), phone.device(), true, rootOf("Ben")))
	equalSlices(t, "tellers", phone.c.People().Tellers, []record.Key{ana.device(), phone.device(), cleo.device()})
	ana.pull(phone)
	commitAll(ana, cleo)
	for range 3 {
		for _, d := range []*testDevice{ana, phone, cleo} {
			d.pull(ana, phone, cleo).ack()
		}
	}
	s := phone.pull(ana, cleo).c.State()
	equal(t, "epochs", len(s.Epochs), 2)
	equalSlices(t, "tellers in the minutes", s.Committed.People.Tellers, []record.Key{ana.device(), phone.device(), cleo.device()})
	paid := phone.pay(w.id, 1)
	commitAll(phone, cleo)
	equal(t, "the new seat counts", phone.c.State().InLog(paid), true)
}
