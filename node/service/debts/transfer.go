package debts

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/node/service/accounts"
	"coop/node/view"
)

// The most days between the two sides of a transfer, if a signer has called it one and if not.
const (
	maxTransferDays = 31
	maxGuessedDays  = 7
)

// LooseLine is a line whose money is in suspense: it is unidentified, or one side of a transfer between the co-op's
// own accounts.
type LooseLine struct {
	bank.Line
	To record.ID // the other account of a transfer, or zero
}

// IsTransfer reports whether l names another of the co-op's accounts.
func (l LooseLine) IsTransfer() bool { return l.To != record.ID{} }

// pairs reports whether l and o, which have opposite amounts, are the two sides of one transfer.
func (l LooseLine) pairs(o LooseLine) bool {
	days := bank.Day(maxGuessedDays)
	if l.IsTransfer() || o.IsTransfer() {
		days = maxTransferDays
	}
	return l.Account != o.Account && max(l.Day-o.Day, o.Day-l.Day) <= days &&
		(!l.IsTransfer() || l.To == o.Account) && (!o.IsTransfer() || o.To == l.Account)
}

// LooseLines returns the lines in suspense that have no other side, oldest first. It looks at the waiting lines of each
// account and its latest posted ones, up to limit of each.
func LooseLines(s *coop.State, limit int) (all []LooseLine) {
	suspense, units := bank.SuspenseID(s.People.Coop), map[record.ID]string{}
	add := func(l bank.Line) {
		if other := l.Versions[0].Other; s.Bank.Accounts.Has(other) {
			all = append(all, LooseLine{l, other})
		} else if l.Unidentified(suspense) {
			all = append(all, LooseLine{Line: l})
		}
	}
	for _, a := range accounts.BankAccounts(s) {
		units[a.ID] = a.Unit
		for l := range view.FirstOf(s.Bank.PostedLines(a.ID), limit) {
			add(l)
		}
		for l := range view.FirstOf(s.Bank.WaitingLines(a.ID), limit) {
			add(l)
		}
	}
	slices.SortStableFunc(all, func(a, b LooseLine) int { return int(a.Day - b.Day) })
	unpaired, paired := map[int64][]int{}, map[bank.Key]bool{}
	for i, l := range all {
		others := unpaired[-l.Amount]
		j := slices.IndexFunc(others, func(j int) bool {
			return units[l.Account] == units[all[j].Account] && l.pairs(all[j])
		})
		if j < 0 {
			unpaired[l.Amount] = append(unpaired[l.Amount], i)
			continue
		}
		paired[l.Key], paired[all[others[j]].Key] = true, true
		unpaired[-l.Amount] = slices.Delete(others, j, j+1)
	}
	return slices.DeleteFunc(all, func(l LooseLine) bool { return paired[l.Key] })
}
