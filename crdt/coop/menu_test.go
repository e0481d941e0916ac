package coop_test

import (
	"fmt"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
)

func TestAdminChoosesParts(t *testing.T) {
	m, choice := newMill(t, 2), menu.Only(menu.Orders, menu.Bank)
	refuse(t, m.ana.problem(m.ana.write(menu.KindSet, record.MarshalFields(choice))), "act/unknown")
	m.adopt(member.Rules)
	m.refused(m.bo, "parts/not-admin", menu.KindSet, choice)
	m.refused(m.ana, "parts/malformed", menu.KindSet, menu.Choice{})
	m.do(m.ana, menu.KindSet, choice)
	restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
	equal(t, "the choice from the caches", fmt.Sprint(restored.State().Menus.Choice()), fmt.Sprint(choice))
}
