package coop

import (
	"fmt"
	"slices"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
)

// Past is a co-op as the signers of some records saw it: it holds those records and their ancestors, and nothing
// that came later or concurrently. It has no erasable text, so it is the same on every node, and for ever.
// The zero value holds nothing.
type Past struct {
	*Coop
	records []*record.Record
}

// Recall makes p hold exactly the records ids of c and their ancestors. That replays them, so it costs as much as
// rebuilding the caches, unless p already holds some of them and no others.
func (p *Past) Recall(c *Coop, ids ...record.ID) error {
	var tips []history.Ref
	for _, id := range ids {
		ref, held := c.h.Find(id)
		if !held {
			return fmt.Errorf("coop: the record %s is not held", id.Short())
		}
		tips = append(tips, ref)
	}
	wanted := func(ref history.Ref) bool {
		return slices.ContainsFunc(tips, func(tip history.Ref) bool { return ref == tip || c.h.InPast(ref, tip) })
	}
	if p.Coop == nil || slices.ContainsFunc(p.h.Heads(), func(head history.Ref) bool {
		ref, held := c.h.Find(p.h.ID(head))
		return !held || !wanted(ref)
	}) {
		p.records, p.Coop = nil, New(func(ref history.Ref) *record.Record { return p.records[ref] })
		p.findZone = c.findZone
	}
	for ref := range slices.Max(tips) + 1 {
		if _, held := p.h.Find(c.h.ID(ref)); held || !wanted(ref) {
			continue
		}
		r := c.load(ref)
		if document.Erasable(r.Kind) {
			r = r.Erase()
		}
		p.records = append(p.records, r)
		if _, _, err := p.Add(r); err != nil {
			p.Coop = nil
			return err
		}
	}
	return nil
}
