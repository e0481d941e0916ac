package facts

import (
	"slices"

	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/edition"
	"coop/node/desk"
)

// boardCautions warns, under rules that allow it, that a board's post can become a seat or replace the members' choice.
func boardCautions(d *desk.Desk, p proposal.Proposal) (all []*reason.Reason) {
	if rules := edition.Of(d.State.People).Decisions; !rules.BoardMeetings || rules.GuardsPosts {
		return nil
	}
	for _, role := range newSeats(d, p.Effects) {
		if chosen := holdersChosen(d, role, true); len(chosen) > 0 {
			all = append(all, reason.New("caution/post-holders", role, chosen))
		} else if d.State.People.Boards.Len() > 0 {
			all = append(all, reason.New("caution/post-open", role))
		}
	}
	fill, fills := proposal.FillOf(p.Effects)
	if _, byBoard := proposal.DelegationOf(p.Effects); !fills || !byBoard {
		return all
	}
	if chosen := holdersChosen(d, fill.Role, false); len(chosen) > 0 {
		all = append(all, reason.New("caution/post-replaces", fill.Role, chosen))
	}
	for id := range d.State.Proposals.Undecided.All() {
		if other, _ := d.State.Proposals.Proposals.Get(id); slices.Contains(newSeats(d, other.Effects), fill.Role) {
			return append(all, reason.New("caution/post-seat", other.Title))
		}
	}
	return all
}

// otherBoardCautions warns, under rules that allow it, that a board's election would replace another board's choice.
func otherBoardCautions(d *desk.Desk, p proposal.Proposal) []*reason.Reason {
	fill, fills := proposal.FillOf(p.Effects)
	by, byBoard := proposal.DelegationOf(p.Effects)
	if !fills || !byBoard || edition.Of(d.State.People).Decisions.OwnPosts {
		return nil
	}
	if holder, board, taken := d.State.Proposals.OtherBoardsChoice(d.State.People, by.Board, fill.Role); taken {
		return []*reason.Reason{reason.New("caution/others-post", fill.Role, holder, board.Name)}
	}
	return nil
}

// newSeats returns the roles that the effects would turn into seats of a board.
func newSeats(d *desk.Desk, effects []proposal.Effect) (roles []string) {
	for _, e := range effects {
		if e.Kind != proposal.EffectBoard {
			continue
		}
		for _, g := range proposal.BodyOf[member.Charter](e).Seats {
			if _, _, isSeat := d.State.People.SeatsOf(g.Role); !isSeat {
				roles = append(roles, g.Role)
			}
		}
	}
	return roles
}

// holdersChosen returns the holders of a role whom a board chose, or else those whom the members chose.
func holdersChosen(d *desk.Desk, role string, byBoard bool) []record.ID {
	return slices.DeleteFunc(d.State.People.Appointed(role), func(id record.ID) bool {
		return d.State.Proposals.ChosenByBoard(role, id) != byBoard
	})
}
