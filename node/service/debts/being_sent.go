package debts

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
	"coop/node/view"
)

// Money has left the bank before its line gets the second signature. This file keeps such money, and money that a
// payout has taken over, from being offered for another transfer.

// BeingSent returns what the lines that wait for a second signature pay to each counter-account. It leaves out those
// with a category, which settle nothing.
func BeingSent(s *coop.State) map[ledger.AccountKey]int64 {
	sums := map[ledger.AccountKey]int64{}
	for _, lines := range []table.Table[bank.Key, []bank.Version]{s.Bank.Waiting, s.Bank.Reassigning} {
		for k, versions := range lines.All() {
			first := versions[0]
			if k.Amount < 0 && k.N != 0 && s.Bank.SignedPurpose(k, first.By).TakesPays() {
				account, _ := s.Ledger.Owners.Get(k.Account)
				sums[ledger.AccountKey{Unit: account.Unit, Owner: first.Other}] -= k.Amount
			}
		}
	}
	return sums
}

// IsSent reports whether the co-op has to pay u, and lines that are not booked yet pay all that is left of it.
func (p *Pairer) IsSent(u Unpaid) bool {
	if u.Kind == "payout" {
		return IsPayoutSent(p.state, u.ID)
	}
	if u.Kind == "balance" && p.state.People.Members.Has(u.Party) { // a line names no former member's balance
		return u.Left < 0 && BeingSent(p.state)[ledger.AccountKey{Unit: u.Unit, Owner: u.Party}] >= -u.Left
	}
	return u.Left < 0 && p.untaken(u.ID, u.Left) == 0
}

// IsPayoutSent reports whether a line that waits for its second signature pays an open payout.
func IsPayoutSent(s *coop.State, payout record.ID) bool {
	_, named := s.Bank.LinePaying(s.People, payout)
	return named
}

// claimsBeyondPayouts is [OwedCache.UntransferredClaims], less what the payees' open payouts will pay. It pairs the two
// as [OwedIn] does once the payouts are booked.
func (c *OwedCache) claimsBeyondPayouts(s *coop.State) []Unpaid {
	claims := slices.Clone(c.UntransferredClaims(s))
	payouts := map[ledger.AccountKey][]Owed{}
	for _, p := range s.Bank.Payouts.All() {
		k := ledger.AccountKey{Unit: p.Unit, Owner: p.Member}
		payouts[k] = append(payouts[k], Owed{Day: view.DayAt(p.Time), Total: -p.Amount, Left: -p.Amount})
	}
	for k, all := range payouts {
		for _, u := range claims {
			if u.Party == k.Owner && u.Unit == k.Unit {
				all = append(all, Owed{Cause: u.ID, Day: u.Day, Total: -u.Total, Left: -u.Left})
			}
		}
		slices.SortStableFunc(all, func(a, b Owed) int { return cmp.Compare(a.Day, b.Day) })
		offset(all, true)
		for _, o := range all {
			if at := slices.IndexFunc(claims, func(u Unpaid) bool { return u.ID == o.Cause }); at >= 0 {
				claims[at].Left = -o.Left
			}
		}
	}
	return slices.DeleteFunc(claims, func(u Unpaid) bool { return u.Left == 0 })
}
