package activity

import (
	"cmp"
	"fmt"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// BoardSetup returns the effects that create a board with all powers and low limits, and give it to the people.
func BoardSetup(people *member.State, seated ...record.ID) []proposal.Effect {
	const role = "council"
	effects := []effect{proposal.NewEffect(proposal.EffectBoard, charter("Council", role, len(seated), people))}
	for _, id := range seated {
		effects = append(effects, effect{Kind: proposal.EffectOffice, Member: id, Name: role, On: true})
	}
	return effects
}

func charter(name, role string, seats int, people *member.State) member.Charter {
	return member.Charter{
		Name: name, Seats: []member.SeatGroup{{Role: role, Count: uint32(seats)}}, Months: 12,
		Powers: proposal.Powers(), Unit: people.Units[0].Code, Ceiling: 400, Total: 600,
	}
}

func (a *Actor) boardName() string { return oneOf(a, "Kitchen", "Kitchen", "Garden") }

func namesBoard(a *Actor) any { return effect{Name: a.boardName()} }

var boardEffectWriters = map[string]writer{
	proposal.EffectBoard: func(a *Actor) any {
		c := charter(a.boardName(), "cook", max(1, len(a.People.Appointed("cook"))), a.People)
		if a.chance(4) {
			c.Seats[0].Class = a.className()
		}
		return c
	},
	proposal.EffectBoardLimit: func(a *Actor) any {
		return member.Charter{
			Name: a.boardName(), Powers: proposal.Powers()[a.IntN(3):], Unit: a.unit(), Ceiling: a.amount(), Total: 500,
		}
	},
	proposal.EffectBoardRenew: namesBoard, proposal.EffectBoardRecall: namesBoard, proposal.EffectBoardEnd: namesBoard,
	proposal.EffectByBoard: func(a *Actor) any { return proposal.Delegation{Board: a.boardName()} },
	proposal.EffectInterim: func(a *Actor) any {
		for id := range a.Proposals.Undecided.All() {
			p, _ := a.Proposals.Proposals.Get(id)
			if accused, _ := p.Accused(); p.Expels(accused) && a.chance(2) {
				return effect{Member: accused, Proposal: id}
			}
		}
		return effect{Member: a.randomPerson()}
	},
}

// BoardMotion returns the body of a [proposal.KindPoll] record for a dishonest board, or nil. It ignores the board's
// limits, and often reaches beyond its powers or conceals that it pays the actor.
func (a *Actor) BoardMotion() []byte {
	b, _ := pick(a, values(a.People.Boards.All()))
	t := proposal.Terms{Type: tally.TypeSimple, OpenBody: proposal.OpenBody{Title: "Resolved", ClosesAt: a.Now + day}}
	for range 1 + a.IntN(2) {
		e, _ := a.EffectOf(oneOf(a, proposal.EffectBudget, oneOf(a, proposal.Powers()...)))
		t.Effects = append(t.Effects, e)
	}
	d := proposal.Delegation{Board: b.Name, Concerns: a.Concerned(t.Effects)}
	switch a.IntN(8) {
	case 0:
		t.Effects[0] = effect{Kind: proposal.EffectBoardRenew, Name: b.Name}
	case 1:
		t.Effects[0] = a.Effect()
	case 2:
		t.Effects[0] = effect{Kind: proposal.EffectBudget, Member: a.Me.ID, Unit: b.Unit, Amount: 1}
	}
	t.Effects = append(t.Effects, proposal.NewEffect(proposal.EffectByBoard, d))
	body, _ := a.openBody(proposal.KindPoll, t).([]byte)
	return body
}

// boardBounds is the most that the members have ever allowed one board, and what it has granted.
type boardBounds struct {
	ceiling, total, totals, granted int64 // totals counts how often the total was given
	majority                        int   // the smallest that it has had
}

// votesInFavour counts the directors who agreed to a motion, or voted for any candidate.
func votesInFavour(s *coop.Acts, p proposal.Proposal) (n int) {
	poll := s.Proposals.PollOf(p.ID)
	if poll.Simple() {
		return p.Count.Yes
	}
	papers := slices.Clone(poll.Procedure.Papers)
	for _, voter := range p.Voters {
		v, ok := s.Proposals.Voted(p.ID, voter)
		if !ok {
			v, ok = s.Proposals.RecordedVote(poll, voter)
		}
		if ok && !poll.Procedure.InRoom {
			papers = append(papers, proposal.Paper{Marks: s.Proposals.MarkingOf(v).Marks, Copies: 1})
		}
	}
	for _, paper := range papers {
		if len(paper.Marks) > 0 && (!poll.Type.Motion() || poll.Type.Stance(paper.Marks) == tally.InFavour) {
			n += paper.Copies
		}
	}
	return n
}

// CheckBoards checks the decisions of boards against those of the members. It does not use the rules' own accounts.
func CheckBoards(s *coop.Acts) error {
	bounds := boundsOfBoards(s)
	for _, p := range s.Proposals.Proposals.All() {
		d, delegated := proposal.DelegationOf(p.Effects)
		if !delegated || p.Status != proposal.StatusPassed {
			continue
		}
		sum, err := grantedBy(p)
		b, votes := bounds[member.NameID(d.Board)], votesInFavour(s, p)
		if b.granted += sum; sum > b.ceiling || b.granted > b.total*b.totals || votes < b.majority {
			err = fmt.Errorf("it grants %d with %d votes, and the bounds are %+v", sum, votes, b)
		}
		bounds[member.NameID(d.Board)] = b
		if err != nil {
			return fmt.Errorf("the decision %s of %s: %w", p.ID.Short(), d.Board, err)
		}
	}
	return nil
}

func boundsOfBoards(s *coop.Acts) map[record.ID]boardBounds {
	all := map[record.ID]boardBounds{}
	for _, p := range s.Proposals.Proposals.All() {
		for _, e := range appliedEffects(p) {
			if e.Kind != proposal.EffectBoard && e.Kind != proposal.EffectBoardRenew {
				continue
			}
			c := proposal.BodyOf[member.Charter](e)
			id := member.NameID(cmp.Or(e.Name, c.Name))
			b := all[id]
			b.ceiling = max(b.ceiling, c.Ceiling)
			b.total = max(b.total, c.Total)
			b.totals++
			if e.Kind == proposal.EffectBoard {
				b.majority = min(cmp.Or(b.majority, c.Size()), c.Size()/2+1)
			}
			all[id] = b
		}
	}
	return all
}

func appliedEffects(p proposal.Proposal) (all []effect) {
	for i, why := range p.Failed {
		if why.Zero() {
			all = append(all, p.Effects[i])
		}
	}
	return all
}

// grantedBy adds up the amounts that a board's decision states. It fails if the board had no right to an effect.
func grantedBy(p proposal.Proposal) (sum int64, err error) {
	for _, e := range appliedEffects(p) {
		var payee record.ID
		switch e.Kind {
		case proposal.EffectBudget:
			sum, payee = sum+e.Amount, e.Member
		case proposal.EffectAdjust:
			b := proposal.BodyOf[period.AdjustBody](e)
			sum, payee = sum+b.Amount, b.To
		case proposal.EffectFund:
			sum += proposal.BodyOf[fund.FundBody](e).Amount
		case proposal.EffectRound:
			sum += proposal.BodyOf[fund.RoundBody](e).Amount
		case proposal.EffectSettle:
			sum += proposal.BodyOf[proposal.SettleBody](e).Amount
		case proposal.EffectCreditLimit:
			payee = e.Member
		case proposal.EffectEstate:
			payee = proposal.BodyOf[period.EstateBody](e).PayTo
		case proposal.EffectByBoard, proposal.EffectBudgetEnd, proposal.EffectTask:
		default:
			return sum, fmt.Errorf("it has the effect %s", e.Kind)
		}
		if slices.Contains(p.Voters, payee) {
			return sum, fmt.Errorf("%s had a vote on their own %s", payee.Short(), e.Kind)
		}
	}
	return sum, nil
}
