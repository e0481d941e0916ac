package compat

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

// A field is one field of an object in an earlier answer.
type field struct {
	object     map[string]any
	path, name string // the path is the object's
	isGone     bool   // whether the present answer lacks it
}

// lost lists what the JSON value was has and is lacks. Objects may gain fields.
// skip reports whether to ignore a field of an object of was.
func lost(path string, was, is any, skip func(field) bool) (all []string) {
	switch was := was.(type) {
	case map[string]any:
		is, _ := is.(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(was)) {
			value, ok := is[name]
			switch {
			case skip(field{was, path, name, !ok}):
			case !ok:
				all = append(all, path+"."+name+" is gone")
			default:
				all = append(all, lost(path+"."+name, was[name], value, skip)...)
			}
		}
		return all
	case []any:
		if is, ok := is.([]any); ok && len(is) > len(was) && strings.Contains(path, ".error.args[") {
			// An error's list of what can be chosen may gain names, but must keep the others in their order.
			isNew := func(v any) bool { name, ok := v.(string); return ok && !slices.Contains(was, any(name)) }
			if kept := slices.DeleteFunc(slices.Clone(is), isNew); len(kept) == len(was) {
				return lost(path, was, kept, skip)
			}
		}
		if is, ok := is.([]any); ok && len(is) == len(was) {
			for i := range was {
				all = append(all, lost(fmt.Sprintf("%s[%d]", path, i), was[i], is[i], skip)...)
			}
			return all
		}
	default:
		if was == is {
			return nil
		}
	}
	return []string{fmt.Sprintf("%s was %.200s and is now %.200s", path, fmt.Sprint(was), fmt.Sprint(is))}
}

// decodeAll decodes a sequence of JSON values.
func decodeAll(t testing.TB, text string) (all []any) {
	t.Helper()
	d := json.NewDecoder(strings.NewReader(text))
	for d.UseNumber(); d.More(); {
		var v any
		if err := d.Decode(&v); err != nil {
			t.Fatalf("%v in:\n%s", err, text)
		}
		all = append(all, v)
	}
	return all
}
