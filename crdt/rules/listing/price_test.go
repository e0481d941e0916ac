package listing_test

import (
	"strings"
	"testing"

	"coop/crdt/rules/listing"
)

func TestParsePriceReadsEveryForm(t *testing.T) {
	amount := func(from, unit, per string) listing.Price {
		return listing.Price{Kind: listing.PriceAmount, From: from, Unit: unit, Per: per}
	}
	tests := []struct {
		text      string
		want      listing.Price
		canonical string
	}{
		{"", listing.Price{}, ""},
		{"  ", listing.Price{}, ""},
		{"4.50 euro/kg", amount("4.50", "euro", "kg"), "4.50 euro/kg"},
		{"4.50 euro", amount("4.50", "euro", ""), "4.50 euro"},
		{"4.5 euro", amount("4.5", "euro", ""), "4.5 euro"},
		{"2 hour", amount("2", "hour", ""), "2 hour"},
		{" 4.50   euro  per  kg ", amount("4.50", "euro", "kg"), "4.50 euro/kg"},
		{"4.50euro / kg", amount("4.50", "euro", "kg"), "4.50 euro/kg"},
		{"4,50 euro/kg", amount("4.50", "euro", "kg"), "4.50 euro/kg"},
		{"0,5 hour", amount("0.5", "hour", ""), "0.5 hour"},
		{"3 euro per box of 6", amount("3", "euro", "box of 6"), "3 euro/box of 6"},
		{"3 euro/kg/week", amount("3", "euro", "kg/week"), "3 euro/kg/week"},
		{"1 l-2", amount("1", "l-2", ""), "1 l-2"},
		{"3 Stück", amount("3", "Stück", ""), "3 Stück"},
		{"999999999999.999999 euro", amount("999999999999.999999", "euro", ""), "999999999999.999999 euro"},
		{"0.000001 euro", amount("0.000001", "euro", ""), "0.000001 euro"},
		{"2-3 hour", listing.Price{Kind: listing.PriceRange, From: "2", To: "3", Unit: "hour"}, "2-3 hour"},
		{"2 – 3.5 hour/week", listing.Price{Kind: listing.PriceRange, From: "2", To: "3.5", Unit: "hour", Per: "week"}, "2-3.5 hour/week"},
		{"0.9-0.95 euro", listing.Price{Kind: listing.PriceRange, From: "0.9", To: "0.95", Unit: "euro"}, "0.9-0.95 euro"},
		{"9-10 euro", listing.Price{Kind: listing.PriceRange, From: "9", To: "10", Unit: "euro"}, "9-10 euro"},
		{"gift", listing.Price{Kind: listing.PriceGift}, "gift"},
		{"Gift", listing.Price{Kind: listing.PriceGift}, "gift"},
		{"swap", listing.Price{Kind: listing.PriceBarter}, "swap"},
		{"Swap for eggs, or a song", listing.Price{Kind: listing.PriceBarter, Text: "eggs, or a song"}, "swap for eggs, or a song"},
		{"what you can give", listing.Price{Kind: listing.PriceText, Text: "what you can give"}, "what you can give"},
		{"about 2 for the price of 1", listing.Price{Kind: listing.PriceText, Text: "about 2 for the price of 1"}, "about 2 for the price of 1"},
		{"1.500,00 euro", amount("1500.00", "euro", ""), "1500.00 euro"},
		{"1,500.00 euro", amount("1500.00", "euro", ""), "1500.00 euro"},
		{"1'500.- CHF", amount("1500", "CHF", ""), "1500 CHF"},
		{"EUR 4.50/kg", amount("4.50", "EUR", "kg"), "4.50 EUR/kg"},
		{"+4 euro", amount("4", "euro", ""), "4 euro"},
		{".5 euro", amount("0.5", "euro", ""), "0.5 euro"},
		{"1/2 hour", amount("0.5", "hour", ""), "0.5 hour"},
		{"1:30 hours", amount("1.5", "hours", ""), "1.5 hours"},
		{"1.2500 euro", amount("1.2500", "euro", ""), "1.2500 euro"},
		{"0.125 euro", amount("0.125", "euro", ""), "0.125 euro"},
		{"giftwrap", listing.Price{Kind: listing.PriceText, Text: "giftwrap"}, "giftwrap"},
		{"swapping", listing.Price{Kind: listing.PriceText, Text: "swapping"}, "swapping"},
	}
	for _, tt := range tests {
		t.Run(tt.text, func(t *testing.T) {
			got, err := listing.ParsePrice(tt.text, "")
			if err != nil || got != tt.want {
				t.Fatalf("got %+v, %v, want %+v", got, err, tt.want)
			}
			if got.String() != tt.canonical {
				t.Errorf("got text %q, want %q", got.String(), tt.canonical)
			}
		})
	}
}

func TestParsePriceRefusesUnclearPrices(t *testing.T) {
	tests := []struct{ text, want string }{
		{"4.50", "price/no-unit(4.50, 4.50, euro)"},
		{"4.50/kg", "price/no-unit(4.50, 4.50, euro)"},
		{"4.50 per kg", "price/no-unit(4.50, 4.50, euro)"},
		{"4.50 euro/", "price/per-nothing(euro)"},
		{"€4.50", "unit/unclear(€, euro)"},
		{"4.50 €/kg", "unit/unclear(€, euro)"},
		{"-4 euro", "amount/below-zero(-4)"},
		{"0 euro", "price/zero(0)"},
		{"0.00 euro", "price/zero(0.00)"},
		{"0-3 euro", "price/zero(0)"},
		{"007 euro", "amount/needless-zero(007)"},
		{"4. euro", "amount/none(4.)"},
		{"4.5.0 euro", "amount/none(4.5.0)"},
		{"1,500 euro", "amount/unclear(1,500, 1500, 1.500, 1.50)"},
		{"1.250 euro", "amount/unclear(1.250, 1250, 1.250, 1.25)"},
		{"1.200-1.500 euro", "amount/unclear(1.200, 1200, 1.200, 1.20)"},
		{"1e3 euro", "amount/shortened(1e3)"},
		{"2 for the price of 1", "price/goes-on(2 for the price of 1, euro)"},
		{"10 % of the harvest", "price/goes-on(10 % of the harvest, euro)"},
		{"3-4-5", "price/goes-on(3-4-5, euro)"},
		{"1:30 euro", "amount/time(1:30, euro)"},
		{"1/3 hour", "amount/endless(1/3, 0.33)"},
		{"3-2 hour", "price/no-range(3, 2)"},
		{"2-2.0 hour", "price/no-range(2, 2.0)"},
		{"10-9 euro", "price/no-range(10, 9)"},
		{"1234567890123 euro", "price/many-digits(1234567890123, 12)"},
		{"1.1234567 euro", "price/many-decimals(1.1234567, 6)"},
		{"4.50 /", "price/per-nothing(euro)"},
		{"swap for", "price/swap-for-nothing"},
	}
	for _, tt := range tests {
		t.Run(tt.text, func(t *testing.T) {
			got, err := listing.ParsePrice(tt.text, "")
			if err == nil || !strings.Contains(err.Error(), tt.want) {
				t.Fatalf("got %+v, %v, want error %q", got, err, tt.want)
			}
			if got != (listing.Price{}) {
				t.Errorf("got price %+v beside the error", got)
			}
		})
	}
}

func TestParsePriceAddsDefaultUnit(t *testing.T) {
	tests := []struct{ text, want string }{
		{"4.50", "4.50 euro"},
		{"4.50/kg", "4.50 euro/kg"},
		{"4.50 per kg", "4.50 euro/kg"},
		{"2-3", "2-3 euro"},
		{"2 hour", "2 hour"},
		{"gift", "gift"},
		{"", ""},
	}
	for _, tt := range tests {
		if got, err := listing.ParsePrice(tt.text, "euro"); err != nil || got.String() != tt.want {
			t.Errorf("%q: got %q, %v, want %q", tt.text, got, err, tt.want)
		}
	}
}

// FuzzParsePrice checks that an accepted price has a canonical form that parses to the same price.
func FuzzParsePrice(f *testing.F) {
	for _, s := range []string{"4.50 euro/kg", "4,50 euro per kg", "2-3 hour", "gift", "swap for eggs", "4.50", "3-2-1", "€4", "swap for", "1 e5/", "x\x00y", "\xff"} {
		f.Add(s, "euro")
		f.Add(s, "")
	}
	f.Fuzz(func(t *testing.T, text, unit string) {
		if strings.ContainsAny(unit, "/ ") || unit != "" && unit != "euro" {
			return
		}
		p, err := listing.ParsePrice(text, unit)
		if err != nil {
			return
		}
		again, err := listing.ParsePrice(p.String(), "")
		if err != nil || again != p {
			t.Errorf("%q is %+v, but %q is %+v, %v", text, p, p.String(), again, err)
		}
	})
}
