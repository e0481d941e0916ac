package desk

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// Trouble is something that was cheated, or went wrong by somebody's doing, and since when, by
// the clock of its author.
type Trouble struct {
	coop.Trouble
	Time    time.Time
	Minuted bool
	Fields  []document.Mismatch // TroubleAutomerge: what it says otherwise
}

// TroubleAutomerge is that of a document which Automerge reads otherwise than this program: see Differing. No person
// did it, and other nodes may not have looked.
const TroubleAutomerge coop.TroubleKind = "automerge"

// Signed is a record as its author signed it, and what became of it.
type Signed struct {
	*record.Record
	Held    bool          // false: a peer showed it, hollow, and this node does not hold it
	Batch   int           // of the minutes, see coop.Place; 0: not in them yet
	Problem reason.Reason // why it has no effect; zero: it has
}

// Troubles returns what was cheated or went wrong, the latest first, and how many there are,
// should not all be shown.
func (d *Desk) Troubles() (found []Trouble, of int) {
	all, of := d.Coop.Troubles()
	if own, ok := d.ownFork(); ok {
		all, of = append([]coop.Trouble{own}, all...), of+1
	}
	for _, one := range d.Differ {
		if len(one.Fields) > 0 {
			t := coop.Trouble{ID: one.Doc, Kind: TroubleAutomerge, Costs: true}
			found = append(found, Trouble{t, time.UnixMilli(one.Time), true, one.Fields})
		}
	}
	of += len(found)
	for _, t := range all {
		found = append(found, d.trouble(t))
	}
	return found, of
}

func (d *Desk) trouble(t coop.Trouble) Trouble {
	h := d.Coop.History()
	ref, held := h.Find(t.ID)
	if !held {
		return Trouble{Trouble: t, Time: time.UnixMilli(d.proof(t.ID).Time)}
	}
	return Trouble{Trouble: t, Time: time.UnixMilli(h.At(ref).Time), Minuted: d.Coop.Minutes().Minuted(ref)}
}

// FindTrouble returns one trouble, by the beginning of its id.
func (d *Desk) FindTrouble(typed string) (found Trouble, err error) {
	typed = strings.ToLower(strings.TrimSpace(typed))
	if len(typed) < minPrefix {
		return found, reason.New("trouble/short-id", typed, minPrefix)
	}
	all, _ := d.Troubles()
	meant := map[record.ID]bool{}
	for _, t := range all {
		for _, id := range append([]record.ID{t.ID}, t.Others...) {
			// One record may be trouble in two ways: the first that is called by it tells of it, else the last.
			if strings.HasPrefix(id.String(), typed) && found.ID != id {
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

// Signed reads the records that show a trouble.
func (d *Desk) Signed(ids []record.ID) (all []Signed) {
	for _, id := range ids {
		ref, held := d.Coop.History().Find(id)
		if !held {
			all = append(all, Signed{Record: d.proof(id)})
			continue
		}
		p, _ := d.State.Problem(id)
		all = append(all, Signed{Record: d.Load(ref), Held: true, Batch: d.Coop.Place(ref), Problem: p.Reason})
	}
	return all
}

// ownFork is the trouble that the proof shows with which a peer closed the door on this
// device. If both records are held it is among what the co-op knows.
func (d *Desk) ownFork() (coop.Trouble, bool) {
	if _, _, held := d.Coop.History().Fork(d.Device); held || d.Proof == nil || d.State == nil {
		return coop.Trouble{}, false
	}
	device, _ := d.State.People.Devices.Get(d.Device)
	a, b := d.Proof[0].ID, d.Proof[1].ID
	if _, held := d.Coop.History().Find(b); held {
		a, b = b, a
	}
	return coop.Trouble{
		ID: b, Kind: coop.TroubleFork, Device: d.Device, Person: device.Member, Evidence: []record.ID{a, b},
		Costs: true,
	}, true
}

func (d *Desk) proof(id record.ID) *record.Record {
	i := slices.IndexFunc(d.Proof, func(r *record.Record) bool { return r.ID == id })
	return d.Proof[i]
}
