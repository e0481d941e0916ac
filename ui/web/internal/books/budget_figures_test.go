package books_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/internal/lab/tier"
	"coop/node/service/banking"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/webtest"
)

// A playedPurchase is what the test remembers of a purchase. All amounts are read from the ledger.
type playedPurchase struct {
	id     record.ID // of an invoice or a claim
	line   bank.Key
	budget string // its purpose, or payments.NoBudget
}

// budgetPlay makes random purchases from two budgets. Cy makes all claims, and spends nothing in the co-op.
type budgetPlay struct {
	larder
	*rand.Rand
	budgets   map[string]record.ID // proposals, by purpose
	purchases []*playedPurchase
	notes     map[record.ID]record.ID // the invoice of each credit note
	amounts   int64                   // how many were chosen
}

const playedTotal = 900_00 // of each budget

func TestBudgetAndClaimFiguresAgreeWithTheLedger(t *testing.T) {
	tier.Long(t)
	for seed := range uint64(2) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			p := &budgetPlay{larder: newLarder(t), Rand: rand.New(rand.NewPCG(seed, 1)), notes: map[record.ID]record.ID{}}
			p.budgets = map[string]record.ID{
				"Fridge": p.approve("budget:anyone,900 euro,Fridge"), "Garden": p.approve("budget:anyone,900 euro,Garden"),
			}
			steps := []func(){
				p.enterInvoice, p.claim, p.enterLine, p.reviewCosts, p.approveClaim, p.confirmLines, p.enterInvoice,
				p.claim, p.approveClaim, p.changeInvoice, p.changeInvoice, p.undoClaim, p.undoLine, p.paySlip,
				p.moveToAnotherBudget, p.paySupplier, p.requestPayout, p.sendPayout,
			}
			for round := range 3 {
				for i, step := range steps {
					step()
					if i%3 == round {
						p.check()
					}
				}
				p.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })
			}
			p.check()
		})
	}
}

func decimalOf(cents int64) string { return fmt.Sprintf("%d.%02d", cents/100, cents%100) }

func centsOf(decimal string) int64 {
	n, _ := strconv.ParseInt(strings.NewReplacer(".", "", ",", "", "−", "-", "€", "").Replace(decimal), 10, 64)
	return n
}

// amount returns one that no other purchase has, so that none counts as a duplicate.
func (p *budgetPlay) amount() string {
	p.amounts++
	return decimalOf(100*(10+p.Int64N(80)) + p.amounts)
}

func (p *budgetPlay) anyBudget() string { return []string{"Fridge", "Garden"}[p.IntN(2)] }

// pick returns a random purchase that matches, or nil.
func (p *budgetPlay) pick(matches func(*playedPurchase) bool) *playedPurchase {
	all := slices.DeleteFunc(slices.Clone(p.purchases), func(x *playedPurchase) bool { return !matches(x) })
	if len(all) == 0 {
		return nil
	}
	return all[p.IntN(len(all))]
}

func (p *budgetPlay) claimWith(status fund.Status) *playedPurchase {
	return p.pick(func(x *playedPurchase) bool {
		c, ok := p.state().Funds.Claims.Get(x.id)
		booked, _ := p.state().Bank.Bookings.Get(c.Payment())
		return ok && c.Status == status && !booked.Cancelled()
	})
}

func (p *budgetPlay) enterInvoice() {
	x := &playedPurchase{budget: p.anyBudget()}
	x.id = p.do(p.ana, orders.BookInvoice{Party: "Meier", New: true, Unit: "euro", Total: p.amount(), Budget: x.budget})
	p.purchases = append(p.purchases, x)
}

func (p *budgetPlay) changeInvoice() {
	x := p.pick(func(x *playedPurchase) bool {
		v, ok := p.state().Invoices.Invoices.Get(x.id)
		return ok && !v.Withdrawn && len(slices.Collect(p.state().Invoices.CreditsOf(x.id))) == 0
	})
	switch choice := p.IntN(4); {
	case x == nil:
	case choice == 0:
		p.do(p.ana, orders.WithdrawInvoice{Invoice: x.id.String()})
	case choice == 1:
		p.amounts++
		note := orders.BookInvoice{Party: "Meier", Total: decimalOf(p.amounts), Credit: true, Reduces: new(x.id.String())}
		p.notes[p.do(p.ana, note)] = x.id
	default:
		p.do(p.ana, orders.BookInvoice{Corrects: x.id.String(), Total: p.amount()})
	}
}

func (p *budgetPlay) reviewCosts() {
	for _, c := range slices.Collect(p.state().Allowances.Unreviewed()) {
		if c.Status == allowance.Waiting && p.IntN(5) == 0 {
			p.do(p.bo, orders.DeclineCost{Cost: c.ID.String()})
		} else {
			p.do(p.bo, orders.ApproveCosts{Costs: []string{c.ID.String()}})
		}
	}
}

func (p *budgetPlay) claim() {
	x := &playedPurchase{budget: p.anyBudget()}
	x.id = p.do(p.cy, payments.ClaimExpense{Amount: p.amount(), Unit: "euro", Note: "Parts", Budget: x.budget})
	p.purchases = append(p.purchases, x)
}

func (p *budgetPlay) approveClaim() {
	if x := p.claimWith(fund.Open); x != nil {
		p.credit(x.id)
	}
}

func (p *budgetPlay) undoClaim() {
	if x := p.claimWith(fund.Open); x != nil && p.IntN(2) == 0 {
		p.do(p.cy, payments.CancelExpense{Expense: x.id.String()})
	}
	x := p.claimWith(fund.Paid)
	if x != nil && p.takenBy(x) <= p.balance(p.cy.See().Me.ID) {
		p.reverseClaim(x.id)
	}
}

// enterLine relies on the description to choose the budget, if that has enough left.
func (p *budgetPlay) enterLine() {
	x, amount := &playedPurchase{budget: p.anyBudget()}, p.amount()
	if paid, waiting := p.used(x.budget); paid+waiting+centsOf(amount) > playedTotal {
		return
	}
	p.do(p.ana, banking.EnterBankLine{
		Amount: amount, Out: true, Other: "treasury",
		EntryPurpose: banking.EntryPurpose{Attached: payments.Described(x.budget)},
	})
	for k := range p.state().Bank.Waiting.All() {
		if k.Amount == -centsOf(amount) {
			x.line = k
		}
	}
	p.purchases = append(p.purchases, x)
}

func (p *budgetPlay) undoLine() {
	if x := p.pick(func(x *playedPurchase) bool { return p.state().Bank.Posted.Has(x.line) }); x != nil {
		reversal := p.do(p.ana, banking.ReverseBookEntry{Entry: p.state().Bank.PaymentOf(x.line).String()})
		p.do(p.bo, banking.ReviewBookEntry{ID: reversal.String()})
	}
}

// paySlip first tries to pay a cent more than is left.
func (p *budgetPlay) paySlip() {
	purpose := p.anyBudget()
	paid, waiting := p.used(purpose)
	left := playedTotal - paid - waiting
	if left > 0 {
		p.refusesSlip(decimalOf(left+1), purpose, "slip/budget-short")
		p.do(p.ana, p.slip(decimalOf(min(left, centsOf(p.amount()))), purpose))
	}
}

func (p *budgetPlay) moveToAnotherBudget() {
	x := p.pick(func(x *playedPurchase) bool { return p.takenBy(x) > 0 })
	if x == nil {
		return
	}
	id := x.id
	if x.line != (bank.Key{}) {
		id = p.state().Bank.PaymentOf(x.line)
	}
	x.budget = []string{"Fridge", "Garden", payments.NoBudget}[p.IntN(3)]
	typed := x.budget
	if proposal, ok := p.budgets[x.budget]; ok {
		typed = proposal.String()
	}
	p.do(p.ana, payments.AssignPurchase{Purchase: id.String(), Budget: typed})
}

func (p *budgetPlay) paySupplier() {
	if owed := p.owedToSupplier(); owed > 0 {
		p.do(p.ana, banking.EnterBankLine{Amount: decimalOf(1 + p.Int64N(owed)), Out: true, Other: "Meier"})
	}
}

func (p *budgetPlay) requestPayout() {
	if credit := p.balance(p.cy.See().Me.ID); credit > 0 {
		p.do(p.cy, banking.RequestPayout{Amount: decimalOf(min(credit, centsOf(p.amount())))})
	}
}

func (p *budgetPlay) sendPayout() {
	for id, payout := range p.state().Bank.Payouts.All() {
		if _, sent := p.state().Bank.LinePaying(p.state().People, id); !sent {
			p.do(p.ana, banking.EnterBankLine{Amount: decimalOf(payout.Amount), Out: true, Other: id.String()})
			return
		}
	}
}

// spentFor returns what the treasury has paid, less what it got back, in the payments that match.
func (p *budgetPlay) spentFor(matches func(ledger.Payment) bool) (sum int64) {
	s := p.state()
	for e, payment := range s.Ledger.Statement(ledger.AccountKey{Unit: "euro", Owner: s.People.Coop}, 0) {
		if matches(payment) {
			sum -= e.Change
		}
	}
	return sum
}

// takenBy returns what a purchase has taken from the treasury.
func (p *budgetPlay) takenBy(x *playedPurchase) int64 {
	books := &p.state().Bank
	return p.spentFor(func(payment ledger.Payment) bool {
		if x.line == (bank.Key{}) {
			return payment.For == x.id || p.notes[payment.For] == x.id
		}
		booked, _ := books.Bookings.Get(payment.ID)
		return booked.Line == x.line
	})
}

func (p *budgetPlay) waitingFor(x *playedPurchase) (sum int64) {
	s := p.state()
	if s.Bank.Waiting.Has(x.line) {
		return -x.line.Amount
	}
	if c, ok := s.Funds.Claims.Get(x.id); ok && c.Status == fund.Open {
		return c.Amount
	}
	for c := range s.Allowances.Unreviewed() {
		if c.Cause == x.id && c.Status == allowance.Waiting {
			sum += c.Amount
		}
	}
	return sum
}

// used returns what the ledger has paid from a budget, and what waits to be.
func (p *budgetPlay) used(purpose string) (paid, waiting int64) {
	if proposal, ok := p.budgets[purpose]; ok {
		paid = p.spentFor(func(slip ledger.Payment) bool { return slip.For == proposal })
	}
	for _, x := range p.purchases {
		if x.budget == purpose {
			paid += p.takenBy(x)
			waiting += p.waitingFor(x)
		}
	}
	return paid, waiting
}

// sentTo returns what the waiting lines pay to an account.
func (p *budgetPlay) sentTo(account record.ID) (sum int64) {
	for k, versions := range p.state().Bank.Waiting.All() {
		if versions[0].Other == account {
			sum -= k.Amount
		}
	}
	return sum
}

func (p *budgetPlay) owedToSupplier() int64 {
	for v := range p.state().Invoices.From(record.ID{}) {
		return max(0, p.balance(v.Supplier)-p.sentTo(v.Supplier))
	}
	return 0
}

// dueToSupplier returns the supplier's balance, as if the invoices that wait for approval and their payments did not
// exist.
func (p *budgetPlay) dueToSupplier() (due int64) {
	s := p.state()
	unpaid := map[record.ID]int64{}
	for _, u := range askAs(p.ana, booksapi.UnpaidRoute, api.Nothing{}).Unpaid {
		unpaid[u.ID] = -centsOf(u.Due)
	}
	for k, versions := range s.Bank.Waiting.All() {
		for _, paid := range s.Bank.SignedPurpose(k, versions[0].By).Pays {
			unpaid[paid.Debt] += paid.Amount
		}
	}
	var supplier record.ID
	for v := range s.Invoices.From(record.ID{}) {
		supplier = v.Supplier
		if waiting := p.waitingFor(&playedPurchase{id: v.ID}); waiting > 0 && !v.Withdrawn {
			due += waiting - max(0, unpaid[v.ID])
		}
	}
	return max(0, due+p.balance(supplier)-p.sentTo(supplier))
}

func (p *budgetPlay) want(figure string, got, want int64) {
	p.t.Helper()
	if got != want {
		p.t.Fatalf("%s is %d cents, but the ledger has %d", figure, got, want)
	}
}

// sumOnPage adds up the amounts that follow or precede a pattern in a page's text. %s stands for the amount.
func sumOnPage(text, pattern string) (sum int64) {
	for _, m := range regexp.MustCompile(fmt.Sprintf(pattern, `€([\d,]+\.\d\d)`)).FindAllStringSubmatch(text, -1) {
		sum += centsOf(m[1])
	}
	return sum
}

func (p *budgetPlay) check() {
	spent, _ := p.used(payments.NoBudget)
	for _, purpose := range []string{"Fridge", "Garden"} {
		paid, waiting := p.used(purpose)
		spent += paid
		p.checkBudget(purpose, paid, waiting)
	}
	p.want("the sum of all purchases", spent, larderOpening-p.balance(p.state().People.Coop))
	p.checkStillToPay()
}

func (p *budgetPlay) checkBudget(purpose string, paid, waiting int64) {
	left := max(0, playedTotal-paid-waiting)
	isIt := func(b booksapi.Budget) bool { return b.Purpose == purpose }
	listed := askAs(p.ana, booksapi.BudgetsRoute, booksapi.BudgetsRequest{}).Budgets
	b := listed[slices.IndexFunc(listed, isIt)]
	p.want("paid in the query", centsOf(b.Paid), paid)
	p.want("waiting in the query", centsOf(b.Waiting), waiting)
	p.want("left in the query", centsOf(b.Left), left)
	p.want("next in the query", centsOf(b.Next), left)

	table := askAs(p.ana, allapi.TableRoute, api.TableRequest{Name: "budgets"})
	exported := api.ConvertAll(table.Rows, func(row api.TableRow) (b booksapi.Budget) {
		if err := json.Unmarshal(row.Value, &b); err != nil {
			p.t.Fatal(err)
		}
		return b
	})
	at := slices.IndexFunc(exported, isIt)
	p.want("left in the export", centsOf(exported[at].Left), left)
	if cells := strings.Join(table.Rows[at].Cells, " "); !strings.Contains(cells, decimalOf(paid)+" "+decimalOf(left)) {
		p.t.Fatalf("the spreadsheet has %q, but %d cents are paid and %d left", cells, paid, left)
	}

	treasury := webtest.MainText(p.pages.Get("/treasury?unit=euro"))
	p.want("left on Treasury", sumOnPage(treasury, purpose+` %s left to pay`), left)
	p.want("paid on Treasury", sumOnPage(treasury, purpose+`[^·]* For any recipient · %s of`), paid)
	for _, form := range []string{"/invoices/new", "/expenses/new"} {
		p.want("left on "+form, sumOnPage(webtest.MainText(p.pages.Get(form)), purpose+` \(%s left\)`), left)
	}
	ending := webtest.MainText(p.pages.Get("/decisions/new?what=budget-end"))
	if left > 0 && !strings.Contains(ending, "€"+decimalOf(left)) {
		p.t.Fatalf("%d cents are left of %s, but the form that ends it says:\n%s", left, purpose, ending)
	}
	if x := p.pick(func(x *playedPurchase) bool { return x.budget == purpose && x.line == bank.Key{} }); x != nil {
		p.checkPageOfPurchase(x, left)
	}
}

func (p *budgetPlay) checkPageOfPurchase(x *playedPurchase, left int64) {
	q, path := api.IDRequest{ID: x.id.String()}, "/invoices/"
	var budget *booksapi.PayingBudget
	if p.state().Funds.Claims.Has(x.id) {
		path = "/expenses/"
		budget = askAs(p.ana, booksapi.ExpenseRoute, q).Budget
	} else {
		budget = askAs(p.ana, booksapi.InvoiceRoute, q).Budget
	}
	p.want("left in the query of "+path, centsOf(budget.Left), left)
	p.want("left on "+path, sumOnPage(webtest.MainText(p.pages.Get(path+q.ID)), x.budget+` · %s left`), left)
}

// checkStillToPay compares the transfers that are offered with what Cy and the supplier are owed.
func (p *budgetPlay) checkStillToPay() {
	s, cy := p.state(), p.cy.See().Me.ID
	suspense := bank.SuspenseID(s.People.Coop)
	payouts, claims := p.balance(suspense)-p.sentTo(suspense), p.balance(cy)

	page := webtest.MainText(p.pages.Get("/books/bank"))
	p.want("payouts on Bank and cash", sumOnPage(page, `Payout to Cy%s`), payouts)
	p.want("claims on Bank and cash", sumOnPage(page, `Parts[^€]{0,8}−%s`), claims)
	p.want("the supplier on Bank and cash", sumOnPage(page, `Meier%s Owed to this supplier`), p.dueToSupplier())

	due := askAs(p.ana, booksapi.BankRoute, api.Nothing{})
	offered := map[string]int64{}
	for _, payout := range due.PayoutsToSend() {
		offered["due payout"] += centsOf(payout.Amount)
	}
	for _, debt := range due.Suppliers {
		offered["due supplier"] += centsOf(debt.Amount)
	}
	for _, u := range askAs(p.ana, booksapi.UnpaidRoute, api.Nothing{}).Unpaid {
		if !u.Sent {
			offered[u.Kind] -= centsOf(u.Due)
		}
	}
	p.want("payouts that are due", offered["due payout"], payouts)
	p.want("suppliers that are due", offered["due supplier"], p.dueToSupplier())
	p.want("unpaid payouts", offered["payout"], payouts)
	p.want("unpaid claims", offered["claim"], claims)

	var open int64
	for c := range s.Funds.OpenClaims() {
		open += c.Amount
	}
	treasury := askAs(p.ana, booksapi.FundRoute, api.IDRequest{ID: "treasury"}).Balances
	euros := slices.IndexFunc(treasury, func(b booksapi.FundBalance) bool { return b.Unit == "euro" })
	p.want("open claims", centsOf(treasury[euros].Claimed), open)
}
