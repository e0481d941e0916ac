// Package sealed defines the documents that carry an encrypted text, and those that pass its key on. See
// docs/protocol/sealed.md.
//
// It knows only what is in the clear. The state is cached on disk, so nothing under crdt ever holds a key or an opened
// text. Package coop/node/seal encrypts and decrypts.
package sealed

import (
	"encoding/base64"
	"slices"

	"coop/crdt/document"
	"coop/crdt/record"
)

// The names of the schemas of a [Text] and of a [Delivery].
const (
	SchemaName     = "sealed"
	KeysSchemaName = "sealed-keys"
)

// Limits that keep a document within one record. They are protocol constants.
const (
	MaxLen        = 4000 // characters in an opened text
	MaxNamed      = 64   // people whom one text names as readers
	MaxRecipients = 128  // keys to which one box is encrypted
	MaxDelivered  = 250  // texts in one delivery

	maxRoles   = 4
	maxNameLen = 24 // bytes in a purpose or in the name of a role
)

// The purposes that the tellers know, because such texts expire. A subject may use others.
const (
	Message     = "message"     // for [Header.To], optionally about a listing, a deal or a payment
	Details     = "details"     // about a person
	Application = "application" // about its author
)

// A Role is a group of readers that changes. Whoever joins it is sent the keys of its texts.
type Role struct {
	_    struct{} `cbor:",toarray"`
	Name string
	Of   record.ID // what narrows the role, such as one client, or zero
}

// The names of the roles that read private details.
const (
	Admins  = "admins"  // the membership admins
	Account = "account" // the person [Role.Of], or their helpers while they have no device
)

// The names of the roles that read messages for an account that has no keys.
const (
	Paper = "paper" // like [Account], but it ends when the person replaces their first root key
	Books = "books" // the treasurers and auditors; [Role.Of] is the co-op
)

// DetailsRoles returns the readers of a person's private details.
func DetailsRoles(person record.ID) []Role {
	return []Role{{Name: Admins}, {Name: Account, Of: person}}
}

// An Address says what a new text is, and who may read it apart from its author.
type Address struct {
	Purpose   string
	About, To record.ID
	People    []record.ID // readers for as long as they keep their root key
	Roles     []Role
}

// Header is the part of a text that everyone can read.
type Header struct {
	_          struct{} `cbor:",toarray"`
	Purpose    string
	About, To  record.ID
	Roots      []record.Key // the root keys of its author and its named readers
	Roles      []Role
	Recipients []record.Key // the device keys and root keys that open its own box
	KeyHash    [32]byte
}

// Valid reports whether h is within the limits.
func (h Header) Valid() bool {
	return len(h.Purpose) <= maxNameLen && len(h.Roots) <= MaxNamed && len(h.Recipients) <= MaxRecipients &&
		len(h.Roles) <= maxRoles && !slices.ContainsFunc(h.Roles, func(r Role) bool { return len(r.Name) > maxNameLen })
}

// Text describes the first version of a sealed document. Its slices must not be modified.
type Text struct {
	_       struct{} `cbor:",toarray"`
	ID      record.ID
	Owner   record.ID  // its author's ID in the history
	Device  record.Key // the device that signed it
	Created int64      // Unix milliseconds, by that device's clock
	Header  Header
}

// A Delivery is the header of a document that carries the keys of some texts to further recipients.
type Delivery struct {
	_          struct{} `cbor:",toarray"`
	Texts      []record.ID
	Recipients []record.Key
}

// Valid reports whether d is within the limits.
func (d Delivery) Valid() bool {
	return len(d.Texts) <= MaxDelivered && len(d.Recipients) <= MaxRecipients
}

// Parts are the fields of a document of either schema.
type Parts struct {
	Header []byte // an encoded [Header] or [Delivery]
	Box    []byte // the keys, as an age file
	Text   []byte // the ciphertext; a delivery has none
}

const headerField, boxField, textField = "header", "box", "text"

// Schemas returns both schemas. Their fields hold base64.
func Schemas() []document.Schema {
	field := func(name string, maxLen int) document.Field {
		return document.Field{Name: name, Type: document.String, MaxLen: maxLen, Write: document.ByOwner}
	}
	return []document.Schema{
		{Name: SchemaName, Fields: []document.Field{
			field(headerField, 10_000), field(boxField, 22_000), field(textField, 22_000),
		}},
		{Name: KeysSchemaName, Fields: []document.Field{field(headerField, 18_000), field(boxField, 33_000)}},
	}
}

// Create returns the body of the record that creates a document with p.
func (p Parts) Create(schema string) []byte {
	encode := base64.RawStdEncoding.EncodeToString
	ops := []document.Op{document.Put(headerField, encode(p.Header)), document.Put(boxField, encode(p.Box))}
	if schema == SchemaName {
		ops = append(ops, document.Put(textField, encode(p.Text)))
	}
	return document.Create{Schema: schema, Ops: ops}.Encode()
}

// PartsOf reads a document. A field that is not base64 is left empty.
func PartsOf(v document.Value) Parts {
	decode := func(field string) []byte {
		b, err := base64.RawStdEncoding.DecodeString(v.Text(field))
		if err != nil {
			return nil
		}
		return b
	}
	return Parts{decode(headerField), decode(boxField), decode(textField)}
}
