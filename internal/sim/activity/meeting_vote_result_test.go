package activity_test

import (
	"fmt"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/sim/activity"
)

const (
	faultOtherResult = "a declared result changes without a correction or a challenge"
	faultNotDeclared = "an item has another result than its scrutineers signed"
	faultNoChallenge = "scrutineers escape a challenge"
)

// declaredResult returns the wording and the outcome that stand for an item, if they were declared after full notice.
func declaredResult(s *coop.Acts, id record.ID) string {
	p, _ := s.Proposals.Proposals.Get(id)
	poll := s.Proposals.PollOf(id)
	if room := poll.Declared.Room; !room.Declared || room.Early || !poll.Procedure.InRoom || poll.End == proposal.EndReferred {
		return ""
	}
	c := s.Proposals.Recount(s.People, p).First
	carried := c.Carried
	if p.Status != proposal.StatusOpen && len(c.Tied) == 0 && poll.End != proposal.EndRepeated {
		carried = p.Status == proposal.StatusPassed
	}
	return fmt.Sprint(p.Title, p.Version, carried, winners(c), c.Cast, p.Count)
}

// checkDeclared holds what must be impossible for any person or pair once scrutineers declare results.
func (j *judge) checkDeclared(c change) {
	for id := range c.before.Proposals.Undecided.All() {
		was, _ := c.before.Proposals.Items.Get(id)
		is, _ := c.after.Proposals.Items.Get(id)
		if !was.Count.Agreed() {
			continue
		}
		challenged := len(is.Demands) > len(was.Demands) && len(is.Demands) >= is.DemandsNeeded
		corrected := c.act.Kind == proposal.KindCount && is.Counts > was.Counts
		if before := declaredResult(&c.before.Acts, id); before != "" && !challenged && !corrected {
			if after := declaredResult(&c.after.Acts, id); after != before {
				j.report(faultOtherResult, "a %s turns %s into %s", c.act.Kind, before, after)
			}
		}
		if len(is.Demands) < len(was.Demands) || is.DemandsNeeded != was.DemandsNeeded {
			j.report(faultNoChallenge, "a %s discards demands", c.act.Kind)
		}
	}
	if c.act.Kind == proposal.KindCount {
		j.checkDeclaration(c, fields[proposal.CountBody](c.act))
	}
}

// checkDeclaration compares a result that has just got its last signature with the state after it.
func (j *judge) checkDeclaration(c change, b proposal.CountBody) {
	s := c.after.Proposals
	p, _ := s.Proposals.Get(b.Poll)
	item, _ := s.Items.Get(b.Poll)
	poll, signers := s.PollOf(b.Poll), item.Count.Signers
	if !poll.Declared.Applies || item.Count.Record != c.act.ID {
		return
	}
	if j.tied(signers[0], signers[1]) {
		j.report(faultTiedScrutineer, "one household signs twice")
	}
	var elected []string
	for option, person := range b.Result.Options {
		if b.Result.Stands(option) && (j.tied(signers[0], person) || j.tied(signers[1], person)) {
			j.report(faultTiedScrutineer, "a result for %s", person.Short())
		}
		if slices.Contains(b.Result.Winners, uint16(option)) && b.Result.Tied == nil {
			elected = append(elected, person.Short())
		}
	}
	due, _ := s.ClosingTime(c.after.People, p, func(record.ID) (int64, bool) { return 0, true })
	if p.Status != proposal.StatusOpen || len(p.Closers) > 0 || due < (7*24*time.Hour).Milliseconds() {
		j.report(faultNoChallenge, "a result has less than a week")
	}
	count := s.Recount(c.after.People, p).First
	switch slices.Sort(elected); {
	case !poll.Procedure.InRoom || b.Result.Early:
	case poll.Type.Motion() && (count.Carried != b.Result.Carried || p.Title != b.Result.Wording.Title),
		poll.Conduct.Opposable && !slices.Equal(winners(count), elected):
		j.report(faultNotDeclared, "%v instead of %v", winners(count), elected)
	}
}

// crossedResult has some members withdraw, postpone or change an item while others declare its result.
var crossedResult = episode{
	before: []move{byKind(meeting.KindCall), neutralRace, listEveryone, listEveryone},
	apart: []move{countWithNone, countWithNone, stand, nominateFirst(true), voteForMost,
		inRace(proposal.KindDrop, func(_ *activity.Actor, p proposal.Proposal, _ proposal.Poll) any {
			return proposal.ItemBody{Poll: p.ID}
		})},
	after: []move{demandVote, byKind(proposal.KindCount), byKind(proposal.KindCount), voteForMost},
}

// declaring completes the figures of a count with their result, if the item's rule asks for one.
func declaring(a *activity.Actor, p proposal.Proposal, b proposal.CountBody) proposal.CountBody {
	if a.Proposals.PollOf(p.ID).Declared.Applies {
		b, _, _ = a.Proposals.Declare(a.People, p, b, proposal.Declaring{Early: p.ID[1]%3 == 0}) // or the rules refuse it
	}
	return b
}

var declaredResults = settledFact{
	name: "the declared result", since: member.DeclaredResults,
	list: func(a *coop.Acts, fact func(key, value any)) {
		for id := range a.Proposals.Items.All() {
			if result := declaredResult(a, id); result != "" {
				fact(id, result)
			}
		}
	},
	corrects: func(before, after *coop.Acts, act *record.Record, key any) bool {
		was, _ := before.Proposals.Items.Get(key.(record.ID))
		is, _ := after.Proposals.Items.Get(key.(record.ID))
		switch act.Kind {
		case proposal.KindCount:
			return fields[proposal.CountBody](act).Poll == key && is.Counts > was.Counts
		case proposal.KindDemand:
			return fields[proposal.ItemBody](act).Poll == key && len(is.Demands) >= is.DemandsNeeded
		}
		return false
	},
}
