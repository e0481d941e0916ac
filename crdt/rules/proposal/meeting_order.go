package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// KindOrder is the record by which the chair or the secretary orders a meeting's agenda. Its body is an [OrderBody].
// Rules version 5 added it.
const KindOrder = "room/order"

// OrderBody is the body of a [KindOrder] record. No rule reads the order.
type OrderBody struct {
	Meeting record.ID   `field:"1"`
	Polls   []record.ID `field:"2"`
}

func (a *roomAct) order(b OrderBody) (err error) {
	switch a.meeting, err = a.meetings.FindOpen(b.Meeting); {
	case err != nil:
		return err
	case !a.isOfficer(a.by.ID):
		return reason.New("room/not-officer", a.meeting.Chair, a.meeting.Secretary)
	case len(b.Polls) > 2*maxItems: // each may have a run-off
		return reason.New("room/many-items", maxItems)
	}
	a.agendas.Put(b.Meeting, b.Polls)
	return nil
}

// Agenda returns the polls of a meeting in the order that its officers chose, followed by the others in the order of
// opening. The votes on a motion's amendments come just before it.
func (s *State) Agenda(meeting record.ID) (agenda []record.ID) {
	all := s.PollsOfMeeting(meeting)
	chosen, _ := s.agendas.Get(meeting)
	order, before := slices.Concat(chosen, all), map[record.ID][]record.ID{}
	slices.SortFunc(all, func(a, b record.ID) int { return slices.Index(order, a) - slices.Index(order, b) })
	for _, id := range all {
		motion := s.AmendedBy(id)
		before[motion] = append(before[motion], id)
	}
	var add func(ids []record.ID)
	add = func(ids []record.ID) {
		for _, id := range ids {
			add(before[id])
			agenda = append(agenda, id)
		}
	}
	add(before[record.ID{}])
	return agenda
}

// AmendedBy returns the motion whose wording the item id would change, or zero. Such an item is a vote by the same
// people at the same meeting, and has no effects.
func (s *State) AmendedBy(id record.ID) (motion record.ID) {
	if state, _ := s.declarations.Get(id); state.Amends == 0 {
		return motion
	}
	p, _ := s.Proposals.Get(id)
	poll, _ := s.Polls.Get(id)
	amended, _ := s.Proposals.Get(poll.Follows)
	theirs, _ := DelegationOf(amended.Effects)
	ours, _ := DelegationOf(p.Effects)
	if of, _ := s.Polls.Get(amended.ID); of.Meeting != poll.Meeting || !of.Type.Motion() || !poll.Simple() ||
		p.usesPower() || ours.Board != theirs.Board {
		return motion
	}
	return amended.ID
}
