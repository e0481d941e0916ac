package web_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/banking/reconcile"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// treasurersYear is a co-op of four with one browser. Ana is the treasurer and teller, and Chi the auditor.
type treasurersYear struct {
	t                 *testing.T
	ana, bo, chi, dee webtest.Tab
	houses            []*nodetest.House // of the current members
	account           string            // the path of the bank account
	statement         string            // the bank's statement so far
}

// fillFields is a script that opens all folded sections and fills in fields. It returns those that it cannot set.
const fillFields = `(pairs => {
	document.querySelectorAll('main details').forEach(d => d.open = true)
	const failed = []
	for (let i = 0; i < pairs.length; i += 2) {
		const all = [...document.querySelectorAll('main [name="' + pairs[i] + '"]')], value = pairs[i + 1]
		const radio = all.find(e => e.type == 'radio' && e.value == value), field = all.find(e => e.type != 'radio')
		if (radio) radio.checked = true
		else if (field?.type == 'checkbox' && value == 'tick') field.checked = true
		else if (!field || (field.value = value, field.value != value)) failed.push(pairs[i])
	}
	return failed.join(' ')
})`

// submit fills in the open page, presses the button for an action, and waits until everyone has the result.
func (y *treasurersYear) submit(tab webtest.Tab, do string, fields ...string) {
	y.t.Helper()
	pairs, _ := json.Marshal(append([]string{}, fields...))
	if failed := webtest.Evaluate[string](y.t, tab.Ctx, fillFields+"("+string(pairs)+")"); failed != "" {
		y.t.Fatalf("the page says:\n%s\ncannot set %s", webtest.Evaluate[string](y.t, tab.Ctx, `document.body.innerText`), failed)
	}
	tab.Press(`//main//button[@value="` + do + `"]`)
	nodetest.AwaitSame(y.houses...)
}

// pass has everyone vote for the proposal that Ana has just opened.
func (y *treasurersYear) pass() {
	y.t.Helper()
	open := func(v *view.View) (id string) {
		for _, p := range v.OpenProposals() {
			id = p.ID.String()
		}
		return id
	}
	y.ana.Open("/decisions/" + nodetest.Ask(y.ana.House, open))
	y.submit(y.ana, "vote", "option", "yes")
	for _, h := range y.houses[1:] {
		if id := nodetest.Ask(h, open); id != "" {
			h.Does(decide.Vote{Proposal: id, Option: "yes"})
			nodetest.AwaitSame(y.houses...)
		}
	}
}

// propose completes the proposal form that Ana has open, and passes it.
func (y *treasurersYear) propose(fields ...string) {
	y.t.Helper()
	y.submit(y.ana, "look", fields...)
	y.submit(y.ana, "open")
	y.pass()
}

// importStatement has Ana import the statement with further rows, and Bo confirm it.
func (y *treasurersYear) importStatement(rows string, assignments ...string) {
	y.t.Helper()
	y.statement += rows
	file := filepath.Join(y.t.TempDir(), "statement.csv")
	if err := os.WriteFile(file, []byte(y.statement), 0o600); err != nil {
		y.t.Fatal(err)
	}
	y.ana.Open("/books/bank/import")
	webtest.Run(y.t, y.ana.Ctx, chromedp.SetUploadFiles(chromedp.CSS("#statement"), []string{file}))
	y.ana.Click("Preview")
	y.submit(y.ana, "import", assignments...)
	y.account = webtest.Evaluate[string](y.t, y.ana.Ctx, `location.pathname`)
	y.bo.Open(y.account)
	y.submit(y.bo, "confirm")
}

const statementHeading = "Date,Name,Text,Amount,Balance\n"

// newTreasurersYear returns a co-op that has an auditor and a bank account.
func newTreasurersYear(t *testing.T) *treasurersYear {
	ctx := webtest.Chromium(t)
	_, house, others := nodetest.Willow(t, true, "Bo", "Chi", "Dee")
	y := &treasurersYear{
		t: t, houses: append([]*nodetest.House{house}, others...), statement: statementHeading,
		ana: webtest.OpenTab(t, ctx, house), bo: webtest.OpenTab(t, ctx, others[0]),
		chi: webtest.OpenTab(t, ctx, others[1]), dee: webtest.OpenTab(t, ctx, others[2]),
	}
	nodetest.Decide([]string{"office:Chi,auditor"}, y.houses[:3]...)
	nodetest.AwaitSame(y.houses...)
	y.ana.Open("/books/bank/new")
	y.submit(y.ana, "propose", "name", "Current account", "iban", webtest.BankIBAN, "unit", "euro")
	y.pass()
	return y
}

func (y *treasurersYear) setUpDues() {
	y.ana.Open("/books/periods")
	y.submit(y.ana, "propose", "first", time.Now().UTC().Format("2006-01"), "months", "12")
	y.pass()
	y.ana.Open("/decisions/new?what=levy")
	y.propose("name", "Dues", "kind", "dues", "amount", "5", "unit", "euro")
}

// deliverOrder buys a case of flour for €9.00, which Bo and Chi share at a markup of 10%. It returns the order's path.
func (y *treasurersYear) deliverOrder() string {
	webtest.UploadCatalogue(y.ana, webtest.MillList)
	y.ana.Click("Import")
	y.ana.Click("Open an order")
	y.submit(y.ana, "open", "markup", "10")
	at := "/orders/" + webtest.LatestOrder(y.ana.House).ID.String()
	y.bo.Open(at)
	y.submit(y.bo, "save", "n:flour", "4")
	y.chi.Open(at)
	y.submit(y.chi, "save", "n:flour", "2")
	for _, step := range [][2]string{{"/review", "close"}, {"/delivery", "deliver"}} {
		y.ana.Open(at + step[0])
		y.submit(y.ana, step[1])
	}
	return at
}

func (y *treasurersYear) settleOrder(at string) {
	y.ana.Open(at + "/review")
	y.submit(y.ana, "settle")
}

func (y *treasurersYear) payExpense() {
	y.bo.Open("/expenses/new")
	y.submit(y.bo, "claim", "note", "Kitchen scales", "amount", "12", "unit", "euro")
	claim := webtest.Evaluate[string](y.t, y.bo.Ctx, `location.pathname`)
	for _, approver := range []webtest.Tab{y.ana, y.chi} {
		approver.Open(claim)
		y.submit(approver, "approve")
	}
}

// writeOffDee lets Dee leave without paying the dues.
func (y *treasurersYear) writeOffDee() {
	y.houses = y.houses[:3]
	y.dee.Open("/computer")
	y.submit(y.dee, "leave", "coop", "Willow Street")
	y.ana.Await("Dee has left", func(v *view.View) bool { return len(v.State.People.Voters()) == 3 })
	y.ana.Open("/books/leavers")
	y.ana.Click("Propose to write off €5.00")
	y.propose()
}

// TestYearOfBooksMatchesTheBank keeps a year's books through the pages, and compares them with the bank's statement.
func TestYearOfBooksMatchesTheBank(t *testing.T) {
	tier.Long(t)
	y := newTreasurersYear(t)
	ctx := y.ana.Ctx
	y.setUpDues()
	y.importStatement("2020-01-13,Bo," + reconcile.Reference(y.bo.See().Me.ID) + ",80.00,580.00\n" +
		"2020-01-14,Chi," + reconcile.Reference(y.chi.See().Me.ID) + ",40.00,620.00\n")
	y.settleOrder(y.deliverOrder())
	y.payExpense()
	y.ana.Open("/books?unit=euro&from=")
	y.ana.WantText("Current account €0.00 €620.00", "Owed to suppliers €0.00 €9.00", "Mill Farm €9.00")

	// The second download overlaps the first.
	y.importStatement("2020-02-20,Mill Farm,Flour,-9.00,611.00\n2020-12-30,Bank,Account fee,-4.90,606.10\n",
		"to-4", "treasury", "guesses", "tick")
	y.ana.Open("/books/periods/1")
	y.submit(y.ana, "close")
	nodetest.AwaitSame(y.houses...)
	y.chi.Open("/books/periods/1") // the only teller needs a witness
	y.submit(y.chi, "close")
	y.writeOffDee()
	y.chi.Open("/books/periods/1")
	y.submit(y.chi, "sign", "note", "Compared with the statements")
	y.ana.Open("/books/periods/1")
	y.ana.Click("Propose a dividend")
	y.propose("amount", "6", "unit", "euro", "surplus", "above-surplus")

	y.ana.Open(y.account)
	y.ana.WantText("€606.10 Reconciled through")
	y.ana.Await("the dividend", func(v *view.View) bool { return v.State.Committed.Books.Dividends.Len() > 0 })
	nodetest.AwaitSame(y.houses...)
	y.chi.Open("/books?unit=euro&from=")
	webtest.Run(t, ctx, webtest.EmulateMedia(emulation.SetEmulatedMediaParams{Media: "print"}))
	y.chi.WantText("Assets €0.00 €611.10 Current account €0.00 €606.10 Members' debts €0.00 €5.00",
		"Liabilities €0.00 €118.10 Members' credit €0.00 €118.10 Equity €0.00 €493.00",
		"Income €29.90 Sales from orders €9.90 Membership fees €20.00",
		"Spending €30.90 Goods and materials €9.00 Expense claims €12.00 Debts written off €5.00",
		"Bank and cash entries €4.90 Surplus or deficit −€1.00", "balances €500.00 Dividends −€6.00",
		"Owed by members, clients and suppliers €5.00 Ana €5.00",
		"Owed to members, clients and suppliers €118.10 Bo €84.40 Chi €33.70",
		"Pay, tax and loans are not in these lists")
	if printed := webtest.Evaluate[string](t, ctx, `document.body.innerText`); strings.Contains(printed, "Download") ||
		strings.Contains(printed, "Annual accounts") {
		t.Errorf("the printed report has buttons or a menu:\n%s", printed)
	}
}
