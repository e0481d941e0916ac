package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal/internal/declared"
	"coop/crdt/rules/tally"
)

// This file works out the result that scrutineers declare. No rule calls it, so it can change without a rules version.

// Declaring has the circumstances of a vote in the room.
type Declaring struct {
	Early   bool // whether the item's notice is still running
	FromApp bool // whether open ballots are added, and only the others have raised their hands

	Casting  string // the chair's casting vote: "yes", "no" or ""
	Majority bool   // whether the first round needs an absolute majority
}

// Declare completes the figures b, which number options as p does now, with the result that follows from them. A
// correction keeps the circumstances of the result in force, and its attendance unless the figures do not fit that.
func (s *State) Declare(people *member.State, p Proposal, b CountBody, how Declaring) (CountBody, Counting, error) {
	c := sitting{s, people, p, s.PollOf(p.ID)}
	item, _ := s.Items.Get(p.ID)
	if how.FromApp && c.poll.Procedure.Secret {
		return b, Counting{}, reason.New("room/secret-from-app")
	}
	was := SignedBody[CountBody](item.Count.Body)
	if item.Count.Agreed() {
		how.Early = was.Result.Early
		if kept, count, err := c.declare(c.withAttendanceOf(was, b, how), how); err == nil {
			return kept, count, nil
		}
	}
	b, err := c.withAttendance(b, how)
	if err != nil {
		return b, Counting{}, err
	}
	return c.declare(b, how)
}

// withAttendance copies the list in force into b. Ballots from the app alone need none.
func (c sitting) withAttendance(b CountBody, how Declaring) (CountBody, error) {
	a, _ := c.Assemblies.Get(c.poll.Meeting)
	voters, present := Entitled(c.people, c.p.Effects, c.people.RoomVoters()), c.RollOf(c.poll.Meeting).Present
	if !a.Roll.Agreed() && (!how.FromApp || b.Cast()+b.unmarked() > 0) {
		return b, reason.New("room/no-roll")
	} else if !a.Roll.Agreed() {
		voteless := func(id record.ID) bool { return !contains(voters, id) }
		present = slices.DeleteFunc(c.attendees(c.poll.Meeting), voteless)
	}
	r := declared.Result{Members: uint32(len(voters))}
	for _, id := range present {
		r.Present = append(r.Present, declared.RefOf(id))
	}
	for _, p := range c.Represented(c.people, c.poll.Meeting, voters, present) {
		proxy := declared.Proxy{Member: declared.RefOf(p.Member), Holder: declared.RefOf(p.Holder)}
		r.Proxies = append(r.Proxies, proxy)
	}
	r.Counted = uint32(countAmong(voters, present) + len(r.Proxies))
	if how.FromApp {
		c.addAppVotes(&r)
	}
	b.Roll, b.Result = a.Roll.Record, r
	return b, nil
}

// withAttendanceOf copies the attendance of an earlier result into b.
func (c sitting) withAttendanceOf(was, b CountBody, how Declaring) CountBody {
	old := was.Result
	r := declared.Result{Members: old.Members, Counted: old.Counted, Present: old.Present, Proxies: old.Proxies}
	switch earlier, _ := c.poll.renumber(was); {
	case !how.FromApp:
		r.Counted -= min(r.Counted, uint32(len(old.Participants())-len(r.Participants())))
	case len(old.AppVoters) == 0:
		c.addAppVotes(&r)
	default:
		r.AppVoters, r.AppVotes = old.AppVoters, earlier.appVotes()
	}
	b.Roll, b.Result = was.Roll, r
	return b
}

// addAppVotes adds the open ballots to r. A ballot counts for a grantor only if nobody else can raise a hand for them.
func (c sitting) addAppVotes(r *declared.Result) {
	c.poll.Proxies = c.currentProxies(c.people, c.p, c.poll)
	inRoom, voteOf := r.Participants(), c.counter(c.poll)
	var ballots []declared.Votes
	for _, voter := range Electorate(c.people, c.p.Effects) {
		v, voted := voteOf(voter)
		holder, byProxy := c.poll.HolderFor(voter)
		who := declared.Proxy{Member: declared.RefOf(voter), Holder: declared.RefOf(holder)}
		_, listed := slices.BinarySearch(inRoom, who.Member)
		if !voted || (byProxy && listed && !slices.Contains(r.Proxies, who)) {
			continue
		}
		if !listed {
			r.Counted++
		}
		ballot := declared.Votes{Marks: narrowMarks(c.poll.fitMarks(c.MarkingOf(v).Marks))}
		offered := c.offerOf(c.poll, v.ID).Options
		for option := range c.poll.Choices {
			if !slices.Contains(offered, option) {
				ballot.Unseen = append(ballot.Unseen, uint16(option))
			}
		}
		r.AppVoters, ballots = append(r.AppVoters, who), append(ballots, ballot)
	}
	compare := func(a, b declared.Votes) int {
		return cmp.Or(slices.Compare(a.Marks, b.Marks), slices.Compare(a.Unseen, b.Unseen))
	}
	slices.SortFunc(ballots, compare)
	for i, ballot := range ballots {
		if i == 0 || compare(ballot, ballots[i-1]) != 0 {
			r.AppVotes = append(r.AppVotes, ballot)
		}
		r.AppVotes[len(r.AppVotes)-1].Copies++
	}
}

// AppVoters returns how many open ballots a count of p would add, and who of their voters is present or represented.
// No hand may be raised for those.
func (s *State) AppVoters(people *member.State, p Proposal) (n int, inRoom []record.ID) {
	c := sitting{s, people, p, s.PollOf(p.ID)}
	if c.poll.Procedure.Secret {
		return 0, nil
	}
	b, _ := c.withAttendance(CountBody{}, Declaring{FromApp: true})
	listed := declared.Result{Present: b.Result.Present, Proxies: b.Result.Proxies}.Participants()
	for _, who := range b.Result.AppVoters {
		if _, found := slices.BinarySearch(listed, who.Member); found {
			inRoom = append(inRoom, memberOf(people, who.Member))
		}
	}
	return len(b.Result.AppVoters), inRoom
}

// declare adds the wording, the options and the outcome to b, which has its attendance.
func (c sitting) declare(b CountBody, how Declaring) (CountBody, Counting, error) {
	result := &b.Result
	runOff := b.RunOff
	lot := b.Lot
	result.Casting, result.Majority = how.Casting, how.Majority
	result.Early = how.Early
	if c.poll.Type.Motion() {
		result.Wording = wordingOf(c.p)
	}
	for _, option := range c.poll.Choices {
		result.Options = append(result.Options, c.poll.optionKey(option))
	}
	hands, free := b.Cast()+b.unmarked(), int(result.Counted)-len(result.AppVoters)
	if len(result.AppVoters) > 0 && hands > int64(free) {
		return b, Counting{}, reason.New("room/counted-twice", hands, free)
	}
	b.RunOff, b.Lot = nil, 0
	r, err := c.readResult(b)
	if err != nil {
		return b, Counting{}, err
	}
	result.Out, result.Unheard = c.slate(r.poll.Procedure.Papers)
	r, _ = c.readResult(b)
	first := r.count(c.State, c.p, nil)
	if len(runOff) > 0 {
		result.RunOff = narrowMarks(first.Tied)
		if seats := max(1, c.poll.Seats) - len(first.Winners); sumOfVotes(runOff) > int64(seats)*int64(result.Counted) {
			return b, first, reason.New("room/run-off")
		}
	}
	b.RunOff, b.Lot = runOff, lot
	if r, err = c.readResult(b); err != nil {
		return b, Counting{}, err
	}
	count := r.count(c.State, c.p, nil)
	result.Carried = decisive(count.Outcome)
	if result.Carried {
		result.Winners, result.Tied = narrowMarks(count.Winners), narrowMarks(count.Tied)
	}
	return b, count, nil
}

// slate returns the candidates who cannot win, and those who were not put to the room. Someone without a single vote
// counts as a rival only if they stood since the notice, because anyone else may have been nominated after the vote.
func (c sitting) slate(papers []Paper) (out, unheard []uint16) {
	c.poll.markIneligible(c.people, c.p)
	state := c.poll.Declared
	for option := range c.poll.Choices {
		rival := !slices.Contains(c.poll.Withdrawn, option) && !slices.Contains(c.poll.Procedure.StoodDown, option)
		if state.Room.Declared {
			rival = slices.Contains(state.Room.Heard, option)
		}
		rival = rival && option < state.Noticed && c.poll.Type != tally.TypeElect // or they could take a spare seat
		if c.poll.Conduct.Opposable && !rival && !anyMarks(papers, option) {
			unheard = append(unheard, uint16(option))
		}
	}
	return narrowMarks(c.poll.Withdrawn), unheard
}

// ReadResult returns the poll as the signed result b would leave it, b with that poll's numbers for its totals, papers
// and outcome, and whether its wording is that of p.
func (poll Poll) ReadResult(p Proposal, b CountBody) (with Poll, renumbered CountBody, sameWording bool) {
	r, err := poll.renumber(b)
	if err != nil || b.Remove {
		return poll, b, true
	}
	result := &r.figures.Result
	result.Winners, result.Tied = r.options(result.Winners), r.options(result.Tied)
	result.RunOff, result.AppVotes = r.options(result.RunOff), r.appVotes()
	return r.poll, r.figures, !poll.Type.Motion() || b.Result.Wording.Equal(wordingOf(p))
}

// AwaitsSignature reports whether a result of the item p, which someone has signed, needs the signature of a person.
func (s *State) AwaitsSignature(people *member.State, m meeting.Meeting, p Proposal, of Signing, id record.ID) bool {
	item, _ := s.Items.Get(p.ID)
	c := sitting{s, people, p, s.PollOf(p.ID)}
	signers, _ := item.Count.cosigners(record.ID{}, of.Body)
	panel := c.panel(m, SignedBody[CountBody](of.Body))
	return (s.Unclosed(p.ID) || s.Shelved(p)) && !(item.Close.Agreed() && c.poll.Conduct.NoticeRun) &&
		!slices.Contains(signers, id) && panel.Check(id, signers) == nil &&
		(len(signers) < 2 || panel.Agreed(append(signers, id)) != nil)
}
