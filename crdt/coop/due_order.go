package coop

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
)

// awaitsRival reports whether a teller should first close another item that is due, which p's meeting concluded earlier
// about the same thing. Otherwise their IDs would decide which of them prevails.
func (c *Coop) awaitsRival(device record.Key, p proposal.Proposal, now time.Time) bool {
	s := c.layer.Proposals
	own := c.concludedAt(p.ID)
	if own == 0 {
		return false
	}
	effectsOf := func(p proposal.Proposal) []proposal.Effect {
		return proposal.AllEffects(p.Effects, s.PollOf(p.ID).Choices)
	}
	effects := effectsOf(p)
	return slices.ContainsFunc(s.PollsOfMeeting(s.PollOf(p.ID).Meeting), func(id record.ID) bool {
		o, _ := s.Proposals.Get(id)
		if !s.Unclosed(id) || !overlap(effects, effectsOf(o)) || o.Closable(c.People(), device) != nil {
			return false
		}
		concluded := c.concludedAt(id)
		at, known := s.ClosingTime(c.People(), o, c.heldBy(device))
		return concluded != 0 && concluded < own && known && at <= now.UnixMilli()
	})
}

// concludedAt returns the time of the record that concluded an item, or 0.
func (c *Coop) concludedAt(poll record.ID) int64 {
	if !c.layer.Proposals.PollOf(poll).Declared.Applies {
		return 0
	}
	item, _ := c.layer.Proposals.Items.Get(poll)
	if ref, ok := c.h.Find(cmp.Or(item.Count.Record, item.Close.Record)); ok {
		return c.h.At(ref).Time
	}
	return 0
}

// overlap reports whether one of some effects could overwrite one of the others.
func overlap(effects, others []proposal.Effect) bool {
	a, fills := proposal.FillOf(effects)
	b, _ := proposal.FillOf(others)
	return (fills && a.Role == b.Role && !(a.Partial && b.Partial)) || proposal.ShareSetting(effects, others)
}
