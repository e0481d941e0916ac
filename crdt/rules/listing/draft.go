package listing

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
)

// Draft is a listing as a user enters it, before validation.
type Draft struct {
	Kind     Kind
	Title    string
	Text     string // Markdown
	Category string
	Tags     []string
	Price    string // parsed by [ParsePrice]
	Quantity string
	Place    string
	Expires  int64  // Unix milliseconds, or 0 for never
	Status   Status // empty means Open
	Code     string // the article number in its price list
	List     string // the name of its price list
	Photos   []Photo
	Apart    string // for CSV export only: conflicting values from concurrent edits
}

// fieldError is a validation error in one field of a draft.
type fieldError struct {
	field string
	cause error
}

func (w fieldError) reason() *reason.Reason { return reason.New("field/wrong", w.field, w.cause) }

// joinFieldErrors combines all of a draft's errors into one.
func joinFieldErrors(bad []fieldError) error {
	if len(bad) == 1 {
		return bad[0].reason()
	}
	all := make([]*reason.Reason, len(bad))
	for i, w := range bad {
		all[i] = w.reason()
	}
	return reason.New("fields/wrong", all)
}

// Draft returns l in editable form.
func (l Listing) Draft() Draft {
	return Draft{
		Kind: l.Kind, Title: l.Title, Text: l.Text, Category: l.Category, Tags: slices.Clone(l.Tags),
		Price: l.Price.String(), Quantity: l.Quantity, Place: l.Place, Expires: l.Expires, Status: l.Status,
		Code: l.Code, List: l.List, Photos: slices.Clone(l.Photos),
	}
}

// Create validates d and returns the ops that create the listing. The error names every invalid
// field.
func (d Draft) Create() ([]document.Op, error) {
	d, bad := d.check(nil)
	if bad != nil {
		return nil, joinFieldErrors(bad)
	}
	return d.ops(Draft{Status: Open}, document.Value{}), nil
}

// Edit returns the ops that change the listing document v to d, or none if nothing differs. It
// validates and writes only changed fields, so a listing that already has an invalid field can
// still be edited. Errors are as for [Draft.Create].
func Edit(v document.Value, d Draft) ([]document.Op, error) {
	was := FromValue(record.ID{}, v).Draft()
	d, bad := d.check(&was)
	if bad != nil {
		return nil, joinFieldErrors(bad)
	}
	return d.ops(was, v), nil
}

// Close returns the ops that close an open listing.
func Close(v document.Value) ([]document.Op, error) {
	return setStatus(v, Closed, reason.New("listing/closed-already"))
}

// Reopen returns the ops that reopen a closed listing.
func Reopen(v document.Value) ([]document.Op, error) {
	return setStatus(v, Open, reason.New("listing/open-already"))
}

func setStatus(v document.Value, status Status, already error) ([]document.Op, error) {
	d := FromValue(record.ID{}, v).Draft()
	if d.Status == status {
		return nil, already
	}
	d.Status = status
	return Edit(v, d)
}

// NewComment returns the ops that create a comment on the record about.
func NewComment(about record.ID, text string) ([]document.Op, error) {
	ops, err := editComment("", text)
	if err != nil {
		return nil, err
	}
	return append([]document.Op{document.Put("about", about.String())}, ops...), nil
}

// EditComment returns the ops that replace the text of the comment document v, or none if the text
// is unchanged.
func EditComment(v document.Value, text string) ([]document.Op, error) {
	if v.Bool("withdrawn") {
		return nil, reason.New("comment/withdrawn")
	}
	return editComment(v.Text("text"), text)
}

// WithdrawComment returns the ops that withdraw a comment.
func WithdrawComment(v document.Value) ([]document.Op, error) {
	if v.Bool("withdrawn") {
		return nil, reason.New("comment/withdrawn")
	}
	return []document.Op{document.PutBool("withdrawn", true)}, nil
}

func editComment(was, text string) ([]document.Op, error) {
	text, err := read(text, MaxCommentLen, readText)
	if err == nil && strings.TrimSpace(text) == "" {
		err = reason.New("comment/empty")
	}
	if err != nil {
		return nil, fieldError{"text", err}.reason()
	}
	return document.Diff("text", was, text), nil
}

// fields describes the string fields of a listing: their schema, their location in a [Draft], and
// the function that converts input to the stored form.
var fields = []struct {
	name   string
	typ    document.Type
	maxLen int
	at     func(*Draft) *string
	read   func(string) (string, error)
}{
	{"kind", document.String, maxWordLen, func(d *Draft) *string { return (*string)(&d.Kind) },
		oneOf(string(Offer), string(Need))},
	{"title", document.String, MaxTitleLen, func(d *Draft) *string { return &d.Title }, readTitle},
	{"text", document.Text, MaxTextLen, func(d *Draft) *string { return &d.Text }, readText},
	{"category", document.String, MaxCategoryLen, func(d *Draft) *string { return &d.Category }, readLine},
	{"price", document.String, MaxPriceLen, func(d *Draft) *string { return &d.Price }, canonicalPrice},
	{"quantity", document.String, MaxQuantityLen, func(d *Draft) *string { return &d.Quantity }, readLine},
	{"place", document.String, MaxPlaceLen, func(d *Draft) *string { return &d.Place }, readLine},
	{"status", document.String, maxWordLen, func(d *Draft) *string { return (*string)(&d.Status) },
		oneOf(string(Open), string(Closed))},
	{"code", document.String, MaxCodeLen, func(d *Draft) *string { return &d.Code }, readLine},
	{"list", document.String, MaxListLen, func(d *Draft) *string { return &d.List }, readLine},
}

// read converts typed input with as, and checks its encoding and the length of the result.
func read(typed string, maxLen int, as func(string) (string, error)) (string, error) {
	if !utf8.ValidString(typed) {
		return "", reason.New("text/not-unicode")
	}
	s, err := as(typed)
	if n := utf8.RuneCountInString(s); err == nil && n > maxLen {
		err = reason.New("text/too-long", n, maxLen)
	}
	return s, err
}

func readLine(s string) (string, error) { return clean(s), nil }

// readText normalizes the line endings of Markdown and removes invisible characters.
func readText(s string) (string, error) {
	return text.Lines(strings.ReplaceAll(strings.ReplaceAll(s, "\r\n", "\n"), "\r", "\n")), nil
}

func readTitle(s string) (string, error) {
	if s = clean(s); s == "" {
		return "", reason.New("title/empty")
	}
	return s, nil
}

func canonicalPrice(s string) (string, error) {
	p, err := ParsePrice(s, "")
	return p.String(), err
}

func readTag(s string) (string, error) {
	if strings.Contains(s, ",") {
		return "", reason.New("tag/comma")
	}
	return clean(s), nil
}

func oneOf(a, b string) func(string) (string, error) {
	return func(s string) (string, error) {
		if s = strings.ToLower(clean(s)); s != a && s != b {
			return "", reason.New("field/neither", s, a, b)
		}
		return s, nil
	}
}

// check returns d in its stored form, and its invalid fields. If was is not nil, fields that equal
// those of was are neither converted nor validated.
func (d Draft) check(was *Draft) (_ Draft, bad []fieldError) {
	note := func(field string, err error) {
		if err != nil {
			bad = append(bad, fieldError{field, err})
		}
	}
	if d.Status == "" {
		d.Status = Open
	}
	for _, f := range fields {
		s := f.at(&d)
		if was != nil && *s == *f.at(was) {
			continue
		}
		var err error
		*s, err = read(*s, f.maxLen, f.read)
		note(f.name, err)
	}
	if was == nil || !slices.Equal(d.Tags, was.Tags) {
		var err error
		d.Tags, err = readTags(d.Tags)
		note("tags", err)
	}
	if d.Expires < 0 || d.Expires > MaxExpires {
		note("expires", reason.New("date/out-of-range"))
	}
	if was == nil || !slices.Equal(d.Photos, was.Photos) {
		var err error
		d.Photos, err = checkPhotos(d.Photos)
		note("photos", err)
	}
	return d, bad
}

func readTags(tags []string) ([]string, error) {
	for _, t := range tags {
		if _, err := read(t, MaxTagLen, readTag); err != nil {
			return nil, reason.New("tag/wrong", t, err)
		}
	}
	tags = distinct(tags)
	if len(tags) > MaxTags {
		return nil, reason.New("tags/many", len(tags), MaxTags)
	}
	return tags, nil
}

// ops returns the ops that change was, the draft of the document v, to d.
func (d Draft) ops(was Draft, v document.Value) (ops []document.Op) {
	for _, f := range fields {
		old, s := *f.at(&was), *f.at(&d)
		switch {
		case old == s:
		case f.typ == document.Text:
			ops = append(ops, document.Diff(f.name, old, s)...)
		default:
			ops = append(ops, document.Put(f.name, s))
		}
	}
	if d.Expires != was.Expires {
		ops = append(ops, document.PutInt("expires", d.Expires))
	}
	if !slices.Equal(d.Tags, was.Tags) {
		ops = append(ops, d.tagOps(v.List("tags"))...)
	}
	if !slices.Equal(d.Photos, was.Photos) {
		ops = append(ops, photoOps(v.List("photos"), d.Photos)...)
	}
	return ops
}

// tagOps returns the ops that change the stored tags to d.Tags. It does not touch tags that remain,
// so tags added concurrently survive the merge.
func (d Draft) tagOps(stored []string) (ops []document.Op) {
	kept := slices.Clone(stored)
	for i, t := range slices.Backward(stored) {
		if !slices.Contains(d.Tags, t) {
			ops = append(ops, document.ListDelete("tags", i))
			kept = slices.Delete(kept, i, i+1)
		}
	}
	for _, t := range d.Tags {
		if !slices.Contains(kept, t) {
			ops = append(ops, document.ListInsert("tags", len(kept), t))
			kept = append(kept, t)
		}
	}
	return ops
}

// formatTime formats Unix milliseconds as RFC 3339 in UTC.
func formatTime(ms int64) string { return time.UnixMilli(ms).UTC().Format(time.RFC3339Nano) }
