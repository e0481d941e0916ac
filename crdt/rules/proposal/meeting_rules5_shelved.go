package proposal

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// EndRepeated is the [Poll.End] of an item that was moved from a meeting which had voted on it after all.
const EndRepeated End = "repeated"

func shelfLink(p Proposal) table.Link { return table.Link{Rank: p.ClosesAt, ID: p.ID} }

// Shelved reports whether p was withdrawn or has lapsed, but would yield to the result of a hall that had not heard of
// that.
func (s *State) Shelved(p Proposal) bool { return s.shelved.Has(shelfLink(p)) }

// ShelvedItems returns the shelved items with the earliest deadlines, as many as one meeting can have.
func (s *State) ShelvedItems() (all []Proposal) {
	for l := range table.Linked(s.shelved, record.ID{}) {
		p, _ := s.Proposals.Get(l.ID)
		if all = append(all, p); len(all) == maxItems {
			break
		}
	}
	return all
}

// shelve runs when an item has ended. One that ended without a vote or the tellers is shelved.
func (c sitting) shelve() {
	unheld := c.p.Status == StatusWithdrawn || (c.poll.End == EndLapsed && isZero(c.poll.Closed))
	if unheld && (c.CheckCountable(c.people, c.p) == nil || (c.poll.Board.Applies && !c.poll.Procedure.Secret)) {
		c.shelved.Put(shelfLink(c.p), true)
	}
}

// repeatShelved makes an election a repeat of the last one that used its mandate, if that or an earlier one can still
// get a result. Only one of them can then take effect.
func (s *State) repeatShelved(id, last record.ID) {
	p, _ := s.Proposals.Get(last)
	poll, earlier := s.PollOf(id), s.PollOf(last).Declared
	if (s.Shelved(p) || len(earlier.Repeats) > 0) && !slices.Contains(poll.Declared.Repeats, last) {
		earlier.Repeats = slices.Concat(poll.Declared.Repeats, earlier.Repeats)
		poll.Declared.Repeat(last, earlier)
		s.updatePoll(poll)
	}
}

// closeRepeated runs when a poll has ended. If it passed, the items that it repeats can no longer get a result.
func (c sitting) closeRepeated() {
	for _, id := range c.poll.Declared.Repeats {
		earlier, _ := c.Proposals.Get(id)
		if c.p.Status == StatusPassed {
			c.shelved.Delete(shelfLink(earlier))
		}
	}
}

// unshelveElections runs when a whole role has been filled, so that no late result replaces the winners. A board's
// election gives way to that of the members.
func (s *State) unshelveElections(role string, by Poll) {
	for _, l := range slices.Collect(table.Linked(s.shelved, record.ID{})) {
		p, _ := s.Proposals.Get(l.ID)
		if fill, _ := FillOf(p.Effects); fill.Role == role && (!by.Board.Applies || s.boardItems.Has(p.ID)) {
			s.shelved.Delete(l)
		}
	}
}

// revive opens a shelved item again, and its meeting too if that was cancelled. The caller must store the item.
func (a *roomAct) revive() {
	open, _ := a.Open.Get(a.p.Author)
	a.Open.Put(a.p.Author, open+1)
	a.Undecided.Put(a.p.ID, true)
	a.shelved.Delete(shelfLink(a.p))
	a.p.Status = StatusOpen
	a.p.Decided = record.ID{}
	a.p.There = There{}
	a.poll.End = ""
	a.poll.Procedure.Changes = slices.DeleteFunc(slices.Clone(a.poll.Procedure.Changes), func(c Change) bool {
		return c.Kind == KindWithdrawPoll
	})
	a.resumeMeeting()
}

// resumeMeeting undoes the cancellation of the loaded item's meeting, if there was one.
func (a *roomAct) resumeMeeting() {
	if a.meeting.Cancelled {
		a.meetings.Resume(a.meeting)
		a.OpenMeeting(a.meeting.ID)
	}
}

// Superseded reports whether an item cannot pass, because one that it repeats is open or has passed.
func (s *State) Superseded(poll Poll) bool {
	return slices.ContainsFunc(poll.Declared.Repeats, func(id record.ID) bool {
		p, _ := s.Proposals.Get(id)
		return p.Status == StatusPassed || s.inForce(id) // a lost run-off leaves the first round's winners
	})
}

// stateLapse notes a teller's statement that a shelved item can no longer get a result, and reports whether it counts.
func (s *State) stateLapse(people *member.State, id record.ID, device record.Key) bool {
	p, _ := s.Proposals.Get(id)
	poll := s.PollOf(id)
	stated, err := member.Closers(poll.Declared.Lapsing).With(people, device)
	if err != nil || !s.Shelved(p) {
		return false
	}
	poll.Declared.Lapsing = stated
	if stated.Majority(people) {
		s.shelved.Delete(shelfLink(p))
	}
	s.updatePoll(poll)
	return true
}

// LapsesDue returns the shelved items that a teller should name in [NoticeBody.Lapsed] at the time now, and when the
// next is due, or 0. It is a duty of the teller's node, like [State.ClosingTime].
func (s *State) LapsesDue(people *member.State, device record.Key, held Held, now int64) (due []record.ID, next int64) {
	wait := (lapseDays + people.Bylaws.Number(member.GraceDays)) * millisPerDay
	for _, p := range s.ShelvedItems() {
		state, _ := s.declarations.Get(p.ID)
		ended, known := held(p.Decided)
		switch at := max(ended, p.ClosesAt) + wait; {
		case !known || slices.Contains(state.Lapsing, device):
		case at <= now:
			due = append(due, p.ID)
		case next == 0 || at < next:
			next = at
		}
	}
	return due, next
}
