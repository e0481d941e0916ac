package coop

import (
	"io"
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// An electorate has the voters of one state by member ID, with the keys that count for them. Unlike the state, it is
// small enough to cache for every batch at which a forced change is checked.
type electorate []voter

type voter struct {
	_           struct{} `cbor:",toarray"`
	ID          record.ID
	Root, Spare record.ID    // the [member.MemberID] of each key; Spare may be zero
	Devices     []record.Key // the devices that may sign
	Removed     []record.Key // the devices that were revoked or have equivocated
}

func electorateOf(people *member.State) (e electorate) {
	for _, id := range people.Voters() {
		m, _ := people.Members.Get(id)
		e = append(e, voter{ID: id, Root: member.MemberID(people.Coop, m.Root), Spare: m.Spare})
	}
	for key, d := range people.Devices.All() {
		switch v := e.find(d.Member); {
		case v == nil:
		case people.Consents(v.ID, key):
			v.Devices = append(v.Devices, key)
		default:
			v.Removed = append(v.Removed, key)
		}
	}
	return e
}

// find returns a member's entry, or nil if they have no vote.
func (e electorate) find(id record.ID) *voter {
	if at, ok := slices.BinarySearchFunc(e, id, func(v voter, id record.ID) int { return v.ID.Compare(id) }); ok {
		return &e[at]
	}
	return nil
}

// accepts reports whether a signature is by a key that may sign for its member.
func (e electorate) accepts(coop record.ID, s member.Consent) bool {
	v := e.find(s.Member)
	root := member.MemberID(coop, s.Key)
	return v != nil && (root == v.Root || root == v.Spare || slices.Contains(v.Devices, s.Key))
}

// countAuthors returns how many voters wrote one of the records. A device counts if the voter's key has granted it,
// even on another branch, unless this electorate has removed it.
func (e electorate) countAuthors(h *history.History, records []history.Ref) (n int) {
	devices := devicesByOwner(h, records)
	for _, v := range e {
		counts := func(device record.Key) bool { return !slices.Contains(v.Removed, device) }
		if slices.ContainsFunc(devices[v.Root], counts) || slices.ContainsFunc(devices[v.Spare], counts) {
			n++
		}
	}
	return n
}

func devicesByOwner(h *history.History, records []history.Ref) map[record.ID][]record.Key {
	devices := map[record.ID][]record.Key{}
	for _, ref := range records {
		n := h.At(ref)
		devices[n.Owner] = append(devices[n.Owner], n.Device)
	}
	return devices
}

// An electorateChange is a batch that changes the voters or takes a key away from anyone.
type electorateChange struct {
	_       struct{}      `cbor:",toarray"`
	Toggled []record.ID   // who gained or lost their vote
	Leaves  []history.Ref // the records by which people left
}

// turnover tracks a branch's voters, in order to judge forced changes under [member.LastingReplacements].
type turnover struct {
	// changes is keyed by leader. Its first row is empty, and marks where that feature begins on the branch.
	changes table.Table[history.Ref, electorateChange]
	found   findings // the results of the latest [headcount]
}

func newTurnover() turnover {
	return turnover{table.New[history.Ref, electorateChange](), newFindings(0)}
}

// begins returns the first leader after which the branch has [member.LastingReplacements].
func (t *turnover) begins() (leader history.Ref, ok bool) {
	for leader := range t.changes.All() {
		return leader, true
	}
	return history.None, false
}

// electorateMark is enough of a state to tell whether the next batch is an [electorateChange].
type electorateMark struct {
	voters   []record.ID
	lostKeys uint64
	register member.Row
}

func markElectorate(people *member.State) electorateMark {
	return electorateMark{people.Voters(), people.LostKeys(), member.Row(people.Register.Len())}
}

// noteBeginning adds the first row if the state after a leader is the first to need one.
func (t *turnover) noteBeginning(leader history.Ref, people *member.State) {
	if t.changes.Len() == 0 && people.Has(member.LastingReplacements) {
		t.changes.Put(leader, electorateChange{})
	}
}

// noteBatch adds a row for the batch that led from before to people, if it needs one.
func (t *turnover) noteBatch(h *history.History, leader history.Ref, before electorateMark, people *member.State) {
	if t.changes.Len() == 0 {
		t.noteBeginning(leader, people)
		return
	}
	change := electorateChange{Toggled: symmetricDifference(before.voters, people.Voters())}
	if len(change.Toggled) == 0 && before.lostKeys == people.LostKeys() {
		return
	}
	for _, entry := range people.Register.From(before.register) {
		if ref, ok := h.Find(entry.Act); ok && entry.Status == member.StatusLeft && h.At(ref).Kind == member.KindLeave {
			change.Leaves = append(change.Leaves, ref)
		}
	}
	t.changes.Put(leader, change)
}

// symmetricDifference returns the IDs that are in only one of two sorted lists, or nil.
func symmetricDifference(a, b []record.ID) (ids []record.ID) {
	if len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0]) { // most batches keep the same slice
		return nil
	}
	for len(a) > 0 && len(b) > 0 {
		switch order := a[0].Compare(b[0]); {
		case order < 0:
			ids = append(ids, a[0])
			a = a[1:]
		case order > 0:
			ids = append(ids, b[0])
			b = b[1:]
		default:
			a, b = a[1:], b[1:]
		}
	}
	return append(append(ids, a...), b...)
}

// rewind forgets the batches after a leader.
func (t *turnover) rewind(leader history.Ref) {
	for later := range t.changes.From(leader + 1) {
		t.changes.Delete(later)
	}
	t.found = newFindings(0)
}

func (t *turnover) tables() []table.Any {
	return []table.Any{
		table.Of(&t.changes), table.Of(&t.found.electorates), table.Of(&t.found.ofLeader),
		table.Of(&t.found.ofForcedChange),
	}
}

// save writes the turnover of a settled branch, whose findings cover every checkpoint in h.
func (t *turnover) save(w io.Writer, h *history.History) {
	table.Write(w, t.tables())
	w.Write(record.Marshal(history.Ref(h.Len())))
}

// read reads what save wrote.
func (t *turnover) read(b []byte, owner any) (rest []byte, err error) {
	*t = newTurnover()
	if b, err = table.Read(b, owner, t.tables()); err != nil {
		return nil, err
	}
	return record.UnmarshalFirst(b, &t.found.records)
}
