// Package document holds the documents of a co-op: listings, comments, texts of
// proposals, built from the typed edits of its members.
//
// A doc/create record makes a document, doc/edit records change it; text/create
// and text/edit do so for what is never erased. What they carry
// are typed ops (put, delete, insert into and delete from a list, splice a
// text), and a schema says which fields there are, how large, and who may change
// them. A record is judged once, as a whole, in its own past: one bad op, and
// nothing of it counts. A later edit that has such a record in its past is
// judged without it.
//
// People edit at the same time. So every node runs each edit on the document as it
// stood in the edit's past, and merges by the rules of Automerge: whatever the order
// in which edits arrive, a document says the same. Automerge itself judges nothing.
// It is what tests and nodes compare with, and it writes documents as files that other
// programs open; a program that was built without C has all but that.
//
// No byte from a peer reaches Automerge, no other package imports it, and a
// Library belongs to one goroutine.
package document

import (
	"fmt"
	"slices"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// Limits of what one device writes into one document, counted over its edits in the past
// of each edit and with it. So nobody can use up what others may write, and an edit that
// is made on an old version has no more room. They bound what replaying them costs: about
// a second, and 50 MB.
const (
	MaxEdits    = 1 << 14 // records: ten every working day, for six years
	MaxLenBytes = 4 << 20 // of the bodies of its records
	MaxChars    = 1 << 21 // put into its texts or taken out
)

// maxValues bounds the values kept ready: a few pages of listings.
const maxValues = 512

// maxCarried bounds the texts, in bytes, that are made anew for each edit where nobody else wrote: to replay a longer
// one costs less.
const maxIncrementalLen = 16 << 10

// Source returns the body of an admitted record, false if it is hollow. It must
// go on returning the body of a record that stood when it was added, until its document is forgotten.
type Source func(history.Ref) ([]byte, bool)

// Library is all the documents of a co-op. It is not safe for concurrent use:
// also what only reads may build and drop documents inside.
type Library struct {
	h           *history.History
	source      Source
	schemas     []Schema
	docs        table.Table[history.Ref, summary]
	edited      map[history.Ref]*edits // of those that have another edit
	values      *simplelru.LRU[history.Ref, Value]
	views       *simplelru.LRU[history.Ref, map[string][]Passage] // by field, of what was changed apart
	replays     *simplelru.LRU[history.Ref, *replay]
	replayBytes int // bytes of memory that replays take, by estimate
	runs        uint64
}

// Runs counts the edits that were run on replayed documents: what merging has cost.
func (l *Library) Runs() uint64 { return l.runs }

// kept is what a library always keeps of a document. It must be small.
type summary struct {
	_               struct{} `cbor:",toarray"`
	Schema          int32    // its place in schemas
	LenBytes, Chars int32    // of the record that made it
}

func (k summary) size() size { return size{1, int(k.LenBytes), int(k.Chars)} }

// document is one document of a library. The record that made it names it.
type document struct {
	created history.Ref
	schema  *Schema
	*edits
}

func unknown(doc record.ID) error { return reason.New("document/unknown", doc) }

// NewLibrary returns an empty library of documents of the given schemas.
func NewLibrary(h *history.History, source Source, schemas []Schema) *Library {
	l := &Library{h: h, source: source, schemas: slices.Clone(schemas), docs: table.New[history.Ref, summary](),
		edited: map[history.Ref]*edits{}}
	l.values = newLRU[Value](maxValues, nil)
	l.views = newLRU[map[string][]Passage](maxReplays, nil)
	l.replays = newLRU(maxReplays, func(_ history.Ref, r *replay) { l.replayBytes -= r.lenBytes() })
	return l
}

func newLRU[V any](size int, dropped func(history.Ref, V)) *simplelru.LRU[history.Ref, V] {
	lru, err := simplelru.NewLRU(size, dropped)
	if err != nil {
		panic("document: " + err.Error())
	}
	return lru
}

// Add takes in a record of a content kind that was just admitted: each once, in
// the order of admission. It returns the document that the record makes or
// changes, zeros if it names none. The error is why nothing of the record counts.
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

// Forget takes a document out, as if none of its records had been added.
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
	l.docs.Put(ref, summary{Schema: int32(l.schemaNo(s.Name)), LenBytes: int32(made.lenBytes), Chars: int32(made.chars)})
	return nil
}

// schemaNo returns the place of a schema; -1 if there is none of that name.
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
	ok = ok && d.schema.writtenBy(l.h.At(ref).Kind) // the same reason as where the document is erased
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

// judgeEdit judges an edit that has this version of the document in its past, and returns
// the version that it was made on.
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

// check says that one device may not write so much into one document, or nil.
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

// Exceeds reports whether a record is an edit with which all branches of its device together would pass the limits of
// one device, or may: it is hollow. That is no verdict, for it depends on what else is here.
func (l *Library) Exceeds(r *record.Record) bool {
	if r.Kind != KindEdit && r.Kind != KindEditText {
		return false
	}
	e, _ := DecodeEdit(r.Body)
	d, ok := l.find(e.Doc)
	return r.Hollow || ok && d.ownSize(d.now(), r.Device).plus(sizeOf(r.Body, e.Ops)).check() != nil
}

// join returns the version that some edits name, which must be in another; else the first that is not.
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

// CheckCreate says why a record would not count of whose body DecodeCreate made this, or nil. Ask before signing.
func (l *Library) CheckCreate(c Create) error {
	_, err := l.judgeCreate(c)
	return err
}

// CheckEdit says why a record with this body, written with a device of a member who
// has seen all that is here, would not count, or nil. Ask before signing. An edit of several
// parts is judged as a whole.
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

// find returns a document. The graph of one that was never edited is made anew
// each time, to keep the many such small.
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

// ops returns the ops of a record that stands.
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

// Value returns what a document says now, and whether there is one.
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

// valueAt returns what a version of a document says.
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

// replay returns a document that was edited, with all its edits run. It may drop others: what it
// returns is valid until the next call.
func (l *Library) replay(d document) *replay {
	r, ok := l.replays.Get(d.created)
	if ok {
		return r
	}
	l.edited[d.created] = d.edits // which the replay reads when there are more
	r = newReplay(d.edits, d.schema)
	l.replays.Add(d.created, r)
	l.replayBytes += r.lenBytes()
	for e := range d.all {
		ref := d.all[e].ref
		l.run(r, ref, d.before(int32(e)), l.ops(ref))
	}
	return r
}

// run runs the next edit of a document that is replayed, and drops others while all take too much.
func (l *Library) run(r *replay, ref history.Ref, on clock, ops []Op) {
	l.replayBytes -= r.lenBytes()
	r.run(l.h.ID(ref), on, ops)
	l.runs++
	l.replayBytes += r.lenBytes()
	for l.replayBytes > maxReplayBytes && l.replays.Len() > 1 {
		l.replays.RemoveOldest()
	}
}

// Edited returns the last edit of a document, by (depth, id), and whether there is one besides that
// which made it. It asks nobody what the document says, which can cost much.
func (l *Library) Edited(doc record.ID) (history.Ref, bool) {
	d, ok := l.find(doc)
	if !ok || len(d.all) == 1 {
		return d.created, false
	}
	return d.last(d.now()), true
}

// ValueAt returns what a document said in a version that Version named.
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

// version returns a document and the version of it that some of its edits name; none name the latest.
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

// Version returns the ids of a document's edits that no other of its edits has
// in its past, sorted: they name exactly what it says now. It is nil if there is
// no such document.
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

// History returns the records that stand in a document, the one that made it
// first, by (depth, id); nil if there is no such document.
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
