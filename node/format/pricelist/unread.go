package pricelist

import (
	"fmt"
	"slices"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/crdt/text"
)

// varietyHeadings are those of columns that tell apart articles with one name. Open Food Network has the last.
var varietyHeadings = []string{"size", "variety", "variant", "flavour", "flavor", "colour", "color", "größe", "groesse",
	"sorte", "variante", "farbe", "talla", "tamaño", "variedad", "display name"}

// unreadCells has, by row number, what columns without a field say about an article.
type unreadCells struct {
	unitPrices map[int]string // beside the price of a case
	counts     map[int]string // under a heading such as "Quantity"
	varieties  map[int]string
}

func (s *supplierSheet) collectUnread() (u unreadCells) {
	price := parseHeading(columnOf(s.Table, "price").Heading)
	unitPrice, count := -1, -1
	var varieties []int
	for i, c := range s.Columns {
		switch h := parseHeading(c.Heading); {
		case h.isCount() && (c.Field == "" || c.Field == "quantity") && !h.is(varietyHeadings...):
			count = i
		case c.Field != "":
		case h.isPrice() && !h.retail && h.basis == perPiece && h.prices() == price.prices():
			unitPrice = i
		case h.is(varietyHeadings...):
			varieties = append(varieties, i)
		}
	}
	u = unreadCells{map[int]string{}, map[int]string{}, map[int]string{}}
	for _, row := range s.rows {
		if unitPrice >= 0 && unitPrice < len(row.Cells) {
			u.unitPrices[row.Number] = text.Line(row.Cells[unitPrice])
		}
		if count >= 0 && count < len(row.Cells) {
			u.counts[row.Number] = text.Line(row.Cells[count])
		}
		for _, i := range varieties {
			if i < len(row.Cells) {
				u.varieties[row.Number] = joinNote(u.varieties[row.Number], text.Line(row.Cells[i]))
			}
		}
	}
	return u
}

// listingOnlyFields are fields that package listing finds, and that an article lacks.
var listingOnlyFields = []string{"quantity", "tags", "place", "expires"}

// dropListingColumns shows the columns of [listingOnlyFields] as unused, and points out one with the supplier's stock.
func (r *rowReader) dropListingColumns() {
	for i, c := range r.Columns {
		if slices.Contains(listingOnlyFields, c.Field) {
			r.Columns[i].Field = ""
		}
		h := parseHeading(c.Heading)
		if r.Columns[i].Field == "" && h.field == "quantity" && !h.isCount() && len(c.Samples) > 0 {
			r.Notices = append(r.Notices, reason.New("supplier/unread-stock", c.Heading))
		}
	}
}

// addVarieties appends a size or a variety to the names that several articles share, and to the notes of the others.
func (r *rowReader) addVarieties() {
	if len(r.unread.varieties) == 0 {
		return
	}
	sharing := map[string]int{}
	for _, e := range r.Entries {
		sharing[e.Name]++
	}
	for i, e := range r.Entries {
		switch variety := r.unread.varieties[e.Row]; {
		case variety == "" || strings.Contains(text.Fold(e.Name), text.Fold(variety)):
		case sharing[e.Name] > 1:
			r.Entries[i].Name = Clip(joinNote(e.Name, variety), order.MaxNameLen)
		default:
			r.Entries[i].Note = Clip(joinNote(variety, e.Note), order.MaxNoteLen)
		}
	}
}

// smallNumber matches a cell that could be a case size, a tax rate or a deposit, such as "x6", "5,5 %" or "0,50 zł".
var smallNumber = lazy.Regexp(`^[\p{Sc}x×%]? ?\d{1,3}(?:[.,]\d{1,3})? ?(?:[%\p{Sc}]|\pL{1,6}\.?)?$`)

// noteUnreadNumbers points out the unused columns that may hold case sizes, tax rates or deposits. It judges by their
// cells, so the language of the heading does not matter.
func (r *rowReader) noteUnreadNumbers() {
	if r.size.text != "" && r.tax.text != "" && columnOf(r.Table, "deposit").Heading != "" {
		return
	}
	for i, c := range r.Columns {
		h := parseHeading(c.Heading)
		isKnown := c.Field != "" || h.field != "" || (h.unknown == nil && (h.basis == "" || r.size.text != "")) ||
			h.price || h.advice || h.tax || (h.count && h.unknown == nil) || h.is(varietyHeadings...)
		at := slices.IndexFunc(c.Samples, func(cell string) bool { return smallNumber().MatchString(cell) })
		if !isKnown && at >= 0 && i > 0 { // a first column numbers the rows
			r.Notices = append(r.Notices,
				reason.New("supplier/unread-numbers", Clip(c.Heading, maxCellLen), c.Samples[at]))
		}
	}
}

// noteUnreadUnits points out the unused columns with cells such as "kg", in a file without a column of units.
func (r *rowReader) noteUnreadUnits() {
	_, chosen := r.Options.Columns["unit"]
	if chosen || r.Options.Roles != nil || columnOf(r.Table, "unit").Field != "" {
		return
	}
	var unread []string
	isUnit := func(cell string) bool { return meansKilogram(cell) || pieceWords.has(cell) }
	for i, c := range r.Columns {
		if c.Field == "" && slices.ContainsFunc(c.Samples, isUnit) {
			unread = append(unread, fmt.Sprint(i+1, ": ", Clip(c.Heading, maxCellLen)))
		}
	}
	if unread != nil {
		r.Notices = append(r.Notices, reason.New("table/unread-text", "unit", unread))
	}
}

// noteUnclearUnit points out the first article that is read as a piece although its unit mentions the kilogram.
func (r *rowReader) noteUnclearUnit() {
	for _, e := range r.Entries {
		if !strings.ContainsAny(e.Measure, "0123456789½¼¾") &&
			slices.ContainsFunc(headingWord().FindAllString(e.Measure, -1), kilogramWords.has) {
			r.Notices = append(r.Notices, reason.New("supplier/unclear-unit", e.Name, e.Measure))
			return
		}
	}
}
