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

	goal []record.ID // the IDs of the latest call of [Past.Recall]
	next history.Ref // the record of the source with which that call would continue
}

// Recall makes p hold exactly the records ids of c and their ancestors. That replays them, so it costs as much as
// rebuilding the caches, unless p already holds some of them and no others. One call applies at most limit records,
// so repeat it until it is done.
func (p *Past) Recall(c *Coop, limit int, ids ...record.ID) (done bool, err error) {
	var tips []history.Ref
	for _, id := range ids {
		ref, held := c.h.Find(id)
		if !held {
			return false, fmt.Errorf("coop: the record %s is not held", id.Short())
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
		*p = Past{Coop: New(func(ref history.Ref) *record.Record { return p.records[ref] })}
		p.findZone = c.findZone
	}
	if !slices.Equal(p.goal, ids) {
		p.goal = slices.Clone(ids)
		p.next = 0
	}
	last := slices.Max(tips)
	for ; p.next <= last && limit > 0; p.next++ {
		if _, held := p.h.Find(c.h.ID(p.next)); held || !wanted(p.next) {
			continue
		}
		limit--
		r := c.load(p.next)
		if document.Erasable(r.Kind) {
			r = r.Erase()
		}
		p.records = append(p.records, r)
		if _, _, err := p.Add(r); err != nil {
			p.Coop = nil
			return false, err
		}
	}
	p.settle()
	return p.next > last, nil
}
