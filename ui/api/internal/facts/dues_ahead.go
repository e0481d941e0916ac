package facts

import (
	"cmp"
	"slices"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/desk"
	"coop/node/report"
)

// DebtsAfterDues returns what members will owe once the open period charges its dues, the largest amount first. These
// are the arrears of a co-op whose dues are payable in advance. It leaves out those who pay none.
func DebtsAfterDues(v *desk.View, unit string) (all []report.Debt) {
	s := v.State.Committed
	if open, ok := s.Books.Open(s.People); !ok || v.Today() < bank.DayOf(open.First.Start()) {
		return nil
	}
	for id, m := range s.People.Members.All() {
		var dues int64
		for _, l := range s.BooksEnv().LeviesOf(id) {
			if l.Kind == ledger.LevyDues && l.Unit == unit && m.Full() {
				dues += l.Amount
			}
		}
		if owed := dues - s.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: id}).Balance; dues > 0 && owed > 0 {
			all = append(all, report.Debt{Owner: id, Amount: owed})
		}
	}
	slices.SortStableFunc(all, func(x, y report.Debt) int { return cmp.Compare(y.Amount, x.Amount) })
	return all
}
