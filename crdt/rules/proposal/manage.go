package proposal

import (
	"bytes"
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// The record kinds with which rules version 3 lets an author manage an open poll.
const (
	KindExtend       = "poll/extend"   // ExtendBody
	KindWithdrawPoll = "poll/withdraw" // WithdrawBody
	KindAddOption    = "poll/option"   // OptionBody
	KindRemind       = "poll/remind"   // RemindBody
	KindSecond       = "poll/second"   // SecondBody, by another voter
)

// maxRepeats limits the extensions of one poll, and its reminders.
const maxRepeats = 10

// ExtendBody is the body of a [KindExtend] record.
type ExtendBody struct {
	Poll     record.ID `field:"1"`
	ClosesAt int64     `field:"2"`
	Note     string    `field:"3"`
}

// WithdrawBody is the body of a [KindWithdrawPoll] record.
type WithdrawBody struct {
	Poll record.ID `field:"1"`
	Note string    `field:"2"`
}

// OptionBody is the body of a [KindAddOption] record. Its other fields are those of a [Choice].
type OptionBody struct {
	Poll   record.ID `field:"1"`
	Text   string    `field:"2"`
	From   int64     `field:"3"`
	Until  int64     `field:"4"`
	Person record.ID `field:"5"`
}

// RemindBody is the body of a [KindRemind] record.
type RemindBody struct {
	Poll record.ID `field:"1"`
}

// SecondBody is the body of a [KindSecond] record, which answers [Procedure.Request].
type SecondBody struct {
	Poll    record.ID `field:"1"`
	Request record.ID `field:"2"`
	Cancel  bool      `field:"3"` // set by the poll's author, to take the request back
}

// Change is something that an author did to their open poll, or has asked to do.
type Change struct {
	_        struct{}  `cbor:",toarray"`
	Kind     string    // the kind of the author's record
	Record   record.ID // that record or, once a request is seconded, the seconder's
	Time     int64     // Unix milliseconds, by the clock of that record's author
	Note     string
	Before   int64     // for an extension, the deadline that it replaced
	ClosesAt int64     // for an extension, the new deadline
	Option   int       // the index of an added option
	Seconder record.ID // zero unless one was needed
}

// ChangesOf returns the changes of one kind, oldest first.
func (p Procedure) ChangesOf(kind string) []Change {
	return slices.DeleteFunc(slices.Clone(p.Changes), func(c Change) bool { return c.Kind != kind })
}

// Manageable returns why the member by cannot write a record of the given kind for p now, whatever its body.
func (s *State) Manageable(people *member.State, p Proposal, by record.ID, kind string) error {
	poll := s.PollOf(p.ID)
	switch {
	case by != p.Author:
		return reason.New("manage/of-another", p.Author)
	case !s.AcceptsVotes(p.ID):
		return reason.New("proposal/decided")
	case !s.Polls.Has(p.ID):
		return reason.New("manage/old-proposal")
	case kind != KindAddOption && len(poll.Procedure.ChangesOf(kind)) >= maxRepeats:
		return reason.New("manage/too-often", maxRepeats)
	case kind == KindExtend && !isZero(poll.Meeting):
		return reason.New("manage/of-meeting")
	case kind == KindAddOption && len(poll.Choices) == 0:
		return reason.New("tally/no-options", string(poll.Type))
	case kind == KindAddOption && (poll.changesAnything(p) || poll.Began != p.ID):
		return reason.New("manage/fixed-options")
	case kind == KindAddOption && s.SecrecyOf(p.ID).Supported:
		return s.checkUnsupported(p.ID)
	}
	return cmp.Or(people.CheckNotSuspended(by), s.checkUnlocked(people, p))
}

// NeedsSecond reports whether extending or withdrawing p takes a second member.
func (s *State) NeedsSecond(p Proposal) bool {
	poll := s.PollOf(p.ID)
	return (poll.changesAnything(p) || poll.Role != "") && (s.othersVoted(p) || poll.Began != p.ID)
}

// CheckSeconder returns why a member cannot second a request about p, or nil.
func (s *State) CheckSeconder(people *member.State, p Proposal, by member.Member) error {
	switch {
	case by.ID == p.Author:
		return reason.New("manage/own-request")
	case s.isSubject(p, by):
		return reason.New("manage/subject")
	}
	return cmp.Or(p.checkVoter(by, Ballot{}), people.CheckNotSuspended(by.ID))
}

// isSubject reports whether m is a candidate in p, or one of its effects names m or a device of theirs.
func (s *State) isSubject(p Proposal, m member.Member) bool {
	poll := s.PollOf(p.ID)
	vote, _ := s.Voted(p.ID, m.ID)
	entered := vote.Option == Yes && (poll.Type == tally.TypeOptIn || poll.Type == tally.TypeDraw)
	names := func(e Effect) bool { // Body has the encoded fields of a later kind of effect
		return e.Member == m.ID || slices.Contains(e.Members, m.ID) || bytes.Contains(e.Body, m.ID[:]) ||
			slices.ContainsFunc(e.Keys, func(key record.Key) bool { return slices.Contains(m.Devices, key) })
	}
	return entered || slices.ContainsFunc(AllEffects(p.Effects, poll.Choices), names) ||
		slices.ContainsFunc(poll.Choices, func(c Choice) bool { return c.Person == m.ID })
}

// findManaged decodes r into body, and returns the proposal that the body's field id then names.
func (s *State) findManaged(
	people *member.State, by member.Member, r *record.Record, body any, id *record.ID,
) (Proposal, error) {
	if err := people.DecodeBody(r, body); err != nil {
		return Proposal{}, err
	}
	p, err := s.find(*id)
	if err != nil {
		return p, err
	}
	return p, s.Manageable(people, p, by.ID, r.Kind)
}

func (s *State) extend(people *member.State, by member.Member, r *record.Record) error {
	var b ExtendBody
	p, err := s.findManaged(people, by, r, &b, &b.Poll)
	if err != nil {
		return err
	}
	return s.request(people, p, Change{Kind: r.Kind, Record: r.ID, Time: r.Time, Note: b.Note, ClosesAt: b.ClosesAt})
}

func (s *State) withdrawPoll(people *member.State, by member.Member, r *record.Record) error {
	var b WithdrawBody
	p, err := s.findManaged(people, by, r, &b, &b.Poll)
	if err != nil {
		return err
	}
	return s.request(people, p, Change{Kind: r.Kind, Record: r.ID, Time: r.Time, Note: b.Note})
}

// request extends or withdraws p, or stores the change until it is seconded.
func (s *State) request(people *member.State, p Proposal, c Change) error {
	poll := s.PollOf(p.ID)
	if err := cmp.Or(checkText("vote/reason-length", c.Note, 0, MaxReasonLen), poll.checkDeadline(p, c)); err != nil {
		return err
	}
	if s.NeedsSecond(p) {
		poll.Procedure.Request = c
		s.updatePoll(poll)
	} else {
		s.carryOut(people, p, poll, c)
	}
	return nil
}

// checkDeadline validates an extension. It may correct an earlier one, but never undercuts the original deadline.
func (poll Poll) checkDeadline(p Proposal, c Change) error {
	original := p.ClosesAt
	if earlier := poll.Procedure.ChangesOf(KindExtend); len(earlier) > 0 {
		original = earlier[0].Before
	}
	switch {
	case c.Kind != KindExtend:
	case c.ClosesAt < original || c.ClosesAt == p.ClosesAt:
		return reason.New("manage/not-later")
	case c.ClosesAt > min(p.Opened+MaxDays*millisPerDay, record.MaxTime):
		return reason.New("manage/too-late", MaxDays)
	}
	return nil
}

// carryOut applies an extension or a withdrawal.
func (s *State) carryOut(people *member.State, p Proposal, poll Poll, c Change) {
	poll.Procedure.Request = Change{}
	if c.Kind == KindWithdrawPoll {
		poll.note(c)
		s.end(people, p, poll, StatusWithdrawn, c.Record)
		return
	}
	wait := poll.Wait
	if c.ClosesAt < p.ClosesAt { // so that an author cannot stop the vote while their side leads
		wait = Wait{Since: c.Record, Days: max(wait.Days, people.Bylaws.Number(member.AmendDays))}
	}
	c.Before, p.ClosesAt = p.ClosesAt, c.ClosesAt
	poll.note(c)
	s.restart(p, poll, wait.Since, wait.Days)
}

func (poll *Poll) note(c Change) {
	poll.Procedure.Changes = append(slices.Clone(poll.Procedure.Changes), c)
}

func (s *State) secondRequest(people *member.State, by member.Member, r *record.Record) error {
	var b SecondBody
	if err := people.DecodeBody(r, &b); err != nil {
		return err
	}
	p, _ := s.Proposals.Get(b.Poll)
	poll := s.PollOf(b.Poll)
	c := poll.Procedure.Request
	switch {
	case c.Kind == "" || c.Record != b.Request:
		return reason.New("manage/no-request")
	case b.Cancel && by.ID != p.Author:
		return reason.New("manage/of-another", p.Author)
	case b.Cancel:
		poll.Procedure.Request = Change{}
		s.updatePoll(poll)
		return nil
	}
	err := cmp.Or(s.Manageable(people, p, p.Author, c.Kind), s.CheckSeconder(people, p, by), poll.checkDeadline(p, c))
	if err == nil {
		c.Record = r.ID
		c.Time = r.Time
		c.Seconder = by.ID
		s.carryOut(people, p, poll, c)
	}
	return err
}

// addOption begins the next revision, so that everyone is asked again. Earlier ballots keep counting.
func (s *State) addOption(people *member.State, by member.Member, r *record.Record) error {
	var b OptionBody
	p, err := s.findManaged(people, by, r, &b, &b.Poll)
	if err != nil {
		return err
	}
	poll, added := s.PollOf(p.ID), Choice{Text: b.Text, From: b.From, Until: b.Until, Person: b.Person}
	poll.note(Change{Kind: r.Kind, Record: r.ID, Time: r.Time, Option: len(poll.Choices)})
	poll.Choices, poll.Revision = append(slices.Clone(poll.Choices), added), poll.Revision+1
	t := Terms{Type: poll.Type, Choices: poll.Choices, Seats: poll.Seats, Top: poll.Top}
	err = cmp.Or(t.checkContest(), t.checkChoices(people.Rules), s.checkRefs(people, Terms{Choices: []Choice{added}}))
	if err = cmp.Or(err, poll.checkBoxes()); err == nil {
		s.restart(p, poll, r.ID, people.Bylaws.Number(member.ShortestDays))
	}
	return err
}

// fitMarks completes a ballot from before an option was added, by giving that option nothing.
func (poll Poll) fitMarks(marks []int) []int {
	missing := len(poll.Choices) - len(marks)
	if missing > 0 && (poll.Type.Shape() == tally.Numbers || poll.Type == tally.TypeRank) {
		return slices.Concat(marks, make([]int, missing))
	}
	return marks
}

func (s *State) remind(people *member.State, by member.Member, r *record.Record) error {
	var b RemindBody
	p, err := s.findManaged(people, by, r, &b, &b.Poll)
	if err == nil {
		poll := s.PollOf(p.ID)
		poll.note(Change{Kind: r.Kind, Record: r.ID, Time: r.Time})
		s.updatePoll(poll)
	}
	return err
}
