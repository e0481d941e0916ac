package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// EffectByBoard has a board decide its proposal in place of the members. Its body is a [Delegation]. It changes
// nothing itself, but selects the voters and limits the other effects.
const EffectByBoard = "by-board"

// Delegation is the body of an [EffectByBoard].
type Delegation struct {
	Board string `field:"1"` // its name
	// The people whom the other effects concern, sorted; see [Concerned]. Neither they nor their helpers vote.
	Concerns []record.ID `field:"2"`
}

// DelegationOf returns the first [EffectByBoard] among the effects, and whether there is one.
func DelegationOf(effects []Effect) (Delegation, bool) {
	i := slices.IndexFunc(effects, isDelegation)
	if i < 0 {
		return Delegation{}, false
	}
	return BodyOf[Delegation](effects[i]), true
}

func isDelegation(e Effect) bool { return e.Kind == EffectByBoard }

var byBoardEffect = withBody(effectSpec{
	rule:  Governance,
	apply: func(Subjects, Proposal, Effect) error { return nil },
	describe: func(_ *ledger.State, e Effect) *reason.Reason {
		return reason.New("does/by-board", BodyOf[Delegation](e).Board)
	},
}, func(d Delegation) error {
	if len(d.Concerns) > MaxMembers || !slices.Equal(d.Concerns, record.SortIDs(slices.Clone(d.Concerns))) {
		return reason.New("effect/people-unsorted")
	}
	return member.CheckGroupName(d.Board)
})

// Recuses reports whether a member of the board has no vote because of whom the proposal concerns.
func (d Delegation) Recuses(people *member.State, id record.ID) bool {
	return slices.ContainsFunc(d.Concerns, func(c record.ID) bool { return people.Interested(id, c) })
}

// Entitled returns those of the voters who decide on the effects: a board's members if it is the board's decision,
// a class if they fill its seats, and otherwise all. It does not modify voters.
func Entitled(people *member.State, effects []Effect, voters []record.ID) []record.ID {
	if d, ok := DelegationOf(effects); ok {
		b, _ := people.Board(d.Board)
		return slices.DeleteFunc(slices.Clone(voters), func(id record.ID) bool {
			m, _ := people.Members.Get(id)
			return !m.SitsOn(b) || d.Recuses(people, id)
		})
	}
	if class, ok := ElectingClass(people, effects); ok {
		return slices.DeleteFunc(slices.Clone(voters), func(id record.ID) bool {
			return people.ClassOf(id).Name != class.Name
		})
	}
	return voters
}

func (boardForum) prepare(c *sitting, t Terms) error {
	if needsHearing(c.people, t.Effects) {
		c.poll.Procedure.FullTerm = true
	}
	if !slices.ContainsFunc(AllEffects(t.Effects, t.Choices), isDelegation) {
		return cmp.Or(checkBoardElection(c.people, t), c.checkNoneStays(c.people, t.Effects, t.Meeting, t.Choices...))
	}
	others := slices.DeleteFunc(slices.Clone(t.Effects), isDelegation)
	atMeeting, err := c.poll.BoardItem(c.p), error(nil)
	if (t.Type != tally.TypeSimple && !atMeeting) || len(others) != len(t.Effects)-1 {
		return reason.New("board/yes-or-no")
	} else if atMeeting {
		if others, err = c.checkBoardItem(c.people, t, others); err != nil {
			return err
		}
	}
	d, _ := DelegationOf(t.Effects)
	b, err := c.people.Board(d.Board)
	for _, e := range others {
		err = cmp.Or(err, checkPower(b, e))
		if err == nil && e.isOpenBudget(c.people) && !c.people.Has(member.SettledBoards) { // see [State.CheckPayee]
			err = reason.New("board/open-budget")
		}
	}
	voters := len(Electorate(c.people, t.Effects))
	if atMeeting && !c.needsSignatures() {
		voters = len(c.p.Voters)
	} else if voters > 0 && c.poll.takesBoardWitnesses(c.p) {
		voters = min(len(c.p.Voters), voters+scrutineersBeside(c.people, b, d))
	}
	switch {
	case err != nil:
		return err
	case t.Rule != Governance:
		return reason.New("effect/other-rule", string(Governance), string(t.Rule))
	case voters < b.Majority() && c.people.Has(member.FairMeetings) &&
		len(Entitled(c.people, t.Effects, c.people.RoomVoters())) >= b.Majority():
		return reason.New("board/too-few-devices", b.Name, b.Majority(), voters)
	case voters < b.Majority():
		return reason.New("board/too-few", b.Name, b.Majority(), voters)
	}
	c.poll.Procedure.Bar = tally.Bar{Least: b.Majority()}
	if c.poll.Declared.Applies && !c.p.usesPower() && c.people.Bylaws.Text(member.BoardDecides) == member.ByVotesCast {
		c.poll.Procedure.Bar = tally.Bar{Num: 1, Den: 2, Least: 1, Abstentions: t.Type == tally.TypeApprove}
		c.poll.Declared.Directors = b.Majority()
	}
	c.poll.Clauses.ProxyMax, c.poll.Clauses.Early = 0, tally.WhenDecided
	if atMeeting { // a lot would need the tellers
		c.poll.Clauses.Early, c.poll.Clauses.Tie = tally.AtClose, tally.TieNone
	}
	return nil
}

func checkPower(b member.Board, e Effect) error {
	if !slices.Contains(b.Powers, e.Kind) {
		return reason.New("board/no-power", b.Name, e.Kind)
	}
	return nil
}

// CheckPayee fails if a board's budget without a payee would pay a director who decided it, or a witness.
func (s *State) CheckPayee(people *member.State, l *ledger.State, line ledger.BudgetKey, payee record.ID) error {
	p, _ := s.Proposals.Get(line.Proposal)
	b, _ := l.Budgets.Get(line)
	d, byBoard := DelegationOf(p.Effects)
	gains := func(director record.ID) bool { return people.Interested(director, payee) }
	deciders := slices.Concat(p.Voters, s.PollOf(p.ID).Conduct.Disputed.Witnesses)
	if byBoard && b.Line.Payee == people.Coop && slices.ContainsFunc(deciders, gains) {
		return reason.New("board/own-budget", d.Board, payee)
	}
	return nil
}

// act applies an effect of the board's decision p, if the charter allows it as it is now.
func (d Delegation) act(on Subjects, p Proposal, e Effect) error {
	b, err := on.People.Board(d.Board)
	if err != nil || isDelegation(e) {
		return err
	}
	c := sitting{on.Proposals, on.People, p, on.Proposals.PollOf(p.ID)}
	if e.Kind == EffectFill && on.People.Has(member.FairMeetings) { // only an item can have been opened with it
		return fillPost(on, p, e)
	}
	if err := checkPower(b, e); err != nil {
		return err
	}
	signed := p.There.Count.Yes
	if c.poll.BoardItem(p) {
		signed = c.ownVotesInFavour()
	}
	if p.Status == StatusPassed && signed < b.Majority() && c.needsSignatures() { // it has gained seats meanwhile
		return reason.New("board/too-few", b.Name, b.Majority(), signed)
	}
	for _, id := range Concerned(on, e) {
		if !contains(d.Concerns, id) {
			return reason.New("board/undeclared", id)
		}
	}
	at := powers[e.Kind].stake(on, e)
	if err := on.People.CheckGrant(b, p.ID, reason.Amount{N: at.amount, Unit: at.unit}); err != nil {
		return err
	}
	if err := effectSpecs[e.Kind].apply(on, p, e); err != nil {
		return err
	}
	on.People.Grant(b, p.ID, at.amount)
	var supporters []record.ID
	if c.poll.BoardItem(p) {
		supporters = on.Proposals.Supporters(on.People, p)
	}
	for _, director := range slices.Concat(p.Voters, c.boardWitnesses(c.ownSupporters(on.People, p, c.poll))) {
		v, _ := on.Proposals.Voted(p.ID, director)
		if v.Option == Yes || contains(supporters, director) {
			for _, id := range d.Concerns {
				on.People.NoteApproval(id, director)
			}
		}
	}
	return nil
}
