package wish

import (
	"strings"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/text"
	"coop/node/desk"
)

const maxTaxNumberLen = 40 // characters

// SetTaxNumber states the tax ID of a supplier or customer, for the registers of invoices.
type SetTaxNumber struct {
	Party  string `json:"party"`            // a name or an ID prefix
	Number string `json:"number,omitempty"` // empty for none
}

func (cmd SetTaxNumber) Records(a *Author) ([]Unsigned, error) {
	party, known := desk.FindOwner(a.State, text.Line(cmd.Party), ledger.OwnerSupplier)
	number := strings.TrimSpace(text.Line(cmd.Number))
	switch err := a.checkBiller(); {
	case err != nil:
		return nil, err
	case !known:
		return nil, reason.New("supplier/none", cmd.Party)
	case utf8.RuneCountInString(number) > maxTaxNumberLen:
		return nil, reason.New("tax/long-number", maxTaxNumberLen)
	case a.State.Clients.Clients.Has(party.ID):
		return SaveClient{Client: party.ID.String(), TaxNumber: &number}.Records(a)
	}
	stated := invoice.Details{Reference: party.ID.String(), Seller: invoice.Party{TaxNumber: number}}
	return createDocument(invoice.DetailsSchemaName, stated.Ops()), nil // see [desk.View.TaxNumbers]
}
