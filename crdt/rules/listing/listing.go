// Package listing implements members' offers and needs, and comments on them. It defines their
// document schemas (docs/protocol/documents.md 10.3), builds their edits, and provides prices, photos, search,
// sorted indexes and CSV import and export.
//
// Input is strict and reading is lenient. A [Draft] is validated before it becomes a record.
// [FromValue] and [CommentFromValue] accept any document, and show a meaningless field, such as an
// unparsable price, as text or as absent. Their results are part of the replicated state and must
// be the same on every node.
package listing

import (
	"slices"
	"strings"
	"unicode"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/text"
)

// Schema names.
const (
	SchemaName        = "listing"
	CommentSchemaName = "comment"
)

// Field limits in Unicode code points. They ensure that a listing fits in one record in any script,
// and that a list of them fits on a page. They are protocol constants.
const (
	MaxTitleLen    = 200
	MaxTextLen     = 10_000
	MaxCategoryLen = 100
	MaxPriceLen    = 200
	MaxQuantityLen = 100
	MaxPlaceLen    = 200
	MaxCodeLen     = 64
	MaxListLen     = 100
	MaxTagLen      = 60
	MaxTags        = 20 // number of tags
	MaxCommentLen  = 10_000

	maxWordLen = 16 // a kind or status, with room for future values
	aboutLen   = 52 // the text form of an ID
)

// MaxExpires is the latest possible expiry time in Unix milliseconds.
const MaxExpires = record.MaxTime

// Kind says whether a listing is an offer or a need.
type Kind string

// The kinds of listing.
const (
	Offer Kind = "offer"
	Need  Kind = "need"
)

// Status says whether a listing is open or closed.
type Status string

// The statuses of a listing.
const (
	Open   Status = "open"
	Closed Status = "closed"
)

// Schema returns the schema of a listing. Only the owner's devices may edit one.
func Schema() document.Schema {
	s := document.Schema{Name: SchemaName}
	for _, f := range fields {
		s.Fields = append(s.Fields, document.Field{Name: f.name, Type: f.typ, MaxLen: f.maxLen,
			Write: document.ByOwner})
	}
	s.Fields = append(s.Fields,
		document.Field{Name: "tags", Type: document.StringList, MaxLen: MaxTagLen, MaxItems: MaxTags,
			Write: document.ByOwner},
		document.Field{Name: "expires", Type: document.Int, Write: document.ByOwner},
		document.Field{Name: "photos", Type: document.StringList, MaxLen: maxPhotoLen, MaxItems: MaxPhotos,
			Write: document.ByOwner})
	return s
}

// CommentSchema returns the schema of a comment. Only the owner's devices may edit one.
func CommentSchema() document.Schema {
	return document.Schema{Name: CommentSchemaName, Fields: []document.Field{
		{Name: "about", Type: document.String, MaxLen: aboutLen, Write: document.ByOwner},
		{Name: "text", Type: document.Text, MaxLen: MaxCommentLen, Write: document.ByOwner},
		{Name: "withdrawn", Type: document.Bool, Write: document.ByOwner},
	}}
}

// Listing is the displayed form of a listing document, identical on every node. Text is verbatim,
// and the other strings are reduced to one line.
type Listing struct {
	_        struct{} `cbor:",toarray"`
	ID       record.ID
	Owner    record.ID // the member who created it
	Kind     Kind
	Status   Status
	Title    string
	Text     string // Markdown
	Category string
	Tags     []string
	Price    Price
	Quantity string
	Place    string
	Expires  int64  // Unix milliseconds, or 0 for never; no rule depends on it
	Code     string // the article number in its price list
	List     string // the name of its price list, or empty
	Photos   []Photo
}

// FromValue converts the document v to a Listing. It never fails.
func FromValue(id record.ID, v document.Value) Listing {
	l := Listing{
		ID: id, Owner: v.Owner, Kind: Offer, Status: Open,
		Title:    clean(v.Text("title")),
		Text:     v.Text("text"),
		Category: clean(v.Text("category")),
		Tags:     distinct(v.List("tags")),
		Price:    readPrice(v.Text("price")),
		Quantity: clean(v.Text("quantity")),
		Place:    clean(v.Text("place")),
		Code:     clean(v.Text("code")),
		List:     clean(v.Text("list")),
		Photos:   readPhotos(v.List("photos")),
	}
	if v.Text("kind") == string(Need) {
		l.Kind = Need
	}
	if v.Text("status") == string(Closed) {
		l.Status = Closed
	}
	if ms := v.Int("expires"); ms > 0 && ms <= MaxExpires {
		l.Expires = ms
	}
	return l
}

// Over reports whether l is closed or has expired at now, in Unix milliseconds.
func (l Listing) Over(now int64) bool {
	return l.Status == Closed || (l.Expires != 0 && l.Expires <= now)
}

// Comment is the displayed form of a comment document. A withdrawn comment loses its text but keeps
// its place. Replies are not linked to comments, so without the placeholder they would seem to
// answer the previous one.
type Comment struct {
	_         struct{} `cbor:",toarray"`
	ID        record.ID
	Owner     record.ID // the member who wrote it
	About     record.ID // the record commented on, or zero if the document names none
	Text      string    // Markdown
	Withdrawn bool
}

// CommentFromValue converts the document v to a Comment. It never fails.
func CommentFromValue(id record.ID, v document.Value) Comment {
	about, err := record.ParseID(v.Text("about"))
	if err != nil {
		about = record.ID{}
	}
	if v.Bool("withdrawn") {
		return Comment{ID: id, Owner: v.Owner, About: about, Withdrawn: true}
	}
	return Comment{ID: id, Owner: v.Owner, About: about, Text: v.Text("text")}
}

// clean reduces s to one line.
func clean(s string) string { return text.Line(s) }

// distinct cleans tags and keeps their order. It drops empty tags and those that differ from an
// earlier one only in case or marks. The result is part of the state digest, so it also ignores the
// marks that [Fold] keeps.
func distinct(tags []string) (out []string) {
	withoutMarks := func(r rune) rune {
		if unicode.Is(unicode.Mn, r) {
			return -1
		}
		return r
	}
	var seen []string
	for _, t := range tags {
		t = clean(t)
		if f := strings.Map(withoutMarks, Fold(t)); t != "" && !slices.Contains(seen, f) {
			out, seen = append(out, t), append(seen, f)
		}
	}
	return out
}
