package pricelist_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"coop/crdt/rules/listing"
	"coop/internal/lab/tier"
	"coop/node/format/pricelist"
	"coop/node/format/sheet"
)

var units = []string{"euro", "hour", "token"}

// show reads a file with prices in euro, and prints its rows and notes, or its error.
func show(file string, o pricelist.Options) string {
	o.Unit = "euro"
	l, err := pricelist.Read([]byte(file), units, o)
	if err == nil {
		err = l.Check()
	}
	if err != nil {
		return err.Error()
	}
	var all []string
	for _, r := range l.Rows {
		line := r.Code + " " + r.Title + " " + r.Price
		if r.Status == listing.Closed {
			line += " closed"
		}
		if r.Expires != 0 {
			line += time.UnixMilli(r.Expires).Format(" until 2006-01-02 15:04")
		}
		all = append(all, strings.Join(strings.Fields(line), " "))
	}
	for _, note := range slices.Concat(l.Sums, l.Notes) {
		all = append(all, note.Error())
	}
	return strings.Join(all, "; ")
}

func expect(t *testing.T, o pricelist.Options, cases map[string]string) {
	t.Helper()
	for file, want := range cases {
		got := show(file, o)
		if refusal, ok := strings.CutPrefix(want, "!"); got != want && !(ok && strings.Contains(got, refusal)) {
			t.Errorf("%q: got %s, want %s", file, got, want)
		}
	}
}

func TestHeadingsSayWhatAPriceBuys(t *testing.T) {
	cases := map[string]string{}
	for heading, want := range map[string]string{
		"Price (per kg)": "249 euro/kg", "Price (€/kg)": "249 euro/kg", "Preis (100 g)": "249 euro/100 g",
		"Preis 100g": "249 euro/100 g", "Preis netto €/0,5 l": "249 euro/0,5 l", "Kilopreis": "249 euro/kg",
		"€/kg": "249 euro/kg", "Price (cents)": "2.49 euro", "Preis in ct/kg": "2.49 euro/kg", "Price [hours]": "249 hour",
		"Price (tokens)": "249 token", "Price per hour": "249 euro/hour", "Price (incl. 7% VAT)": "249 euro",
		"Price 2031": "249 euro", "Prix au litre": "249 euro/litre", "Price (EUR) per box": "249 euro/box",
	} {
		cases["Item;"+heading+"\nRye;249"] = "Rye " + want
	}
	cases["Item;Price (thousands)\nRye;2"] = "!column/unclear-heading(thousands)"
	cases["Item;Price (cents)\nRye;5\nOats;2 hour\nCorn;12,5"] = "Rye 0.05 euro; Oats 2 hour; Corn 0.125 euro"
	cases["Item;Price\nRye;49 ct"] = "Rye 0.49 euro"
	cases["Item;Unit;Price/kg\nRye;bag;2"] = "Rye 2 euro/kg"
	cases["Item;Unit;Price per 100\nRye;kg;2"] = "Rye 2 euro/100 kg"
	expect(t, pricelist.Options{}, cases)
}

func TestMeasuresInColumnsJoinThePrice(t *testing.T) {
	expect(t, pricelist.Options{}, map[string]string{
		"Artikel;Menge;Einheit;Preis\nHonig;500;g;6,90\nMehl;2,5;kg;3\nBrot;1;Stück;4": "Honig 6.90 euro/500 g; " +
			"Mehl 3 euro/2.5 kg; Brot 4 euro/Stück",
		"Artikel;Einheit;Menge;Preis\nHonig;g;500;6,90":        "Honig 6.90 euro/500 g",
		"Artikel;Inhalt;Einheit;Preis\nÖl;0,75;l;11,50":        "Öl 11.50 euro/0.75 l",
		"Artikel;Inhalt (ml);Preis\nÖl;750;11,50":              "Öl 11.50 euro/750 ml",
		"Artikel;Inhalt;Einheit;Preis\nÖl;750 ml;Flasche;9":    "Öl 9 euro/750 ml",
		"Item,Size,Unit,Price\nHoney,500,g,6.90":               "Honey 6.90 euro/500 g",
		"Item,Size,Unit,Price\nBoots,42,pair,60":               "Boots 60 euro/pair",
		"Item,Stock,Unit,Price\nSaffron,50,g,9":                "Saffron 9 euro/g",
		"name,units,unit_type,price\nCarrots,500,g,3.20":       "!table/which-column(unit, [units unit_type",
		"Artikel;Menge;Einheit;Preis\nMehl;5;kg;6,90":          "!column/measure-or-stock(menge)",
		"Artikel;Inhalt;Einheit;Preis\nHonig;500 g;kg;13,80":   "!price/two-measures(500 g, kg)",
		"Item,Amount,Cost\nFlour,25,1.20":                      "Flour 1.20 euro",
		"Item,Amount,Fee\nFlour,25,1.20":                       "!table/which-column(price, [amount fee])",
		"Item,Cost,Price,Amount\nFlour,1.00,1.20,30.00":        "Flour 1.20 euro",
		"Artikel;Menge;Einheit;Preis/kg\nHonig;500;g;13,80":    "Honig 13.80 euro/kg",
		"Artikel;Gebinde;Einheit;Preis\nBasmatireis;25;kg;2,1": "Basmatireis 2.1 euro/kg",
	})
}

func TestOptionsOverrideGuesses(t *testing.T) {
	const file = "Artikel;Menge;Einheit;Preis\nMehl;5;kg;6,90"
	for want, o := range map[string]pricelist.Options{
		"Mehl 6.90 euro/5 kg": {Columns: map[string]string{"measure": "menge"}},
		"Mehl 6.90 euro/kg":   {Columns: map[string]string{"quantity": "Menge"}},
		"Mehl 6.90 euro":      {Columns: map[string]string{"unit": ""}},
		"kg 5 euro":           {Roles: []string{"", "price", "title", ""}, HeaderRow: 1},
		"!table/no-such-row":  {HeaderRow: 7},
		"!table/which-column": {Roles: []string{"title", "price", "", "price"}},
	} {
		expect(t, o, map[string]string{file: want})
	}
	polish := "name;price\nM\xb9ka \xbfytnia;4,50"
	expect(t, pricelist.Options{}, map[string]string{polish: "!charset/which(charset/not-utf8, Windows-1252, M¹ka ¿ytnia"})
	expect(t, pricelist.Options{Encoding: "cp1250"}, map[string]string{polish: "Mąka żytnia 4.50 euro"})
}

func TestRowsThatAreNotProductsAreSkipped(t *testing.T) {
	expect(t, pricelist.Options{}, map[string]string{
		"Artikel;Preis;Einheit\nGemüse;;\nMöhren;2,10;kg\nArtikel;Preis;Einheit\nSumme;2,10;\nAlle Preise inkl. MwSt.": "" +
			"Möhren 2.10 euro/kg; import/sum(5, Summe); import/section(2, Gemüse); import/header-again(4); " +
			"import/section(6, Alle Preise inkl. MwSt.)",
		"SKU;name;price\nFruit\n7;Plums;2":                            "7 Plums 2 euro; import/section(2, Fruit)",
		"name;price\nRye;NaN":                                         "!import/cell(2, price, price/empty)",
		"brand,name,price\nSuma,Tomatoes,1.19":                        "Tomatoes 1.19 euro",
		"name,price\nRye,2\nOats;1.20":                                "!row/short",
		"name;price\nFlour;####":                                      "!import/cell(2, price, import/hidden-number",
		"name;price\nRice;１，８５":                                       "Rice 1.85 euro",
		"name;price;availability\nRye;1;sold out\nOats;;no\nCorn;2;y": "Rye 1 euro closed; Oats closed; Corn 2 euro",
		"name;price\nRye;ausverkauft":                                 "Rye closed",
		"Nr;name;price\n1;Rye;1\n2;Oats;2":                            "Rye 1 euro; Oats 2 euro",
		"Nr;name;price\n1;Rye;1\n7;Oats;2":                            "1 Rye 1 euro; 7 Oats 2 euro",
		"EAN;name;price\n4,01235E+12;Rye;1":                           "Rye 1 euro; import/rounded-codes(4,01235E+12, 2)",
		"a,b\nc,d\ne,f\nname;price\nRye;1":                            "Rye 1 euro",
	})
}

func TestADayIsTheLocalDay(t *testing.T) {
	defer func(was *time.Location) { time.Local = was }(time.Local)
	for _, hours := range []int{-10, 14} {
		time.Local = time.FixedZone("", hours*3600)
		cases := map[string]string{
			"name;price;expires\nRye;1;05/01/2099":                    "!date/unreadable(05/01/2099)",
			"name;price;expires\nRye;1;05/01/2099\nOats;1;31/01/2099": "Rye 1 euro until 2099-01-05 23:59; Oats 1 euro until 2099-01-31 23:59",
			"name;price;expires\nRye;1;05/01/2099\nOats;1;01/31/2099": "Rye 1 euro until 2099-05-01 23:59; Oats 1 euro until 2099-01-31 23:59",
		}
		for _, day := range []string{"2099-01-31", "31.1.2099", "1/31/2099", "31-01-2099", "31 Jan 2099", "2099-01-31 00:00:00"} {
			cases["name;price;expires\nRye;1;"+day] = "Rye 1 euro until 2099-01-31 23:59"
		}
		expect(t, pricelist.Options{}, cases)
	}
}

func workbook(t *testing.T, tabs ...sheet.Tab) string {
	var file strings.Builder
	if err := sheet.WriteXLSX(&file, tabs...); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func TestWorkbooksAreReadByChosenSheet(t *testing.T) {
	header := []string{"name", "price", "unit"}
	notes := sheet.Tab{Name: "Notes", Rows: [][]sheet.Cell{sheet.Texts("Dear customers")}}
	may := sheet.Tab{Name: "May", Header: header, Rows: [][]sheet.Cell{
		{sheet.Text("Rye"), sheet.Number("1.234")}, sheet.Texts("Oats", "2,50", "kg"), {sheet.Text("Corn"), sheet.Number("1.50")},
	}}
	june := sheet.Tab{Name: "June", Header: header, Rows: [][]sheet.Cell{sheet.Texts("Rye", "2")}}
	both := workbook(t, may, june)
	expect(t, pricelist.Options{}, map[string]string{
		workbook(t, notes, may): "Rye 1.2340 euro; Oats 2.50 euro/kg; Corn 1.50 euro",
		both:                    "!table/which-sheet([May June])",
	})
	expect(t, pricelist.Options{Sheet: "june"}, map[string]string{both: "Rye 2 euro"})
	expect(t, pricelist.Options{Sheet: "July"}, map[string]string{both: "!table/no-such-sheet"})
}

func TestCatalogueColumnsGiveValuesOrErrors(t *testing.T) {
	l, _ := pricelist.Read([]byte("Name;Preis;MwSt;Pfand (€);Gebinde\nSaft;1,95;19 %;0,15;six"), units,
		pricelist.Options{Unit: "euro"})
	got := ""
	for _, field := range []string{"tax", "deposit", "step", "case"} {
		got += fmt.Sprintln(l.Decimal(l.Rows[0], field))
	}
	if want := "19 % <nil>\n0.15  <nil>\n  <nil>\n  import/cell(2, Gebinde, amount/none(six))\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// TestEveryLayoutGivesTheSameListings saves one list in random encodings, separators, orders and spellings.
func TestEveryLayoutGivesTheSameListings(t *testing.T) {
	tier.Long(t)
	const want = `0012 Käse, mild 1234.50 euro/500 g until 2099-01-31 23:59; 13 Tyre 28" 2.10 euro/piece`
	random := rand.New(rand.NewPCG(5, 6))
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	encodings := []encoding.Encoding{unicode.UTF8BOM, charmap.Windows1252, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)}
	for range 200 {
		price := pick("1234.50 2.10", "1.234,50 2,10", "1,234.50 2.10", "1234,50€ 2,10€")
		columns := [][]string{
			{pick("Code", "SKU", "Art.-Nr."), "0012", "13"},
			{pick("Name", " PRODUCT ", "Désignation"), "Käse, mild", `Tyre 28"`},
			append([]string{pick("Price", "Preis (€)", "Prix TTC")}, strings.Fields(price)...),
			{pick("Contents", "Inhalt"), "500", "1"},
			{pick("Unit", "Einheit"), "g", "piece"},
			{"expires", pick("2099-01-31", "31.01.2099", "31/01/2099", "1/31/2099", "Jan 31, 2099"), ""},
			{"Shelf", "A", "B"},
		}
		random.Shuffle(len(columns), func(i, j int) { columns[i], columns[j] = columns[j], columns[i] })
		rows := [][]string{{"Hill Farm, price list"}, {}, {"May 2099"}}[:random.IntN(4)]
		for i := range 3 {
			var row []string
			for _, column := range columns {
				row = append(row, column[i])
			}
			rows = append(rows, append(row, make([]string, random.IntN(2))...))
		}
		var file bytes.Buffer
		w := csv.NewWriter(encodings[random.IntN(len(encodings))].NewEncoder().Writer(&file))
		w.Comma, w.UseCRLF = rune(sheet.Separators[random.IntN(len(sheet.Separators))]), random.IntN(2) == 0
		w.WriteAll(rows)
		if got := show(file.String(), pricelist.Options{Encoding: "Windows-1252"}); got != want {
			t.Fatalf("%q: got %s", &file, got)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add("Nr;Artikel;Menge;Einheit;Preis (ct/100 g);expires\nObst\n1;Honig;500;g;690;31/01/2099\n")
	f.Add("name,price,tax\n,net,\nRye,sold out,7%\n")
	f.Fuzz(func(t *testing.T, file string) {
		l, err := pricelist.Read([]byte(file), units, pricelist.Options{Unit: "euro"})
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range l.Rows {
			if _, err := r.Create(); err != nil || strings.Contains(r.Title+r.Text, "\ufffd") {
				t.Fatalf("%+v: %v", r, err)
			}
		}
	})
}
