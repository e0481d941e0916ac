package coop

import (
	"errors"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// dismissalRules is the [subject] for ending a guest's access.
type dismissalRules struct{ noRules }

func (dismissalRules) kinds() map[string]kind {
	return map[string]kind{member.KindDismiss: {act: (*step).dismiss, body: member.DismissBody{}, weight: 16}}
}

func (dismissalRules) superseded() []string { return []string{member.NoGuestToDismiss} }

func (s *step) dismiss(by member.Member, r *record.Record) error {
	left, err := s.People.Dismiss(by, r)
	if err == nil {
		s.depart(left)
	}
	return err
}

// departureRules is the [subject] for recorded deaths and resignations.
type departureRules struct{ noRules }

func (departureRules) kinds() map[string]kind {
	return map[string]kind{member.KindStay: {act: (*step).stay, weight: 16}}
}

func (departureRules) adopt(s *step, from int64) {
	if !member.DatedDepartures.In(from) {
		s.People.AdoptDepartures()
	}
}

func (departureRules) depart(s *step, who record.ID) { s.booksAct().ForgetReturnedDues(who) }

// stay ends the votes on its author's departure. Like any other act, it has already undone a recorded one.
func (s *step) stay(by member.Member, r *record.Record) error {
	if len(r.Body) > 0 {
		return reason.New("act/unreadable", r.Kind, errors.New("it has a body"))
	}
	for id := range s.Proposals.Undecided.All() {
		if p, _ := s.Proposals.Proposals.Get(id); p.CauseOfDeparture(by.ID) != "" {
			s.judge(id)
		}
	}
	return nil
}

// noteActivity counts an act that is not automatic, and returns its author afterwards. It is no sign of life if they
// signed it without knowing of the proposal that recorded their departure: it may have lain on their computer for
// weeks. Nor do leaving and the erasures that precede it undo a departure, because they agree with it.
func (s *step) noteActivity(by member.Member, r *record.Record) member.Member {
	agrees := r.Kind == member.KindLeave || r.Kind == KindErase || r.Kind == KindDetails
	switch d, departed := s.People.DepartureOf(by); {
	case departed && agrees, departed && !s.signedAfter(r.ID, s.Proposals.PollOf(d.Decision).Began):
		s.People.Acts++
		return by
	case departed:
		books := s.booksAct()
		books.Accounts = s.yearAct()
		books.ChargeDuesAgain(by.ID)
	}
	return s.People.Wake(by.ID)
}
