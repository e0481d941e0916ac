package pricelist_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"coop/crdt/rules/listing"
	"coop/internal/lab/tier"
	"coop/node/format/pricelist"
	"coop/node/format/sheet"
)

// supplier holds what a test says about a supplier's file.
type supplier struct {
	pricelist.Options
	pricelist.Pricing
	layout string
}

func (s supplier) read(file string) (pricelist.Catalogue, error) {
	s.Unit = "euro"
	c, err := pricelist.ReadCatalogue([]byte(file), s.Options, s.Pricing, pricelist.Context{
		Scales: map[string]int{"euro": 2}, Layout: func(string) string { return s.layout },
	})
	if err == nil {
		err = c.Check()
	}
	return c, err
}

// show prints each article as "name case×measure net+deposit tax", and then the notes; or else the error.
func (s supplier) show(file string) string {
	c, err := s.read(file)
	if err != nil {
		return "!" + err.Error()
	}
	var all []string
	for _, e := range c.Entries {
		pack := fmt.Sprintf("%d×%s", e.Case, e.Measure)
		if e.Weighed() {
			pack = fmt.Sprintf("%dg/%dg", e.Case, e.Step)
		}
		all = append(all, fmt.Sprintf("%s %s %d+%d %v%%", e.Name, pack, e.Net, e.Deposit, float64(e.Tax)/10_000))
	}
	for _, note := range append(c.Notices, c.Skipped...) {
		all = append(all, note.Error())
	}
	return strings.Join(all, "; ")
}

// expect compares what is read. A result that begins with ! is a part of an error.
func (s supplier) expect(t *testing.T, cases map[string]string) {
	t.Helper()
	for file, want := range cases {
		got := s.show(file)
		part, ok := strings.CutPrefix(want, "!")
		if got != want && !(ok && got[0] == '!' && strings.Contains(got, part)) {
			t.Errorf("%q:\n got %s\nwant %s", file, got, want)
		}
	}
}

func TestTheWholeHeadingSaysWhatAPriceMeans(t *testing.T) {
	cases := map[string]string{}
	for heading, price := range map[string]string{
		"Net price per piece": "2.60", "Stückpreis netto": "2.60", "Unit price ex VAT": "2.60",
		"Prix unitaire HT": "2.60",
		"Case price (net)": "15.60", "Price per case excl. VAT": "15.60", "Gebindepreis zzgl. MwSt.": "15.60",
		"Netto Kistenpreis": "15.60", "Prijs per colli ex btw": "15.60", "Precio por caja sin IVA": "15.60",
		"ex VAT per case": "15.60", "Nettopreis €/kg": "5.20", "Preis netto (100 g)": "0.52",
		"Gross price each": "2.86", "Einzelpreis inkl. MwSt": "2.86", "Case price incl. VAT": "17.16",
		"Bruttopreis/VE": "17.16", "Precio unidad IVA incluido": "2.86",
	} {
		want := "Rice 6×500 g 260+0 10%"
		if strings.HasSuffix(heading, "/kg") {
			want = "Rice 3000g/500g 520+0 10%"
		}
		cases["Name;Contents;Case size;VAT;"+heading+"\nRice;500 g;6;10;"+price] = want
	}
	supplier{}.expect(t, cases)
}

func TestTaxThatIsNotIncludedIsAdded(t *testing.T) {
	const net = "Honey 1× 1100+0 10%"
	for heading, want := range map[string]string{
		"Precio IVA no incluido": net, "Precio (IVA no incluido)": net, "Precio (IVA no incl.)": net,
		"Price not including VAT": net, "Prix TVA non comprise": net, "Precio IVA aparte": net,
		"Precio (IVA incluido)": "Honey 1× 1000+0 10%", "Price, no VAT included": "!supplier/ask-prices",
	} {
		s := supplier{Options: pricelist.Options{Columns: map[string]string{"price": heading}}}
		s.expect(t, map[string]string{"Name;VAT;" + heading + "\nHoney;10;11.00 euro": want})
	}
}

func TestCasesAndTaxesGiveNetPiecePrices(t *testing.T) {
	supplier{}.expect(t, map[string]string{
		"name,case,tax,price\nRice,6,7,2.60":               "Rice 6× 260+0 7%",
		"name,price incl. 7% VAT\nRice,2.14":               "Rice 1× 200+0 7%",
		"name,gross price,deposit,tax\nJuice,2.38,0.18,19": "Juice 1× 200+15 19%",
		"name,gross price\nRice,2.14":                      "Rice 1× 214+0 0%",
		"name,net price\nRice,2.14":                        "Rice 1× 214+0 0%; supplier/no-tax(net price)",

		"name,contents,case price\nRice,6x500g,15.55":                     "Rice 6×500g 259+0 0%; supplier/rounded(1)",
		"Item #,Description,Size,Pack,Case Price\n101,Rice,500 g,6,15.60": "Rice 6×500 g 260+0 0%",
		"name,case,case price\nRice,6 x 500 g,15.60":                      "Rice 6×500 g 260+0 0%",

		"name,unit,case,case price\nPlums,kg,7,14\nFigs,kg,,9": "Plums 7000g/100g 200+0 0%; " +
			"supplier/skipped-case(3, Figs)",

		"name,contents,unit,case,case price\nRice,1,kg,6,18":               "Rice 6×1 kg 300+0 0%",
		"name,units per case,case price\nBags,1000,4.50":                   "Bags 1×1000 450+0 0%",
		"name,case price\nApples 11 kg,22.00":                              "Apples 11 kg 1× 2200+0 0%",
		"name,unit,case,price\nJuice,4x250ml,10,3.21":                      "Juice 10×4x250ml 321+0 0%",
		"name,price\nRye,1.2345":                                           "Rye 1× 123+0 0%; supplier/rounded(1)",
		"name,case,unit price,case price,RRP\nTea,3,1,3.30,2":              "Tea 3× 110+0 0%; supplier/contradicts(2, Tea, 330 euro, 110 euro, 100 euro)",
		"name,case,unit price,case price,RRP\nTea,3,1.10,3.30,2":           "Tea 3× 110+0 0%",
		"Name;EK;VK\nTea;1,00;2,00":                                        "Tea 1× 100+0 0%",
		"name,gross price,net price,vat\nTea,1.07,1.00,7":                  "Tea 1× 100+0 7%",
		"name,case,price,deposit per case\nBeer,20,1,3.10":                 "Beer 20× 100+0 0%",
		"name,case,net case price,Vat per case\nTea,5,6.45,1.29":           "Tea 5× 129+0 20%",
		"name,case,net unit price,Vat per case\nTea,6,2,0.66":              "Tea 6× 200+0 5.5%",
		"name,case,net case price,VAT per case,VAT rate\nTea,5,5,0.35,7":   "Tea 5× 100+0 7%",
		"name,case,net case price,Vat per case\nTea,5,6.45,7.00\nb,1,1,0.": "!supplier/tax-amount(7.00)",
	})
}

func TestUnclearPricesGetAQuestion(t *testing.T) {
	const (
		bothOpen = "Artikel;Gebinde;Preis;MwSt\nReis;6;12,84;7"
		coded    = "name;net price;btw\nTea;1,00;L\nSoap;2,00;H\nBook;3,00;0"
		noSize   = "name,contents,V,case price\nRice,500 g,6,15.60"
	)
	supplier{}.expect(t, map[string]string{
		bothOpen: "!supplier/ask-basis(Preis, Reis) supplier/ask-prices(Preis)",
		coded:    "!supplier/ask-tax-codes(btw, [H L])",
		noSize:   "!supplier/ask-case-size(case price)",

		"name,case,price\nRice,6x500g,15.60":               "!supplier/ask-basis(price, Rice)",
		"name,net price,MwSt\nTea,1,1\nSoap,2,2":           "!supplier/ask-tax-codes(MwSt, [1 2])",
		"name,Preis inkl. Pfand\nBeer,1.08":                "!column/unclear-heading(pfand)",
		"name,cost,price\nTea,1,2":                         "!table/which-column(price, [cost price])",
		"Gewas,Prijs per colli\nSla,2.50":                  "!supplier/no-name-column([Gewas Prijs per colli])",
		"name,RRP\nTea,2":                                  "!supplier/no-price-column([name RRP])",
		"Produktnaam,Prijs,Produktnaam,Prijs\nSla,1,Ui,2":  "!column/twice",
		"name,price\nTea,1.250":                            "!table/bad-decimals",
		"Artikel;Gebinde;Preis;MwSt\nReis;1;2,00;0":        "Reis 1× 200+0 0%",
		"name,Units per case,price\nRice,6,15.60 per case": "Rice 6× 260+0 0%",
	})
	for want, s := range map[string]supplier{
		"Reis 6× 200+0 7%":          {Pricing: pricelist.Pricing{Basis: "case", Prices: "gross"}},
		"Reis 6× 1284+0 7%":         {Pricing: pricelist.Pricing{Basis: "piece", Prices: "net"}},
		"Reis 6000g/100g 1284+0 7%": {Pricing: pricelist.Pricing{Basis: "kg", Prices: "net"}},
		"!supplier/basis(box)":      {Pricing: pricelist.Pricing{Basis: "box"}},
		"!supplier/tax-rate(high)":  {Pricing: pricelist.Pricing{TaxRate: "high"}},
	} {
		s.expect(t, map[string]string{bothOpen: want})
	}
	supplier{Pricing: pricelist.Pricing{TaxCodes: map[string]string{"L": "9", "h": "21%"}}}.expect(t,
		map[string]string{coded: "Tea 1× 100+0 9%; Soap 1× 200+0 21%; Book 1× 300+0 0%"})
	supplier{Options: pricelist.Options{Columns: map[string]string{"case": "V"}}}.expect(t,
		map[string]string{noSize: "Rice 6×500 g 260+0 0%"})
}

func TestRowsWithoutAPriceAreListed(t *testing.T) {
	supplier{}.expect(t, map[string]string{
		"code;name;price\n1;Rye;0,00\n2;Oats;\n3;Figs;on request\n4;Tea;#REF!\n5;Nuts;2-3\n6;Salt;-1\n7;Corn;1,50": "" +
			"Corn 1× 150+0 0%; supplier/skipped(2, Rye, 0,00); " +
			"supplier/skipped-row(3, supplier/no-price(Oats)); " +
			"supplier/skipped(4, Figs, on request); supplier/skipped(5, Tea, #REF!); supplier/skipped(6, Nuts, 2-3); " +
			"supplier/skipped(7, Salt, -1)",
	})
}

func TestTaxHeadingsWithDotsAreRecognized(t *testing.T) {
	cases := map[string]string{"name;Prix T.T.C.;T.V.A.\nTea;1,07;7": "Tea 1× 100+0 7%"}
	for _, headings := range []string{"net price;V.A.T.", "Prix H.T.;T.V.A.", "Precio sin I.V.A.;% I.V.A.",
		"Nettopreis;Mw.St.", "Nettopreis;Mw St"} {
		cases["name;"+headings+"\nTea;1,00;7"] = "Tea 1× 100+0 7%"
	}
	supplier{}.expect(t, cases)
}

func TestARemarkDoesNotBlockTheFile(t *testing.T) {
	const list = "code,name,price,x,y\n1,Tea,1.00,,\n"
	supplier{}.expect(t, map[string]string{
		list + ",,,Back in May": "Tea 1× 100+0 0%; import/section(3, Back in May)",
		list + "2,Rye,1":        "!row/short",
		list + "2,Rye,1,a":      "!row/short",
	})
}

func TestAnUnreadCountIsPointedOut(t *testing.T) {
	supplier{}.expect(t, map[string]string{
		"name,aantal,price\nTea,6,1.00":      "Tea 1× 100+0 0%; supplier/unread-count(aantal)",
		"name,Qty,price\nTea,,1.00":          "Tea 1× 100+0 0%",
		"name,Qty,price\nTea,6,1.00":         "Tea 1× 100+0 0%; supplier/unread-count(Qty)",
		"name,Qty,case,price\nTea,90,6,1.00": "Tea 6× 100+0 0%",
	})
}

func TestChoicesAreRememberedForTheSameHeadings(t *testing.T) {
	const rows = "\nReis;6;12,84;7"
	first, err := supplier{
		Options: pricelist.Options{Columns: map[string]string{"title": "Sorte", "case": "V", "price": "KW 12"}},
		Pricing: pricelist.Pricing{Basis: "case", Prices: "gross"},
	}.read("Sorte;V;KW 12;MwSt" + rows)
	if err != nil {
		t.Fatal(err)
	}
	next := supplier{layout: first.Layout}
	next.expect(t, map[string]string{
		"Sorte;V;KW 13;MwSt" + rows:         "Reis 6× 200+0 7%; supplier/remembered",
		"Artikel;Gebinde;Preis;MwSt" + rows: "!supplier/ask-basis",
	})
	next.Prices = "net"
	next.expect(t, map[string]string{"Sorte;V;KW 13;MwSt" + rows: "Reis 6× 214+0 7%; supplier/remembered"})
	next.Forget = true
	next.expect(t, map[string]string{"Sorte;V;KW 13;MwSt" + rows: "!supplier/no-name-column"})
	for _, damaged := range []string{"{", `{"headings":"x","header_row":-4}`, `{"basis":"box"}`} {
		supplier{layout: damaged}.expect(t, map[string]string{"name,price\nRye,1": "Rye 1× 100+0 0%"})
	}
}

func TestHiddenRowsAreLeftOut(t *testing.T) {
	book := excelize.NewFile()
	for i, row := range [][]any{{"name", "price"}, {"Rye", 1}, {"Oats", 2}} {
		book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row)
	}
	book.SetRowVisible("Sheet1", 2, false)
	xlsx, _ := book.WriteToBuffer()

	var ods bytes.Buffer
	archive := zip.NewWriter(&ods)
	row := func(visibility, name, price string) string {
		return `<table-row visibility="` + visibility + `"><table-cell><p>` + name + `</p></table-cell>` +
			`<table-cell><p>` + price + `</p></table-cell></table-row>`
	}
	for name, content := range map[string]string{
		"mimetype": "application/vnd.oasis.opendocument.spreadsheet",
		"content.xml": `<table name="May">` + row("visible", "name", "price") + row("filter", "Rye", "1") +
			row("", "Oats", "2") + `</table>`,
	} {
		w, _ := archive.Create(name)
		w.Write([]byte(content))
	}
	archive.Close()
	for _, file := range []string{xlsx.String(), ods.String()} {
		supplier{}.expect(t, map[string]string{file: "Oats 1× 200+0 0%; supplier/hidden-rows(1)"})
		supplier{Pricing: pricelist.Pricing{HiddenRows: true}}.expect(t,
			map[string]string{file: "Rye 1× 100+0 0%; Oats 1× 200+0 0%"})
	}
}

// TestLongTablesHaveOneDecimalSeparator has the only telling price beyond the rows that are read at once.
func TestLongTablesHaveOneDecimalSeparator(t *testing.T) {
	tier.Long(t)
	c, err := supplier{}.read("name;price\nOven;1.250\n" + strings.Repeat("a;1\n", listing.MaxFileRows) + "Rye;2,50")
	if n := len(c.Entries); err != nil || n != listing.MaxFileRows+2 {
		t.Fatalf("%d articles: %v", n, err)
	}
	if first, last := c.Entries[0], c.Entries[len(c.Entries)-1]; first.Net != 125_000 || last.Net != 250 {
		t.Errorf("got %+v and %+v", first, last)
	}
}

func checkCatalogue(t *testing.T, s supplier, file string) {
	c, err := s.read(file)
	if err != nil {
		return
	}
	for _, e := range c.Entries {
		if e.Code = "x"; e.Check() != nil || e.Net <= 0 || e.Unit != "euro" || strings.Contains(e.Name, "\ufffd") {
			t.Fatalf("%+v: %v", e, e.Check())
		}
	}
}

func FuzzReadCatalogue(f *testing.F) {
	f.Add("code;name;contents;case price incl. VAT;Vat per case;deposit\n1;Rice;6x500g;16,69;1,09;0,15\n", "")
	f.Add("name,unit,case,step,price/kg,btw\nFigs,250 g,4,,9,L\n", `{"headings":"x","roles":["price"],"header_row":2}`)
	f.Fuzz(func(t *testing.T, file, layout string) {
		checkCatalogue(t, supplier{layout: layout, Pricing: pricelist.Pricing{Basis: "piece", Prices: "net"}}, file)
	})
}

func TestOneKilogramInTwoColumnsIsPointedOut(t *testing.T) {
	supplier{}.expect(t, map[string]string{
		"name,contents,unit,price\nFlour,1,kg,1.00":  "Flour 100g/100g 100+0 0%; supplier/one-kilogram(1)",
		"name,contents,unit,price\nFlour,1 kg,,1.00": "Flour 1×1 kg 100+0 0%",
		"name,contents,unit,price\nFlour,2,kg,1.00":  "Flour 1×2 kg 100+0 0%",
		"name,contents,unit,price\nCarrots,,kg,1.00": "Carrots 100g/100g 100+0 0%",
	})
}

func TestTaxColumnIsReadOrPointedOut(t *testing.T) {
	cases := map[string]string{"name;price;VAT band\nTea;3;5,5": "Tea 1× 300+0 0%; supplier/unread-tax(VAT band)"}
	for _, heading := range []string{"Taux de TVA", "Tipo de IVA", "Aliquota IVA", "BTW-tarief", "Umsatzsteuersatz"} {
		cases["Nom du produit;Prix HT;"+heading+"\nJus;3,00;5,5"] = "Jus 1× 300+0 5.5%"
	}
	supplier{}.expect(t, cases)
}

func TestResultOfFormulaIsRounded(t *testing.T) {
	var b bytes.Buffer
	row := []sheet.Cell{{Text: "Tea"}, {Text: "3.33333333333333", Kind: sheet.KindNumber}}
	tab := sheet.Tab{Name: "May", Header: []string{"name", "price"}, Rows: [][]sheet.Cell{row}}
	if err := sheet.WriteXLSX(&b, tab); err != nil {
		t.Fatal(err)
	}
	const want = "Tea 1× 333+0 0%; supplier/rounded(1)"
	supplier{}.expect(t, map[string]string{b.String(): want, "name;price\nTea;3,33333333333333": want})
}

func TestUnitsAndColumnsInOtherWords(t *testing.T) {
	cases := map[string]string{
		"name;unit;price\nFigs;mezzo kg;2":          "Figs 1×mezzo kg 200+0 0%; supplier/unclear-unit(Figs, mezzo kg)",
		"name;unit price;Pezzi per collo\nJam;2;6":  "Jam 6× 200+0 0%",
		"name;Prezzo IVA compresa;IVA\nJam;2,20;10": "Jam 1× 200+0 10%",
		"name;price;Myyntierä\nJam;2;6":             "Jam 1× 200+0 0%; supplier/unread-numbers(Myyntierä, 6)",
		"name;price;ALV\nJam;2;14%":                 "Jam 1× 200+0 0%; supplier/unread-numbers(ALV, 14%)",
		"name;price;Pantti\nJam;2;0,1":              "Jam 1× 200+0 0%; supplier/unread-numbers(Pantti, 0,1)",
	}
	for _, unit := range []string{"al kg", "€/kg", "per kg", "chilo", "al chilo", "a peso", "le kilo"} {
		cases["name;unit;price\nFigs;"+unit+";2"] = "Figs 100g/100g 200+0 0%"
	}
	supplier{}.expect(t, cases)
}
