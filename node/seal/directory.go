package seal

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
)

// CanRead reports whether texts can be sealed for m.
func CanRead(m member.Member) bool {
	return m.Root != record.Key{} && !m.Gone() && m.Status != member.StatusArchive
}

// A directory resolves readers to the keys that may receive their texts, in one state. It is the only place that
// decides who is eligible.
type directory struct {
	state   *coop.State
	removed []record.Key // see [coop.Coop.DeferredRemovals]
	own     []record.Key // the keys of this device's owner, including devices that are not committed yet

	roots map[record.Key][]record.Key // the results so far
	roles map[sealed.Role][]record.Key
}

func newDirectory(c *coop.Coop, device record.Key) *directory {
	d := &directory{state: c.State(), removed: c.DeferredRemovals(),
		roots: map[record.Key][]record.Key{}, roles: map[sealed.Role][]record.Key{}}
	me, _ := d.state.People.Author(device)
	d.own = d.keysUnder(d.state.People, me.Root)
	return d
}

// keysUnder returns a root key and its authorized devices, or nothing if it is no longer a reader's root key.
func (d *directory) keysUnder(people *member.State, root record.Key) []record.Key {
	m, _ := people.Person(member.MemberID(people.Coop, root))
	if m.Root != root || !CanRead(m) {
		return nil
	}
	keys := []record.Key{root}
	for _, device := range m.Devices {
		if people.Stands(device) && !slices.Contains(d.removed, device) {
			keys = append(keys, device)
		}
	}
	return keys
}

// ofRoot returns the keys under a root that are committed, and whose removal is not pending.
func (d *directory) ofRoot(root record.Key) []record.Key {
	keys, known := d.roots[root]
	if !known {
		keys = intersection(d.keysUnder(d.state.Committed.People, root), d.keysUnder(d.state.People, root))
		d.roots[root] = keys
	}
	return keys
}

// ofRole returns the keys of those who hold a role in both the committed and the provisional state.
func (d *directory) ofRole(role sealed.Role) []record.Key {
	keys, known := d.roles[role]
	if !known {
		for _, id := range intersection(d.state.Committed.RoleHolders(role), d.state.RoleHolders(role)) {
			m, _ := d.state.People.Members.Get(id)
			keys = append(keys, d.ofRoot(m.Root)...)
		}
		d.roles[role] = keys
	}
	return keys
}

// eligible returns the keys to which this device may pass the key of a text that it has opened.
func (d *directory) eligible(h sealed.Header) []record.Key {
	keys := slices.Clone(d.own)
	for _, root := range h.Roots {
		keys = union(keys, d.ofRoot(root))
	}
	for _, role := range h.Roles {
		keys = union(keys, d.ofRole(role))
	}
	return keys
}

// agrees reports whether d gives every answer that an earlier directory gave.
func (d *directory) agrees(earlier directory) bool {
	for root, keys := range earlier.roots {
		if !slices.Equal(keys, d.ofRoot(root)) {
			return false
		}
	}
	for role, keys := range earlier.roles {
		if !slices.Equal(keys, d.ofRole(role)) {
			return false
		}
	}
	return slices.Equal(d.own, earlier.own)
}

// union appends to a the keys of b that it lacks.
func union(a, b []record.Key) []record.Key {
	for _, key := range b {
		if !slices.Contains(a, key) {
			a = append(a, key)
		}
	}
	return a
}

func intersection[T comparable](a, b []T) []T {
	return slices.DeleteFunc(slices.Clone(a), func(x T) bool { return !slices.Contains(b, x) })
}

func difference(a, b []record.Key) []record.Key {
	return slices.DeleteFunc(slices.Clone(a), func(key record.Key) bool { return slices.Contains(b, key) })
}
