package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// ElectionTypes returns the types of poll that can fill a role.
func ElectionTypes() []tally.Type {
	return []tally.Type{tally.TypeElect, tally.TypeApprove, tally.TypeDraw}
}

func checkElectionType(t tally.Type) error {
	if !slices.Contains(ElectionTypes(), t) {
		return reason.New("election/type", string(t))
	}
	return nil
}

// checkRole validates, without any state, the parts of t that concern a role.
func (t Terms) checkRole(rules int64) error {
	_, fills := FillOf(t.Effects)
	all := slices.DeleteFunc(AllEffects(t.Effects, t.Choices), func(e Effect) bool { return e.Kind != EffectFill })
	switch {
	case len(all) > 1 || (len(all) == 1 && !fills):
		return reason.New("election/one-role")
	case !fills && !isZero(t.Mandate):
		return reason.New("election/other-mandate")
	case t.Role != "" && (t.Type != tally.TypeOptIn || t.Seats != 0):
		return reason.New("election/nominations")
	case t.Role != "":
		return member.CheckRole(t.Role, rules)
	case fills:
		return checkElectionType(t.Type)
	}
	return nil
}

// Nominees returns the full members who stood in the nominations id, in the order in which they
// did. It fails unless an election for role may follow that poll now.
func (s *State) Nominees(people *member.State, id record.ID, role string) (nominees []record.ID, err error) {
	p, _ := s.Proposals.Get(id)
	poll := s.PollOf(id)
	for _, person := range poll.Chosen {
		if m, _ := people.Members.Get(person); m.Full() {
			nominees = append(nominees, person)
		}
	}
	switch {
	case poll.Role == "" || poll.Role != role:
		return nil, reason.New("election/no-nominations", role)
	case p.Status == StatusOpen:
		return nil, reason.New("election/nominations-open", id)
	case nominees == nil:
		return nil, reason.New("election/no-nominees", id)
	case s.inForce(poll.Next):
		return nil, reason.New("election/held", poll.Next)
	}
	return nominees, nil
}

// inForce reports whether an election or its run-off is open or has passed.
func (s *State) inForce(election record.ID) bool {
	p, _ := s.Proposals.Get(election)
	if poll := s.PollOf(election); poll.End == EndRunOff {
		p, _ = s.Proposals.Get(poll.Next)
	}
	return p.Status == StatusOpen || p.Status == StatusPassed
}

// FromFloor reports whether an election takes its nominations at a meeting, instead of from an earlier poll.
func (s *State) FromFloor(people *member.State, t Terms) bool {
	return people.Has(member.MeetingVotes) && !isZero(t.Meeting) && !s.Calls.Has(t.Follows)
}

// checkElection checks that a poll which fills a role has its mandate and leaves no nominee out.
func (s *State) checkElection(people *member.State, by member.Member, t Terms) error {
	fill, fills := FillOf(t.Effects)
	if !fills {
		return nil
	}
	if t.Type == tally.TypeDraw || s.FromFloor(people, t) {
		return s.checkMandate(people, by, t, fill.Role)
	}
	nominees, err := s.Nominees(people, t.Follows, fill.Role)
	if err != nil {
		return err
	}
	stands := func(c Choice, nominee record.ID) bool { return c.Person == nominee && c.Text == "" && c.From == 0 }
	if !slices.EqualFunc(t.Choices, nominees, stands) {
		return reason.New("election/other-candidates")
	}
	return s.checkMandate(people, by, t, fill.Role)
}

// checkMandate checks that t has a mandate that fits it, if it names one or its role needs one.
func (s *State) checkMandate(people *member.State, by member.Member, t Terms, role string) error {
	if isZero(t.Mandate) && !slices.Contains(member.OfficesIn(people.Rules), role) {
		return nil
	}
	if isZero(t.Mandate) && t.NoticeIsMandate(people) {
		return nil
	}
	m, ok := s.Mandates.Get(MandateKey{Role: role, Decision: t.Mandate})
	switch {
	case !ok || !s.Unused(m):
		return reason.New("election/no-mandate", role)
	case m.Convener != by.ID:
		return reason.New("election/convener", m.Convener)
	case m.TypeFor(people, t) != t.Type || int(m.Seats) != cmp.Or(t.Seats, 1):
		return reason.New("election/other-mandate")
	case t.choosesWhoStays(people):
		return reason.New("election/part-with-mandate")
	}
	return nil
}

// noteElection lists a new call for nominations, or marks the nominations and the mandate of a new
// election as used.
func (s *State) noteElection(id record.ID, t Terms) {
	if t.Role != "" {
		s.Calls.Put(id, true)
	}
	fill, fills := FillOf(t.Effects)
	if !fills {
		return
	}
	if t.Type != tally.TypeDraw && s.Calls.Has(t.Follows) {
		nominations := s.PollOf(t.Follows)
		nominations.Next = id
		s.updatePoll(nominations)
	}
	key := MandateKey{Role: fill.Role, Decision: t.Mandate}
	if m, ok := s.Mandates.Get(key); ok {
		s.repeatShelved(id, m.Election)
		m.Election = id
		s.Mandates.Put(key, m)
	}
}

// TypeFor returns the type that m allows for the election t. Ranked ballots cannot be encrypted, so a secret election
// goes by approval instead.
func (m Mandate) TypeFor(people *member.State, t Terms) tally.Type {
	if m.Type == tally.TypeElect && (t.MustBeSecret(people) || (t.Secret && people.Has(member.DeclaredResults))) {
		return tally.TypeApprove
	}
	return m.Type
}
