package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// checkBoardWitness returns why a person cannot sign a board's item in place of a director who has no device. Without
// such witnesses, an outvoted director who has one could block the decision.
func (c sitting) checkBoardWitness(id record.ID) error {
	directors := c.ownSupporters(c.people, c.p, c.poll)
	witnesses := c.boardWitnesses(directors)
	if !c.awaitsSignatures(c.people, c.p) || len(witnesses) >= c.maxBoardWitnesses() {
		return reason.New("board/no-witness-needed")
	}
	return c.checkIndependentWitness(id, append(directors, witnesses...))
}

// checkIndependentWitness returns why a person's signature does not count beside those of signers.
func (c sitting) checkIndependentWitness(id record.ID, signers []record.ID) error {
	item, _ := c.Items.Get(c.p.ID)
	d, _ := DelegationOf(c.p.Effects)
	tied := func(signer record.ID) bool { return c.poll.tied(c.people, id, signer) }
	if contains(c.p.Voters, id) || d.Recuses(c.people, id) ||
		slices.ContainsFunc(slices.Concat(item.Close.Signers, signers), tied) {
		return reason.New("board/no-witness")
	}
	return c.poll.checkScrutineer(c.people, id, c.p)
}

// maxBoardWitnesses counts the directors who took part but cannot sign. One signature must remain a director's own.
func (c sitting) maxBoardWitnesses() (n int) {
	for _, id := range c.p.Voters {
		director, _ := c.people.Members.Get(id)
		if _, voted := c.RecordedVote(c.poll, id); director.WithoutDevice() && voted {
			n++
		}
	}
	return min(n, c.poll.Procedure.Bar.Least-1)
}

// boardWitnesses returns the witnesses who count beside the directors who have signed. Like those, they must still be
// entitled, so the order of the signatures does not matter.
func (c sitting) boardWitnesses(directors []record.ID) (all []record.ID) {
	if !c.poll.takesBoardWitnesses(c.p) {
		return nil
	}
	for _, id := range c.poll.Conduct.Disputed.Witnesses {
		if len(all) < c.maxBoardWitnesses() && c.checkIndependentWitness(id, slices.Concat(directors, all)) == nil {
			all = append(all, id)
		}
	}
	return all
}

func (poll Poll) takesBoardWitnesses(p Proposal) bool {
	return poll.Declared.Applies && poll.BoardItem(p)
}

// scrutineersBeside counts the scrutineers who have a device, no seat on b and no interest in its decision d.
func scrutineersBeside(people *member.State, b member.Board, d Delegation) (n int) {
	for _, id := range people.Voters() {
		if m, _ := people.Members.Get(id); m.Holds(member.Scrutineer) && !m.SitsOn(b) && !d.Recuses(people, id) {
			n++
		}
	}
	return n
}

// Witnessed returns the record that a [KindWitness] record for the item must name.
func (item Item) Witnessed(p Proposal, poll Poll) record.ID {
	if poll.takesBoardWitnesses(p) {
		return item.Close.Record
	}
	return item.Count.Record
}
