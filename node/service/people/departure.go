package people

import (
	"cmp"
	"math"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/node/view"
)

// departureIn returns the effect by which p records a person's death or resignation.
func departureIn(p proposal.Proposal, person record.ID) (found proposal.Effect, ok bool) {
	for _, e := range p.Effects {
		if e.Member == person && e.RecordsDeparture() {
			return e, true
		}
	}
	return found, false
}

// DayOfChange returns the day of the death or resignation that caused a change of status, or 0 if there was none.
// The argument before is that result for the person's previous change, which a second vote without a day keeps.
// Rules without [member.DatedDepartures] store no day, so it is then the day of the proposal.
func DayOfChange(s *coop.State, c member.Change, before bank.Day) bank.Day {
	p, _ := s.Proposals.Proposals.Get(c.Decision)
	e, ok := departureIn(p, c.Member)
	opened := view.DayAt(p.Opened)
	switch {
	case !ok || c.Status == member.StatusMember:
		return 0
	case e.Amount != 0 && bank.Day(e.Amount) != before:
		return max(bank.Day(e.Amount), opened-member.MaxDepartureDays)
	}
	return cmp.Or(before, opened)
}

// DayOfDeparture returns the day from which a vote has recorded m's death or resignation, or 0 if there is none.
func DayOfDeparture(s *coop.State, m member.Member) (day bank.Day) {
	if !s.People.HasLeft(m) {
		return 0
	}
	if stored := s.People.DepartureDay(m.ID); stored != 0 {
		return bank.Day(stored)
	}
	for _, c := range s.People.Register.All() {
		if c.Member == m.ID {
			day = DayOfChange(s, c, day)
		}
	}
	return day
}

// LatestChange returns the last entry of the register about a person.
func LatestChange(s *coop.State, person record.ID) member.Change {
	for _, c := range s.People.Register.Down(math.MaxUint64) {
		if c.Member == person {
			return c
		}
	}
	return member.Change{}
}

// DuesToReturn returns the dues that m was charged for periods that ended after their departure, if the rules stored no
// day and so did not return them. It leaves out those that a vote is returning, and all once the account was settled.
func DuesToReturn(v *view.View, m member.Member) (all []ledger.Payment) {
	s := v.State
	if !s.People.HasLeft(m) || s.People.DepartureDay(m.ID) != 0 || s.Books.Closed() == 0 {
		return nil
	}
	day := DayOfDeparture(s, m)
	if day == 0 {
		return nil
	}
	for _, charge := range s.BooksEnv().DuesSince(m.ID, int64(day)) {
		k := ledger.AccountKey{Unit: charge.Unit, Owner: m.ID}
		if CorrectionUnderVote(v, charge.ID, record.ID{}) == nil && !MadeGood(s, k, charge.Amount, charge.Time) {
			all = append(all, charge)
		}
	}
	return all
}

// CorrectionUnderVote returns an open proposal other than except that corrects a payment, or nil.
func CorrectionUnderVote(v *view.View, payment, except record.ID) *proposal.Proposal {
	for _, p := range v.OpenProposals() {
		for _, e := range p.Effects {
			if p.ID != except && decide.CorrectedBy(e) == payment {
				return p
			}
		}
	}
	return nil
}

// MadeGood reports whether a vote may have given an amount to a former member since a time, without naming what for.
// That is a correction in their favour by a multiple of it, or the settlement of their account.
func MadeGood(s *coop.State, k ledger.AccountKey, amount, since int64) bool {
	for e, p := range s.Ledger.Statement(k, 0) {
		switch label, _ := s.Ledger.Labels.Get(p.ID); {
		case e.Time < since:
		case label == period.LabelEstate, label == period.LabelWriteOff:
			return true
		case label == period.LabelAdjustment && e.Change > 0 && e.Change%amount == 0 && !s.Books.Corrections.Has(p.ID):
			return true
		}
	}
	return false
}
