//go:build cgo

package engine

import (
	"maps"
	"math"
	"reflect"
	"slices"

	"github.com/automerge/automerge-go"
)

// maxDepth limits the nesting that is read. Coop's own fields stay far below it.
const maxDepth = 32

func equal(a, b any) bool { return reflect.DeepEqual(a, b) }

// read returns the content of a document. It leaves out the text field if that has a string: see [texts].
func read(am *automerge.Doc) Fields {
	fields := Fields{}
	for key, v := range must(am.RootMap().Values()) {
		isString := v.Kind() == automerge.KindText || v.Kind() == automerge.KindStr
		if key != textField || !isString {
			fields[key] = readValue(v, maxDepth-1)
		}
	}
	return fields
}

// readValue converts v. A value that JSON lacks becomes a map that names its type, which no field accepts.
func readValue(v *automerge.Value, depth int) any {
	switch kind := v.Kind(); {
	case depth == 0:
	case kind == automerge.KindMap:
		out := Fields{}
		for key, item := range must(v.Map().Values()) {
			out[key] = readValue(item, depth-1)
		}
		return out
	case kind == automerge.KindList:
		out := []any{}
		for _, item := range must(v.List().Values()) {
			out = append(out, readValue(item, depth-1))
		}
		return out
	case kind == automerge.KindText:
		return must(v.Text().Get())
	case kind == automerge.KindStr, kind == automerge.KindBool, kind == automerge.KindNull:
		return v.Interface()
	case kind == automerge.KindInt64:
		return float64(v.Int64())
	case kind == automerge.KindUint64:
		return float64(v.Uint64())
	case kind == automerge.KindTime:
		return float64(v.Time().UnixMilli())
	case kind == automerge.KindFloat64 && !math.IsNaN(v.Float64()) && !math.IsInf(v.Float64(), 0):
		return v.Float64()
	}
	return Fields{"unsupported": v.Kind().String()}
}

// difference returns a and b without what they have in common, also in nested maps. Both results have the same keys.
func difference(a, b Fields) (before, after Fields) {
	before, after = Fields{}, Fields{}
	keys := maps.Clone(a)
	maps.Copy(keys, b)
	for key := range keys {
		x, wasMap := a[key].(Fields)
		y, isMap := b[key].(Fields)
		switch {
		case equal(a[key], b[key]):
		case wasMap && isMap:
			before[key], after[key] = difference(x, y)
		default:
			before[key], after[key] = a[key], b[key]
		}
	}
	return before, after
}

// updateMap changes m from was to want. It leaves equal parts alone, so that apps' cursors stay in place.
func updateMap(m *automerge.Map, was, want Fields) {
	for key := range was {
		if _, stays := want[key]; !stays {
			check(m.Delete(key))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(want)) {
		old, had := was[key]
		if !had || (!equal(old, want[key]) && !updateObject(must(m.Get(key)), old, want[key])) {
			create(want[key], func(v any) error { return m.Set(key, v) })
		}
	}
}

// updateObject changes a map or a list in place, and reports whether v is one of the wanted type.
func updateObject(v *automerge.Value, was, want any) bool {
	if fields, ok := want.(Fields); ok && v.Kind() == automerge.KindMap {
		updateMap(v.Map(), was.(Fields), fields)
		return true
	}
	if items, ok := want.([]any); ok && v.Kind() == automerge.KindList {
		updateList(v.List(), was.([]any), items)
		return true
	}
	return false
}

func updateList(l *automerge.List, was, want []any) {
	at := 0
	for len(was) > 0 && len(want) > 0 && equal(was[0], want[0]) {
		was = was[1:]
		want = want[1:]
		at++
	}
	for len(was) > 0 && len(want) > 0 && equal(was[len(was)-1], want[len(want)-1]) {
		was, want = was[:len(was)-1], want[:len(want)-1]
	}
	for range was {
		check(l.Delete(at))
	}
	for i, item := range want {
		create(item, func(v any) error { return l.Insert(at+i, v) })
	}
}

// create writes a new value with put.
func create(value any, put func(any) error) {
	switch v := value.(type) {
	case Fields:
		m := automerge.NewMap()
		check(put(m))
		updateMap(m, nil, v)
	case []any:
		l := automerge.NewList()
		check(put(l))
		updateList(l, nil, v)
	default:
		if n, ok := v.(float64); ok && n == math.Trunc(n) {
			v = int64(n)
		}
		check(put(v))
	}
}
