package activity

import (
	"fmt"
	"math"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
)

// stateChecks lists the invariants that hold whatever was written.
var stateChecks = []func(*coop.Acts) error{
	checkBookings, checkPaymentIndex,
	CheckMoney, checkStatements, checkRefunds, checkOrders, checkBankLines, checkShares, checkPeriods, checkCosts,
	checkItems, checkSecrecy, checkPaidHours, checkWages,
	checkYears, CheckBoards,
	checkInvoices, checkHours, checkOrderCosts, checkSales,
}

// CheckState returns an error if the state breaks an invariant. Unlike [Check], it makes no assumption about the
// records.
func CheckState(s *coop.Acts) error {
	for _, check := range stateChecks {
		if err := check(s); err != nil {
			return err
		}
	}
	return nil
}

// checkStatements checks that the entries of each account lead to its balance.
func checkStatements(s *coop.Acts) error {
	for k, account := range s.Ledger.Accounts.All() {
		balance := int64(0)
		for e := range s.Ledger.Statement(k, 0) {
			if balance += e.Change; e.Balance != balance {
				return fmt.Errorf("an entry of %s says %d, not %d", k.Owner.Short(), e.Balance, balance)
			}
		}
		if balance != account.Balance {
			return fmt.Errorf("%s has %d, and its entries add up to %d", k.Owner.Short(), account.Balance, balance)
		}
	}
	return nil
}

// checkPaymentIndex compares each party's payments, and the corrections, with a scan of the ledger.
func checkPaymentIndex(s *coop.Acts) error {
	byParty := map[record.ID][]ledger.Payment{}
	for p := range s.Ledger.Latest(math.MaxUint64) {
		for _, party := range slices.Compact([]record.ID{p.From, p.To}) {
			byParty[party] = append(byParty[party], p)
		}
	}
	for party, all := range byParty {
		for _, want := range [][]ledger.Payment{all, all[len(all)/2:]} {
			if got := slices.Collect(s.Ledger.LatestOf(party, want[0].Number)); !slices.Equal(got, want) {
				return fmt.Errorf("the index has %d payments of %s, not %d", len(got), party.Short(), len(want))
			}
		}
	}
	for id, target := range s.Books.Corrections.All() {
		if p, _ := s.Ledger.Payments.Get(id); !slices.Contains(slices.Collect(s.Ledger.CorrectionsOf(target)), p) {
			return fmt.Errorf("the index lacks the correction %s of %s", id.Short(), target.Short())
		}
	}
	return nil
}

// checkRefunds checks that the refunds of each payment add up, to at most its amount.
func checkRefunds(s *coop.Acts) error {
	for id := range s.Ledger.Returned.All() {
		p, _ := s.Ledger.Payments.Get(id)
		refunded := int64(0)
		for _, reversal := range s.Ledger.Reversals(p) {
			r, _ := s.Ledger.Payments.Get(reversal)
			refunded += r.Amount
		}
		if returned, _ := s.Ledger.Returned.Get(id); refunded > p.Amount || refunded != returned {
			return fmt.Errorf("%d of the payment %s of %d were refunded", refunded, id.Short(), p.Amount)
		}
	}
	return nil
}

// checkBankLines checks that only posted lines move real money, and that two people signed each.
func checkBankLines(s *coop.Acts) error {
	for id := range s.Bank.Accounts.All() {
		held := int64(0)
		for l := range s.Bank.PostedLines(id) {
			held += l.Amount
			if len(l.Versions) != 2 || l.Versions[0].By == l.Versions[1].By {
				return fmt.Errorf("the posted line %+v lacks a second signer", l)
			}
		}
		owner, _ := s.Ledger.Owners.Get(id)
		if balance := s.Ledger.Account(ledger.AccountKey{Unit: owner.Unit, Owner: id}).Balance; balance != -held {
			return fmt.Errorf("%s has a balance of %d and lines of %d", owner.Name, balance, held)
		}
	}
	return nil
}

// checkShares checks that the register of shares adds up.
func checkShares(s *coop.Acts) error {
	held := map[period.ShareCode]int64{}
	for k, h := range s.Books.Holdings.All() {
		held[k.Code] += h.Count
		if h.Returning < 0 || h.Returning > h.Count {
			return fmt.Errorf("%d of %d shares are under notice", h.Returning, h.Count)
		}
	}
	for code, class := range s.Books.Classes.All() {
		if class.Issued != held[code] {
			return fmt.Errorf("%d shares of class %s were issued, and members hold %d", class.Issued, code, held[code])
		}
	}
	return nil
}

// checkPeriods checks that each closed period balances, begins where the one before it ended, and has its digest.
func checkPeriods(s *coop.Acts) error {
	closing := map[ledger.AccountKey]int64{}
	for n, period := range s.Books.Periods.All() {
		sums := map[string]int64{}
		for k, f := range s.Books.FiguresOf(n) {
			if f.Opening != closing[k] || f.Closing-f.Opening != f.In-f.Out {
				return fmt.Errorf("period %d: the figures %+v do not follow from %d", n, f, closing[k])
			}
			closing[k] = f.Closing
			sums[k.Unit] += f.Closing
		}
		for _, unit := range s.People.Units {
			if sums[unit.Code] != 0 {
				return fmt.Errorf("period %d: the balances in %s add up to %d", n, unit.Code, sums[unit.Code])
			}
		}
		if period.Digest != s.Books.Digest(s.People.Coop, n) {
			return fmt.Errorf("period %d changed after it was closed", n)
		}
	}
	return nil
}
