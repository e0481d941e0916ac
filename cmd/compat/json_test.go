package compat

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/internal/tier"
)

// lost lists what the JSON value was has and is lacks. Objects may gain fields.
// skip reports whether to ignore a field of an object of was.
func lost(path string, was, is any, skip func(object map[string]any, path, name string) bool) (all []string) {
	switch was := was.(type) {
	case map[string]any:
		is, _ := is.(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(was)) {
			if value, ok := is[name]; skip(was, path, name) {
				continue
			} else if !ok {
				all = append(all, path+"."+name+" is gone")
			} else {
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
func decodeAll(t *testing.T, text string) (all []any) {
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

// TestOpenAPIRemains checks that the reference of each release is contained in
// the current one, which ui/api generates from its routes and types. This is
// stricter than the usual OpenAPI differs, which let an optional field go.
func TestOpenAPIRemains(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	read := func(root string) any {
		return keyLists(decodeAll(t, string(readFile(t, filepath.Join(root, "docs", "openapi.json"))))[0])
	}
	prose := func(object map[string]any, _, name string) bool {
		_, isText := object[name].(string)
		return isText && slices.Contains([]string{"description", "summary", "title"}, name)
	}
	for _, commit := range pinnedReleases(t) {
		released := read(releasedSource(t, commit))
		correctRequired(released)
		for _, change := range lost("", released, read("../.."), prose) {
			t.Errorf("since %s: %s", commit, change)
		}
	}
}

// keyLists turns the lists of parameters and of required fields into objects
// keyed by name, because their order has no meaning.
func keyLists(v any) any {
	switch v := v.(type) {
	case map[string]any:
		for name := range v {
			v[name] = keyLists(v[name])
		}
	case []any:
		keyed := map[string]any{}
		for _, item := range v {
			name := item
			if parameter, ok := item.(map[string]any); ok {
				name = parameter["name"]
			}
			keyed[fmt.Sprint(name)] = item
		}
		return keyed
	}
	return v
}

// TestCommandFieldsRemain covers the JSON that commands build themselves,
// which is not in the OpenAPI reference.
func TestCommandFieldsRemain(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	current := countJSONTags(t, "../..")
	for _, commit := range pinnedReleases(t) {
		for name, n := range countJSONTags(t, releasedSource(t, commit)) {
			if current[name] < n {
				t.Errorf("since %s: %d answers of commands had the field %q, and now %d do", commit, n, name, current[name])
			}
		}
	}
}

func countJSONTags(t *testing.T, root string) map[string]int {
	counts, tag, commands := map[string]int{}, regexp.MustCompile("`json:\"(\\w+)"), os.DirFS(filepath.Join(root, "cmd"))
	check(t, fs.WalkDir(commands, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") || strings.HasPrefix(path, "bench/") {
			return err
		}
		b, err := fs.ReadFile(commands, path)
		for _, m := range tag.FindAllSubmatch(b, -1) {
			counts[string(m[1])]++
		}
		return err
	}))
	return counts
}
