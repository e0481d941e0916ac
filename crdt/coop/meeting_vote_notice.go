package coop

import (
	"maps"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// conductRules is the [subject] for what rules version 4 adds to meetings.
type conductRules struct{ noRules }

func (conductRules) kinds() map[string]kind {
	state := func(s *step, by member.Member, r *record.Record) error {
		if items := s.Proposals.AcknowledgeBallots(s.signedAfter, s.People, by, r); items != nil {
			s.judgeBoardItems(items...)
			return nil
		}
		return s.Proposals.StateNotice(s.People, r)
	}
	correct := func(s *step, by member.Member, r *record.Record) error { return s.Meetings.Correct(s.People, by, r) }
	return map[string]kind{
		proposal.KindNotice:  {act: state, body: proposal.NoticeBody{}, weight: countWeight, automatic: true},
		proposal.KindWitness: {act: (*step).applyRoom, body: proposal.WitnessBody{}, weight: countWeight},
		meeting.KindAddendum: {act: correct, body: meeting.AddendumBody{}},
	}
}

func (conductRules) superseded() []string {
	return []string{"room/no-notice-due", "room/not-suspended"}
}

func (conductRules) review(s *step) { s.Proposals.ReviewItems(s.People) }

// due returns one statement for each meeting that has begun and has items whose notice has run, and one for the
// items that can no longer get a result.
func (conductRules) due(c *Coop, device record.Key, now time.Time) (due []Automatic, next time.Time) {
	polls, held := map[record.ID][]record.ID{}, c.heldBy(device)
	for _, p := range c.OpenProposals() {
		millis, notice, ok := c.layer.Proposals.NoticeDue(c.People(), p, device, held)
		if at := time.UnixMilli(millis); ok && at.After(now) {
			next = earliest(next, at)
		} else if ok {
			polls[notice] = append(polls[notice], p.ID)
		}
	}
	notices := record.SortIDs(slices.Collect(maps.Keys(polls)))
	for _, notice := range notices[:min(len(notices), maxDuePollCloses)] {
		body := proposal.NoticeBody{Notice: notice, Polls: polls[notice]}
		due = append(due, Automatic{proposal.KindNotice, record.MarshalFields(body)})
	}
	lapsed, millis := c.layer.Proposals.LapsesDue(c.People(), device, held, now.UnixMilli())
	if lapsed != nil {
		due = append(due, Automatic{proposal.KindNotice, record.MarshalFields(proposal.NoticeBody{Lapsed: lapsed})})
	}
	if millis > 0 {
		next = earliest(next, time.UnixMilli(millis))
	}
	return due, next
}

// RoomAwaitsClose reports whether a record is due that closes a vote which a meeting has ended. The people in the room
// are waiting for its result, so the device should not pause before it.
func (c *Coop) RoomAwaitsClose(device record.Key, now time.Time) (awaits bool) {
	c.findDue(func() {
		concluded := func(poll proposal.Poll) bool {
			item, _ := c.layer.Proposals.Items.Get(poll.ID)
			return item.Close.Agreed() && c.layer.Proposals.Unclosed(poll.ID)
		}
		due, _ := c.dueCloses(device, now, 1, concluded)
		seen, _ := c.dueAsOfficer(device, now)
		awaits = len(due)+len(seen) > 0
	})
	return awaits
}
