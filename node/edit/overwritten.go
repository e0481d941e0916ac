package edit

import (
	"maps"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/view"
)

// An act without a base always holds, so it can overwrite an edit that its author has not seen. This file finds the
// user's edits to which that has happened. Nothing is merged unasked here, because nobody recorded what was changed.

// toldFor is how long the user is told of an overwritten edit even if the value has changed yet again. After that they
// are told only while the value that replaced theirs still stands.
const toldFor = 90 * view.Day

// rivalry finds, among the acts of one kind, those that are concurrent with one of the user's.
type rivalry struct {
	all     []history.Ref                 // in order of arrival
	devices map[record.Key]*ownActs       // the user's
	rivals  map[history.Ref][]history.Ref // by the user's act
}

// ownActs has the acts of one of the user's devices.
type ownActs struct {
	refs   []history.Ref
	unseen []history.Ref // the acts that arrived before the last of refs and are not its ancestors
	looked int           // how many acts had arrived by then
}

// add compares an act with the earlier ones. Each is compared about once with each of the user's devices, because the
// acts of one device descend from each other.
func (r *rivalry) add(h *history.History, ref history.Ref, isOwn bool) {
	for _, own := range r.devices {
		for _, mine := range slices.Backward(own.refs) {
			if h.InPast(mine, ref) {
				break
			}
			r.rivals[mine] = append(r.rivals[mine], ref)
		}
	}
	if isOwn {
		device := h.At(ref).Device
		if r.devices[device] == nil {
			r.devices[device] = &ownActs{}
		}
		own := r.devices[device]
		own.unseen = slices.DeleteFunc(slices.Concat(own.unseen, r.all[own.looked:]), func(other history.Ref) bool {
			return h.InPast(other, ref)
		})
		own.looked = len(r.all)
		own.refs = append(own.refs, ref)
		if len(own.unseen) > 0 {
			r.rivals[ref] = slices.Clone(own.unseen)
		}
	}
	r.all = append(r.all, ref)
}

// rivalsOf returns the acts of a kind that are concurrent with each of the user's.
func rivalsOf(v *view.View, kind string) map[history.Ref][]history.Ref {
	h := v.Coop.History()
	r := view.Accumulate(v, "rivals of "+kind, kind, func(r *rivalry, ref history.Ref) *rivalry {
		if r == nil {
			r = &rivalry{devices: map[record.Key]*ownActs{}, rivals: map[history.Ref][]history.Ref{}}
		}
		r.add(h, ref, signerOf(v, ref) == v.Me.ID) // a device never changes its owner
		return r
	})
	if r == nil {
		return nil
	}
	return r.rivals
}

// overwriters returns, for each of the user's accepted edits that is not settled, the concurrent acts that took effect
// after it.
func (all Types) overwriters(v *view.View) map[history.Ref][]history.Ref {
	found := map[history.Ref][]history.Ref{}
	seen := map[string]bool{}
	for _, t := range all {
		if t.of.Versions != nil {
			versions := t.of.Versions(v)
			for i := 1; i < len(versions); i++ {
				found[versions[i]] = versions[:1]
			}
			continue
		}
		if seen[t.of.Kind] {
			continue
		}
		seen[t.of.Kind] = true
		for mine, rivals := range rivalsOf(v, t.of.Kind) {
			later := slices.DeleteFunc(slices.Clone(rivals), func(ref history.Ref) bool {
				return !isAccepted(v, ref) || v.Coop.Precedes(ref, mine)
			})
			if len(later) > 0 && isAccepted(v, mine) {
				found[mine] = later
			}
		}
	}
	maps.DeleteFunc(found, func(mine history.Ref, _ []history.Ref) bool { return isSettledByAuthor(v, mine) })
	return found
}

// footprints remembers which things each act without a base writes, and which each of the user's acts does. Most
// concurrent acts are about different things, and so need to be loaded only once.
type footprints map[record.ID]footprint

type footprint struct {
	things  map[thing]bool
	hasBase bool
}

func (all Types) footprintOf(v *view.View, ref history.Ref) footprint {
	known := view.Derive(v, "footprints of edits", 0, func() footprints { return footprints{} })
	id := v.Coop.History().ID(ref)
	if f, ok := known[id]; ok {
		return f
	}
	s := all.read(v, ref)
	f := footprint{things: map[thing]bool{}, hasBase: s.hasBase}
	for _, c := range s.changes {
		f.things[c.thing()] = true
	}
	known[id] = f
	return f
}

// overwritten returns one of the user's edits with the changes that the acts in later have undone, and the people who
// signed those.
func (all Types) overwritten(
	v *view.View, mine history.Ref, later []history.Ref,
) (s signed, outcomes []outcome, by []record.ID) {
	replacements := map[thing][]change{}
	signers := map[thing][]record.ID{}
	for _, ref := range later {
		theirs := all.footprintOf(v, ref)
		if theirs.hasBase || !shareKey(theirs.things, all.footprintOf(v, mine).things) {
			continue
		}
		for _, c := range all.read(v, ref).changes {
			replacements[c.thing()] = append(replacements[c.thing()], c)
			signers[c.thing()] = append(signers[c.thing()], signerOf(v, ref))
		}
	}
	if len(replacements) == 0 {
		return s, nil, nil
	}
	s = all.read(v, mine)
	isRecent := v.Now.Sub(time.UnixMilli(v.Coop.History().At(mine).Time)) < toldFor
	changes := slices.DeleteFunc(s.unsettled(v), func(c change) bool {
		undoes := func(theirs change) bool { return len(c.undoneBy(v, theirs, isRecent)) > 0 }
		return c.Removes || !c.of.MayEdit(v, v.Me, c.Key) || !slices.ContainsFunc(replacements[c.thing()], undoes)
	})
	if !s.hasBase {
		all.inferParts(v, s, changes)
	}
	for i := range changes {
		c := &changes[i]
		var undone []string
		for _, theirs := range replacements[c.thing()] {
			undone = append(undone, c.undoneBy(v, theirs, isRecent)...)
		}
		c.keepParts(undone)
	}
	outcomes = all.outcomesOf(v, s, changes)
	for i := range outcomes {
		o := &outcomes[i]
		o.clashes = append(o.clashes, o.merges...)
		o.merges = nil
		by = append(by, signers[o.thing()]...)
	}
	return s, outcomes, record.SortIDs(by)
}

func shareKey(a, b map[thing]bool) bool {
	for key := range a {
		if b[key] {
			return true
		}
	}
	return false
}

// undoneBy returns the parts to which theirs gives another value than c. Unless c is recent, the thing must still have
// that value.
func (c change) undoneBy(v *view.View, theirs change, isRecent bool) []string {
	present, exists := c.of.Stored(v, &v.State.Acts, c.Key)
	switch {
	case c.Err != nil && !isRecent, theirs.Removes && exists && !isRecent:
		return nil
	case c.Err != nil, theirs.Err != nil, theirs.Removes:
		return []string{whole}
	}
	return slices.DeleteFunc(c.differences(c.Value, theirs.Value), func(name string) bool {
		isStated := (c.Only == nil || slices.Contains(c.Only, name)) &&
			(theirs.Only == nil || slices.Contains(theirs.Only, name))
		return !isStated || (!isRecent && !c.same(theirs.Value, present, name))
	})
}

// keepParts limits the parts of c to those that were undone.
func (c *change) keepParts(undone []string) {
	switch {
	case slices.Contains(undone, whole):
	case slices.Contains(c.names(), whole):
		slices.Sort(undone)
		c.parts = unhashed(slices.Compact(undone))
	default:
		c.parts = slices.DeleteFunc(slices.Clone(c.parts), func(p changedPart) bool {
			return !slices.Contains(undone, p.Name)
		})
	}
}
