package coop

import (
	"slices"
	"time"

	"coop/crdt/bank"
	"coop/crdt/category"
	"coop/crdt/member"
	"coop/crdt/record"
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

// due states that a member's time to object to a correction is over. It also runs on devices that are not
// tellers, since one of them may be needed as a witness. Such a device may write nothing for weeks, so it starts
// its clock with an acknowledgement.
func (categoryRules) due(c *Coop, device record.Key, now time.Time) (due []Automatic, next time.Time) {
	c.settle()
	for correction := range c.layer.Bank.OpenCorrections() {
		awaited := correction.AwaitsLapse(c.layer.People, device)
		if !awaited && !correction.NeedsWitness(c.layer.People, device) {
			continue
		}
		since, held := c.HeldSince(device, correction.Asked)
		switch end := since.Add(bank.ObjectionDays * 24 * time.Hour); {
		case !held && !c.forked(device) && !slices.Contains(c.layer.People.Tellers, device):
			return []Automatic{{Kind: KindAck}}, now
		case !held || !awaited:
		case end.After(now):
			next = earliest(next, end)
		default:
			body := bank.LapseBody{Correction: correction.ID}
			due = append(due, Automatic{bank.KindLapse, record.MarshalFields(body)})
		}
	}
	return due, next
}
