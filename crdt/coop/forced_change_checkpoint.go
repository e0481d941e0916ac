package coop

import (
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// foundingRef is the founding record, which every log contains.
const foundingRef history.Ref = 0

// mayBeCheckpoint reports whether a record is an acknowledgement that is long enough to name a leader.
func mayBeCheckpoint(n history.Vertex) bool { return n.Kind == KindAck && n.BodyLen > len(record.ID{}) }

// supports reports whether ack is a checkpoint whose log follows a branch at least up to a leader. The branch is named
// by its forced change, or zero for the first. The result depends only on ack and its ancestors.
func (c *Coop) supports(ack history.Ref, branch record.ID, leader history.Ref) bool {
	var b ackBody
	if !mayBeCheckpoint(c.h.At(ack)) ||
		record.UnmarshalFields(c.loadCurrent(ack).Body, &b, member.LastingReplacements.Since()) != nil {
		return false
	}
	for follows, last := b.Follows, b.Leader; ; {
		end, held := c.h.Find(last)
		r := c.findForcedChange(follows)
		switch {
		case !held || !c.h.InPast(end, ack):
			return false
		case r != nil && !c.h.InPast(r.ref, ack):
			return false
		case follows == branch:
			return c.h.InPast(leader, end)
		case r == nil:
			return false
		}
		follows, last = r.Replaces, r.After
	}
}

// DueCheckpoint is a checkpoint that a device has yet to write. A checkpoint is a [KindAck] that names the log which
// its node follows, and so makes it harder for anyone to displace that log (docs/protocol/log.md 9.9).
type DueCheckpoint struct {
	Body   []byte
	Since  time.Time // when the record that calls for it was written, by its author's clock
	Urgent bool      // whether it may decide the fate of a forced change of tellers
}

// checkpointQuery has everything on which it depends whether a device owes a checkpoint, apart from its own records.
type checkpointQuery struct {
	device record.Key
	branch record.ID
	change history.Ref
}

// CheckpointDue returns the checkpoint that a device owes, if any. It owes one until it supports the current branch,
// and every change of the electorate there in which its member had a vote.
func (c *Coop) CheckpointDue(device record.Key) (due DueCheckpoint, ok bool) {
	c.settleLog()
	query := checkpointQuery{device, c.branch.id(), history.None}
	for query.change = range c.turnover.changes.Down(c.log.Last()) {
		break
	}
	if query.change == history.None || query == c.checkpointed {
		return due, false
	}
	me := c.OwnerOf(device)
	votes := slices.Contains(c.committed.People.Voters(), me)
	cause := c.lastChangeToSupport(device, me, votes)
	switch {
	case c.by != nil && !c.hasSupported(device, c.by.ref, foundingRef):
		cause = c.by.ref
		due.Urgent = votes
	case cause != history.None && !c.hasSupported(device, cause, cause):
		due.Urgent = len(c.forcedChanges[query.branch]) > 0
	default:
		c.checkpointed = query
		return due, false
	}
	body := ackBody{Follows: query.branch, Leader: c.h.ID(c.log.Last())}
	if c.committed.People.Rules < member.Rules {
		body.Rules = member.Rules
	}
	due.Body = record.MarshalFields(body)
	due.Since = time.UnixMilli(c.h.At(cause).Time)
	return due, true
}

// lastChangeToSupport returns the latest change of the electorate before which a member had a vote, and whose leader
// their device did not write, or None. votes is whether they have one now.
func (c *Coop) lastChangeToSupport(device record.Key, me record.ID, votes bool) history.Ref {
	begins, _ := c.turnover.begins()
	for leader, change := range c.turnover.changes.Down(c.log.Last()) {
		votes = votes != slices.Contains(change.Toggled, me)
		if votes && leader != begins && c.h.At(leader).Device != device {
			return leader
		}
	}
	return history.None
}

// hasSupported reports whether a device has written, after the record since, a checkpoint that follows the current
// branch up to a leader.
func (c *Coop) hasSupported(device record.Key, since, leader history.Ref) bool {
	return slices.ContainsFunc(c.h.Wrote(device, since, history.Ref(c.h.Len())), func(ref history.Ref) bool {
		return c.supports(ref, c.branch.id(), leader)
	})
}
