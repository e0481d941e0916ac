package coop

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// helperRules is the [subject] for acting for someone else, and for members without a device.
type helperRules struct{ noRules }

func (helperRules) kinds() map[string]kind {
	const recounts = 16 // the weight of an act that can change the electorate
	const wraps = 16    // that of the heaviest act that can be wrapped, since acts are weighed without their bodies
	return map[string]kind{
		KindOnBehalf: {act: (*step).actOnBehalf, body: OnBehalfBody{}, weight: wraps},
		member.KindAuthorize: {
			act:  func(s *step, by member.Member, r *record.Record) error { return s.People.Authorize(by, r) },
			body: member.AuthorizeBody{},
		},
		member.KindUnauthorize: {
			act:  func(s *step, by member.Member, r *record.Record) error { return s.People.Unauthorize(by, r) },
			body: member.UnauthorizeBody{},
		},
		member.KindDevicelessChange: {act: (*step).changeDeviceless, body: member.DevicelessChange{}, weight: recounts},
	}
}

func (helperRules) adopt(s *step, from int64) {
	if s.People.Has(member.IndependentSigners) && !member.IndependentSigners.In(from) {
		s.People.TieEarlierHelpers()
	}
}

func (helperRules) superseded() []string {
	return []string{"helper/ended", "deviceless/no-change", "deviceless/has-device"}
}

func (s *step) changeDeviceless(by member.Member, r *record.Record) error {
	var c member.DevicelessChange
	if err := s.People.DecodeBody(r, &c); err != nil {
		return err
	}
	left, err := s.People.ChangeDeviceless(by, c, r)
	if err != nil {
		return err
	}
	for _, u := range s.People.Units { // a linked guest's money would belong to nobody
		if a := s.Ledger.Account(ledger.AccountKey{Unit: u.Code, Owner: c.Guest}); a.Balance != 0 || a.Reserved != 0 {
			return reason.New("deviceless/guest-balance", c.Guest)
		}
	}
	if left != (record.ID{}) {
		s.depart(left)
	}
	return nil
}
