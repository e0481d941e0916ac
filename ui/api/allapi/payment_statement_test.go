package allapi_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/decideapi"
	"coop/ui/words"
)

// summarizeStatement summarizes a statement: the opening balance, each movement with its balance, and the closing balance.
func summarizeStatement(s booksapi.StatementResponse) string {
	all := []string{s.Before}
	for _, m := range s.Movements {
		all = append(all, fmt.Sprintf("%d %s %s=%s", m.Number, m.Other.Name, m.Change, m.Balance))
	}
	return strings.Join(append(all, s.After), ", ")
}

// TestStatementPeriodsJoinUp checks that a payment counts on the day it was paid or accepted, and that each period
// opens with the previous one's closing balance.
func TestStatementPeriodsJoinUp(t *testing.T) {
	const day = 24 * time.Hour
	ana, bo := startPair(t)
	same := func() { nodetest.AwaitSame(ana.House, bo.House) }
	now := ana.Now()
	noon := time.Date(now.Year(), now.Month(), now.Day()+1, 12, 0, 0, 0, time.Local)
	ana.Sleep(noon.Sub(now))
	bo.Sleep(noon.Sub(now) + 2*day)

	ana.do(t, payments.Pay{Who: "treasury", Amount: "1", Note: "dues"})
	gift := ana.do(t, payments.Pay{Who: "Bo", Amount: "5"})
	same()
	bo.do(t, payments.Accept{Payment: gift})
	same()
	ana.Sleep(day)
	ana.do(t, payments.Pay{Who: "treasury", Amount: "2"})
	ana.do(t, payments.Pay{Who: "treasury", Amount: "4", Unit: "euro"})
	ana.do(t, payments.Pay{Who: "treasury", Amount: "1", Unit: "euro"})
	waits := ana.do(t, payments.Pay{Who: "Bo", Amount: "7"})
	ana.do(t, payments.Pay{Who: "Bo", Amount: "8", Unit: "euro"})
	same()

	date := func(after int) string { return noon.AddDate(0, 0, after).Format(time.DateOnly) }
	for _, c := range []struct {
		q    booksapi.StatementRequest
		want string
	}{
		{booksapi.StatementRequest{}, "0.00, 1 treasury -1.00=-1.00, 2 Bo -5.00=-6.00, 3 treasury -2.00=-8.00, -8.00"},
		{booksapi.StatementRequest{To: date(0)}, "0.00, 1 treasury -1.00=-1.00, -1.00"},
		{booksapi.StatementRequest{From: date(1), To: date(1)}, "-1.00, 3 treasury -2.00=-3.00, -3.00"},
		{booksapi.StatementRequest{From: date(2)}, "-3.00, 2 Bo -5.00=-8.00, -8.00"},
		{booksapi.StatementRequest{From: noon.AddDate(0, 0, 2).Format("2.1.2006")}, "-3.00, 2 Bo -5.00=-8.00, -8.00"},
		{booksapi.StatementRequest{From: date(3)}, "-8.00, -8.00"},
		{booksapi.StatementRequest{Limit: 2}, "0.00, 1 treasury -1.00=-1.00, 2 Bo -5.00=-6.00, -8.00"},
		{booksapi.StatementRequest{Limit: 2, After: 2}, "0.00, 3 treasury -2.00=-8.00, -8.00"},
		{booksapi.StatementRequest{Latest: true, Limit: 2, After: 3}, "0.00, 2 Bo -5.00=-6.00, 1 treasury -1.00=-1.00, -8.00"},
		{booksapi.StatementRequest{With: "Bo"}, "0.00, 2 Bo -5.00=-6.00, -8.00"},
		{booksapi.StatementRequest{Unit: "EUR"}, "0.00, 1 treasury -4.00=-4.00, 2 treasury -1.00=-5.00, -5.00"},
		{booksapi.StatementRequest{Unit: "EUR", Daily: true}, "0.00, 2 treasury -1.00=-5.00, -5.00"},
		{booksapi.StatementRequest{Daily: true}, "0.00, 3 treasury -2.00=-8.00, 2 Bo -5.00=-6.00, 1 treasury -1.00=-1.00, -8.00"},
		{booksapi.StatementRequest{With: "treasury", Latest: true}, "0.00, 3 treasury -2.00=-8.00, 1 treasury -1.00=-1.00, -8.00"},
		{booksapi.StatementRequest{Who: "treasury"}, "0.00, 1 Ana 1.00=1.00, 2 Ana 2.00=3.00, 3.00"},
		{booksapi.StatementRequest{Who: "bo"}, "0.00, 1 Ana 5.00=5.00, 5.00"},
	} {
		out := ask(t, ana, booksapi.StatementRoute, c.q)
		if got := summarizeStatement(out); got != c.want {
			t.Errorf("%+v: got %s, want %s", c.q, got, c.want)
		}
		if next := map[bool]int{true: 2}[c.q.Limit == 2 && c.q.After == 0]; out.Next != next {
			t.Errorf("%+v: goes on after %d, want %d", c.q, out.Next, next)
		}
	}
	all := ask(t, ana, booksapi.StatementRoute, booksapi.StatementRequest{})
	if len(all.Pending) != 1 || all.Pending[0].ID.String() != waits {
		t.Errorf("got %+v, want the 7 hours that wait for Bo", all.Pending)
	}
	for who, want := range map[string]int{"": 2, "Bo": 2, "treasury": 0} {
		got := ask(t, ana, booksapi.PaymentsRoute, booksapi.PaymentsRequest{Who: who, Status: "pending"}).Payments
		if len(got) != want || want > 0 && (got[0].Unit != "euro" || got[1].ID.String() != waits) {
			t.Errorf("of %q wait %+v, want 8 euro, then 7 hours", who, got)
		}
	}
	if first := all.Movements[0]; first.Note != "dues" || !first.Committed || all.Who.Name != "Ana" || all.Unit != "hour" {
		t.Errorf("got %+v of %+v", first, all)
	}
	if more := ask(t, ana, booksapi.StatementRoute, booksapi.StatementRequest{After: 2}); len(more.Pending) != 0 {
		t.Errorf("a further page has again what waits: %+v", more.Pending)
	}
	for _, q := range []booksapi.StatementRequest{{Who: "Zoe"}, {Unit: "gold"}, {From: "yesterday"}, {To: "31.1."}} {
		if _, err := api.Call(t.Context(), ana.client, booksapi.StatementRoute, q); statusOf(t, err) != words.Usage && statusOf(t, err) != words.NotFound {
			t.Errorf("%+v: got %v", q, err)
		}
	}
}

// TestBylawsShowValueAndDecision checks that each clause has its value and the decision that set it, if any.
func TestBylawsShowValueAndDecision(t *testing.T) {
	ana := serve(t, nodetest.Found(t, nodetest.NewStreet(), "Ana", "hour", "euro"))
	id := ana.do(t, decide.OpenProposal{Title: "More credit", Effects: []string{"bylaw:credit-limit/euro=80", "bylaw:purpose=to share"}})
	ana.do(t, decide.Vote{Proposal: id, Option: "yes"})
	out := ask(t, ana, decideapi.BylawsRoute, none)
	var got []string
	for _, c := range out.Clauses {
		if c.Described != nil { // a clause of rules version 2, which nobody has changed
			if c.Value != c.Default || c.Described.Label.Text == "" {
				t.Errorf("%s is %q, by default %q, with the label %q", c.Name, c.Value, c.Default, c.Described.Label.Text)
			}
			continue
		}
		text := fmt.Sprintf("%s=%s %s, else %s", c.Name, c.Value, c.In, c.Default)
		if c.Decision != nil && c.Decision.ID.String() == id {
			text += " by " + c.Decision.Title
		}
		got = append(got, text)
	}
	want := `credit-limit/hour=50 hour, else 50
credit-limit/euro=80 euro, else 50 by More credit
offline-limit/hour=10 hour, else 10
offline-limit/euro=10 euro, else 10
quorum=30 percent, else 30
poll-days=7 days, else 7
proposal-days=30 days, else 30
shortest-days=1 days, else 1
invite-days=14 days, else 14
purpose=to share , else  by More credit
unit-nouns/hour= , else 
unit-nouns/euro= , else 
offer-nouns= , else 
need-nouns= , else 
member-nouns= , else `
	if text := strings.Join(got, "\n"); text != want {
		t.Errorf("got\n%s\nwant\n%s", text, want)
	}
	if len(out.Units) != 2 || out.Units[0] != (decideapi.Unit{Code: "hour", Decimals: 2}) {
		t.Errorf("units: got %+v", out.Units)
	}
}

// TestPreviewShowsResultingBalance checks that a preview shows the resulting balance and whether the payment needs
// acceptance.
func TestPreviewShowsResultingBalance(t *testing.T) {
	ana, bo := startPair(t)
	bo.do(t, payments.AcceptAlways{Max: "2", Unit: "hour"})
	nodetest.AwaitSame(ana.House, bo.House)
	for _, c := range []struct {
		q    booksapi.PreviewRequest
		want string
	}{
		{booksapi.PreviewRequest{Who: "Bo", Amount: "2,5"}, "Bo 2.50 0.00 -2.50 false"},
		{booksapi.PreviewRequest{Who: "Bo", Amount: "2"}, "Bo 2.00 0.00 -2.00 true"},
		{booksapi.PreviewRequest{Who: "Bo", Amount: "2", Asked: true}, "Bo 2.00 0.00 2.00 false"},
		{booksapi.PreviewRequest{Who: "treasury", Amount: "7", Unit: "euro"}, "treasury 7.00 0.00 -7.00 true"},
	} {
		p := ask(t, ana, booksapi.PreviewRoute, c.q)
		if got := fmt.Sprintln(p.Who.Name, p.Amount, p.Now.Balance, p.Then.Balance, p.Agreed); got != c.want+"\n" {
			t.Errorf("%+v: got %s, want %s", c.q, got, c.want)
		}
	}
}

// TestPendingPaymentStaysOutOfCommittedTotals checks that an uncommitted payment from before a period is listed in its
// statement but not in its committed totals.
func TestPendingPaymentStaysOutOfCommittedTotals(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := serve(t, others[0])
	bo.do(t, payments.Pay{Who: "treasury", Amount: "1"})
	nodetest.AwaitSame(ana, bo.House)
	street.Part(bo.House)
	bo.do(t, payments.Pay{Who: "treasury", Amount: "2"})
	bo.Sleep(48 * time.Hour)
	q := booksapi.StatementRequest{From: bo.Now().Local().Format(time.DateOnly)}
	out := ask(t, bo, booksapi.StatementRoute, q)
	if got, want := summarizeStatement(out)+" final "+out.Final, "-1.00, 2 treasury -2.00=-3.00, -3.00 final -1.00"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	q.Latest = true
	if out := ask(t, bo, booksapi.StatementRoute, q); summarizeStatement(out) != "-1.00, 2 treasury -2.00=-3.00, -3.00" {
		t.Errorf("the latest first: %s", summarizeStatement(out))
	}
}
