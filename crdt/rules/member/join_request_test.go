package member_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
)

func TestAnyChangedByteInvalidatesJoinRequest(t *testing.T) {
	w := found(t, "Ana")
	recovery, err := member.NewRecoveryRequest(recoveryTerms(w, "Ana"), key("r"), key("d"))
	w.must(err)
	for name, c := range map[string]member.JoinRequest{"join": w.joinRequest("Chi", "i"), "recovery": recovery} {
		if got, err := member.ParseJoinRequest(c.Encode()); err != nil || got != c {
			t.Fatalf("%s card: got %+v, %v", name, got, err)
		}
		flipped(c.Encode(), func(at int, b []byte) {
			if _, err := member.ParseJoinRequest(b); err == nil {
				t.Errorf("%s card, byte %d changed: accepted", name, at)
			}
		})
	}
}

func TestJoinRequestNeedsAllSignatures(t *testing.T) {
	w := found(t, "Ana")
	good := w.joinRequest("Chi", "i")
	recovery, err := member.NewRecoveryRequest(recoveryTerms(w, "Ana"), key("r"), key("d"))
	w.must(err)
	other, err := member.NewJoinRequest(w.joinRequestTerms("Chi"), key("j"), key("r"), key("d"))
	w.must(err)
	tests := map[string]struct {
		change func(c *member.JoinRequest)
		says   string
	}{
		"no invite signature":      {func(c *member.JoinRequest) { c.InviteSig = noSig }, "invite"},
		"another invite's":         {func(c *member.JoinRequest) { c.InviteSig = other.InviteSig }, "invite"},
		"relayed under new root":   {func(c *member.JoinRequest) { c.Root, c.RootSig = other.Root, other.RootSig }, "invite"},
		"relayed under new device": {func(c *member.JoinRequest) { c.Device, c.DeviceSig = other.Device, other.DeviceSig }, "invite"},
		"no root signature":        {func(c *member.JoinRequest) { c.RootSig = noSig }, "own keys"},
		"no device signature":      {func(c *member.JoinRequest) { c.DeviceSig = noSig }, "own keys"},
		"root for device":          {func(c *member.JoinRequest) { c.DeviceSig = c.RootSig }, "own keys"},
		"recovers with an invite":  {func(c *member.JoinRequest) { c.Recovers = w.id("Ana") }, "uses an invite"},
		"recovery, invite signed": {func(c *member.JoinRequest) {
			*c = recovery
			c.InviteSig = good.InviteSig
		}, "needs no invite"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			c := good
			tt.change(&c)
			_, err := member.ParseJoinRequest(c.Encode())
			refuse(t, err, tt.says)
		})
	}
}

func TestJoinRequestTermsAreChecked(t *testing.T) {
	w := found(t, "Ana")
	i, r, d := key("i"), key("r"), key("d")
	join := func(t member.JoinRequestTerms, i, r, d *record.Private) error {
		_, err := member.NewJoinRequest(t, i, r, d)
		return err
	}
	recover := func(t member.JoinRequestTerms, r, d *record.Private) error {
		_, err := member.NewRecoveryRequest(t, r, d)
		return err
	}
	named := func(name, device string) member.JoinRequestTerms {
		return member.JoinRequestTerms{Coop: w.Coop, Name: name, DeviceName: device}
	}
	refuse(t, join(named("", "phone"), i, r, d), "member/name(name/empty)")
	refuse(t, join(named("Chi", " "), i, r, d), "device/name(name/spaces( ))")
	refuse(t, join(named("C\u202ehi", "phone"), i, r, d), "text/invisible", "C\u202ehi", "U+202E")
	for _, name := range []string{"Chi, the 2nd", "Chi/desk", "Chi:3"} {
		refuse(t, join(named(name, "phone"), i, r, d), "name/separator", name)
	}
	refuse(t, join(named("Treasury", "phone"), i, r, d), "name/treasury", "Treasury", "treasury")
	refuse(t, join(w.joinRequestTerms("Chi"), i, r, r), "twice")
	refuse(t, join(w.joinRequestTerms("Chi"), i, i, d), "twice")
	refuse(t, join(w.joinRequestTerms("Chi"), i, r, i), "twice")
	refuse(t, recover(recoveryTerms(w, "Ana"), r, r), "twice")
	refuse(t, recover(named("Ana", "phone"), r, d), "small order")

	// One signature fits every message under a key of small order.
	c := w.joinRequest("Chi", "i")
	for name, change := range map[string]func(c *member.JoinRequest){
		"root":   func(c *member.JoinRequest) { c.Root = smallOrder },
		"device": func(c *member.JoinRequest) { c.Device = smallOrder },
		"invite": func(c *member.JoinRequest) { c.Invite = smallOrder },
	} {
		bad := c
		change(&bad)
		if _, err := member.ParseJoinRequest(bad.Encode()); err == nil {
			t.Errorf("%s of small order: accepted", name)
		} else {
			refuse(t, err, "small order")
		}
	}
}

func TestDeviceGrantIsChecked(t *testing.T) {
	w := found(t, "Ana")
	good, other := w.deviceGrant("Ana", "tablet"), w.deviceGrant("Bo", "phone")
	if got, err := member.ParseDeviceGrant(good.Encode()); err != nil || got != good {
		t.Fatalf("got %+v, %v", got, err)
	}
	flipped(good.Encode(), func(at int, b []byte) {
		if _, err := member.ParseDeviceGrant(b); err == nil {
			t.Errorf("byte %d changed: accepted", at)
		}
	})
	tests := map[string]struct {
		change func(c *member.DeviceGrant)
		says   string
	}{
		"root did not sign":   {func(c *member.DeviceGrant) { c.RootSig = other.RootSig }, "root"},
		"device did not sign": {func(c *member.DeviceGrant) { c.DeviceSig = other.DeviceSig }, "device did not"},
		"no name":             {func(c *member.DeviceGrant) { c.Name = "" }, "device/name(name/empty)"},
		"root is device":      {func(c *member.DeviceGrant) { c.Device = c.Root }, "twice"},
		"small order":         {func(c *member.DeviceGrant) { c.Device = smallOrder }, "small order"},
	}
	for name, tt := range tests {
		c := good
		tt.change(&c)
		_, err := member.ParseDeviceGrant(c.Encode())
		if err == nil {
			t.Errorf("%s: accepted", name)
			continue
		}
		refuse(t, err, tt.says)
	}
}

// TestRequestsAreValidForOnePurpose checks that a signature for one purpose is not valid for another.
func TestRequestsAreValidForOnePurpose(t *testing.T) {
	w := found(t, "Ana")
	join, device := w.joinRequest("Chi", "i").Encode(), w.deviceGrant("Ana", "tablet").Encode()
	_, err1 := member.ParseJoinRequest(device)
	_, err2 := member.ParseDeviceGrant(join)
	_, err3 := member.ParseDeviceRequest(join)
	mustFail(t, "a card read as another", err1, err2, err3)
}

func TestDeviceRequestIsGrantedOnlyIntact(t *testing.T) {
	w := found(t, "Ana", "Bo")
	i := member.Invite{Coop: w.Coop, CoopName: "Willow Street", Seed: key("code").Seed(), Member: w.id("Ana"), Root: rootOf("Ana").Public()}
	made, err := member.NewDeviceRequest(i, "tablet", key("tablet"))
	w.must(err)
	r, err := member.ParseDeviceRequest(made.Encode())
	w.must(err)
	c, err := r.Grant(w.Coop, key("code").Public(), rootOf("Ana"))
	w.must(err)
	if want := w.deviceGrant("Ana", "tablet"); c != want {
		t.Errorf("got the card %+v, want %+v", c, want)
	}
	w.must(w.add(deviceOf("Ana"), c))

	grant := func(r member.DeviceRequest, coop record.ID, code *record.Private, root *record.Private) error {
		_, err := r.Grant(coop, code.Public(), root)
		return err
	}
	refuse(t, grant(r, record.ID{9}, key("code"), rootOf("Ana")), "another co-op")
	refuse(t, grant(r, w.Coop, key("code"), rootOf("Bo")), "another member")
	refuse(t, grant(r, w.Coop, key("other code"), rootOf("Ana")), "this invite")
	flipped(made.Encode(), func(at int, b []byte) {
		r, err := member.ParseDeviceRequest(b)
		if err == nil {
			err = grant(r, w.Coop, key("code"), rootOf("Ana"))
		}
		if err == nil {
			t.Errorf("byte %d changed: granted", at)
		}
	})
	i.Member, i.Root = record.ID{}, record.Key{}
	_, err = member.NewDeviceRequest(i, "tablet", key("tablet"))
	refuse(t, err, "not for a device")
}
