package delegate_test

import (
	"testing"

	"coop/crdt/rules/member"
	"coop/internal/lab/tier"
	"coop/node/outside"
	"coop/node/service/networks"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

func TestPaymentIsSentBackToItsPayerAndCountsOnlyWhatRemains(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill")
	valley, hill := r.banks[0], r.banks[1]
	first := valley.officer.Does(payments.Pay{Who: hill.address("Olga"), Amount: "9"}).String()
	r.settle()
	received := networkOf(t, hill.officer).Payments[0].ID.String()

	hill.delegates[0].home.Refuses(payments.Reverse{Payment: received}, "outside/no-refund")
	hill.officer.Refuses(payments.Reverse{Payment: received, Amount: "10"}, "outside/send-back-less")
	hill.officer.Does(payments.Reverse{Payment: received, Amount: "5"})
	r.settle()
	r.wantBalance(valley, "Olga", -400)
	r.wantBalance(hill, "Olga", 400)
	r.wantExchanges(valley, "4.00 1 1")
	r.wantExchanges(hill, "4.0 1 1")
	if got := ask(t, valley.officer, booksapi.PaymentRoute, api.IDRequest{ID: first}).SentBack; got != "5.00" {
		t.Errorf("the payer sees %q as sent back, want 5.00", got)
	}
	if got := ask(t, r.teller, booksapi.ReportRoute, booksapi.ReportRequest{}).Circulation.Turnover; got != "4.000000" {
		t.Errorf("the network reports a turnover of %s, want 4", got)
	}
	valley.officer.Refuses(payments.Reverse{Payment: networkOf(t, valley.officer).Payments[0].ID.String()}, "outside/sent-back")

	hill.officer.Does(payments.Reverse{Payment: received})
	hill.officer.Refuses(payments.Reverse{Payment: received}, "outside/sent-back")
	r.settle()
	r.wantBalance(valley, "Olga", 0)
	r.wantExchanges(valley, "0.00 0 0")
	r.sleep(8 * day)
	r.settle()
	r.checkMirrors()
}

func TestRoundedMinutesDoNotKeepACoopInANetwork(t *testing.T) {
	tier.Long(t)
	r := newRing(t, "Valley", "Hill", "Moor")
	valley, moor := r.banks[0], r.banks[2]
	for range 3 {
		moor.officer.Does(payments.Pay{Who: valley.address("Pia"), Amount: "20 min"})
	}
	r.settle()
	moor.seat.Refuses(people.Leave{Coop: "Ring"}, "outside/unsettled")
	valley.officer.Does(payments.Pay{Who: moor.address("Pia"), Amount: "1"})
	r.settle()
	if balance := networkOf(t, moor.officer).Balance; balance != "0.01" {
		t.Fatalf("the balance is %s, want a remainder", balance)
	}
	if warning := networks.LeavingWarning(moor.officer.See()); warning != nil {
		t.Errorf("leaving warns: %v", warning)
	}
	moor.seat.Does(people.Leave{Coop: "Ring"})
}

func TestRemainderIsLessThanAnyoneCanPay(t *testing.T) {
	hours, euros := member.Unit{Code: "hour", Scale: 6}, member.Unit{Code: "euro", Scale: 2}
	for _, c := range []struct {
		balance  int64
		unit     member.Unit
		decimals uint32
		want     bool
	}{
		{-1, hours, 6, true}, {16_667, hours, 6, false}, {99_999, hours, 1, true}, {100_000, hours, 1, false},
		{0, euros, 2, true}, {1, euros, 2, false}, {-99, euros, 0, true},
	} {
		if got := outside.IsRemainder(c.balance, c.unit, c.decimals); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
