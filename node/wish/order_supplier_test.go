package wish_test

import (
	"fmt"
	"strings"
	"testing"

	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/internal/tier"
	"coop/node/nodetest"
	"coop/node/wish"
)

func TestARefusedCatalogueHasItsTrueSize(t *testing.T) {
	tier.Long(t)
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(wish.ImportCatalogue{SupplierFile: millFile("Mill", "name,price\nOats,1.00")})
	const size = order.MaxLargeCatalogue + 1500
	var list strings.Builder
	list.WriteString("BNN;3;0;Mill;T\n")
	for i := range size {
		fmt.Fprint(&list, i+1, ";;;;;;Rye", strings.Repeat(";", 27), "1;;;;2;J\n")
	}
	_, err := ana.Do(t.Context(), wish.ImportCatalogue{SupplierFile: millFile("", list.String())})
	want := reason.New("supplier/too-many-articles", "Mill", size+1, order.MaxLargeCatalogue)
	if err == nil || !reason.Of(err).Equal(*want) || len(catalogueOf(ana, "Mill")) != 1 {
		t.Errorf("got %v, want %v", err, want)
	}
}
