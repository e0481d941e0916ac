package orders_test

import (
	"context"
	"encoding/base64"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/target"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

const unclearList = "Artikel;Inhalt;Gebinde;Preis;MwSt\nReis;500 g;6;15,60;7\nHafer;500 g;6;0,00;7\n"

func millCatalogue(h *nodetest.House) (id string, articles []order.Article) {
	s := h.See().State
	mill := order.SupplierID(s.People.Coop, "Mill Farm")
	return mill.String(), slices.Collect(s.Orders.Catalogue(mill))
}

func supplierPages(t *testing.T, ctx context.Context) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	house.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile(webtest.MillList)})
	mill, _ := millCatalogue(house)
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, house).User, map[string]string{
		"supplier-article": "/suppliers/" + mill + "/article?article=cheese",
	})
}

func supplierForms(t *testing.T, covered map[string]bool) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, house), T: t, Covered: covered}
	f.Send("/suppliers", "add", "supplier", "Mill Farm")
	mill, _ := millCatalogue(house)
	at := "/suppliers/" + mill + "/article"
	f.Send(at, "save", "name", "Oats", "price", "2.60", "tax", "7", "case", "6")
	f.Send(at+"?article=oats", "remove")
}

func TestAnOldArticleFormKeepsNewerEdits(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	house.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile(webtest.MillList)})
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, house), T: t, Covered: map[string]bool{}}
	mill, _ := millCatalogue(house)
	at := "/suppliers/" + mill + "/article?article=flour"
	form, _ := webtest.FillForm(t, at, f.Get(at), "save")
	house.Does(orders.EditCatalogueArticle{Supplier: mill, Article: "flour",
		CatalogueFields: orders.CatalogueFields{Note: new("stoneground")}})
	form.Values.Set("price", "1.80")
	webtest.WantText(t, f.Submit(form), "The article is saved")
	if _, all := millCatalogue(house); all[1].Net != 180 || all[1].Note != "stoneground" || all[1].Case != 6 {
		t.Errorf("got %+v", all[1])
	}
}

func TestCatalogueSearchIgnoresAccents(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	house.Does(orders.ImportCatalogue{
		SupplierFile: webtest.SupplierFile("supplier,code,name,price\nMill Farm,1,Bergkäse,9\nMill Farm,2,Oats,2\n")})
	mill, _ := millCatalogue(house)
	ana := webtest.OpenAsMember(t, house)
	for _, word := range []string{"K%C3%84SE", "kase", "kaese"} {
		page := webtest.MainText(ana.Get("/suppliers/" + mill + "?q=" + word))
		if !strings.Contains(page, "Bergkäse") || strings.Contains(page, "Oats") {
			t.Errorf("%s finds:\n%s", word, page)
		}
	}
}

func TestImportPageAsksAndShowsTheResult(t *testing.T) {
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro"))
	preview := func(status int, answers ...string) string {
		table := base64.RawURLEncoding.EncodeToString([]byte(unclearList))
		return ana.PostExpecting("/suppliers/import", status,
			append(answers, "do", "look", "supplier", "Mill", "table", table, "once", api.NewToken())...)
	}
	asked := preview(http.StatusBadRequest)
	webtest.WantText(t, asked, "could be for one piece or for a whole case")
	if strings.Contains(asked, `value="sign"`) {
		t.Error("an unclear list can be imported")
	}
	answered := preview(http.StatusOK, "basis", "case", "prices", "net")
	for _, want := range []string{"Case of 6 × 500 g", "15.60", "plus 7% tax", "2.78", "is not a usable price"} {
		webtest.WantText(t, answered, want)
	}
}

// wholesalerList returns a full catalogue as a table or in BNN.
func wholesalerList(format string) []byte {
	list := []byte("Artikelnr;Bezeichnung;Warengruppe;Inhalt;Gebinde;Gebindepreis netto;MwSt;Hersteller;Herkunft\n")
	row := "%d;Bio-Vollkornnudeln Sorte %d aus dem Tal;Gruppe %d;500 g;6;%d,60;7;Talmühle;DE\n"
	if format == "bnn" {
		list = []byte("BNN;3;0;Mill Farm;V;Mai;EUR;20300501;0;20300428;1200;1\n")
		row = "%d;A;20300401;1200;4000000000001;4000000000002;Bio-Vollkornnudeln Sorte %d aus dem Tal;;;;VAL;;DE;DD;" +
			"DE-OEKO-001;120;%d;6;600;;1;6 x 500 g;6;500 g;1;N;;;0,5;3,1;0;0;0;1;0;3,49;3,49;%d,60;J;J" +
			strings.Repeat(";0;0,00;J;N", 5) + ";T;;;;;kg;2,000;;\n"
	}
	for i := range order.MaxLargeCatalogue {
		list = fmt.Appendf(list, row, 100_000+i, i*7919%20_011, 1+i%20, 1+i%30)
	}
	if format == "bnn" {
		list = append(list, ";;99\n"...)
	}
	return list
}

// BenchmarkTargetCatalogueImport measures importing 20,000 articles (target 5 s and 200 MB), and the supplier's page
// (target 50 ms). It also checks that the records reach another node.
func BenchmarkTargetCatalogueImport(b *testing.B) {
	for _, format := range []string{"csv", "bnn"} {
		b.Run(format, func(b *testing.B) {
			for range b.N {
				_, house, others := nodetest.Willow(b, true, "Bo")
				cmd := orders.ImportCatalogue{SupplierFile: orders.SupplierFile{File: wholesalerList(format)}}
				cmd.Supplier, cmd.Unit = "Mill Farm", "euro"
				target.AtMost(b, webtest.PeakMegabytes(func() {
					webtest.WithinMilliseconds(b, "import", 5000, 1, func() { house.Does(cmd) })
				}), "peak-MB", 200)
				nodetest.AwaitSame(house, others[0])
				mill, received := millCatalogue(others[0])
				if len(received) != order.MaxLargeCatalogue {
					b.Fatalf("the other node has %d articles", len(received))
				}
				ana := webtest.OpenAsMember(b, house)
				webtest.WithinMilliseconds(b, "page", 50, 11, func() { ana.Get("/suppliers/" + mill) })
				webtest.ReportMilliseconds(b, "search", 11, func() { ana.Get("/suppliers/" + mill + "?q=sorte+77") })
			}
		})
	}
}
