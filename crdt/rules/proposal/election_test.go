package proposal_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// nominate holds nominations in which the given members stand, and returns the terms of their election.
func (w *world) nominate(role string, seats int, nominees ...int) proposal.Terms {
	w.t.Helper()
	call, election := pollTerms(tally.TypeOptIn), pollTerms(tally.TypeElect)
	call.Role = role
	election.Follows, election.Seats, election.Effects = w.poll(call), seats, fillRole(role)
	for _, i := range nominees {
		w.mark(i, election.Follows, tally.MarkIn)
		election.Choices = append(election.Choices, proposal.Choice{Person: who(i)})
	}
	w.closeRound(election.Follows)
	return election
}

func (w *world) refusesPoll(by int, t proposal.Terms, want string) {
	w.t.Helper()
	_, err := w.tryPoll(by, t)
	wants(w.t, err, want)
}

func TestElectionReplacesTheHolders(t *testing.T) {
	w := newPollWorld(t, 7, 1, "elect-quorum=10")
	w.must(w.people.SetOffice(who(0), "board", true))
	w.must(w.people.SetOffice(who(1), "board", true))
	terms := w.nominate("board", 2, 1, 2, 3, 4)

	few := w.poll(terms)
	w.refusesPoll(1, terms, "election/held")
	w.ballots(few, "0 0 1")
	w.closeRound(few)
	w.is(few, hasFailed) // half must take part, whatever the bylaws say

	id := w.poll(terms)
	w.ballots(id, "0 0 0 32 - 32 32")
	w.leave(4) // the ballots for option 3 go to their next preference
	w.closeRound(id)
	w.holders("board", 1, 3)
	if term, _ := w.s.Terms.Get("board"); term.Election != id || term.Until != closesAt+1 {
		t.Errorf("term: %+v", term)
	}
}

func TestElectionLeavesNoNomineeOut(t *testing.T) {
	w := newPollWorld(t, 5, 1)
	terms := w.nominate("board", 1, 1, 2, 3)
	without, labelled, otherRole, unrelated := terms, terms, terms, terms
	without.Choices = terms.Choices[:2]
	labelled.Choices = []proposal.Choice{terms.Choices[0], terms.Choices[1], {Person: who(3), Text: "(unreliable)"}}
	otherRole.Effects, unrelated.Follows = fillRole("cook"), record.ID{}
	w.refusesPoll(0, without, "election/other-candidates")
	w.refusesPoll(0, labelled, "election/other-candidates")
	w.refusesPoll(0, otherRole, "election/no-nominations")
	w.refusesPoll(0, unrelated, "election/no-nominations")

	call := pollTerms(tally.TypeOptIn)
	call.Role = "board"
	terms.Follows = w.poll(call)
	w.refusesPoll(0, terms, "election/nominations-open")

	sole := w.poll(w.nominate("cook", 2, 4))
	w.ballots(sole, "0 0 0")
	w.closeRound(sole)
	w.holders("cook", 4)
}

func TestBuiltInRoleNeedsAMandate(t *testing.T) {
	w := newPollWorld(t, 5, 1)
	terms := w.nominate(member.Treasurer, 1, 2, 3)
	w.refusesPoll(1, terms, "election/no-mandate")

	decision := proposal.Terms{Type: tally.TypeSimple, OpenBody: body(proposal.Governance, proposal.NewEffect(
		proposal.EffectMandate, proposal.MandateBody{Role: member.Treasurer, Seats: 1, Type: tally.TypeElect, Convener: who(1)}))}
	terms.Mandate = w.poll(decision)
	w.refusesPoll(1, terms, "election/no-mandate")
	w.ballots(terms.Mandate, "1 1 1")
	w.refusesPoll(0, terms, "election/convener")
	more, other := terms, terms
	more.Seats, other.Type = 2, tally.TypeApprove
	w.refusesPoll(1, more, "election/other-mandate")
	w.refusesPoll(1, other, "election/other-mandate")

	withdrawn, err := w.tryPoll(1, terms)
	w.must(err)
	w.must(w.withdraw(1, withdrawn))
	id, err := w.tryPoll(1, terms)
	w.must(err)
	w.ballots(id, "1 1 0")
	w.closeRound(id)
	w.holders(member.Treasurer, 3)

	again := w.nominate(member.Treasurer, 1, 1)
	again.Mandate = terms.Mandate
	w.refusesPoll(1, again, "election/no-mandate")
}

func TestRunOffCompletesAnElection(t *testing.T) {
	w := newPollWorld(t, 4, 1, "approve-tie=again")
	terms := w.nominate("board", 2, 1, 2, 3)
	terms.Type = tally.TypeApprove
	id := w.poll(terms)
	w.ballots(id, "01 02")
	w.closeRound(id)
	w.holders("board")
	w.refusesPoll(0, terms, "election/held")
	w.ballots(proposal.RunOffID(id), "1 1 0")
	w.closeRound(proposal.RunOffID(id))
	w.holders("board", 1, 3)
}

func TestDrawAmongEveryoneNeedsRealBallotsToFillARole(t *testing.T) {
	w, terms := newPollWorld(t, 4, 1), pollTerms(tally.TypeDraw)
	terms.Top, terms.Seats, terms.Effects = 1, 3, fillRole("jury")
	alone, id := w.poll(terms), w.poll(terms)
	w.ballots(alone, "1")
	w.closeRound(alone)
	w.is(alone, hasFailed)
	w.ballots(id, "1 0")
	w.closeRound(id)
	w.holders("jury", 0, 2, 3)
}
