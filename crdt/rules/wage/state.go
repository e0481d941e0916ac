// Package wage holds the rules for workers' pay. See docs/protocol/pay.md.
//
// The members decide each [Rate]. A treasurer enters a month's [List], and a second signature books it. The rules
// compute no pay, because the figures come from a payroll office.
//
// # Invariants
//
// Each confirmed minute is either in the backlog of unpaid hours or on exactly one slip. What was posted for a month
// adds up to its booked list. Nothing is posted to a person's own account.
package wage

import (
	"iter"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/year"
	"coop/crdt/table"
)

// Slip is one worker's row of a [List]. Its amounts are in minor units.
type Slip struct {
	_        struct{}  `cbor:",toarray"`
	Worker   record.ID `field:"1"`
	Gross    int64     `field:"2"`
	Net      int64     `field:"3"` // above Gross if tax is refunded
	Employer int64     `field:"4"` // the employer's contributions, on top of Gross
	Advance  int64     `field:"5"` // the part of Net that the worker has received already

	// Two parts of Gross, which can be negative. The rest is the pay for the slip's work at the worker's rates.
	Back  int64 `field:"6"` // for other lists, whose rates changed after they were entered
	Extra int64 `field:"7"` // added by the treasurer, such as a supplement

	// Earlier is the part of Gross and Employer that is for hours up to [List.Before]. It can be negative.
	Earlier int64 `field:"8"`
}

// List is one version of a month's pay list.
type List struct {
	_      struct{} `cbor:",toarray"`
	Day    bank.Day // its accounting day, which gives the month
	Before bank.Day // the last day of the financial year before, on which each [Slip.Earlier] counts, or 0
	Unit   string
	Slips  []Slip // sorted by worker; a waiting version without any cancels the booked one

	Record     record.ID // the act that entered this version
	By, Second record.ID // the signers

	Register member.Row // the length of the register of members when the first version was entered
}

// Month returns the month that l pays for.
func (l List) Month() period.Month { return year.MonthOf(l.Day) }

// ID returns the ID that all versions of l share.
func (l List) ID() record.ID { return ListID(l.Month()) }

// ListID returns the ID of a month's list.
func ListID(m period.Month) record.ID {
	return ledger.DerivedID(record.ID{}, "wage/list", ledger.PartyOf(m))
}

// SlipOf returns a worker's slip.
func (l List) SlipOf(worker record.ID) (Slip, bool) {
	i, ok := slices.BinarySearchFunc(l.Slips, worker, func(s Slip, id record.ID) int { return s.Worker.Compare(id) })
	if !ok {
		return Slip{Worker: worker}, false
	}
	return l.Slips[i], true
}

// Deductions returns what l makes the co-op owe in tax and contributions. Refunds can make it negative.
func (l List) Deductions() (sum int64) {
	for _, s := range l.Slips {
		sum += s.Gross - s.Net + s.Employer
	}
	return sum
}

func (l List) workers() (all []record.ID) {
	for _, s := range l.Slips {
		all = append(all, s.Worker)
	}
	return all
}

// Debt is a transfer that a booked list calls for. A bank line can name it; see [bank.Paid].
type Debt struct {
	_      struct{} `cbor:",toarray"`
	ID     record.ID
	Worker record.ID // zero for the list's deductions
	Day    bank.Day
	Unit   string
	Amount int64 // minor units; 0 once it is cancelled, and negative for deductions that are refunded
}

// DebtID returns the ID of a worker's [Debt] in a list. For the zero ID, it returns that of the deductions.
func DebtID(list, worker record.ID) record.ID { return ledger.DerivedID(list, "wage/debt", worker) }

// AccountID returns the account of what the co-op owes a worker in pay. For the zero ID, it returns the account of
// all deductions.
func AccountID(worker record.ID) record.ID { return ledger.PayAccount(worker) }

// openAccount opens the account of [AccountID], or updates its name.
func openAccount(people *member.State, l *ledger.State, worker record.ID) {
	name := "Payroll deductions"
	if m, ok := people.Members.Get(worker); ok {
		name = "Pay: " + m.Name
	}
	l.PutOwner(ledger.Owner{ID: AccountID(worker), Kind: ledger.OwnerPay, Name: name})
}

// State holds rates of pay and pay lists at one position in the log.
type State struct {
	Rates   table.Table[table.Link, Rate] // under their scope, ranked by their first day
	Booked  table.Table[record.ID, List]  // by ID
	Waiting table.Table[record.ID, List]  // by ID, the versions that lack their second signature
	Debts   table.Table[record.ID, Debt]

	debtsOf table.Index                          // by account, ranked by month
	hours   table.Table[record.ID, []hours.Item] // by [DebtID], of the slips that are booked or waiting; see [addedID]
	classes table.Table[table.Link, string]      // under a person, the class that they had before a day; see [votesID]
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any {
	return []table.Any{
		table.Of(&s.Rates), table.Of(&s.Booked), table.Of(&s.Waiting), table.Of(&s.Debts), table.Of(&s.debtsOf),
		table.Of(&s.hours), table.Of(&s.classes),
	}
}

// Latest returns the waiting version of a list, or else the booked one.
func (s *State) Latest(id record.ID) (List, bool) {
	if l, ok := s.Waiting.Get(id); ok {
		return l, true
	}
	return s.Booked.Get(id)
}

// HoursOf returns the hours of a worker's slip. The result is false if no current version of the list has the worker.
func (s *State) HoursOf(list, worker record.ID) ([]hours.Item, bool) {
	return s.hours.Get(DebtID(list, worker))
}

// BookedHoursOf returns the hours of a booked slip, without those that a waiting correction adds.
func (s *State) BookedHoursOf(list, worker record.ID) []hours.Item {
	all, _ := s.HoursOf(list, worker)
	added, _ := s.hours.Get(addedID(DebtID(list, worker)))
	return append([]hours.Item(nil), all[:len(all)-len(added)]...)
}

// DebtsOf iterates over the debts of an account, oldest first.
func (s *State) DebtsOf(account record.ID) iter.Seq[Debt] {
	return func(yield func(Debt) bool) {
		for l := range table.Linked(s.debtsOf, account) {
			if d, _ := s.Debts.Get(l.ID); !yield(d) {
				return
			}
		}
	}
}
