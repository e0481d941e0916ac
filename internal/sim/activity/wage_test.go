package activity_test

import (
	"fmt"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/wage"
)

// payApart has people enter and sign pay lists on both sides of a partition, while the hours change.
var payApart = episode{
	before: byKinds(hours.KindAdd, hours.KindAdd, hours.KindReview),
	apart:  byKinds(wage.KindEnter, wage.KindEnter, hours.KindCorrect, wage.KindReview, wage.KindReview),
	after:  byKinds(wage.KindReview, wage.KindEnter, wage.KindReview),
}

var bookedPay = settledFact{
	name: "the pay list", since: member.ClientWork,
	list: func(a *coop.Acts, fact func(key, value any)) {
		for id, l := range a.Wages.Booked.All() {
			value := fmt.Sprint(l.Day, l.Slips)
			for _, slip := range l.Slips {
				value += fmt.Sprint(a.Wages.BookedHoursOf(id, slip.Worker))
			}
			fact(id, value)
		}
	},
	corrects: func(_, _ *coop.Acts, act *record.Record, key any) bool {
		return act.Kind == wage.KindReview && fields[wage.ReviewBody](act).List == key
	},
}

// checkPay demands two signers for pay, of whom one gains nothing from the list, unless the co-op has no such person.
func (j *judge) checkPay(c change, _ ledger.Payment) {
	second, act, _ := c.author()
	b := fields[wage.ReviewBody](act)
	l, _ := c.before.Wages.Waiting.Get(b.List)
	gains := func(id record.ID) bool {
		return slices.ContainsFunc(l.Slips, func(s wage.Slip) bool { return j.benefits(id, s.Worker) })
	}
	canAsk := func(id record.ID) bool {
		m, _ := c.before.People.Members.Get(id)
		return !gains(id) && !m.Holds(member.Auditor)
	}
	switch first := j.authors[b.Version]; {
	case first == second || l.Record != b.Version:
		j.report(faultOwnCountersign, "a pay list has one signer")
	case gains(first) && gains(second) && slices.ContainsFunc(c.before.People.Voters(), canAsk):
		j.report(faultInterested, "a pay list pays both its signers")
	}
}
