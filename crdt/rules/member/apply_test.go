package member_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
)

func invite(name string, uses uint32) []byte {
	return member.NewInvite(key(name).Public(), uses, 0, false)
}

func TestInviteIsIssuedOnce(t *testing.T) {
	w := found(t, "Ana")
	w.join("Chi")
	ana := deviceOf("Ana")
	refuse(t, w.act(deviceOf("Chi"), member.KindInvite, invite("i", 1)), "member/no-sponsor", w.id("Chi"))
	refuse(t, w.act(ana, member.KindInvite, invite("i", 0)), "invite/uses", 0, member.MaxUses)
	refuse(t, w.act(ana, member.KindInvite, invite("i", member.MaxUses+1)), "invite/uses", 1001, member.MaxUses)
	refuse(t, w.act(ana, member.KindInvite, member.NewInvite(smallOrder, 1, 0, false)), "small order")
	refuse(t, w.act(ana, member.KindInvite, member.NewInvite(key("i").Public(), 1, -1, false)), "invite/end")
	refuse(t, w.act(ana, member.KindInvite, member.NewInvite(key("i").Public(), 1, record.MaxTime+1, false)), "invite/end")
	refuse(t, w.act(ana, member.KindInvite, nil), "act/unreadable")
	w.must(w.act(ana, member.KindInvite, member.NewInvite(key("i").Public(), member.MaxUses, 1e12, false)))
	refuse(t, w.act(ana, member.KindInvite, invite("i", 1)), "invite/issued-before", key("i"))
	want := member.Invitation{Key: key("i").Public(), By: w.id("Ana"), Uses: member.MaxUses, Expires: 1e12}
	if got, _ := w.Invites.Get(want.Key); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestOnlySponsorsWhoAreMembersInvite(t *testing.T) {
	w := found(t, "Ana", "Bo")
	w.join("Chi")
	w.must(w.MakeMember([]record.ID{w.id("Chi")}))
	refuse(t, w.act(deviceOf("Chi"), member.KindInvite, invite("i", 1)), "member/no-sponsor")
	w.must(w.SetOffice(w.id("Chi"), member.Treasurer, true))
	refuse(t, w.act(deviceOf("Chi"), member.KindInvite, invite("i", 1)), "member/no-sponsor")
	w.must(w.SetOffice(w.id("Chi"), member.Sponsor, true))
	w.must(w.act(deviceOf("Chi"), member.KindInvite, invite("i", 1)))
	w.must(w.SetOffice(w.id("Chi"), member.Sponsor, false))
	refuse(t, w.act(deviceOf("Chi"), member.KindInvite, invite("j", 1)), "member/no-sponsor")
}

func TestRevokedInviteAdmitsNobody(t *testing.T) {
	w := found(t, "Ana", "Bo", "Chi")
	w.join("Dee")
	body := func(name string) []byte { return member.NewUninvite(key(name).Public()) }
	for _, name := range []string{"i", "j"} {
		w.must(w.act(deviceOf("Ana"), member.KindInvite, invite(name, 1)))
	}
	for _, office := range []string{member.Sponsor, member.Treasurer, member.Moderator} {
		w.must(w.SetOffice(w.id("Bo"), office, false))
		if office != member.Sponsor {
			w.must(w.SetOffice(w.id("Ana"), office, false))
		}
	}
	refuse(t, w.act(deviceOf("Dee"), member.KindUninvite, body("i")), "invite/of-another", w.id("Dee"), key("i"))
	refuse(t, w.act(deviceOf("Bo"), member.KindUninvite, body("i")), "invite/of-another", w.id("Bo"), key("i"))
	refuse(t, w.act(deviceOf("Ana"), member.KindUninvite, body("k")), "invite/unknown", key("k"))
	w.must(w.act(deviceOf("Chi"), member.KindUninvite, body("i")))
	refuse(t, w.act(deviceOf("Ana"), member.KindUninvite, body("i")), "invite/revoked-before", key("i"))
	w.must(w.SetOffice(w.id("Ana"), member.Sponsor, false))
	w.must(w.act(deviceOf("Ana"), member.KindUninvite, body("j")))
	refuse(t, w.admit("Chi", w.joinRequest("Eli", "i")), "invite/revoked", "Eli")
}

func TestAdmissionNeedsSponsorAndInvite(t *testing.T) {
	w := found(t, "Ana", "Bo")
	w.must(w.act(deviceOf("Ana"), member.KindInvite, invite("i", 2)))
	chi := w.joinRequest("Chi", "i")
	w.must(w.admit("Bo", chi))
	m := w.get("Chi")
	if m.Status != member.StatusAssociate || m.Name != "Chi" || m.SponsoredBy != w.id("Bo") || m.Offices != nil || m.Root != chi.Root {
		t.Errorf("got %+v", m)
	}
	if !w.Stands(chi.Device) || slices.Contains(w.Voters(), m.ID) {
		t.Error("an associate's device must stand, without a vote")
	}
	if d, _ := w.Devices.Get(chi.Device); d.Name != "phone" || d.Member != m.ID {
		t.Errorf("got the device %+v", d)
	}
	refuse(t, w.admit("Ana", chi), "member/admitted-before", "Chi", w.id("Chi"))
	if i, _ := w.Invites.Get(key("i").Public()); i.Used != 1 {
		t.Errorf("got %d uses, want 1: a Problem uses no invite", i.Used)
	}
	w.must(w.admit("Ana", w.joinRequest("Dee", "i")))
	refuse(t, w.admit("Ana", w.joinRequest("Eli", "i")), member.UsedUp, "Eli", 2, 2)
	refuse(t, w.admit("Chi", w.joinRequest("Eli", "i")), "member/no-sponsor", w.id("Chi"))
	refuse(t, w.admit("Ana", w.joinRequest("Eli", "unheard")), "invite/unknown", key("unheard"))
	refuse(t, w.act(deviceOf("Ana"), member.KindAdmit, nil), "act/unreadable")
}

func TestAdmitRefusesInvalidRequests(t *testing.T) {
	w := found(t, "Ana", "Bo")
	w.must(w.act(deviceOf("Ana"), member.KindInvite, invite("i", 9)))
	type terms = *member.JoinRequestTerms
	request := func(change func(terms), root, device *record.Private) member.JoinRequest {
		signed := w.joinRequestTerms("Chi")
		change(&signed)
		c, err := member.NewJoinRequest(signed, key("i"), root, device)
		w.must(err)
		return c
	}
	same := func(terms) {}
	recovery, err := member.NewRecoveryRequest(recoveryTerms(w, "Bo"), key("r"), key("d"))
	w.must(err)
	tests := map[string]struct {
		request member.JoinRequest
		says    string
	}{
		"another co-op":     {request(func(c terms) { c.Coop = record.ID{9} }, key("r"), key("d")), "card/other-coop"},
		"another agreement": {request(func(c terms) { c.Agreement[0]++ }, key("r"), key("d")), "card/other-agreement"},
		"same person":       {request(same, rootOf("Bo"), key("d")), formatReason("member/admitted-before", "Chi", w.id("Bo"))},
		"same device":       {request(same, key("r"), deviceOf("Bo")), formatReason("device/added-before", deviceOf("Bo"), w.id("Bo"))},
		"a recovery":        {recovery, "card/recovers(Bo)"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			refuse(t, w.admit("Ana", tt.request), tt.says)
			refuse(t, w.act(deviceOf("Ana"), member.KindIntroduce, tt.request.Encode()), tt.says)
			refuse(t, w.CheckInvite(tt.request), tt.says)
		})
	}
	flipped(member.Admit(w.joinRequest("Chi", "i"), deviceOf("Ana")), func(at int, b []byte) {
		c := w.clone()
		if c.act(deviceOf("Ana"), member.KindAdmit, b) == nil {
			t.Errorf("byte %d changed: admitted", at)
		}
	})
}

// TestInviteLivesWithItsIssuer checks that an invite stops working when its issuer is removed or is
// no longer a sponsor.
func TestInviteLivesWithItsIssuer(t *testing.T) {
	tests := map[string]func(w *world) error{
		"no sponsor": func(w *world) error { return w.SetOffice(w.id("Bo"), member.Sponsor, false) },
		"left": func(w *world) error {
			w.must(w.SetTellers([]record.Key{deviceOf("Ana").Public()}))
			return w.act(deviceOf("Bo"), member.KindLeave, nil)
		},
		"expelled": func(w *world) error {
			w.must(w.SetTellers([]record.Key{deviceOf("Ana").Public()}))
			return w.Expel(w.id("Bo"), member.MinRemain)
		},
	}
	for name, remove := range tests {
		t.Run(name, func(t *testing.T) {
			w := found(t, "Ana", "Bo", "Chi", "Dee")
			w.must(w.act(deviceOf("Bo"), member.KindInvite, invite("i", 1)))
			w.must(w.CheckInvite(w.joinRequest("Eli", "i")))
			w.must(remove(w))
			refuse(t, w.admit("Ana", w.joinRequest("Eli", "i")), "invite/by-no-sponsor", "Eli", w.id("Bo"))
		})
	}
}

func TestForwardedRequestsAreLimitedPerMember(t *testing.T) {
	w := found(t, "Ana", "Bo")
	w.must(w.act(deviceOf("Bo"), member.KindIntroduce, w.joinRequest("Dee", "i").Encode()))
	for i := range member.MaxCarried + 1 {
		w.must(w.act(deviceOf("Ana"), member.KindIntroduce, w.joinRequest(fmt.Sprint("No. ", i), "i").Encode()))
	}
	if w.Carried.Len() != member.MaxCarried+1 || w.Carried.Has(w.id("No. 0")) || !w.Carried.Has(w.id("Dee")) {
		t.Errorf("%d cards wait, want Bo's and Ana's latest", w.Carried.Len())
	}
}

func TestForwardingAdmitsNobody(t *testing.T) {
	w := found(t, "Ana")
	w.join("Chi")
	before := w.Members.Len()
	request := w.joinRequest("Dee", "i")
	w.must(w.act(deviceOf("Chi"), member.KindIntroduce, request.Encode()))
	got, ok := w.Carried.Get(w.id("Dee"))
	if !ok || got.Request != request || got.By != w.id("Chi") {
		t.Errorf("got %+v, %v", got, ok)
	}
	if w.Members.Len() != before || w.Devices.Has(request.Device) {
		t.Error("introducing somebody must admit nobody")
	}
	w.must(w.act(deviceOf("Ana"), member.KindInvite, invite("i", 1)))
	again := w.joinRequest("Dee", "i")
	w.must(w.act(deviceOf("Ana"), member.KindIntroduce, again.Encode()))
	if got, _ := w.Carried.Get(w.id("Dee")); got.By != w.id("Ana") {
		t.Error("the later card must replace the earlier")
	}
	w.must(w.admit("Ana", request))
	if w.Carried.Has(w.id("Dee")) {
		t.Error("Dee was admitted and still waits")
	}
	refuse(t, w.act(deviceOf("Chi"), member.KindIntroduce, w.joinRequest("Eli", "i").Encode()), member.UsedUp, "Eli", 1, 1)
	refuse(t, w.act(deviceOf("Chi"), member.KindIntroduce, request.Encode()), "member/admitted-before", "Dee", w.id("Dee"))
	refuse(t, w.act(deviceOf("Chi"), member.KindIntroduce, []byte{1}), "act/unreadable")
}

func TestDeviceAddNeedsValidRequest(t *testing.T) {
	w := found(t, "Ana", "Bo")
	tablet := w.deviceGrant("Ana", "tablet").Encode()
	refuse(t, w.act(deviceOf("Bo"), member.KindDeviceAdd, tablet), "device/by-another", w.id("Bo"), w.id("Ana"))
	w.must(w.act(deviceOf("Ana"), member.KindDeviceAdd, tablet))
	if m, err := w.Author(key("tablet").Public()); err != nil || m.ID != w.id("Ana") {
		t.Errorf("the tablet speaks for %v, %v, want Ana", m.Name, err)
	}
	refuse(t, w.act(deviceOf("Ana"), member.KindDeviceAdd, tablet), "device/added-before", key("tablet"), w.id("Ana"))
	w.addDevice("Ana", "desk") // by itself
	if got := w.get("Ana").Devices; len(got) != 3 || got[2] != key("desk").Public() {
		t.Errorf("got %d devices, want 3, the last the desk", len(got))
	}
	refuse(t, w.act(key("thief"), member.KindDeviceAdd, []byte{1}), "act/unreadable")
	refuse(t, w.add(key("thief"), w.deviceGrant("Zoe", "thief")), "device/unknown-root", rootOf("Zoe"))
	taken, err := member.SignDeviceGrant(member.DeviceTerms{Coop: w.Coop, Name: "mine"}, rootOf("Bo"), key("tablet"))
	w.must(err)
	refuse(t, w.add(deviceOf("Bo"), taken), "device/added-before", key("tablet"), w.id("Ana"))
	other, err := member.SignDeviceGrant(member.DeviceTerms{Coop: record.ID{9}, Name: "phone"}, rootOf("Ana"), key("phone"))
	w.must(err)
	refuse(t, w.add(deviceOf("Ana"), other), "card/other-coop", "phone")
	refuse(t, w.add(key("phone"), other), "card/other-coop", "phone")
}

// TestStrangerSubmitsOnlyOwnRequest checks that an unknown device may submit only its own card.
func TestStrangerSubmitsOnlyOwnRequest(t *testing.T) {
	w := found(t, "Ana", "Bo")
	refuse(t, w.add(key("thief"), w.deviceGrant("Ana", "tablet")), "device/unknown", key("thief"))
	refuse(t, w.act(key("thief"), member.KindLeave, nil), "device/unknown", key("thief"))
}

func TestDevicesAreLimited(t *testing.T) {
	w := found(t, "Ana")
	for i := 1; i < member.MaxDevices; i++ {
		w.addDevice("Ana", fmt.Sprintf("device %d", i))
	}
	refuse(t, w.add(deviceOf("Ana"), w.deviceGrant("Ana", "one more")), "device/too-many", w.id("Ana"), member.MaxDevices)
}

func TestRevokedDeviceCannotAct(t *testing.T) {
	w := found(t, "Ana", "Bo")
	w.addDevice("Ana", "tablet")
	revoke := func(by, k *record.Private) error { return w.act(by, member.KindRevoke, member.NewRevoke(k.Public())) }
	refuse(t, revoke(deviceOf("Bo"), key("tablet")), "device/of-another", w.id("Bo"), key("tablet"))
	refuse(t, revoke(deviceOf("Ana"), key("nobody's")), "device/of-another", w.id("Ana"), key("nobody's"))
	refuse(t, revoke(key("tablet"), deviceOf("Ana")), "seat/kept", deviceOf("Ana"))
	removals := w.Removals
	w.must(revoke(deviceOf("Ana"), key("tablet")))
	if w.Removals == removals || w.Stands(key("tablet").Public()) {
		t.Error("the tablet stands still")
	}
	refuse(t, revoke(deviceOf("Ana"), key("tablet")), "device/revoked-before", key("tablet"))
	refuse(t, w.act(key("tablet"), member.KindIntroduce, w.joinRequest("Chi", "i").Encode()), "device/revoked", key("tablet"))
	refuse(t, w.add(deviceOf("Ana"), w.deviceGrant("Ana", "tablet")), "device/added-before", key("tablet"), w.id("Ana"))
	refuse(t, w.add(key("tablet"), w.deviceGrant("Ana", "tablet")), "device/revoked", key("tablet"))

	// The last device can be revoked too, because the root key can add another.
	w.join("Chi")
	w.must(revoke(deviceOf("Chi"), deviceOf("Chi")))
	refuse(t, w.act(deviceOf("Chi"), member.KindLeave, nil), "device/revoked", deviceOf("Chi"))
	w.addDevice("Chi", "chi's tablet")
	w.must(w.act(key("chi's tablet"), member.KindLeave, nil))
}

// TestOnlyOwnKeysConsent checks that only a person's root and authorized devices may sign for them.
func TestOnlyOwnKeysConsent(t *testing.T) {
	w := found(t, "Ana", "Bo")
	w.addDevice("Ana", "tablet")
	w.must(w.act(deviceOf("Ana"), member.KindRevoke, member.NewRevoke(key("tablet").Public())))
	for k, want := range map[*record.Private]bool{
		deviceOf("Ana"): true, rootOf("Ana"): true, deviceOf("Bo"): false, rootOf("Bo"): false, key("tablet"): false,
	} {
		if got := w.Consents(w.id("Ana"), k.Public()); got != want {
			t.Errorf("%s signs for Ana: %v", k.Public().Short(), got)
		}
	}
}

func TestLeavingEndsRolesAndVote(t *testing.T) {
	w := found(t, "Ana", "Bo")
	w.join("Chi")
	refuse(t, w.act(deviceOf("Bo"), member.KindLeave, nil), "member/teller", w.id("Bo"))
	refuse(t, w.act(deviceOf("Chi"), member.KindLeave, []byte{1}), "act/unreadable")
	w.must(w.act(deviceOf("Chi"), member.KindLeave, nil))
	refuse(t, w.act(deviceOf("Chi"), member.KindIntroduce, w.joinRequest("Dee", "i").Encode()), "member/left", w.id("Chi"))
	refuse(t, w.add(key("phone"), w.deviceGrant("Chi", "phone")), "member/left", w.id("Chi"))
	w.must(w.act(deviceOf("Ana"), member.KindInvite, invite("i", 1)))
	refuse(t, w.admit("Ana", w.joinRequest("Chi", "i")), "device/added-before", deviceOf("Chi"), w.id("Chi"))
	w.must(w.SetTellers([]record.Key{deviceOf("Ana").Public()}))
	removals := w.Removals
	w.must(w.act(deviceOf("Bo"), member.KindLeave, nil))
	if m := w.get("Bo"); m.Status != member.StatusLeft || m.Offices != nil || !m.Gone() || w.Removals != removals+1 {
		t.Errorf("got %+v", m)
	}
	if got := w.Voters(); !slices.Equal(got, []record.ID{w.id("Ana")}) {
		t.Errorf("got %d voters, want Ana alone", len(got))
	}
}

// admission returns Ana's admission of the person with this root key and a new device.
func (w *world) admission(root *record.Private, name, device, invite string) []byte {
	w.t.Helper()
	c, err := member.NewJoinRequest(w.joinRequestTerms(name), key(invite), root, key(device))
	w.must(err)
	return member.Admit(c, deviceOf("Ana"))
}

// TestFormerMemberRejoinsAsGuest checks that someone who left can rejoin with an invite and the same root key. They
// return as a guest to the same account, and their old devices stay revoked.
func TestFormerMemberRejoinsAsGuest(t *testing.T) {
	w := found(t, "Ana", "Bo", "Chi", "Dee")
	w.must(w.SetTellers([]record.Key{deviceOf("Ana").Public()}))
	w.must(w.Expel(w.id("Dee"), member.MinRemain))
	w.addDevice("Bo", "tablet")
	w.must(w.act(deviceOf("Ana"), member.KindInvite, invite("i", 2)))
	back := w.admission(rootOf("Bo"), "Bob", "bo's new laptop", "i")
	refuse(t, w.act(deviceOf("Ana"), member.KindAdmit, back), "member/admitted-before", "Bob", w.id("Bo"))
	w.must(w.act(deviceOf("Bo"), member.KindLeave, nil))
	same := w.admission(rootOf("Bo"), "Bo", "tablet", "i")
	refuse(t, w.act(deviceOf("Ana"), member.KindAdmit, same), "device/added-before", key("tablet"), w.id("Bo"))

	r := w.record(deviceOf("Ana"), member.KindAdmit, back)
	w.must(w.Advance(r.ID, r.Device, r.Seq))
	w.must(w.Apply(w.get("Ana"), r))
	bo := w.get("Bo")
	if bo.Name != "Bob" || bo.Status != member.StatusAssociate || bo.Offices != nil || bo.SponsoredBy != w.id("Ana") || bo.Admitted != r.ID || bo.Since != r.Time {
		t.Errorf("got %+v", bo)
	}
	if want := []member.Former{{Name: "Bo", Until: r.Time, Act: r.ID}}; !slices.Equal(bo.Former, want) {
		t.Errorf("Bo was called %+v, want %+v", bo.Former, want)
	}
	if !slices.Equal(bo.Devices, []record.Key{key("bo's new laptop").Public()}) {
		t.Errorf("%d devices", len(bo.Devices))
	}
	if i, _ := w.Invites.Get(key("i").Public()); i.Used != 1 {
		t.Errorf("the invite was used %d times", i.Used)
	}
	for _, old := range []*record.Private{deviceOf("Bo"), key("tablet")} {
		refuse(t, w.act(old, member.KindLeave, nil), "device/revoked", old.Public())
	}
	refuse(t, w.act(deviceOf("Ana"), member.KindAdmit, back), "member/admitted-before", "Bob", w.id("Bo"))
	w.addDevice("Bo", "bo's new phone")

	// An expelled person needs a decision first, and then an invitation.
	request, err := member.NewJoinRequest(w.joinRequestTerms("Dee"), key("i"), rootOf("Dee"), key("dee's new laptop"))
	w.must(err)
	dee := member.Admit(request, deviceOf("Ana"))
	refuse(t, w.act(deviceOf("Ana"), member.KindAdmit, dee), "member/expelled", w.id("Dee"))
	refuse(t, w.act(deviceOf("Ana"), member.KindIntroduce, request.Encode()), "member/expelled", w.id("Dee"))
	refuse(t, w.Readmit(w.id("Chi")), "member/not-expelled", w.id("Chi"))
	w.must(w.Readmit(w.id("Dee")))
	refuse(t, w.act(deviceOf("Dee"), member.KindLeave, nil), "member/left", w.id("Dee"))
	w.must(w.act(deviceOf("Ana"), member.KindAdmit, dee))
	refuse(t, w.act(deviceOf("Dee"), member.KindLeave, nil), "device/revoked", deviceOf("Dee"))
}

// TestRecoveredPersonRejoinsWithNewRoot checks that a recovered person rejoins with their new root, not the
// lost one.
func TestRecoveredPersonRejoinsWithNewRoot(t *testing.T) {
	w := found(t, "Ana", "Bo")
	w.must(w.SetTellers([]record.Key{deviceOf("Ana").Public()}))
	c, err := member.NewRecoveryRequest(recoveryTerms(w, "Bo"), key("new root"), key("new laptop"))
	w.must(err)
	w.must(w.Recover(w.id("Bo"), c.Encode()))
	w.must(w.act(key("new laptop"), member.KindLeave, nil))
	w.must(w.act(deviceOf("Ana"), member.KindInvite, invite("i", 1)))
	lost := w.admission(rootOf("Bo"), "Bo", "thief's", "i")
	refuse(t, w.act(deviceOf("Ana"), member.KindAdmit, lost), "member/new-root", w.id("Bo"))
	w.must(w.act(deviceOf("Ana"), member.KindAdmit, w.admission(key("new root"), "Bo", "newer laptop", "i")))
	if bo := w.get("Bo"); bo.Status != member.StatusAssociate || bo.Root != key("new root").Public() {
		t.Errorf("got %+v", bo)
	}
}

// TestLenientReadmissionRemovesNothing checks that in a lenient state, where nobody leaves, a readmission adds a
// device and removes nothing.
func TestLenientReadmissionRemovesNothing(t *testing.T) {
	w := found(t, "Ana", "Bo")
	w.Lenient = true
	w.must(w.act(deviceOf("Bo"), member.KindInvite, invite("i", 1)))
	w.must(w.act(deviceOf("Ana"), member.KindAdmit, w.admission(rootOf("Bo"), "Bo", "new laptop", "i")))
	for _, d := range []*record.Private{deviceOf("Bo"), key("new laptop")} {
		if m, err := w.Author(d.Public()); err != nil || !m.Holds(member.Sponsor) || m.Status != member.StatusMember {
			t.Errorf("got %+v, %v", m, err)
		}
	}
}

func TestSeatPassNeedsDeviceOrRoot(t *testing.T) {
	tellers := func(w *world) []record.Key { return w.Tellers }
	setUp := func(t *testing.T) *world {
		w := found(t, "Ana", "Bo", "Chi")
		w.addDevice("Bo", "tablet")
		w.addDevice("Bo", "desk")
		return w
	}
	bo, tablet := deviceOf("Bo"), key("tablet")
	pass := func(w *world, from, to *record.Private, revoke bool, root *record.Private) []byte {
		return w.NewSeatPass(from.Public(), to.Public(), revoke, root)
	}
	good := map[string]struct {
		by     *record.Private
		root   *record.Private
		revoke bool
	}{
		"the device itself":             {bo, nil, false},
		"the device itself, revoked":    {bo, nil, true},
		"the root, by the new device":   {tablet, rootOf("Bo"), false},
		"the root, by a third, revoked": {key("desk"), rootOf("Bo"), true},
	}
	for name, tt := range good {
		t.Run(name, func(t *testing.T) {
			w := setUp(t)
			seating := w.Seating
			w.must(w.act(tt.by, member.KindSeatPass, pass(w, bo, tablet, tt.revoke, tt.root)))
			want := []record.Key{deviceOf("Ana").Public(), tablet.Public(), deviceOf("Chi").Public()}
			if !slices.Equal(tellers(w), want) || w.Seating != seating+1 {
				t.Errorf("got %v, want the tablet in Bo's place", tellers(w))
			}
			if got := w.Stands(bo.Public()); got == tt.revoke {
				t.Errorf("the old device stands: %v", got)
			}
		})
	}
	t.Run("not to and fro for ever", func(t *testing.T) {
		w := setUp(t)
		for range member.MaxSeated {
			w.must(w.act(bo, member.KindSeatPass, pass(w, bo, tablet, false, nil)))
			w.must(w.act(tablet, member.KindSeatPass, pass(w, tablet, bo, false, nil)))
		}
		refuse(t, w.act(bo, member.KindSeatPass, pass(w, bo, tablet, false, nil)), "seat/too-often", tablet.Public(), member.MaxSeated)
	})
	t.Run("a forked device's seat by the root alone", func(t *testing.T) {
		w := setUp(t)
		w.fork(t, bo.Public())
		if !slices.Equal(tellers(w), []record.Key{deviceOf("Ana").Public(), bo.Public(), deviceOf("Chi").Public()}) {
			t.Error("a forked device must keep its seat")
		}
		refuse(t, w.act(bo, member.KindSeatPass, pass(w, bo, tablet, false, nil)), "device/forked", bo.Public())
		refuse(t, w.act(tablet, member.KindSeatPass, pass(w, bo, tablet, false, nil)), "seat/by-another", bo.Public())
		w.must(w.act(tablet, member.KindSeatPass, pass(w, bo, tablet, true, rootOf("Bo"))))
	})
	t.Run("of a seat that others took meanwhile only the revoking is left", func(t *testing.T) {
		w := setUp(t)
		lost, kept := pass(w, bo, tablet, true, rootOf("Bo")), pass(w, bo, tablet, false, rootOf("Bo"))
		w.must(w.SetTellers([]record.Key{deviceOf("Ana").Public()}))
		refuse(t, w.act(tablet, member.KindSeatPass, kept), "seat/none", bo.Public())
		refuse(t, w.act(deviceOf("Chi"), member.KindSeatPass, lost), "device/of-another", w.id("Chi"), bo.Public())
		w.must(w.act(tablet, member.KindSeatPass, lost))
		if w.Stands(bo.Public()) || !slices.Equal(tellers(w), []record.Key{deviceOf("Ana").Public()}) {
			t.Error("the lost device stands, or the seats have changed")
		}
		refuse(t, w.act(tablet, member.KindSeatPass, lost), "device/revoked-before", bo.Public())
	})
	passing := func(from, to *record.Private, revoke bool, root *record.Private) func(*world) []byte {
		return func(w *world) []byte { return pass(w, from, to, revoke, root) }
	}
	bad := map[string]struct {
		by   *record.Private
		body func(w *world) []byte
		says string
	}{
		"a thief of another device": {tablet, passing(bo, tablet, true, nil), "seat/by-another"},
		"another's root":            {tablet, passing(bo, tablet, true, rootOf("Chi")), "seat/unsigned"},
		"a device key for the root": {tablet, passing(bo, tablet, true, bo), "seat/unsigned"},
		"another's seat":            {bo, passing(deviceOf("Chi"), tablet, false, nil), "device/of-another"},
		"to another person":         {bo, passing(bo, deviceOf("Chi"), false, nil), "device/of-another"},
		"to itself":                 {bo, passing(bo, bo, false, nil), "seat/taken"},
		"no seat to pass":           {tablet, passing(tablet, key("desk"), false, nil), "seat/none"},
		"signed for another device": {tablet, func(w *world) []byte {
			return swapTo(w, pass(w, bo, tablet, true, rootOf("Bo")))
		}, "seat/unsigned"},
		"signed without the revoking": {tablet, func(w *world) []byte {
			return flipRevoke(pass(w, bo, tablet, false, rootOf("Bo")))
		}, "seat/unsigned"},
		"signed for an earlier seat": {tablet, staleSeatPass, "seat/unsigned"},
		"to a revoked device": {bo, func(w *world) []byte {
			w.must(w.act(bo, member.KindRevoke, member.NewRevoke(tablet.Public())))
			return pass(w, bo, tablet, false, nil)
		}, "device/revoked"},
		"to a forked device": {bo, func(w *world) []byte {
			w.fork(t, tablet.Public())
			return pass(w, bo, tablet, false, nil)
		}, "device/forked"},
		"no body": {bo, func(w *world) []byte { return nil }, "act/unreadable"},
	}
	for name, tt := range bad {
		t.Run(name, func(t *testing.T) {
			w := setUp(t)
			body := tt.body(w)
			refuse(t, w.act(tt.by, member.KindSeatPass, body), tt.says)
		})
	}
}

// swapTo redirects a signed seat transfer to Bo's desk.
func swapTo(w *world, body []byte) []byte {
	to, desk := key("tablet").Public(), key("desk").Public()
	return replace(body, to[:], desk[:])
}

func flipRevoke(body []byte) []byte {
	const cborFalse, cborTrue = 0xf4, 0xf5
	i := 1 + 34 + 34 // array head, two keys
	if body[i] != cborFalse {
		panic("not where revoke stands")
	}
	body[i] = cborTrue
	return body
}

// staleSeatPass signs a seat transfer, after which Bo loses the seat for a while.
func staleSeatPass(w *world) []byte {
	bo := deviceOf("Bo").Public()
	body := w.NewSeatPass(bo, key("tablet").Public(), true, rootOf("Bo"))
	w.must(w.SetTellers(devices("Ana")))
	w.must(w.SetTellers(devices("Ana", "Bo")))
	return body
}

// TestSeatPassOutlivesOthers checks that changes to other seats do not invalidate a root's
// signature about an unchanged one.
func TestSeatPassOutlivesOthers(t *testing.T) {
	w := found(t, "Ana", "Bo", "Chi")
	w.addDevice("Bo", "tablet")
	w.addDevice("Chi", "phone")
	chi, phone := deviceOf("Chi"), key("phone")
	body := w.NewSeatPass(deviceOf("Bo").Public(), key("tablet").Public(), true, rootOf("Bo"))
	w.must(w.act(chi, member.KindSeatPass, w.NewSeatPass(chi.Public(), phone.Public(), false, nil)))
	w.must(w.act(phone, member.KindSeatPass, w.NewSeatPass(phone.Public(), chi.Public(), false, nil)))
	w.must(w.SetTellers(devices("Bo", "Ana")))
	w.must(w.act(key("tablet"), member.KindSeatPass, body))
}

func replace(b, from, to []byte) []byte {
	s := slices.Clone(b)
	for i := 0; i+len(from) <= len(s); i++ {
		if slices.Equal(s[i:i+len(from)], from) {
			copy(s[i:], to)
		}
	}
	return s
}

func TestSeatPassOfAnotherCoopIsRejected(t *testing.T) {
	a, b := found(t, "Ana", "Bo"), found(t, "Bo", "Ana")
	for _, w := range []*world{a, b} {
		w.addDevice("Bo", "tablet")
	}
	body := a.NewSeatPass(deviceOf("Bo").Public(), key("tablet").Public(), true, rootOf("Bo"))
	refuse(t, b.act(key("tablet"), member.KindSeatPass, body), "seat/unsigned")
	w := a
	w.must(a.act(key("tablet"), member.KindSeatPass, body))
}

func TestGarbageBodiesAreRejected(t *testing.T) {
	w := found(t, "Ana")
	for _, kind := range []string{member.KindInvite, member.KindUninvite, member.KindIntroduce, member.KindAdmit,
		member.KindLeave, member.KindRename, member.KindDeviceAdd, member.KindRevoke, member.KindSeatPass} {
		mustFail(t, kind, w.act(deviceOf("Ana"), kind, []byte{0x80}), w.act(deviceOf("Ana"), kind, []byte("body")))
	}
}

// TestApplyLooksUpAuthor checks that Apply looks the author up in the state instead of trusting
// its argument.
func TestApplyLooksUpAuthor(t *testing.T) {
	w := found(t, "Ana")
	w.join("Bo", "Chi")
	gone, associate := w.get("Chi"), w.get("Bo")
	w.must(w.act(deviceOf("Chi"), member.KindLeave, nil))
	refuse(t, w.Apply(gone, w.record(deviceOf("Chi"), member.KindLeave, nil)), "member/left", w.id("Chi"))
	associate.Status, associate.Offices = member.StatusMember, member.Offices()
	invites := w.record(deviceOf("Bo"), member.KindInvite, invite("i", 1))
	refuse(t, w.Apply(associate, invites), "member/no-sponsor", w.id("Bo"))
}

func TestUnknownKindIsRejected(t *testing.T) {
	w := found(t, "Ana")
	for _, kind := range []string{member.KindFound, "member/clone", "ack"} {
		refuse(t, w.act(deviceOf("Ana"), kind, foundingRecord(t, "Ana").Body), "act/unknown", kind)
	}
}

func TestAdvanceDetectsEquivocation(t *testing.T) {
	w := found(t, "Ana", "Bo")
	ana, bo := deviceOf("Ana").Public(), deviceOf("Bo").Public()
	w.must(w.Advance(record.ID{1}, ana, 2)) // the founding record was her first
	w.must(w.Advance(record.ID{2}, bo, 1))
	w.must(w.Advance(record.ID{3}, bo, 2))
	if d, _ := w.Devices.Get(bo); d.LastSeq != 2 || d.Forked {
		t.Errorf("got %+v", d)
	}
	removals := w.Removals
	refuse(t, w.Advance(record.ID{4}, bo, 2), "device/forked", bo)
	d, _ := w.Devices.Get(bo)
	if !d.Forked || d.Second != (record.ID{4}) || d.LastSeq != 2 || w.Removals != removals+1 || w.Stands(bo) {
		t.Errorf("got %+v", d)
	}
	refuse(t, w.Advance(record.ID{5}, bo, 3), "device/forked", bo) // whichever branch continues
	if got, _ := w.Devices.Get(bo); got != d {
		t.Errorf("got %+v, want nothing more to change", got)
	}
	_, err := w.Author(bo)
	refuse(t, err, "device/forked", bo)
	w.must(w.Advance(record.ID{6}, ana, 3))
	w.must(w.Advance(record.ID{7}, ana, 5)) // the records in between are not operations
}

// TestAdvanceCountsStrangers checks that an unadmitted device's sequence numbers are tracked and
// carry over to its admission.
func TestAdvanceCountsStrangers(t *testing.T) {
	w := found(t, "Ana")
	refuse(t, w.act(deviceOf("Chi"), member.KindLeave, nil), "device/unknown", deviceOf("Chi"))
	refuse(t, w.act(deviceOf("Chi"), member.KindLeave, nil), "device/unknown", deviceOf("Chi"))
	if w.Devices.Has(deviceOf("Chi").Public()) {
		t.Error("a stranger's device is a device of the co-op")
	}
	w.join("Chi")
	w.must(w.act(deviceOf("Chi"), member.KindLeave, nil))

	w.must(w.Advance(record.ID{2}, deviceOf("Dee").Public(), 2))
	refuse(t, w.Advance(record.ID{1}, deviceOf("Dee").Public(), 2), "device/forked", deviceOf("Dee"))
	w.must(w.act(deviceOf("Ana"), member.KindInvite, invite("i", 1)))
	refuse(t, w.admit("Ana", w.joinRequest("Dee", "i")), "device/forked", deviceOf("Dee"))
	fork, err := member.SignDeviceGrant(member.DeviceTerms{Coop: w.Coop, Name: "phone"}, rootOf("Ana"), deviceOf("Dee"))
	w.must(err)
	refuse(t, w.add(deviceOf("Ana"), fork), "device/forked", deviceOf("Dee"))
}

func TestLenientStateRemovesNobody(t *testing.T) {
	w := found(t, "Ana", "Bo", "Chi", "Dee")
	w.addDevice("Ana", "tablet")
	w.must(w.SetTellers([]record.Key{deviceOf("Ana").Public()}))
	w.Lenient = true
	w.must(w.act(deviceOf("Bo"), member.KindLeave, nil))
	w.must(w.Expel(w.id("Chi"), member.MinRemain))
	w.must(w.act(deviceOf("Ana"), member.KindRevoke, member.NewRevoke(key("tablet").Public())))
	w.fork(t, deviceOf("Dee").Public())
	c, err := member.NewRecoveryRequest(recoveryTerms(w, "Chi"), key("r"), key("d"))
	w.must(err)
	w.must(w.Recover(w.id("Chi"), c.Encode()))
	w.must(w.add(key("late"), w.deviceGrant("Chi", "late"))) // by the old root
	for _, k := range []*record.Private{deviceOf("Bo"), deviceOf("Chi"), deviceOf("Dee"), key("tablet"), key("d"), key("late")} {
		if !w.Stands(k.Public()) {
			t.Errorf("%s was put out", k.Public().Short())
		}
	}
	if w.Removals != 0 {
		t.Errorf("got %d removals, want 0", w.Removals)
	}
}
