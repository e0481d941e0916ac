package activity_test

import (
	"fmt"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/sim/activity"
)

const (
	faultOtherWinner = "an act that is no vote changes who wins"
	faultNotSeated   = "the winner of an election does not get the role"
)

// votes are the kinds of act that may change the result of a concluded election.
var votes = []string{
	proposal.KindBallot, proposal.KindProxyBallot, proposal.KindProxy, proposal.KindConclude, proposal.KindCount,
	proposal.KindDemand, proposal.KindWitness,
}

// winners returns people, because concurrent nominations change the numbers of options.
func winners(c proposal.Counting) (all []string) {
	if !c.Carried {
		return nil
	}
	for _, option := range c.Winners {
		all = append(all, c.Contest.Options[option].Person.Short())
	}
	return slices.Sorted(slices.Values(all))
}

// checkResults demands that only votes change who wins an election that its meeting has concluded.
func (j *judge) checkResults(c change) {
	j.checkDeclared(c)
	if slices.Contains(votes, c.act.Kind) {
		return
	}
	for id := range c.after.Proposals.Undecided.All() {
		if item, _ := c.before.Proposals.Items.Get(id); !item.Concluded() || len(item.Sponsors) == 0 {
			continue
		}
		forecast := func(s *coop.State) []string {
			p, _ := s.Proposals.Proposals.Get(id)
			r, _ := s.Proposals.Forecast(s.People, p)
			return winners(r.First)
		}
		if was, is := forecast(c.before), forecast(c.after); !slices.Equal(was, is) {
			j.report(faultOtherWinner, "a %s makes %v win instead of %v", c.act.Kind, is, was)
		}
	}
}

// A countResult is whom a scrutineer's signature elects. Its slate identifies the candidates whom the officers
// nominated, and those who withdrew: either may change a result.
type countResult struct {
	slate   string
	winners []string
}

func (c change) countResult() (r countResult) {
	if c.act.Kind != proposal.KindCount {
		return r
	}
	id := fields[proposal.CountBody](c.act).Poll
	p, _ := c.after.Proposals.Proposals.Get(id)
	item, _ := c.after.Proposals.Items.Get(id)
	counting, err := c.after.Proposals.TryCount(c.after.People, p, c.resolvedCount())
	if err != nil || len(item.Sponsors) == 0 || c.after.Proposals.PollOf(id).Declared.Applies {
		return r
	}
	poll := c.after.Proposals.PollOf(id)
	r = countResult{winners: winners(counting)}
	for option, sponsor := range item.Sponsors {
		person, withdrawn := poll.Choices[option].Person, slices.Contains(poll.Procedure.StoodDown, option)
		if person != sponsor || withdrawn {
			r.slate += fmt.Sprint(person.Short(), withdrawn)
		}
	}
	return r
}

// compareCount demands that a count elects whom it elected on its own ancestors, whoever has nominated themselves.
func (j *judge) compareCount(c change) {
	was, is := j.counts[c.act.ID], c.countResult()
	if was.slate == is.slate && !slices.Equal(was.winners, is.winners) {
		j.report(faultOtherWinner, "a count elects %v instead of %v", is.winners, was.winners)
	}
}

// checkSeated demands that whoever has won a round of a [race] holds its role, whatever became of the run-off.
func (j *judge) checkSeated(s *coop.State) {
	for id, p := range s.Proposals.Proposals.All() {
		poll := s.Proposals.PollOf(id)
		if p.Status != proposal.StatusPassed || !strings.HasPrefix(p.Title, racePrefix) {
			continue
		}
		for _, option := range poll.Winners {
			m, _ := s.People.Members.Get(poll.Choices[option].Person)
			if m.Full() && !slices.Contains(poll.Declared.Declined, option) && !m.Holds(p.Title) {
				j.report(faultNotSeated, "%s won %s", m.Name, p.Title)
			}
		}
	}
}

const racePrefix = "post-"

// race opens an election to a new role, which is also its title. Its candidates have no device, so that everyone who
// has one can count it or stand later.
func race(seats, candidates int, types ...tally.Type) move {
	return func(a *activity.Actor) (string, any) {
		t, fill := raceTerms(a, seats, candidates, types[a.IntN(len(types))])
		return opening(a, t, fill)
	}
}

func raceTerms(a *activity.Actor, seats, candidates int, method tally.Type) (t proposal.Terms, fill proposal.Effect) {
	t = proposal.Terms{Type: method, Meeting: openMeeting(a), Seats: seats}
	t.Title = fmt.Sprint(racePrefix, a.Proposals.Proposals.Len())
	for _, id := range a.People.VotersWithoutDevice()[:candidates] {
		t.Choices = append(t.Choices, proposal.Choice{Person: id})
	}
	return t, proposal.NewEffect(proposal.EffectFill, proposal.Fill{Role: t.Title})
}

// inRace returns a move that acts on the newest open poll, if that is a [race].
func inRace(kind string, body func(*activity.Actor, proposal.Proposal, proposal.Poll) any) move {
	return func(a *activity.Actor) (string, any) {
		if p := newestPoll(a); strings.HasPrefix(p.Title, racePrefix) {
			return kind, body(a, p, a.Proposals.PollOf(p.ID))
		}
		return "", nil
	}
}

var (
	stand = inRace(proposal.KindNominate, func(a *activity.Actor, p proposal.Proposal, _ proposal.Poll) any {
		return proposal.NominateBody{Poll: p.ID, Person: a.Me.ID}
	})

	// voteForMost casts the actor's first ballot. The second and third candidates often tie.
	voteForMost = inRace(proposal.KindBallot, func(a *activity.Actor, p proposal.Proposal, poll proposal.Poll) any {
		if _, voted := a.Proposals.Voted(p.ID, a.Me.ID); voted {
			return nil
		}
		b := proposal.BallotBody{Poll: p.ID, Revision: poll.Revision}
		for option := range poll.Choices {
			if option == 0 || option != slices.Index(p.Voters, a.Me.ID) || a.IntN(6) == 0 {
				b.Marks = append(b.Marks, uint16(option))
			}
		}
		return b
	})

	// countUnevenly signs a count in which the first candidate has most of the votes, and the second has one.
	countUnevenly = inRace(proposal.KindCount, func(a *activity.Actor, p proposal.Proposal, poll proposal.Poll) any {
		assembly, _ := a.Proposals.Assemblies.Get(poll.Meeting)
		b := proposal.CountBody{Poll: p.ID, Revision: poll.Revision, Roll: assembly.Roll.Record}
		if poll.Type == tally.TypeElect {
			b.Ranked = []proposal.RankedPaper{{Marks: []uint16{0}, Copies: 3}, {Marks: []uint16{1}, Copies: 1}}
			return declaring(a, p, b)
		}
		b.Totals, b.Voters = make([]uint32, len(poll.Choices)), 4
		b.Totals[0], b.Totals[1] = 4, 1
		return declaring(a, p, b)
	})

	// authorizeRole lets the holders of the role at stake act for a member without a device.
	authorizeRole = inRace(member.KindAuthorize, func(a *activity.Actor, p proposal.Proposal, _ proposal.Poll) any {
		owner := anyOf(a, a.People.VotersWithoutDevice())
		return member.AuthorizeBody{Owner: owner, Terms: member.HelperTerms{Role: p.Title, May: member.ScopeShifts}}
	})
)
