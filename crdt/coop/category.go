package coop

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/member"
)

// categoryRules is the [subject] for categories, the entries between them, and corrections.
type categoryRules struct{ noRules }

func (categoryRules) kinds() map[string]kind {
	const scans = 16 // the weight of an act that visits every category, or reconciles an account
	act := (*step).applyBank
	put := func(s *step, by member.Member, r *record.Record) error { return s.Categories.Put(s.People, by, r) }
	return map[string]kind{
		category.KindPut: {act: put, body: category.Category{}, weight: scans},
		bank.KindEntry:   {act: act, body: bank.EntryBody{}},
		bank.KindCorrect: {act: act, body: bank.CorrectBody{}},
		bank.KindReview:  {act: act, body: bank.AnswerBody{}, weight: scans},
		bank.KindConsent: {act: act, body: bank.AnswerBody{}, weight: scans},
		bank.KindLapse:   {act: act, body: bank.LapseBody{}, weight: scans, automatic: true},
	}
}

func (categoryRules) adopt(s *step, from int64) {
	if !member.Categories.In(from) {
		s.Bank.FillBookings(s.Ledger)
	}
}

func (categoryRules) superseded() []string { return []string{"entry/not-waiting", "entry/no-lapse"} }

// due states that a member's time to object to a correction is over.
func (categoryRules) due(c *Coop, device record.Key, now time.Time) (due []Automatic, next time.Time) {
	people := c.People()
	var notices []runningNotice
	for x := range c.layer.Bank.OpenCorrections() {
		notices = append(notices, runningNotice{
			x.Notice(people), x.Asked, bank.ObjectionDays, bank.KindLapse, bank.LapseBody{Correction: x.ID},
		})
	}
	return c.dueNotices(device, now, notices)
}
