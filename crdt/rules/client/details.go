package client

import (
	"strings"

	"coop/crdt/document"
	"coop/crdt/text"
)

// SchemaName is the name of the schema of [Details].
const SchemaName = "client"

// maxDetailLen is the limit of each detail, in characters. It is a protocol constant.
const maxDetailLen = 500

// Details say to whom invoices are addressed. They are a document, so that they can be erased. Only its first version
// counts, because its author may since have lost their role.
type Details struct {
	Name      string
	Address   string // may have several lines
	TaxNumber string
	Email     string
	Reference string // what the client wants on every invoice, such as an order number
}

var detailNames = [...]string{"billing-name", "address", "tax-number", "email", "reference"}

func (d *Details) fields() [len(detailNames)]*string {
	return [...]*string{&d.Name, &d.Address, &d.TaxNumber, &d.Email, &d.Reference}
}

// Schema returns the schema of the document that holds [Details].
func Schema() document.Schema {
	s := document.Schema{Name: SchemaName}
	for _, name := range detailNames {
		field := document.Field{Name: name, Type: document.String, MaxLen: maxDetailLen, Write: document.ByOwner}
		s.Fields = append(s.Fields, field)
	}
	return s
}

// DetailsFrom reads a document. One with another schema has no details.
func DetailsFrom(v document.Value) (d Details) {
	if v.Schema == SchemaName {
		for i, field := range d.fields() {
			*field = v.Text(detailNames[i])
		}
	}
	return d.Clean()
}

// Clean returns d without control characters and empty lines.
func (d Details) Clean() Details {
	var address []string
	for line := range strings.Lines(d.Address) {
		if line = strings.TrimSpace(text.Line(line)); line != "" {
			address = append(address, line)
		}
	}
	for _, field := range d.fields() {
		*field = strings.TrimSpace(text.Line(*field))
	}
	d.Address = strings.Join(address, "\n")
	return d
}

// Ops returns the ops that create a document with d. There are none if d is empty.
func (d Details) Ops() (ops []document.Op) {
	for i, field := range d.fields() {
		if *field != "" {
			ops = append(ops, document.Put(detailNames[i], *field))
		}
	}
	return ops
}
