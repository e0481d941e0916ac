package web_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/banking/reconcile"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// badYear is a [treasurersYear] full of honest mistakes. It is the next calendar year, because clocks only advance.
type badYear struct {
	*treasurersYear
	number int
}

func (y badYear) name() string { return strconv.Itoa(y.number) }

// sleepUntil moves every clock to noon on a day of the year. Month 13 is the following January.
func (y badYear) sleepUntil(month time.Month, day int) {
	for _, h := range y.houses {
		h.Sleep(time.Date(y.number, month, day, 12, 0, 0, 0, time.UTC).Sub(h.Now()))
	}
	nodetest.AwaitSame(y.houses...)
}

// importMonth imports a statement of its own, whose rows begin with the month.
func (y badYear) importMonth(rows []string, choices ...string) {
	y.t.Helper()
	y.statement = statementHeading
	y.importStatement(y.name()+"-"+strings.Join(rows, "\n"+y.name()+"-")+"\n", choices...)
}

// openEntry has Ana open the bank entry with an amount in cents, and returns its path.
func (y badYear) openEntry(amount int64) string {
	path := nodetest.Ask(y.ana.House, func(v *view.View) (path string) {
		for k := range v.State.Bank.Posted.All() {
			if k.Amount == amount {
				path = "/entries/" + v.State.Bank.PaymentOf(k).String()
			}
		}
		return path
	})
	y.ana.Open(path)
	return path
}

// confirm has Bo give the second signature on a page.
func (y badYear) confirm(path string) {
	y.t.Helper()
	y.bo.Open(path)
	y.submit(y.bo, "confirm")
}

func (y badYear) mistypeOpeningBalance() {
	y.ana.Open("/books/bank")
	y.ana.Click("Current account")
	y.account = webtest.Evaluate[string](y.t, y.ana.Ctx, `location.pathname`)
	y.submit(y.ana, "enter", "direction", "opening", "amount", "5000", "day", y.name()+"-01-01")
	y.confirm(y.account)
	y.openEntry(5000_00)
	y.submit(y.ana, "replace", "amount", "500")
	y.confirm(y.account)
}

// importSpring imports March before February, so its balance is questioned. Chi's top-up goes to Dee at first.
func (y badYear) importSpring() {
	y.importMonth([]string{
		"03-01,Village Hall,Rent,-300.00,1600.00", "03-05,Cool Ltd,Fridge,-600.00,1000.00",
		"03-09,C Nguyen,Groceries,50.00,1050.00", "03-10,Bo," + reconcile.Reference(y.bo.See().Me.ID) + ",80.00,1130.00",
	}, "category-1", "rent", "category-2", "equipment", "to-3", "Dee", "confirmed", "tick")
	y.importMonth([]string{"02-03,Council,Grant,400.00,900.00", "02-10,Credit Union,Loan,1000.00,1900.00"},
		"category-1", "grants", "category-2", "loans")
	topUp := y.openEntry(50_00)
	y.submit(y.ana, "correct", "other", "Chi")
	y.confirm(topUp)
	y.dee.Open(topUp)
	y.submit(y.dee, "accept")
}

// enterAtYearEnd moves an amount between two categories on 31 December.
func (y badYear) enterAtYearEnd(amount, from, to string) {
	y.t.Helper()
	y.ana.Open("/entries")
	y.submit(y.ana, "enter", "amount", amount, "from", from, "to", to, "day", y.name()+"-12-31")
	y.confirm(webtest.Evaluate[string](y.t, y.ana.Ctx, `location.pathname`))
}

// review has Chi open the auditor's page, once everything is confirmed.
func (y badYear) review(want ...string) {
	y.t.Helper()
	y.chi.Await("nothing is pending", func(v *view.View) bool { return len(v.State.Pending) == 0 })
	y.chi.Open("/books/year?year=" + y.name())
	y.chi.WantText(want...)
}

// TestAccountsAddUpAfterABadYear makes and corrects a year's mistakes through the pages, and compares the adopted accounts with a
// calculation by hand.
func TestAccountsAddUpAfterABadYear(t *testing.T) {
	tier.Long(t)
	y := badYear{newTreasurersYear(t), time.Now().UTC().Year() + 1}
	y.sleepUntil(time.April, 2)
	y.mistypeOpeningBalance()
	y.importSpring()

	y.sleepUntil(time.December, 29)
	order := y.deliverOrder()

	y.sleepUntil(13, 5)
	y.review("not reconciled", "not settled")
	y.settleOrder(order)
	y.importMonth([]string{"12-01,Village Hall,Rent,-300.00,830.00", "12-31,Handy Ltd,Door seal,-45.00,785.00"},
		"category-1", "rent", "category-2", "equipment")
	y.enterAtYearEnd("120", "equipment", "depreciation")
	y.enterAtYearEnd("4", "goods", "stock")
	y.review("found nothing missing", "€315.10")
	y.submit(y.chi, "sign")

	seal := y.openEntry(-45_00)
	y.submit(y.ana, "correct", "category", "repairs")
	y.confirm(seal)
	y.review("cancelled that signature", "€360.10")
	y.submit(y.chi, "sign")
	y.ana.Open("/books/year?year=" + y.name())
	y.ana.Click("Propose to adopt the accounts")
	y.propose()
	y.chi.Await("the year is final", func(v *view.View) bool { return v.State.Committed.Years.FinalThrough() > 0 })

	y.review("Adopted by the members")
	y.chi.Click("View the full report")
	webtest.Run(t, y.chi.Ctx, webtest.EmulateMedia(emulation.SetEmulatedMediaParams{Media: "print"}))
	y.chi.WantText("The members have adopted these accounts.", "Signed by the auditor Chi")
	for line, amount := range map[string]string{
		"Sales from orders": "€9.90", "Grants": "€400.00", "Income": "€409.90",
		"Goods and materials": "€5.00", // 9.00 bought, 4.00 in stock
		"Depreciation":        "€120.00", "Rent": "€600.00", "Repairs": "€45.00", "Spending": "€770.00",
		"Surplus or deficit": "−€360.10", "Opening balances": "€500.00",

		"Current account": "€785.00", "Equipment": "€480.00", "Stock": "€4.00", "Assets": "€1,269.00",
		"Members' credit":   "€120.10", // top-ups of 130.00, less the order
		"Owed to suppliers": "€9.00", "Loans": "€1,000.00", "Liabilities": "€1,129.10",
		"Equity": "€139.90", // 500.00 − 360.10
	} {
		y.chi.WantText(line + " €0.00 " + amount)
	}
	y.chi.Click("120.10")
	y.chi.WantText("Bo €73.40 Chi €46.70 Total")
}
