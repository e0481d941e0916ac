package proposal

import (
	"cmp"
	"slices"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
	"coop/crdt/table"
	"coop/crdt/text"
)

// maxSeats bounds the seats of an opt-in or a draw, which have no options to bound them.
const maxSeats = 100_000

// Terms is everything that the author of a poll decides. See [Poll] for the fields that both have.
type Terms struct {
	OpenBody
	Type    tally.Type
	Choices []Choice
	Seats   int
	Top     int
	Follows record.ID
	Mandate record.ID // the decision that allows it to fill a built-in role, or zero
	Meeting record.ID
	Role    string
	Offset  int64 // see [Procedure.Offset]
	Secret  bool  // [Terms.Record] also sets it if the bylaws require it

	Repeat bool   // whether it is the item Follows, moved to another meeting
	Amends uint32 // the revision of the motion Follows that it would amend; see [State.AmendedBy]
}

func (s *State) openPoll(people *member.State, by member.Member, r *record.Record) error {
	var b PollBody
	if err := people.DecodeBody(r, &b); err != nil {
		return err
	}
	t, err := b.terms(people.Rules)
	if err != nil {
		return err
	}
	if err := t.check(people.Rules); err != nil {
		return err
	}
	if err := t.checkKeyless(); err != nil && people.Has(member.KeylessPolls) {
		return err
	}
	if err := cmp.Or(s.checkRefs(people, t), s.checkElection(people, by, t)); err != nil {
		return err
	}
	if err := s.add(people, by, r, t); err != nil {
		return err
	}
	s.noteElection(r.ID, t)
	return nil
}

// Check validates t without any state.
func (t Terms) Check() error { return t.check(member.Rules) }

// check is [Terms.Check] for a version of the rules.
func (t Terms) check(rules int64) error {
	return cmp.Or(t.OpenBody.checkIn(rules), t.checkContest(), t.checkChoices(rules), t.checkEffectsFit(),
		t.checkRole(rules))
}

func (t Terms) checkContest() error {
	c := Poll{Type: t.Type, Choices: t.Choices, Seats: t.Seats, Top: t.Top}.contest(t.Rule)
	if t.Seats < 0 || t.Seats > maxSeats {
		return reason.New("poll/seats", t.Seats, maxSeats)
	}
	return c.Check()
}

func (t Terms) checkChoices(rules int64) error {
	for i, c := range t.Choices {
		if err := cmp.Or(c.check(t.Type), checkEffects(c.Effects, t.Rule, rules)); err != nil {
			return reason.New("poll/option", i+1, err)
		}
		if same := slices.IndexFunc(t.Choices[:i], c.repeats); same >= 0 {
			return reason.New("poll/same-options", same+1, i+1)
		}
	}
	return nil
}

func (c Choice) check(t tally.Type) error {
	switch {
	case t == tally.TypeTime && c.From == 0:
		return reason.New("option/no-time")
	case c.Text == "" && c.From == 0 && isZero(c.Person):
		return reason.New("option/empty")
	case c.From < 0, max(c.From, c.Until) > record.MaxTime, c.Until != 0 && (c.From == 0 || c.Until <= c.From):
		return reason.New("option/period")
	case utf8.RuneCountInString(c.Text) > MaxOptionLen:
		return reason.New("option/length", MaxOptionLen)
	case c.Text == "":
		return nil
	}
	return text.CheckLine(c.Text)
}

// repeats reports whether voters could not tell c from o, or both stand for one person.
func (c Choice) repeats(o Choice) bool {
	if !isZero(c.Person) || !isZero(o.Person) {
		return c.Person == o.Person
	}
	return c.From == o.From && c.Until == o.Until && text.Same(c.Text, o.Text)
}

// MayCarry reports whether a poll of type t may have an effect of the given kind.
func MayCarry(t tally.Type, kind string) bool {
	effects := []Effect{{Kind: kind}}
	terms := Terms{OpenBody: OpenBody{Rule: RuleFor(effects), Effects: effects}, Type: t}
	return terms.checkEffectsFit() == nil && (t == tally.TypeSimple || terms.checkKeyless() == nil)
}

// checkKeyless fails if one of t's effects [Effect.IntroducesKeys].
func (t Terms) checkKeyless() error {
	if slices.ContainsFunc(AllEffects(t.Effects, t.Choices), Effect.IntroducesKeys) {
		return reason.New(KeysByPoll)
	}
	return nil
}

// checkEffectsFit checks that a poll of t's type may carry its effects.
func (t Terms) checkEffectsFit() error {
	all := AllEffects(t.Effects, t.Choices)
	switch {
	case len(all) > MaxPollEffects:
		return reason.New("proposal/many-effects", len(all), MaxPollEffects)
	case t.Type == tally.TypeCheck && len(all) > 0:
		return reason.New("poll/advisory")
	case t.Rule != Ordinary && !t.Type.Motion() && t.Type != tally.TypeApprove:
		return reason.New("poll/only-ordinary", string(t.Type), string(t.Rule))
	case t.Type != tally.TypeSimple && (excludesAnyone(all) || Patience(all) > 0):
		return reason.New("poll/needs-simple")
	}
	return nil
}

// checkRefs checks that what t names exists, and that the bylaws allow its effects.
func (s *State) checkRefs(people *member.State, t Terms) error {
	switch {
	case !isZero(t.Follows) && !s.Proposals.Has(t.Follows):
		return reason.New("proposal/unknown", t.Follows)
	case !isZero(t.Meeting) && !s.Meetings.Has(t.Meeting):
		return reason.New("poll/no-meeting", t.Meeting)
	case len(t.Effects) > 0 && clausesFor(people, t).Silence:
		return reason.New("poll/silence-effects")
	}
	for i, c := range t.Choices {
		if m, _ := people.Members.Get(c.Person); !isZero(c.Person) && !m.Full() {
			return reason.New("poll/candidate", c.Person)
		}
		if err := checkEffectRefs(people, c.Effects); err != nil {
			return reason.New("poll/option", i+1, err)
		}
	}
	return nil
}

// Preview returns the proposal and the poll that t would open now, without an ID or an author.
func (t Terms) Preview(people *member.State) (Proposal, Poll) {
	voters := Electorate(people, t.Effects)
	p := Proposal{
		Doc: t.Doc, Version: t.Version, Title: t.Title, Rule: t.Rule, Effects: t.Effects, Electorate: t.Electorate,
		Voters: voters, ClosesAt: t.ClosesAt, Since: people.Acts, Status: StatusOpen,
	}
	poll := Poll{
		Type: t.Type, Choices: t.Choices, Seats: t.Seats, Top: t.Top, Follows: t.Follows, Meeting: t.Meeting,
		Role: t.Role, Clauses: clausesFor(people, t), Revision: 1, Round: 1,
		Procedure: Procedure{Offset: t.Offset, NoTie: needsMoreThanTie(people, t.Type), Secret: t.Secret},
		Conduct:   newConduct(people, t),
	}
	switch {
	case poll.Simple() && p.Rule.Poll():
		p.Quorum = people.Bylaws.Number(member.Quorum)
	case !poll.Simple() && t.Type.Motion():
		poll.Totals = make([]int, len(t.Type.Answers()))
	}
	return p, poll
}

// insert stores a new proposal and, under rules version 2, its poll.
func (s *State) insert(people *member.State, p Proposal, poll Poll) {
	open, _ := s.Open.Get(p.Author)
	s.Proposals.Put(p.ID, p)
	s.Open.Put(p.Author, open+1)
	s.Undecided.Put(p.ID, true)
	if !people.Has(member.Polls) {
		return
	}
	poll.ID = p.ID
	s.putPoll(poll)
	if !isZero(poll.Meeting) {
		s.byMeeting.Put(table.Link{Under: poll.Meeting, Rank: int64(people.Acts), ID: p.ID}, true)
	}
	for _, f := range forumsOf(people) {
		f.opened(sitting{s, people, p, poll})
	}
}
