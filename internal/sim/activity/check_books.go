package activity

import (
	"fmt"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
)

// entry is a statement line with the label and the cause of its payment.
type entry struct {
	ledger.Entry
	label string
	cause record.ID
}

// entriesOf returns an account's statement for one closed period.
func entriesOf(s *coop.Acts, k ledger.AccountKey, n period.PeriodNumber) (opening int64, all []entry) {
	f, _ := s.Books.Figures.Get(period.FiguresKey{Period: n, Account: k})
	for e, p := range s.Ledger.Statement(k, f.FirstEntry) {
		if uint64(len(all)) == f.EndEntry-f.FirstEntry {
			break
		}
		label, _ := s.Ledger.Labels.Get(p.ID)
		all = append(all, entry{e, label, p.For})
	}
	return f.Opening, all
}

// checkLevies recomputes the dues and the demurrage of every closed period from the statements.
func checkLevies(s *coop.Acts) error {
	for n, period := range s.Books.Periods.All() {
		for id, m := range s.People.Members.All() {
			lowest, entries := entriesOf(s, ledger.AccountKey{Unit: s.People.Units[0].Code, Owner: id}, n)
			paid := map[string]int64{}
			for _, e := range entries {
				if e.cause == period.ID {
					paid[e.label] -= e.Change
				} else if len(paid) == 0 {
					lowest = min(lowest, e.Balance)
				}
			}
			// Someone who is no longer a full member may not have been one when the period closed.
			want := max(lowest-demurrageFloor, 0) * demurrageRate / 1_000_000
			if got := paid["levy/demurrage"]; got != want && (got != 0 || !m.Gone()) {
				return fmt.Errorf("%s paid %d of demurrage in period %d, want %d", m.Name, got, n, want)
			}
			if got := paid["levy/dues"]; got != dues && (got != 0 || (m.Full() && m.Admitted == s.People.Coop)) {
				return fmt.Errorf("%s paid %d of dues in period %d", m.Name, got, n)
			}
		}
	}
	return nil
}

// checkDividends recomputes each member's weight from the statements, and checks that every portion is within one
// minor unit of its exact share.
func checkDividends(s *coop.Acts) error {
	for _, d := range s.Books.Dividends.All() {
		total := int64(0)
		for p := range s.Books.PortionsOf(d.ID) {
			weight := int64(0)
			for n := d.Terms.From; n <= d.Terms.To; n++ {
				k := ledger.AccountKey{Unit: d.Terms.Unit, Owner: p.Member}
				weight += purchasesIn(s, k, n)
				if d.Terms.Deals {
					f, _ := s.Books.Figures.Get(period.FiguresKey{Period: n, Account: k})
					weight += f.Deals
				}
			}
			floor := d.Terms.Amount * weight / d.Weight
			total += p.Amount
			if p.Weight != weight || (p.Amount != floor && p.Amount != floor+1) {
				return fmt.Errorf("the portion %+v should have the weight %d and about %d", p, weight, floor)
			}
		}
		if total != d.Terms.Amount {
			return fmt.Errorf("a dividend of %d paid %d", d.Terms.Amount, total)
		}
	}
	return nil
}

// purchasesIn sums an account's purchases that were charged in a period or moved to it, less those that were moved out.
func purchasesIn(s *coop.Acts, k ledger.AccountKey, n period.PeriodNumber) (sum int64) {
	purchase := map[string]bool{"order/charge": true, "order/refund": true, "shelf/take": true, "shelf/refund": true}
	charged := map[record.ID]bool{}
	_, entries := entriesOf(s, k, n)
	for _, e := range entries {
		charged[e.Payment] = true
	}
	for e, p := range s.Ledger.Statement(k, 0) {
		label, _ := s.Ledger.Labels.Get(p.ID)
		p.From = k.Owner
		if purchase[label] && charged[p.ID] != s.Books.IsRedated(p, n) {
			sum -= e.Change
		}
	}
	return sum
}
