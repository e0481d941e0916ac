package desk

import (
	"coop/crdt/record"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
)

// TaxNumbers returns the tax IDs of suppliers and customers, by account.
//
// A client's is among their details. Any other is in the latest [invoice.Details] that belong to no bill and have the
// account as their reference. Anyone can write a document, so only those of treasurers and authors of invoices count.
func (v *View) TaxNumbers() map[record.ID]string {
	s, all := v.State, map[record.ID]string{}
	authors, printed := map[record.ID]bool{}, map[record.ID]bool{}
	for id, v := range s.Invoices.Invoices.All() {
		b, _ := s.Invoices.Bills.Get(id)
		printed[b.Details] = true
		for version := range s.Invoices.Versions(v) {
			authors[version.By] = true
		}
	}
	for id, c := range s.Clients.Clients.All() {
		all[id] = v.ClientDetails(c).TaxNumber
	}
	for doc := range s.DocumentsAbout(invoice.DetailsSchemaName, record.ID{}) {
		if by, _ := s.People.Person(doc.Owner); printed[doc.ID] || (!authors[by.ID] && !by.Holds(member.Treasurer)) {
			continue
		}
		stated := v.InvoiceDetails(invoice.Bill{Details: doc.ID})
		party, err := record.ParseID(stated.Reference)
		if _, known := all[party]; err == nil && !known {
			all[party] = stated.Seller.TaxNumber
		}
	}
	return all
}
