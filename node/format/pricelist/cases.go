package pricelist

import (
	"math/big"
	"strconv"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/order"
)

// maxDoubts is how many rows with a doubtful price are named.
const maxDoubts = 20

// packWords stand for a case beside the number of its pieces, in addition to [caseWords].
var packWords = wordsOf("ctn cs bx pack pk tray x ×")

var countForm = lazy.Regexp(`^(?:([\pL×]+)\.? ?(?:of |x ?)?)?(\d{1,4})(?: ?(\pL+)\.?)?$`)

// piecesIn returns the number of pieces that a cell such as "6", "Ctn 6", "12 Outer" or "Each" states, or 0.
func piecesIn(cell string) int64 {
	if pieceWords.has(cell) {
		return 1
	}
	isOther := func(word string) bool {
		return word != "" && !caseWords.has(word) && !packWords.has(word) && !pieceWords.has(word)
	}
	m := countForm().FindStringSubmatch(cell)
	if m == nil || isOther(m[1]) || isOther(m[3]) {
		return 0
	}
	n, _ := strconv.ParseInt(m[2], 10, 64) // it has at most four digits
	return n
}

// unitPrice returns the price that a row states beside that of its case, or nil. ok is false if the cell has a text
// that is no price.
func (r *rowReader) unitPrice(row, scale int) (price *big.Rat, ok bool) {
	cell := strings.Trim(r.unread.unitPrices[row], " -–—")
	number, _, err := r.Decimal(listing.Row{Row: row, Cells: map[string]string{"price": cell}}, "price")
	if price = exact(number, scale); err != nil || price.Sign() == 0 {
		return nil, err == nil
	}
	return price, true
}

// isNear reports whether a price is within 3% and one minor unit of a stated one.
func isNear(price, stated *big.Rat) bool {
	miss := new(big.Rat).Sub(price, stated)
	return miss.Abs(miss).Cmp(new(big.Rat).Add(times(stated, 3, 100), big.NewRat(1, 1))) <= 0
}

// completeCase fills a row's empty case cell from a column such as "Quantity". That may as well hold the stock, so the
// row's unit price must confirm it.
func (r *rowReader) completeCase(row listing.Row, casePrice *big.Rat, scale int) {
	stated, _ := r.unitPrice(row.Row, scale)
	if stated == nil || row.Cells["case"]+row.Cells["case_kg"] != "" {
		return
	}
	if n := piecesIn(r.unread.counts[row.Row]); n > 0 && isNear(times(casePrice, 1, n), stated) {
		row.Cells["case"] = strconv.FormatInt(n, 10)
	}
}

// A casePrice is the interpretation of the price of one row's case.
type casePrice struct {
	listed, each *big.Rat // each is for a piece or a kilogram
	scale        int
	size         int64  // of the case, or 0 if the row gives none
	contents     string // of a piece
}

// checkCasePrice doubts a row whose unit price is unreadable, or is neither that of a piece of its case nor that of a
// kilogram or a litre of it. Without a unit price, it doubts a row that does not say how many pieces its case has.
func (r *rowReader) checkCasePrice(e Entry, p casePrice) {
	name := Clip(e.Name, maxCellLen)
	money := func(x *big.Rat) reason.Amount { return reason.Amount{N: round(x), Unit: e.Unit} }
	count := r.unread.counts[e.Row]
	switch stated, ok := r.unitPrice(e.Row, p.scale); {
	case !ok:
		cell := Clip(r.unread.unitPrices[e.Row], maxCellLen)
		r.doubts = append(r.doubts, reason.New("supplier/unread-unit-price", e.Row, name, cell, money(p.each)))
	case stated != nil && !p.explains(stated):
		r.doubts = append(r.doubts,
			reason.New("supplier/contradicts", e.Row, name, money(p.listed), money(p.each), money(stated)))
	case stated == nil && p.size == 0 && !pieceWords.has(count):
		r.unsized = append(r.unsized, reason.New("supplier/whole-case", e.Row, name, money(p.each)))
	}
}

// explains reports whether a unit price is that of a piece, a kilogram or a litre of the case.
func (p casePrice) explains(stated *big.Rat) bool {
	grams := gramsIn(strings.NewReplacer("ml", "g", "l", "kg").Replace(strings.ToLower(p.contents)))
	if grams > 0 && (isNear(times(p.each, order.Kilogram, grams), stated) ||
		isNear(times(p.each, grams, order.Kilogram), stated)) {
		return true
	}
	return isNear(p.each, stated)
}

// noteDoubts names the first rows with a doubtful price, and counts the others. In a list without any case size,
// members order whole cases, or else [rowReader.ask] has asked for the sizes.
func (r *rowReader) noteDoubts() {
	if r.hasCases {
		r.doubts = append(r.doubts, r.unsized...)
	}
	r.Notices = append(r.Notices, r.doubts[:min(len(r.doubts), maxDoubts)]...)
	r.count("supplier/more-doubts", len(r.doubts)-maxDoubts)
}
