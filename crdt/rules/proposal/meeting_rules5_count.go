package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal/internal/declared"
	"coop/crdt/rules/tally"
)

// A reading is a signed result in the numbering of its item, whose options another order of records may have changed.
type reading struct {
	poll    Poll      // the item with the result in force
	figures CountBody // with its totals and papers renumbered
	places  []int     // the item's option for each of the result's
}

// optionKey identifies an option in a result, whatever its number.
func (poll Poll) optionKey(c Choice) record.ID {
	if poll.Conduct.Opposable {
		return c.Person
	}
	return record.DomainDerived.Hash(record.Marshal([]any{"option", c}))
}

// renumber finds the options of b in the poll. It appends the candidates whom an election lacks.
func (poll Poll) renumber(b CountBody) (r reading, err error) {
	var keys []record.ID
	for _, c := range poll.Choices {
		keys = append(keys, poll.optionKey(c))
	}
	if len(b.Result.Options) > max(len(keys), poll.Type.MaxOptions()) {
		return r, reason.New("room/count-form")
	}
	var heard []int
	for option, key := range b.Result.Options {
		place := slices.Index(keys, key)
		if place < 0 && (!poll.Conduct.Opposable || poll.Began != poll.ID) {
			return r, reason.New("room/count-form")
		} else if place < 0 {
			place, poll.Choices = len(poll.Choices), append(slices.Clip(poll.Choices), Choice{Person: key})
		}
		r.places = append(r.places, place)
		if !slices.Contains(b.Result.Unheard, uint16(option)) {
			heard = append(heard, place)
		}
	}
	r.poll, r.figures = poll, b
	state, out := &r.poll.Declared, widenMarks(r.options(b.Result.Out))
	state.Fixed = true
	state.Out = out
	r.poll.Withdrawn = out
	state.Room.Declared, state.Room.Heard = true, heard
	state.Room.Carried, state.Room.Early = b.Result.Carried, b.Result.Early
	state.Room.Casting = b.Result.Casting
	if len(poll.Choices) > 0 && len(b.Totals) > 0 {
		r.figures.Totals = placeNumbers(r, b.Totals)
	}
	r.figures.Ranked = nil
	for _, paper := range b.Ranked {
		r.figures.Ranked = append(r.figures.Ranked, RankedPaper{r.marks(paper.Marks), paper.Copies})
	}
	return r, nil
}

// options renumbers a list of options. One that the result lacks gets a number that the item lacks.
func (r reading) options(listed []uint16) (placed []uint16) {
	for _, option := range listed {
		place := len(r.poll.Choices)
		if int(option) < len(r.places) {
			place = r.places[option]
		}
		placed = append(placed, uint16(place))
	}
	return placed
}

// placeNumbers gives each option of the item its number in the result, or 0. It returns nil unless each has one.
func placeNumbers[N any](r reading, numbers []N) []N {
	if len(numbers) != len(r.places) {
		return nil
	}
	placed := make([]N, len(r.poll.Choices))
	for option, place := range r.places {
		placed[place] = numbers[option]
	}
	return placed
}

// marks renumbers a ballot.
func (r reading) marks(marks []uint16) []uint16 {
	switch r.poll.Type {
	case tally.TypeRank:
		return placeNumbers(r, marks)
	case tally.TypeApprove:
		return slices.Sorted(slices.Values(r.options(marks)))
	case tally.TypeElect:
		return r.options(marks)
	}
	return marks
}

// appVotes renumbers the ballots from the app.
func (r reading) appVotes() (all []declared.Votes) {
	for _, v := range r.figures.Result.AppVotes {
		all = append(all, declared.Votes{Marks: r.marks(v.Marks), Copies: v.Copies, Unseen: r.options(v.Unseen)})
	}
	return all
}

// readResult checks a result against nothing but the terms with which its item opened.
func (c sitting) readResult(b CountBody) (r reading, err error) {
	seats := max(1, c.poll.Seats)
	if c.poll.Type.Motion() {
		seats = 0
	}
	if q := c.declaredQuorum(b.Result); !q.Met() {
		return r, reason.New("room/inquorate", q.Counted, q.Needed)
	}
	if err := b.Result.Check(seats, b.Cast(), b.unmarked()); err != nil {
		return r, err
	}
	if err := c.poll.checkCasting(b.Result.Casting); err != nil {
		return r, err
	}
	if b.Result.Majority && c.poll.Type != tally.TypeApprove {
		return r, reason.New("room/majority-type")
	}
	if len(b.RunOff) != len(b.Result.RunOff) || (len(b.RunOff) > 0 && slices.Max(b.RunOff) > b.Result.Counted) {
		return r, reason.New("room/run-off")
	}
	if r, err = c.poll.renumber(b); err != nil {
		return r, err
	}
	for _, added := range r.poll.Choices[len(c.poll.Choices):] {
		if !c.people.Members.Has(added.Person) {
			return r, reason.New("poll/candidate", added.Person)
		}
	}
	r.poll.Declared.Quorum = c.quorumOf(int(b.Result.Members))
	room := &r.poll.Procedure
	room.InRoom, room.RoomVoters = true, int(b.Result.Members)
	room.Papers, err = r.papers()
	for _, option := range r.options(b.Result.Unheard) { // the signers need not be independent of these
		if !c.poll.Conduct.Opposable || anyMarks(room.Papers, int(option)) {
			return r, reason.New("room/count-form")
		}
	}
	return r, err
}

func (c sitting) declaredQuorum(r declared.Result) Quorum {
	item, _ := c.Items.Get(c.p.ID)
	return newQuorum(c.poll.Procedure.Bar.Set(), item.Percent, int(r.Members), int(r.Counted))
}

// papers returns the ballots from the room, followed by those from the app.
func (r reading) papers() (all []Paper, err error) {
	b, contest := r.figures, r.poll.contest(Ordinary)
	if b.Cast() > 0 || len(b.Totals)+len(b.Ranked) > 0 || len(b.Result.AppVotes) == 0 {
		if all, err = b.papers(r.poll); err != nil {
			return nil, err
		}
	}
	for _, v := range b.Result.AppVotes {
		paper := Paper{Marks: widenMarks(r.marks(v.Marks)), Copies: int(v.Copies)}
		if paper.Copies < 1 || contest.CheckBallot(paper.Marks) != nil {
			return nil, reason.New("room/count-form")
		}
		all = append(all, paper)
	}
	return all, nil
}

// countRoom returns what was declared, with the totals of its papers. Only absentees' ballots make it count again.
func (declaredRule) countRoom(s *State, p Proposal, poll Poll) Counting {
	if !poll.Declared.Room.Declared { // a board's secret papers
		return CountBody{}.count(p, poll)
	}
	item, _ := s.Items.Get(p.ID)
	r, _ := poll.renumber(SignedBody[CountBody](item.Count.Body))
	c := r.count(s, p, poll.Declared.Room.Absentees)
	if len(poll.Declared.Room.Absentees) == 0 && !r.declares(c) {
		c.Outcome = r.overrule(c.Outcome)
	}
	return c
}

// count counts the papers and the ballots of some absentees. A candidate who was not put to the room needs as many
// own ballots as in the app, and cannot win if they signed the result.
func (r reading) count(s *State, p Proposal, absentees []declared.Absentee) Counting {
	b, heard := r.figures, r.poll.Declared.Room.Heard
	c, votes := b.contest(p, r.poll)
	var ballots []declared.Ballot
	for i, v := range votes {
		offer := declared.Offer{Options: heard}
		if n := i - len(votes) + len(b.Result.AppVotes); n >= 0 {
			unseen := widenMarks(r.options(b.Result.AppVotes[n].Unseen))
			missing := func(option int) bool { return slices.Contains(unseen, option) }
			offer.Options = slices.DeleteFunc(slices.Clone(heard), missing)
		}
		offer.Rivals = len(offer.Options)
		ballots = append(ballots, declared.Ballot{Offer: offer, None: len(v.Marks) == 0, Copies: v.Copies})
	}
	for _, absentee := range absentees {
		marks := absentee.Marks
		votes = append(votes, tally.Vote{Marks: marks, Copies: 1, ByProxy: absentee.ByProxy})
		offer := s.offerOf(r.poll, absentee.Ballot)
		ballots = append(ballots, declared.Ballot{Offer: offer, None: len(marks) == 0, Copies: 1})
	}
	item, _ := s.Items.Get(p.ID)
	for option := range c.Options {
		if !slices.Contains(heard, option) {
			c.Options[option].Needs = max(1, r.poll.Conduct.Least)
			if len(absentees) > 0 && r.poll.Conduct.Opposable &&
				slices.Contains(item.Count.Signers, r.poll.Choices[option].Person) {
				c.Options[option].Withdrawn = true
			}
		}
	}
	first := count(p, r.poll, r.poll.Declared.Weigh(c, ballots), votes)
	short := b.Result.Majority && first.requireMajority(heard)
	b.RunOff = b.runOffAmong(widenMarks(r.options(b.Result.RunOff)), first.Tied)
	if short && sumOfVotes(b.RunOff) == 0 { // no lot replaces the second round
		return first
	}
	return b.breakTie(first)
}

// overrule returns o with the declared result in place of its own.
func (r reading) overrule(o tally.Outcome) tally.Outcome {
	result := r.figures.Result
	o.Winners, o.Tied = widenMarks(r.options(result.Winners)), widenMarks(r.options(result.Tied))
	o.Carried = result.Carried && len(o.Tied) == 0
	o.Declared = true
	o.Rejected = nil
	return o
}

// declares reports whether the declared result is that of the count c.
func (r reading) declares(c Counting) bool { return c.agrees(r.overrule(c.Outcome)) }

// judgeDeclared ends an item with its declared result, once the tellers have closed it.
func (c sitting) judgeDeclared(at record.ID) Proposal {
	c.poll.Closed, c.p.There = at, c.countMembers(c.people, c.p, c.poll)
	c.poll.End = c.objectionTo(c.people, c.p, c.poll)
	if c.poll.End != "" {
		return c.end(c.people, c.p, c.poll, StatusRejected, at)
	}
	result := declaredRule{}.countRoom(c.State, c.p, c.poll)
	return c.conclude(c.people, c.p, c.poll, result, result, at)
}

// findAbsentees returns the open ballots that count for those who had no part in an early result.
func (c sitting) findAbsentees() (all []declared.Absentee) {
	if !c.poll.Declared.Room.Early || c.poll.Procedure.Secret {
		return nil
	}
	c.poll.Proxies = c.currentProxies(c.people, c.p, c.poll)
	voteOf := c.counter(c.poll)
	for _, voter := range Electorate(c.people, c.p.Effects) {
		holder, byProxy := c.poll.HolderFor(voter)
		if v, ok := voteOf(voter); ok && c.poll.WasAbsent(voter) && (!byProxy || c.poll.WasAbsent(holder)) {
			marks := c.MarkingOf(v).Marks
			all = append(all, declared.Absentee{Voter: voter, Ballot: v.ID, Marks: marks, ByProxy: byProxy})
		}
	}
	return all
}

// addAbsentees brings an early result up to date, until the tellers have stated that its notice has run.
func (c sitting) addAbsentees() {
	if c.poll.Declared.Room.Early && c.awaitsNotice(c.poll) {
		c.poll.Declared.Room.Absentees = c.findAbsentees()
		c.putCounted(c.p, c.poll)
		c.followElection(c.people, c.p.ID)
	}
}

func (declaredRule) absentees(_ *State, _ Proposal, poll Poll) (all []AbsenteeVote) {
	for _, v := range poll.Declared.Room.Absentees {
		all = append(all, AbsenteeVote{Voter: v.Voter, Marks: v.Marks})
	}
	return all
}
