package debts

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sale"
	"coop/crdt/rules/year"
	"coop/node/service/accounts"
	"coop/node/view"
)

const (
	MaxUnpaid      = 200 // claims and sales that are looked at, newest first
	maxPaidBefore  = 45  // days before a debt on which its payment is looked for
	maxPaidAfter   = 90  // days after it
	maxSimilarPaid = 3   // lines that are offered as its payment
)

// Unpaid is something that a bank line can pay. Its amounts have the line's sign, so they are negative if the co-op
// has to pay.
type Unpaid struct {
	Kind        string // invoice, order, claim, dues, wage, sale, payout, transfer or balance
	ID          record.ID
	Party       record.ID // the counter-account; for a transfer, the account that has booked its side
	What        *reason.Reason
	Day         bank.Day
	Unit        string
	Total, Left int64
}

// PayableFrom returns the first day on which a line is expected to pay u. Pay is often sent before its month ends.
func (u Unpaid) PayableFrom() bank.Day {
	if u.Kind == "wage" {
		return bank.DayOf(year.MonthOf(u.Day).Start())
	}
	return u.Day
}

// MayBePaidBetween reports whether [MaybePaid] looks for u's payment on any of the days from first to last.
func (u Unpaid) MayBePaidBetween(first, last bank.Day) bool {
	return u.Day-maxPaidBefore <= last && first <= u.Day+maxPaidAfter
}

// AllUnpaid returns everything that is waiting for a bank line, oldest first.
func AllUnpaid(s *coop.State) []Unpaid { return new(OwedCache).findUnpaid(s) }

// AllUnpaid is like the function [AllUnpaid]. The caller must not change the result.
func (c *OwedCache) AllUnpaid(s *coop.State) []Unpaid {
	if c.allUnpaid == nil {
		c.allUnpaid = append([]Unpaid{}, c.findUnpaid(s)...)
	}
	return c.allUnpaid
}

func (c *OwedCache) findUnpaid(s *coop.State) []Unpaid {
	all := slices.Concat(c.UnpaidOfSuppliers(s), UnpaidSales(s), unpaidOfPeople(s), AllUnpaidDues(s), c.UnpaidWages(s))
	for _, u := range c.claimsBeyondPayouts(s) { // what the member has spent is no longer owed
		free := bank.Withdrawable(s.Ledger, ledger.AccountKey{Unit: u.Unit, Owner: u.Party})
		m, _ := s.People.Members.Get(u.Party)
		inBalance := s.People.HasLeft(m) && s.People.Has(member.BooksInAnyOrder)
		if free > 0 && !inBalance {
			all = append(all, u)
		}
	}
	for _, l := range LooseLines(s, view.MaxTaskScan) {
		if l.IsTransfer() {
			account, _ := s.Ledger.Owners.Get(l.Account)
			all = append(all, Unpaid{"transfer", l.Account, l.Account, reason.New("unpaid/transfer", l.Account, l.To),
				l.Day, account.Unit, -l.Amount, -l.Amount})
		}
	}
	slices.SortStableFunc(all, func(a, b Unpaid) int { return cmp.Compare(a.Day, b.Day) })
	return all
}

// UnpaidOfSuppliers returns the open debts in the accounts of suppliers and customers.
func (c *OwedCache) UnpaidOfSuppliers(s *coop.State) []Unpaid {
	return c.unpaidOfOwners(s, ledger.OwnerSupplier)
}

func (c *OwedCache) unpaidOfOwners(s *coop.State, kind ledger.OwnerKind) (all []Unpaid) {
	ordering := map[record.ID]bool{}
	for o := range s.Orders.Active() {
		ordering[o.Supplier] = true
	}
	for id, o := range s.Ledger.CurrentOwners() {
		if o.Kind != kind {
			continue
		}
		for _, unit := range view.Units(s) {
			k := ledger.AccountKey{Unit: unit, Owner: id}
			if !ordering[id] && c.OwedTo(s, k) == 0 {
				continue
			}
			for _, owed := range c.In(s, k) {
				if owed.Left != 0 {
					all = append(all, unpaidDebt(s, id, unit, owed))
				}
			}
		}
	}
	return all
}

func unpaidDebt(s *coop.State, party record.ID, unit string, o Owed) Unpaid {
	u := Unpaid{"balance", party, party, reason.New("unpaid/balance", party), o.Day, unit, -o.Total, -o.Left}
	if v, ok := s.Invoices.Invoices.Get(o.Cause); ok {
		u.Kind, u.ID, u.What = "invoice", v.ID, reason.New("unpaid/invoice", party, cmp.Or(v.Number, v.Day.String()))
	} else if c, ok := s.Funds.Claims.Get(o.Cause); ok {
		u.Kind, u.ID, u.What = "claim", c.ID, reason.New("unpaid/claim", party, c.Text)
	} else if debt, ok := s.Wages.Debts.Get(o.Cause); ok {
		u.Kind, u.ID, u.What = "wage", debt.ID, DescribeWage(debt)
	} else if x, ok := s.Orders.Orders.Get(o.Cause); ok {
		u.Kind, u.ID, u.What = "order", x.ID, reason.New("unpaid/order", party, x.Title)
		for v := range s.Invoices.Of(x.ID) {
			u.What = reason.New("unpaid/invoice", party, cmp.Or(v.Number, x.Title))
		}
	}
	return u
}

// UntransferredClaims returns the latest claims that were credited to people, and not transferred to them in full.
// The caller must not change the result.
func (c *OwedCache) UntransferredClaims(s *coop.State) []Unpaid {
	if c.claims == nil {
		c.claims = append([]Unpaid{}, findUntransferredClaims(s)...)
	}
	return c.claims
}

func findUntransferredClaims(s *coop.State) (all []Unpaid) {
	seen := map[ledger.AccountKey]bool{}
	for c := range view.FirstOf(s.Funds.AllClaims(), MaxUnpaid) {
		k := ledger.AccountKey{Unit: c.Unit, Owner: c.Payee}
		if c.Status != fund.Paid || seen[k] || !s.People.Members.Has(c.Payee) {
			continue
		}
		seen[k] = true
		for _, owed := range OwedIn(s, k, maxOwedScan) {
			if owed.Left > 0 {
				all = append(all, unpaidDebt(s, k.Owner, k.Unit, owed))
			}
		}
	}
	return all
}

// UnpaidSales returns the latest unfinished sales for which a payment or a refund is due.
func UnpaidSales(s *coop.State) (all []Unpaid) {
	for x := range view.FirstOf(s.Sales.Unfinished(), MaxUnpaid) {
		if x.Due() != 0 {
			all = append(all, UnpaidSale(x))
		}
	}
	return all
}

// UnpaidSale describes what is due for a sale.
func UnpaidSale(x sale.Sale) Unpaid {
	what := reason.New("unpaid/sale", view.SaleReference(x.Source))
	return Unpaid{"sale", x.ID, x.Payee, what, view.DayAt(x.Time), x.Unit, x.Amount, x.Due()}
}

// BeingCorrected returns what open corrections would take from people's balances, beyond what is reserved for them.
func BeingCorrected(s *coop.State) map[ledger.AccountKey]int64 {
	sums := map[ledger.AccountKey]int64{}
	for c := range s.Bank.OpenCorrections() {
		reserved := c.IsPayout() && c.Status == bank.StatusAsking
		if c.Debtor != (record.ID{}) && c.Status != bank.StatusObjected && !reserved && c.Was.Shares == "" {
			sum := accounts.CorrectedAmount(s, c)
			sums[ledger.AccountKey{Unit: sum.Unit, Owner: c.Debtor}] += sum.N
		}
	}
	return sums
}

// unpaidOfPeople returns the open payouts, and the balances of those who have left.
func unpaidOfPeople(s *coop.State) (all []Unpaid) {
	for _, p := range s.Bank.Payouts.All() {
		what := reason.New("unpaid/payout", p.Member)
		all = append(all, Unpaid{"payout", p.ID, p.Member, what, view.DayAt(p.Time), p.Unit, -p.Amount, -p.Amount})
	}
	leaving := BeingCorrected(s)
	for k, n := range s.Bank.Reservations() {
		leaving[k] += n
	}
	for id, m := range s.People.Members.All() {
		if !s.People.HasLeft(m) || !s.People.Has(member.BooksInAnyOrder) {
			continue
		}
		for _, unit := range view.Units(s) {
			k := ledger.AccountKey{Unit: unit, Owner: id}
			if n := s.Ledger.Account(k).Balance - leaving[k]; n != 0 {
				all = append(all, Unpaid{"balance", id, id, reason.New("unpaid/leaver", id), 0, unit, -n, -n})
			}
		}
	}
	return all
}

// FindPayee returns what to type as a counter-account in order to pay a sale, a payout or the debts of [FindDebts],
// given by ID prefix. The result is false for anything else, such as the name of an account.
func FindPayee(s *coop.State, typed string) (string, bool) {
	none := reason.New("bank/which-other")
	if _, err := view.FindAccount(s, typed); err == nil {
		return typed, false
	}
	if x, err := view.FindRow(s.Sales.Sales, typed, none); err == nil {
		return view.SaleReference(x.Source), true
	}
	if debts, _ := FindDebts(s, typed); len(debts) > 0 {
		return debts[0].Party.String(), true
	}
	if p, err := view.FindRow(s.Bank.Payouts, typed, none); err == nil {
		return p.Member.String(), true
	}
	return typed, false
}
