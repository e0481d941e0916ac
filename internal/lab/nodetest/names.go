package nodetest

import (
	"context"
	"slices"
	"strings"

	"coop/crdt/rules/member"
	"coop/node/service/peers"
	"coop/node/service/people"
	"coop/node/view"
)

// fullNames have spaces, accents and apostrophes, and the first two share a first name.
var fullNames = []string{
	"Ana Núñez", "Ana O'Brien", "Chiara D’Angelo", "José María Peña", "Zoë Meier-Weiß", "Łukasz van der Berg",
}

// WithFullNames calls run while the user of h, and those of the houses connected to it, have full names in place of the
// single words that tests type. run gets the new names by the old ones. Someone who cannot sign keeps their name.
func WithFullNames(h *House, run func(renamed map[string]string)) {
	h.t.Helper()
	renamed, houses := map[string]string{}, h.connected()
	var undo []func()
	for _, o := range houses {
		me := o.See().Me
		if strings.Contains(me.Name, " ") || len(me.Former)+2 > member.MaxFormer || me.Status == member.StatusResting {
			continue
		}
		for _, name := range fullNames { // the rules refuse one that somebody else has had
			if o.rename(name, houses) {
				renamed[me.Name], undo = name, append(undo, func() { o.rename(me.Name, houses) })
				break
			}
		}
	}
	run(renamed)
	for _, restore := range undo {
		restore()
	}
}

// rename changes the user's name and waits until some houses show it. It reports false if that is refused.
func (h *House) rename(name string, houses []*House) bool {
	h.t.Helper()
	id, confirms := h.See().Me.ID, Ask(h, peers.TellersReachable)
	if _, err := h.Do(context.Background(), people.Rename{Name: name}); err != nil {
		return false
	}
	for _, o := range houses {
		o.Await("the name "+name, func(v *view.View) bool {
			shown, _ := v.State.People.Members.Get(id)
			confirmed, _ := v.State.Committed.People.Members.Get(id)
			return shown.Name == name && (confirmed.Name == name || !confirms)
		})
	}
	return true
}

// connected returns h and, by name, the houses that are in sync with it. It is empty unless h has joined.
func (h *House) connected() (all []*House) {
	joined := func(o *House) (is bool) {
		_ = o.Read(context.Background(), func(v *view.View) { is = Joined(v) && v.Broken == nil }) // it may be closed
		return is
	}
	if !joined(h) {
		return nil
	}
	for _, e := range h.port.all() {
		if o := e.other.port.house; !slices.Contains(all, o) && joined(o) && same([]*House{h, o}) {
			all = append(all, o)
		}
	}
	slices.SortFunc(all, func(a, b *House) int { return strings.Compare(a.Name, b.Name) })
	return slices.Insert(all, 0, h)
}
