package shift

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// Apply applies one record of this package by the member by, or returns why it is rejected.
func (s *State) Apply(people *member.State, by member.Member, r *record.Record) error {
	switch r.Kind {
	case KindOpen:
		var b OpenBody
		if err := people.DecodeBody(r, &b); err != nil {
			return err
		}
		if err := b.check(); err != nil {
			return err
		}
		return s.add(by, r.ID, b)
	case KindConfirm:
		var b ConfirmBody
		if err := people.DecodeBody(r, &b); err != nil {
			return err
		}
		if err := b.check(); err != nil {
			return err
		}
		return s.confirm(people, by, b)
	case KindEdit:
		var b EditBody
		if err := people.DecodeBody(r, &b); err != nil {
			return err
		}
		return s.edit(people, by, r.ID, b)
	}
	var b SlotBody
	if err := people.DecodeBody(r, &b); err != nil {
		return err
	}
	shift, slot, err := s.Find(b.Shift, b.Slot)
	switch {
	case err != nil:
		return err
	case !slot.Open():
		return closed(slot)
	case r.Kind == KindJoin:
		return s.join(shift, slot, by.ID)
	case r.Kind == KindLeave:
		return s.leave(shift, slot, by.ID, r.ID)
	case !shift.MayOrganise(people, by):
		return reason.New("shift/not-organizer", shift.Organizer)
	}
	slot.Cancelled = true
	s.finish(shift, slot)
	return nil
}

// Find returns one slot, and its shift with the points and places that apply to that slot.
func (s *State) Find(id record.ID, number uint32) (Shift, Slot, error) {
	shift, known := s.Shifts.Get(id)
	slot, ok := s.Slots.Get(SlotKey{Shift: id, Number: number})
	switch {
	case !known:
		return shift, slot, reason.New("shift/none", id.Short())
	case !ok:
		return shift, slot, reason.New("shift/no-slot", number, shift.Slots)
	}
	return s.asOf(shift, slot), slot, nil
}

// MayOrganise reports whether m may edit the shift, cancel slots and confirm attendance. That is the organizer or,
// while they are gone, suspended or have a [member.Departure], any member in good standing.
func (shift Shift) MayOrganise(people *member.State, m member.Member) bool {
	organizer, _ := people.Members.Get(shift.Organizer)
	_, departed := people.DepartureOf(organizer)
	isSuspended := people.Suspensions.Has(organizer.ID) && people.Enforces(member.GoodStanding)
	if organizer.Gone() || departed || isSuspended {
		return people.InGoodStanding(m)
	}
	return m.ID == organizer.ID
}

// MayRemoveAttendees is like [Shift.MayOrganise], but only a treasurer can take the organizer's place. Any member could
// otherwise decline the confirmed hours of all past dates.
func (shift Shift) MayRemoveAttendees(people *member.State, m member.Member) bool {
	return shift.MayOrganise(people, m) && (m.ID == shift.Organizer || m.Holds(member.Treasurer))
}

func closed(slot Slot) error {
	if slot.Cancelled {
		return reason.New("shift/cancelled")
	}
	return reason.New("shift/over")
}

func (s *State) add(by member.Member, id record.ID, b OpenBody) error {
	if !by.Full() {
		return reason.New("shift/by-guest")
	}
	s.Shifts.Put(id, Shift{
		ID: id, Organizer: by.ID, Title: b.Title, Points: b.Points, Places: b.Places, Slots: uint32(len(b.Slots)),
	})
	if b.Note != "" {
		s.Details.Put(id, Details{Note: b.Note})
	}
	for i, span := range b.Slots {
		s.putOpen(by.ID, Slot{Key: SlotKey{Shift: id, Number: uint32(i + 1)}, From: span.From, Until: span.Until})
	}
	return nil
}

// putOpen stores an open slot, and files it by its start.
func (s *State) putOpen(organizer record.ID, slot Slot) {
	s.Slots.Put(slot.Key, slot)
	s.schedule.Put(slot.under(record.ID{}), true)
	s.open.Put(slot.under(organizer), true)
	for _, who := range slot.SignUps {
		s.signUps.Put(slot.under(who), true)
	}
}

func (s *State) join(shift Shift, slot Slot, who record.ID) error {
	count, _ := s.signUpCount.Get(who)
	switch {
	case slices.Contains(slot.SignUps, who):
		return reason.New("shift/signed-up")
	case len(slot.SignUps) >= int(shift.Places)+MaxWaiting:
		return reason.New("shift/full")
	case count >= MaxSignUps:
		return reason.New("shift/many-sign-ups", MaxSignUps)
	}
	slot.SignUps = append(slices.Clone(slot.SignUps), who)
	s.Slots.Put(slot.Key, slot)
	s.signUps.Put(slot.under(who), true)
	s.signUpCount.Put(who, count+1)
	return nil
}

func (s *State) leave(shift Shift, slot Slot, who, act record.ID) error {
	i := slices.Index(slot.SignUps, who)
	if i < 0 {
		return reason.New("shift/not-signed-up")
	}
	if _, waiting := slot.Split(shift.Places); i < int(shift.Places) && len(waiting) > 0 {
		slot.MovedUp, slot.MovedBy = waiting[0], act
	}
	slot.SignUps = slices.Delete(slices.Clone(slot.SignUps), i, i+1)
	s.Slots.Put(slot.Key, slot)
	s.dropSignUp(slot, who)
	return nil
}

func (s *State) dropSignUp(slot Slot, who record.ID) {
	count, _ := s.signUpCount.Get(who)
	s.signUpCount.Put(who, count-1)
	s.signUps.Delete(slot.under(who))
}

// finish stores a slot that has just stopped being open.
func (s *State) finish(shift Shift, slot Slot) {
	s.Slots.Put(slot.Key, slot)
	s.open.Delete(slot.under(shift.Organizer))
	for _, who := range slot.SignUps {
		s.dropSignUp(slot, who)
	}
}

func (s *State) confirm(people *member.State, by member.Member, b ConfirmBody) error {
	shift, slot, err := s.Find(b.Shift, b.Slot)
	vouches := slot.HasAttended(by.ID) && slices.Equal(b.Attended, []record.ID{shift.Organizer}) && len(b.Absent) == 0
	switch {
	case err != nil:
		return err
	case slot.Cancelled:
		return closed(slot)
	case slices.Contains(b.Attended, by.ID):
		return reason.New("shift/own-attendance")
	case !vouches && !shift.MayOrganise(people, by):
		return reason.New("shift/not-organizer", shift.Organizer)
	case len(b.Absent) > 0 && !shift.MayRemoveAttendees(people, by):
		return reason.New("shift/not-treasurer", shift.Organizer)
	}
	added := slices.DeleteFunc(b.Attended, slot.HasAttended)
	kept := slices.DeleteFunc(slices.Clone(slot.Attended), func(who record.ID) bool {
		return slices.Contains(b.Absent, who)
	})
	switch {
	case len(added) == 0 && len(kept) == len(slot.Attended) && slot.Confirmed:
		return reason.New("shift/confirmed")
	case len(kept)+len(added) > MaxAttended:
		return reason.New("shift/attendees", MaxAttended)
	}
	for _, who := range b.Absent {
		s.attendances.Delete(slot.under(who))
	}
	for _, who := range added {
		if m, ok := people.Members.Get(who); !ok || m.Gone() || m.Status == member.StatusArchive {
			return reason.New("member/unknown", who)
		}
		s.attendances.Put(slot.under(who), true)
	}
	slot.Attended = record.SortIDs(slices.Concat(kept, added))
	if slot.Confirmed {
		s.Slots.Put(slot.Key, slot)
		return nil
	}
	slot.Confirmed = true
	s.finish(shift, slot)
	return nil
}

// Depart withdraws the sign-ups of someone who left or was expelled by the record act.
func (s *State) Depart(who, act record.ID) {
	for _, slot := range slices.Collect(s.SignUpsOf(who)) {
		shift, _ := s.Shifts.Get(slot.Key.Shift)
		_ = s.leave(shift, slot, who, act) // they are signed up, so it succeeds
	}
}
