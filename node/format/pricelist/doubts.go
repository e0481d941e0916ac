package pricelist

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/order"
	"coop/crdt/text"
)

// cellOf returns a row's cell for a field. A dash counts as empty.
func cellOf(row listing.Row, field string) string {
	cell := text.Line(row.Cells[field])
	if strings.Trim(cell, "-–—") == "" {
		return ""
	}
	return cell
}

// quoteCell returns a row's article, and the heading and the text of one of its cells, each short enough for a notice.
func (r *rowReader) quoteCell(row listing.Row, field string) (article, heading, cell string) {
	heading = cmp.Or(columnOf(r.Table, field).Heading, field)
	return Clip(row.Title, maxCellLen), Clip(heading, maxCellLen), Clip(cellOf(row, field), maxCellLen)
}

// doubtUnread notes a cell that was not understood, or only in part.
func (r *rowReader) doubtUnread(row listing.Row, field string) {
	article, heading, cell := r.quoteCell(row, field)
	r.doubts = append(r.doubts, reason.New("supplier/unread-cell", row.Row, article, heading, cell))
}

// doubtAgainst notes a cell that contradicts a heading, or another cell of its row.
func (r *rowReader) doubtAgainst(row listing.Row, field, other string) {
	article, heading, cell := r.quoteCell(row, field)
	r.doubts = append(r.doubts,
		reason.New("supplier/cell-contradicts", row.Row, article, heading, cell, Clip(other, maxCellLen)))
}

// checkPricedUnit doubts a row whose contents cannot be converted to the quantity in the price's heading, such as
// "bunch" under "€/kg". per is that quantity, or "" for a kilogram.
func (r *rowReader) checkPricedUnit(row listing.Row, basis, per, contents string) {
	if (basis != perKilogram && per == "") || contents == "" || r.ownQuantity(row) != "" || cellOf(row, "per") != "" {
		return
	}
	byWeight := basis == perKilogram || gramsIn(per) > 0
	hasWeight := gramsIn(contents) > 0 || meansKilogram(contents)
	unit := strings.TrimLeft(per, "0123456789., ")
	isContents := func(quantity string) bool { return strings.EqualFold(contents, quantity) }
	isSame := isContents(per) || isContents("1 "+per) || isContents(unit)
	if (byWeight && hasWeight) || isSame {
		return
	}
	field := "unit"
	if cellOf(row, "measure") != "" {
		field = "measure"
	}
	r.doubtAgainst(row, field, r.price.text)
}

// checkSizes doubts the cells for a case or a step whose number was read in another unit than they state.
func (r *rowReader) checkSizes(row listing.Row, a order.Article, pieceGrams int64) {
	for _, field := range []string{"case", "case_kg", "step"} {
		_, rest, _ := r.Decimal(row, field)
		if rest == "" || gramWords.has(rest) || kilogramWords.has(rest) {
			continue
		}
		countsPieces := pieceWords.has(rest) || caseWords.has(rest) || packWords.has(rest) || containerWords.has(rest)
		readAsKilograms := field == "case_kg" || (a.Weighed() && (field == "step" || pieceGrams == 0))
		if !countsPieces || readAsKilograms {
			r.doubtUnread(row, field)
		}
	}
	caseGrams, _, _ := r.quantity(row, "case_kg", true)
	weight := a.Case * pieceGrams
	if a.Weighed() {
		weight = a.Case
	}
	if cellOf(row, "case") != "" && caseGrams > 0 && weight > 0 && weight != caseGrams {
		r.doubtAgainst(row, "case_kg", cellOf(row, "case"))
	}
}

// checkTax doubts a rate that has another unit than percent, or differs from the one in the price's heading.
func (r *rowReader) checkTax(row listing.Row, rate int64) {
	_, rest, err := r.Decimal(row, "tax")
	if err == nil && !r.tax.isTaxAmount() && rest != "" && !strings.HasPrefix(rest, "%") {
		r.doubtUnread(row, "tax")
		return
	}
	if stated, err := ReadRate(r.price.rate); err == nil && stated > 0 && cellOf(row, "tax") != "" && rate != stated {
		r.doubtAgainst(row, "tax", r.price.text)
	}
}
