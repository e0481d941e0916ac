package pricelist_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"coop/crdt/rules/order"
	"coop/node/format/pricelist"
)

// bnnLine returns the record of six jars at 2.60 euro with the reduced tax, with other fields by their position.
func bnnLine(code, name string, other map[int]string) string {
	fields := make([]string, 69)
	all := map[int]string{0: code, 1: "A", 6: name, 22: "6,000", 23: "500 g", 24: "1", 25: "N", 33: "1", 37: "2,60"}
	maps.Copy(all, other)
	for at, value := range all {
		fields[at] = value
	}
	return strings.Join(fields, ";") + "\r\n"
}

func bnnFile(charset, scope string, lines ...string) string {
	return "BNN;3;" + charset + `;"Valley Wholesale";` + scope + ";May;EUR;20300501;20300531;20300428;1200;1\r\n" +
		strings.Join(lines, "") + ";;99\r\n"
}

func TestBNNArticleReadsAlikeInEachEncoding(t *testing.T) {
	line := bnnLine("0071", `"Müsli; "fein""`, map[int]string{7: "ungesüßt", 10: "VAL", 12: "DE", 13: "DD", 16: "0612"})
	dos, _ := charmap.CodePage850.NewEncoder().String(bnnFile("0", "V", line))
	windows, _ := charmap.Windows1252.NewEncoder().String(bnnFile("1", "V", line))
	want := order.Article{Code: "0071", Name: `Müsli; "fein"`, Measure: "500 g", Net: 260, Tax: 70_000, Per: 1, Case: 6,
		Step: 1, Category: "Nudeln, Müsli und Trockenobst", Note: "ungesüßt, VAL, DE, DD"}
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(bnnFile("1", "V", line))
	for _, file := range []string{dos + "\x1a", windows, wide, bnnFile("0", "V", line), "\ufeff" + bnnFile("0", "V", line)} {
		c, err := supplier{}.read(file)
		if err != nil || len(c.Entries) != 1 || c.Entries[0].Article != want ||
			c.Partial || c.Sender != "Valley Wholesale" {
			t.Errorf("%s: got %+v, %v", c.Encoding, c.Entries, err)
		}
	}
}

func TestBNNRecordsGiveArticlesOrWarnings(t *testing.T) {
	one := func(other map[int]string) string { return bnnFile("0", "V", bnnLine("1", "Oats", other)) }
	whole := one(nil)
	supplier{}.expect(t, map[string]string{
		one(map[int]string{33: "2", 37: "2.60"}):           "Oats 6×500 g 260+0 19%",
		one(map[int]string{22: "4,5", 23: "KG"}):           "Oats 4500g/100g 260+0 7%",
		one(map[int]string{23: "1 kg"}):                    "Oats 6×1 kg 260+0 7%",
		one(map[int]string{22: "25", 23: "100g", 25: "J"}): "Oats 2500g/100g 2600+0 7%",
		one(map[int]string{22: "2,5", 23: "l"}):            "Oats 1×2,5 × l 650+0 7%",
		one(map[int]string{37: "2,604"}):                   "Oats 6×500 g 260+0 7%; supplier/rounded(1)",
		one(map[int]string{37: "0,00"}):                    "supplier/skipped(2, Oats, 0,00)",
		one(map[int]string{24: "10"}):                      "supplier/bnn-factor(2, Oats, 10)",
		one(map[int]string{26: "900"}):                     "Oats 6×500 g 260+0 7%; supplier/bnn-deposits(1)",
		one(map[int]string{33: "3"}):                       "!supplier/ask-tax-codes(MwSt, [3])",
		strings.Replace(whole, "BNN;3", "BNN;4", 1):        "!supplier/bnn-version(4)",
		strings.Replace(whole, "EUR", "CHF", 1):            "!order/unit(CHF)",
		strings.Replace(whole, ";V;", ";T;", 1):            "Oats 6×500 g 260+0 7%; supplier/bnn-partial",
		strings.Replace(whole, ";;99", ";;2", 1):           "Oats 6×500 g 260+0 7%; supplier/bnn-partial",
		strings.Replace(whole, ";;99", "", 1):              "Oats 6×500 g 260+0 7%; supplier/bnn-no-end",
		whole[:strings.Index(whole, "2,60")+1]:             "!supplier/bnn-short",
		whole + whole:                                      "!supplier/bnn-after-end",

		bnnFile("0", "V", bnnLine("1", "Juice", map[int]string{26: "900", 27: "901"}),
			bnnLine("900", "Bottle", map[int]string{37: "0,15"}), bnnLine("901", "Crate", nil)): "" +
			"Juice 6×500 g 260+15 7%",
		bnnFile("0", "V", bnnLine("1", "Oats", map[int]string{37: "1,99", 61: "A"}), bnnLine("1", "Oats", nil)): "" +
			"Oats 6×500 g 260+0 7%; supplier/bnn-specials(1)",
	})
	farm := one(map[int]string{33: "3"})
	answered, _ := supplier{Pricing: pricelist.Pricing{TaxCodes: map[string]string{"3": "7,8"}}}.read(farm)
	supplier{layout: answered.Layout}.expect(t, map[string]string{farm: "Oats 6×500 g 260+0 7.8%; supplier/remembered"})
}

func TestBNNWithdrawsUnavailableArticles(t *testing.T) {
	c, err := supplier{}.read(bnnFile("0", "T",
		bnnLine("1", "Delisted", map[int]string{1: "X"}), bnnLine("2", "Paused", map[int]string{1: "V"}),
		bnnLine("3", "Over", map[int]string{68: "20300430"}), bnnLine("4", "Later", map[int]string{67: "20300601"}),
		bnnLine("5", "Back", map[int]string{1: "X"}), bnnLine("5", "Back", map[int]string{1: "W"}),
		bnnLine("6", "Rest", map[int]string{1: "R", 67: "20300510", 68: "20300520"})))
	if err != nil || !slices.Equal(c.Withdrawn, []string{"1", "2", "3", "4"}) || len(c.Entries) != 2 {
		t.Errorf("withdrew %v and kept %+v: %v", c.Withdrawn, c.Entries, err)
	}
}

func FuzzReadBNN(f *testing.F) {
	f.Add(bnnFile("0", "V", bnnLine("1", `"Oats"`, map[int]string{26: "9", 16: "601"}), bnnLine("9", "Jar", nil))[4:])
	f.Add(bnnFile("1", "T", bnnLine("1", "K\xe4se", map[int]string{22: "2,5", 23: "100 g", 25: "J", 61: "A"}))[4:])
	f.Fuzz(func(t *testing.T, rest string) { checkCatalogue(t, supplier{}, "BNN;"+rest) })
}

func TestBNNSpecialOfferCountsOnlyOnItsDays(t *testing.T) {
	file := bnnFile("0", "V", bnnLine("1", "Oats", map[int]string{61: "A", 62: "20300510", 63: "20300512"}))
	for day, want := range map[int]string{
		9: "0 [supplier/offer-later(2, Oats, 2030-05-10)]", 10: "1 [supplier/offers-end(1, 2030-05-12)]",
		12: "1 [supplier/offers-end(1, 2030-05-12)]", 13: "0 [supplier/offer-ended(2, Oats, 2030-05-12)]",
	} {
		c, err := pricelist.ReadCatalogue([]byte(file), pricelist.Options{}, pricelist.Pricing{}, pricelist.Context{
			Scales: map[string]int{"euro": 2}, Now: time.Date(2030, 5, day, 23, 0, 0, 0, time.Local),
		})
		if got := fmt.Sprint(len(c.Entries), append(c.Notices, c.Skipped...)); err != nil || got != want {
			t.Errorf("on day %d: got %s, %v; want %s", day, got, err, want)
		}
	}
}
