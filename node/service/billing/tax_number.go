package billing

import (
	"strings"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/service/work"
	"coop/node/view"
)

// TaxNumbers returns the tax IDs of suppliers and customers, by account.
//
// A client's is among their details. Any other is in the latest [invoice.Details] that belong to no bill and have the
// account as their reference. Anyone can write a document, so only those of treasurers and authors of invoices count.
func TaxNumbers(v *view.View) map[record.ID]string {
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
		all[id] = work.ClientDetails(v, c).TaxNumber
	}
	for doc := range s.DocumentsAbout(invoice.DetailsSchemaName, record.ID{}) {
		if by, _ := s.People.Person(doc.Owner); printed[doc.ID] || (!authors[by.ID] && !by.Holds(member.Treasurer)) {
			continue
		}
		stated := InvoiceDetails(v, invoice.Bill{Details: doc.ID})
		party, err := record.ParseID(stated.Reference)
		if _, known := all[party]; err == nil && !known {
			all[party] = stated.Seller.TaxNumber
		}
	}
	return all
}

const maxTaxNumberLen = 40 // characters

// SetTaxNumber states the tax ID of a supplier or customer, for the registers of invoices.
type SetTaxNumber struct {
	Party  string `json:"party"`            // a name or an ID prefix
	Number string `json:"number,omitempty"` // empty for none
}

func (cmd SetTaxNumber) Records(a *command.Author) ([]command.Unsigned, error) {
	party, known := view.FindOwner(a.State, text.Line(cmd.Party), ledger.OwnerSupplier)
	number := strings.TrimSpace(text.Line(cmd.Number))
	switch err := checkBiller(a); {
	case err != nil:
		return nil, err
	case !known:
		return nil, reason.New("supplier/none", cmd.Party)
	case utf8.RuneCountInString(number) > maxTaxNumberLen:
		return nil, reason.New("tax/long-number", maxTaxNumberLen)
	case a.State.Clients.Clients.Has(party.ID):
		return work.SaveClient{Client: party.ID.String(), TaxNumber: &number}.Records(a)
	}
	stated := invoice.Details{Reference: party.ID.String(), Seller: invoice.Party{TaxNumber: number}}
	return command.CreateDocument(invoice.DetailsSchemaName, stated.Ops()), nil // see [TaxNumbers]
}
