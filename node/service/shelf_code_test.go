package service_test

import (
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/orders"
)

func FuzzReadCode(f *testing.F) {
	ana := nodetest.Found(f, nodetest.NewStreet(), "Ana", "euro:3")
	ana.Does(orders.StockShelf{Items: []orders.ShelfItem{{Name: "Öl: 1 l", Price: "2", Add: "1"}}})
	v := ana.See()
	s := v.State
	for _, c := range []orders.QRCode{{Item: "Öl: 1 l"}, {Payee: v.Me.ID, Unit: "euro"}, {Payee: s.People.Coop, Unit: "euro", Amount: 1250, For: v.Me.ID}} {
		text := c.Text(s)
		for _, typed := range []string{text, strings.ToUpper(text), " " + strings.ToLower(text) + "\n"} {
			if got, err := orders.ReadQRCode(s, typed); err != nil || got != c {
				f.Errorf("%q was read as %+v, %v", typed, got, err)
			}
		}
		_, err := orders.ReadQRCode(s, strings.Replace(text, ":", ":X", 1))
		nodetest.Refuse(f, err, "code/other-coop")
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		if c, err := orders.ReadQRCode(s, typed); err == nil {
			if again, err := orders.ReadQRCode(s, c.Text(s)); err != nil || again != c {
				t.Errorf("%+v came back as %+v, %v", c, again, err)
			}
		}
	})
}
