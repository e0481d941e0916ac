package compat

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/tier"
	"coop/ui/words"
)

// flagLine matches a flag in a command's help, with its shorthand and type.
var flagLine = regexp.MustCompile(`(?m)^ {2}(-\w, | {4})--([a-z0-9-]+)( \S+)?(?:  |$)`)

// listFlags returns the shorthand and type of each flag of a command.
func listFlags(l *lab, command string) map[string]string {
	flags := map[string]string{}
	help := l.try("nowhere", strings.Fields("help "+command)...)
	if help.Status != 0 {
		l.t.Errorf("the command %q is gone", command)
	}
	for _, m := range flagLine.FindAllStringSubmatch(help.Stdout, -1) {
		flags[m[2]] = strings.TrimSpace(m[1] + m[3])
	}
	return flags
}

// listCommands returns every command with its flags. The root command is "".
func listCommands(l *lab) map[string]map[string]string {
	all := map[string]map[string]string{}
	for todo := []string{""}; len(todo) > 0; todo = todo[1:] {
		command := todo[0]
		all[command] = listFlags(l, command)
		completions := l.do("nowhere", append(strings.Fields("__complete "+command), "")...)
		for line := range strings.Lines(completions) {
			sub, _, described := strings.Cut(line, "\t")
			sub = strings.TrimSpace(command + " " + sub)
			if described && command != "help" && l.try("nowhere", strings.Fields("help "+sub)...).Status == 0 {
				todo = append(todo, sub)
			}
		}
	}
	return all
}

// TestCommandsAndFlagsRemain checks those that the last release's help shows.
func TestCommandsAndFlagsRemain(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	l := newLab(t, only(current))
	for command, released := range readManifest(t, lastRelease(t)).Commands {
		flags := listFlags(l, command)
		for name, was := range released {
			is, ok := flags[name]
			switch {
			case slices.Contains(changes.flags, command+" --"+name):
			case !ok:
				t.Errorf("coop %s: --%s is gone", command, name)
			case is != was:
				t.Errorf("coop %s: --%s was %q and is now %q", command, name, was, is)
			}
		}
	}
}

// TestReasonCodesRemain checks the codes that the last release's user docs show. Every code that remains must keep its
// status, which determines exit statuses and HTTP statuses.
func TestReasonCodesRemain(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	shown := map[string]bool{}
	for _, word := range regexp.MustCompile(`[a-z0-9-]+/[a-z0-9/-]+`).FindAllString(userDocs(t), -1) {
		shown[word] = true
	}
	for code, status := range readManifest(t, lastRelease(t)).Codes {
		entry, ok := words.English.Says[code]
		was, is := cmp.Or(words.Status(status), words.Refused), cmp.Or(entry.Status, words.Refused)
		switch {
		case slices.Contains(changes.codes, code):
		case !ok && shown[code]:
			t.Errorf("the code %s is gone", code)
		case ok && is != was:
			t.Errorf("%s had the status %q and now has %q", code, was, is)
		}
	}
}

// userDocs returns the text of the last release's docs for users.
func userDocs(t *testing.T) string {
	var text strings.Builder
	source := releasedSource(t, lastRelease(t))
	for _, folder := range []string{"members", "organizers", "admin", "reference"} {
		pages, _ := filepath.Glob(filepath.Join(source, "docs", folder, "*.md"))
		if len(pages) == 0 {
			t.Fatalf("the release has no pages in docs/%s", folder)
		}
		for _, page := range pages {
			text.Write(readFile(t, page))
		}
	}
	return text.String()
}

// TestOpenAPIRemains checks that the last release's reference is contained in
// the current one, which ui/api generates from its routes and types. This is
// stricter than the usual OpenAPI differs, which let an optional field go.
func TestOpenAPIRemains(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	read := func(root string) any {
		return keyLists(decodeAll(t, string(readFile(t, filepath.Join(root, "docs", "openapi.json"))))[0])
	}
	mayDiffer := func(f field) bool {
		_, isText := f.object[f.name].(string)
		isProse := isText && slices.Contains([]string{"description", "summary", "title"}, f.name)
		return isProse || (f.isGone && isRemovedFromReference(f.path+"."+f.name))
	}
	was, is := read(releasedSource(t, lastRelease(t))), read("../../..")
	for _, change := range lost("", was, withNamesOf(was, is, mayDiffer), mayDiffer) {
		t.Error(change)
	}
}

// withNamesOf gives the schemas of the reference is the names that they have in was. Those follow from Go names, which
// are not promised, so schemas are paired by where they are used. It modifies is.
func withNamesOf(was, is any, mayDiffer func(field) bool) any {
	const prefix = "#/components/schemas/"
	schemasOf := func(reference any) map[string]any {
		return reference.(map[string]any)["components"].(map[string]any)["schemas"].(map[string]any)
	}
	oldSchemas, schemas := schemasOf(was), schemasOf(is)
	paired := map[string]any{}
	var pair func(was, is any)
	pair = func(was, is any) {
		old, _ := was.(map[string]any)
		present, _ := is.(map[string]any)
		for key := range old {
			pair(old[key], present[key])
		}
		oldRef, _ := old["$ref"].(string)
		ref, _ := present["$ref"].(string)
		if oldRef == "" || ref == "" {
			return
		}
		name, schema := strings.TrimPrefix(oldRef, prefix), schemas[strings.TrimPrefix(ref, prefix)]
		if earlier, known := paired[name]; !known {
			paired[name] = schema
			pair(oldSchemas[name], schema)
		} else if !reflect.DeepEqual(earlier, schema) && len(lost("", oldSchemas[name], schema, mayDiffer)) > 0 {
			return // the old schema has become two, and this one lacks part of it; that is reported as a changed reference
		}
		present["$ref"] = oldRef
	}
	pair(was.(map[string]any)["paths"], is.(map[string]any)["paths"])
	pair(map[string]any{"$ref": prefix + "Audited"}, map[string]any{"$ref": prefix + "Audited"}) // no route has it
	clear(schemas)
	maps.Copy(schemas, paired)
	return is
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
	counts := countJSONTags(t, "../../..")
	for name, n := range countJSONTags(t, releasedSource(t, lastRelease(t))) {
		if counts[name] < n && !changes.isRemovedField(name) {
			t.Errorf("%d answers of commands had the field %q, and now %d do", n, name, counts[name])
		}
	}
}

// countJSONTags counts the fields by name in the commands and the bridge to Automerge apps.
func countJSONTags(t *testing.T, root string) map[string]int {
	counts, tag, source := map[string]int{}, regexp.MustCompile("`json:\"(\\w+)"), os.DirFS(root)
	check(t, fs.WalkDir(source, ".", func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && slices.Contains([]string{".git", "bin", "node_modules", "bench"}, d.Name()) {
			return fs.SkipDir
		}
		isCounted := strings.HasPrefix(path, "cmd/") || strings.HasPrefix(path, "ui/automerge/")
		if err != nil || !isCounted || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		b, err := fs.ReadFile(source, path)
		for _, m := range tag.FindAllSubmatch(b, -1) {
			counts[string(m[1])]++
		}
		return err
	}))
	if len(counts) < 50 {
		t.Fatalf("found only %d fields in %s", len(counts), root)
	}
	return counts
}
