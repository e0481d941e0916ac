package edit

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/edit/internal/lines"
	"coop/node/view"
)

// changeList is the part of a base that no rule reads.
type changeList struct {
	_       struct{} `cbor:",toarray"`
	Redoes  []byte   // the ID of the edit that the act makes again, or empty
	Attempt int
	Things  [][]changedPart // in the order of the act's changes
}

// changedPart names a part that an act changes.
type changedPart struct {
	_    struct{} `cbor:",toarray"`
	Name string
	Old  []byte // see [Any.hash]; for an erasable text it is empty, or the result of [lines.Mark]
}

// MaxChangeLen returns how many bytes a base can need for one thing with the given parts, of which none is a map.
func MaxChangeLen[T any](parts []Part[T]) int {
	var all []changedPart
	for _, p := range parts {
		all = append(all, changedPart{Name: p.Fields[0], Old: make([]byte, partHashLen)})
	}
	return len(record.Marshal(all))
}

// AdditionLen is how many bytes a base needs for a thing that its act adds.
const AdditionLen = 4

// A change is one act's edit of one thing.
type change struct {
	*Any
	Write[any]
	number uint32 // its position among the act's changes
	parts  []changedPart
}

// thing identifies a thing among those of all types.
type thing struct {
	*Any
	Key
}

func (c change) thing() thing { return thing{c.Any, c.Key} }

func (c change) names() (all []string) {
	for _, p := range c.parts {
		all = append(all, p.Name)
	}
	return all
}

// changesOf returns what an act writes, without the parts.
func (all Types) changesOf(v *view.View, act Act) (changes []change) {
	for _, t := range all {
		if t.of.Kind != act.Kind {
			continue
		}
		for _, w := range t.of.Writes(v, act) {
			changes = append(changes, change{Any: t, Write: w, number: uint32(len(changes))})
		}
	}
	return changes
}

// partsAgainst returns the parts that c changes if the thing has the value old.
func (c change) partsAgainst(old any, existed bool) (parts []changedPart) {
	names := []string{whole}
	if existed && !c.Removes && !c.of.Replaces(old, c.Value) {
		names = c.differences(old, c.Value)
	}
	for _, name := range names {
		if c.Only != nil && !slices.Contains(c.Only, name) {
			continue
		}
		p := changedPart{Name: name}
		if declared, _, _ := c.part(name); declared.ByLine {
			p.Old = lines.Mark(c.field(old, name).String(), c.field(c.Value, name).String())
		} else if !c.of.Erasable {
			p.Old = c.hash(old, existed, name)
		}
		parts = append(parts, p)
	}
	return parts
}

// Changes implements [command.Edits].
func (all Types) Changes(v *view.View, before *coop.Acts, owner record.ID, s command.Unsigned) ([]byte, bool) {
	list := changeList{Attempt: s.Attempt}
	if s.Redoes != (record.ID{}) {
		list.Redoes = s.Redoes[:]
	}
	needed := false
	for _, c := range all.changesOf(v, Act{Kind: s.Kind, Body: s.Body, Owner: owner, Text: s.Text}) {
		var parts []changedPart
		if !c.Removes && !c.of.Unbased {
			parts = c.partsAgainst(c.of.Stored(v, before, c.Key))
			needed = true
		}
		list.Things = append(list.Things, parts)
	}
	return record.Marshal(list), needed
}

// A signed is a record that edits things.
type signed struct {
	ref     history.Ref
	id      record.ID
	by      record.ID // the person who signed it
	changes []change  // with their parts if it has a base
	hasBase bool
	redoes  record.ID
	attempt int
}

// read loads the edit in a record.
func (all Types) read(v *view.View, ref history.Ref) signed {
	r, helped := coop.Unwrap(v.Load(ref))
	s := signed{ref: ref, id: r.ID, by: signerOf(v, ref)}
	s.changes = all.changesOf(v, Act{ID: r.ID, Kind: r.Kind, Body: r.Body, Owner: cmp.Or(helped, s.by)})
	var encoded []byte
	var list changeList
	encoded, s.hasBase = coop.BaseOf(r.Kind, r.Body)
	if !s.hasBase {
		return s
	}
	if record.Unmarshal(encoded, &list) != nil || len(list.Things) != len(s.changes) {
		list = changeList{Things: make([][]changedPart, len(s.changes)), Attempt: maxAttempts}
		for i := range list.Things { // nothing is known of the old values, so a person must decide
			list.Things[i] = []changedPart{{Name: whole}}
		}
	}
	copy(s.redoes[:], list.Redoes)
	s.attempt = list.Attempt
	for i, parts := range list.Things {
		s.changes[i].parts = parts
	}
	return s
}

func signerOf(v *view.View, ref history.Ref) record.ID {
	return v.State.People.Slots(v.Coop.History().At(ref).Device).Member
}

func isAccepted(v *view.View, ref history.Ref) bool {
	id := v.Coop.History().ID(ref)
	return !v.State.Acts.Problems.Has(id) && !v.State.Deferred.Has(id)
}

// maxEarlierActs bounds the search for the value that an act without a base has replaced.
const maxEarlierActs = 200

// inferParts gives the parts to changes of an act that has no base. They follow from the latest act on each thing that
// its author had seen. Where that is unknown, all parts count as changed.
func (all Types) inferParts(v *view.View, s signed, changes []change) {
	missing := map[thing]*change{}
	for i := range changes {
		c := &changes[i]
		switch {
		case c.Only != nil:
			c.parts = unhashed(c.Only)
		case c.Removes, c.of.Erasable:
			c.parts = unhashed([]string{whole})
		default:
			missing[c.thing()] = c
		}
	}
	if len(missing) == 0 {
		return
	}
	h := v.Coop.History()
	earlier := slices.DeleteFunc(h.OfKind(h.At(s.ref).Kind), func(ref history.Ref) bool { return ref >= s.ref })
	searchesAll := len(earlier) <= maxEarlierActs
	earlier = slices.DeleteFunc(earlier[max(0, len(earlier)-maxEarlierActs):], func(ref history.Ref) bool {
		return !h.InPast(ref, s.ref) || !isAccepted(v, ref)
	})
	slices.SortFunc(earlier, func(a, b history.Ref) int { return compareInLog(v, b, a) })
	for i := 0; i < len(earlier) && len(missing) > 0; i++ {
		for _, old := range all.read(v, earlier[i]).changes {
			if c := missing[old.thing()]; c != nil {
				c.parts = c.partsAgainst(old.Value, !old.Removes)
				delete(missing, old.thing())
			}
		}
	}
	for _, c := range missing {
		c.parts = unhashed([]string{whole})
		if initial, known := c.of.Initial(v, c.Key); known && searchesAll {
			c.parts = c.partsAgainst(initial, true)
		}
	}
}

func unhashed(names []string) (parts []changedPart) {
	for _, name := range names {
		parts = append(parts, changedPart{Name: name})
	}
	return parts
}

func compareInLog(v *view.View, a, b history.Ref) int {
	switch {
	case a == b:
		return 0
	case v.Coop.Precedes(a, b):
		return -1
	}
	return 1
}
