package activity_test

import (
	"fmt"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/crdt/rules/year"
)

func init() { settledFacts = append(settledFacts, pairings, audits) }

// bookedBy returns the correction that an act booked, if it did.
func bookedBy(a *coop.Acts, act *record.Record) (bank.Correction, bool) {
	if !slices.Contains([]string{bank.KindReview, bank.KindConsent, bank.KindLapse}, act.Kind) {
		return bank.Correction{}, false
	}
	c, _ := a.Bank.Corrections.Get(fields[bank.AnswerBody](act).ID) // a lapse has the same first field
	return c, c.Status == bank.StatusBooked
}

var pairings = settledFact{
	name: "what is paid by the line", since: member.SettledBooks,
	list: func(a *coop.Acts, fact func(key, value any)) {
		for k, versions := range a.Bank.Posted.All() {
			var indexed []bank.Paid
			for _, paid := range a.Bank.PurposeOf(k).Pays {
				for l, amount := range a.Bank.LinesNaming(paid.Debt) {
					if l.Key == k {
						indexed = append(indexed, bank.Paid{Debt: paid.Debt, Amount: amount})
					}
				}
			}
			if other := versions[0].Other; indexed != nil && other != bank.SuspenseID(a.People.Coop) {
				fact(k, fmt.Sprint(other, indexed))
			}
		}
	},
	corrects: func(before, after *coop.Acts, act *record.Record, key any) bool {
		k := key.(bank.Key)
		c, booked := bookedBy(after, act)
		was, _ := before.Bank.ImportOf(k)
		is, _ := after.Bank.ImportOf(k)
		return booked && slices.Contains([]record.ID{before.Bank.PaymentOf(k), was.ID, is.ID}, c.Change.Target)
	},
}

// audits lists the years that were audited after their end. Only an auditor, two signers or a bylaw reopens one.
var audits = settledFact{
	name: "the audit of", since: member.SettledBooks,
	list: func(a *coop.Acts, fact func(key, value any)) {
		for _, y := range a.Years.Signed() {
			interim := func(s year.Signature) bool { return s.Time < y.Until.Start().UnixMilli() }
			current := a.YearEnv().Of(y.FirstDay()) == y
			if current && a.YearEnv().Status(y) != year.Open && !slices.ContainsFunc(a.Years.SignaturesOf(y), interim) {
				fact(y, a.YearEnv().Digest(y))
			}
		}
	},
	corrects: func(before, after *coop.Acts, act *record.Record, key any) bool {
		y := key.(year.Year)
		if before.People.Bylaws.Number(member.Auditors) != after.People.Bylaws.Number(member.Auditors) ||
			after.YearEnv().Of(y.FirstDay()) != y {
			return true
		}
		switch act.Kind {
		case year.KindSign:
			return fields[year.SignBody](act).Year() == y
		case bank.KindBook:
			inYear := func(l bank.LineBody) bool { return l.Day <= y.LastDay() || l.N == 0 }
			return slices.ContainsFunc(fields[bank.BookBody](act).Lines, inYear)
		case bank.KindReview:
			return fields[bank.AnswerBody](act).Agree
		}
		_, booked := bookedBy(after, act)
		return booked
	},
}
