package orders

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/view"
)

// FindSupplierIn returns the supplier that has a name or an ID prefix.
func FindSupplierIn(s *coop.State, typed string) (order.Supplier, error) {
	owner, ok := view.FindOwner(s, typed, ledger.OwnerSupplier)
	if supplier, known := s.Orders.Suppliers.Get(owner.ID); ok && known {
		return supplier, nil
	}
	return order.Supplier{}, reason.New("supplier/none", typed)
}

// FindSupplier is like [FindSupplierIn], and also accepts the ID of the record that added the supplier.
func FindSupplier(v *view.View, typed string) (order.Supplier, error) {
	supplier, err := FindSupplierIn(v.State, typed)
	if err == nil {
		return supplier, nil
	}
	if added, ok := v.State.Orders.Suppliers.Get(v.PartyAddedBy(typed)); ok {
		return added, nil
	}
	return supplier, err
}

// FindInCatalogue returns the article that has a code, or else the only one that has it as its name.
func FindInCatalogue(s *coop.State, supplier order.Supplier, typed string) (found order.Article, err error) {
	typed = text.Line(typed)
	if a, ok := s.Orders.CatalogueArticle(supplier.ID, typed); ok {
		return a, nil
	}
	var codes []string
	for a := range s.Orders.Catalogue(supplier.ID) {
		if text.Same(a.Name, typed) {
			found, codes = a, append(codes, a.Code)
		}
	}
	switch {
	case len(codes) == 0:
		return found, reason.New("supplier/no-article", supplier.Name, typed)
	case len(codes) > 1:
		return found, reason.New("supplier/several-articles", typed, codes[:min(len(codes), 10)])
	}
	return found, nil
}

// SupplierNote returns the stand-in article under which a supplier's details hold what each order tells it, such as
// the co-op's customer number, and that text.
func SupplierNote(s *coop.State, supplier record.ID) (order.Article, string) {
	return supplierDetail(s, supplier, supplierNoteCode)
}

// SupplierEmail is like [SupplierNote] for the address to which orders are sent.
func SupplierEmail(s *coop.State, supplier record.ID) (order.Article, string) {
	return supplierDetail(s, supplier, supplierEmailCode)
}

const (
	supplierNoteCode  = "(order note)"
	supplierEmailCode = "(order email)"
)

func supplierDetail(s *coop.State, supplier record.ID, code string) (order.Article, string) {
	a := order.Article{Code: code, Name: code}
	if supplier == (record.ID{}) { // the shelf
		return a, ""
	}
	return a, s.Orders.DetailsOf(supplier, a).Description
}
