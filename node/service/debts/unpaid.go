package debts

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sale"
	"coop/crdt/rules/year"
	"coop/crdt/text"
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

// AllUnpaid returns everything that is waiting for a bank line, oldest first.
func AllUnpaid(s *coop.State) []Unpaid {
	all := slices.Concat(UnpaiDOfSuppliers(s), UnpaidSales(s), unpaidOfPeople(s), AllUnpaidDues(s), UnpaidWages(s))
	for _, u := range UntransferredClaims(s) { // what the member has spent is no longer owed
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

func UnpaiDOfSuppliers(s *coop.State) []Unpaid { return unpaidOfOwners(s, ledger.OwnerSupplier) }

func unpaidOfOwners(s *coop.State, kind ledger.OwnerKind) (all []Unpaid) {
	ordering := map[record.ID]bool{}
	for o := range s.Orders.Active() {
		ordering[o.Supplier] = true
	}
	for id, o := range s.Ledger.Owners.All() {
		if o.Kind != kind {
			continue
		}
		for _, unit := range view.Units(s) {
			if !ordering[id] && OwedTo(s, unit, id) == 0 {
				continue
			}
			for _, owed := range OwedIn(s, ledger.AccountKey{Unit: unit, Owner: id}, math.MaxInt) {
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
func UntransferredClaims(s *coop.State) (all []Unpaid) {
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

// MaybePaid returns the posted lines that may have paid u before it was entered, nearest first. They are either
// unidentified or count as income or spending, which u then does a second time. They have its amount, or else are no
// older than u and pay its supplier; see [paysSupplier].
func MaybePaid(s *coop.State, owed *OwedCache, u Unpaid) (found []bank.Key) {
	if u.Kind == "transfer" || u.Day == 0 {
		return nil
	}
	if u.Kind == "dues" && !owed.hasDuesLines(s) {
		return nil
	}
	pays := paysSupplier(s, owed, u)
	for _, a := range accounts.BankAccounts(s) {
		first := u.Day - maxPaidBefore
		if final := s.Years.FinalThrough(); u.Day > final || (u.Kind != "invoice" && u.Kind != "claim") {
			first = max(first, final+1)
		}
		for k, versions := range s.Bank.Posted.From(bank.Key{Account: a.ID, Day: first, Amount: -ledger.MaxAmount}) {
			if k.Account != a.ID || a.Unit != u.Unit || k.Day > u.Day+maxPaidAfter {
				break
			}
			fits := k.Amount == u.Left || (k.Day >= u.Day && k.Amount < 0 == (u.Left < 0) && pays(k))
			if k.N != 0 && fits && couldPay(s, bank.Line{Key: k, Posted: true, Versions: versions}, u) {
				found = append(found, k)
			}
		}
	}
	distance := func(k bank.Key) bank.Day { return max(k.Day-u.Day, u.Day-k.Day) }
	slices.SortStableFunc(found, func(a, b bank.Key) int { return cmp.Compare(distance(a), distance(b)) })
	return found[:min(len(found), maxSimilarPaid)]
}

// paysSupplier returns a test for lines that may pay a part of a supplier's debt u, or u with its neighbours. Such a
// line has the supplier's name as its description, or the sum of consecutive debts as its amount.
func paysSupplier(s *coop.State, owed *OwedCache, u Unpaid) func(bank.Key) bool {
	if owner, _ := s.Ledger.Owners.Get(u.Party); owner.Kind != ledger.OwnerSupplier {
		return func(bank.Key) bool { return false }
	}
	debts := slices.Clone(owed.In(s, ledger.AccountKey{Unit: u.Unit, Owner: u.Party}))
	debts = slices.DeleteFunc(debts, func(o Owed) bool { return o.Left == 0 })
	sums := map[int64]bool{}
	for first := range slices.IndexFunc(debts, func(o Owed) bool { return -o.Left == u.Left }) + 1 {
		sum, covered := int64(0), false
		for _, o := range debts[first:] {
			sum, covered = sum-o.Left, covered || -o.Left == u.Left
			sums[sum] = sums[sum] || covered
		}
	}
	name := text.Fold(view.NameOf(s, u.Party))
	return func(k bank.Key) bool {
		attached, _ := s.Attached.Get(s.Bank.PurposeOf(k).Document)
		return sums[k.Amount] || strings.HasPrefix(text.Fold(attached.Description)+" ", name+" ")
	}
}

func couldPay(s *coop.State, l bank.Line, u Unpaid) bool {
	other, purpose := l.Versions[0].Other, s.Bank.PurposeOf(l.Key)
	if u.Kind == "dues" && !IsForDues(s, purpose) { // many members owe the same amount
		return false
	}
	v, _ := s.Invoices.Invoices.Get(u.ID)
	if code, _, _ := accounts.SoleCategory(purpose.Split); code == "wages" && cmp.Or(v.Direct.Category, code) != code {
		return false
	}
	counted := s.Ledger.IsFund(s.People, other) || (other == u.Party && len(purpose.Split) > 0)
	return !purpose.ForSale() && !IsChanging(s, l.Key) && (counted || l.Unidentified(bank.SuspenseID(s.People.Coop)))
}

// IsChanging reports whether a treasurer has signed something else for a posted line.
func IsChanging(s *coop.State, k bank.Key) bool {
	if s.Bank.Reassigning.Has(k) || s.Bank.Divided(k) {
		return true
	}
	for c := range s.Bank.CorrectionsOf(s.Bank.PaymentOf(k)) {
		return c.Open() && c.Status != bank.StatusObjected
	}
	return false
}

// PayableFrom returns the first day on which a line is expected to pay u. Pay is often sent before its month ends.
func (u Unpaid) PayableFrom() bank.Day {
	if u.Kind == "wage" {
		return bank.DayOf(year.MonthOf(u.Day).Start())
	}
	return u.Day
}
