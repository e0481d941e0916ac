package wish

import (
	"cmp"
	"slices"

	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/desk"
)

// AddSupplier adds a supplier with an empty catalogue. Importing a price list adds its suppliers too.
type AddSupplier struct {
	Name string `json:"name"`
	Unit string `json:"unit,omitempty"` // the unit of its prices; by default the co-op's first
}

func (w AddSupplier) Statements(a *Author) ([]Statement, error) {
	u, err := desk.FindUnit(a.State, w.Unit)
	return fieldStatement(order.KindSupplier, order.SupplierBody{Name: text.Line(w.Name), Unit: u.Code}), err
}

// Stocking summarizes what a command does to catalogues, and which orders it opens.
type Stocking struct {
	Catalogues []CatalogueChange
	Orders     []order.OpenBody // each with all its articles
	Notes      []*reason.Reason // what was guessed or skipped in reading the file
}

// CatalogueChange is the difference between a catalogue and a price list.
type CatalogueChange struct {
	Supplier       order.Supplier
	New            bool // whether the supplier does not exist yet
	Added, Removed []order.Article
	Changed        [][2]order.Article // before and after
	Same           int
}

// ImportCatalogue makes the catalogue of each supplier in a price list equal to that list. It signs only the
// differences.
type ImportCatalogue struct {
	SupplierFile
	Keep bool `json:"keep,omitempty"` // keep the articles that the file does not have
}

func (w ImportCatalogue) Statements(a *Author) ([]Statement, error) {
	all, _, err := w.Plan(a)
	return all, err
}

// Plan returns the statements of the import and its summary.
func (w ImportCatalogue) Plan(a *Author) (all []Statement, out Stocking, err error) {
	if err := a.checkBuyer(); err != nil {
		return nil, out, err
	}
	lists, notes, err := w.read(a.State)
	if err != nil {
		return nil, out, err
	}
	out.Notes = notes
	for _, list := range lists {
		if list.supplier.Name == "" {
			return nil, out, reason.New("supplier/unnamed", list.firstRow)
		}
		change := a.compareCatalogue(list, w.Keep)
		all, out.Catalogues = append(all, change.statements()...), append(out.Catalogues, change)
	}
	return all, out, nil
}

func (a *Author) checkBuyer() error {
	return cmp.Or(a.State.People.NeedRules(2), order.CheckBuyer(a.State.People, a.Me))
}

func (a *Author) compareCatalogue(list supplierList, keep bool) CatalogueChange {
	c := CatalogueChange{Supplier: list.supplier, New: !a.State.Orders.Suppliers.Has(list.supplier.ID)}
	known := slices.Collect(a.State.Orders.Catalogue(list.supplier.ID))
	unmatched := make(map[string]order.Article, len(known))
	for _, article := range known {
		unmatched[order.CodeKey(article.Code)] = article
	}
	for _, article := range list.articles {
		key := order.CodeKey(article.Code)
		switch before, ok := unmatched[key]; {
		case !ok:
			c.Added = append(c.Added, article)
		case before == article:
			c.Same++
		default:
			c.Changed = append(c.Changed, [2]order.Article{before, article})
		}
		delete(unmatched, key)
	}
	for _, article := range known {
		if _, missing := unmatched[order.CodeKey(article.Code)]; missing && !keep {
			c.Removed = append(c.Removed, article)
		}
	}
	return c
}

// statements returns the records that make the change. Removals come first, to make room for additions.
func (c CatalogueChange) statements() (all []Statement) {
	if c.New {
		all = fieldStatement(order.KindSupplier, order.SupplierBody{Name: c.Supplier.Name, Unit: c.Supplier.Unit})
	}
	var codes []string
	for _, article := range c.Removed {
		codes = append(codes, article.Code)
	}
	put := slices.Clone(c.Added)
	for _, pair := range c.Changed {
		put = append(put, pair[1])
	}
	add := func(b order.CatalogueBody) {
		if b.Supplier = c.Supplier.ID; len(b.Put)+len(b.Remove) > 0 {
			all = append(all, fieldStatement(order.KindCatalogue, b)...)
		}
	}
	for _, run := range splitForBodies(codes, func(code string) int { return len(record.Marshal(code)) }) {
		add(order.CatalogueBody{Remove: run})
	}
	for _, run := range splitForBodies(put, fieldsSize) {
		add(order.CatalogueBody{Put: run})
	}
	return all
}
