package desk

import (
	"slices"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/listing"
)

// Unsettled is an offer or need of this node's person that two of their computers changed in two ways at the same time.
// It shows one of them until its owner says what counts. Nobody needs to say it of what is over.
type Unsettled struct {
	listing.Listing
	Last history.Ref // of those changes, the one that came here last
}

// Unsettled returns them, those that came last first.
func (d *Desk) Unsettled() []Unsettled { return slices.Clone(d.cachedNews().unsettled) }

func (d *Desk) findUnsettled() (all []Unsettled) {
	library := d.Coop.Library()
	for _, id := range library.AllBranched() {
		l, isListing := d.State.Listings.Get(id)
		if !isListing || !d.isMe(l.Owner) || l.Over(d.Now.UnixMilli()) {
			continue
		}
		if edits := conflictingEdits(library, l); len(edits) > 0 {
			all = append(all, Unsettled{l, slices.Max(edits)})
		}
	}
	slices.SortFunc(all, func(a, b Unsettled) int { return int(b.Last) - int(a.Last) })
	return all
}

// changedApart returns the edits that changed a listing in two ways.
func conflictingEdits(library *document.Library, l listing.Listing) (edits []history.Ref) {
	for _, c := range library.Conflicts(l.ID) {
		for _, put := range c.Changes {
			edits = append(edits, put.Edit)
		}
	}
	passages, _ := library.Passages(l.ID, nil, "text") // there is such a document
	for _, p := range passages {
		for _, side := range p.Sides {
			edits = append(edits, side.Edits...)
		}
	}
	return edits
}
