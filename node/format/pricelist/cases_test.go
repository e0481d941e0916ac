package pricelist_test

import (
	"strings"
	"testing"

	"coop/node/format/pricelist"
)

func TestEachRowDecidesWhatItsCaseHolds(t *testing.T) {
	const (
		counted = "name,Unit size,Quantity,Unit price,Case price\n"
		sized   = "name,contents,case,case price\nRice,500 g,6,15.60\n"
	)
	supplier{}.expect(t, map[string]string{
		counted + "Juice,1 l,Ctn 4,€1.50,€6.00\nJam,300 g,12 Outer,€2.00,€24.00\nTea,20x2g,Each,€1.80,€1.80": "" +
			"Juice 4×1 l 150+0 0%; Jam 12×300 g 200+0 0%; Tea 1×20x2g 180+0 0%",
		counted + "Tea,20x2g,Box of 6,1.80,10.80": "Tea 6×20x2g 180+0 0%",
		// The unit price shows that 90 is the stock.
		counted + "Rice,6x500g,,€2.60,€15.60\nJam,300 g,90,€2.00,€24.00": "Rice 6×500g 260+0 0%; " +
			"Jam 1×300 g 2400+0 0%; supplier/contradicts(3, Jam, 2400 euro, 2400 euro, 200 euro)",
		counted + "Rice,6x500g,,ask,15.60": "Rice 6×500g 260+0 0%; supplier/unread-unit-price(2, Rice, ask, 260 euro)",
		counted + "Rice,6x500g,,-,15.60":   "Rice 6×500g 260+0 0%",

		sized + "Jam,300 g,,24.00":      "Rice 6×500 g 260+0 0%; Jam 1×300 g 2400+0 0%; supplier/whole-case(3, Jam, 2400 euro)",
		sized + "Jam,300 g,Ctn 8,24.00": "Rice 6×500 g 260+0 0%; Jam 8×300 g 300+0 0%",
		sized + "Jam,300 g,each,3.00":   "Rice 6×500 g 260+0 0%; Jam 1×300 g 300+0 0%",
		sized + "Jam,300 g,some,24.00":  "!import/cell",
	})
	got := supplier{}.show(sized + strings.Repeat("Jam,300 g,,24.00\n", 23))
	if strings.Count(got, "whole-case") != 20 || !strings.HasSuffix(got, "supplier/more-doubts(3)") {
		t.Errorf("23 doubtful rows give %s", got)
	}
}

func TestStockColumnIsShownAsUnused(t *testing.T) {
	const list = "name,price,stock\nKale,2.00,0"
	for _, s := range []supplier{{}, {Options: pricelist.Options{Roles: []string{"title", "price", ""}}}} {
		s.expect(t, map[string]string{list: "Kale 1× 200+0 0%; supplier/unread-stock(stock)"})
		if c, _ := s.read(list); c.Columns[2].Field != "" {
			t.Errorf("the stock is shown as the field %q", c.Columns[2].Field)
		}
	}
}
