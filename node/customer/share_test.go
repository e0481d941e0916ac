package customer

import (
	"fmt"
	"strings"
	"testing"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/sale"
	"coop/crdt/rules/sealed"
	"coop/crdt/text"
	"coop/node/view"
)

func longestOrder() (e entry) {
	noise := func(n int64) string { return ledger.PartyOf(n).String() }
	e.Customer.Name = "Zoë O'Neill"
	for i := range int64(sale.MaxLines) {
		e.Customer.Note += noise(-i)[:10]
		e.Items = append(e.Items, view.SaleItem{Product: noise(i)[:16], Quantity: i, Seen: view.SeenItem{
			Title: noise(i)[16:41], Priced: true, Price: 37 * i, Charge: 37 * i * i, Unit: "euro", Per: 1,
			Order: ledger.PartyOf(i % 3), Code: fmt.Sprint(7919 * i), Size: "500 g",
		}})
	}
	return e
}

func TestLongestOrderFitsOneCopy(t *testing.T) {
	e := longestOrder()
	c, err := unpack(e.pack())
	if n := len(e.pack()); err != nil || n > sealed.MaxLen || c.Customer != e.Customer || c.Items[49].Seen != e.Items[49].Seen {
		t.Errorf("%d characters give %+v: %v", n, c, err)
	}
}

func FuzzCopy(f *testing.F) {
	f.Add(longestOrder().pack())
	f.Add(strings.Repeat("A", 40))
	f.Fuzz(func(t *testing.T, packed string) {
		if c, _ := unpack(packed); text.CheckLine(c.Customer.Name+c.Customer.Contact) != nil || c.Reply.Body != "" {
			t.Errorf("kept %+v", c)
		}
	})
}
