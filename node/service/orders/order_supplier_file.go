package orders

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/format/pricelist"
	"coop/node/view"
)

// SupplierFile is a price list of one or more suppliers.
type SupplierFile struct {
	File []byte `json:"file,omitempty"` // CSV, xlsx, ods or BNN 3
	// whose list it is, or which one to take from a file with several suppliers
	Supplier string `json:"supplier,omitempty"`
	pricelist.Options
	pricelist.Pricing
}

// supplierList is the part of a price list that one supplier offers.
type supplierList struct {
	supplier order.Supplier // has only a unit if the file names none
	articles []order.Article
	firstRow int

	codeless  bool            // whether [supplierList.reuseCodes] found articles without a code
	partial   bool            // whether the file says that it is only a part of the catalogue
	withdrawn map[string]bool // the keys of the codes that it marks as unavailable
	layout    string          // the choices to remember, or empty

	// These are set by [supplierList.keepCorrections].
	corrections []articleCorrection // those to record
	handAdded   map[articleIdentity]bool
}

// defaultPriceUnit returns the unit of prices that name none: that of the named supplier, or else the only one that
// suppliers use or that the co-op has. It returns "" if that leaves a choice.
func defaultPriceUnit(s *coop.State, supplier string) string {
	if known, err := FindSupplierIn(s, supplier); err == nil {
		return known.Unit
	}
	var units []string
	for _, known := range s.Orders.Suppliers.All() {
		if !slices.Contains(units, known.Unit) {
			units = append(units, known.Unit)
		}
	}
	if units == nil {
		units = view.Units(s)
	}
	if len(units) != 1 {
		return ""
	}
	return units[0]
}

// read returns the articles of the file by supplier, and notes on what was skipped or guessed. It checks that the
// catalogues have room for them besides what they hold.
func (f SupplierFile) read(v *view.View) (lists []supplierList, notes []*reason.Reason, err error) {
	var report CatalogueReport
	if lists, err = f.readLists(v.State, v.Now, &report); err != nil {
		return nil, nil, err
	}
	var changes []CatalogueChange
	for i := range lists {
		if list := &lists[i]; list.supplier.Name != "" {
			report.Notes = append(report.Notes, list.keepCorrections(v, nil)...)
			changes = append(changes, list.compare(v.State, true))
		}
	}
	return lists, report.Notes, checkRoom(v.State, changes)
}

// readLists returns the articles of the file by supplier. It sets the file and the notes of the report.
func (f SupplierFile) readLists(
	s *coop.State, now time.Time, report *CatalogueReport,
) (lists []supplierList, err error) {
	if f.Unit = cmp.Or(f.Unit, defaultPriceUnit(s, f.Supplier)); f.Unit != "" {
		f.Unit = cmp.Or(view.UnitCalled(s, f.Unit), f.Unit)
	}
	ctx := pricelist.Context{Scales: map[string]int{}, Now: now}
	ctx.Layout = func(sender string) string {
		known, _ := FindSupplierIn(s, cmp.Or(text.Line(f.Supplier), sender))
		return s.Orders.LayoutOf(known.ID)
	}
	for _, code := range view.Units(s) {
		unit, _ := view.FindUnit(s, code)
		ctx.Scales[code] = int(unit.Scale)
	}
	file, err := pricelist.ReadCatalogue(f.File, f.Options, f.Pricing, ctx)
	report.File = file
	if err == nil {
		err = file.Check()
	}
	if err != nil {
		return nil, err
	}
	f.Supplier, report.Notes = cmp.Or(text.Line(f.Supplier), file.Sender), file.Notices
	names, entries, err := f.entriesBySupplier(s, file)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		list, err := readList(s, name, entries[text.Fold(name)], report)
		if err != nil {
			return nil, err
		}
		list.partial, list.withdrawn = file.Partial, map[string]bool{}
		if f.Supplier != "" {
			list.layout = file.Layout
		}
		for _, code := range file.Withdrawn {
			list.withdrawn[order.CodeKey(code)] = true
		}
		// A partial list may do nothing but withdraw articles.
		if len(list.articles) > 0 || (file.Partial && len(file.Withdrawn) > 0 && list.supplier.Unit != "") {
			lists = append(lists, list)
		}
	}
	report.Notes = append(report.Notes, file.Skipped...)
	switch {
	case lists == nil && len(file.Skipped) > 0:
		return nil, reason.New("supplier/all-skipped", len(file.Skipped), file.Skipped[0])
	case lists == nil:
		return nil, reason.New("supplier/no-articles")
	}
	return lists, nil
}

// supplierHeadings are the headings of a column that names who sells an article. Others, such as "brand", only do so
// if the user names no supplier.
var supplierHeadings = []string{"supplier", "vendor", "lieferant", "proveedor", "fournisseur", "fornitore",
	"leverancier"}

// entriesBySupplier returns the suppliers' names in the order of the file, and the entries by folded name.
func (f SupplierFile) entriesBySupplier(
	s *coop.State, file pricelist.Catalogue,
) (names []string, entries map[string][]pricelist.Entry, err error) {
	entries = map[string][]pricelist.Entry{}
	chosen := f.Supplier
	if known, err := FindSupplierIn(s, chosen); err == nil {
		chosen = known.Name
	}
	namesSellers := slices.ContainsFunc(file.Columns, func(c listing.Column) bool {
		return c.Field == "supplier" && slices.Contains(supplierHeadings, text.Fold(c.Heading))
	})
	for i := 0; i < len(file.Entries) && (chosen == "" || namesSellers); i++ {
		e := file.Entries[i]
		key := text.Fold(e.Seller)
		if entries[key] == nil {
			names = append(names, e.Seller)
		}
		entries[key] = append(entries[key], e)
	}
	switch {
	case chosen == "":
		return names, entries, nil
	case len(names) <= 1:
		entries[text.Fold(chosen)] = file.Entries
	case entries[text.Fold(chosen)] == nil:
		return nil, nil, reason.New("supplier/not-in-file", chosen, names)
	}
	return []string{chosen}, entries, nil
}

// readList returns the articles of one supplier, without those that repeat an earlier one. The first entry of a new
// supplier sets its unit.
func readList(
	s *coop.State, name string, entries []pricelist.Entry, report *CatalogueReport,
) (list supplierList, err error) {
	supplier := &list.supplier
	if name != "" {
		id := order.SupplierID(s.People.Coop, name)
		known, _ := s.Orders.Suppliers.Get(id)
		*supplier = order.Supplier{ID: id, Name: cmp.Or(known.Name, name), Unit: known.Unit}
	}
	seen, codes := map[order.Article]int{}, map[string]int{} // the row numbers of articles and of their codes
	list.articles = slices.Grow(list.articles, len(entries))
	for _, e := range entries {
		a, key := e.Article, order.CodeKey(e.Code)
		list.firstRow, supplier.Unit = cmp.Or(list.firstRow, e.Row), cmp.Or(supplier.Unit, e.Unit)
		if e.Seller != "" && !text.Same(e.Seller, supplier.Name) {
			a.Note = pricelist.Clip(strings.TrimSuffix(e.Seller+", "+a.Note, ", "), order.MaxNoteLen)
		}
		if e.UnknownDeposit {
			known, _ := s.Orders.CatalogueArticle(supplier.ID, a.Code)
			a.Deposit = known.Deposit
		}
		switch {
		case supplier.Unit != e.Unit:
			why := reason.New("supplier/unit", supplier.Name, supplier.Unit, e.Unit)
			return list, reason.New("import/row", e.Row, why)
		case seen[a] != 0:
			report.Notes = append(report.Notes, reason.New("import/same-row", e.Row, seen[a]))
			continue
		case a.Code != "" && codes[key] != 0:
			return list, reason.New("supplier/code-twice", codes[key], e.Row, a.Code)
		}
		seen[a], codes[key], list.articles = e.Row, e.Row, append(list.articles, a)
	}
	list.distinguishNamesakes()
	list.reuseCodes(s, codes)
	deriveCodes(list.articles, codes)
	return list, nil
}

// deriveCodes gives a code to each article without one, made from its name. Articles that share a name get their
// measure appended, and a number if that is not enough, so that most keep their codes in next week's list.
func deriveCodes(articles []order.Article, taken map[string]int) {
	names, numbers := map[string]int{}, map[string]int{} // how often a name occurs, and the last number of a code
	if !slices.ContainsFunc(articles, lacksCode) {
		return
	}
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
		for taken[order.CodeKey(code)] != 0 {
			numbers[base] = max(numbers[base], 1) + 1
			code = base + "-" + strconv.Itoa(numbers[base])
		}
		articles[i].Code, taken[order.CodeKey(code)] = code, -1
	}
}

// slug returns the words of a name in lowercase, joined by hyphens, with room to spare for a number in a code.
func slug(name string) string {
	words := strings.FieldsFunc(text.Fold(name), func(r rune) bool {
		return !unicode.In(r, unicode.L, unicode.N, unicode.M)
	})
	short := pricelist.Clip(strings.Join(words, "-"), order.MaxCodeLen-6)
	return cmp.Or(strings.TrimRight(short, "-"), "article")
}
