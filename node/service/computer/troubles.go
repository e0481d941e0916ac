package computer

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/parse"
	"coop/node/service/networks"
	"coop/node/service/peers"
	"coop/node/view"
)

// Trouble is a conflict or misbehaviour report, with the time of its record by the author's clock.
type Trouble struct {
	coop.Trouble
	Time      time.Time
	Committed bool                // whether that record is committed
	Fields    []document.Mismatch // for [TroubleAutomerge], the fields that differ
}

// TroubleAutomerge reports a document that Automerge reads differently, see [view.Differing]. It is nobody's fault, and
// other nodes may not have checked.
const TroubleAutomerge coop.TroubleKind = "automerge"

// Signed is a signed record with its outcome.
type Signed struct {
	*record.Record
	Held    bool          // false if a peer only showed its header as proof
	Batch   int           // its batch in the log, or 0 if it is not committed; see [coop.Coop.Place]
	Problem reason.Reason // why it was rejected, or zero
}

// Troubles returns the conflict and misbehaviour reports, latest first, and their total number, which may be larger.
func Troubles(v *view.View) (found []Trouble, of int) {
	all, of := v.Coop.Troubles()
	if own, ok := ownFork(v); ok {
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
		if networks.IsDelegatesRace(v, t) || isAdminsRace(v, t) {
			of--
			continue
		}
		found = append(found, trouble(v, t))
	}
	return found, of
}

// isAdminsRace reports whether t has only admissions of people who were admitted already. Every membership admin's node
// admits whom the members have chosen, so those are routine.
func isAdminsRace(v *view.View, t coop.Trouble) bool {
	isOther := func(id record.ID) bool {
		p, _ := v.State.Problem(id)
		return p.Kind != member.KindAdmit
	}
	return t.Harmless && !isOther(t.ID) && !slices.ContainsFunc(t.Others, isOther)
}

func trouble(v *view.View, t coop.Trouble) Trouble {
	h := v.Coop.History()
	ref, held := h.Find(t.ID)
	if !held {
		return Trouble{Trouble: t, Time: time.UnixMilli(proof(v, t.ID).Time)}
	}
	t.Harmless = t.Harmless && !slices.ContainsFunc(append([]record.ID{t.ID}, t.Others...), func(id record.ID) bool {
		p, _ := v.State.Problem(id)
		return peers.MissedSettlement(p) || (t.Person == v.Me.ID && asksToRedo(v, id))
	})
	return Trouble{Trouble: t, Time: time.UnixMilli(h.At(ref).Time), Committed: v.Coop.Log().Committed(ref)}
}

// asksToRedo reports whether the user's record is a rejected basket or vote about which they get a [TaskRedo].
func asksToRedo(v *view.View, id record.ID) bool {
	return slices.ContainsFunc(peers.RecentlyLost(v), func(l peers.LostAct) bool {
		if l.ID != id || !peers.IsChoice(l.Kind) || peers.IsRedone(v, l) {
			return false
		}
		what, _ := refusedChoice(v, l)
		return what != nil
	})
}

// FindTrouble returns the report that names a record with an ID prefix.
func FindTrouble(v *view.View, typed string) (found Trouble, err error) {
	typed = parse.Prefix(typed)
	if len(typed) < parse.MinPrefix {
		return found, reason.New("trouble/short-id", typed, parse.MinPrefix)
	}
	all, _ := Troubles(v)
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

// SignedRecords loads the evidence of a report. Each ID must be that of a stored record or of one in
// [view.Local.Proof].
func SignedRecords(v *view.View, ids []record.ID) (all []Signed) {
	for _, id := range ids {
		ref, held := v.Coop.History().Find(id)
		if !held {
			all = append(all, Signed{Record: proof(v, id)})
			continue
		}
		p, _ := v.State.Problem(id)
		all = append(all, Signed{Record: v.Load(ref), Held: true, Batch: v.Coop.Place(ref), Problem: p.Reason})
	}
	return all
}

// ownFork returns a report for the proof of equivocation with which a peer rejected this device. If both records are
// stored, the co-op's own reports already include it.
func ownFork(v *view.View) (coop.Trouble, bool) {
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

func proof(v *view.View, id record.ID) *record.Record {
	i := slices.IndexFunc(v.Proof, func(r *record.Record) bool { return r.ID == id })
	return v.Proof[i]
}

// ExplainTrouble describes a conflict or misbehaviour report: what happened, what it means, and what to do.
func ExplainTrouble(v *view.View, t Trouble) (what, means, do *reason.Reason) {
	kind := "trouble/" + string(t.Kind)
	what, do = reason.New(kind, t.Person, t.Device), reason.New(kind+"-do", t.Person)
	means = reason.New(kind+"-means", t.Person, t.Reason)
	switch t.Kind {
	case coop.TroubleTellers:
		all := len(v.State.People.Tellers)
		what = reason.New(kind, t.Tellers, len(t.Tellers), all)
		means = reason.New(kind+"-means", all, (all-1)/3)
	case coop.TroubleFork:
		do = forkAdvice(v, t.Device)
	case TroubleAutomerge:
		f := t.Fields[0]
		what = reason.New(kind, t.ID, f.Field)
		means = reason.New(kind+"-means", view.Excerpt(f.Here), view.Excerpt(f.There))
	case coop.TroubleGone, coop.TroubleVoid:
		means = reason.New(kind+"-means", t.Reason)
	}
	if t.Kind == coop.TroubleVoid && t.Harmless {
		what, do = reason.New("trouble/harmless", t.Person), reason.New("trouble/harmless-do")
	}
	if t.Harmless && t.Reason.Code == coop.Stale { // it may still be needed, and then has a task
		what = reason.New("trouble/stale", t.Person)
		means = reason.New("trouble/stale-means")
	}
	counts := t.Kind == coop.TroubleFork || t.Kind == coop.TroubleSpent || t.Kind == coop.TroubleInvite
	if counts && !t.Committed {
		means = reason.New("trouble/not-minuted", means)
	}
	return what, means, do
}

// forkAdvice says what to do about a device that was excluded for equivocation.
func forkAdvice(v *view.View, key record.Key) *reason.Reason {
	device, ok := v.State.People.Devices.Get(key)
	switch {
	case !ok:
		return reason.New("trouble/fork-of-nobody")
	case device.Revoked:
		return reason.New("trouble/fork-taken-out", device.Member)
	}
	return reason.New("trouble/fork-do", device.Member, key)
}
