package orders

import (
	"iter"
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/view"
)

// maxRecentBodies bounds the records that [RecentBodies] reads.
const maxRecentBodies = 2000

// RecentBodies iterates over the bodies of the latest acts of a kind that were not rejected, the newest first. A
// correction finds in them what an act stated beyond what the state keeps.
func RecentBodies[B any](v *view.View, kind string) iter.Seq[B] {
	return func(yield func(B) bool) {
		refs := v.Coop.History().OfKind(kind)
		for _, ref := range slices.Backward(refs[max(0, len(refs)-maxRecentBodies):]) {
			var b B
			r := v.Coop.Record(ref)
			if v.State.People.DecodeBody(r, &b) == nil && !v.State.Acts.Problems.Has(r.ID) && !yield(b) {
				return
			}
		}
	}
}

// AcceptedActs iterates over all acts of some kinds that were not rejected, in the order of their arrival.
func AcceptedActs(v *view.View, kinds ...string) iter.Seq[*record.Record] {
	return func(yield func(*record.Record) bool) {
		var refs []history.Ref
		h := v.Coop.History()
		for _, kind := range kinds {
			refs = append(refs, h.OfKind(kind)...)
		}
		slices.Sort(refs)
		for _, ref := range refs {
			if _, rejected := v.State.Problem(h.ID(ref)); !rejected && !yield(v.Load(ref)) {
				return
			}
		}
	}
}
