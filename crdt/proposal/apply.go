package proposal

import (
	"fmt"
	"slices"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// Apply applies one operation. It returns the proposals that the caller must pass to
// [State.Judge] next, in order. On an error the operation is rejected and the state is
// unchanged. The caller must ensure that the record's device may act for by, and must
// have marked by as active.
func (s *State) Apply(people *member.State, by member.Member, r *record.Record) (judge []record.ID, err error) {
	switch r.Kind {
	case KindOpen:
		return nil, s.open(people, by, r)
	case KindPoll:
		return nil, s.openPoll(people, by, r)
	case KindWithdraw:
		return nil, s.withdraw(by, r)
	case KindCast:
		return s.cast(by, r)
	case KindClose:
		return s.close(people, r)
	}
	return nil, reason.New("act/unknown", r.Kind)
}

func (s *State) open(people *member.State, by member.Member, r *record.Record) error {
	var b OpenBody
	if err := decodeBody(r, &b); err != nil {
		return err
	}
	return s.add(people, by, r, b)
}

// add opens the well-formed proposal b.
func (s *State) add(people *member.State, by member.Member, r *record.Record, b OpenBody) error {
	if err := checkEffectRefs(people, b.Effects); err != nil {
		return err
	}
	voters := Electorate(people, b.Effects)
	open, _ := s.Open.Get(by.ID)
	switch {
	case !contains(people.Voters(), by.ID):
		return reason.New("proposal/by-associate", by.ID)
	case !contains(voters, by.ID):
		return reason.New("proposal/own-expulsion")
	case len(voters) < member.MinRemain && expelsMember(people, b.Effects):
		return reason.New("proposal/few-to-expel", len(voters), member.MinRemain)
	case member.Roll(voters) != b.Electorate:
		return reason.New("proposal/other-members")
	case open >= MaxOpen:
		return reason.New("proposal/many-open", by.ID, open)
	}
	p := Proposal{
		ID: r.ID, Author: by.ID, Doc: b.Doc, Version: b.Version, Title: b.Title, Rule: b.Rule, Effects: b.Effects,
		Electorate: b.Electorate, Voters: voters, Opened: r.Time, ClosesAt: b.ClosesAt, Since: people.Acts,
		Status: StatusOpen,
	}
	if p.Rule.Poll() {
		p.Quorum = people.Bylaws.Number(member.Quorum)
	}
	s.Proposals.Put(p.ID, p)
	s.Open.Put(by.ID, open+1)
	s.Undecided.Put(p.ID, true)
	return nil
}

func expelsMember(people *member.State, effects []Effect) bool {
	return slices.ContainsFunc(effects, func(e Effect) bool {
		target, _ := people.Members.Get(e.Member)
		return e.excludesTarget() && target.Full()
	})
}

func (s *State) withdraw(by member.Member, r *record.Record) error {
	p, err := s.findNamed(r)
	if err != nil {
		return err
	}
	own := 0
	if _, ok := s.Voted(p.ID, by.ID); ok {
		own = 1
	}
	switch {
	case p.Author != by.ID:
		return reason.New("proposal/of-another")
	case p.Status != StatusOpen:
		return reason.New("proposal/decided")
	case p.Count.Cast() > own:
		return reason.New("proposal/voted-on")
	}
	p.Status, p.Decided = StatusWithdrawn, r.ID
	s.storeOpen(p)
	return nil
}

func (s *State) cast(by member.Member, r *record.Record) ([]record.ID, error) {
	var b CastBody
	if err := decodeBody(r, &b); err != nil {
		return nil, err
	}
	p, err := s.find(b.Proposal)
	if err != nil {
		return nil, err
	}
	key := BallotKey{Proposal: p.ID, Voter: by.ID}
	ballot, _ := s.Ballots.Get(key)
	switch {
	case !contains(p.Voters, by.ID):
		return nil, reason.New("vote/not-asked", by.ID)
	case by.Status == member.StatusAssociate:
		return nil, reason.New("vote/came-back", by.ID)
	case by.Status != member.StatusMember:
		return nil, reason.New("vote/no-member", by.ID)
	case contains(p.Gone, by.ID):
		return nil, reason.New("vote/left-since", by.ID)
	case p.Status == StatusWithdrawn:
		return nil, reason.New("proposal/withdrawn")
	case len(ballot.Votes) >= MaxVotes:
		return nil, reason.New("vote/too-many", by.ID, MaxVotes)
	}
	v := Vote{ID: r.ID, Option: b.Option, Reason: b.Reason, Time: r.Time, Late: p.Status != StatusOpen}
	s.Ballots.Put(key, Ballot{Votes: append(slices.Clone(ballot.Votes), v)})
	if v.Late {
		return nil, nil
	}
	p.Count.replace(ballot, v)
	s.Proposals.Put(p.ID, p)
	return []record.ID{p.ID}, nil
}

// close records that a teller considers the deadline passed. It does not check the
// time, because the tellers' clocks are the only time there is. Closing a proposal that
// is already decided is not an error. Nor is naming proposals that cannot be closed,
// provided that one can be: the teller may have seen a different order.
func (s *State) close(people *member.State, r *record.Record) (judge []record.ID, err error) {
	var b CloseBody
	if err := decodeBody(r, &b); err != nil {
		return nil, err
	}
	var errs []error
	for _, id := range b.Proposals {
		p, err := s.find(id)
		if err == nil {
			err = p.Closable(people, r.Device)
		}
		if err != nil {
			errs = append(errs, err)
			continue
		}
		p.Closers = append(slices.Clone(p.Closers), r.Device)
		s.Proposals.Put(id, p)
		judge = append(judge, id)
	}
	if judge == nil {
		return nil, errs[0]
	}
	return judge, nil
}

// Closable returns an error unless device is a teller that has not yet closed p.
func (p Proposal) Closable(people *member.State, device record.Key) error {
	switch {
	case !slices.Contains(people.Tellers, device):
		return reason.New("proposal/not-teller")
	case slices.Contains(p.Closers, device):
		return reason.New("proposal/closed-before")
	}
	return nil
}

// isClosed reports whether more than half of the current tellers have closed p.
func (p Proposal) isClosed(people *member.State) bool {
	return member.Closers(p.Closers).Majority(people)
}

// Judge decides an open proposal if the state at this point in the log decides it, and
// reports whether it has just passed. If so, the caller must apply its effects before
// judging another proposal. The argument at is the current operation, and departed
// lists the people who left or were expelled by it.
//
// Call Judge after each vote and each close, and for all of [State.Undecided] after the
// members or the tellers change. It costs one lookup per departed person. It visits all
// people and voters only if the first count is decisive or voting is closed.
func (s *State) Judge(people *member.State, id, at record.ID, departed []record.ID) (p Proposal, passed bool) {
	p, _ = s.Proposals.Get(id)
	if p.Status != StatusOpen {
		return p, false
	}
	s.markDeparted(people, &p, departed)
	closed := p.isClosed(people)
	if p.staysOpen(closed) {
		return p, false
	}
	there := s.countMembers(people, p)
	switch p.Status = p.verdict(there, closed); p.Status {
	case StatusPassed:
		p.Failed = make([]reason.Reason, len(p.Effects))
		fallthrough
	case StatusRejected:
		p.There, p.Decided = there, at
	}
	s.storeOpen(p)
	return p, p.Status == StatusPassed
}

// markDeparted adds to p.Gone the voters who left or were expelled without voting.
func (s *State) markDeparted(people *member.State, p *Proposal, departed []record.ID) {
	for _, id := range departed {
		m, _ := people.Members.Get(id)
		if _, voted := s.Voted(p.ID, id); m.Gone() && !voted && contains(p.Voters, id) {
			p.Gone = record.SortIDs(append(slices.Clone(p.Gone), id))
			s.Proposals.Put(p.ID, *p)
		}
	}
}

// countMembers returns the input of p's second count for the given membership.
func (s *State) countMembers(people *member.State, p Proposal) There {
	members := Electorate(people, p.Effects)
	t := There{Members: len(members)}
	if p.Rule.Poll() {
		t.Quorum = people.Bylaws.Number(member.Quorum)
	}
	for _, voter := range p.Voters {
		v, voted := s.Voted(p.ID, voter)
		switch {
		case !contains(members, voter):
			t.Away = append(t.Away, voter)
		case voted:
			t.Count.add(v.Option, 1)
		}
	}
	return t
}

// storeOpen stores a proposal that was open, and updates the indexes if it has ended.
func (s *State) storeOpen(p Proposal) {
	s.Proposals.Put(p.ID, p)
	if p.Status != StatusOpen {
		n, _ := s.Open.Get(p.Author)
		s.Open.Put(p.Author, n-1)
		s.Undecided.Delete(p.ID)
	}
}

// EffectFailed records why an effect of a passed proposal could not be applied. Effects
// are numbered from 0. It panics if the proposal has not passed or has no such effect.
func (s *State) EffectFailed(id record.ID, effect int, why error) {
	p, ok := s.Proposals.Get(id)
	if !ok || effect >= len(p.Failed) {
		panic(fmt.Sprintf("proposal: effect %d of %s, which did not pass", effect, id.Short()))
	}
	p.Failed = slices.Clone(p.Failed)
	p.Failed[effect] = reason.Agreed(why)
	s.Proposals.Put(id, p)
}

// findNamed returns the proposal that the record's [NameBody] refers to.
func (s *State) findNamed(r *record.Record) (Proposal, error) {
	var b NameBody
	if err := decodeBody(r, &b); err != nil {
		return Proposal{}, err
	}
	return s.find(b.Proposal)
}

func (s *State) find(id record.ID) (Proposal, error) {
	p, ok := s.Proposals.Get(id)
	if !ok {
		return Proposal{}, reason.New("proposal/unknown", id)
	}
	return p, nil
}

func contains(ids []record.ID, id record.ID) bool {
	_, ok := slices.BinarySearchFunc(ids, id, record.ID.Compare)
	return ok
}
