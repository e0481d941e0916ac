package books_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/banking"
	"coop/node/service/books"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// oldCoop is the co-op of [newYearCoop] on rules 2. Its methods sign what release 0.3 did.
type oldCoop struct{ webtest.BooksCoop }

func newOldCoop(t *testing.T) oldCoop {
	_, ana, others := nodetest.OnRules(t, 2, "Bo", "Chiara")
	c := oldCoop{webtest.BooksCoop{Ana: ana, Bo: others[0], Chi: others[1]}}
	c.pass(banking.ProposeBankAccount{Name: "Current"})
	c.decide("office:Bo,auditor", "bylaw:offline-limit/euro=100")
	return c
}

func (c oldCoop) do(h *nodetest.House, cmd command.Command) string {
	return c.Do(h, nodetest.AsEarlierRelease(cmd))
}

func (c oldCoop) sign(h *nodetest.House, kind string, body any) string {
	return c.Do(h, command.Upkeep(func(*command.Author) ([]command.Unsigned, error) {
		return []command.Unsigned{{Kind: kind, Body: record.MarshalFields(body)}}, nil
	}))
}

func (c oldCoop) pass(proposal command.Command) {
	id := c.do(c.Ana, proposal)
	for _, h := range []*nodetest.House{c.Ana, c.Bo, c.Chi} {
		c.Do(h, decide.Vote{Proposal: id, Option: "yes"})
	}
}

func (c oldCoop) decide(effects ...string) {
	c.pass(decide.OpenProposal{Title: "Let us", Effects: effects})
}

// book posts a line of the bank account to the treasury.
func (c oldCoop) book(cents int64, day time.Time) {
	coop := c.Ana.See().State.People.Coop
	line := bank.LineBody{Day: bank.DayOf(day), Amount: cents, N: 1, Other: coop}
	body := bank.BookBody{Account: bank.AccountID(coop, "Current"), Lines: []bank.LineBody{line}}
	c.sign(c.Ana, bank.KindBook, body)
	c.sign(c.Chi, bank.KindBook, body)
}

// buyBread has Chiara buy from Ana in a deal.
func (c oldCoop) buyBread(cents int64) {
	offer := c.Ana.Does(nodetest.AsEarlierRelease(market.AddListing{ListingFields: webtest.ListingCalled("Bread")}))
	c.Sync()
	id := c.sign(c.Chi, deal.KindRequest, deal.RequestBody{
		Listing: offer, Title: "Bread", With: c.Ana.See().Me.ID, Count: 1, Unit: "euro", Amount: cents,
	})
	c.do(c.Ana, market.AcceptDeal{Deal: id})
	c.do(c.Chi, market.ReceiveDeal{Deal: id})
}

func (c oldCoop) auditFirstPeriod() {
	c.do(c.Ana, endPeriod{})
	c.do(c.Bo, books.SignPeriod{Period: "1"})
}

// TestYearKeepsFiguresSignedUnderRules2 books a period's last rent after it has closed.
func TestYearKeepsFiguresSignedUnderRules2(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newOldCoop(t)
	bo, yesterday := webtest.OpenAsMember(t, c.Bo), time.Now().UTC().AddDate(0, 0, -1)
	day := yesterday.Format(time.DateOnly)
	c.decide("bylaw:period-months=12", "bylaw:period-first="+yesterday.Format("200601"))
	c.book(184_48, yesterday)
	c.buyBread(10_00)
	c.auditFirstPeriod()
	figures := func() string {
		return nodetest.Ask(c.Bo, func(v *view.View) string {
			pr := api.NewPresenter(v, words.Speaker{Language: words.English})
			p, _ := booksapi.PeriodRoute.Answer(pr, api.IDRequest{ID: "1"})
			r, _ := booksapi.ReportRoute.Answer(pr, booksapi.ReportRequest{From: "1", To: "1"})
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

	c.book(-104_90, yesterday)
	check("after the rent")
	webtest.WantText(t, bo.Get("/books/periods/1"), "leave out 1 entry dated in this one", "Current €0.00 €184.48 €0.00 €184.48")
	webtest.WantText(t, bo.Get("/books/periods/2"), "include 1 entry dated in other periods")
	c.decide(fmt.Sprint("rules:", member.Rules))
	check("after the upgrade")

	c.decide("dividend:50 euro,1,1,deals")
	check("after a dividend")
	c.Confirm(banking.EnterBankLine{Amount: "500", Day: day, EntryPurpose: banking.EntryPurpose{Categories: &[]string{"loans"}}})
	c.Ana.Refuses(decide.OpenProposal{Title: "More", Effects: []string{"dividend:29.59 euro,1,1,deals,100,,within-surplus"}},
		"year/above-surplus")
	client := api.Direct(allapi.New(c.Ana.Node, words.English, api.Process{}))
	more, err := client.Do(t.Context(), decide.OpenProposal{Title: "More", Effects: []string{"dividend:29.59 euro,1,1,deals"}})
	if err != nil || len(more.Warnings) != 1 || !strings.Contains(more.Warnings[0].Text, "more than the surplus") {
		t.Fatalf("its author got %+v and %v", more, err)
	}
	nodetest.AwaitSame(c.Ana, c.Bo, c.Chi)
	webtest.WantText(t, bo.Get("/decisions/"+more.ID.String()), "is more than the surplus for")
	c.decide("dividend:29.58 euro,1,1,deals")
	c.decide("dividend:1 euro,1,1,deals,100,,above-surplus")
}

func TestSignedYearCanBeViewedByAccountingDay(t *testing.T) {
	tier.Long(t)
	c := newOldCoop(t)
	c.decide("bylaw:period-first=219901")
	c.auditFirstPeriod()
	c.book(8_00, time.Date(2020, time.December, 31, 0, 0, 0, 0, time.UTC))
	c.Ana.Await("it is confirmed", func(v *view.View) bool { return v.State.Committed.Bank.Posted.Len() == 1 })
	ana := webtest.OpenAsMember(t, c.Ana)
	webtest.WantText(t, ana.Get("/books?to=1"), "Signed by the auditor Bo", "no confirmed payments", "View by accounting day")
	webtest.WantText(t, ana.Get("/books/report?year=2020"), "Second view", "Surplus or deficit €0.00 €8.00")
}
