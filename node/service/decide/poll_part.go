package decide

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/node/view"
)

// keepSeats limits the election t to the seats of the holders who do not stay. If it is for no more seats than a board
// has vacant, everyone stays.
func keepSeats(a *command.Author, stay []string, t *proposal.Terms) error {
	people := a.State.People
	fill, fills := proposal.FillOf(t.Effects)
	holders := people.Appointed(fill.Role)
	_, group, isSeat := people.SeatsOf(fill.Role)
	size := int(group.Count)
	var staying []record.ID
	switch {
	case len(stay) > 0 && !fills:
		return reason.New("election/no-role")
	case len(stay) > 0:
	case t.Seats == 0 || t.Seats >= size || t.Seats > size-len(holders):
		return nil
	default:
		staying = holders
	}
	for _, typed := range stay {
		m, err := view.FindMember(a.State, typed)
		if err != nil {
			return err
		} else if !slices.Contains(holders, m.ID) {
			return reason.New("election/stays-without-seat", m.ID, fill.Role)
		}
		staying = append(staying, m.ID)
	}
	stays := func(id record.ID) bool { return slices.Contains(staying, id) }
	outgoing := slices.DeleteFunc(slices.Clone(holders), stays)
	free := len(outgoing)
	if isSeat {
		free += size - len(holders)
	}
	t.Seats = cmp.Or(t.Seats, free, 1)
	setFill(t, fill.Replacing(outgoing))
	return nil
}

// setFill replaces the effect by which t fills a role.
func setFill(t *proposal.Terms, fill proposal.Fill) {
	i := slices.IndexFunc(t.Effects, func(e proposal.Effect) bool { return e.Kind == proposal.EffectFill })
	t.Effects[i] = proposal.NewEffect(proposal.EffectFill, fill)
}
