package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// KindWitness is the record by which a member who was in the room confirms a suspended count, or a scrutineer the
// recorded votes of a board. Its body is a [WitnessBody].
const KindWitness = "room/witness"

// witnessesNeeded is how many members must confirm a suspended count.
const witnessesNeeded = 2

// WitnessBody is the body of a [KindWitness] record.
type WitnessBody struct {
	Poll  record.ID `field:"1"`
	Count record.ID `field:"2"` // the second scrutineer's signature
}

// Suspended reports whether demands have suspended an item's count, and no witnesses have restored it.
func (s *State) Suspended(poll Poll) bool {
	item, _ := s.Items.Get(poll.ID)
	return poll.Conduct.Applies && !isZero(item.Demanded) && !poll.Procedure.InRoom
}

// DemandsToRefer returns how many demands send the item p to the next meeting: a third of its voters with a device, and
// at least three. The second time it takes most of all its members, so that a minority can delay but not block.
func (s *State) DemandsToRefer(p Proposal) int {
	item, _ := s.Items.Get(p.ID)
	if s.PollOf(p.ID).Conduct.Repeated {
		return max(3, cmp.Or(s.PollOf(p.ID).Declared.Room.Members, item.Present.Members)/2+1)
	}
	return max(3, (len(p.Voters)+2)/3)
}

// dispute applies a demand that has been added to the item.
func (a *roomAct) dispute() {
	if isZero(a.item.Demanded) && len(a.item.Demands) >= a.item.DemandsNeeded {
		room := a.recount(a.people, a.p, a.poll).First
		a.poll.Conduct.Disputed = DisputedCount{Papers: a.poll.Procedure.Papers, Carried: decisive(room.Outcome)}
		if a.poll.Conduct.Disputed.Carried {
			a.poll.Conduct.Disputed.Winners = slices.Sorted(slices.Values(room.Winners))
			a.poll.Conduct.Disputed.Tied = slices.Sorted(slices.Values(room.Tied))
		}
		if a.poll.Clauses.Tie != tally.TieAgain { // a lot must not confirm the room by chance
			a.poll.Clauses.Tie = tally.TieNone
		}
		a.updatePoll(a.poll)
		a.voteInApp()
	}
	a.Items.Put(a.p.ID, a.item)
	if len(a.item.Demands) >= a.DemandsToRefer(a.p) {
		a.leaveUndecided(a.people, a.p.ID, a.r.ID, EndReferred)
	}
}

// confirmsRoom reports whether a vote in the app ends as the suspended count did.
func (c sitting) confirmsRoom(passed bool) bool {
	room := c.poll.Conduct.Disputed
	if !passed {
		return (!room.Carried && c.poll.End == "") || c.poll.End == EndRunOff // see [State.tieStands]
	}
	return room.Carried && slices.Equal(room.Winners, slices.Sorted(slices.Values(c.poll.Winners)))
}

// tieStands reports whether the tie in o may open a run-off. While a count is suspended, it must be that count's tie.
func (s *State) tieStands(poll Poll, o tally.Outcome) bool {
	room := poll.Conduct.Disputed
	return !s.Suspended(poll) || (slices.Equal(room.Winners, slices.Sorted(slices.Values(o.Winners))) &&
		slices.Equal(room.Tied, slices.Sorted(slices.Values(o.Tied))))
}

// CheckWitness returns why a person cannot confirm the count of p.
func (s *State) CheckWitness(people *member.State, id record.ID, p Proposal) error {
	poll := s.PollOf(p.ID)
	item, _ := s.Items.Get(p.ID)
	tied := func(signer record.ID) bool { return poll.tied(people, id, signer) }
	switch who, _ := people.Members.Get(id); {
	case poll.takesBoardWitnesses(p):
		return sitting{s, people, p, poll}.checkBoardWitness(id)
	case !s.Suspended(poll) || !s.Unclosed(p.ID):
		return reason.New("room/not-suspended")
	case !contains(poll.Conduct.Present, id):
		return reason.New("room/not-present")
	case slices.ContainsFunc(item.Count.Signers, tied) || poll.concerns(people, p, who):
		return reason.New("room/no-witness")
	case slices.Contains(poll.Conduct.Disputed.Witnesses, id):
		return reason.New("room/signed")
	case slices.ContainsFunc(poll.Conduct.Disputed.Witnesses, tied):
		return reason.New("room/no-witness")
	}
	return nil
}

func (a *roomAct) witness(b WitnessBody) error {
	if err := a.load(b.Poll); err != nil {
		return err
	}
	var other error
	if b.Count != a.item.Witnessed(a.p, a.poll) {
		other = reason.New("room/not-waiting")
	}
	if err := cmp.Or(a.CheckWitness(a.people, a.by.ID, a.p), other); err != nil {
		return err
	}
	count := &a.poll.Conduct.Disputed
	count.Witnesses = append(slices.Clone(count.Witnesses), a.by.ID)
	a.updatePoll(a.poll)
	if len(count.Witnesses) < witnessesNeeded || a.poll.takesBoardWitnesses(a.p) {
		return nil
	}
	a.showDeadline(DemandDays)
	return a.RecordPapers(b.Poll, count.Papers, a.r.ID, DemandDays)
}
