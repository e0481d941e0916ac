package wish_test

import (
	"testing"

	"coop/node/wish"
)

func (p *person) priceOf(typed string) string {
	p.t.Helper()
	id := p.mustRun(wish.AddListing{Listing: wish.Listing{Kind: new("offer"), Title: new("Help"), Price: &typed}})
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
		for _, command := range []wish.Wish{
			wish.Pay{Who: "Bo", Amount: typed}, wish.Pay{Who: "Bo", Amount: typed, Unit: "hour"},
			wish.Request{Who: "Bo", Amount: typed},
		} {
			id := ana.mustRun(command)
			if p, _ := w.state().Ledger.Payments.Get(id); p.Amount != 150 || p.Unit != "hour" {
				t.Errorf("%+v is %d of %s", command, p.Amount, p.Unit)
			}
		}
		effects := []string{"credit-limit:Bo," + typed, "budget:Bo," + typed + ",repairs"}
		for _, e := range ana.effectsOf(wish.OpenProposal{Effects: effects}) {
			if e.Amount != 150 || e.Unit != "hour" {
				t.Errorf("%s of %q is %d of %s", e.Kind, typed, e.Amount, e.Unit)
			}
		}
		if got := ana.priceOf(typed); got != "1.5 hour" {
			t.Errorf("the price %q is %q", typed, got)
		}
		ana.mustRun(wish.AcceptAlways{Max: typed})
		if rule, _ := w.state().Ledger.Rules.Get(ana.id()); len(rule) != 1 || rule[0].Max != 150 || rule[0].Unit != "hour" {
			t.Errorf("auto-accept up to %q is %+v", typed, rule)
		}
		if _, err := ana.tryRun(wish.Pay{Who: "Bo", Amount: typed, Unit: "euro"}); err == nil {
			t.Errorf("%q was paid in euros", typed)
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
	ana.refused(wish.AddListing{Listing: wish.Listing{Kind: new("offer"), Title: new("Jam"), Price: new("1,50")}},
		"field/wrong", "price/no-unit", "loaf")
}
