package invoice

import (
	"coop/crdt/document"
	"coop/crdt/text"
)

// DetailsSchemaName is the name of [DetailsSchema].
const DetailsSchemaName = "invoice-details"

// maxDetailLen limits each field of [Details], in characters.
const maxDetailLen = 1000

// Party is the co-op or its client, as an invoice names them.
type Party struct{ Name, Address, TaxNumber string }

// Details has the texts of a [Bill] that may be personal. They are a document, which a decision can erase. Only its
// first version counts.
type Details struct {
	Seller, Buyer     Party
	Reference         string // the client's own, such as an order number
	Note              string
	Exemption, Footer string
	TaxName           string
	Language          string // a tag, or "" for the reader's
}

type detailField struct {
	name  string
	value *string
}

func (d *Details) fields() []detailField {
	return []detailField{
		{"seller", &d.Seller.Name}, {"seller-address", &d.Seller.Address}, {"seller-tax", &d.Seller.TaxNumber},
		{"buyer", &d.Buyer.Name}, {"buyer-address", &d.Buyer.Address}, {"buyer-tax", &d.Buyer.TaxNumber},
		{"reference", &d.Reference}, {"note", &d.Note}, {"exemption", &d.Exemption}, {"footer", &d.Footer},
		{"tax", &d.TaxName}, {"language", &d.Language},
	}
}

// DetailsSchema returns the schema of the document that holds [Details].
func DetailsSchema() document.Schema {
	s := document.Schema{Name: DetailsSchemaName}
	for _, f := range new(Details).fields() {
		field := document.Field{Name: f.name, Type: document.String, MaxLen: maxDetailLen, Write: document.ByOwner}
		s.Fields = append(s.Fields, field)
	}
	return s
}

// Ops returns the ops that create a document with d.
func (d Details) Ops() (ops []document.Op) {
	for _, f := range d.fields() {
		if *f.value != "" {
			ops = append(ops, document.Put(f.name, *f.value))
		}
	}
	return ops
}

// DetailsFrom reads a document. It returns zero for one of another schema.
func DetailsFrom(v document.Value) (d Details) {
	if v.Schema == DetailsSchemaName {
		for _, f := range d.fields() {
			*f.value = text.Lines(v.Text(f.name))
		}
	}
	return d
}
