package service_test

import (
	"strings"
	"testing"

	"coop/crdt/rules/member"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/view"
)

// TestSameNamedComputersAreIdentifiedByKey checks that two computers with the same name are identified by their keys,
// in hints too.
func TestSameNamedComputersAreIdentifiedByKey(t *testing.T) {
	_, ana := found(t)
	ana.addDevice("phone")
	ana.addDevice("phone")
	keys := ana.view().Me.Devices
	typed := func(want ...string) {
		t.Helper()
		for i, key := range keys {
			if got := view.TypedDevice(ana.state().People, key); got != want[i] {
				t.Errorf("computer %d is typed %s, want %s", i, got, want[i])
			}
		}
	}
	typed("laptop", keys[1].Short(), keys[2].Short())
	passed := "device/pass-seat(" + keys[0].Short() + ", " + keys[1].Short() + ")"
	ana.refused(computer.RevokeDevice{Device: "laptop"}, "device/has-seat", passed)
	ana.refused(computer.PassSeat{To: "phone"}, "device/several", "phone, 2, "+keys[1].Short())
	ana.mustRun(computer.PassSeat{To: keys[1].Short()})

	seat := func(device string) decide.OpenProposal {
		return decide.OpenProposal{Title: "x", Effects: []string{"tellers:Ana/" + device}}
	}
	ana.refused(seat("phone"), "device/several", "phone, 2, ")
	ana.refused(seat("car"), "device/none", "car")
	ana.mustRun(seat(keys[2].Short()))

	// Removing the other computer makes the name unambiguous again.
	ana.mustRun(computer.RevokeDevice{Device: keys[1].Short(), SeatTo: "laptop"})
	typed("laptop", keys[1].Short(), "phone")
}

// TestTellerNameSkipsEquivocatingComputer checks a name shared by two computers, one of which equivocated. It
// means the other when choosing a teller, and is ambiguous when removing a computer.
func TestTellerNameSkipsEquivocatingComputer(t *testing.T) {
	ana, others := willow(t, "Bo")
	bo := others[0]
	phone, other := bo.addDevice("phone"), bo.addDevice("phone")
	slot := phone.header("-/0")
	phone.add(slot, []byte("a"), phone.key)
	phone.add(slot, []byte("b"), phone.key)
	id := ana.mustRun(decide.OpenProposal{Title: "x", Effects: []string{"tellers:Ana,Bo/phone"}})
	if keys := ana.proposal(id).Effects[0].Keys; keys[1] != other.key.Public() {
		t.Errorf("Bo is to keep the minutes with %s", keys[1].Short())
	}
	bo.refused(computer.RevokeDevice{Device: "phone"}, "device/several", "phone, 2, ")
}

// TestActingForOtherComputerNeedsPhrase checks that acting for another of one's computers needs the recovery phrase.
func TestActingForOtherComputerNeedsPhrase(t *testing.T) {
	_, ana := found(t)
	phone := ana.addDevice("phone")
	out := computer.RevokeDevice{Device: "laptop", SeatTo: "phone"}
	phone.refused(out, "words/needed")
	out.Words = "abandon abandon"
	phone.refused(out, "phrase/length", "24, 2")
	out.Words = strings.Repeat("abandon ", 23) + "art"
	phone.refused(out, "words/of-another", "Ana")
	ana.refused(computer.RevokeDevice{Device: "phone", SeatTo: "laptop"}, "device/no-seat")
	phone.refused(computer.RevokeDevice{Device: "toaster"}, "device/none", "toaster")
	phone.refused(computer.RevokeDevice{Device: "phone"}, "device/this-one")
	ana.mustRun(computer.PassSeat{To: "phone"})

	// Named as a teller again, Ana keeps the seat where it is.
	id := ana.mustRun(decide.OpenProposal{Title: "Tellers", Effects: []string{"tellers:Ana"}})
	if p := ana.proposal(id); p.Effects[0].Keys[0] != phone.key.Public() {
		t.Error("to name Ana as a teller moves her seat to another computer")
	}
	ana.mustRun(computer.PassSeat{To: "laptop"}) // signed by the root key, which is on this computer
	out.Words = ana.words
	phone.mustRun(out)
	if tellers := ana.state().People.Tellers; len(tellers) != 1 || tellers[0] != phone.key.Public() {
		t.Errorf("the minutes are kept by %v", tellers)
	}
	tablet := phone.addDevice("tablet")
	tablet.mustRun(computer.RevokeDevice{Device: "tablet", Here: true})
	if ana.state().People.Stands(tablet.key.Public()) {
		t.Error("who means this very computer did not take it out")
	}
}

// TestLeavingNeedsConfirmationAndNoSeat checks that leaving needs the co-op's name as confirmation, and that a
// teller must be replaced first.
func TestLeavingNeedsConfirmationAndNoSeat(t *testing.T) {
	ana, others := willow(t, "Bo")
	ana.refused(people.Leave{Coop: "Willow"}, "leave/name", "Willow Street")
	ana.refused(people.Leave{Coop: "Willow Street"}, "leave/teller", "tellers/propose(["+others[0].key.Public().Short()+"])")
	bo := others[0].id()
	others[0].mustRun(people.Leave{Coop: "Willow Street"})
	if m, _ := ana.state().People.Members.Get(bo); m.Status != member.StatusLeft {
		t.Errorf("Bo is %s", m.Status)
	}
}

// TestMemberForwardsAndSponsorAdmits checks that an ordinary member forwards a join request and a sponsor
// approves it. A forwarded request never stands in for a direct one with the same name,
// and a verification code is never taken for a name.
func TestMemberForwardsAndSponsorAdmits(t *testing.T) {
	ana, others := willow(t, "Bo")
	bo := others[0]
	_, first := ana.newcomer(ana, "Chi")
	_, second := ana.newcomer(ana, "Chi")
	ana.mustRun(people.TakeBackInvite{Invite: first.Invite.String()})
	ana.receiveJoinRequest(first)
	ana.refused(people.Admit{Who: "Chi"}, "invite/revoked", "Chi")
	bo.refused(people.Admit{Who: "Chi"}, "card/none", "Chi")
	bo.receiveJoinRequest(second)
	bo.mustRun(people.Admit{Who: "Chi"})

	words := view.WordsOf(first.Encode())
	_, called := ana.newcomer(ana, words)
	bo.receiveJoinRequest(called)
	bo.mustRun(people.Admit{Who: called.Device.Short()})
	ana.refused(people.Admit{Who: words}, "invite/revoked", "Chi")

	ana.refused(people.Admit{Who: "Chi"}, "card/several", first.Device.Short(), second.Device.Short())
	ana.mustRun(people.Admit{Who: second.Device.Short()})
	if people := ana.state().People; !people.Devices.Has(second.Device) || people.Devices.Has(first.Device) {
		t.Error("Chi did not come by the card that was carried")
	}
	_, namesake := ana.newcomer(ana, "bo")
	ana.receiveJoinRequest(namesake)
	ana.refused(people.Admit{Who: "bo"}, "newcomer/doubted", "newcomer/like-member(Bo")
	ana.mustRun(people.Admit{Who: "bo", Sure: true})
}

// TestOldNameDoesNotResolveAfterRename checks that the new name is used everywhere, and that the old one does not
// silently resolve to its former or a later holder.
func TestOldNameDoesNotResolveAfterRename(t *testing.T) {
	w, ana := found(t)
	bo := w.join(ana, "Bo")
	bo.refused(people.Rename{Name: "ana"}, "member/name-taken", "ana, "+ana.id().Short())
	bo.refused(people.Rename{Name: "Ana", Sure: true}, "member/name-taken")
	bo.refused(people.Rename{Name: "\u0410na"}, "rename/doubted", "rename/like-member") // Cyrillic
	bo.refused(people.Rename{Name: "Treasur\u0443"}, "rename/doubted", "newcomer/like-treasury")
	bo.refused(people.Rename{Name: "treasury"}, "member/name", "name/treasury")
	bo.mustRun(people.Rename{Name: "Rene\u0301"})
	pay := func(who string) payments.Pay { return payments.Pay{Who: who, Amount: "1 hour"} }
	ana.mustRun(pay("Ren\u00e9"))
	ana.refused(pay("Bo"), "member/renamed", bo.id().Short()+", Bo")

	second, request := w.newcomer(ana, "Bo")
	ana.receiveJoinRequest(request)
	ana.refused(people.Admit{Who: "Bo"}, "newcomer/doubted", "newcomer/like-former(Ren\u00e9, ")
	ana.mustRun(people.Admit{Who: "Bo", Sure: true})
	ana.refused(pay("Bo"), "member/several", "member/apart-former")
	if got, want := view.NewLabels(w.state()).Name(second.id()), "Bo ("+second.id().Short()+")"; got != want {
		t.Errorf("who has the name that another had is called %q, want %q", got, want)
	}
}
