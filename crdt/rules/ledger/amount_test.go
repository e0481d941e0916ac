package ledger_test

import (
	"math"
	"strings"
	"testing"
	"unicode/utf8"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

var (
	gram  = member.Unit{Code: "gram", Scale: 6}
	euro3 = member.Unit{Code: "euro", Scale: 3}
)

func TestParseAmountGivesMinorUnits(t *testing.T) {
	tests := []struct {
		text string
		unit member.Unit
		want int64
	}{
		{"12", euro, 1200},
		{"12.5", euro, 1250},
		{"12.50", euro, 1250},
		{"12,5", euro, 1250},
		{"12,50", euro, 1250},
		{" 12.50\t", euro, 1250},
		{"0", euro, 0},
		{"0.00", euro, 0},
		{"0.01", euro, 1},
		{"10000000000", euro, ledger.MaxAmount},
		{"10000000000.00", euro, ledger.MaxAmount},
		{"3", bread, 3},
		{"1000000000000", bread, ledger.MaxAmount},
		{"1000000", gram, ledger.MaxAmount},
		{"0.000001", gram, 1},
		{"1,25", gram, 1250000},
		{".5", euro, 50},
		{",5", euro, 50},
		{"+1", euro, 100},
		{"1 000", euro, 100000},
		{"1\u00a0234,50", euro, 123450},
		{"1'234.50", euro, 123450},
		{"1,234.50", euro, 123450},
		{"1.234,50", euro, 123450},
		{"4,-", euro, 400},
		{"12 euro", euro, 1200},
		{"EUR 12", euro, 1200},
		{"12,40 €", euro, 1240},
		{"1/2", euro, 50},
		{"12.500", euro3, 12500},
		{"12.50000", euro, 1250},
	}
	for _, tt := range tests {
		if got, err := ledger.ParseAmount(tt.text, tt.unit); err != nil || got != tt.want {
			t.Errorf("%q in %s: got %d, %v, want %d", tt.text, tt.unit.Code, got, err, tt.want)
		}
	}
}

func TestParseAmountRefusesInexactInput(t *testing.T) {
	tests := []struct {
		text string
		unit member.Unit
		want string
	}{
		{"1.2345", euro, "amount/too-fine(1.2345, euro, 2)"},
		{"0.999", euro, "amount/too-fine(0.999, euro, 2)"},
		{"1.234", euro, "amount/unclear(1.234, 1234, 1.234, 1.23)"},
		{"1.500", euro, "amount/unclear(1.500, 1500, 1.500, 1.5)"},
		{"1,500", euro3, "amount/unclear(1,500, 1500, 1.500, 1.5)"},
		{"1.5", bread, "amount/too-fine(1.5, bread, 0)"},
		{"1,5", bread, "amount/too-fine(1.5, bread, 0)"},
		{"0.0000001", gram, "amount/too-fine(0.0000001, gram, 6)"},
		{"-1", euro, "amount/below-zero(-1)"},
		{"1,234", gram, "amount/unclear(1,234, 1234, 1.234, 1.2340)"},
		{"1,,5", euro, "amount/none(1,,5)"},
		{"1,", euro, "amount/none(1,)"},
		{"", euro, "amount/none"},
		{" ", euro, "amount/none"},
		{".", euro, "amount/none(.)"},
		{"5.", euro, "amount/none(5.)"},
		{"1.2.3", euro, "amount/none(1.2.3)"},
		{"007", euro, "amount/needless-zero(007)"},
		{"1e3", euro, "amount/shortened(1e3)"},
		{"2-3", euro, "amount/none(2-3)"},
		{"12 hour", euro, "amount/other-unit(12 hour, hour, euro)"},
		{"12 euro/kg", euro, "amount/none(12 euro/kg)"},
		{"1:30", euro, "amount/none(1:30)"},
		{"0x10", euro, "amount/other-unit(0x10, x10, euro)"},
		{"1_000", euro, "amount/none(1_000)"},
		{"NaN", euro, "amount/none(NaN)"},
		{"Inf", euro, "amount/none(Inf)"},
		{"١٢", euro, "amount/none(١٢)"},
		{"10000000000.01", euro, "amount/too-much(10000000000.01, 1000000000000 euro)"},
		{"1000000000001", bread, "amount/too-much(1000000000001, 1000000000000 bread)"},
		{"18446744073709551617", euro, "amount/too-much(18446744073709551617, 1000000000000 euro)"}, // 2^64 + 1
		{"99999999999999999999999999999999", bread, "amount/too-much(99999999999999999999999999999999, 1000000000000 bread)"},
		{strings.Repeat("9", 65), euro, "amount/too-long(65)"},
		{strings.Repeat("9", 1<<20), euro, "amount/too-long(1048576)"},
	}
	for _, tt := range tests {
		got, err := ledger.ParseAmount(tt.text, tt.unit)
		if err == nil || err.Error() != tt.want || got != 0 {
			t.Errorf("%.40q in %s: got %d, %.200v, want %q", tt.text, tt.unit.Code, got, err, tt.want)
		}
	}
}

func TestFormatAmountKeepsEveryDigit(t *testing.T) {
	tests := []struct {
		n    int64
		unit member.Unit
		want string
	}{
		{0, euro, "0.00"},
		{5, euro, "0.05"},
		{-5, euro, "-0.05"},
		{50, euro, "0.50"},
		{100, euro, "1.00"},
		{-123456, euro, "-1234.56"},
		{0, bread, "0"},
		{-7, bread, "-7"},
		{1, gram, "0.000001"},
		{ledger.MaxAmount, gram, "1000000.000000"},
		{math.MaxInt64, euro, "92233720368547758.07"},
		{math.MinInt64, euro, "-92233720368547758.08"},
		{math.MinInt64, bread, "-9223372036854775808"},
	}
	for _, tt := range tests {
		if got := ledger.FormatAmount(tt.n, tt.unit); got != tt.want {
			t.Errorf("%d: got %q, want %q", tt.n, got, tt.want)
		}
	}
}

// FuzzParseAmount checks that ParseAmount and FormatAmount round-trip in both
// directions.
func FuzzParseAmount(f *testing.F) {
	for _, s := range []string{"12", "12.5", "12,50", "1,234", "-1", "0.000001", "1e3", "1000000000000", "007", "١"} {
		f.Add(s, uint8(2), int64(1250))
	}
	f.Fuzz(func(t *testing.T, text string, scale uint8, n int64) {
		u := member.Unit{Code: "unit", Scale: scale % (member.MaxScale + 1)}
		got, err := ledger.ParseAmount(text, u)
		if err == nil {
			if got < 0 || got > ledger.MaxAmount {
				t.Fatalf("%q is %d", text, got)
			}
			if again, err := ledger.ParseAmount(ledger.FormatAmount(got, u), u); err != nil || again != got {
				t.Fatalf("%q is %d, then %d, %v", text, got, again, err)
			}
		} else if !utf8.ValidString(err.Error()) {
			t.Fatalf("error %q is not UTF-8", err)
		}
		back, err := ledger.ParseAmount(ledger.FormatAmount(n, u), u)
		if inside := n >= 0 && n <= ledger.MaxAmount; inside != (err == nil) || inside && back != n {
			t.Fatalf("%d is written %q and read %d, %v", n, ledger.FormatAmount(n, u), back, err)
		}
	})
}
