// Package document implements a co-op's collaboratively edited documents, such as listings,
// comments and proposal texts (docs/protocol/documents.md 10).
//
// A doc/create record creates a document and doc/edit records change it. The kinds text/create and
// text/edit do the same for documents that are never erased. Each record carries typed operations
// ([Op]), and a [Schema] defines the fields, their limits and who may write them.
//
// A record is validated once, as a whole, against its own causal history. If any op is invalid, the
// whole record is rejected, and later edits are validated as if it did not exist.
//
// Edits can be concurrent. Every node applies each edit to the version on which it was made and
// merges by Automerge's rules, so the result does not depend on arrival order. This package
// implements those rules itself. The Automerge library validates nothing: it is the reference that
// tests and nodes compare against, and it exports documents for other programs. A build without cgo
// lacks only those two features. No bytes from a peer reach Automerge, and only the bridge to local
// apps also imports it, for a child process.
//
// Feed records to a [Library] with [Library.Add], and read documents with [Library.Value] or, for
// text with conflicts, [Library.Passages]. Where edits need a total order, they are sorted by depth
// and then ID.
package document

import (
	"fmt"
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// Limits on what one device may write to one document. They count an edit together with that
// device's edits in its causal history. One device therefore cannot use up another's quota, and
// editing an old version gains no room. The limits bound the cost of replaying a device's edits to
// about a second and 50 MB.
const (
	MaxEdits    = 1 << 14 // records: ten every working day for six years
	MaxLenBytes = 4 << 20 // total size of record bodies
	MaxChars    = 1 << 21 // characters inserted into or deleted from Text fields
)

// maxValues is the number of cached document values, enough for a few pages of listings.
const maxValues = 512

// maxIncrementalLen is the text size in bytes up to which a sequential edit is applied directly to
// the cached value. That copies the text, so for longer texts a replay is cheaper.
const maxIncrementalLen = 16 << 10

// Source returns the body of an admitted record, or false if the record is header-only. Once
// [Library.Add] has accepted a record, its body must stay available until the document is
// forgotten.
type Source func(history.Ref) ([]byte, bool)

// Library holds all documents of a co-op. It is not safe for concurrent use, even by readers,
// because reads update its caches.
type Library struct {
	h           *history.History
	source      Source
	schemas     []Schema
	docs        table.Table[history.Ref, summary]
	edited      map[history.Ref]*edits // edit graphs of documents edited after their creation
	values      lru[Value]
	views       lru[map[string][]Passage] // cached passages of branched documents, by field
	replays     lru[*replay]
	replayBytes int // estimated memory use of replays
	runs        uint64
}

// Runs returns the number of edits applied during replays, as a measure of merging cost.
func (l *Library) Runs() uint64 { return l.runs }

// summary is the permanent entry for each document in a library. It must stay small.
type summary struct {
	_               struct{} `cbor:",toarray"`
	Schema          int32    // index into Library.schemas
	LenBytes, Chars int32    // size of the creating record
}

func (k summary) size() size { return size{1, int(k.LenBytes), int(k.Chars)} }

// document is a handle to one document, identified by the record that created it.
type document struct {
	created history.Ref
	schema  *Schema
	*edits
}

func unknown(doc record.ID) error { return reason.New("document/unknown", doc) }

// NewLibrary returns an empty library for documents with the given schemas.
func NewLibrary(h *history.History, source Source, schemas []Schema) *Library {
	l := &Library{h: h, source: source, schemas: slices.Clone(schemas), docs: table.New[history.Ref, summary](),
		edited: map[history.Ref]*edits{}}
	l.values = newLRU[Value](maxValues, nil)
	l.views = newLRU[map[string][]Passage](maxReplays, nil)
	l.replays = newLRU(maxReplays, func(_ history.Ref, r *replay) { l.replayBytes -= r.lenBytes() })
	return l
}

// Add applies a newly admitted document record. Call it once per record, in order of admission. It
// returns the ID of the document that the record creates or edits, or zero if it names none. If Add
// returns an error, the whole record is rejected.
func (l *Library) Add(ref history.Ref) (record.ID, error) {
	n := l.h.At(ref)
	body, ok := l.source(ref)
	switch {
	case !ok:
		return record.ID{}, reason.New("document/hollow")
	case Creates(n.Kind):
		return n.ID, l.create(ref, n.Owner, body)
	}
	return l.edit(ref, n.Owner, body)
}

// Forget removes a document as if none of its records had been added.
func (l *Library) Forget(doc record.ID) {
	created, _ := l.h.Find(doc)
	l.docs.Delete(created)
	delete(l.edited, created)
	l.values.Remove(created)
	l.views.Remove(created)
	l.replays.Remove(created)
}

func (l *Library) create(ref history.Ref, owner record.ID, body []byte) error {
	c, err := DecodeCreate(body)
	if err != nil {
		return err
	}
	s, err := l.judgeCreate(c)
	if err == nil && !s.writtenBy(l.h.At(ref).Kind) {
		err = reason.New("document/unknown-schema", c.Schema)
	}
	if err != nil {
		return err
	}
	v := newValue(s, owner, ref)
	v.run(c.Ops)
	l.values.Add(ref, v)
	made := sizeOf(body, c.Ops)
	l.docs.Put(ref, summary{Schema: int32(l.schemaNo(s.Name)), LenBytes: int32(made.lenBytes),
		Chars: int32(made.chars)})
	return nil
}

// schemaNo returns the index of the named schema, or -1.
func (l *Library) schemaNo(name string) int {
	return slices.IndexFunc(l.schemas, func(s Schema) bool { return s.Name == name })
}

func (l *Library) judgeCreate(c Create) (*Schema, error) {
	i := l.schemaNo(c.Schema)
	if i < 0 {
		return nil, reason.New("document/unknown-schema", c.Schema)
	}
	return &l.schemas[i], l.schemas[i].judge(c.Ops, true, func(int) int { return 0 })
}

func (l *Library) edit(ref history.Ref, writer record.ID, body []byte) (record.ID, error) {
	e, err := DecodeEdit(body)
	if err != nil {
		return record.ID{}, err
	}
	d, ok := l.find(e.Doc)
	ok = ok && d.schema.writtenBy(l.h.At(ref).Kind) // report the same reason as for an erased document
	if !ok || !l.h.InPast(d.created, ref) {
		return e.Doc, reason.New("document/unseen", e.Doc)
	}
	added := sizeOf(body, e.Ops)
	on, err := l.judgeEdit(d, d.past(ref), l.h.At(ref).Device, writer, e, added)
	if err != nil {
		return e.Doc, err
	}
	onAll := on.count() == len(d.all)
	d.add(ref, on, len(e.Base) > 0, added)
	l.edited[d.created] = d.edits
	v, ok := l.values.Peek(d.created)
	l.values.Remove(d.created)
	l.views.Remove(d.created)
	if r, replayed := l.replays.Peek(d.created); replayed {
		l.run(r, ref, on, e.Ops)
	} else if ok && onAll && v.lenBytes() <= maxIncrementalLen {
		v = v.after(e.Ops)
		v.Edited = ref
		l.values.Add(d.created, v)
	}
	return e.Doc, nil
}

// judgeEdit validates an edit whose causal history contains the version past. It returns the
// version on which the edit was made.
func (l *Library) judgeEdit(
	d document, past clock, device record.Key, writer record.ID, e Edit, added size,
) (on clock, err error) {
	if err := d.ownSize(past, device).plus(added).check(); err != nil {
		return nil, err
	}
	on = past
	if len(e.Base) > 0 {
		base, none := l.join(d, past, e.Base)
		if none != nil {
			return nil, reason.New("version/no-edit", *none)
		}
		on = base.join(d.own(past, device))
	}
	byOwner := writer == l.h.At(d.created).Owner
	return on, d.schema.judge(e.Ops, byOwner, func(field int) int {
		if on.count() == len(d.all) && (len(d.all) == 1 || l.values.Contains(d.created)) {
			return l.value(d).lenOf(field)
		}
		return int(l.replay(d).at(on).lens[field])
	})
}

// check returns an error if own exceeds what one device may write to one document.
func (own size) check() error {
	switch {
	case own.edits > MaxEdits:
		return reason.New("document/many-edits", MaxEdits)
	case own.lenBytes > MaxLenBytes:
		return reason.New("document/many-bytes", MaxLenBytes)
	case own.chars > MaxChars:
		return reason.New("document/many-characters", MaxChars)
	}
	return nil
}

// Exceeds reports whether r is an edit that would put its device over the limits when all of the
// device's branches are counted together. It also reports true for a header-only edit, which cannot
// be measured. The answer depends on which records this node holds, so it is not a verdict on r.
func (l *Library) Exceeds(r *record.Record) bool {
	if r.Kind != KindEdit && r.Kind != KindEditText {
		return false
	}
	e, _ := DecodeEdit(r.Body)
	d, ok := l.find(e.Doc)
	if r.HeaderOnly || !ok {
		return r.HeaderOnly
	}
	total := d.ownSize(d.now(), r.Device).plus(sizeOf(r.Body, e.Ops))
	return total.check() != nil
}

// join returns the version that consists of the edits ids and their ancestors. If one of them is
// not in the version in, it returns that ID as none.
func (l *Library) join(d document, in clock, ids []record.ID) (version clock, none *record.ID) {
	for _, id := range ids {
		ref, held := l.h.Find(id)
		if !held {
			return nil, &id
		}
		e, ok := d.edits.find(ref)
		if !ok || !d.has(in, e) {
			return nil, &id
		}
		version = version.join(d.after(e))
	}
	return version, nil
}

// CheckCreate returns the error that [Library.Add] would return for a record with the body c, which
// must come from [DecodeCreate]. Call it before signing.
func (l *Library) CheckCreate(c Create) error {
	_, err := l.judgeCreate(c)
	return err
}

// CheckEdit returns the error that [Library.Add] would return for e, if writer signed it on device
// after seeing every record in l. Call it before signing. An edit with several [Edit.Parts] is
// checked as a whole.
func (l *Library) CheckEdit(device record.Key, writer record.ID, e Edit) error {
	var added size
	for _, part := range e.Parts() {
		body := part.Encode()
		if _, err := DecodeEdit(body); err != nil {
			return err
		}
		added = added.plus(sizeOf(body, part.Ops))
	}
	d, ok := l.find(e.Doc)
	if !ok {
		return unknown(e.Doc)
	}
	_, err := l.judgeEdit(d, d.now(), device, writer, e, added)
	return err
}

// find returns the document id. Most documents are never edited, so to save memory their edit graph
// is rebuilt on each call.
func (l *Library) find(id record.ID) (document, bool) {
	created, _ := l.h.Find(id)
	k, ok := l.docs.Get(created)
	if !ok {
		return document{}, false
	}
	d := document{created, &l.schemas[k.Schema], l.edited[created]}
	if d.edits == nil {
		d.edits = newEdits(l.h, created, k.size())
	}
	return d, true
}

// ops returns the ops of an accepted record.
func (l *Library) ops(ref history.Ref) []Op {
	var (
		c       Create
		e       Edit
		err     error
		body, _ = l.source(ref)
	)
	if Creates(l.h.At(ref).Kind) {
		c, err = DecodeCreate(body)
	} else {
		e, err = DecodeEdit(body)
	}
	if err != nil {
		panic(fmt.Sprintf("document: the body of %s stood and is gone: %v", l.h.ID(ref).Short(), err))
	}
	return append(c.Ops, e.Ops...)
}

// Value returns the current value of a document and whether the document exists.
func (l *Library) Value(doc record.ID) (Value, bool) {
	created, _ := l.h.Find(doc)
	if v, ok := l.values.Get(created); ok {
		return v, true
	}
	d, ok := l.find(doc)
	if !ok {
		return Value{}, false
	}
	return l.value(d), true
}

func (l *Library) value(d document) Value {
	v, ok := l.values.Get(d.created)
	if !ok {
		v = l.valueAt(d, d.now())
		l.values.Add(d.created, v)
	}
	return v
}

// valueAt returns the value of d in the given version.
func (l *Library) valueAt(d document, version clock) Value {
	v := newValue(d.schema, l.h.At(d.created).Owner, d.created)
	if len(d.all) == 1 {
		v.run(l.ops(d.created))
		return v
	}
	l.replay(d).read(version, v)
	v.Edited = d.last(version)
	return v
}

// replay returns the replay of all of d's edits. It may evict other replays, so the result is valid
// only until the next call.
func (l *Library) replay(d document) *replay {
	r, ok := l.replays.Get(d.created)
	if ok {
		return r
	}
	l.edited[d.created] = d.edits // the replay must see edits that are added later
	r = newReplay(d.edits, d.schema)
	l.replays.Add(d.created, r)
	l.replayBytes += r.lenBytes()
	for e := range d.all {
		ref := d.all[e].ref
		l.run(r, ref, d.before(int32(e)), l.ops(ref))
	}
	return r
}

// run applies the next edit to r, then evicts other replays until the memory limit is met.
func (l *Library) run(r *replay, ref history.Ref, on clock, ops []Op) {
	l.replayBytes -= r.lenBytes()
	r.run(l.h.ID(ref), on, ops)
	l.runs++
	l.replayBytes += r.lenBytes()
	for l.replayBytes > maxReplayBytes && l.replays.Len() > 1 {
		l.replays.RemoveOldest()
	}
}

// Edited returns the last edit of a document by depth and ID, and whether the document was edited
// after its creation. It avoids computing the value, which can be expensive.
func (l *Library) Edited(doc record.ID) (history.Ref, bool) {
	d, ok := l.find(doc)
	if !ok || len(d.all) == 1 {
		return d.created, false
	}
	return d.last(d.now()), true
}

// ValueAt returns the value of a document in a version from [Library.Version].
func (l *Library) ValueAt(doc record.ID, version []record.ID) (Value, error) {
	d, in, err := l.version(doc, version)
	switch {
	case err != nil:
		return Value{}, err
	case len(version) == 0:
		return Value{}, reason.New("version/empty")
	}
	return l.valueAt(d, in), nil
}

// version returns a document and the version of it that the edits ids identify. No IDs mean the
// latest version.
func (l *Library) version(doc record.ID, ids []record.ID) (d document, in clock, err error) {
	d, ok := l.find(doc)
	if !ok {
		return d, nil, unknown(doc)
	}
	if len(ids) == 0 {
		return d, d.now(), nil
	}
	in, none := l.join(d, d.now(), ids)
	if none == nil {
		return d, in, nil
	}
	if _, held := l.h.Find(*none); !held {
		return d, nil, reason.New("version/missing", *none)
	}
	return d, nil, reason.New("version/no-edit", *none)
}

// Version returns the sorted IDs of a document's heads, the edits on which no other edit builds.
// They identify its current value. Version returns nil if the document does not exist.
func (l *Library) Version(doc record.ID) []record.ID {
	d, ok := l.find(doc)
	if !ok {
		return nil
	}
	var ids []record.ID
	for _, e := range d.heads() {
		ids = append(ids, l.h.ID(d.all[e].ref))
	}
	return record.SortIDs(ids)
}

// History returns a document's accepted records by depth and ID, starting with its creation. It
// returns nil if the document does not exist.
func (l *Library) History(doc record.ID) []history.Ref {
	d, ok := l.find(doc)
	if !ok {
		return nil
	}
	var refs []history.Ref
	for _, e := range d.sorted() {
		refs = append(refs, d.all[e].ref)
	}
	return refs
}
