package pricelist_test

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"coop/crdt/reason"
	"coop/node/format/charset"
	"coop/node/format/pricelist"
)

func TestASuppliersEncodingAppliesOnlyToFilesThatNeedOne(t *testing.T) {
	const list, read = "name;price\nKäse;4,50 €\n", "Käse 1× 450+0 0%"
	western, _ := charmap.Windows1252.NewEncoder().String(list)
	marked, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(list)
	bare, _ := unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM).NewEncoder().String(list)
	supplier{}.expect(t, map[string]string{marked: read, western: "!" + charset.Question, bare: "!" + charset.Question})

	answered, err := supplier{Options: pricelist.Options{Encoding: charset.Western}}.read(western)
	if err != nil {
		t.Fatal(err)
	}
	between, err := supplier{layout: answered.Layout, Pricing: pricelist.Pricing{Prices: "gross"}}.read(list)
	if err != nil || between.Entries[0].Name != "Käse" {
		t.Fatalf("got %+v, %v for UTF-8", between.Entries, err)
	}
	for _, layout := range []string{answered.Layout, between.Layout} {
		supplier{layout: layout}.expect(t, map[string]string{
			strings.Replace(western, "name", "Artikel", 1): read + "; charset/assumed(Windows-1252, Käse €)",
			strings.Replace(list, "name", "Artikel", 1):    read,
			bare: "!" + charset.Question,
		})
	}
}

// TestStoredEncodingsStillOpen uses layouts of release 0.9, which stored the encoding that it had detected.
func TestStoredEncodingsStillOpen(t *testing.T) {
	for encoding, want := range map[string]string{
		"Windows-1252": "Käse 1× 450+0 0%; charset/assumed(Windows-1252, Käse)",
		"UTF-8":        "!" + charset.Question,
		"UTF-16":       "!" + charset.Question,
		"UTF-32":       "!" + charset.Question,
	} {
		layout := `{"headings":"0123456789abcdef","header_row":1,"encoding":"` + encoding + `"}`
		supplier{layout: layout}.expect(t, map[string]string{
			"name;price\nK\xe4se;4,50\n": want, "name;price\nKäse;4,50\n": "Käse 1× 450+0 0%",
		})
	}
}

func TestABNNHeaderThatLiesIsNotBelievedSilently(t *testing.T) {
	western := func(declared string) string {
		file, _ := charmap.Windows1252.NewEncoder().String(bnnFile(declared, "V", bnnLine("1", "Käse", nil)))
		return file
	}
	c, err := supplier{}.read(western("0"))
	if err != nil || len(c.Notices) == 0 || c.Notices[0].Error() != "charset/assumed(CP850, Kõse)" {
		t.Errorf("got %v, %v, want a notice with the garbled word", c.Notices, err)
	}
	c, err = supplier{Options: pricelist.Options{Encoding: charset.Western}}.read(western("0"))
	if err != nil || c.Entries[0].Name != "Käse" {
		t.Errorf("got %+v, %v with the user's choice", c.Entries, err)
	}
	if _, err := (supplier{}).read(western("")); !reason.Is(err, charset.Question) {
		t.Errorf("got %v for a header that names no encoding", err)
	}
}
