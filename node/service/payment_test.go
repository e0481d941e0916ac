package service_test

import (
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/payments"
)

// hours returns a balance in hundredths of an hour.
func (p *person) hours() int64 {
	return p.state().Committed.Ledger.Account(ledger.AccountKey{Unit: "hour", Owner: p.id()}).Balance
}

func TestBadPaymentsAreRefused(t *testing.T) {
	_, others := willow(t, "Bo")
	for name, test := range map[string]struct {
		pay        payments.Pay
		code, says string
	}{
		"nobody":            {payments.Pay{Who: "Zoe", Amount: "1"}, "member/none", "Zoe"},
		"themselves":        {payments.Pay{Who: "Bo", Amount: "1"}, "payment/to-oneself", ""},
		"too much":          {payments.Pay{Who: "Ana", Amount: "50.01"}, "ledger/short", "5001 hour, 5000 hour"},
		"nothing":           {payments.Pay{Who: "Ana", Amount: "0"}, "amount/nothing", ""},
		"less than nothing": {payments.Pay{Who: "Ana", Amount: "-1"}, "amount/below-zero", "-1"},
		"a word":            {payments.Pay{Who: "Ana", Amount: "much"}, "amount/none", "much"},
		"too fine":          {payments.Pay{Who: "Ana", Amount: "0.001"}, "amount/too-fine", "0.001, hour, 2"},
		"another unit":      {payments.Pay{Who: "Ana", Amount: "1", Unit: "gold"}, "unit/none", "gold, [hour euro]"},
		"for nothing known": {payments.Pay{Who: "Ana", Amount: "1", For: "abcd"}, "about/none", "abcd"},
		"a long note":       {payments.Pay{Who: "Ana", Amount: "1", Note: strings.Repeat("x", 501)}, "note/too-long", "501, 500"},
	} {
		t.Run(name, func(t *testing.T) {
			others[0].refused(test.pay, test.code, test.says)
		})
	}
}

// TestZeroAmountIsRefused checks that a zero payment, refund or budget is refused with an
// error that quotes the input.
func TestZeroAmountIsRefused(t *testing.T) {
	ana, others := willow(t, "Bo")
	gift := others[0].mustRun(payments.Pay{Who: "Ana", Amount: "5"}).String()
	ana.mustRun(payments.Accept{Payment: gift})
	line := ana.decides("budget:Bo,60 hour,wages,3,30").String()
	for name, cmd := range map[string]command.Command{
		"accepted by itself": payments.AcceptAlways{Max: "0"},
		"given back":         payments.Reverse{Payment: gift, Amount: "0"},
		"granted":            decide.OpenProposal{Title: "T", Effects: []string{"budget:Bo,0,roof"}},
		"paid of a line":     payments.PayInstalment{Proposal: line, Amount: "0"},
	} {
		t.Run(name, func(t *testing.T) { ana.refused(cmd, "amount/nothing", "0") })
	}
}

func TestPaymentsAndRefundsMoveBalances(t *testing.T) {
	ana, others := willow(t, "Bo", "Cleo")
	bo, cleo := others[0], others[1]
	balance := func(p *person, want int64) {
		t.Helper()
		if got := p.hours(); got != want {
			t.Errorf("%s has %d, want %d", p.name, got, want)
		}
	}
	gift := bo.mustRun(payments.Pay{Who: "ana", Amount: "12.50"}).String()
	balance(bo, 0)
	bo.refused(payments.Accept{Payment: gift}, "payment/other-answers", ana.id().Short())
	ana.refused(payments.Cancel{Payment: gift}, "payment/other-cancels", bo.id().Short())
	ana.mustRun(payments.Accept{Payment: gift, Note: "thanks"})
	balance(bo, -1250)
	ana.refused(payments.Decline{Payment: gift}, "payment/answered", "accepted")
	ana.refused(payments.Accept{Payment: "2222"}, "payment/none", "2222")

	declined := bo.mustRun(payments.Pay{Who: "Cleo", Amount: "1"}).String()
	cleo.mustRun(payments.Decline{Payment: declined})
	bo.mustRun(payments.Cancel{Payment: bo.mustRun(payments.Pay{Who: "Cleo", Amount: "2"}).String()})
	balance(bo, -1250)

	asked := cleo.mustRun(payments.Request{Who: "Bo", Amount: "3"})
	cleo.refused(payments.Request{Who: "treasury", Amount: "3"}, "treasury/undecided")
	if todo := payments.AwaitingAnswer(bo.view()); len(todo) != 1 || todo[0].ID != asked {
		t.Errorf("Bo has %d to confirm", len(todo))
	}
	bo.mustRun(payments.Accept{Payment: asked.String()})
	balance(bo, -1550)
	balance(cleo, 300)

	ana.refused(payments.Reverse{Payment: gift, Amount: "13"}, "reversal/too-much", "1300 hour, 1250 hour")
	ana.mustRun(payments.Reverse{Payment: gift, Amount: "2.50"})
	ana.mustRun(payments.Reverse{Payment: gift})
	balance(bo, -300)
	ana.refused(payments.Reverse{Payment: gift}, "reversal/too-much", "1250 hour, 0 hour")
	cleo.refused(payments.Reverse{Payment: declined}, "reversal/not-accepted", "declined")
}

// TestAutoAcceptTurnsOffPerUnit checks that auto-accept can be turned off for one unit, keeping the
// others, or for all.
func TestAutoAcceptTurnsOffPerUnit(t *testing.T) {
	_, others := willow(t, "Bo", "Cleo")
	bo, cleo := others[0], others[1]
	pays := func(amount, to string, want int64) {
		t.Helper()
		before := cleo.hours()
		bo.mustRun(payments.Pay{Who: to, Amount: amount})
		if got := cleo.hours() - before; got != want {
			t.Errorf("of %s Cleo got %d, want %d", amount, got, want)
		}
	}
	cleo.mustRun(payments.AcceptAlways{Max: "5", From: []string{"Bo"}})
	cleo.mustRun(payments.AcceptAlways{Max: "7 euro"})
	pays("5", "Cleo", 500)
	pays("5.01", "Cleo", 0)
	pays("1", "treasury", 0) // the treasury needs no auto-accept rule
	if got := bo.hours(); got != -600 {
		t.Errorf("Bo has %d", got)
	}
	rule := func(want ...ledger.Accept) {
		t.Helper()
		got, _ := cleo.state().Ledger.Rules.Get(cleo.id())
		if string(record.Marshal(got)) != string(record.Marshal(append([]ledger.Accept{}, want...))) {
			t.Errorf("Cleo's rule is %+v, want %+v", got, want)
		}
	}
	cleo.mustRun(payments.AcceptByHand{Unit: "hour"})
	rule(ledger.Accept{Unit: "euro", Max: 700, From: []record.ID{}})
	pays("1", "Cleo", 0)
	cleo.refused(payments.AcceptByHand{Unit: "gold"}, "unit/none", "gold")
	cleo.mustRun(payments.AcceptByHand{})
	rule()
}

// TestOfflineLimitCapsUnconfirmedPayments checks that unconfirmed payments are capped while too few tellers
// are reachable.
func TestOfflineLimitCapsUnconfirmedPayments(t *testing.T) {
	ana, others := willow(t, "Bo")
	bo := others[0]
	pay := func(amount string) payments.Pay { return payments.Pay{Who: "Ana", Amount: amount} }
	bo.alone, bo.still = true, true
	bo.refused(pay("10.01"), "payment/offline", "offline-limit(1001 hour", "1000 hour, 0 hour", "tellers/out-of-reach")
	bo.mustRun(pay("6"))
	bo.refused(pay("4.01"), "payment/offline", "1000 hour, 600 hour")
	bo.mustRun(pay("4"))
	bo.refused(pay("0.01"), "payment/offline")
	if n := len(bo.state().Pending); n != 2 {
		t.Errorf("%d acts are provisional, want 2", n)
	}
	ana.alone = true
	ana.mustRun(payments.Pay{Who: "Bo", Amount: "40"}) // the only teller is never offline
	bo.alone, bo.still = false, false
	bo.commitAll()
	bo.mustRun(pay("40"))
	bo.alone = true
	bo.refused(pay("0.01"), "ledger/short", "1 hour, 0 hour")
}

// TestOfflineLimitAppliesToRequests checks that paying a request respects the offline limit.
func TestOfflineLimitAppliesToRequests(t *testing.T) {
	ana, others := willow(t, "Bo")
	bo := others[0]
	much, little := ana.mustRun(payments.Request{Who: "Bo", Amount: "10.01"}), ana.mustRun(payments.Request{Who: "Bo", Amount: "10"})
	bo.alone = true
	bo.refused(payments.Accept{Payment: much.String()}, "payment/offline")
	bo.mustRun(payments.Accept{Payment: little.String()})
}

// TestOfflineLimitAppliesToRefunds checks that full and partial refunds respect the offline limit.
func TestOfflineLimitAppliesToRefunds(t *testing.T) {
	ana, others := willow(t, "Bo")
	bo := others[0]
	paid := ana.mustRun(payments.Pay{Who: "Bo", Amount: "12"}).String()
	bo.mustRun(payments.Accept{Payment: paid})
	bo.alone, bo.still = true, true
	back := func(amount string) payments.Reverse { return payments.Reverse{Payment: paid, Amount: amount} }
	bo.refused(back(""), "payment/offline")
	bo.refused(back("10.01"), "payment/offline")
	bo.mustRun(back("6"))
	bo.refused(back("4.01"), "payment/offline", "1000 hour, 600 hour")
	bo.mustRun(back("4"))
	bo.refused(back(""), "payment/offline")
}
