package movein

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"math/big"
	"strings"

	"coop/crdt/reason"
	"coop/node/format/sheet"
)

// foodsoft is the format of the lists of order groups and of a supplier's articles. Headings are in the language of
// whoever downloaded the list, so columns are found by position.
var foodsoft = format{
	recognize: (*table).recognizeFoodsoft, balance: (*table).number, encoding: "ISO-8859-15",
	unknown: reason.New("movein/not-foodsoft"),
}

// articleLayout has the positions of the columns that both of Foodsoft's layouts have. The first three columns are
// always the availability, the order number and the name.
type articleLayout struct {
	price, tax, deposit, note, manufacturer, origin, category int

	sizeColumns []int
	readSize    func(*table, sheet.Row) (articleSize, error)
}

// articleSize says in which quantities members order an article.
type articleSize struct {
	unit           string   // "kg", or a description of one piece
	perCase, step  *big.Rat // in that unit
	price, deposit *big.Rat // the factors that convert the file's amounts to that unit
}

func (t *table) recognizeFoodsoft() (read func(), columns map[string]int) {
	var layout articleLayout
	switch n := len(t.header); {
	case n >= 12 && t.column("id") == 0:
		return nil, map[string]int{"key": 0, "name": 1, "balance": 3, "contact": 5}
	case n == 14:
		layout = articleLayout{7, 8, 9, 3, 4, 5, 13, []int{6, 10}, (*table).readPlainSize}
	case n == 18 || n == 19:
		layout = articleLayout{10, 12, 13, 14, 17, 16, 15, []int{3, 4, 5, 8, 9, 11}, (*table).readRatioSize}
	}
	if layout.readSize == nil || strings.ContainsAny(t.header[layout.price], "0123456789") {
		return nil, nil
	}
	return func() { t.readArticles(layout) }, nil
}

// readArticles converts the articles to a price list.
func (t *table) readArticles(l articleLayout) {
	header := []string{"code", "name", "category", "origin", "note", "price", "unit", "case", "step", "tax", "deposit"}
	list := [][]string{header}
	used := append([]int{0, 1, 2, l.price, l.tax, l.deposit, l.note, l.manufacturer, l.origin, l.category},
		l.sizeColumns...)
	t.each(KindArticles, used, func(row sheet.Row) error {
		if isOneOf(cell(row, 0), "x", "no", "nein", "nee", "non", "hayır") {
			t.leaveOut(row.Number, reason.New("movein/unavailable", cell(row, 2)))
			return nil
		}
		article, err := t.readArticle(row, l)
		if err != nil {
			return err
		}
		for len(list) < row.Number-1 {
			list = append(list, make([]string, len(header)))
		}
		list = append(list, article)
		return nil
	})
	var out bytes.Buffer
	_ = csv.NewWriter(&out).WriteAll(list) // a buffer cannot fail
	t.PriceList = out.Bytes()
}

func (t *table) readArticle(row sheet.Row, l articleLayout) ([]string, error) {
	if cell(row, 2) == "" {
		return nil, t.badCell(row, 2)
	}
	price, badPrice := t.number(row, l.price)
	tax, badTax := t.numberOr(row, l.tax, 0)
	deposit, badDeposit := t.numberOr(row, l.deposit, 0)
	size, badSize := l.readSize(t, row)
	if err := cmp.Or(badPrice, badTax, badDeposit, badSize); err != nil {
		return nil, err
	}
	note := strings.Trim(cell(row, l.manufacturer)+", "+cell(row, l.note), ", ")
	return []string{
		cell(row, 1), cell(row, 2), cell(row, l.category), cell(row, l.origin), note,
		t.round(row, price.Mul(price, size.price)), size.unit, decimal(size.perCase), decimal(size.step),
		decimal(tax) + "%", t.round(row, deposit.Mul(deposit, size.deposit)),
	}, nil
}

// numberOr is like number, with a value for an empty cell.
func (t *table) numberOr(row sheet.Row, column int, empty int64) (*big.Rat, error) {
	if cell(row, column) == "" {
		return big.NewRat(empty, 1), nil
	}
	return t.number(row, column)
}

func decimal(n *big.Rat) string {
	return strings.TrimSuffix(strings.TrimRight(n.FloatString(6), "0"), ".")
}

// readPlainSize reads the layout of 14 columns, in which members order whole units.
func (t *table) readPlainSize(row sheet.Row) (articleSize, error) {
	one := big.NewRat(1, 1)
	perCase, err := t.numberOr(row, 10, 1)
	return articleSize{unit: cell(row, 6), perCase: perCase, step: one, price: one, deposit: one}, err
}
