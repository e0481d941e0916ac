package allapi_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/report"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/marketapi"
)

func TestLeaversUnpaidSlipIsListed(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.do(payments.EnterSlips{Slips: []payments.Slip{{Day: k.ana.See().Today().String(), From: "Bo", To: "Ana", Amount: "2 euro"}}})
	k.boLeaves()
	k.wantBilled("leavers", len(askBank(k.ana, booksapi.LeaversRoute, api.Nothing{}).Leavers), "1")
	k.wantBilled("unpaid slips", len(askBank(k.ana, booksapi.UnsettledRoute, api.WhoRequest{Who: "Bo"}).Slips), "1")
	nodetest.Decide([]string{"adjust:Bo,Ana,2 euro,Visit,day=" + k.ana.See().Today().String()}, k.ana.House)
	k.wantBilled("after a correction", len(askBank(k.ana, booksapi.UnsettledRoute, api.WhoRequest{Who: "Bo"}).Slips), "0")
}

func TestSlipGoesBackOnce(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	id := k.do(payments.Pay{Who: "Bo", Amount: "3 euro", Day: "2024-05-14"})
	k.bo.Does(payments.Accept{Payment: id})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	back := []string{"adjust:Bo,Ana,2 euro,Cancelled," + id}
	nodetest.Decide(back, k.ana.House, k.bo.House)
	k.bo.Refuses(payments.Reverse{Payment: id, Amount: "2"}, "reversal/decided")
	k.ana.Refuses(decide.OpenProposal{Title: "Again", Effects: back}, "reversal/too-much")
	k.wantBilled("left", askBank(k.ana, booksapi.PaymentRoute, api.IDRequest{ID: id}).Left, "1.00")

	nodetest.Decide([]string{"adjust:Bo,treasury,1 euro,Wrong payee," + id}, k.ana.House, k.bo.House)
	before := k.ana.See().State.Ledger.Payments.Len()
	k.do(payments.EnterSlips{Slips: []payments.Slip{
		{Day: "2024-05-14", From: "Ana", To: "treasury", Amount: "1 euro"},
		{Day: "2024-05-15", From: "Ana", To: "treasury", Amount: "2 euro"},
	}})
	k.wantBilled("new slips", k.ana.See().State.Ledger.Payments.Len()-before, "1")
}

func TestNotesTellEqualSlipsApart(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	slip := func(note string) payments.Slip {
		return payments.Slip{Day: "2024-05-14", From: "Ana", To: "treasury", Amount: "1 euro", Note: note}
	}
	k.do(payments.EnterSlips{Slips: []payments.Slip{slip("Hedge")}})
	id := k.do(payments.EnterSlips{Slips: []payments.Slip{slip("Gift"), slip("Hedge")}})
	p := askBank(k.ana, booksapi.PaymentRoute, api.IDRequest{ID: id})
	k.wantBilled("the new slip", []any{p.Note, p.Cause != nil}, "[Gift true]")
}

func TestRequestThatASlipPaidIsMarked(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	id := k.do(payments.Request{Who: "Bo", Amount: "2 euro"})
	k.bo.Does(payments.EnterSlips{Slips: []payments.Slip{{Day: "2024-05-14", From: "Bo", To: "Ana", Amount: "2 euro"}}})
	wantSaid(t, askBank(k.bo, booksapi.PaymentRoute, api.IDRequest{ID: id}).Doubt, "slip/similar")
}

func TestPrivateNotesTellEqualSlipsApart(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	slips := func(note string) payments.EnterSlips {
		return payments.EnterSlips{PrivateNotes: true,
			Slips: []payments.Slip{{Day: "2024-05-14", From: "Ana", To: "Bo", Amount: "1 euro", Note: note}}}
	}
	k.do(slips("Morning"))
	for note, want := range map[string]string{"Morning": "0", "Evening": "1"} {
		k.wantBilled("warnings for "+note, nodetest.Ask(k.ana.House, func(v *view.View) int {
			plan, _ := slips(note).Plan(v)
			return strings.Count(fmt.Sprint(plan.Warnings), "slip/private-note")
		}), want)
	}
}

func TestJournalHasTheDayOfASlip(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.do(payments.Pay{Who: "treasury", Amount: "3 euro", Day: "2024-05-14"})
	var journal strings.Builder
	e := report.Export{State: k.ana.See().State, Zone: time.UTC, Name: record.ID.Short,
		Purpose: func(ledger.Payment) string { return "" }}
	if err := e.Write(&journal, report.Hledger); err != nil || !strings.Contains(journal.String(), "\n2024-05-14 * (") {
		t.Errorf("got %v and\n%s", err, &journal)
	}
}

func TestSettlementWarnsOfASlipThatStaysOpen(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.bo.Does(payments.Pay{Who: "treasury", Amount: "1 euro"})
	k.bo.Does(payments.EnterSlips{Slips: []payments.Slip{{Day: "2024-05-14", From: "Ana", To: "Bo", Amount: "2 euro"}}})
	k.boLeaves()
	wantStrings(t, k.cautions("estate:Bo,euro,write-off"), "caution/open-slip")
}

func TestLeavingHelperPassesPrivateNotesOn(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.pass(people.ProposeWithoutDevice{Names: []string{"Edith"}, Helpers: []string{"Bo"}})
	k.bo.Does(payments.EnterSlips{PrivateNotes: true,
		Slips: []payments.Slip{{Day: "2024-05-14", From: "Bo", To: "Edith", Amount: "1 euro", Note: "Ride"}}})
	wantSaid(t, askBank(k.bo, booksapi.UnsettledRoute, api.WhoRequest{}).Warning, "leave/sole-helper")
	nodetest.Decide([]string{"office:Bo,sponsor"}, k.ana.House, k.bo.House)
	k.bo.Does(people.AddHelper{Helper: "Ana", Of: "Edith"})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.boLeaves()
	k.wantBilled("the notes", nodetest.Ask(k.ana.House, func(v *view.View) (all []string) {
		for id := range v.State.Sealed.All() {
			note, _ := v.Unseal(id)
			all = append(all, note)
		}
		return all
	}), "[Ride]")
}

func TestDealCountsLikeItsSlip(t *testing.T) {
	k := newBookkeeping(t)
	day := (k.ana.See().Today() - 40).String()
	offer, _ := k.ana.Offers("Lesson")
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	id := k.bo.Does(market.RequestDeal{Listing: offer.String(), Amount: "2 euro"}).String()
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.do(market.AcceptDeal{Deal: id})
	k.do(market.DeliverDeal{Deal: id, Day: day})
	slip := payments.EnterSlips{Slips: []payments.Slip{{Day: day, From: "Bo", To: "Ana", Amount: "2 euro"}}}
	k.wantBilled("warnings for the slip", len(askBank(k.ana, booksapi.SlipsPreviewRoute, slip).Warnings), "1")
	request := k.do(slip)
	wantSaid(t, askBank(k.bo, marketapi.DealRoute, api.IDRequest{ID: id}).Warnings[0], "slip/for-deal")
	k.bo.Does(payments.Decline{Payment: request})
	k.bo.Does(market.ReceiveDeal{Deal: id})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.wantBilled("new slips", askBank(k.ana, booksapi.SlipsPreviewRoute, slip).New, "0")
	r := askBank(k.ana, booksapi.ReportRoute, booksapi.ReportRequest{Unit: "euro", FirstDay: day, LastDay: day})
	k.wantBilled("paid on that day", r.Circulation.Turnover, "2.00")
}

func TestTwoTreasurersShareASheetThatPaysBoth(t *testing.T) {
	k := newBilling(t)
	k.do(payments.Pay{Who: "treasury", Amount: "5 euro"})
	nodetest.Decide([]string{"budget:anyone,5 euro,Desk"}, k.ana.House, k.bo.House)
	sheet := payments.EnterSlips{Unit: "euro",
		Table: []byte("Date,From,To,Amount\n2024-05-14,treasury,Ana,1\n2024-05-14,treasury,Bo,2\n")}
	k.wantBilled("Ana's part", askBank(k.ana, booksapi.SlipsPreviewRoute, sheet).Totals[0].Amount, "2.00")
	k.do(sheet)
	k.wantBilled("Bo's part", askBank(k.bo, booksapi.SlipsPreviewRoute, sheet).Totals[0].Amount, "1.00")
}

func TestSheetLeavesOutAnotherHelpersSlip(t *testing.T) {
	k := newBookkeeping(t)
	k.pass(people.ProposeWithoutDevice{Names: []string{"Edith"}, Helpers: []string{"Bo"}})
	plan := askBank(k.ana, booksapi.SlipsPreviewRoute, payments.EnterSlips{Unit: "euro",
		Table: []byte("Date,From,To,Amount\n2024-05-14,Edith,Bo,1\n2024-05-14,Ana,Bo,2\n")})
	last := plan.Warnings[len(plan.Warnings)-1].Text
	k.wantBilled("entered and explained", []any{plan.New, strings.Contains(last, "Ask their helper")}, "[1 true]")
}

func TestDecidedGiftIsNoExchange(t *testing.T) {
	k := newBookkeeping(t)
	nodetest.Decide([]string{"adjust:Bo,Ana,3 hour,Gift"}, k.ana.House, k.bo.House)
	nodetest.Decide([]string{"adjust:Bo,Ana,1 hour,Quilt"}, k.ana.House, k.bo.House)
	k.bo.Does(payments.Accept{Payment: k.do(payments.Pay{Who: "Bo", Amount: "2 hour", Note: "Geschenk"})})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	r := report.Build(k.ana.See().State.Committed, "hour", report.Span{First: 1, Last: 1}).Circulation
	k.wantBilled("exchanges and hours", []any{r.Exchanges, r.Turnover - r.Collected}, "[1 100]")
}

func TestWelcomeGiftIsNoTrade(t *testing.T) {
	k := newBookkeeping(t)
	k.do(payments.Pay{Who: "treasury", Amount: "5 hour"})
	nodetest.Decide([]string{"budget:anyone,5 hour,Welcome"}, k.ana.House, k.bo.House)
	for traders, note := range []string{"Gift: Welcome", "Welcome desk"} {
		for _, private := range []bool{false, true} {
			k.do(payments.EnterSlips{Again: true, PrivateNotes: private,
				Slips: []payments.Slip{{Day: "2024-05-14", From: "treasury", To: "Bo", Amount: "1 hour", Note: note}}})
		}
		k.do(payments.EnterSlips{Slips: []payments.Slip{{Day: "2024-05-15", From: "treasury", To: "Bo", Amount: "0.1 hour", Note: "Gift：Tea"}}, Again: true})
		all := report.Traders(k.ana.See().State.Committed, "hour", report.Days{Until: math.MaxInt64, Zone: time.UTC})
		k.wantBilled(note, len(slices.DeleteFunc(all, func(x report.Trader) bool { return !x.Traded })), fmt.Sprint(traders))
	}
}

func TestUndoneSlipIsEnteredAgainWithAnotherNote(t *testing.T) {
	k := newBookkeeping(t)
	sheet := func(note string) payments.EnterSlips {
		return payments.EnterSlips{Table: []byte("Date,From,To,Amount,Note\n2024-05-14,Bo,Ana,1," + note)}
	}
	k.bo.Does(payments.Decline{Payment: k.do(sheet("Hedge"))})
	k.wantBilled("unchanged", askBank(k.bo, booksapi.SlipsPreviewRoute, sheet("Hedge")).New, "0")
	k.wantBilled("with a remark", askBank(k.bo, booksapi.SlipsPreviewRoute, sheet("Hedge: wrong")).New, "0")
	k.wantBilled("corrected", askBank(k.bo, booksapi.SlipsPreviewRoute, sheet("Gift")).New, "1")
}

func TestLaterDuesLeaveCreditForAnEarlierSlip(t *testing.T) {
	k := newBookkeeping(t)
	k.startDues()
	nodetest.Decide([]string{"credit-limit:Ana,10 euro"}, k.ana.House, k.bo.House)
	k.chargeDues()
	slip := func(amount string) command.Command {
		day := k.ana.See().Today().String()[:8] + "01"
		return payments.EnterSlips{Slips: []payments.Slip{{Day: day, From: "Ana", To: "Bo", Amount: amount}}}
	}
	k.ana.Refuses(payments.Pay{Who: "Bo", Amount: "1 euro"}, "ledger/short")
	k.bo.Does(payments.Accept{Payment: k.do(slip("6 euro"))})
	request := k.bo.Does(slip("4 euro"))
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.do(payments.Accept{Payment: request.String()})
	k.ana.Refuses(slip("0.01 euro"), "import/row")
}

func TestSheetOfSlipsNamesUnreadText(t *testing.T) {
	k := newBookkeeping(t)
	plan := askBank(k.ana, booksapi.SlipsPreviewRoute, payments.EnterSlips{Unit: "euro",
		Table: []byte("Date,From,To,Amount,Chore\n2024-05-14,Ana,Bo,2,Gift\n")})
	wantSaid(t, plan.Warnings[0], "table/unread-text")
}

func TestSheetLeavesOutASlipThatNeedsAnotherAccepted(t *testing.T) {
	k := newBookkeeping(t)
	nodetest.Decide([]string{"credit-limit:Ana,1 euro"}, k.ana.House, k.bo.House)
	sheet := payments.EnterSlips{Unit: "euro", Table: []byte("Date,From,To,Amount\n2024-05-14,Bo,Ana,5\n2024-05-15,Ana,Bo,4\n")}
	k.bo.Does(payments.Accept{Payment: k.do(sheet)})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.wantBilled("the rest", askBank(k.ana, booksapi.SlipsPreviewRoute, sheet).Totals[0].Amount, "4.00")
}

func TestSlipTakesANameAsListsWriteIt(t *testing.T) {
	k := newBookkeeping(t)
	k.pass(people.ProposeWithoutDevice{Names: []string{"Käthe Groß"}, Helpers: []string{"Bo"}})
	slip := payments.Slip{Day: "2024-05-14", From: "Ana", To: "Gross, Kaethe", Amount: "1 euro"}
	wantSaid(t, askBank(k.ana, booksapi.SlipsPreviewRoute, payments.EnterSlips{Slips: []payments.Slip{slip}}).Warnings[0], "slip/respelled")
}

func TestSheetWarnsOfAChangedPayer(t *testing.T) {
	k := newBookkeeping(t)
	sheet := func(payer string) payments.EnterSlips {
		rows := "Date,From,To,Amount\n2024-05-15," + payer + ",treasury,4\n"
		return payments.EnterSlips{Unit: "euro", Table: []byte(rows)}
	}
	k.do(sheet("Ana"))
	warned := false
	for _, w := range askBank(k.ana, booksapi.SlipsPreviewRoute, sheet("Bo")).Warnings {
		warned = warned || strings.Contains(w.Text, "with Ana as its payer")
	}
	k.wantBilled("warned", warned, "true")
	again := sheet("Ana")
	again.Again, again.Table = true, append(again.Table, "2024-05-14,Ana,Bo,5\n"...)
	all := askBank(k.ana, booksapi.SlipsPreviewRoute, again).Warnings
	k.wantBilled("warned of a repeat", strings.Contains(all[0].Text, "both count"), "true")
}

func TestSheetDoubtsOnlyItsNewRows(t *testing.T) {
	k := newBookkeeping(t)
	k.pass(people.ProposeWithoutDevice{Names: []string{"Käthe Groß"}, Helpers: []string{"Bo"}})
	k.do(payments.EnterSlips{Slips: []payments.Slip{{Day: "2024-05-14", From: "Ana", To: "GROSS Käthe", Amount: "１:30:00"}}})
	again := payments.EnterSlips{Table: []byte("Date,From,To,Hours\n2024-05-14,Ana,Käthe Groß,1.5\n")}
	wantSaid(t, askBank(k.ana, booksapi.SlipsPreviewRoute, again).Warnings[0], "slip/skipped")
}

func TestCorrectionIsListedOnItsDay(t *testing.T) {
	k := newBookkeeping(t)
	nodetest.Decide([]string{"adjust:Bo,Ana,3 hour,Quilt,day=2024-05-14"}, k.ana.House, k.bo.House)
	k.wantBilled("its day", askBank(k.ana, booksapi.PaymentsRoute, booksapi.PaymentsRequest{}).Payments[0].Day, "2024-05-14")
}

func TestSlipThatSoundsLikeAGiftIsQuestioned(t *testing.T) {
	k := newBookkeeping(t)
	for note, want := range map[string]string{"Gift: birthday": "0", "Gift - birthday": "1", "Lift": "0"} {
		slip := payments.Slip{Day: k.ana.See().Today().String(), From: "Ana", To: "Bo", Amount: "1", Note: note}
		k.wantBilled(note, len(askBank(k.ana, booksapi.SlipsPreviewRoute, payments.EnterSlips{Slips: []payments.Slip{slip}}).Warnings), want)
	}
}

func TestSlipNamesTheTreasuryInAnyLanguage(t *testing.T) {
	k := newBookkeeping(t)
	people := k.ana.See().State.People
	for _, name := range []string{"la caja", "Kasse", people.Name} {
		cmd := payments.EnterSlips{Slips: []payments.Slip{{Day: "2024-05-14", From: "Ana", To: name, Amount: "1"}}}
		k.wantBilled(name, askBank(k.ana, booksapi.SlipsPreviewRoute, cmd).Slips[0].To.ID == people.Coop, "true")
	}
}

func TestPaymentShowsTheDayOfALateAcceptance(t *testing.T) {
	k := newBookkeeping(t)
	id := k.do(payments.Pay{Who: "Bo", Amount: "1"})
	k.bo.Sleep(72 * time.Hour)
	k.bo.Does(payments.Accept{Payment: id})
	k.wantBilled("it counts on", askBank(k.bo, booksapi.PaymentRoute, api.IDRequest{ID: id}).Counts, k.bo.Now().UTC().Format(time.DateOnly))
}
