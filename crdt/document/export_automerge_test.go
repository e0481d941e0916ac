//go:build cgo

package document

import (
	"fmt"
	"reflect"
	"runtime"

	"coop/crdt/record"
)

// Compare builds a document in Automerge alongside the replay. It compares every value and length
// in each base version and in the latest one, which also covers the order of concurrent insertions.
// It returns the number of comparisons.
func (l *Library) Compare(doc record.ID) (compared int, err error) {
	d, ok := l.find(doc)
	if !ok {
		return 0, unknown(doc)
	}
	steps, err := l.Steps(doc)
	if err != nil {
		return 0, err
	}
	b, r := newBuild(steps), newReplay(d.edits, d.schema)
	same := func(version clock) error {
		if version.count() == 0 {
			return nil
		}
		am, is, want := b.at(version), newValue(d.schema, record.ID{}, 0), newValue(d.schema, record.ID{}, 0)
		r.read(version, is)
		am.read(want)
		lens := r.at(version).lens
		for i := range d.schema.Fields {
			f := &d.schema.Fields[i]
			compared++
			if !reflect.DeepEqual(is.cells[i], want.cells[i]) {
				return fmt.Errorf("%s in version %v is %+v, in Automerge %+v", f.Name, version, is.cells[i], want.cells[i])
			}
			if f.Type.scalar() {
				continue
			}
			compared++
			if n := am.lenOf(f); int(lens[i]) != n {
				return fmt.Errorf("%s in version %v is %d long, in Automerge %d", f.Name, version, lens[i], n)
			}
		}
		return nil
	}
	for e := range d.all {
		id, past, ops := l.h.ID(d.all[e].ref), d.before(int32(e)), l.ops(d.all[e].ref)
		if err := same(past); err != nil {
			return compared, err
		}
		b.run(id, ops)
		r.run(id, past, ops)
	}
	return compared, same(d.now())
}

// lenOf returns a field's length: characters for a Text, items for a StringList.
func (b *branch) lenOf(f *Field) int {
	v := get(b.am.RootMap(), f.Name)
	if f.Type == StringList {
		return v.List().Len()
	}
	text := v.Text()
	defer runtime.KeepAlive(text)
	return text.Len()
}
