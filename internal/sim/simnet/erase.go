package simnet

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/sync/wire"
)

// RuleErased requires that erased bodies are on no disk, and that all nodes agree on which other bodies they hold.
const RuleErased Rule = "what is erased is on no disk, and any other body on all or on none"

// erase makes a user erase one of their listings.
func (w *World) erase(n *Node, s *coop.State, me member.Member) {
	for id, l := range s.Listings.All() {
		if l.Owner == me.ID && w.chance(0.5) {
			n.write(coop.KindErase, record.Marshal(coop.EraseBody{Doc: id}))
			return
		}
	}
}

// storeBodies replaces records on the disk. It copies the slice first, because an older disk may share it.
func (n *Node) storeBodies(changed map[history.Ref]*record.Record) error {
	n.disk, n.caches.Graph = slices.Clone(n.disk), nil
	for ref, r := range changed {
		n.disk[ref] = r
		if !r.HeaderOnly {
			n.w.Stats.Filled++
		}
	}
	return nil
}

// feignErased strips the bodies of listings and comments from m as if they were erased, even if they were requested.
func feignErased(m wire.Message) wire.Message {
	switch m := m.(type) {
	case wire.Bodies:
		return wire.Bodies{}
	case wire.Records:
		m.Records = slices.Clone(m.Records)
		for i, r := range m.Records {
			if document.Erasable(r.Kind) {
				m.Records[i] = r.Erase()
			}
		}
		return m
	}
	return m
}

// checkErased checks [RuleErased] on the disks of converged nodes.
func (w *World) checkErased(in []*Node) {
	first := w.nodes[0].coop
	erased := first.State().Erased
	w.Stats.Erased = erased.Len()
	for _, n := range in {
		if !n.replica.Joined() {
			continue
		}
		for _, r := range n.disk {
			doc, _ := document.Of(r)
			ref, held := first.History().Find(r.ID)
			if !r.HeaderOnly && (erased.Has(doc) || (held && first.HeaderOnly(ref))) {
				w.fail(RuleErased, "%s has the body of %s", n.name, r.ID.Short())
			}
		}
	}
}
