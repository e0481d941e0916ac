package order

import (
	"cmp"
	"iter"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// Supplier is a business that the co-op buys from. Its account holds what the co-op owes it.
type Supplier struct {
	_        struct{} `cbor:",toarray"`
	ID       record.ID
	Name     string
	Unit     string
	Articles uint32 // the size of its catalogue
	Updated  int64  // when the catalogue last changed, in Unix milliseconds by the buyer's clock
}

// SupplierID returns the ID of the supplier with a name. Two buyers who add one supplier
// concurrently therefore refer to the same account.
func SupplierID(coop record.ID, name string) record.ID { return nameID(coop, KindSupplier, name) }

// Catalogue iterates over a supplier's articles, sorted by code.
func (s *State) Catalogue(supplier record.ID) iter.Seq[Article] {
	return func(yield func(Article) bool) {
		for k, a := range s.catalogues.From(catalogueKey{Supplier: supplier}) {
			if k.Supplier != supplier || !yield(a) {
				return
			}
		}
	}
}

// CatalogueArticle returns the article that has a code in a supplier's catalogue.
func (s *State) CatalogueArticle(supplier record.ID, code string) (Article, bool) {
	return s.catalogues.Get(codeKeyOf(supplier, code))
}

// CatalogueLimit returns how many articles a catalogue can hold under the rules in force.
func CatalogueLimit(people *member.State) int {
	if people.Has(member.CatalogueOrders) {
		return MaxLargeCatalogue
	}
	return MaxCatalogue
}

// LayoutOf returns how a buyer last chose to read a supplier's price list, or "". No rule interprets it.
func (s *State) LayoutOf(supplier record.ID) string {
	layout, _ := lookup(s.layouts, supplier)
	return layout
}

func (x act) addSupplier(b SupplierBody) error {
	if err := cmp.Or(checkText("supplier", b.Name, 1, MaxTitleLen), x.checkUnit(b.Unit)); err != nil {
		return err
	}
	id := SupplierID(x.People.Coop, b.Name)
	if known, ok := x.Suppliers.Get(id); ok {
		return reason.New("supplier/exists", known.Name)
	}
	if account, ok := x.Ledger.Owners.Get(id); ok && account.Unit != b.Unit { // an invoice has opened it
		return reason.New("supplier/unit", account.Name, account.Unit, b.Unit)
	}
	if x.Suppliers.Len() >= MaxSuppliers {
		return reason.New("supplier/too-many", MaxSuppliers)
	}
	x.Ledger.PutOwner(ledger.Owner{ID: id, Kind: ledger.OwnerSupplier, Name: b.Name, Unit: b.Unit})
	x.Suppliers.Put(id, Supplier{ID: id, Name: b.Name, Unit: b.Unit})
	return nil
}

func (s *State) supplier(id record.ID) (Supplier, error) {
	supplier, ok := s.Suppliers.Get(id)
	if !ok {
		return supplier, reason.New("supplier/none", id.Short())
	}
	return supplier, nil
}

func (x act) changeCatalogue(b CatalogueBody) error {
	supplier, err := x.supplier(b.Supplier)
	if err := cmp.Or(err, checkArticles(b.Put, nil), checkText("layout", b.Layout, 0, MaxLayoutLen)); err != nil {
		return err
	}
	before := x.catalogues.Len()
	for _, code := range b.Remove {
		x.catalogues.Delete(codeKeyOf(supplier.ID, code))
	}
	same := map[string]bool{}
	for _, code := range b.Same {
		same[code] = true
	}
	for _, a := range b.Put {
		if same[a.Code] {
			if old, ok := x.CatalogueArticle(supplier.ID, a.Code); ok {
				x.keepIdentity(supplier.ID, old, a)
			}
		}
		x.catalogues.Put(codeKeyOf(supplier.ID, a.Code), a)
	}
	size := int(supplier.Articles) + x.catalogues.Len() - before
	if limit := CatalogueLimit(x.People); size > limit {
		return reason.New("supplier/too-many-articles", supplier.Name, size, limit)
	}
	if b.Layout != "" {
		x.layouts.Put(supplier.ID, b.Layout)
	}
	supplier.Articles, supplier.Updated = uint32(size), x.Record.Time
	x.Suppliers.Put(supplier.ID, supplier)
	return nil
}

// checkArticles returns an error if an article is invalid or repeats a code, also of those listed
// before.
func checkArticles(articles []Article, before []Listed) error {
	codes := make(map[string]bool, len(articles)+len(before))
	for _, l := range before {
		codes[CodeKey(l.Article.Code)] = true
	}
	for _, a := range articles {
		if err := a.Check(); err != nil {
			return err
		}
		key := CodeKey(a.Code)
		if codes[key] {
			return reason.New("order/code-twice", a.Code)
		}
		codes[key] = true
	}
	return nil
}
