package proposal

import (
	"errors"
	"fmt"
	"slices"

	"coop/crdt/record"
	"coop/node/store/format0/internal/member"
)

var errDecided = errors.New("the proposal is decided already")

// Apply applies one operation, and returns the proposals that it made pass.
func (s *State) Apply(people *member.State, by member.Member, r *record.Record) (passed []Proposal, err error) {
	switch r.Kind {
	case KindOpen:
		return nil, s.open(people, by, r)
	case KindWithdraw:
		return nil, s.withdraw(by, r)
	case KindCast:
		return s.cast(by, r)
	case KindClose:
		return s.close(people, r)
	}
	return nil, fmt.Errorf("this version does not know what %q means", r.Kind)
}

func (s *State) open(people *member.State, by member.Member, r *record.Record) error {
	var b OpenBody
	if err := read(r, &b); err != nil {
		return err
	}
	for i, e := range b.Effects {
		if err := e.checkIn(people); err != nil {
			return fmt.Errorf("effect %d (%s): %w", i+1, e.Kind, err)
		}
	}
	voters := Electorate(people, b.Effects)
	open, _ := s.Open.Get(by.ID)
	switch {
	case !contains(people.Voters(), by.ID):
		return fmt.Errorf("%s is no member yet: only members open proposals, so ask one to", by.Name)
	case !contains(voters, by.ID):
		return errors.New("nobody proposes to expel themselves: leave the co-op instead")
	case len(voters) < member.MinRemain && expelsMember(people, b.Effects):
		return fmt.Errorf("%d would decide on the expulsion, and it takes at least %d to expel a member",
			len(voters), member.MinRemain)
	case member.Roll(voters) != b.Electorate:
		return errors.New("membership changed since you looked: propose again")
	case open >= MaxOpen:
		return fmt.Errorf("%s has %d open proposals, the most there may be: withdraw one first", by.Name, open)
	}
	p := Proposal{
		ID: r.ID, Author: by.ID, Doc: b.Doc, Version: b.Version, Title: b.Title, Rule: b.Rule, Effects: b.Effects,
		Electorate: b.Electorate, Voters: voters, Opened: r.Time, ClosesAt: b.ClosesAt, Status: StatusOpen,
	}
	if p.Rule == Ordinary {
		p.Quorum = people.Bylaws.Number(member.Quorum)
	}
	s.Proposals.Put(p.ID, p)
	s.Open.Put(by.ID, open+1)
	return nil
}

func expelsMember(people *member.State, effects []Effect) bool {
	if !expels(effects) {
		return false
	}
	target, _ := people.Members.Get(effects[0].Member)
	return target.Status != member.StatusAssociate
}

func (s *State) withdraw(by member.Member, r *record.Record) error {
	p, err := s.named(r)
	if err != nil {
		return err
	}
	own := 0
	if _, ok := s.Voted(p.ID, by.ID); ok {
		own = 1
	}
	switch {
	case p.Author != by.ID:
		return errors.New("only its author withdraws a proposal: vote no instead")
	case p.Status != StatusOpen:
		return errDecided
	case p.Count.Cast() > own:
		return errors.New("others have voted on it already, so it is no longer yours to withdraw: vote no instead")
	}
	p.Status, p.Decided = StatusWithdrawn, r.ID
	s.put(p)
	return nil
}

func (s *State) cast(by member.Member, r *record.Record) ([]Proposal, error) {
	var b CastBody
	if err := read(r, &b); err != nil {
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
		return nil, fmt.Errorf("%s was not among those who may vote when the proposal was opened", by.Name)
	case by.Gone():
		return nil, fmt.Errorf("%s is no longer in the co-op", by.Name)
	case p.Status == StatusWithdrawn:
		return nil, errors.New("its author has withdrawn the proposal")
	case len(ballot.Votes) >= MaxVotes:
		return nil, fmt.Errorf("%s has voted on it %d times, the most there may be: the last vote stands",
			by.Name, MaxVotes)
	}
	v := Vote{ID: r.ID, Option: b.Option, Reason: b.Reason, Time: r.Time, Late: p.Status != StatusOpen}
	s.Ballots.Put(key, Ballot{Votes: append(slices.Clone(ballot.Votes), v)})
	if v.Late {
		return nil, nil
	}
	p.replace(ballot, v)
	return s.judge(p, r.ID, false), nil
}

func (s *State) close(people *member.State, r *record.Record) ([]Proposal, error) {
	p, err := s.named(r)
	if err != nil {
		return nil, err
	}
	if err := p.closable(people, r.Device); err != nil {
		return nil, err
	}
	p.Closers = append(slices.Clone(p.Closers), r.Device)
	if p.Status != StatusOpen {
		s.Proposals.Put(p.ID, p)
		return nil, nil
	}
	return s.judge(p, r.ID, p.closed(people)), nil
}

func (p Proposal) closable(people *member.State, device record.Key) error {
	switch {
	case p.Rule != Ordinary:
		return fmt.Errorf("a %s proposal is decided by its votes alone: nobody closes it", p.Rule)
	case !slices.Contains(people.Tellers, device):
		return errors.New("only tellers close a poll, by the device that has the seat")
	case slices.Contains(p.Closers, device):
		return errors.New("this teller has closed the poll already")
	}
	return nil
}

func (p Proposal) closed(people *member.State) bool {
	n := 0
	for _, device := range people.Tellers {
		if slices.Contains(p.Closers, device) {
			n++
		}
	}
	return 2*n > len(people.Tellers)
}

// Review judges the open proposals again after the members or the tellers changed.
func (s *State) Review(people *member.State, at record.ID) (passed []Proposal) {
	for _, p := range s.Proposals.All() {
		if p.Status != StatusOpen {
			continue
		}
		p.Gone = s.gone(people, p)
		passed = append(passed, s.judge(p, at, p.closed(people))...)
	}
	return passed
}

func (s *State) gone(people *member.State, p Proposal) (gone []record.ID) {
	for _, voter := range p.Voters {
		m, _ := people.Members.Get(voter)
		if _, voted := s.Voted(p.ID, voter); m.Gone() && !voted {
			gone = append(gone, voter)
		}
	}
	return gone
}

func (s *State) judge(p Proposal, at record.ID, closed bool) []Proposal {
	p.Status = p.verdict(closed)
	if p.Status != StatusOpen {
		p.Decided = at
	}
	if p.Status == StatusPassed {
		p.Failed = make([]string, len(p.Effects))
	}
	s.put(p)
	if p.Status == StatusPassed {
		return []Proposal{p}
	}
	return nil
}

func (s *State) put(p Proposal) {
	s.Proposals.Put(p.ID, p)
	if p.Status != StatusOpen {
		n, _ := s.Open.Get(p.Author)
		s.Open.Put(p.Author, n-1)
	}
}

func (s *State) EffectFailed(id record.ID, effect int, reason string) {
	p, ok := s.Proposals.Get(id)
	if !ok || effect >= len(p.Failed) {
		panic(fmt.Sprintf("proposal: effect %d of %s, which did not pass", effect, id.Short()))
	}
	p.Failed = slices.Clone(p.Failed)
	p.Failed[effect] = reason
	s.Proposals.Put(id, p)
}

func (s *State) named(r *record.Record) (Proposal, error) {
	var b NameBody
	if err := read(r, &b); err != nil {
		return Proposal{}, err
	}
	return s.find(b.Proposal)
}

func (s *State) find(id record.ID) (Proposal, error) {
	p, ok := s.Proposals.Get(id)
	if !ok {
		return Proposal{}, fmt.Errorf("there is no proposal %s, or it was not opened before this", id.Short())
	}
	return p, nil
}

func contains(ids []record.ID, id record.ID) bool {
	_, ok := slices.BinarySearchFunc(ids, id, record.ID.Compare)
	return ok
}
