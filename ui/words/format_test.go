package words_test

import (
	"math"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/ui/words"
)

func TestFormatAmountFollowsLanguage(t *testing.T) {
	own := map[string]words.Nouns{"loaf": {One: "loaf", Many: "loaves"}, "gbp": {One: "Quid", Many: "Quid"}}
	for _, test := range []struct{ n, unit, en, de, es string }{
		{"1234.50", "euro", "€1,234.50", "1.234,50 €", "1.234,50 €"},
		{"-4.40", "eur", "−€4.40", "−4,40 €", "−4,40 €"},
		{"-0.00", "euro", "€0.00", "0,00 €", "0,00 €"},
		{"12.50", "chf", "CHF 12.50", "12,50 CHF", "12,50 CHF"},
		{"-92233720368547758.08", "euro", "−€92,233,720,368,547,758.08", "−92.233.720.368.547.758,08 €", "−92.233.720.368.547.758,08 €"},
		{"1.50", "hour", "1 h 30 min", "1 h 30 min", "1 h 30 min"},
		{"-0.75", "hour", "−45 min", "−45 min", "−45 min"},
		{"1200.00", "hour", "1,200 h", "1.200 h", "1.200 h"},
		{"0.00", "hour", "0 h", "0 h", "0 h"},
		{"0.33", "hour", "20 min", "20 min", "20 min"},
		{"-18.67", "hour", "−18 h 40 min", "−18 h 40 min", "−18 h 40 min"},
		{"0.01", "hour", "1 min", "1 min", "1 min"},
		{"1.999", "hour", "2 h", "2 h", "2 h"},
		{"0.004", "hour", "0.004 h", "0,004 h", "0,004 h"},
		{"1", "loaf", "1 loaf", "1 loaf", "1 loaf"},
		{"1.0", "loaf", "1.0 loaves", "1,0 loaves", "1,0 loaf"},
		{"1000", "loaf", "1,000 loaves", "1.000 loaves", "1.000 loaves"},
		{"2.00", "gbp", "2.00 Quid", "2,00 Quid", "2,00 Quid"},
		{"2", "cup", "2 cup", "2 cup", "2 cup"},
	} {
		for i, want := range []string{test.en, test.de, test.es} {
			l := words.Languages()[i].Calling(own)
			if got := l.FormatAmount(test.n, test.unit); got != want {
				t.Errorf("%s %s in %s is %q, want %q", test.n, test.unit, l.Name, got, want)
			}
		}
	}
}

func TestFormatPriceShowsUnitAndMeasure(t *testing.T) {
	for _, test := range [][5]string{
		{"2.5", "", "euro", "kg", "€2.50/kg"}, {"2", "", "euro", "", "€2.00"}, {"2.5000", "3", "euro", "", "€2.50–€3.00"},
		{"0.125", "", "euro", "g", "€0.125/g"}, {"0.5", "", "hour", "", "30 min"}, {"3.00", "", "token", "", "3 tokens"},
		{"12", "", "euro", "hour", "€12.00/hour"}, {"500", "", "jpy", "", "¥500"},
		{"6.5", "", "pound", "", "6.50 pounds"},
		{"0.33", "0.75", "hour", "", "20 min–45 min"}, {"0.01", "", "hour", "g", "0.01 h/g"},
	} {
		if got := words.Window.FormatPrice(test[0], test[1], test[2], test[3]); got != test[4] {
			t.Errorf("%q is shown as %q", test, got)
		}
	}
}

// TestFormatsAreExact checks that display keeps every digit, and that a prefilled field parses back to its amount.
func TestFormatsAreExact(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	values := []int64{0, 1, 1000, 1234, 1250, math.MaxInt64}
	for range 500 {
		values = append(values, random.Int64()>>random.IntN(63))
	}
	unmarked := strings.NewReplacer(".", "", ",", "")
	for _, value := range values {
		for scale := range 7 {
			digits := strconv.FormatInt(value, 10)
			digits = strings.Repeat("0", max(0, scale+1-len(digits))) + digits
			n := strings.TrimSuffix(digits[:len(digits)-scale]+"."+digits[len(digits)-scale:], ".")
			for _, l := range words.Languages() {
				if shown := l.FormatNumber(n); unmarked.Replace(shown) != digits {
					t.Fatalf("%s is shown as %s in %s", n, shown, l.Name)
				}
				if got, err := amount.Parse(l.FormatInput(n), "euro", scale, math.MaxInt64); got != value || err != nil {
					t.Fatalf("%s is prefilled as %s in %s, which is read as %d, %v", n, l.FormatInput(n), l.Name, got, err)
				}
			}
		}
	}
}

func TestMessageTellsCloseTimesApart(t *testing.T) {
	s := words.Speaker{Language: words.Window}
	s.Decimals = func(a reason.Amount) string { return ledger.FormatAmount(a.N, member.Unit{Scale: 2}) }
	s.Amount = func(a reason.Amount) string { return s.Language.Amount(s.Decimals(a), a.Unit) }
	for reserved, want := range map[int64]string{
		33: "40 min is more than the 20 min", 66: "0.67 hours is more than the 0.66 hours",
	} {
		asked, has := reason.Amount{N: 67, Unit: "hour"}, reason.Amount{N: reserved, Unit: "hour"}
		if got := s.Text(*reason.New("deal/settle-too-much", asked, has)); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
