package proposal

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/proposal/internal/declared"
	"coop/crdt/rules/tally"
	"coop/crdt/table"
)

// Limits of polls. They are constants of the protocol.
const (
	MaxOptionLen   = 120  // characters in an option
	MaxPollEffects = 100  // effects of a poll and all its options
	MaxAmendments  = 20   // accepted amendments per motion
	MaxRefusals    = 1000 // refused amendments per motion; limits floods
	Seconders      = 3    // voters who can accept an amendment in place of an author who is gone
	RevealDays     = 7    // days that tellers wait for the nonces of a lot
)

// Poll holds what rules version 2 adds to a [Proposal] with the same ID. Its slices are shared and
// must not be modified.
type Poll struct {
	_       struct{} `cbor:",toarray"`
	ID      record.ID
	Type    tally.Type
	Choices []Choice // its options
	Seats   int      // see [tally.Contest]
	Top     int
	Follows record.ID // the nominations, tied poll or motion that led to it, or zero
	Meeting record.ID // the meeting that it belongs to, or zero
	Role    string    // the role for which an opt-in collects nominations, or ""
	Clauses Clauses
	Began   record.ID   // the record that opened it; only a run-off has another ID
	Elected []record.ID // for a run-off, the people who had already won a seat

	Revision  uint32     // 1, plus the number of accepted amendments or added options
	Revisions []Revision // the earlier revisions, oldest first
	Seconds   []Second   // the acceptances of amendments that have too few seconders so far
	Refusals  int        // the number of refused amendments
	Totals    []int      // for a motion that is not simple, the ballots that count, by mark

	Round       uint32     // 1, plus the number of times that earlier closes stopped counting
	Wait        Wait       // what tellers wait for in this round, apart from the deadline
	Extended    bool       // whether it was extended because it missed its quorum
	Commitments [][32]byte // those of [Proposal.Closers], in the same order

	// The close freezes the following fields.
	Closed    record.ID   // the record that closed voting; zero before, and if it ended early
	Proxies   []Proxy     // who received another's ballot, sorted by voter
	Withdrawn []int       // the options whose person was no longer a full member
	Excluded  []record.ID // the voters whom an opt-in or a draw cannot choose
	Lot       []Closer    // the tellers whose nonces make the seed, sorted by key; nil without a lot

	End     End         // why it has no plain result, or ""
	Winners []int       // the options that won
	Chosen  []record.ID // the people who won: by opting in, in a draw, or as options
	Next    record.ID   // its run-off, or the latest election among its nominees

	// These have tables of their own, because a released row cannot grow. Only [State.PollOf] fills them in.
	Procedure Procedure      `cbor:"-"`
	Conduct   Conduct        `cbor:"-"`
	Declared  declared.Item  `cbor:"-"` // zero unless it is an item under [member.DeclaredResults]
	Board     declared.Board `cbor:"-"` // zero unless it is a board's item under [member.SettledBoards]
}

// Choice is one option of a poll. It has a text, a time, a person, or several of these.
type Choice struct {
	_       struct{} `cbor:",toarray"`
	Text    string
	From    int64 // Unix milliseconds, or 0
	Until   int64 // Unix milliseconds, or 0
	Person  record.ID
	Effects []Effect // what changes if it wins
}

// Wait is a period that tellers count from when they first held a record.
type Wait struct {
	_     struct{} `cbor:",toarray"`
	Since record.ID
	Days  int64
}

// End says why a poll that is over has no plain result.
type End string

// The values of [Poll.End].
const (
	EndTied      End = "tied"          // a tie left seats empty
	EndRunOff    End = "run-off"       // a tie led to the poll [Poll.Next]
	EndSpoiled   End = "spoiled"       // a teller did not reveal its nonce, so no lot could be drawn
	EndDisagreed End = "counts-differ" // the count among the current members has another result
)

// PollOf returns the poll of the proposal id. A proposal that was opened under rules version 1 has
// none, and is described as a simple poll without amendments or proxies.
func (s *State) PollOf(id record.ID) Poll {
	if poll, ok := s.Polls.Get(id); ok {
		poll.Procedure, _ = s.procedures.Get(id)
		poll.Conduct, _ = s.conduct.Get(id)
		if poll.Declared, _ = s.declarations.Get(id); poll.Declared.Applies {
			poll.Board, _ = s.boardItems.Get(id)
		}
		return poll
	}
	return Poll{
		ID: id, Type: tally.TypeSimple, Clauses: Clauses{Early: tally.WhenDecided}, Began: id, Revision: 1, Round: 1,
	}
}

// updatePoll stores a changed poll, unless its proposal was opened under rules version 1.
func (s *State) updatePoll(poll Poll) {
	if s.Polls.Has(poll.ID) {
		s.putPoll(poll)
	}
}

func (s *State) putPoll(poll Poll) {
	s.putProcedure(poll.ID, poll.Procedure)
	if poll.Conduct.Applies {
		s.conduct.Put(poll.ID, poll.Conduct)
	}
	if poll.Declared.Applies || len(poll.Declared.Repeats) > 0 {
		s.declarations.Put(poll.ID, poll.Declared)
	}
	if poll.Board.Applies {
		s.boardItems.Put(poll.ID, poll.Board)
	}
	poll.Procedure = Procedure{}
	poll.Conduct = Conduct{}
	poll.Declared = declared.Item{}
	poll.Board = declared.Board{}
	s.Polls.Put(poll.ID, poll)
}

// Simple reports whether the poll is answered by yes, no or abstain and counted by [Poll.Result].
func (poll Poll) Simple() bool { return poll.Type == tally.TypeSimple }

// AcceptsVotes reports whether a vote on the proposal id would still be in time.
func (s *State) AcceptsVotes(id record.ID) bool {
	return s.Unclosed(id) && !s.PollOf(id).Procedure.InRoom
}

// Unclosed reports whether the proposal id is open, and the tellers have not closed voting.
func (s *State) Unclosed(id record.ID) bool {
	return s.Undecided.Has(id) && s.PollOf(id).Closed == record.ID{}
}

// AllEffects returns effects, followed by those of every option.
func AllEffects(effects []Effect, choices []Choice) []Effect {
	all := slices.Clone(effects)
	for _, c := range choices {
		all = append(all, c.Effects...)
	}
	return all
}

// Admitted returns the people whom effects would make members.
func Admitted(effects []Effect) (people []record.ID) {
	for _, e := range effects {
		if e.Kind == EffectMembers {
			people = append(people, e.Members...)
		}
	}
	return people
}

// OpenMeeting lets new polls and proxies name a meeting. Its ID must be that of the record that
// called it, because tellers count the notice period from there.
func (s *State) OpenMeeting(id record.ID) { s.Meetings.Put(id, true) }

// EndMeeting stops new polls and proxies from naming a meeting. Its open polls carry on.
func (s *State) EndMeeting(id record.ID) { s.Meetings.Delete(id) }

// PollsOfMeeting returns the IDs of the polls that name a meeting, in the order of opening.
func (s *State) PollsOfMeeting(meeting record.ID) (ids []record.ID) {
	for l := range table.Linked(s.byMeeting, meeting) {
		ids = append(ids, l.ID)
	}
	return ids
}
