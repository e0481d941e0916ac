package wish

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/ledger"
	"coop/crdt/reason"
	"coop/crdt/sale"
	"coop/crdt/text"
	"coop/node/desk"
	"coop/node/sheet"
)

// ImportSale records the order file of a co-op that buys from the storefront's price list as one sale. The same order
// is refused for the rest of the day.
type ImportSale struct {
	File   []byte `json:"file"`             // the list for the supplier, as CSV or xlsx
	Amount string `json:"amount,omitempty"` // the total; needed only if the file's prices differ from the listed ones
}

func (w ImportSale) Statements(a *Author) ([]Statement, error) {
	file, err := sheet.Read(bytes.NewReader(w.File), sheet.Options{})
	if err != nil {
		return nil, err
	}
	rows := file.Sheets[0].Rows
	if len(rows) < 2 || len(rows) > sale.MaxLines+1 {
		return nil, reason.New("sale/not-an-order", sale.MaxLines)
	}
	products := append(desk.PublicProducts(a.State, a.Now), desk.LateProducts(&a.State.Acts, a.Now)...)
	open, facts := OpenSale{Amount: w.Amount}, []any{a.Today()}
	var wrong []error
	for _, row := range rows[1:] {
		cell := func(heading string) string {
			i := slices.IndexFunc(rows[0].Cells, func(c sheet.Cell) bool { return c.Text == heading })
			return strings.TrimSpace(row.Cell(i).Text)
		}
		if cell("article") == "" || cell("quantity") == "" {
			return nil, reason.New("sale/not-an-order", sale.MaxLines)
		}
		item, err := w.readItem(a, products, cell)
		if err != nil {
			wrong = append(wrong, reason.New("import/row", row.Number, err))
		}
		open.Items = append(open.Items, item)
		facts = append(facts, item.Product, item.Quantity, cell("deliver by"), cell("note"))
	}
	open.Source = ledger.PartyOf(facts...).String()
	if wrong != nil {
		return nil, sheet.JoinErrors(wrong)
	}
	return open.Statements(a)
}

// readItem reads one row. Coop wrote its numbers, so a comma or a point in them is the decimal mark.
func (w ImportSale) readItem(
	a *Author, products []desk.Product, cell func(string) string,
) (item desk.SaleItem, err error) {
	number := func(heading string, decimals int) (int64, error) {
		plain, _, err := amount.Read(strings.Replace(cell(heading), ",", ".", 1), amount.Point)
		n, tooFine := amount.Minor(plain, heading, decimals, ledger.MaxAmount)
		return n, cmp.Or(err, tooFine)
	}
	p, err := desk.FindProduct(products, cell("code"), a.Sells)
	if err != nil || (p.Weighed && cell("measure") != "kg") {
		return item, reason.New("sale/no-product", text.Begin(cell("article"), 60))
	}
	decimals := 0
	if p.Weighed {
		decimals = 3
	}
	unit, _ := a.State.People.Unit(p.Price.Unit)
	if price, _ := number("net price", int(unit.Scale)); price != p.Price.N && strings.TrimSpace(w.Amount) == "" {
		return item, reason.New("sale/file-price", p.Title, p.Price)
	}
	item.Product = p.Key
	item.Quantity, err = number("quantity", decimals)
	return item, err
}
