package service_test

import (
	"fmt"
	"testing"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
)

func (p *person) priceOf(typed string) string {
	p.t.Helper()
	id := p.mustRun(market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Help"), Price: &typed}})
	l, _ := p.state().Listings.Get(id)
	return l.Draft().Price
}

// TestDurationsAreAcceptedAsAmounts checks that a time can be typed with minutes wherever an amount
// is asked for, even if hours are not the co-op's first unit.
func TestDurationsAreAcceptedAsAmounts(t *testing.T) {
	w, ana := foundWith(t, "euro", "hour")
	w.join(ana, "Bo")
	w.commitAll()
	for _, typed := range []string{"90 min", "1 h 30 min", "1:30"} {
		for _, command := range []command.Command{
			payments.Pay{Who: "Bo", Amount: typed}, payments.Pay{Who: "Bo", Amount: typed, Unit: "hour"},
			payments.Request{Who: "Bo", Amount: typed},
		} {
			id := ana.mustRun(command)
			if p, _ := w.state().Ledger.Payments.Get(id); p.Amount != 150 || p.Unit != "hour" {
				t.Errorf("%+v is %d of %s", command, p.Amount, p.Unit)
			}
		}
		effects := []string{"credit-limit:Bo," + typed, "budget:Bo," + typed + ",repairs"}
		for _, e := range ana.effectsOf(decide.OpenProposal{Effects: effects}) {
			if e.Amount != 150 || e.Unit != "hour" {
				t.Errorf("%s of %q is %d of %s", e.Kind, typed, e.Amount, e.Unit)
			}
		}
		if got := ana.priceOf(typed); got != "1.5 hour" {
			t.Errorf("the price %q is %q", typed, got)
		}
		ana.mustRun(payments.AcceptAlways{Max: typed})
		if rule, _ := w.state().Ledger.Rules.Get(ana.id()); len(rule) != 1 || rule[0].Max != 150 || rule[0].Unit != "hour" {
			t.Errorf("auto-accept up to %q is %+v", typed, rule)
		}
		if _, err := ana.tryRun(payments.Pay{Who: "Bo", Amount: typed, Unit: "euro"}); err == nil {
			t.Errorf("%q was paid in euros", typed)
		}
	}
}

func TestPaymentsRoundMinutesToTheNearestAmount(t *testing.T) {
	w, ana := foundWith(t, "euro", "hour")
	w.join(ana, "Bo")
	w.commitAll()
	for typed, want := range map[string]int64{"20 min": 33, "40 min": 67, "1:20": 133, "1 h 10 min": 117, "1 min": 2} {
		for _, command := range []command.Command{payments.Pay{Who: "Bo", Amount: typed}, payments.Request{Who: "Bo", Amount: typed}} {
			id := ana.mustRun(command)
			if p, _ := w.state().Ledger.Payments.Get(id); p.Amount != want || p.Unit != "hour" {
				t.Errorf("%+v is %d of %s, want %d", command, p.Amount, p.Unit, want)
			}
		}
	}
	ana.refused(payments.Pay{Who: "Bo", Amount: "1/3 euro"}, "amount/endless")
	ana.refused(payments.Pay{Who: "Bo", Amount: "20 min", Unit: "euro"}, "amount/other-unit")
	ana.refused(payments.Pay{Who: "Bo", Amount: "0 min"}, "amount/nothing")
}

func TestRoundedTimeIsWithinHalfAMinute(t *testing.T) {
	for scale, perHour := range []int64{1, 10, 100, 1000} {
		u := member.Unit{Code: "hour", Scale: uint8(scale)}
		for minutes := range int64(200) {
			n, ok := payments.RoundTime(fmt.Sprint(minutes, " min"), u)
			if ok != (scale >= 2 && minutes%3 != 0) || ok && (n*60+perHour/2)/perHour != minutes {
				t.Errorf("%d min is rounded to %s: %v", minutes, ledger.FormatAmount(n, u), ok)
			}
		}
	}
}

// TestPriceAssumesOnlyUnit checks that a price needs a unit only if the co-op has several.
func TestPriceAssumesOnlyUnit(t *testing.T) {
	_, ana := foundWith(t, "euro")
	if got := ana.priceOf("1,50"); got != "1.50 euro" {
		t.Errorf("the price is %q", got)
	}
	_, ana = foundWith(t, "loaf", "egg")
	ana.refused(market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Jam"), Price: new("1,50")}},
		"field/wrong", "price/no-unit", "loaf")
}
