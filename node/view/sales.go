package view

import (
	"cmp"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/sale"
	"coop/node/format/statement"
)

// SaleReference returns the ISO 11649 reference with which the customer of a request pays.
func SaleReference(source record.ID) string {
	return statement.CreditorReference(string(sale.CodeOf(source)))
}

// ReferencedSale returns the only sale whose reference a line of a bank statement has.
func ReferencedSale(s *coop.State, l statement.Line) (found sale.Sale, ok bool) {
	if s.Sales.Sales.Len() == 0 {
		return found, false
	}
	for _, code := range l.References(sale.CodeLen) {
		if x, known := s.Sales.ByCode(sale.Code(code)); known && ok && x.ID != found.ID {
			return sale.Sale{}, false
		} else if known {
			found, ok = x, true
		}
	}
	return found, ok
}

// FindSale returns the sale that has typed as its reference, or whose ID starts with it.
func FindSale(s *coop.State, typed string) (sale.Sale, error) {
	if x, ok := ReferencedSale(s, statement.Line{Reference: typed}); ok {
		return x, nil
	}
	return FindRow(s.Sales.Sales, typed, reason.New("sale/none", typed))
}

// SaleLineTitle names the goods of a line. For a listing that was erased, it is the start of its ID.
func SaleLineTitle(s *coop.State, l sale.Line) string {
	listed, _ := s.Listings.Get(l.Goods.Listing)
	return cmp.Or(l.Name, listed.Title, l.Goods.Listing.Short())
}
