package sales

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/sale"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/format/sheet"
	"coop/node/service/orders"
	"coop/node/view"
)

// ImportSale records the order file of a co-op that buys from the storefront's price list as one sale for each pickup
// day. The same order is refused unless its sale was cancelled or, if it names no day, for the rest of the day.
type ImportSale struct {
	File   []byte `json:"file"`             // the list for the supplier, as CSV or xlsx
	Amount string `json:"amount,omitempty"` // the total; needed only if the file's prices differ from the listed ones

	Encoding string `json:"encoding,omitempty"` // of a CSV file that is not UTF-8, such as "Windows-1252"
}

func (cmd ImportSale) Records(a *command.Author) ([]command.Unsigned, error) {
	file, err := sheet.Read(bytes.NewReader(cmd.File), sheet.Options{Encoding: cmd.Encoding})
	if err != nil {
		return nil, err
	}
	rows := file.Sheets[0].Rows
	if len(rows) < 2 || len(rows) > sale.MaxLines+1 {
		return nil, reason.New("sale/not-an-order", sale.MaxLines)
	}
	products := append(PublicProducts(a.State, a.Now), LateProducts(&a.State.Acts, a.Now)...)
	open := OpenSale{Amount: cmd.Amount}
	var facts []any // what tells this order from others
	var wrong []error
	for _, row := range rows[1:] {
		cell := func(heading string) string {
			i := slices.IndexFunc(rows[0].Texts(), func(c string) bool { return text.Same(text.Line(c), heading) })
			return strings.TrimSpace(row.Cell(i).Text)
		}
		if cell("article") == "" || cell("quantity") == "" {
			return nil, reason.New("sale/not-an-order", sale.MaxLines)
		}
		item, err := cmd.readItem(a, products, cell)
		if err != nil {
			wrong = append(wrong, reason.New("import/row", row.Number, err))
		}
		open.Items = append(open.Items, item)
		day, _ := deliveryDay(cell) // readItem has checked it
		facts = append(facts, cell("code"), item.Quantity, cmp.Or(day, a.Today()), cell("note"))
	}
	if wrong != nil {
		return nil, sheet.JoinErrors(wrong)
	}
	return open.open(a, func(nth int) record.ID { return uncancelledSource(a, ledger.PartyOf(facts, nth)) })
}

// uncancelledSource returns the first of the sources that derive from one, and that no cancelled sale has.
func uncancelledSource(a *command.Author, source record.ID) record.ID {
	for {
		if x, used := a.State.Sales.BySource(source); !used || x.Status != sale.Cancelled {
			return source
		}
		source = ledger.PartyOf(source)
	}
}

// deliveryDay returns the day by which a row is to be delivered, or 0 if it names none.
func deliveryDay(cell func(string) string) (bank.Day, error) {
	typed := cell("deliver by")
	if typed == "" {
		return 0, nil
	}
	day, err := parse.Day(typed)
	if err != nil {
		return 0, reason.New("sale/file-date", text.Begin(typed, 60))
	}
	return bank.DayOf(day), nil
}

// findDelivered returns a row's product, from the last pickup in the week up to the row's day. A pickup that is over
// counts only on that very day.
func findDelivered(a *command.Author, products []Product, cell func(string) string) (Product, error) {
	const week = 7
	wanted, err := deliveryDay(cell)
	if err != nil {
		return Product{}, err
	}
	named, err := FindProduct(products, cell("code"), func(p Product) bool { return Sells(a.View, p) })
	if err == nil && (wanted == 0 || named.Pickup.IsZero() || bank.DayOf(named.Pickup.Local()) == wanted) {
		return named, nil
	}
	days := productPickups(products, named, cell("code"))
	if wanted == 0 || len(days) == 0 {
		return Product{}, reason.New("sale/no-product", text.Begin(cell("article"), 60))
	}
	var offered []string
	for _, p := range slices.Backward(days) {
		day := bank.DayOf(p.Pickup.Local())
		if day == wanted || (day < wanted && day > wanted-week && day >= a.Today()) {
			return p, nil
		}
		offered = slices.Insert(offered, 0, day.String())
	}
	return Product{}, reason.New("sale/file-day", days[0].Title, wanted.String(), offered)
}

// readItem reads one row. Coop wrote its numbers, so a comma or a point in them is the decimal mark.
func (cmd ImportSale) readItem(
	a *command.Author, products []Product, cell func(string) string,
) (item view.SaleItem, err error) {
	number := func(heading string, decimals int) (int64, error) {
		plain, _, err := amount.Read(strings.Replace(cell(heading), ",", ".", 1), amount.Point)
		n, tooFine := amount.Minor(plain, heading, decimals, ledger.MaxAmount)
		return n, cmp.Or(err, tooFine)
	}
	p, err := findDelivered(a, products, cell)
	if err != nil {
		return item, err
	}
	if p.Weighed && cell("measure") != "kg" {
		return item, reason.New("sale/no-product", text.Begin(cell("article"), 60))
	}
	decimals := 0
	if p.Weighed {
		decimals = 3
	}
	unit, _ := a.State.People.Unit(p.Price.Unit)
	price, _ := number("net price", int(unit.Scale))
	currency := cmp.Or(cell("currency"), unit.Code)
	switch {
	case !orders.IsBlank(cmd.Amount):
	case currency != unit.Code && view.UnitCalled(a.State, currency) != unit.Code:
		return item, reason.New("sale/file-currency", p.Title, p.Price, text.Begin(currency, 60))
	case price != p.Price.N:
		return item, reason.New("sale/file-price", p.Title, p.Price)
	}
	item.Product = p.Key
	item.Quantity, err = number("quantity", decimals)
	return item, err
}
