package proposal

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// Marked is the [Vote.Option] of a ballot that marks options instead of giving one fixed answer.
const Marked Option = "ballot"

// simpleOptions lists the answers of a simple poll by mark.
var simpleOptions = []Option{tally.MarkNo: No, tally.MarkYes: Yes, tally.MarkAbstain: Abstain}

// Marking holds what rules version 2 adds to a [Vote].
type Marking struct {
	_        struct{} `cbor:",toarray"`
	Marks    []int
	Revision uint32 // the revision of the poll that the voter saw
	Position uint64 // its place in the log, or that of an equal ballot which it replaced
	Lapsed   bool   // whether it does not count because the motion was amended
}

// MarkingOf returns the marks of a vote, whichever kind of record cast it.
func (s *State) MarkingOf(v Vote) Marking {
	if m, ok := s.markings.Get(v.ID); ok {
		return m
	}
	return Marking{Marks: []int{slices.Index(simpleOptions, v.Option)}, Revision: 1}
}

// Voted returns the vote of voter that counts on the proposal id, and whether there is one. It
// leaves out the ballots of proxies.
func (s *State) Voted(id, voter record.ID) (Vote, bool) {
	return s.unlessLapsed(s.LastVote(id, voter))
}

func (s *State) unlessLapsed(v Vote, ok bool) (Vote, bool) {
	if m, _ := s.markings.Get(v.ID); !ok || m.Lapsed {
		return Vote{}, false
	}
	return v, true
}

// LastVote returns the last vote that voter cast in time, even if an amendment made it lapse.
func (s *State) LastVote(id, voter record.ID) (Vote, bool) {
	b, _ := s.Ballots.Get(BallotKey{Proposal: id, Voter: voter})
	return b.last(false)
}

// Asked reports whether p is waiting for a vote by voter. After an amendment, a new option or a
// nomination, everyone is asked again.
func (s *State) Asked(p Proposal, voter record.ID) bool {
	if !contains(p.Voters, voter) || contains(p.Gone, voter) || !s.Unclosed(p.ID) {
		return false
	}
	poll := s.PollOf(p.ID)
	if poll.Procedure.InRoom { // the count has set earlier ballots aside, until one reopens it
		return s.JoinsRoom(poll, voter) && (!poll.Conduct.Reopened || !s.votedOnLatest(poll, voter))
	}
	return !s.votedOnLatest(poll, voter) && !s.AfterConclusion(p, poll, voter)
}

func (s *State) votedOnLatest(poll Poll, voter record.ID) bool {
	v, voted := s.LastVote(poll.ID, voter)
	if !voted {
		return false
	}
	onLatest := poll.Revision == 1 || s.MarkingOf(v).Revision >= poll.Revision
	return onLatest && !s.missesNominee(poll, v.ID)
}

// counted returns the vote that counts for voter: their own, or else that of their proxy or what a board's officers
// recorded.
func (s *State) counted(poll Poll, voter record.ID) (Vote, bool) {
	if holder, ok := poll.HolderFor(voter); ok {
		return s.voteFor(poll, voter, holder)
	}
	if v, ok := s.Voted(poll.ID, voter); ok {
		return v, true
	}
	return s.RecordedVote(poll, voter)
}

// counter returns [State.counted] for a pass over all voters of a poll. It reads the ballots once.
func (s *State) counter(poll Poll) func(voter record.ID) (Vote, bool) {
	own := map[record.ID]Vote{}
	for key, b := range s.Ballots.From(BallotKey{Proposal: poll.ID}) {
		if key.Proposal != poll.ID {
			break
		}
		if v, ok := s.unlessLapsed(b.last(false)); ok {
			own[key.Voter] = v
		}
	}
	return func(voter record.ID) (Vote, bool) {
		if _, held := poll.HolderFor(voter); held {
			return s.counted(poll, voter)
		}
		if v, ok := own[voter]; ok {
			return v, true
		}
		return s.RecordedVote(poll, voter)
	}
}

// newVote returns the vote that the record r casts with valid marks.
func (poll Poll) newVote(r *record.Record, marks []int, why string) Vote {
	v := Vote{ID: r.ID, Option: Marked, Reason: why, Time: r.Time}
	if poll.Type.Shape() == tally.One {
		v.Option = Option(poll.Type.Answers()[marks[0]].Name)
	}
	return v
}

// BallotRecord encodes a ballot. It chooses [KindCast] if that can express it, and otherwise
// [KindBallot]. The marks must be valid for the poll.
func (poll Poll) BallotRecord(revision uint32, marks []int, why string) (kind string, body []byte) {
	if poll.Simple() && revision == 1 {
		return KindCast, record.Marshal(CastBody{Proposal: poll.ID, Option: simpleOptions[marks[0]], Reason: why})
	}
	b := BallotBody{Poll: poll.ID, Revision: revision, Reason: why}
	for _, m := range marks {
		b.Marks = append(b.Marks, uint16(m))
	}
	return KindBallot, record.MarshalFields(b)
}

// CheckBallot returns why the marks, with the voter's reason, are not a valid ballot, or nil.
func (poll Poll) CheckBallot(marks []int, why string) error {
	if err := poll.contest(Ordinary).CheckBallot(marks); err != nil {
		return err
	}
	if poll.Type.Stance(marks) == tally.Blocking && strings.TrimSpace(why) == "" {
		return reason.New("vote/needs-reason")
	}
	return checkText("vote/reason-length", why, 0, MaxReasonLen)
}

// VotedOn returns the proposal that a [KindCast], [KindBallot] or [KindSecretBallot] record names, or zero.
func VotedOn(r *record.Record) record.ID {
	var cast CastBody
	var ballot BallotBody
	switch {
	case r.Kind == KindCast && record.Unmarshal(r.Body, &cast) == nil:
		return cast.Proposal
	case r.Kind == KindBallot && record.UnmarshalFields(r.Body, &ballot, member.Rules) == nil:
		return ballot.Poll
	case r.Kind == KindSecretBallot:
		poll, _ := SecretBallotFor(r.Body)
		return poll
	}
	return record.ID{}
}

func (s *State) cast(descends ancestry, people *member.State, by member.Member, r *record.Record) ([]record.ID, error) {
	var b CastBody
	if err := decodeBody(r, &b); err != nil {
		return nil, err
	}
	p, err := s.find(b.Proposal)
	if err != nil {
		return nil, err
	}
	poll := s.PollOf(p.ID)
	if !poll.Simple() {
		return nil, reason.New("poll/not-simple", string(poll.Type))
	}
	m := Marking{Marks: []int{slices.Index(simpleOptions, b.Option)}, Revision: 1, Position: people.Acts}
	p = s.asVoterSaw(descends, p, r.ID)
	judge, err := s.addVote(descends, p, poll, by, Vote{ID: r.ID, Option: b.Option, Reason: b.Reason, Time: r.Time}, m)
	if err == nil {
		s.noteBallot(people, p.ID, r.ID, nil)
		s.noteComplete(descends, people, p.ID, by.ID, r.ID)
	}
	return judge, err
}

func (s *State) castBallot(
	descends ancestry, people *member.State, by member.Member, r *record.Record,
) ([]record.ID, error) {
	var b BallotBody
	if err := people.DecodeBody(r, &b); err != nil {
		return nil, err
	}
	p, err := s.find(b.Poll)
	if err != nil {
		return nil, err
	}
	poll := s.PollOf(p.ID)
	m := Marking{Revision: b.Revision, Position: people.Acts}
	for _, mark := range b.Marks {
		m.Marks = append(m.Marks, int(mark))
	}
	if b.Revision < 1 || b.Revision > poll.Revision {
		return nil, reason.New("vote/revision", b.Revision, poll.Revision)
	}
	checked := m.Marks
	if b.Revision < poll.Revision {
		checked = poll.fitMarks(checked)
	}
	if err := poll.CheckBallot(checked, b.Reason); err != nil {
		return nil, err
	}
	p = s.asVoterSaw(descends, p, r.ID)
	judge, err := s.addVote(descends, p, poll, by, poll.newVote(r, m.Marks, b.Reason), m)
	if err == nil {
		s.noteBallot(people, p.ID, r.ID, b.Unseen)
		s.noteComplete(descends, people, p.ID, by.ID, r.ID)
	}
	return judge, err
}

// addVote stores a valid ballot, and counts it in place of the voter's earlier one.
func (s *State) addVote(
	descends ancestry, p Proposal, poll Poll, by member.Member, v Vote, m Marking,
) ([]record.ID, error) {
	key := BallotKey{Proposal: p.ID, Voter: by.ID}
	ballot, _ := s.Ballots.Get(key)
	if err := cmp.Or(p.checkVoter(by, ballot), s.checkNewest(ballot, m)); err != nil {
		return nil, err
	}
	if poll.Procedure.InRoom && !s.JoinsRoom(poll, by.ID) {
		return nil, reason.New("vote/in-room")
	}
	if poll.Procedure.Secret {
		return nil, reason.New("secret/open-ballot")
	}
	v.Late = p.Status != StatusOpen || !isZero(poll.Closed) || s.AfterConclusion(p, poll, by.ID)
	m.Lapsed = m.Revision < poll.Revision && poll.Type.Motion() && !poll.Type.Stance(m.Marks).Opposes()
	old, replaces := s.Voted(p.ID, by.ID)
	if before := s.MarkingOf(old); replaces && slices.Equal(before.Marks, m.Marks) {
		m.Position = before.Position
	}
	s.Ballots.Put(key, Ballot{Votes: append(slices.Clone(ballot.Votes), v)})
	if !poll.Simple() || poll.Revision > 1 {
		s.markings.Put(v.ID, m)
	}
	if v.Late && poll.BoardItem(p) {
		s.addSigner(descends, poll, by.ID, v)
		return []record.ID{p.ID}, nil // see [State.Supporters]
	} else if v.Late {
		return nil, nil
	}
	s.reopen(&poll)
	if poll.Procedure.InRoom || poll.BoardItem(p) { // other votes than ballots count too
		s.putCounted(p, poll)
		return []record.ID{p.ID}, nil
	} else if !poll.Type.Motion() {
		return nil, nil
	}
	poll.Totals = slices.Clone(poll.Totals)
	if replaces {
		s.addToTotals(&p, &poll, old, -1)
	}
	if !m.Lapsed {
		s.addToTotals(&p, &poll, v, 1)
	}
	if poll.Simple() {
		s.Proposals.Put(p.ID, p)
	} else {
		s.updatePoll(poll)
	}
	return []record.ID{p.ID}, nil
}

// checkVoter returns why the member by, whose votes so far are in ballot, may not vote on p.
func (p Proposal) checkVoter(by member.Member, ballot Ballot) error {
	switch {
	case !contains(p.Voters, by.ID):
		return reason.New("vote/not-asked", by.ID)
	case by.Status == member.StatusAssociate:
		return reason.New("vote/came-back", by.ID)
	case by.Status != member.StatusMember:
		return reason.New("vote/no-member", by.ID)
	case contains(p.Gone, by.ID):
		return reason.New("vote/left-since", by.ID)
	case p.Status == StatusWithdrawn:
		return reason.New("proposal/withdrawn")
	case len(ballot.Votes) >= MaxVotes:
		return reason.New("vote/too-many", by.ID, MaxVotes)
	}
	return nil
}

// checkNewest refuses a ballot on an earlier revision than the one that it would replace.
func (s *State) checkNewest(ballot Ballot, m Marking) error {
	if last, ok := ballot.last(false); ok && s.MarkingOf(last).Revision > m.Revision {
		return reason.New("vote/superseded", m.Revision)
	}
	return nil
}

// addToTotals adds n copies of v to the running totals of a motion. The caller must own poll.Totals.
func (s *State) addToTotals(p *Proposal, poll *Poll, v Vote, n int) {
	if poll.Simple() {
		p.Count.add(v.Option, n)
	} else {
		poll.Totals[s.MarkingOf(v).Marks[0]] += n
	}
}
