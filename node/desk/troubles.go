package desk

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/parse"
)

// Trouble is a conflict or misbehaviour report, with the time of its record by the author's clock.
type Trouble struct {
	coop.Trouble
	Time      time.Time
	Committed bool                // whether that record is committed
	Fields    []document.Mismatch // for [TroubleAutomerge], the fields that differ
}

// TroubleAutomerge reports a document that Automerge reads differently, see [Differing]. It is nobody's fault, and
// other nodes may not have checked.
const TroubleAutomerge coop.TroubleKind = "automerge"

// Signed is a signed record with its outcome.
type Signed struct {
	*record.Record
	Held    bool          // false if a peer only showed its header as proof
	Batch   int           // its batch in the minutes, or 0 if it is not committed; see [coop.Coop.Place]
	Problem reason.Reason // why it was rejected, or zero
}

// Troubles returns the conflict and misbehaviour reports, latest first, and their total number, which may be larger.
func (v *View) Troubles() (found []Trouble, of int) {
	all, of := v.Coop.Troubles()
	if own, ok := v.ownFork(); ok {
		all, of = append([]coop.Trouble{own}, all...), of+1
	}
	for _, one := range v.Differ {
		if len(one.Fields) > 0 {
			t := coop.Trouble{ID: one.Doc, Kind: TroubleAutomerge, Costs: true}
			found = append(found, Trouble{t, time.UnixMilli(one.Time), true, one.Fields})
		}
	}
	of += len(found)
	for _, t := range all {
		if v.isDelegatesRace(t) {
			of--
			continue
		}
		found = append(found, v.trouble(t))
	}
	return found, of
}

func (v *View) trouble(t coop.Trouble) Trouble {
	h := v.Coop.History()
	ref, held := h.Find(t.ID)
	if !held {
		return Trouble{Trouble: t, Time: time.UnixMilli(v.proof(t.ID).Time)}
	}
	t.Harmless = t.Harmless && !slices.ContainsFunc(append([]record.ID{t.ID}, t.Others...), func(id record.ID) bool {
		p, _ := v.State.Problem(id)
		return missedSettlement(p)
	})
	return Trouble{Trouble: t, Time: time.UnixMilli(h.At(ref).Time), Committed: v.Coop.Log().Committed(ref)}
}

// FindTrouble returns the report that names a record with an ID prefix.
func (v *View) FindTrouble(typed string) (found Trouble, err error) {
	typed = parse.Prefix(typed)
	if len(typed) < parse.MinPrefix {
		return found, reason.New("trouble/short-id", typed, parse.MinPrefix)
	}
	all, _ := v.Troubles()
	meant := map[record.ID]bool{}
	for _, t := range all {
		for _, id := range append([]record.ID{t.ID}, t.Others...) {
			// A record can appear in two reports. Prefer the first that has it as its ID, and otherwise the last.
			if parse.MatchesID(id, typed) && found.ID != id {
				found, meant[id] = t, true
			}
		}
	}
	switch len(meant) {
	case 0:
		return found, reason.New("trouble/none", typed)
	case 1:
		return found, nil
	}
	return found, reason.New("trouble/several", typed, len(meant))
}

// SignedRecord loads the evidence of a report. Each ID must be that of a stored record or of one in [Local.Proof].
func (v *View) SignedRecord(ids []record.ID) (all []Signed) {
	for _, id := range ids {
		ref, held := v.Coop.History().Find(id)
		if !held {
			all = append(all, Signed{Record: v.proof(id)})
			continue
		}
		p, _ := v.State.Problem(id)
		all = append(all, Signed{Record: v.Load(ref), Held: true, Batch: v.Coop.Place(ref), Problem: p.Reason})
	}
	return all
}

// ownFork returns a report for the proof of equivocation with which a peer rejected this device. If both records are
// stored, the co-op's own reports already include it.
func (v *View) ownFork() (coop.Trouble, bool) {
	if _, _, held := v.Coop.History().Fork(v.Device); held || v.Proof == nil || v.State == nil {
		return coop.Trouble{}, false
	}
	device, _ := v.State.People.Devices.Get(v.Device)
	a, b := v.Proof[0].ID, v.Proof[1].ID
	if _, held := v.Coop.History().Find(b); held {
		a, b = b, a
	}
	return coop.Trouble{
		ID: b, Kind: coop.TroubleFork, Device: v.Device, Person: device.Member, Evidence: []record.ID{a, b},
		Costs: true,
	}, true
}

func (v *View) proof(id record.ID) *record.Record {
	i := slices.IndexFunc(v.Proof, func(r *record.Record) bool { return r.ID == id })
	return v.Proof[i]
}
