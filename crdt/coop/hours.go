package coop

import (
	"coop/crdt/record"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/member"
)

// hoursRules is the [subject] for hours worked.
type hoursRules struct{ noRules }

func (hoursRules) kinds() map[string]kind {
	const scans = 16 // the weight of an act that visits every person
	act := func(s *step, by member.Member, r *record.Record) error {
		return s.Hours.ApplyWith(s.People, &s.Shifts, &s.Clients, by, r)
	}
	return map[string]kind{
		hours.KindAdd:     {act: act, body: hours.AddBody{}, weight: scans},
		hours.KindCorrect: {act: act, body: hours.CorrectBody{}, weight: scans},
		hours.KindReview:  {act: act, body: hours.ReviewBody{}, weight: scans},
	}
}

func (hoursRules) superseded() []string { return []string{"hours/reviewed", "hours/no-shifts"} }
