package shift

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// asOf returns a shift with the points and places that apply to one of its slots.
func (s *State) asOf(shift Shift, slot Slot) Shift {
	if final, ok := s.finalTerms.Get(slot.Key); ok {
		shift.Points, shift.Places = final.Points, final.Places
	}
	return shift
}

// edit applies the record act. The result must be a shift that its author could have opened.
func (s *State) edit(people *member.State, by member.Member, act record.ID, b EditBody) error {
	shift, known := s.Shifts.Get(b.Shift)
	switch {
	case !known:
		return reason.New("shift/none", b.Shift.Short())
	case !shift.MayOrganise(people, by):
		return reason.New("shift/not-organizer", shift.Organizer)
	case !by.Full():
		return reason.New("shift/by-guest")
	}
	details, _ := s.Details.Get(shift.ID)
	slots := make([]Slot, shift.Slots)
	for i := range slots {
		slots[i], _ = s.Slots.Get(SlotKey{Shift: shift.ID, Number: uint32(i + 1)})
	}
	after, err := b.appliedTo(shift, details.Note, slots)
	if err != nil {
		return err
	}
	if err := after.check(); err != nil {
		return err
	}
	for _, slot := range slots {
		if !slot.Open() && !s.finalTerms.Has(slot.Key) {
			s.finalTerms.Put(slot.Key, terms{Points: shift.Points, Places: shift.Places})
		}
	}
	for _, m := range b.Moves {
		s.move(shift, slots[m.Slot-1], m)
	}
	for _, span := range b.Added {
		shift.Slots++
		key := SlotKey{Shift: shift.ID, Number: shift.Slots}
		s.putOpen(shift.Organizer, Slot{Key: key, From: span.From, Until: span.Until})
	}
	if after.Places != shift.Places {
		details.PlacesBefore, details.PlacesAct = shift.Places, act
	}
	shift.Title = after.Title
	shift.Points = after.Points
	shift.Places = after.Places
	details.Note, details.Edits = after.Note, details.Edits+1
	s.Shifts.Put(shift.ID, shift)
	s.Details.Put(shift.ID, details)
	return nil
}

// appliedTo returns the body that would open a shift as it is after the edit.
func (b EditBody) appliedTo(shift Shift, note string, slots []Slot) (OpenBody, error) {
	after := OpenBody{
		Title: cmp.Or(b.Title, shift.Title), Note: note, Points: shift.Points, Places: cmp.Or(b.Places, shift.Places),
	}
	if b.SetNote {
		after.Note = b.Note
	}
	if b.SetPoints {
		after.Points = b.Points
	}
	for _, slot := range slots {
		after.Slots = append(after.Slots, Span{From: slot.From, Until: slot.Until})
	}
	last := uint32(0)
	for _, m := range b.Moves {
		switch {
		case m.Slot <= last || m.Slot > shift.Slots:
			return after, reason.New("shift/no-slot", m.Slot, shift.Slots)
		case !slots[m.Slot-1].Open():
			return after, reason.New("shift/final", m.Slot)
		}
		after.Slots[m.Slot-1], last = Span{From: m.From, Until: m.Until}, m.Slot
	}
	after.Slots = append(after.Slots, b.Added...)
	return after, nil
}

// move gives an open slot another time, under which it is then filed.
func (s *State) move(shift Shift, slot Slot, to Move) {
	s.schedule.Delete(slot.under(record.ID{}))
	s.open.Delete(slot.under(shift.Organizer))
	for _, who := range slot.SignUps {
		s.signUps.Delete(slot.under(who))
	}
	slot.From, slot.Until = to.From, to.Until
	s.putOpen(shift.Organizer, slot)
}
