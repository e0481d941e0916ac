package amount_test

import (
	"strings"
	"testing"

	"coop/crdt/amount"
)

func TestReadNormalizesNumbers(t *testing.T) {
	for _, tt := range []struct {
		text, want string
		shows      amount.Marks
	}{
		{"12", "12", amount.Unknown},
		{"12.5", "12.5", amount.Point},
		{"12.50", "12.50", amount.Point},
		{"12,50", "12.50", amount.Comma},
		{"0.500", "0.500", amount.Point},
		{"0,500", "0.500", amount.Comma},
		{"1.2345", "1.2345", amount.Point},
		{"1234,567", "1234.567", amount.Comma},
		{"1,234.50", "1234.50", amount.Point},
		{"1.234,50", "1234.50", amount.Comma},
		{"1.234.567", "1234567", amount.Comma},
		{"1,234,567", "1234567", amount.Point},
		{"12,34,567.50", "1234567.50", amount.Point},
		{"1 234,50", "1234.50", amount.Comma},
		{"1\u00a0234,50", "1234.50", amount.Comma},
		{"1\u202f234", "1234", amount.Unknown},
		{"1\u2009234.5", "1234.5", amount.Point},
		{"12\u2007345", "12345", amount.Unknown},
		{"1'234.50", "1234.50", amount.Point},
		{"1’234’567.50", "1234567.50", amount.Point},
		{"4,-", "4", amount.Comma},
		{"4.–", "4", amount.Point},
		{"1.250,-", "1250", amount.Comma},
		{"1'250.--", "1250", amount.Point},
		{".50", "0.50", amount.Point},
		{",5", "0.5", amount.Comma},
		{"+4.50", "4.50", amount.Point},
	} {
		got, shows, err := amount.Read(tt.text, amount.Unknown)
		if err != nil || got != tt.want || shows != tt.shows {
			t.Errorf("%q: got %q by %s, %v, want %q by %s", tt.text, got, shows, err, tt.want, tt.shows)
		}
	}
}

func TestReadRefusesUnclearNumbers(t *testing.T) {
	for _, tt := range []struct{ text, want string }{
		{"1.250", "amount/unclear(1.250, 1250, 1.250, 1.25)"},
		{"1,255", "amount/unclear(1,255, 1255, 1.255, 1.2550)"},
		{"-4", "amount/below-zero(-4)"}, {"−4", "amount/below-zero(−4)"}, {"4.50-", "amount/below-zero(4.50-)"},
		{"1e3", "amount/shortened(1e3)"}, {"1,5E+3", "amount/shortened(1,5E+3)"},
		{"007", "amount/needless-zero(007)"}, {"00.5", "amount/needless-zero(00.5)"},
		{"", "no number"}, {".", "no number"}, {"5.", "no number"}, {"1.2.3", "no number"}, {"1,23.4", "no number"},
		{"1 23", "no number"}, {"1 234'567", "no number"}, {"0x10", "no number"}, {"1_000", "no number"}, {"١٢", "no number"},
		{"1..5", "no number"}, {"1,,5", "no number"}, {"1.234,567.8", "no number"}, {"- ", "amount/below-zero(- )"},
		{strings.Repeat("9", 65), "amount/too-long(65)"},
	} {
		got, _, err := amount.Read(tt.text, amount.Unknown)
		if err == nil || err.Error() != tt.want || got != "" {
			t.Errorf("%q: got %q, %v, want %q", tt.text, got, err, tt.want)
		}
	}
}

// TestKnownSeparatorResolvesAmbiguity checks that a known decimal separator resolves every ambiguity.
func TestKnownSeparatorResolvesAmbiguity(t *testing.T) {
	for _, tt := range []struct {
		text string
		by   amount.Marks
		want string
		err  string
	}{
		{"1.250", amount.Comma, "1250", ""}, {"1.250", amount.Point, "1.250", ""},
		{"1,250", amount.Comma, "1.250", ""}, {"1,250", amount.Point, "1250", ""},
		{"1,25", amount.Comma, "1.25", ""}, {"1,25", amount.Point, "", "amount/other-marks(1,25, .)"},
		{"1.25", amount.Comma, "", "amount/other-marks(1.25, ,)"}, {"1.25", amount.Point, "1.25", ""},
		{"1.250,-", amount.Comma, "1250", ""}, {"1.250,-", amount.Point, "", "amount/other-marks(1.250,-, .)"},
		{"12", amount.Comma, "12", ""},
	} {
		got, _, err := amount.Read(tt.text, tt.by)
		if got != tt.want || (err == nil) != (tt.err == "") || err != nil && err.Error() != tt.err {
			t.Errorf("%q by %s: got %q, %v, want %q, %q", tt.text, tt.by, got, err, tt.want, tt.err)
		}
	}
}

func TestPlainReadsBackUnchanged(t *testing.T) {
	for number, want := range map[string]string{"4.50": "4.50", "1.250": "1.25", "1.255": "1.2550", "0.125": "0.125", "1234.567": "1234.567", "12": "12"} {
		got := amount.Plain(number)
		again, _, err := amount.Read(got, amount.Unknown)
		if got != want || err != nil || again != got {
			t.Errorf("%s: got %s, read as %s, %v, want %s", number, got, again, err, want)
		}
	}
}

func TestTakeSplitsAmountFromText(t *testing.T) {
	known := func(word string) bool { return amount.IsMoney(word) || word == "apple" }
	for _, tt := range []struct {
		text string
		want amount.Parts
	}{
		{"4.50", amount.Parts{From: "4.50"}},
		{"4.50 euro/kg", amount.Parts{From: "4.50", Unit: "euro", Rest: "/kg"}},
		{"EUR 4.50", amount.Parts{From: "4.50", Unit: "EUR"}},
		{"EUR4.50 per kg", amount.Parts{From: "4.50", Unit: "EUR", Rest: "per kg"}},
		{"€ 12,40", amount.Parts{From: "12,40", Unit: "€"}},
		{"12,40 €/kg", amount.Parts{From: "12,40", Unit: "€", Rest: "/kg"}},
		{"4€50", amount.Parts{From: "4,50", Unit: "€"}},
		{"CA$ 4", amount.Parts{From: "4", Unit: "CA$"}},
		{"Fr. 1'234.50", amount.Parts{From: "1'234.50", Unit: "Fr."}},
		{"1 234,50 €", amount.Parts{From: "1 234,50", Unit: "€"}},
		{"1\u00a0234 kr", amount.Parts{From: "1 234", Unit: "kr"}},
		{"4,-", amount.Parts{From: "4,-"}},
		{"4,– € / kg", amount.Parts{From: "4,–", Unit: "€", Rest: "/ kg"}},
		{"1.250/t", amount.Parts{From: "1.250", Rest: "/t"}},
		{"1.200-1.500", amount.Parts{From: "1.200", To: "1.500"}},
		{"2 – 3 hour", amount.Parts{From: "2", To: "3", Unit: "hour"}},
		{"€2-€3", amount.Parts{From: "2", To: "3", Unit: "€"}},
		{"1/2 hour", amount.Parts{From: "0.5", Unit: "hour", Part: true}},
		{"1/2", amount.Parts{From: "0.5", Part: true}},
		{"1½ hours", amount.Parts{From: "1.5", Unit: "hours", Part: true}},
		{"1 3/4 apple", amount.Parts{From: "1.75", Unit: "apple", Part: true}},
		{"½", amount.Parts{From: "0.5", Part: true}},
		{"1:30", amount.Parts{From: "1.5", Clock: true}},
		{"0:45 h", amount.Parts{From: "0.75", Unit: "h", Clock: true}},
		{"1h30", amount.Parts{From: "1.5", Unit: "h", Clock: true}},
		{"1e3 euro", amount.Parts{From: "1e3", Unit: "euro"}},
		{"-4 euro", amount.Parts{From: "-4", Unit: "euro"}},
		{"4. euro", amount.Parts{From: "4.", Unit: "euro"}},
		{"apple 3", amount.Parts{From: "3", Unit: "apple"}},
	} {
		got, ok, err := amount.Take(tt.text, known)
		if err != nil || !ok || got != tt.want {
			t.Errorf("%q: got %+v, %v, %v, want %+v", tt.text, got, ok, err, tt.want)
		}
	}
	for _, text := range []string{"", "gift", "about 4.50", "on request", "€", "x1"} {
		if got, ok, err := amount.Take(text, known); ok || err != nil {
			t.Errorf("%q: got %+v, %v, want no amount", text, got, err)
		}
	}
	for text, want := range map[string]string{
		"1/2 kg": "amount/part-or-price(1/2 kg, 2 kg, kg)", "1/3": "amount/endless(1/3, 0.33)",
		"3/2": "amount/endless(3/2, 1.5)", "1/0": "amount/endless(1/0, 0.33)",
		"1:20": "amount/endless(1:20, 1.33)", "1:30 euro": "amount/time(1:30, euro)",
	} {
		if got, _, err := amount.Take(text, known); err == nil || err.Error() != want {
			t.Errorf("%q: got %+v, %v, want %q", text, got, err, want)
		}
	}
}

func TestMinorConvertsExactlyOrFails(t *testing.T) {
	for _, tt := range []struct {
		number string
		scale  int
		want   int64
		err    string
	}{
		{"12.5", 2, 1250, ""}, {"12.500", 2, 1250, ""}, {"12", 0, 12, ""}, {"10", 2, 1000, ""},
		{"12.345", 2, 0, "amount/too-fine(12.345, euro, 2)"}, {"0.5", 0, 0, "amount/too-fine(0.5, euro, 0)"},
		{"12.51", 2, 0, "amount/too-much(12.51, 1250 euro)"},
		{"18446744073709551617", 0, 0, "amount/too-much(18446744073709551617, 1250 euro)"},
	} {
		got, err := amount.Minor(tt.number, "euro", tt.scale, 1250)
		if got != tt.want || (err == nil) != (tt.err == "") || err != nil && err.Error() != tt.err {
			t.Errorf("%s at %d: got %d, %v, want %d, %q", tt.number, tt.scale, got, err, tt.want, tt.err)
		}
	}
}

func TestAmongFindsUnitByAlias(t *testing.T) {
	for _, tt := range []struct {
		word  string
		units []string
		want  string
	}{
		{"€", []string{"hour", "euro"}, "euro"}, {"EUR", []string{"euro"}, "euro"}, {"euro", []string{"eur", "euro"}, "euro"},
		{"€", []string{"eur", "euro"}, ""}, {"€", []string{"hour"}, ""}, {"$", []string{"usd", "cad"}, ""}, {"$", []string{"cad"}, "cad"},
		{"Std.", []string{"hour", "euro"}, "hour"}, {"kr", []string{"sek"}, "sek"}, {"kg", []string{"euro"}, ""},
	} {
		if got := amount.Among(tt.word, tt.units); got != tt.want {
			t.Errorf("%s among %v: got %q, want %q", tt.word, tt.units, got, tt.want)
		}
	}
}

// FuzzTake checks that parsing never panics and that a normalized number parses to itself.
func FuzzTake(f *testing.F) {
	for _, s := range []string{"1.250/t", "€ 4", "1/2 hour", "1:30", "4,-", "1'234.50", "(4)", "1e3", "½"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		p, ok, err := amount.Take(text, amount.IsMoney)
		if !ok || err != nil {
			return
		}
		n, _, err := amount.Read(p.From, amount.Unknown)
		if err != nil {
			return
		}
		n = amount.Plain(n)
		if again, _, err := amount.Read(n, amount.Unknown); err != nil || again != n {
			t.Errorf("%q is %q, which is read as %q, %v", text, n, again, err)
		}
	})
}
