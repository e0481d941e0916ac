package listing_test

import (
	"strings"
	"testing"

	"coop/crdt/rules/listing"
)

func TestTypedPriceReadsBackAsStored(t *testing.T) {
	for _, tt := range []struct{ text, units, want string }{
		{"1,50", "euro", "1.50 euro"},
		{"2-3/kg", "peso", "2-3 peso/kg"},
		{"1,50 dollar", "euro", "1.50 dollar"},
		{"90 min", "euro hour", "1.5 hour"},
		{"1 Std. 15 Min. / visit", "hour", "1.25 hour/visit"},
		{"20 min", "hour", "20 min"},
		{"1/2", "hour", "0.5 hour"},
		{"gift", "hour", "gift"},
		{"1,50", "peso hour", "price/no-unit(1,50, 1.50, peso)"},
		{"4 peso or so", "peso", "price/goes-on(4 peso or so, peso)"},
		{"4 peso/", "peso", "price/per-nothing(peso)"},
		{"$4", "peso", "unit/unclear($, peso)"},
	} {
		p, err := listing.ParseTypedPrice(tt.text, strings.Fields(tt.units))
		got := p.String()
		if err != nil {
			got = err.Error()
		} else if stored, err := listing.ParsePrice(got, ""); stored != p || err != nil {
			t.Errorf("%q is stored as %q, which reads back as %+v, %v", tt.text, got, stored, err)
		}
		if got != tt.want {
			t.Errorf("%q with units %s: got %s, want %s", tt.text, tt.units, got, tt.want)
		}
	}
}

// Parsed prices are part of the state, so ParsePrice must not convert durations.
func TestStoredPricesKeepMinutes(t *testing.T) {
	if p, err := listing.ParsePrice("90 min", ""); p.From != "90" || p.Unit != "min" || err != nil {
		t.Errorf("got %+v, %v, want 90 min", p, err)
	}
	if p, err := listing.ParsePrice("1 hour 30 minutes", ""); err == nil {
		t.Errorf("got %+v, want an error", p)
	}
}
