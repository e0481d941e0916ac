package listing

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"coop/crdt/amount"
	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/text"
)

// refine checks what the headings suggest against the cells below them. It corrects what the cells
// settle, and records an error where the user has to choose.
func (c *columns) refine(body []SourceRow, o TableOptions) {
	if price := c.of["price"]; price.unknown != "" {
		singular := strings.TrimSuffix(price.unknown, "s")
		if unit := cmp.Or(amount.Among(price.unknown, o.Units), amount.Among(singular, o.Units)); unit != "" {
			price.money = unit
		} else if !price.chosen {
			c.note(price.name, reason.New("column/unclear-heading", price.unknown))
		}
		c.of["price"] = price
	}
	if c.has("kind") {
		return // written by WriteCSV, or in its format
	}
	products := slices.DeleteFunc(slices.Clone(body), func(row SourceRow) bool {
		return c.isSection(row) || c.repeatsHeader(row) || c.totalLabel(row) != ""
	})
	c.dropRowCounter(products)
	c.checkAmountIsPrice(products)
	if _, named := o.Columns["measure"]; !named && o.Roles == nil {
		c.findMeasure(products)
	}
}

// values returns the cells of a column that are not blank.
func values(rows []SourceRow, at int) (all []string) {
	for _, row := range rows {
		if cell := cellAt(row.Cells, at); cell != "" {
			all = append(all, cell)
		}
	}
	return all
}

// every reports whether there are cells and all of them satisfy ok.
func every(cells []string, ok func(string) bool) bool {
	return len(cells) > 0 && !slices.ContainsFunc(cells, func(cell string) bool { return !ok(cell) })
}

// dropRowCounter ignores a code column that only numbers the rows, perhaps anew in each section.
// Next week the same number would mean another product.
func (c *columns) dropRowCounter(rows []SourceRow) {
	code, ok := c.of["code"]
	if !ok || code.chosen || !slices.Contains([]string{"nr", "no", "number", "id"}, plainName(code.name)) {
		return
	}
	last := 0
	if every(values(rows, code.at), func(cell string) bool {
		n, err := strconv.Atoi(strings.TrimSuffix(cell, "."))
		follows := err == nil && (n == last+1 || n == 1)
		last = n
		return follows
	}) {
		delete(c.of, "code")
	}
}

var looksLikeMoney = lazy.Regexp(`\p{Sc}|^[0-9]+[.,][0-9]{2}$`)

// checkAmountIsPrice asks which column has the prices if "Amount" holds whole numbers, and a column
// with an unknown heading holds money.
func (c *columns) checkAmountIsPrice(rows []SourceRow) {
	price := c.of["price"]
	if price.chosen || priceClass(price) != saysAmount || price.money != "" ||
		slices.ContainsFunc(values(rows, price.at), looksLikeMoney().MatchString) {
		return
	}
	for at := range c.header {
		if c.fieldAt(at) == "" && slices.ContainsFunc(values(rows, at), looksLikeMoney().MatchString) {
			c.note(price.name, whichColumn("price", price.name, c.name(at)))
			return
		}
	}
}

// findMeasure looks for a column with the number that belongs to the unit, as in "500;g". Beside
// grams it can only be the contents of a piece. Beside kilograms it may as well be the stock.
func (c *columns) findMeasure(rows []SourceRow) {
	unit, ok := c.of["unit"]
	if !ok || c.has("measure") || c.has("per") || c.of["price"].per != "" {
		return
	}
	units := values(rows, unit.at)
	candidates := []int{unit.at - 1}
	if quantity, ok := c.of["quantity"]; ok {
		candidates = append(candidates, quantity.at)
	}
	for _, at := range candidates {
		field := c.fieldAt(at)
		stock := field == "quantity" && c.of[field].rank >= ranks()["stock"]
		if at < 0 || stock || c.of[field].chosen || !slices.Contains([]string{"", "quantity", "case"}, field) {
			continue
		}
		numbers := values(rows, at)
		switch {
		case !every(numbers, isBareNumber):
		case slices.ContainsFunc(units, isSmallMeasure):
			delete(c.of, field)
			c.of["measure"] = column{at: at, name: c.name(at)}
			return
		case slices.ContainsFunc(units, isPhysical) && !every(numbers, func(n string) bool { return n == "1" }) &&
			(field == "quantity" || slices.Contains(sizeHeadings, plainName(c.name(at)))):
			c.note(c.name(at), reason.New("column/measure-or-stock", c.name(at)))
			return
		}
	}
}

// sizeHeadings are headings that may mean the contents of a piece, but often mean something else.
var sizeHeadings = []string{"amount", "size", "weight", "units", "größe"}

// skip reports whether a row is not a product, and if so records why.
func (t *Table) skip(row SourceRow, cols columns) bool {
	switch label := cols.totalLabel(row); {
	case label != "":
		t.Sums = append(t.Sums, reason.New("import/sum", row.Number, label))
	case cols.repeatsHeader(row):
		t.Notes = append(t.Notes, reason.New("import/header-again", row.Number))
	case cols.isSection(row):
		t.Notes = append(t.Notes, reason.New("import/section", row.Number, text.Begin(firstFilled(row), 80)))
	default:
		return false
	}
	return true
}

func firstFilled(row SourceRow) string { return cellAt(row.Cells, max(0, indexFilled(row.Cells))) }

// indexFilled returns the index of the first cell that is not blank, or -1.
func indexFilled(cells []string) int {
	return slices.IndexFunc(cells, func(cell string) bool { return strings.TrimSpace(cell) != "" })
}

// totalLabels are the labels with which a row of totals begins.
var totalLabels = []string{"total", "totals", "grand total", "subtotal", "sub total", "sum",
	"summe", "gesamt", "gesamtsumme", "zwischensumme", "insgesamt",
	"total général", "sous total", "total general", "suma", "totale", "subtotale", "totaal", "subtotaal"}

// totalLabel returns the label of a row of totals, or "" for any other row. A row with a unit, or
// with a title besides the label, is a product: Suma and Total are also brands.
func (c columns) totalLabel(row SourceRow) string {
	label := firstFilled(row)
	if title := c.cell(row, "title"); (title != "" && title != label) || c.cell(row, "unit") != "" ||
		!slices.Contains(totalLabels, plainName(label)) {
		return ""
	}
	return label
}

// repeatsHeader reports whether a row repeats the header, as at the top of a printed page.
func (c columns) repeatsHeader(row SourceRow) bool {
	title, price := c.cell(row, "title"), c.cell(row, "price")
	return title != "" && strings.ToLower(title) == c.of["title"].name &&
		(price == "" || strings.ToLower(price) == c.of["price"].name)
}

// isSection reports whether a row is a section title or a footnote: a single cell of words, in the
// title column or to its left.
func (c columns) isSection(row SourceRow) bool {
	at := indexFilled(row.Cells)
	if at < 0 || !c.has("price") || c.has("kind") || at > c.of["title"].at || at == c.of["price"].at {
		return false
	}
	return indexFilled(row.Cells[at+1:]) < 0 && strings.ContainsFunc(row.Cells[at], unicode.IsLetter) &&
		!strayPrice().MatchString(row.Cells[at])
}

// strayPrice matches the end of a row that was written with another separator than the rest.
var strayPrice = lazy.Regexp(`[;|\t] *[0-9]|,[0-9]+\.[0-9]`)

// cell returns a row's cell for a field, or "" if no column has that field.
func (c columns) cell(row SourceRow, field string) string {
	if col, ok := c.of[field]; ok {
		return cellAt(row.Cells, col.at)
	}
	return ""
}

// roundedCode matches a long code that a spreadsheet has turned into a rounded number.
var roundedCode = lazy.Regexp(`^[0-9]([.,][0-9]+)?[eE]\+[0-9]+$`)

// dropRoundedCodes removes codes such as 4,01235E+12, which many products share.
func (t *Table) dropRoundedCodes(lines []line) {
	noted := false
	for _, l := range lines {
		if code := clean(l.cells["code"]); roundedCode().MatchString(code) {
			delete(l.cells, "code")
			if !noted {
				t.Notes, noted = append(t.Notes, reason.New("import/rounded-codes", code, l.row)), true
			}
		}
	}
}

// codeKey returns a code without the leading zeros that spreadsheets drop.
func codeKey(code string) string {
	if short := strings.TrimLeft(code, "0"); short != "" && strings.Trim(short, "0123456789") == "" {
		return short
	}
	return code
}

// lostZeros reports whether code is the old one with fewer leading zeros.
func lostZeros(old, code string) bool { return len(code) < len(old) && codeKey(code) == codeKey(old) }
