package service_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/orders"
)

func TestARefusedCatalogueHasItsTrueSize(t *testing.T) {
	tier.Long(t)
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(orders.ImportCatalogue{SupplierFile: millFile("Mill", "name,price\nOats,1.00")})
	const size = order.MaxLargeCatalogue + 1500
	var list strings.Builder
	list.WriteString("BNN;3;0;Mill;T\n")
	for i := range size {
		fmt.Fprint(&list, i+1, ";;;;;;Rye", strings.Repeat(";", 27), "1;;;;2;J\n")
	}
	_, err := ana.Do(t.Context(), orders.ImportCatalogue{SupplierFile: millFile("", list.String())})
	want := reason.New("supplier/too-many-articles", "Mill", size+1, order.MaxLargeCatalogue)
	if err == nil || !reason.Of(err).Equal(*want) || len(catalogueOf(ana, "Mill")) != 1 {
		t.Errorf("got %v, want %v", err, want)
	}
}

func TestImportsKeepWhatABuyerChanged(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	load := func(rows string) {
		ana.Does(orders.ImportCatalogue{SupplierFile: millFile("Mill", "code,name,unit,price\n"+rows)})
	}
	type fields = orders.CatalogueFields
	load("a,Avocado,loose,6.50\nb,Jam,jar,3.00\nc,Lemons,crate,18.00\nd,Ham,etto,2.00\ne,Soap,bar,1.00")
	for code, f := range map[string]fields{
		"a": {Weighed: new(true), Step: new("0.5")},
		"b": {Name: new("Marmalade"), Code: new("b2"), Case: new("6"), Price: new("3.10")},
		"c": {Weighed: new(true), Price: new("2")},
		"d": {Weighed: new(true)},
	} {
		ana.Does(orders.EditCatalogueArticle{Supplier: "Mill", Article: code, CatalogueFields: f})
	}
	ana.Does(orders.RemoveCatalogueArticles{Supplier: "Mill", Articles: []string{"e"}})
	ana.Does(orders.AddCatalogueArticle{Supplier: "Mill", CatalogueFields: fields{Name: new("Tea"), Price: new("4")}})
	load("a,Broom,,9.00") // a wrong file
	load("a,Avocado,loose,7.00\nb,Jam,jar,3.00\nc,Lemons,crate,27.00\nd,Ham,etto,2.10\ne,Soap,bar,1.00")
	var got []string
	for _, a := range catalogueOf(ana, "Mill") {
		got = append(got, fmt.Sprintf("%s %s %d/%d %d/%d", a.Code, a.Name, a.Net, a.Per, a.Case, a.Step))
	}
	want := []string{"a Avocado 700/1000 500/500", "b2 Marmalade 310/1 6/1", "c Lemons 300/1000 100/100",
		"d Ham 2100/1000 100/100", "tea Tea 400/1 1/1"}
	if slices.Sort(got); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestNamesakesKeepTheirCodesInAnyRow(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	const valencia, seville = "Orange,kg,1.60 euro,Valencia\n", "Orange,kg,1.10 euro,Seville\n"
	for _, step := range [][2]string{
		{valencia, "orange Orange 160"},
		{seville + valencia, "orange Orange, Valencia 160; orange-seville Orange, Seville 110"},
		{"Orange,kg,1.10 euro,Valencia\n" + seville, "orange Orange, Valencia 110; orange-seville Orange, Seville 110"},
		{seville, "orange-seville Orange 110"},
		{"Fig,kg,2.00 euro,\nFig,kg,3.00 euro,", "fig Fig 200; fig-2 Fig 300"},
		{"Fig,kg,3.00 euro,\nFig,kg,2.10 euro,", "fig Fig 210; fig-2 Fig 300"},
		{"Fig,kg,4.00 euro,\nFig,kg,5.00 euro,", "fig-3 Fig 400; fig-4 Fig 500"},
	} {
		ana.Does(orders.ImportCatalogue{SupplierFile: millFile("Mill", "name,unit,price,origin\n"+step[0])})
		var got []string
		for _, a := range catalogueOf(ana, "Mill") {
			got = append(got, fmt.Sprintf("%s %s %d", a.Code, a.Name, a.Net))
		}
		if slices.Sort(got); strings.Join(got, "; ") != step[1] {
			t.Fatalf("%q: got %q, want %q", step[0], got, step[1])
		}
	}
}
