package orders

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/format/pricelist"
	"coop/node/view"
)

// AddSupplier adds a supplier with an empty catalogue. Importing a price list adds its suppliers too.
type AddSupplier struct {
	Name string `json:"name"`
	Unit string `json:"unit,omitempty"` // the unit of its prices; by default the co-op's first
}

func (cmd AddSupplier) Records(a *command.Author) ([]command.Unsigned, error) {
	u, err := view.FindUnit(a.State, cmd.Unit)
	return command.FieldRecord(order.KindSupplier, order.SupplierBody{Name: text.Line(cmd.Name), Unit: u.Code}), err
}

// CatalogueReport summarizes what a command does to catalogues, and which orders it opens.
type CatalogueReport struct {
	Catalogues []CatalogueChange
	Orders     []order.OpenBody    // each with all its articles
	Notes      []*reason.Reason    // what was guessed or skipped in reading the file
	File       pricelist.Catalogue // how an imported file was read, also if it was refused
}

// CatalogueChange is the difference between a catalogue and a price list.
type CatalogueChange struct {
	Supplier       order.Supplier
	New            bool // whether the supplier does not exist yet
	Added, Removed []order.Article
	Changed        [][2]order.Article // before and after
	Same           int
	Examples       []order.Article // a few articles of the list that are packed or taxed differently

	Orders    []OrderUpdate      // the open orders that follow it
	Renamed   [][2]order.Article // those of Changed that have a new name and are in use
	Respelled []string           // the codes of those of Renamed that seem to correct a typing mistake

	layout string          // the choices to remember, if they have changed
	same   map[string]bool // the keys of the codes whose articles stay the same under a new name

	corrections []articleCorrection // those to record
}

// ImportCatalogue makes the catalogue of each supplier in a price list equal to that list, apart from what buyers have
// changed by hand. It signs only the differences.
type ImportCatalogue struct {
	SupplierFile
	Keep bool `json:"keep,omitempty"` // keep the articles that the file does not have

	// the supplier's open orders follow the list, except these
	SkipOrders []string `json:"skip_orders,omitempty"`
	// the codes of articles that only have a new name; others with a new name leave baskets and standing orders
	Same []string `json:"same,omitempty"`
}

func (cmd ImportCatalogue) Records(a *command.Author) ([]command.Unsigned, error) {
	all, _, err := cmd.Plan(a)
	return all, err
}

// Plan returns the records of the import and its summary.
func (cmd ImportCatalogue) Plan(a *command.Author) (all []command.Unsigned, out CatalogueReport, err error) {
	if err := checkBuyer(a); err != nil {
		return nil, out, err
	}
	lists, err := cmd.readLists(a.State, a.Now, &out)
	if err != nil {
		return nil, out, err
	}
	skip := make([]order.Order, len(cmd.SkipOrders))
	for i, typed := range cmd.SkipOrders {
		if skip[i], err = FindOrder(a.State, typed); err != nil {
			return nil, out, err
		}
	}
	same, err := cmd.findSame(a.State, lists)
	if err != nil {
		return nil, out, err
	}
	for _, list := range lists {
		if list.supplier.Name == "" {
			return nil, out, reason.New("supplier/unnamed", list.firstRow)
		}
		out.Notes = append(out.Notes, list.keepCorrections(a.View, same[list.supplier.ID])...)
		change := list.compare(a.State, cmd.Keep)
		if list.matchRespelled(a.State, change) {
			change = list.compare(a.State, cmd.Keep)
		}
		change.keepNames(same[list.supplier.ID]...)
		var updates []command.Unsigned
		change.Orders, updates = change.updateOrders(a.View, skip)
		change.Renamed = change.renamedInUse(a.State)
		for _, pair := range change.Renamed {
			if isRespelled(pair[0], pair[1]) {
				change.Respelled = append(change.Respelled, pair[1].Code)
			}
		}
		out.Notes = append(out.Notes, change.warnings(same[list.supplier.ID])...)
		all, out.Catalogues = slices.Concat(all, change.records(), updates), append(out.Catalogues, change)
	}
	if err := checkRoom(a.State, out.Catalogues); err != nil {
		return nil, out, err
	}
	return all, out, nil
}

// checkRoom checks the limits against whole changes. The rules see one record at a time, and cannot give true counts.
func checkRoom(s *coop.State, changes []CatalogueChange) error {
	suppliers, limit := s.Orders.Suppliers.Len(), order.CatalogueLimit(s.People)
	for _, c := range changes {
		known, _ := s.Orders.Suppliers.Get(c.Supplier.ID)
		if size := int(known.Articles) + len(c.Added) - len(c.Removed); size > limit {
			return reason.New("supplier/too-many-articles", c.Supplier.Name, size, limit)
		}
		if c.New {
			suppliers++
		}
	}
	if suppliers > order.MaxSuppliers && s.Orders.Suppliers.Len() < order.MaxSuppliers {
		return reason.New("supplier/too-many-new", suppliers, order.MaxSuppliers)
	}
	return nil
}

func checkBuyer(a *command.Author) error {
	return order.CheckBuyer(a.State.People, a.Me)
}

// compare returns what the list changes in its supplier's catalogue. With keep, it removes only withdrawn articles.
func (list supplierList) compare(s *coop.State, keep bool) CatalogueChange {
	c := CatalogueChange{Supplier: list.supplier, New: !s.Orders.Suppliers.Has(list.supplier.ID),
		Examples: pickExamples(list.articles), corrections: list.corrections}
	if list.layout != s.Orders.LayoutOf(list.supplier.ID) {
		c.layout = list.layout
	}
	known := slices.Collect(s.Orders.Catalogue(list.supplier.ID))
	unmatched := make(map[string]order.Article, len(known))
	for _, article := range known {
		unmatched[order.CodeKey(article.Code)] = article
	}
	for _, article := range list.articles {
		key := order.CodeKey(article.Code)
		before, ok := unmatched[key]
		if ok && rewordsMeasure(before.Measure, article.Measure) {
			article.Measure = before.Measure // another one would end standing orders
		}
		switch {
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
		key := order.CodeKey(article.Code)
		_, missing := unmatched[key]
		if missing && ((!keep && !list.partial && !list.handAdded[identityOf(article)]) || list.withdrawn[key]) {
			c.Removed = append(c.Removed, article)
		}
	}
	return c
}

// pickExamples returns the first article of each of a few kinds, since each kind can be misread in its own way.
func pickExamples(articles []order.Article) (some []order.Article) {
	const maxExamples = 4
	seen := map[[4]bool]bool{}
	for _, a := range articles {
		kind := [4]bool{a.Weighed(), a.Case > a.Step, a.Tax > 0, a.Deposit > 0}
		if !seen[kind] && len(some) < maxExamples {
			seen[kind], some = true, append(some, a)
		}
	}
	return some
}

// findSame returns the codes of the articles that cmd.Same names, by supplier.
func (cmd ImportCatalogue) findSame(s *coop.State, lists []supplierList) (map[record.ID][]string, error) {
	same := map[record.ID][]string{}
	for _, typed := range cmd.Same {
		var unknown error
		found := false
		for _, list := range lists {
			article, err := FindInCatalogue(s, list.supplier, typed)
			unknown = cmp.Or(unknown, err)
			if err == nil {
				same[list.supplier.ID], found = append(same[list.supplier.ID], article.Code), true
			}
		}
		if !found && unknown != nil {
			return nil, unknown
		}
	}
	return same, nil
}

// keepNames notes the codes of articles that stay the same under a new name.
func (c *CatalogueChange) keepNames(codes ...string) {
	c.same = map[string]bool{}
	for _, code := range codes {
		c.same[order.CodeKey(text.Line(code))] = true
	}
	for _, pair := range c.Changed {
		if movesVariety(pair) {
			c.same[order.CodeKey(pair[1].Code)] = true
		}
	}
}

// records returns the records that make the change. Removals come first, to make room for additions.
func (c CatalogueChange) records() (all []command.Unsigned) {
	if c.New {
		all = command.FieldRecord(order.KindSupplier, order.SupplierBody{Name: c.Supplier.Name, Unit: c.Supplier.Unit})
	}
	var codes []string
	for _, article := range c.Removed {
		codes = append(codes, article.Code)
	}
	put := slices.Clone(c.Added)
	isChanged := map[string]bool{}
	for _, pair := range c.Changed {
		put = append(put, pair[1])
		isChanged[pair[1].Code] = true
	}
	add := func(b order.CatalogueBody) {
		b.Supplier = c.Supplier.ID
		if len(b.Put)+len(b.Remove)+len(b.Layout)+len(b.Listed) > 0 {
			all = append(all, command.FieldRecord(order.KindCatalogue, b)...)
		}
	}
	for _, run := range splitForBodies(codes, func(code string) int { return len(record.Marshal(code)) }) {
		add(order.CatalogueBody{Remove: run})
	}
	isSame := func(a order.Article) bool { return len(c.same) > 0 && c.same[order.CodeKey(a.Code)] }
	size := func(a order.Article) int {
		n := fieldsSize(a) + edit.AdditionLen
		if isChanged[a.Code] {
			n += changedArticleLen
		}
		if isSame(a) {
			n += len(record.Marshal(a.Code))
		}
		return n
	}
	for _, run := range splitForBodies(put, size) {
		b := order.CatalogueBody{Put: run}
		for _, a := range run {
			if isSame(a) {
				b.Same = append(b.Same, a.Code)
			}
		}
		add(b)
	}
	pairSize := func(c articleCorrection) int { return fieldsSize(c.listed) + fieldsSize(c.chosen) }
	for _, run := range splitForBodies(c.corrections, pairSize) {
		add(withCorrections(order.CatalogueBody{}, run))
	}
	add(order.CatalogueBody{Layout: c.layout})
	return all
}
