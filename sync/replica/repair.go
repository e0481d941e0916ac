package replica

import (
	"maps"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/sync/wire"
)

// A node recovers records that its disk has damaged by claiming, in a pull or a sync file, to hold
// only the ancestors of the first of them. The peer then sends them like any others. This needs no
// message of its own, and also recovers header-only records, which [wire.Lack] does not.

// repairEvery is how often a peer is asked again for damaged records that it did not supply.
const repairEvery = 10 * time.Minute

// repairs is the state of the recovery of damaged records.
type repairs struct {
	damaged map[history.Ref]bool
	first   history.Ref                    // the lowest of damaged, if there are any
	copies  map[history.Ref]*record.Record // intact copies that the driver has yet to take
	asked   map[SessionID]bool             // the peers that were asked from first on
	nextAsk time.Time
}

// SetDamaged tells the replica which stored records the driver cannot read, in ascending order. The
// replica asks its peers for them. See [Replica.TakeRepairs].
func (r *Replica) SetDamaged(refs []history.Ref) {
	p := &r.repairs
	unchanged := len(p.damaged) > 0 && len(refs) > 0 && refs[0] == p.first
	p.damaged = make(map[history.Ref]bool, len(refs))
	for _, ref := range refs {
		p.damaged[ref] = true
	}
	if len(refs) > 0 && !unchanged {
		p.first = refs[0]
		r.askForRepairs()
	}
}

// TakeRepairs returns the copies of damaged records that have arrived since the last call, in
// ascending order. The driver stores them and then calls [Replica.SetDamaged].
func (r *Replica) TakeRepairs() (refs []history.Ref, rs []*record.Record) {
	refs = slices.Sorted(maps.Keys(r.repairs.copies))
	for _, ref := range refs {
		rs = append(rs, r.repairs.copies[ref])
	}
	r.repairs.copies = nil
	return refs, rs
}

// HasUnstored reports whether records were admitted since the last [Replica.Take].
func (r *Replica) HasUnstored() bool { return len(r.unstored) > 0 }

// Frontier returns the records that this node can read together with all their ancestors. They are
// the heads, unless records are damaged.
func (r *Replica) Frontier() []history.Ref {
	if len(r.repairs.damaged) == 0 {
		return r.coop.History().Heads()
	}
	return r.externalParents([]history.Ref{r.repairs.first})
}

func (r *Replica) askForRepairs() {
	r.repairs.asked = map[SessionID]bool{}
	for _, id := range r.sessionIDs() {
		r.pull(id)
	}
}

// askForRepairsAgain repeats the requests when that is due, because a peer may have received the
// records meanwhile.
func (r *Replica) askForRepairsAgain(now time.Time) {
	if p := &r.repairs; len(p.damaged) > 0 && due(p.nextAsk, now, repairEvery) {
		p.nextAsk = now.Add(repairEvery)
		r.askForRepairs()
	}
}

// repairPull returns the pull that requests the damaged records, if the peer has yet to be asked.
// Its digest is zero, because a peer with an equal digest would send nothing.
func (r *Replica) repairPull(s *session) (m wire.Pull, ok bool) {
	if len(r.repairs.damaged) == 0 || r.repairs.asked[s.id] {
		return m, false
	}
	r.repairs.asked[s.id] = true
	return wire.Pull{Tips: r.ids(r.Frontier(), wire.MaxTips)}, true
}

// collectRepair keeps rec, which is held as ref, if the stored copy is damaged. A repair neither
// restores an erased body nor drops one on a peer's word.
func (r *Replica) collectRepair(ref history.Ref, rec *record.Record) {
	p := &r.repairs
	switch {
	case !p.damaged[ref]:
		return
	case r.coop.HeaderOnly(ref):
		rec = rec.Erase()
	case rec.HeaderOnly:
		return
	}
	if p.copies == nil {
		p.copies = map[history.Ref]*record.Record{}
	}
	p.copies[ref] = rec
}
