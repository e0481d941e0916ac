package wish

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"coop/crdt/coop"
	"coop/crdt/listing"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/node/desk"
	"coop/node/pricelist"
)

// SupplierFile is a price list of one or more suppliers.
type SupplierFile struct {
	File []byte `json:"file,omitempty"` // CSV, xlsx or ods
	// whose list it is, or which one to take from a file with several suppliers
	Supplier string `json:"supplier,omitempty"`
	pricelist.Options
}

// supplierList is the part of a price list that one supplier offers.
type supplierList struct {
	supplier order.Supplier // has only a unit if the file names none
	articles []order.Article
	firstRow int
}

// defaultPriceUnit returns the unit of prices that name none: that of the named supplier, or else the only one that
// suppliers use or that the co-op has. It returns "" if that leaves a choice.
func defaultPriceUnit(s *coop.State, supplier string) string {
	if known, err := desk.FindSupplier(s, supplier); err == nil {
		return known.Unit
	}
	var units []string
	for _, known := range s.Orders.Suppliers.All() {
		if !slices.Contains(units, known.Unit) {
			units = append(units, known.Unit)
		}
	}
	if units == nil {
		units = desk.Units(s)
	}
	if len(units) != 1 {
		return ""
	}
	return units[0]
}

// read returns the articles of the file by supplier, and notes on what was skipped or guessed.
func (f SupplierFile) read(s *coop.State) (lists []supplierList, notes []*reason.Reason, err error) {
	f.Unit = cmp.Or(f.Unit, defaultPriceUnit(s, f.Supplier))
	file, err := pricelist.Read(f.File, desk.Units(s), f.Options)
	if err == nil {
		err = file.Check()
	}
	if err != nil {
		return nil, nil, err
	}
	names, rows, err := f.rowsBySupplier(s, file)
	if err != nil {
		return nil, nil, err
	}
	r := articleReader{state: s, table: file.Table, notes: slices.Concat(file.Sums, file.Notes)}
	for _, name := range names {
		list, err := r.readList(name, rows[text.Fold(name)])
		if err != nil {
			return nil, nil, err
		}
		if len(list.articles) > 0 {
			lists = append(lists, list)
		}
	}
	if lists == nil {
		return nil, nil, reason.New("supplier/no-articles")
	}
	return lists, r.summary(), nil
}

// supplierHeadings are the headings of a column that names who sells an article. Others, such as "brand", only do so
// if the user names no supplier.
var supplierHeadings = []string{"supplier", "vendor", "lieferant", "proveedor", "fournisseur", "fornitore",
	"leverancier"}

// rowsBySupplier returns the suppliers' names in the order of the file, and the rows by folded name.
func (f SupplierFile) rowsBySupplier(
	s *coop.State, file pricelist.List,
) (names []string, rows map[string][]listing.Row, err error) {
	rows = map[string][]listing.Row{}
	for _, row := range file.Rows {
		name := text.Line(row.Cells["supplier"])
		key := text.Fold(name)
		if rows[key] == nil {
			names = append(names, name)
		}
		rows[key] = append(rows[key], row)
	}
	chosen := text.Line(f.Supplier)
	if known, err := desk.FindSupplier(s, chosen); err == nil {
		chosen = known.Name
	}
	namesSellers := slices.ContainsFunc(file.Columns, func(c listing.Column) bool {
		return c.Field == "supplier" && slices.Contains(supplierHeadings, text.Fold(c.Heading))
	})
	switch {
	case chosen == "" || len(file.Rows) == 0:
		return names, rows, nil
	case !namesSellers || len(names) == 1:
		rows[text.Fold(chosen)] = file.Rows
	case rows[text.Fold(chosen)] == nil:
		return nil, nil, reason.New("supplier/not-in-file", chosen, names)
	}
	return []string{chosen}, rows, nil
}

// readList reads the rows of one supplier. It skips those that are sold out or repeat an earlier one.
func (r *articleReader) readList(name string, rows []listing.Row) (list supplierList, err error) {
	list = supplierList{firstRow: rows[0].Row}
	if name != "" {
		id := order.SupplierID(r.state.People.Coop, name)
		known, _ := r.state.Orders.Suppliers.Get(id)
		list.supplier = order.Supplier{ID: id, Name: cmp.Or(known.Name, name), Unit: known.Unit}
	}
	seen, codes := map[order.Article]int{}, map[string]int{} // the row numbers of articles and of their codes
	for _, row := range rows {
		if row.Status == listing.Closed {
			r.soldOut++
			continue
		}
		a, err := r.readArticle(row, &list.supplier)
		if err != nil {
			return list, err
		}
		key := order.CodeKey(a.Code)
		switch {
		case seen[a] != 0:
			r.notes = append(r.notes, reason.New("import/same-row", row.Row, seen[a]))
			continue
		case a.Code != "" && codes[key] != 0:
			return list, reason.New("supplier/code-twice", codes[key], row.Row, a.Code)
		}
		seen[a], codes[key], list.articles = row.Row, row.Row, append(list.articles, a)
	}
	deriveCodes(list.articles, codes)
	return list, nil
}

// deriveCodes gives a code to each article without one, made from its name. Articles that share a name get their
// measure appended, and a number if that is not enough, so that most keep their codes in next week's list.
func deriveCodes(articles []order.Article, taken map[string]int) {
	names := map[string]int{}
	for _, a := range articles {
		names[slug(a.Name)]++
	}
	for i, a := range articles {
		if a.Code != "" {
			continue
		}
		base := slug(a.Name)
		if names[base] > 1 {
			base = slug(a.Name + " " + a.Measure)
		}
		code := base
		for n := 2; taken[order.CodeKey(code)] != 0; n++ {
			code = base + "-" + strconv.Itoa(n)
		}
		articles[i].Code, taken[order.CodeKey(code)] = code, -1
	}
}

// slug returns the words of a name in lowercase, joined by hyphens, with room to spare for a number in a code.
func slug(name string) string {
	words := strings.FieldsFunc(text.Fold(name), func(r rune) bool {
		return !unicode.In(r, unicode.L, unicode.N, unicode.M)
	})
	return cmp.Or(strings.TrimRight(clip(strings.Join(words, "-"), order.MaxCodeLen-6), "-"), "article")
}

// clip shortens s to at most n bytes of whole characters.
func clip(s string, n int) string {
	return strings.TrimSpace(strings.ToValidUTF8(s[:min(len(s), n)], ""))
}
