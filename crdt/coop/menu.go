package coop

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
)

// menuRules is the [subject] for the parts that a co-op uses.
type menuRules struct{ noRules }

func (menuRules) kinds() map[string]kind {
	set := func(s *step, by member.Member, r *record.Record) error { return s.Menus.Set(s.People, by, r) }
	return map[string]kind{menu.KindSet: {act: set, body: menu.Choice{}}}
}
