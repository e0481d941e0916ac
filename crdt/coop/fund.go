package coop

import (
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// fundRules is the [subject] for funds, expense claims, budget rounds, bills and journal entries.
type fundRules struct{ noRules }

func (fundRules) kinds() map[string]kind {
	const scans = 16 // the weight of an act that can visit every person, or make many payments
	act := func(s *step, by member.Member, r *record.Record) error { return s.FundsEnv().Apply(by, r) }
	return map[string]kind{
		fund.KindClaim:         {act: act, body: fund.ClaimBody{}},
		fund.KindClaimAnswer:   {act: act, body: fund.AnswerBody{}, weight: scans},
		fund.KindClaimCancel:   {act: act, body: fund.NameBody{}},
		fund.KindProject:       {act: act, body: fund.ProjectBody{}, weight: 4},
		fund.KindPledge:        {act: act, body: fund.PledgeBody{}, weight: 4},
		fund.KindRoundClose:    {act: act, body: fund.NameBody{}, weight: scans, automatic: true},
		fund.KindBill:          {act: act, body: fund.BillBody{}, weight: scans},
		fund.KindJournal:       {act: act, body: fund.JournalBody{}, weight: scans},
		fund.KindJournalAnswer: {act: act, body: fund.AnswerBody{}, weight: scans},
	}
}

// FundsEnv returns the state for the queries of package fund.
func (a *Acts) FundsEnv() fund.Env {
	return fund.Env{
		People: a.People, Ledger: a.Ledger, Funds: &a.Funds, Bank: &a.Bank, Categories: &a.Categories,
		Attachments: &a.Attachments,
	}
}

func (s *step) fundsAct() fund.Env {
	e := s.FundsEnv()
	e.Act, e.Time = s.at, s.time
	return e
}

func (fundRules) depart(s *step, who record.ID) { s.fundsAct().Depart(who) }

func (fundRules) review(s *step) { s.fundsAct().CloseEndedRounds() }

func (fundRules) superseded() []string {
	return []string{
		"expense/paid", "expense/cancelled", "expense/approved-before", "round/closed", "journal/posted",
		"journal/ended", "journal/accepted-before", "batch/repeated",
	}
}

// due returns one record for each open round whose closing time has passed.
func (fundRules) due(c *Coop, device record.Key, now time.Time) (due []Automatic, next time.Time) {
	people := c.People()
	for r := range c.layer.Funds.OpenRounds() {
		if _, err := r.Closers.With(people, device); err != nil {
			continue
		}
		if at := time.UnixMilli(r.ClosesAt); at.After(now) {
			next = earliest(next, at)
		} else {
			due = append(due, Automatic{fund.KindRoundClose, record.MarshalFields(fund.NameBody{ID: r.ID})})
		}
	}
	return due, next
}

// checkBillAnswer keeps a former treasurer, or a treasurer's helper, from cancelling a bill of the co-op.
func (s *step) checkBillAnswer(by member.Member, r *record.Record) error {
	if (r.Kind != ledger.KindCancel && r.Kind != ledger.KindDecline) || !s.People.Has(member.SettledBooks) {
		return nil
	}
	var b ledger.AnswerBody
	_ = record.Unmarshal(r.Body, &b) // the rule rejects a malformed one
	p, _ := s.Ledger.Payments.Get(b.ID)
	signer, _ := s.People.Devices.Get(r.Device)
	asTreasurer := by.Holds(member.Treasurer) && signer.Member == by.ID
	if p.By == by.ID && p.From != by.ID && p.To != by.ID && s.Funds.BillOf.Has(p.ID) && !asTreasurer {
		return reason.New("bill/not-canceller")
	}
	return nil
}
