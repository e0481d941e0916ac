package payments

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/purchase"
	"coop/node/view"
)

const (
	maxPurchaseScan   = 200 // invoices, claims, and lines of each account that are looked at, newest first
	maxDaysBeforeVote = 45  // how long before a budget's proposal a purchase can be offered for it
	maxDaysAfterVote  = 90  // how long after that proposal an amount alone suggests the budget
	maxBudgetTasks    = 20
)

// TaskAssignPurchase asks a treasurer whether a purchase was paid from a budget.
const TaskAssignPurchase view.TaskKind = "assign-purchase"

// BudgetSubject is the [view.Subject] of the purchases that use up a budget.
var BudgetSubject = view.Subject{
	Tasks:          []view.TaskSource{{Kind: TaskAssignPurchase, Find: assignPurchaseTasks}},
	DescribeRecord: describeAssignment,
}

// Purchase describes an invoice, a claim or a bank line for matching it with a budget.
type Purchase struct {
	purchase.Purchase
	Kind  string // invoice, claim or line
	What  *reason.Reason
	Day   bank.Day
	Unit  string
	Cost  purchase.Cost
	Payee record.ID // zero for a line that is booked to a fund
	Texts []string  // each may say what was bought, or where
}

// DescribePurchase returns a purchase as the books have it now.
func DescribePurchase(v *view.View, p purchase.Purchase) (out Purchase) {
	if p.IsLine() {
		out = describeLinePurchase(v, p.Line)
	} else if in, ok := v.State.Invoices.Invoices.Get(p.ID); ok {
		out = describeInvoicePurchase(v, in)
	} else {
		c, _ := v.State.Funds.Claims.Get(p.ID)
		out = describeClaimPurchase(v, c)
	}
	out.Purchase = p
	out.Cost = v.State.PurchaseEnv().CostOf(p)
	return out
}

func descriptionOf(v *view.View, document record.ID) string {
	attached, _ := v.State.Attached.Get(document)
	return attached.Description
}

func describeInvoicePurchase(v *view.View, in invoice.Invoice) Purchase {
	return Purchase{
		Kind: "invoice", What: reason.New("purchase/invoice", in.Supplier), Day: in.Day, Unit: in.Unit,
		Payee: in.Supplier, Texts: []string{view.NameOf(v.State, in.Supplier), descriptionOf(v, in.Document)},
	}
}

func describeClaimPurchase(v *view.View, c fund.Claim) Purchase {
	return Purchase{
		Kind: "claim", What: reason.New("purchase/claim", c.By, c.Text), Day: claimDay(v, c), Unit: c.Unit,
		Payee: c.Payee, Texts: []string{c.Text},
	}
}

func describeLinePurchase(v *view.View, k bank.Key) Purchase {
	books := &v.State.Bank
	account, _ := v.State.Ledger.Owners.Get(k.Account)
	out := Purchase{Kind: "line", What: reason.New("purchase/line", k.Account), Day: k.Day, Unit: account.Unit}
	purpose := books.PurposeOf(k)
	if l, ok := books.Line(k); ok && !l.Posted {
		purpose = books.SignedPurpose(k, l.Versions[0].By)
	}
	if description := descriptionOf(v, purpose.Document); description != "" {
		out.What = reason.New("purchase/described-line", k.Account, description)
		out.Texts = strings.Split(description, ": ") // an import joins the name and the bank's text
	}
	return out
}

// IsSpending reports whether a line with this counter-account and purpose is itself a cost or a refund. One that
// only settles a supplier's account is not: its invoice is.
func IsSpending(v *view.View, k bank.Key, other record.ID, p bank.Purpose) bool {
	return k.N != 0 && !p.ForSale() && (v.State.Ledger.IsFund(v.State.People, other) || len(p.Split) > 0)
}

// An OpenBudget is a budget line to which purchases can be assigned, and of which something is left.
type OpenBudget struct {
	Key ledger.BudgetKey
	ledger.Budget
	Purpose  string
	Proposed bank.Day
}

// OpenBudgets returns the open budgets by key. There are none under rules without [member.BudgetPurchases].
func OpenBudgets(v *view.View) []OpenBudget {
	return view.Memo(v, func() (all []OpenBudget) {
		if !v.State.People.Has(member.BudgetPurchases) {
			return nil
		}
		for key, b := range v.State.PurchaseEnv().AllBudgets {
			if b.Left() > 0 && purchase.TakesPurchases(b.Line) {
				p, _ := v.State.Proposals.Proposals.Get(key.Proposal)
				all = append(all, OpenBudget{key, b, view.LinePurpose(p, key.Line), view.DayAt(p.Opened)})
			}
		}
		return all
	})
}

// mayPay reports whether a purchase has the budget's unit, and is not for someone other than its recipient.
func (b OpenBudget) mayPay(v *view.View, p Purchase) bool {
	forAnyone := b.Line.Payee == v.State.People.Coop
	forAnother := p.Kind == "claim" && p.Payee != b.Line.Payee && v.State.People.Members.Has(p.Payee)
	return p.Unit == b.Line.Unit && p.Day >= b.Proposed-maxDaysBeforeVote && (forAnyone || !forAnother)
}

// isNamedBy reports whether one of a purchase's texts is part of the budget's purpose, or contains it. Only whole
// words count.
func (b OpenBudget) isNamedBy(p Purchase) bool {
	spaced := func(s string) string { return " " + strings.Join(view.NameWords(s), " ") + " " }
	purpose := spaced(b.Purpose)
	return slices.ContainsFunc(p.Texts, func(text string) bool {
		text = spaced(text)
		isEmpty := strings.TrimSpace(text) == "" || strings.TrimSpace(purpose) == ""
		return !isEmpty && (strings.Contains(purpose, text) || strings.Contains(text, purpose))
	})
}

// holds reports whether a cost is at most what is left of the budget, plus a tenth of its total.
func (b OpenBudget) holds(cost int64) bool { return cost <= b.Left()+b.Line.Total/10 }

// Suggests reports whether an unassigned purchase was probably made from the budget: it names the purpose, or it costs
// about what is left.
func (b OpenBudget) Suggests(p Purchase) bool {
	cost := p.Cost.Total()
	isNear := b.holds(cost) && 5*cost >= 4*b.Left() && b.Proposed <= p.Day && p.Day <= b.Proposed+maxDaysAfterVote
	return cost > 0 && (isNear || b.isNamedBy(p))
}

// fittingBudget returns the only open budget that a new purchase clearly belongs to.
func fittingBudget(v *view.View, p Purchase) (key ledger.BudgetKey, ok bool) {
	found, cost := 0, p.Cost.Total()
	for _, b := range OpenBudgets(v) {
		if cost > 0 && p.Day >= b.Proposed && b.mayPay(v, p) && b.holds(cost) && b.isNamedBy(p) {
			key = b.Key
			found++
		}
	}
	return key, found == 1
}

// UnassignedPurchases returns the latest purchases that an open budget may have paid, and of which nobody has said
// whether one has. They are sorted by day, the latest first.
func UnassignedPurchases(v *view.View, b OpenBudget) []Purchase {
	all := view.Memo(v, func() []Purchase { return findUnassigned(v) })
	return slices.DeleteFunc(slices.Clone(all), func(p Purchase) bool { return !b.mayPay(v, p) })
}

func findUnassigned(v *view.View) (all []Purchase) {
	s := v.State
	first := bank.Day(bank.MaxDay)
	for _, b := range OpenBudgets(v) {
		first = min(first, b.Proposed-maxDaysBeforeVote)
	}
	add := func(p purchase.Purchase, day bank.Day) {
		if day >= first && !s.Purchases.Assignments.Has(p.ID) && s.PurchaseEnv().CostOf(p).Total() != 0 {
			all = append(all, DescribePurchase(v, p))
		}
	}
	addLine := func(l bank.Line, p bank.Purpose) {
		whole, isPart := s.Bank.WholeOf(l.Key)
		counted, _ := s.Purchases.Assignments.Get(whole.Payment())
		countsWithWhole := isPart && counted.Budget != ledger.BudgetKey{}
		if IsSpending(v, l.Key, l.Versions[0].Other, p) && !countsWithWhole {
			add(purchase.OfLine(l.Key), l.Day)
		}
	}
	for in := range view.FirstOf(s.Invoices.From(record.ID{}), maxPurchaseScan) {
		if in.IsDirect() && !in.Direct.Issued && s.Invoices.DebtOf(in.ID) == in.ID {
			add(purchase.Purchase{ID: in.ID}, in.Day)
		}
	}
	for c := range view.FirstOf(s.Funds.AllClaims(), maxPurchaseScan) {
		add(purchase.Purchase{ID: c.ID}, claimDay(v, c))
	}
	for account := range s.Bank.Accounts.All() {
		for l := range view.FirstOf(s.Bank.WaitingLines(account), maxPurchaseScan) {
			addLine(l, s.Bank.SignedPurpose(l.Key, l.Versions[0].By))
		}
		for l := range view.FirstOf(s.Bank.PostedLines(account), maxPurchaseScan) {
			addLine(l, s.Bank.PurposeOf(l.Key))
		}
	}
	slices.SortStableFunc(all, func(a, b Purchase) int { return cmp.Compare(b.Day, a.Day) })
	return all
}

func assignPurchaseTasks(v *view.View) (list view.TaskList) {
	if !v.Me.Holds(member.Treasurer) {
		return list
	}
	for _, b := range OpenBudgets(v) {
		for _, p := range UnassignedPurchases(v, b) {
			if !b.Suggests(p) {
				continue
			}
			cost := reason.Amount{N: p.Cost.Total(), Unit: p.Unit}
			list.AddUpTo(maxBudgetTasks, view.Task{
				What:   reason.New("task/assign-purchase", p.What, cost, b.Purpose, p.ID, b.Key.Proposal, b.Key.Line),
				Budget: &b.Key, Amounts: []reason.Amount{cost},
			})
		}
	}
	return list
}

// checkNoPurchaseOpen refuses to pay an amount from a budget that a purchase has probably used already.
func checkNoPurchaseOpen(v *view.View, key ledger.BudgetKey, amount int64) error {
	at := slices.IndexFunc(OpenBudgets(v), func(b OpenBudget) bool { return b.Key == key })
	if at < 0 {
		return nil
	}
	b := OpenBudgets(v)[at]
	left := b.Left()
	for _, p := range UnassignedPurchases(v, b) {
		if !b.Suggests(p) {
			continue
		}
		left -= p.Cost.Total()
		if left < amount {
			cost := reason.Amount{N: p.Cost.Total(), Unit: p.Unit}
			return reason.New("purchase/undecided", p.What, cost, b.Purpose, p.ID, key.Proposal, key.Line)
		}
	}
	return nil
}

func describeAssignment(_ *view.View, r *record.Record) *reason.Reason {
	if r.Kind != purchase.KindAssign {
		return nil
	}
	b, _ := view.DecodeFields[purchase.AssignBody](r)
	if b.Proposal == (record.ID{}) {
		return reason.New("purchase/log-none", b.Purchase().ID)
	}
	return reason.New("purchase/log-assign", b.Purchase().ID, b.Proposal)
}
