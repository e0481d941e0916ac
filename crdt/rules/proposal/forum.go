package proposal

import (
	"cmp"

	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// Held returns when a teller first held a record, in Unix milliseconds, and whether that is known.
type Held = func(record.ID) (int64, bool)

// sitting is one poll, with the state around it.
type sitting struct {
	*State
	people *member.State
	p      Proposal
	poll   Poll
}

// A forum is a place where polls are decided by rules of its own. Its methods are called for every poll, and ignore
// those that do not concern it.
type forum interface {
	// prepare adjusts or refuses a poll that is about to open. It stores nothing, because previews call it too.
	// A run-off is not prepared: it inherits from the tied poll.
	prepare(c *sitting, t Terms) error

	// opened runs when the poll, or a run-off, has been stored.
	opened(c sitting)

	// locked returns why the poll's author cannot amend it, withdraw it or add an option now, or nil.
	locked(c sitting) error

	// count returns a count that replaces both of the usual ones, if there is one.
	count(s *State, p Proposal, poll Poll) (Counting, bool)

	// closingTime adjusts [State.ClosingTime].
	closingTime(c sitting, held Held, usual int64) (at int64, known bool)

	// objection returns why the poll is rejected whatever its votes, or "". It is asked when voting closes, and when
	// the poll would pass early.
	objection(c sitting) End

	// ended runs when the poll has passed, been rejected or been withdrawn, before any effect.
	ended(c sitting)

	// proxyVote returns the ballot that a holder cast separately for one grantor.
	proxyVote(s *State, poll Poll, grantor, holder record.ID) (Vote, bool)
}

type (
	meetingForum struct{}
	boardForum   struct{ plainForum }
)

// forums lists the forums in the order in which they are asked, which is part of the protocol.
var forums = []forum{meetingForum{}, boardForum{}, secretForum{}}

// plainForum provides a forum with defaults that change nothing.
type plainForum struct{}

func (plainForum) locked(sitting) error                                      { return nil }
func (plainForum) count(*State, Proposal, Poll) (Counting, bool)             { return Counting{}, false }
func (plainForum) closingTime(_ sitting, _ Held, usual int64) (int64, bool)  { return usual, true }
func (plainForum) objection(sitting) End                                     { return "" }
func (plainForum) proxyVote(*State, Poll, record.ID, record.ID) (Vote, bool) { return Vote{}, false }

// forumsOf returns the forums that the rules in force have.
func forumsOf(people *member.State) []forum {
	if !people.Has(member.ManagedPolls) {
		return nil
	}
	return forums
}

// Preview is like [Terms.Preview], and applies the rules of the meeting or board that would decide the poll.
func (s *State) Preview(people *member.State, t Terms) (Proposal, Poll, error) {
	p, poll := t.Preview(people)
	return s.prepared(people, t, p, poll)
}

func (s *State) prepared(people *member.State, t Terms, p Proposal, poll Poll) (Proposal, Poll, error) {
	c := sitting{s, people, p, poll}
	for _, f := range forumsOf(people) {
		if err := f.prepare(&c, t); err != nil {
			return p, poll, err
		}
	}
	c.poll.Procedure.WhenAllVoted = c.closesWhenAllVoted()
	return c.p, c.poll, nil
}

// checkUnlocked returns why a forum does not let the author change p now.
func (s *State) checkUnlocked(people *member.State, p Proposal) (err error) {
	for _, f := range forumsOf(people) {
		err = cmp.Or(err, f.locked(sitting{s, people, p, s.PollOf(p.ID)}))
	}
	return err
}

// objectionTo returns the first objection of any forum.
func (s *State) objectionTo(people *member.State, p Proposal, poll Poll) (end End) {
	for _, f := range forumsOf(people) {
		end = cmp.Or(end, f.objection(sitting{s, people, p, poll}))
	}
	return end
}

// voteFor returns the ballot of holder that counts for grantor.
func (s *State) voteFor(poll Poll, grantor, holder record.ID) (Vote, bool) {
	for _, f := range forums {
		if v, ok := f.proxyVote(s, poll, grantor, holder); ok {
			return v, true
		}
	}
	if poll.Procedure.Secret { // a doubled ballot could give the holder's vote away
		return Vote{}, false
	}
	return s.Voted(poll.ID, holder)
}
