package menu

import (
	"strings"
	"testing"

	"coop/crdt/rules/member"
)

func TestChoiceIsChecked(t *testing.T) {
	var many []Part
	for i := range rune(maxHidden + 1) {
		many = append(many, Part([]rune{'a' + i/26, 'a' + i%26}))
	}
	for name, c := range map[string]Choice{
		"no main part":     {},
		"a long name":      {Main: Part(strings.Repeat("a", maxNameLen+1))},
		"a space":          {Main: Orders, Hidden: []Part{"bank shop"}},
		"a repeated part":  {Main: Orders, Hidden: []Part{Bank, Bank}},
		"unsorted parts":   {Main: Orders, Hidden: []Part{Shop, Bank}},
		"too many parts":   {Main: Orders, Hidden: many},
		"main part hidden": {Main: Orders, Hidden: []Part{Orders}},
	} {
		if c.check() == nil {
			t.Errorf("a choice with %s is accepted", name)
		}
	}
	for _, c := range []Choice{Only(Hours), {Main: "rooms", Hidden: many[1:]}} {
		if err := c.check(); err != nil {
			t.Errorf("%v: %v", c, err)
		}
	}
}

func TestUnknownJobFallsBack(t *testing.T) {
	if c := (Choice{Main: "rooms", Hidden: []Part{Offers, Shop}}); c.Job() != Offers || !c.Uses(Offers) || c.Uses(Shop) {
		t.Errorf("job %s, uses offers: %v, uses the shop: %v", c.Job(), c.Uses(Offers), c.Uses(Shop))
	}
}

func TestOnlyAdminsMaySet(t *testing.T) {
	admin := member.Member{Status: member.StatusMember, Offices: []string{member.Sponsor}}
	admin.Root[0] = 1
	plain, guest := admin, admin
	plain.Offices, guest.Status = nil, member.StatusAssociate
	for i, m := range []member.Member{admin, plain, guest} {
		if got := MaySet(member.New(), m); got != (i == 0) {
			t.Errorf("MaySet(%v with %v) = %v", m.Status, m.Offices, got)
		}
	}
}
