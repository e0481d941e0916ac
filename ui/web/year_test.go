package web_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/start"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/words"
)

func init() {
	pageGroups = append(pageGroups, pageGroup{"year", yearPages})
	moreForms = append(moreForms, yearForms)
}

// newYearCoop returns a co-op with a bank account, in which Ana is the treasurer, Bo the auditor, and Chiara the
// second signer.
func newYearCoop(t *testing.T, rules int64) booksCoop {
	street := nodetest.NewStreet()
	ana := nodetest.FoundWith(t, street, start.FoundAs{
		Name: "Willow Street", As: "Ana", Device: "laptop", Units: []string{"euro"}, Rules: rules,
	})
	ana.Does(wish.ProposeBankAccount{Name: "Current"})
	passOpen("Current", ana)
	join := func(who string) *nodetest.House {
		h := nodetest.Join(t, street, ana.Code(0), who)
		street.Meet(ana, h)
		h.Await("joined", nodetest.Joined)
		return h
	}
	c := booksCoop{ana: ana, bo: join("Bo"), chi: join("Chiara")}
	nodetest.Decide([]string{"members:Bo,Chiara"}, ana)
	c.decide("office:Bo,auditor", "bylaw:offline-limit/euro=100")
	return c
}

// confirm has Ana sign something about the bank account, and Chiara confirm all that waits.
func (c booksCoop) confirm(w wish.Wish) {
	c.do(c.ana, w)
	c.do(c.chi, wish.ConfirmBankEntries{Entries: waitingEntries(c.chi)})
}

func (c booksCoop) payRent(day, amount string) {
	c.confirm(wish.EnterBankLine{
		Amount: amount, Out: true, Day: day, EntryPurpose: wish.EntryPurpose{Categories: &[]string{"rent"}},
	})
}

// leaveGaps gives the year 2020 entries that an auditor would ask about.
func (c booksCoop) leaveGaps() {
	c.confirm(wish.EnterBankLine{Amount: "500", Other: "treasury", Day: "2020-03-01"})
	c.confirm(wish.EnterBankLine{Amount: "12", Other: "suspense", Day: "2020-03-02"})
	c.do(c.ana, wish.EnterBankLine{Amount: "30", Other: "Bo", Day: "2020-12-31"})
	c.do(c.chi, wish.ClaimExpense{Amount: "8", Note: "Stamps", Day: "2020-12-20"})
}

func TestYearPageListsWhatIsMissing(t *testing.T) {
	c := newYearCoop(t, 0)
	c.leaveGaps()
	bo := openAsMember(t, c.bo)
	page := bo.get("/books/year")
	wantText(t, page, "Financial year 2020", "Current is not reconciled", "1 entry without a second signature",
		"1 entry in suspense", "category is missing from 1 entry", "claim by Chiara for €8.00 is still open")
	form, _ := fillForm(t, "/books/year", page, "sign")
	checkMarked(t, "signing an incomplete year", bo.submit(form), "incomplete")
	wantText(t, bo.get("/books/year?year=2019"), "found nothing missing")
}

func TestYearPageListsUnfinishedBusiness(t *testing.T) {
	c := newYearCoop(t, 0)
	c.payRent("2020-03-01", "100")
	for id := range c.ana.See().State.Bank.Bookings.All() {
		c.do(c.ana, wish.ReverseBookEntry{Entry: id.String()})
	}
	c.do(c.ana, wish.AddBookEntry{Amount: "40", From: "equipment", To: "depreciation", Day: "2020-12-31"})
	c.do(c.ana, wish.BookInvoice{Party: "Plumber", New: true, Total: "900", Day: "2020-06-01", Category: new("rent")})
	bo := openAsMember(t, c.bo)
	wantText(t, bo.get("/books/year?year=2020"), "entry of €40.00 needs a second signature",
		"correction of an entry of €100.00 is not booked", "Plumber")

	var list wish.SupplierFile
	list.File, list.Unit = []byte("supplier,code,name,price\nDairy,milk,Milk,1.00\n"), "euro"
	c.do(c.ana, wish.OpenOrder{SupplierFile: list, Title: "Milk week"})
	for o := range c.ana.See().State.Orders.Active() {
		c.do(c.ana, wish.CloseOrder{Order: o.ID.String()})
		c.do(c.ana, wish.DeliverOrder{Order: o.ID.String()})
	}
	wantText(t, bo.get("/books/year?year="+time.Now().UTC().Format("2006")), "was delivered but is not settled")
}

func TestYearInSearchAndCalendar(t *testing.T) {
	c := newYearCoop(t, 0)
	c.confirm(wish.EnterBankLine{Amount: "30", Other: "Bo", Day: "2020-12-31"})
	for id := range c.ana.See().State.Bank.Bookings.All() {
		c.do(c.ana, wish.ReverseBookEntry{Entry: id.String()})
	}
	for open := range c.ana.See().State.Bank.OpenCorrections() {
		c.do(c.chi, wish.ReviewBookEntry{ID: open.ID.String()})
	}
	wantText(t, openAsMember(t, c.bo).get("/find?q=2020"), "Financial year 2020")
	for h, want := range map[*nodetest.House]int{c.ana: 1, c.bo: 2, c.chi: 0} {
		client := api.Direct(api.New(h.Node, words.English, api.Process{}))
		if got, _ := api.Ask(t.Context(), client, api.ICalR, api.Nothing{}); got.Events != want {
			t.Errorf("got %d events, want %d:\n%s", got.Events, want, got.Calendar)
		}
	}
}

func TestYearFromAuditToAdoption(t *testing.T) {
	t.Parallel()
	const path = "/books/year?year=2020"
	c := newYearCoop(t, 0)
	ana, bo := openAsMember(t, c.ana), openAsMember(t, c.bo)
	c.payRent("2020-12-31", "120")
	stale, _ := fillForm(t, path, bo.get(path), "sign", "incomplete", "yes")
	c.payRent("2020-12-30", "0.42")
	wantText(t, bo.submit(stale), "have changed since they were checked")
	c.confirm(wish.StateBankBalance{Balance: "-120.42", Day: "2020-12-31"})
	wantText(t, bo.get("/"), "Check and sign the accounts for 2020")
	wantText(t, bo.get(path), "found nothing missing", "Deficit", "€120.42")
	form, _ := fillForm(t, path, bo.get(path), "sign", "note", "<b>All seen")
	wantText(t, bo.submit(form), "Signed by", "<b>All seen")
	c.sync()
	wantText(t, ana.get("/"), "adopt the audited accounts for 2020")
	const propose = "/decisions/new?what=accounts&year=2020"
	form, _ = fillForm(t, propose, ana.get(propose), "look")
	wantText(t, ana.submit(form), "the accounts for 2020")
	overtaken := c.do(c.ana, wish.OpenProposal{Title: "Accounts", Effects: []string{"accounts:2020"}})

	c.payRent("2020-06-01", "10")
	wantText(t, bo.get("/news"), "later entry changed the accounts for 2020")
	wantText(t, bo.get(path), "cancelled that signature", "Awaiting audit")
	wantText(t, bo.get("/decisions/"+overtaken), "Before you vote: the figures for 2020 have changed")
	c.do(c.bo, wish.SignYear{Year: "2020", Incomplete: true})
	c.decide("accounts:2020")

	c.payRent("2020-07-01", "7")
	wantText(t, ana.get(path), "Adopted by the members", "€130.42", "Signed by Bo")
	wantText(t, ana.get("/books/year?year=2021"), "Of which from earlier years", "€7.00")
	wantText(t, ana.get("/money/statement?who=treasury&from=2020-12-01&to=2020-12-31"), "2 payments in this period")
}

// TestYearKeepsFiguresSignedUnderRules2 books a period's last rent after it has closed.
func TestYearKeepsFiguresSignedUnderRules2(t *testing.T) {
	t.Parallel()
	c := newYearCoop(t, 2)
	bo, yesterday := openAsMember(t, c.bo), time.Now().UTC().AddDate(0, 0, -1)
	day := yesterday.Format(time.DateOnly)
	c.decide("bylaw:period-months=12", "bylaw:period-first="+yesterday.Format("200601"))
	c.confirm(wish.EnterBankLine{Amount: "184.48", Other: "treasury", Day: day})
	c.buy(c.chi, "10 euro")
	c.do(c.ana, endPeriod{})
	c.do(c.bo, wish.SignPeriod{Period: "1"})
	figures := func() string {
		return nodetest.Ask(c.bo, func(d *desk.Desk) string {
			v := api.ViewOf(d, words.Speaker{Language: words.English})
			p, _ := api.PeriodR.Answer(v, api.IDQ{ID: "1"})
			r, _ := api.ReportR.Answer(v, api.ReportQ{From: "1", To: "1"})
			all, _ := json.Marshal([]any{p.Period, p.Accounts, p.Signatures, r.Assets, r.Liabilities, r.Equity, r.Funds})
			return string(all)
		})
	}
	signed := figures()
	check := func(when string) {
		if got := figures(); got != signed || !strings.Contains(got, `"closing":"-184.48"`) {
			t.Errorf("%s the figures are\n%s, but Bo signed\n%s", when, got, signed)
		}
	}

	c.confirm(wish.EnterBankLine{Amount: "104.90", Out: true, Other: "treasury", Day: day})
	check("after the rent")
	wantText(t, bo.get("/books/periods/1"), "leave out 1 entry dated in this one", "Current €0.00 €184.48 €0.00 €184.48")
	wantText(t, bo.get("/books/periods/2"), "include 1 entry dated in other periods")
	c.decide("rules:3")
	check("after the upgrade")

	c.decide("dividend:50 euro,1,1,deals")
	check("after a dividend")
	c.confirm(wish.EnterBankLine{Amount: "500", Day: day, EntryPurpose: wish.EntryPurpose{Categories: &[]string{"loans"}}})
	c.ana.Refuses(wish.OpenProposal{Title: "More", Effects: []string{"dividend:29.59 euro,1,1,deals"}}, "year/above-surplus")
	c.decide("dividend:29.58 euro,1,1,deals")
	c.decide("dividend:1 euro,1,1,deals,100,,above-surplus")
}

// yearPages visits the auditor's page for [TestPages].
func yearPages(t *testing.T, ctx context.Context) {
	c := newYearCoop(t, 0)
	c.leaveGaps()
	b := openAsMember(t, c.bo)
	run(t, ctx, chromedp.Navigate(b.baseURL+b.server.Ticket()))
	checkPages(t, ctx, b, map[string]string{"year": "/books/year", "year-found": "/find?q=2020"})
	c.do(c.bo, wish.SignYear{Year: "2020", Incomplete: true, Note: "Compared with the statements"})
	checkPages(t, ctx, b, map[string]string{"year-audited": "/books/year/2020"})
}

func yearForms(t *testing.T, covered map[string]bool) {
	bo := formTrial{openAsMember(t, newYearCoop(t, 0).bo), t, covered}
	bo.send("/books/year/2020", "sign", "incomplete", "yes")
	bo.send("/books/year/2020", "withdraw", "note", "Wrong year")
}
