package member_test

import (
	"crypto/sha256"
	"fmt"
	"math"
	"slices"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

func (w *world) ids(names ...string) []record.ID {
	var ids []record.ID
	for _, n := range names {
		ids = append(ids, w.id(n))
	}
	return ids
}

func devices(names ...string) []record.Key {
	var keys []record.Key
	for _, n := range names {
		keys = append(keys, deviceOf(n).Public())
	}
	return keys
}

func TestMakeMemberAddsVoters(t *testing.T) {
	w := found(t, "Ana")
	w.join("Bo", "Chi", "Dee")
	w.must(w.act(deviceOf("Chi"), member.KindLeave, nil))
	refuse(t, w.MakeMember(w.ids("Ana", "Bo", "Chi", "Zoe", "Dee")), "member/not-all", []*reason.Reason{
		reason.New("member/already", w.id("Ana")), reason.New("member/left", w.id("Chi")),
		reason.New("member/unknown", w.id("Zoe")),
	})
	for name, want := range map[string]member.Status{
		"Ana": member.StatusMember, "Bo": member.StatusMember, "Chi": member.StatusLeft, "Dee": member.StatusMember,
	} {
		if got := w.get(name); got.Status != want || name != "Ana" && got.Offices != nil {
			t.Errorf("%s: got %v %v, want %v without offices", name, got.Status, got.Offices, want)
		}
	}
	voters := w.Voters()
	if want := w.ids("Ana", "Bo", "Dee"); len(voters) != len(want) || !slices.IsSortedFunc(voters, record.ID.Compare) {
		t.Errorf("got %d voters, want %d, sorted", len(voters), len(want))
	}
	refuse(t, w.MakeMember(w.ids("Bo")), "member/already", w.id("Bo"))
}

func TestMemberIDHashesCoopAndRoot(t *testing.T) {
	coop, root := record.ID{1}, record.Key{2}
	want := sha256.Sum256(slices.Concat([]byte("coop/1 member\x00"), coop[:], root[:]))
	if got := member.MemberID(coop, root); got != want {
		t.Errorf("got %s, want %x", got, want)
	}
}

// TestEncodingCoversWholeState checks that every difference between two states shows in their encoding, except
// Lenient, which is not replicated.
func TestEncodingCoversWholeState(t *testing.T) {
	w := found(t, "Ana")
	for name, change := range map[string]func(s *member.State){
		"coop":      func(s *member.State) { s.Coop[0]++ },
		"name":      func(s *member.State) { s.Name = "x" },
		"agreement": func(s *member.State) { s.Agreement[0]++ },
		"units":     func(s *member.State) { s.Units = s.Units[:1] },
		"bylaws":    func(s *member.State) { s.Bylaws = s.Bylaws[:1] },
		"tellers":   func(s *member.State) { s.Tellers = nil },
		"seating":   func(s *member.State) { s.Seating++ },
		"removals":  func(s *member.State) { s.Removals++ },
		"turnover":  func(s *member.State) { s.Turnover++ },
		"members":   func(s *member.State) { s.Members.Delete(w.id("Ana")) },
		"devices":   func(s *member.State) { s.Devices.Delete(deviceOf("Ana").Public()) },
		"strangers": func(s *member.State) { s.Strangers.Put(record.Key{1}, member.Device{}) },
		"invites":   func(s *member.State) { s.Invites.Put(record.Key{1}, member.Invitation{}) },
		"waiting":   func(s *member.State) { s.Carried.Put(record.ID{1}, member.Carried{}) },
		"persons":   func(s *member.State) { s.Persons.Put(record.ID{1}, record.ID{}) },
	} {
		c := w.clone()
		change(c.State)
		if slices.Equal(c.bytes(), w.bytes()) {
			t.Errorf("%s: a change is not in the bytes", name)
		}
		back := member.New()
		_, err := back.Read(c.bytes(), nil)
		w.must(err)
		if again := (&world{t, back, nil}).bytes(); !slices.Equal(again, c.bytes()) {
			t.Errorf("%s: read back it is another", name)
		}
	}
	c := w.clone()
	c.Lenient = true
	if !slices.Equal(c.bytes(), w.bytes()) {
		t.Error("Lenient is in the bytes")
	}
}

func TestRollHashesVoters(t *testing.T) {
	w := found(t, "Ana", "Bo")
	a, b := w.id("Ana"), w.id("Bo")
	want := record.DomainRoll.Hash(a[:], b[:])
	if got := member.Roll([]record.ID{a, b}); got != want {
		t.Errorf("got %x, want %x", got, want)
	}
}

func TestExpulsionMustLeaveEnoughVoters(t *testing.T) {
	w := found(t, "Ana", "Bo", "Chi")
	w.join("Dee", "Eli")
	w.must(w.SetTellers(devices("Ana")))
	refuse(t, w.Expel(w.id("Ana"), member.MinRemain), "member/teller", w.id("Ana"))
	refuse(t, w.Expel(w.id("Bo"), member.MinRemain), "member/few-remain", w.id("Bo"), 2, member.MinRemain)
	w.must(w.Expel(w.id("Eli"), member.MinRemain)) // an associate has no vote to lose
	w.must(w.MakeMember(w.ids("Dee")))
	w.must(w.Rest(w.id("Dee"), w.Acts))
	refuse(t, w.Expel(w.id("Bo"), member.MinRemain), "member/few-remain", w.id("Bo"), 2, member.MinRemain)
	w.must(w.clone().Expel(w.id("Dee"), member.MinRemain)) // an inactive member is not a voter, so three remain
	w.Wake(w.id("Dee"))
	removals := w.Removals
	w.must(w.Expel(w.id("Bo"), member.MinRemain))
	if m := w.get("Bo"); m.Status != member.StatusExpelled || !m.Gone() || m.Offices != nil || w.Removals == removals {
		t.Errorf("got %+v", m)
	}
	refuse(t, w.act(deviceOf("Bo"), member.KindInvite, invite("i", 1)), "member/expelled", w.id("Bo"))
	refuse(t, w.Expel(w.id("Bo"), member.MinRemain), "member/expelled", w.id("Bo"))
	refuse(t, w.Expel(w.id("Zoe"), member.MinRemain), "member/unknown", w.id("Zoe"))
	refuse(t, w.Expel(w.id("Chi"), member.MinRemain), "member/few-remain", w.id("Chi"), 2, member.MinRemain)
	refuse(t, w.SetOffice(w.id("Bo"), member.Sponsor, true), "member/expelled", w.id("Bo"))
	refuse(t, w.Rest(w.id("Bo"), w.Acts), "member/expelled", w.id("Bo"))
}

// TestExpellingPromotedGuestNeedsMoreVoters checks that an electorate large enough to expel a guest can be too small
// once the guest has become a member.
func TestExpellingPromotedGuestNeedsMoreVoters(t *testing.T) {
	w := found(t, "Ana", "Bo", "Chi", "Dee")
	w.join("Eli")
	w.must(w.SetTellers(devices("Ana")))
	w.must(w.clone().Expel(w.id("Eli"), 2))
	w.must(w.MakeMember(w.ids("Eli")))
	refuse(t, w.Expel(w.id("Eli"), 2), "member/few-decided", w.id("Eli"), 2, 3)
	w.must(w.Expel(w.id("Eli"), 3))
}

// TestTurnoverCountsElectorateChanges checks that changes to the electorate are counted, since they make open proposals
// be re-evaluated, and that guests' operations are not.
func TestTurnoverCountsElectorateChanges(t *testing.T) {
	w := found(t, "Ana", "Bo", "Chi", "Dee")
	w.join("Eli", "Finn")
	for _, step := range []struct {
		name string
		do   func() error
		more uint64
	}{
		{"an associate leaves", func() error { return w.act(deviceOf("Finn"), member.KindLeave, nil) }, 0},
		{"an associate becomes a member", func() error { return w.MakeMember(w.ids("Eli")) }, 1},
		{"a member rests", func() error { return w.Rest(w.id("Eli"), w.Acts) }, 1},
		{"who rests wakes", func() error { w.Wake(w.id("Eli")); return nil }, 1},
		{"who is awake wakes", func() error { w.Wake(w.id("Eli")); return nil }, 0},
		{"a member leaves", func() error { return w.act(deviceOf("Eli"), member.KindLeave, nil) }, 1},
		{"tellers change", func() error { return w.SetTellers(devices("Ana")) }, 0},
		{"a member is expelled", func() error { return w.Expel(w.id("Dee"), member.MinRemain) }, 1},
	} {
		before := w.Turnover
		w.must(step.do())
		if got := w.Turnover - before; got != step.more {
			t.Errorf("%s: counted %d times, want %d", step.name, got, step.more)
		}
	}
}

func TestRolesAreGivenAndTakenSingly(t *testing.T) {
	w := found(t, "Ana")
	w.join("Bo")
	refuse(t, w.SetOffice(w.id("Bo"), member.Sponsor, true), "member/associate", w.id("Bo"))
	w.must(w.MakeMember(w.ids("Bo")))
	refuse(t, w.SetOffice(w.id("Bo"), "king", true), "office/unknown", "king", member.Offices())
	for _, o := range []string{member.Treasurer, member.Sponsor} {
		w.must(w.SetOffice(w.id("Bo"), o, true))
	}
	if got, want := w.get("Bo").Offices, []string{member.Sponsor, member.Treasurer}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	refuse(t, w.SetOffice(w.id("Bo"), member.Sponsor, true), "office/held", w.id("Bo"), member.Sponsor)
	w.must(w.SetOffice(w.id("Bo"), member.Sponsor, false))
	refuse(t, w.SetOffice(w.id("Bo"), member.Sponsor, false), "office/not-held", w.id("Bo"), member.Sponsor)
	if m := w.get("Bo"); m.Holds(member.Sponsor) || !m.Holds(member.Treasurer) {
		t.Errorf("got %v", m.Offices)
	}
}

func TestClausesRefuseInvalidValues(t *testing.T) {
	w := found(t, "Ana")
	tests := map[string]struct {
		name   string
		number int64
		text   string
		says   string // empty if valid
	}{
		"quorum":              {member.Quorum, 40, "", ""},
		"least":               {member.Quorum, 0, "", ""},
		"most":                {member.Quorum, 100, "", ""},
		"too great":           {member.Quorum, 101, "", "clause/range(quorum, 101, 0, 100)"},
		"too small":           {member.PollDays, 0, "", "clause/range(poll-days, 0, 1, 365)"},
		"negative":            {"credit-limit/hour", -1, "", "clause/range(credit-limit/hour, -1, 0, 1000000)"},
		"overflowing":         {"credit-limit/hour", math.MaxInt64, "", "clause/range"},
		"per unit":            {"credit-limit/hour", 12, "", ""},
		"no such unit":        {"credit-limit/bread", 12, "", "unit/unknown(bread)"},
		"unit missing":        {member.CreditLimit, 12, "", "clause/for-one-unit(credit-limit)"},
		"unit too much":       {"quorum/hour", 12, "", "clause/for-all-units(quorum, hour)"},
		"no clause":           {"tax", 12, "", "clause/unknown(tax)"},
		"text for a number":   {member.Quorum, 12, "many", "clause/is-number(quorum)"},
		"text":                {member.Purpose, 0, "to lend tools\nto each other", ""},
		"number for a text":   {member.Purpose, 1, "x", "clause/is-text(purpose)"},
		"long text":           {member.Purpose, 0, text(member.MaxTextLen + 1), "clause/too-long(purpose, 2001, 2000)"},
		"nouns of a unit":     {"unit-nouns/hour", 0, "Stunde, Stunden, h", ""},
		"nouns without short": {"unit-nouns/hour", 0, "heure, heures", ""},
		"no nouns any more":   {"unit-nouns/hour", 0, "", ""},
		"nouns of a thing":    {member.OfferNouns, 0, "gift, gifts", ""},
		"one noun":            {"unit-nouns/hour", 0, "Stunde", "nouns/form(unit-nouns/hour, 3)"},
		"four nouns":          {"unit-nouns/hour", 0, "a, b, c, d", "nouns/form"},
		"three for a thing":   {member.NeedNouns, 0, "a, b, c", "nouns/form(need-nouns, 2)"},
		"nouns run together":  {"unit-nouns/hour", 0, "a, b,c", "nouns/form"},
		"empty noun":          {"unit-nouns/hour", 0, "a, ", "nouns/wrong(unit-nouns/hour, name/empty)"},
		"long noun":           {"unit-nouns/hour", 0, "a, " + text(member.MaxNounLen+1), "nouns/too-long"},
		"noun like a number":  {"unit-nouns/hour", 0, "hour, 00 hours", "nouns/number(00 hours)"},
		"noun turned around":  {"unit-nouns/hour", 0, "hour, h\u202eours", "text/invisible"},
		"noun of another":     {"unit-nouns/hour", 0, "hour, Euro", "nouns/taken(Euro, euro)"},
		"nouns of no unit":    {"unit-nouns/bread", 0, "loaf, loaves", "unit/unknown(bread)"},
		"number for nouns":    {member.OfferNouns, 3, "", "clause/is-text"},
		"text with controls":  {member.Purpose, 0, "a\x00b", "text/invisible"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			w := w.clone()
			before := w.bytes()
			err, check := w.SetClause(tt.name, tt.number, tt.text), w.CheckClause(tt.name, tt.number, tt.text)
			if tt.says != "" {
				refuse(t, err, tt.says)
				refuse(t, check, tt.says)
				if !slices.Equal(before, w.bytes()) {
					t.Error("a refused clause changed the state")
				}
				return
			}
			if err != nil || check != nil {
				t.Fatalf("got %v, %v", err, check)
			}
			if w.Bylaws.Number(tt.name) != tt.number || w.Bylaws.Text(tt.name) != tt.text {
				t.Errorf("got %d %q", w.Bylaws.Number(tt.name), w.Bylaws.Text(tt.name))
			}
		})
	}
	if got := w.Bylaws.Text("motto"); got != "" {
		t.Errorf("a text there is not: got %q", got)
	}
	w.must(w.SetClause("unit-nouns/hour", 0, "Stunde, Stunden, h"))
	if n, ok := w.Bylaws.Nouns("unit-nouns/hour"); !ok || n != (member.Nouns{One: "Stunde", Many: "Stunden", Short: "h"}) {
		t.Errorf("an hour is called %+v", n)
	}
	refuse(t, w.SetClause("unit-nouns/euro", 0, "Taler, stunden"), "nouns/taken(stunden, hour)")
	w.Units = append(w.Units, member.Unit{Code: "box"}, member.Unit{Code: "berry"})
	refuse(t, w.SetClause("unit-nouns/euro", 0, "crate, boxes"), "nouns/taken(boxes, box)")
	refuse(t, w.SetClause("unit-nouns/euro", 0, "fruit, berries"), "nouns/taken(berries, berry)")
	w.must(w.SetClause("credit-limit/hour", 12, ""))
	w.must(w.SetClause("offline-limit/euro", 3, ""))
	w.must(w.SetClause("credit-limit/hour", 13, ""))
	if w.CreditLimit("hour") != 1300 || w.CreditLimit("euro") != 8000 || w.OfflineLimit("euro") != 300 {
		t.Errorf("got %d, %d, %d", w.CreditLimit("hour"), w.CreditLimit("euro"), w.OfflineLimit("euro"))
	}
	if !slices.IsSortedFunc(w.Bylaws, func(a, b member.Setting) int {
		if a.Name < b.Name {
			return -1
		}
		return 1
	}) {
		t.Errorf("bylaws are not sorted: %v", w.Bylaws)
	}
}

// TestDefaultsAreSane checks that every default is a valid setting and that the defaults allow
// trading.
func TestDefaultsAreSane(t *testing.T) {
	w := found(t, "Ana")
	for _, c := range member.Clauses() {
		if c.Min > c.Default || c.Default > c.Max {
			t.Errorf("%s: default %d is not within %d to %d", c.Name, c.Default, c.Min, c.Max)
		}
		name := c.Name
		if c.PerUnit() {
			name += "/hour"
		}
		if !c.IsText() {
			if got := w.Bylaws.Number(name); got != c.Default {
				t.Errorf("%s: got %d, want the default %d", name, got, c.Default)
			}
			w.must(w.CheckClause(name, c.Default, ""))
		}
	}
	if w.CreditLimit("hour") == 0 {
		t.Error("new members could never pay first")
	}
	if got := w.Bylaws.Number("tax"); got != 0 {
		t.Errorf("a clause there is not: got %d, want 0", got)
	}
	greatest := member.Unit{Code: "x", Scale: member.MaxScale}.Minor()
	if got := greatest * 1_000_000; got != 1e12 {
		t.Errorf("the greatest limit is %d minor units, want 10^12, the greatest transfer", got)
	}
}

func TestSetTellersNeedsMembersDevices(t *testing.T) {
	names := []string{"Hal", "Ida", "Jo", "Kit"}
	w := found(t, sevenNames...)
	w.join(names...)
	refuse(t, w.SetTellers(nil), "seat/number", 0, member.MaxTellers)
	refuse(t, w.SetTellers(devices("Ana", "Hal")), "member/associate", w.id("Hal"))
	w.must(w.MakeMember(w.ids(names...)))
	refuse(t, w.SetTellers(devices(append(sevenNames, names...)...)), "seat/number", 11, member.MaxTellers)
	ten := devices(append(slices.Clone(sevenNames), names[:3]...)...)
	w.must(w.SetTellers(ten))
	seating := w.Seating
	w.must(w.SetTellers(ten))
	if w.Seating != seating {
		t.Error("the same tellers again count as a change")
	}
	ten[0] = record.Key{}
	if w.Tellers[0] != deviceOf("Ana").Public() {
		t.Error("the state kept the caller's slice")
	}
	w.addDevice("Bo", "tablet")
	refuse(t, w.SetTellers([]record.Key{deviceOf("Bo").Public(), key("tablet").Public()}), "seat/two", w.id("Bo"))
	refuse(t, w.SetTellers(devices("Bo", "Bo")), "seat/two", w.id("Bo"))
	refuse(t, w.SetTellers(devices("Bo", "Zoe")), "device/unknown", deviceOf("Zoe"))
	w.must(w.act(deviceOf("Bo"), member.KindRevoke, member.NewRevoke(key("tablet").Public())))
	refuse(t, w.SetTellers([]record.Key{key("tablet").Public()}), "device/revoked", key("tablet"))
	w.must(w.SetTellers(devices("Ana")))
	w.fork(t, deviceOf("Gus").Public())
	refuse(t, w.SetTellers(devices("Gus")), "device/forked", deviceOf("Gus"))
	w.must(w.act(deviceOf("Fay"), member.KindLeave, nil))
	refuse(t, w.SetTellers(devices("Fay")), "member/left", w.id("Fay"))
	if w.IsTeller(w.id("Bo")) || !w.IsTeller(w.id("Ana")) || !slices.Equal(w.Tellers, devices("Ana")) {
		t.Errorf("got the tellers %v, want Ana", w.Tellers)
	}
	w.must(w.Rest(w.id("Bo"), w.Acts))
	w.must(w.SetTellers(devices("Bo", "Ana")))
}

func TestRecoveryReplacesRootAndDevices(t *testing.T) {
	w := found(t, "Ana", "Bo", "Chi")
	w.join("Dee")
	w.addDevice("Bo", "tablet")
	request := func(name string, change func(*member.JoinRequestTerms), root, device *record.Private) []byte {
		terms := recoveryTerms(w, name)
		change(&terms)
		c, err := member.NewRecoveryRequest(terms, root, device)
		w.must(err)
		return c.Encode()
	}
	same, foreign := func(*member.JoinRequestTerms) {}, func(c *member.JoinRequestTerms) { c.Coop = record.ID{9} }
	good := request("Bo", same, key("new root"), key("new device"))
	refuse(t, w.Recover(w.id("Bo"), good), "member/teller", w.id("Bo"))
	w.must(w.SetTellers(devices("Ana", "Chi")))
	had := func(k *record.Private, name string) string { return formatReason("device/added-before", k, w.id(name)) }
	tests := map[string]struct {
		request []byte
		says    string
	}{
		"no card":       {nil, "act/unreadable"},
		"another's":     {request("Dee", same, key("r"), key("d")), "card/of-another"},
		"a join card":   {w.joinRequest("Bo", "i").Encode(), "card/of-another"},
		"another co-op": {request("Bo", foreign, key("r"), key("d")), "card/other-coop"},
		"the old root":  {request("Bo", same, rootOf("Bo"), key("d")), "card/root-had"},
		"Chi's root":    {request("Bo", same, rootOf("Chi"), key("d")), "card/root-had"},
		"Chi's device":  {request("Bo", same, key("r"), deviceOf("Chi")), had(deviceOf("Chi"), "Chi")},
		"an old device": {request("Bo", same, key("r"), key("tablet")), had(key("tablet"), "Bo")},
	}
	for name, tt := range tests {
		before := w.bytes()
		err := w.Recover(w.id("Bo"), tt.request)
		if err == nil || !slices.Equal(before, w.bytes()) {
			t.Fatalf("%s: got %v, or the state changed", name, err)
		}
		refuse(t, err, tt.says)
	}
	flipped(good, func(at int, b []byte) {
		if w.clone().Recover(w.id("Bo"), b) == nil {
			t.Errorf("byte %d changed: recovered", at)
		}
	})

	old, removals := w.get("Bo"), w.Removals
	w.must(w.Recover(w.id("Bo"), good))
	m := w.get("Bo")
	if m.Root != key("new root").Public() || m.Status != old.Status || !slices.Equal(m.Offices, old.Offices) || m.Name != "Bo" || w.Removals == removals {
		t.Errorf("got %+v", m)
	}
	if w.Stands(deviceOf("Bo").Public()) || w.Stands(key("tablet").Public()) || !w.Stands(key("new device").Public()) {
		t.Error("of Bo's devices the new one alone must stand")
	}
	newID := member.MemberID(w.Coop, key("new root").Public())
	for _, id := range []record.ID{w.id("Bo"), newID} {
		if p, ok := w.Person(id); !ok || p.ID != w.id("Bo") {
			t.Errorf("%s is %v, want Bo", id.Short(), p.Name)
		}
	}
	if _, ok := w.Person(w.id("Zoe")); ok {
		t.Error("Zoe is a person of the co-op")
	}

	// The old root key can no longer add devices; the new one can.
	refuse(t, w.add(key("thief"), w.deviceGrant("Bo", "thief")), "member/new-root", w.id("Bo"))
	refuse(t, w.add(key("new device"), w.deviceGrant("Bo", "thief")), "member/new-root", w.id("Bo"))
	dc, err := member.SignDeviceGrant(member.DeviceTerms{Coop: w.Coop, Name: "newer"}, key("new root"), key("newer"))
	w.must(err)
	w.must(w.add(key("newer"), dc))

	// Neither root can be admitted as another person.
	w.must(w.act(deviceOf("Ana"), member.KindInvite, invite("i", 9)))
	for _, root := range []*record.Private{rootOf("Bo"), key("new root")} {
		c, err := member.NewJoinRequest(w.joinRequestTerms("Bo"), key("i"), root, key("d"))
		w.must(err)
		refuse(t, w.admit("Ana", c), "member/admitted-before", "Bo", w.id("Bo"))
	}
	refuse(t, w.Recover(w.id("Bo"), good), "card/root-had", w.id("Bo"))
	w.must(w.act(deviceOf("Dee"), member.KindLeave, nil))
	refuse(t, w.Recover(w.id("Dee"), request("Dee", same, key("r"), key("d"))), "member/left", w.id("Dee"))
	refuse(t, w.Recover(w.id("Zoe"), good), "member/unknown", w.id("Zoe"))
}

// TestDeviceLimitCannotBlockRecovery checks that a thief cannot block recovery by using up the device
// limit.
func TestDeviceLimitCannotBlockRecovery(t *testing.T) {
	w := found(t, "Ana")
	w.join("Bo")
	for i := 1; i < member.MaxDevices; i++ {
		w.addDevice("Bo", fmt.Sprintf("thief %d", i))
	}
	c, err := member.NewRecoveryRequest(recoveryTerms(w, "Bo"), key("r"), key("d"))
	w.must(err)
	w.must(w.Recover(w.id("Bo"), c.Encode()))
	dc, err := member.SignDeviceGrant(member.DeviceTerms{Coop: w.Coop, Name: "e"}, key("r"), key("e"))
	w.must(err)
	w.must(w.add(key("e"), dc))
	if got := len(w.get("Bo").Devices); got != 2 {
		t.Errorf("got %d devices, want 2", got)
	}
}

func TestInactiveMemberWakesByActing(t *testing.T) {
	w := found(t, "Ana", "Bo")
	w.join("Chi")
	refuse(t, w.Rest(w.id("Chi"), w.Acts), "rest/no-voter", w.id("Chi"))
	w.must(w.Rest(w.id("Bo"), w.Acts))
	if got := w.Voters(); !slices.Equal(got, w.ids("Ana")) {
		t.Errorf("got %d voters, want Ana alone", len(got))
	}
	refuse(t, w.Rest(w.id("Bo"), w.Acts), "rest/no-voter", w.id("Bo"))
	if !w.Stands(deviceOf("Bo").Public()) {
		t.Error("a resting member cannot act, and so never wakes")
	}
	for _, n := range []string{"Bo", "Chi", "Ana", "Zoe"} {
		w.Wake(w.id(n))
	}
	if len(w.Voters()) != 2 || w.get("Chi").Status != member.StatusAssociate || w.get("Bo").Status != member.StatusMember {
		t.Errorf("got %v for Bo, %v for Chi", w.get("Bo").Status, w.get("Chi").Status)
	}
	w.must(w.SetTellers(devices("Ana")))
	w.must(w.act(deviceOf("Bo"), member.KindLeave, nil))
	w.Wake(w.id("Bo"))
	if got := w.get("Bo").Status; got != member.StatusLeft {
		t.Errorf("waking who left: got %v", got)
	}
}
