package edit

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/view"
)

// maxOpenPerDevice bounds the rejected edits that are read, since a dishonest device can write many. The largest
// import has fewer.
const maxOpenPerDevice = 200

// A settlement is a [coop.Settlement] in the history.
type settlement struct {
	ref  history.Ref
	open []uint32
}

// settlements returns all settlements, by the edit that they name.
func settlements(v *view.View) map[record.ID][]settlement {
	type byEdit = map[record.ID][]settlement
	return view.Accumulate(v, "settlements", coop.KindAck, func(all byEdit, ref history.Ref) byEdit {
		s, ok := v.Coop.SettlementAt(ref)
		if !ok {
			return all
		}
		if all == nil {
			all = byEdit{}
		}
		all[s.Edit] = append(all[s.Edit], settlement{ref, s.Open})
		return all
	})
}

// isSettledByAuthor reports whether the person who signed a record has settled all of it. That needs no load, and stays
// true whatever becomes of anybody's role.
func isSettledByAuthor(v *view.View, ref history.Ref) bool {
	return slices.ContainsFunc(settlements(v)[v.Coop.History().ID(ref)], func(x settlement) bool {
		return len(x.open) == 0 && signerOf(v, x.ref) == signerOf(v, ref)
	})
}

// unsettled returns the changes of s that nobody has settled who may make them.
func (s signed) unsettled(v *view.View) []change {
	changes := slices.Clone(s.changes)
	for _, x := range settlements(v)[s.id] {
		settler, _ := v.State.People.Members.Get(signerOf(v, x.ref))
		changes = slices.DeleteFunc(changes, func(c change) bool {
			return !slices.Contains(x.open, c.number) && (settler.ID == s.by || c.of.MayEdit(v, settler, c.Key))
		})
	}
	return changes
}

// rejectedRefs returns the rejected acts that may be edits and that their authors have not settled, oldest first.
func (all Types) rejectedRefs(v *view.View) (refs []history.Ref) {
	problems, h := v.State.Acts.Problems, v.Coop.History()
	byDevice := view.Derive(v, "rejected edits", problems.Identity(), func() map[record.Key][]history.Ref {
		byDevice := map[record.Key][]history.Ref{}
		for id, p := range problems.All() {
			// Anyone can sign large acts for which they lack the role, and those must cost the others nothing.
			isForeign := command.MissingRole(&p.Reason) != "" && v.State.People.Slots(p.Device).Member != v.Me.ID
			if p.Reason.Code != coop.Stale && (!coop.TakesBase(p.Kind) || isForeign) {
				continue
			}
			if ref, held := h.Find(id); held {
				byDevice[p.Device] = append(byDevice[p.Device], ref)
			}
		}
		return byDevice
	})
	for _, own := range byDevice {
		own = slices.DeleteFunc(slices.Clone(own), func(ref history.Ref) bool { return isSettledByAuthor(v, ref) })
		slices.Sort(own)
		refs = append(refs, own[max(0, len(own)-maxOpenPerDevice):]...)
	}
	slices.Sort(refs)
	return refs
}

// readRejected loads a rejected act, and reports whether it is an edit that can be made again. Besides a stale one,
// that is one that its rule refused although its author may edit the thing: a concurrent act can cause that too.
func (all Types) readRejected(v *view.View, ref history.Ref) (signed, bool) {
	s := all.read(v, ref)
	p, rejected := v.State.Acts.Problems.Get(s.id)
	if !rejected || !s.hasBase {
		return s, false
	}
	if p.Reason.Code == coop.Stale {
		return s, true
	}
	author, err := v.State.People.Author(p.Device)
	// A device has checked its own act before signing it, so its user is told even if they have lost the role since.
	mayEdit := func(c change) bool { return author.ID == v.Me.ID || c.of.MayEdit(v, author, c.Key) }
	return s, err == nil && slices.ContainsFunc(s.changes, mayEdit)
}
