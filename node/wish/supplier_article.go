package wish

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/ledger"
	"coop/crdt/listing"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/node/desk"
)

// defaultStepGrams is the step in which weighed goods are ordered unless the price list says otherwise.
const defaultStepGrams = 100

// The words for the quantity that a price applies to.
var (
	kilogramWords = []string{"kg", "kilo", "kilogram", "kilogramm", "kilogramo", "kgm"}
	gramWords     = []string{"g", "gr", "gram", "grams", "gramm", "gramos"}
	pieceWords    = []string{"piece", "pc", "pcs", "each", "item", "stück", "stk", "st", "unidad", "ud", "pièce"}
)

func isOneOf(word string, words []string) bool {
	return slices.ContainsFunc(words, func(w string) bool { return text.Same(w, strings.TrimSuffix(word, ".")) })
}

// articleReader converts the rows of a price list to articles.
type articleReader struct {
	state *coop.State
	table listing.Table
	notes []*reason.Reason

	soldOut     int // rows that were skipped for that reason
	wholePieces int // rows whose case weight could not be converted to pieces
}

func (r *articleReader) summary() []*reason.Reason {
	if r.soldOut > 0 {
		r.notes = append(r.notes, reason.New("supplier/sold-out", r.soldOut))
	}
	if r.wholePieces > 0 {
		r.notes = append(r.notes, reason.New("supplier/case-weight", r.wholePieces))
	}
	return r.notes
}

// readArticle converts one row. The first row of a new supplier sets its unit.
func (r *articleReader) readArticle(row listing.Row, supplier *order.Supplier) (a order.Article, err error) {
	price, _ := listing.ParsePrice(row.Price, "")
	if price.Kind != listing.PriceAmount {
		return a, reason.New("import/row", row.Row, reason.New("supplier/no-price", row.Title))
	}
	unit, err := desk.FindUnit(r.state, price.Unit)
	if err != nil {
		return a, reason.New("import/row", row.Row, err)
	}
	if supplier.Unit = cmp.Or(supplier.Unit, unit.Code); supplier.Unit != unit.Code {
		return a, reason.New("import/row", row.Row, reason.New("supplier/unit", supplier.Name, supplier.Unit,
			unit.Code))
	}
	a = order.Article{Code: row.Code, Name: clip(row.Title, order.MaxNameLen), Per: 1,
		Category: clip(row.Category, order.MaxCategoryLen),
		Note:     clip(articleNote(row, supplier.Name), order.MaxNoteLen)}
	if isOneOf(price.Per, kilogramWords) {
		a.Per = order.Kilogram
	} else if !isOneOf(price.Per, pieceWords) {
		a.Measure = clip(price.Per, order.MaxMeasureLen)
	}
	var errs [4]error
	if a.Net, errs[0] = amount.Minor(price.From, unit.Code, int(unit.Scale), ledger.MaxAmount); errs[0] != nil {
		errs[0] = reason.New("import/row", row.Row, errs[0])
	}
	a.Deposit, errs[1] = r.scaled(row, "deposit", unit.Code, int(unit.Scale), ledger.MaxAmount)
	a.Tax, errs[2] = r.tax(row)
	errs[3] = r.readSizes(row, &a)
	if err := cmp.Or(errs[:]...); err != nil {
		return a, err
	}
	checked := a
	checked.Code = cmp.Or(a.Code, "-") // one is derived later
	if err := checked.Check(); err != nil {
		return a, reason.New("import/row", row.Row, err)
	}
	return a, nil
}

// articleNote joins a row's brand, origin and note.
func articleNote(row listing.Row, supplier string) string {
	var parts []string
	for _, field := range []string{"supplier", "origin", "note"} {
		if cell := text.Line(row.Cells[field]); cell != "" && !text.Same(cell, supplier) {
			parts = append(parts, cell)
		}
	}
	return strings.Join(parts, ", ")
}

// scaled returns the number in a cell times 10^scale, or 0 if the cell is empty.
func (r *articleReader) scaled(row listing.Row, field, unit string, scale int, most int64) (int64, error) {
	number, _, err := r.table.Decimal(row, field)
	if err != nil || number == "" {
		return 0, err
	}
	n, err := amount.Minor(number, unit, scale, most)
	if err != nil {
		return 0, reason.New("import/cell", row.Row, field, err)
	}
	return n, nil
}

// tax returns a row's tax rate in millionths. A bare number below 1 is a fraction, and any other a percentage.
func (r *articleReader) tax(row listing.Row) (int64, error) {
	if number, rest, _ := r.table.Decimal(row, "tax"); rest == "" && strings.HasPrefix(number, "0.") {
		return r.scaled(row, "tax", "%", 6, arith.Million)
	}
	return r.scaled(row, "tax", "%", 4, arith.Million)
}

// size returns the quantity in a cell: pieces, or grams if the article is weighed or the cell holds a weight.
func (r *articleReader) size(row listing.Row, field string, weighed bool) (n int64, isWeight bool, err error) {
	switch _, rest, _ := r.table.Decimal(row, field); {
	case isOneOf(rest, gramWords):
		n, err = r.scaled(row, field, "g", 0, order.MaxQuantity)
	case weighed || isOneOf(rest, kilogramWords):
		n, err = r.scaled(row, field, "kg", 3, order.MaxQuantity)
	default:
		n, err = r.scaled(row, field, field, 0, order.MaxQuantity)
		return n, false, err
	}
	return n, n > 0, err
}

// readSizes sets an article's case and step.
func (r *articleReader) readSizes(row listing.Row, a *order.Article) error {
	step, _, badStep := r.size(row, "step", a.Weighed())
	size, isWeight, badCase := r.size(row, "case", a.Weighed())
	if size == 0 && badCase == nil {
		size, isWeight, badCase = r.size(row, "case_kg", true)
	}
	if isWeight && !a.Weighed() {
		size = r.piecesIn(size, *a)
	}
	if step == 0 && a.Weighed() {
		for step = defaultStepGrams; size%step != 0; step-- {
		}
	}
	a.Step = max(step, 1)
	a.Case = cmp.Or(size, a.Step)
	return cmp.Or(badStep, badCase)
}

// piecesIn converts the weight of a case to pieces. It returns 0 if the weight of a piece is unknown or does not fit.
func (r *articleReader) piecesIn(grams int64, a order.Article) int64 {
	piece, err := ReadQuantity(order.Article{Per: order.Kilogram}, a.Measure)
	if err == nil && piece > 0 && grams%piece == 0 && strings.HasSuffix(strings.ToLower(a.Measure), "g") {
		return grams / piece
	}
	r.wholePieces++
	return 0
}
