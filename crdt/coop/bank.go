package coop

import (
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sale"
)

// bankRules is the [subject] for bank and cash accounts.
type bankRules struct{ noRules }

func (bankRules) kinds() map[string]kind {
	return map[string]kind{
		bank.KindBook: {weight: 16, act: (*step).applyBank},
		bank.KindPayout: {act: func(s *step, by member.Member, r *record.Record) error {
			return s.Bank.RequestPayout(s.People, s.Ledger, by, r)
		}},
		bank.KindPayoutDecline: {act: func(s *step, by member.Member, r *record.Record) error {
			return s.Bank.DeclinePayout(s.People, s.Ledger, by, r)
		}},
	}
}

func (s *step) applyBank(by member.Member, r *record.Record) error {
	return s.Bank.Apply(bank.Env{
		People: s.People, Ledger: s.Ledger, Categories: &s.Categories, Register: s.booksAct(),
		FinalThrough: s.Years.FinalThrough(), Final: s.YearEnv().IsFinal, Changed: s.yearAct().Changed,
		Adjusted: s.Books.Adjusted, Keep: s.Attachments.Book, Atomically: s.atomically,
		Till: sale.Till{State: &s.Sales, Env: s.saleEnv(r)},
	}, by, r)
}

func (bankRules) adopt(s *step, from int64) {
	if !member.BoundPayouts.In(from) && s.People.Has(member.BoundPayouts) {
		s.Bank.BindPayouts()
	}
	if !member.SettledBooks.In(from) && s.People.Has(member.SettledBooks) {
		s.Bank.NoteSignedEarly(s.Years.FinalThrough())
		for _, y := range s.Years.Signed() {
			s.Bank.NoteSignedEarly(y.LastDay())
		}
		s.Bank.ReservePayouts(s.Ledger)
	}
}

func (bankRules) schemas() []document.Schema { return []document.Schema{bank.DetailsSchema()} }

// superseded lists the rejections that two honest signers can cause while they are apart.
func (bankRules) superseded() []string { return []string{"bank/day-closed", "bank/payout-unknown"} }
