package coop

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// CheckSlipRefund returns an error unless a person may refund a dated payment out of the treasury or the fund that got
// it. That is up to the treasurers who gain nothing from it or, if there are none, to any such member.
func (a *Acts) CheckSlipRefund(by member.Member, p ledger.Payment) error {
	independent := func(who record.ID) bool {
		return a.People.Independent(who, p.From) || a.People.WithoutDevice(p.From)
	}
	switch {
	case a.Ledger.StatedDay(p) == 0 || !a.Ledger.IsFund(a.People, p.To) || a.YearEnv().IsFinal(p.ID):
		return reason.New("treasury/undecided")
	case a.Books.Adjusted(p.ID):
		return reason.New("entry/taken-back")
	case !independent(by.ID) || !a.People.InGoodStanding(by),
		!by.Holds(member.Treasurer) && slices.ContainsFunc(a.People.Holders(member.Treasurer), independent):
		return reason.New("slip/not-refunder")
	}
	return nil
}

// checkDatedAuthor checks who makes a dated refund or pays from a budget. Nobody does that as a helper.
func (s *step) checkDatedAuthor(by member.Member, r *record.Record) error {
	b := fieldsBody[ledger.DatedBody](r)
	if b.Reverses == (record.ID{}) && b.Budget == 0 {
		return nil
	}
	if device, _ := s.People.Devices.Get(r.Device); device.Member != by.ID {
		return reason.New("helper/personal")
	}
	if b.Reverses == (record.ID{}) {
		return nil
	}
	p, _ := s.Ledger.Payments.Get(b.Reverses)
	err := s.CheckSlipRefund(by, p)
	if err == nil && !s.People.WithoutDevice(p.From) {
		s.People.NoteApproval(p.From, by.ID)
	}
	return err
}
