package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

func (s *State) closePoll(people *member.State, r *record.Record) ([]record.ID, error) {
	var b ClosePollBody
	if err := people.DecodeBody(r, &b); err != nil {
		return nil, err
	}
	if b.Commitment == [32]byte{} {
		return nil, reason.New("poll/no-commitment")
	}
	p, err := s.find(b.Poll)
	if err != nil {
		return nil, err
	}
	return []record.ID{p.ID}, s.addCloser(people, p, r.Device, b.Round, b.Commitment)
}

// addCloser records that a teller has closed a round of p. Closing an earlier round has no effect
// and is not an error, because the teller may not have seen the next one begin.
func (s *State) addCloser(people *member.State, p Proposal, device record.Key, round uint32, commit [32]byte) error {
	poll := s.PollOf(p.ID)
	switch {
	case round < 1 || round > poll.Round:
		return reason.New("poll/round", round, poll.Round)
	case !poll.Simple() && commit == [32]byte{}:
		return reason.New("poll/not-simple", string(poll.Type))
	case round < poll.Round && slices.Contains(people.Tellers, device):
		return nil
	}
	if err := p.Closable(people, device); err != nil {
		return err
	}
	p.Closers = append(slices.Clone(p.Closers), device)
	s.Proposals.Put(p.ID, p)
	if !poll.Simple() {
		poll.Commitments = append(slices.Clone(poll.Commitments), commit)
		s.updatePoll(poll)
	}
	return nil
}

// ClosesInBatch reports whether a [KindClose] record can close the poll's current round.
func (poll Poll) ClosesInBatch() bool { return poll.Simple() && poll.Round == 1 }

// CloseRecord encodes the close of the poll's current round by the teller that has key.
func (poll Poll) CloseRecord(key *record.Private) (kind string, body []byte) {
	if poll.ClosesInBatch() {
		return KindClose, record.Marshal(CloseBody{Proposals: []record.ID{poll.ID}})
	}
	b := ClosePollBody{Poll: poll.ID, Round: poll.Round, Commitment: commitTo(nonceOf(key, poll.ID))}
	return KindClosePoll, record.MarshalFields(b)
}

// ClosingTime returns when a teller should close the current round of p, in Unix milliseconds. It
// is not a rule of the state machine, which reads no clock.
//
// The function held returns when the teller first held a record. That time cannot be backdated by
// the record's author. If held returns false, so does ClosingTime.
func (s *State) ClosingTime(
	people *member.State, p Proposal, held func(record.ID) (int64, bool),
) (at int64, known bool) {
	poll := s.PollOf(p.ID)
	opened, known := held(poll.Began)
	if isZero(poll.Closed) && s.AllVoted(p, poll) {
		return opened, known
	}
	if !poll.Procedure.InRoom {
		at = p.Over(people, opened)
	}
	notice, _ := poll.periods(people)
	for _, w := range []Wait{poll.Wait, {Since: poll.Meeting, Days: notice}} {
		if !isZero(w.Since) {
			since, ok := held(w.Since)
			at, known = max(at, since+w.Days*millisPerDay), known && ok
		}
	}
	if isZero(poll.Closed) {
		at += people.Bylaws.Number(member.GraceDays) * millisPerDay
	}
	for _, f := range forumsOf(people) {
		adjusted, ok := f.closingTime(sitting{s, people, p, poll}, held, at)
		at, known = adjusted, known && ok
	}
	return at, known
}

// closesWhenAllVoted returns [Procedure.WhenAllVoted] for a poll that is about to open.
func (c sitting) closesWhenAllVoted() bool {
	if !c.people.Has(member.ManagedPolls) || c.people.Bylaws.Text(member.AllVoted) != member.CloseAtOnce {
		return false
	}
	return isZero(c.poll.Meeting) && Notice(c.people, c.p.Effects) == 0 && !c.poll.Procedure.FullTerm
}

// AllVoted reports whether p need not wait for its deadline, because everyone has voted on its latest revision.
// Proxies do not count, since their grantors may still vote. An objection keeps a motion open, because the answer to
// it is an amendment.
func (s *State) AllVoted(p Proposal, poll Poll) bool {
	someAreSilent := poll.Simple() && !poll.Encrypted() && p.Silent() > 0
	if !poll.Procedure.WhenAllVoted || someAreSilent {
		return false
	}
	for mark, n := range poll.Totals {
		if n > 0 && poll.Type.Stance([]int{mark}) == tally.Blocking {
			return false
		}
	}
	return sitting{State: s, p: p, poll: poll}.everyoneVoted()
}
