package market_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"mime/multipart"
	"net/http"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/format/sheet"
	"coop/node/service/market"
	"coop/ui/web/internal/webtest"
)

const importPath = "/offers/import"

func uploadPages(t *testing.T, ctx context.Context) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "hour", "euro")
	ana.Does(market.ImportListings{File: []byte("SKU;Name;Price\n1;Honey;3,10\n2;Apples;2,90\n"), Unit: "euro"})
	file := "SKU;Name;Menge;Einheit;Preis (EUR);Regal\nHof\n1;Honey;500;g;6,90;A\n2;K\x8ase;250;g;4,50;B\n"
	a := webtest.OpenAsMember(t, ana)
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	webtest.CheckPages(t, ctx, a, map[string]string{
		"import":         importPath,
		"import-preview": importPath + " with encoding=Macintosh&table=" + base64.RawURLEncoding.EncodeToString([]byte(file)),
	})
}

func uploadTable(p *webtest.User, status int, content string) string {
	p.TB.Helper()
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	file, _ := form.CreateFormFile("table", "list.csv") // in memory
	file.Write([]byte(content))
	form.Close()
	resp, err := p.Client.Post(p.BaseURL+importPath, form.FormDataContentType(), &b)
	return p.Read(resp, err, status)
}

// TestPriceListIsImportedOnceAndUpdated uploads a list, corrects a column, imports it once, and then updates it from a workbook.
func TestPriceListIsImportedOnceAndUpdated(t *testing.T) {
	a := webtest.FormTrial{User: webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana", "hour", "euro")), T: t, Covered: nil}
	form := func(page, do string, fields ...string) webtest.FilledForm {
		t.Helper()
		f, ok := webtest.FillForm(t, importPath, page, "import")
		if !ok {
			if f, ok = webtest.FillForm(t, importPath, page, do); !ok {
				t.Fatalf("no form %q:\n%s", do, webtest.MainText(page))
			}
		}
		for field := range slices.Chunk(append(fields, "do", do), 2) {
			f.Values.Set(field[0], field[1])
		}
		return f
	}
	webtest.WantText(t, uploadTable(a.User, http.StatusBadRequest, "%PDF-1.7"), "not a table")
	webtest.WantText(t, uploadTable(a.User, http.StatusBadRequest, strings.Repeat("a", sheet.MaxBytes+1)), "larger than 4 MiB")

	page := uploadTable(a.User, http.StatusBadRequest, "Artikel;Menge;Einheit;Preis\nK\x8ase;5;kg;6,90\nReis;2;kg;3,00\n")
	webtest.WantText(t, page, "not UTF-8", "KŠse", "Käse")
	page = a.Submit(form(page, "", "encoding", "Macintosh"))
	webtest.WantText(t, page, "could be the contents of one item")
	webtest.WantNoText(t, page, "Import and publish")
	corrected := form(page, "")
	corrected.Values["role"][1] = "measure"
	page = a.Submit(corrected)
	webtest.WantText(t, page, "2 new, 0 changed", "Käse", "6.90", "5 kg")

	before := a.SignedRecords()
	webtest.WantText(t, a.Submit(form(page, "import", "unit", "hour")), "nothing was imported yet")
	if a.SignedRecords() != before {
		t.Fatal("a choice that was not previewed was imported")
	}
	sign := form(page, "import")
	webtest.WantText(t, a.Submit(sign), "2 new, 0 changed, 0 closed", "Käse", "6.90")
	before = a.SignedRecords()
	if webtest.WantText(t, a.Submit(sign), "already sent"); a.SignedRecords() != before {
		t.Error("a reload imported the list again")
	}

	var book strings.Builder
	header := []string{"Name", "Unit", "Price"}
	err := sheet.WriteXLSX(&book, sheet.Tab{Name: "May", Header: header},
		sheet.Tab{Name: "June", Header: header, Rows: [][]sheet.Cell{sheet.Texts("Käse", "5 kg", "69.00")}})
	if err != nil {
		t.Fatal(err)
	}
	page = uploadTable(a.User, http.StatusOK, book.String())
	webtest.WantText(t, page, "Several sheets")
	page = a.Submit(form(page, "", "sheet", "June"))
	webtest.WantText(t, page, "6.90", "69.00", "Big change", "No longer in the file (1)", "Reis")
	webtest.WantText(t, a.Submit(form(page, "import", "close", "1")), "0 new, 1 changed, 1 closed")
}
