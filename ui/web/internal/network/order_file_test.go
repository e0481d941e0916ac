package network_test

import (
	"bytes"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/ordersapi"
	"coop/ui/storefront"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

func query[Q, A any](t *testing.T, h *nodetest.House, r api.Route[Q, A], q Q) A {
	t.Helper()
	a, err := api.Call(t.Context(), api.Direct(allapi.New(h.Node, words.English, api.Process{})), r, q)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// orderFileForm takes a bakery's price list to a food co-op, and that co-op's order back.
func orderFileForm(t *testing.T, covered map[string]bool) {
	bakery := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	nodetest.Decide([]string{"storefront:shelf=yes"}, bakery)
	bakery.Does(orders.StockShelf{Items: []orders.ShelfItem{
		{Code: "b", Name: "=Bread, rye", Price: "4.50", Add: "50"}, {Name: "Flour", Weighed: true, Price: "2", Add: "9"},
	}})
	nodetest.AwaitSame(bakery)
	site, list := query(t, bakery, ordersapi.PublicSiteRoute, api.Nothing{}), httptest.NewRecorder()
	storefront.New(site, nil).ServeHTTP(list, httptest.NewRequest(http.MethodGet, "/price-list.csv", nil))

	buyer := nodetest.Found(t, nodetest.NewStreet(), "Bo", "hour", "euro")
	buyer.Does(orders.OpenOrder{SupplierFile: orders.SupplierFile{File: list.Body.Bytes(), Supplier: "Bakery"}, Title: "Week"})
	id := webtest.LatestOrder(buyer).ID.String()
	buyer.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{
		{Code: site.Products[0].Key, Count: "3"}, {Code: site.Products[1].Key, Count: "1.5"},
	}})
	file := query(t, buyer, ordersapi.OrderFileRoute, ordersapi.OrderFileRequest{ID: id, DecimalComma: true}).File
	bakery.Refuses(sales.ImportSale{File: list.Body.Bytes()}, "sale/not-an-order")
	bakery.Refuses(sales.ImportSale{File: bytes.Replace(file, []byte("4,50"), []byte("4,00"), 1)}, "import/row", "file-price")

	ana := webtest.OpenAsMember(t, bakery)
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	_ = form.WriteField("once", webtest.HiddenValue(ana.Get("/order-file"), "once"))
	part, _ := form.CreateFormFile("file", "order.csv")
	_, _ = part.Write(file)
	_ = form.Close()
	resp, err := ana.Client.Post(ana.BaseURL+"/order-file", form.FormDataContentType(), &body)
	webtest.WantText(t, ana.Read(resp, err, http.StatusOK), "=Bread, rye", "€16.50")
	workbook := query(t, buyer, ordersapi.OrderFileRoute, ordersapi.OrderFileRequest{ID: id, Format: "xlsx"}).File
	bakery.Refuses(sales.ImportSale{File: workbook}, "sale/twice")
	covered["importOrderFile"] = true
}
