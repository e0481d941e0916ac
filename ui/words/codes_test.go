package words_test

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"io/fs"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/ui/words"
)

// built are the codes that no literal names: by the file, and the first argument of reason.New as it
// stands there, all that can come of it.
var built = map[string][]string{
	"crdt/coop/reseat.go code": {"reseat/few-signed", "reseat/few-signed-then"},
	"crdt/member/state.go of":  {"coop/name", "member/name", "device/name"},
	"crdt/proposal/effect.go code": {
		"amount/out-of-range", "effect/card-size", "effect/days", "effect/parts", "effect/people", "effect/text-length",
		"proposal/title-length", "vote/reason-length",
	},
	"node/desk/explain.go code":               with(notable, ""),
	`node/desk/explain.go code + "-noted"`:    with(notable, "-noted"),
	"node/desk/explain.go kind":               with(troubles, ""),
	`node/desk/explain.go kind + "-means"`:    with(troubles, "-means"),
	`node/desk/explain.go kind + "-do"`:       with(troubles, "-do"),
	`node/desk/find.go what + "/none"`:        with(append(either, found...), "/none"),
	`node/desk/find.go what + "/several"`:     with(append(either, found...), "/several"),
	`node/desk/find.go what + "/short-id"`:    with(found, "/short-id"),
	"node/desk/names.go code":                 {"gone/left", "gone/expelled"},
	`node/desk/names.go code + "-owing"`:      {"gone/left-owing", "gone/expelled-owing"},
	`node/desk/tellers.go code + "connected"`: with([]string{"teller/", "teller/has-it-"}, "connected"),
	`node/desk/tellers.go code + "reached"`:   with([]string{"teller/", "teller/has-it-"}, "reached"),
	`node/desk/tellers.go code + "wrote"`:     with([]string{"teller/", "teller/has-it-"}, "wrote"),
	"node/desk/due.go code":                   {"due/accept", "due/pay"},
	"node/desk/news.go code": {
		"news/offers", "news/needs", "news/passed", "news/rejected", "news/withdrawn", "news/may-pay",
	},
	"node/vigil/vigil.go code": {
		"home/moved", "home/records-gone", "home/put-back", "home/unasked", "home/copy-signed",
	},
}

// found are the kinds of things that are found by the beginning of an id. What is said of who is
// awaited nobody hears.
var found = []string{"listing", "comment", "proposal", "draft", "payment"}

// either are those with one word for two things.
var either = []string{"about", "content"}

// notable are what records say that may have a note.
var notable = []string{
	"record/pays", "record/asks", "record/accepts", "record/declines", "record/cancels", "record/instalment",
	"record/votes", "record/shows",
}

// troubles are those of coop.TroubleKind, and desk's own.
var troubles = []string{
	"trouble/tellers", "trouble/fork", "trouble/spent", "trouble/invite", "trouble/votes", "trouble/late",
	"trouble/gone", "trouble/void", "trouble/automerge",
}

func with(all []string, end string) (codes []string) {
	for _, begins := range all {
		codes = append(codes, begins+end)
	}
	return codes
}

// source is the program as it is written, without its tests.
type source struct {
	files  map[string]*ast.File // by path, from the top of the repository
	texts  map[string]string    // the constants that are texts, each as "package.Name"
	lines  *token.FileSet
	places map[string]bool // that built has to speak of
}

func read(t *testing.T) source {
	t.Helper()
	const top = "../.."
	s := source{map[string]*ast.File{}, map[string]string{}, token.NewFileSet(), map[string]bool{}}
	err := filepath.WalkDir(top, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		f, err := parser.ParseFile(s.lines, path, nil, 0)
		if err != nil {
			return err
		}
		name, err := filepath.Rel(top, path)
		s.files[filepath.ToSlash(name)] = f
		s.constants(f)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func (s source) constants(f *ast.File) {
	for _, d := range f.Decls {
		group, ok := d.(*ast.GenDecl)
		if !ok || group.Tok != token.CONST {
			continue
		}
		for _, spec := range group.Specs {
			names, values := spec.(*ast.ValueSpec).Names, spec.(*ast.ValueSpec).Values
			for i, value := range values {
				if text, ok := literal(value); ok {
					s.texts[f.Name.Name+"."+names[i].Name] = text
				}
			}
		}
	}
}

func literal(e ast.Expr) (string, bool) {
	l, ok := e.(*ast.BasicLit)
	if !ok || l.Kind != token.STRING {
		return "", false
	}
	text, err := strconv.Unquote(l.Value)
	return text, err == nil
}

// written is an expression as it stands in the source.
func (s source) written(e ast.Expr) string {
	var b bytes.Buffer
	_ = printer.Fprint(&b, s.lines, e) // to memory
	return b.String()
}

// codes are those that can come of the first argument of a reason.New in a file; ok is false where
// built does not say it.
func (s source) codes(path string, e ast.Expr) (codes []string, ok bool) {
	if code, ok := literal(e); ok {
		return []string{code}, true
	}
	name := s.written(e)
	if !strings.Contains(name, ".") {
		name = s.files[path].Name.Name + "." + name
	}
	if code, ok := s.texts[name]; ok {
		return []string{code}, true
	}
	place := path + " " + s.written(e)
	s.places[place] = true
	codes, ok = built[place]
	return codes, ok
}

// TestAllIsSaid: each code of the program has words, and no words are for a code that is gone.
func TestAllIsSaid(t *testing.T) {
	s, used := read(t), map[string]string{ // which makes them of what has no code
		reason.CodeOther: "crdt/reason", reason.CodeProtocol: "crdt/reason",
	}
	for _, path := range slices.Sorted(maps.Keys(s.files)) {
		ast.Inspect(s.files[path], func(n ast.Node) bool {
			call, ok := n.(*ast.CallExpr)
			if !ok || s.written(call.Fun) != "reason.New" {
				return true
			}
			codes, ok := s.codes(path, call.Args[0])
			if !ok {
				t.Errorf("%s: built does not say what can come of %s", s.lines.Position(n.Pos()), s.written(call.Args[0]))
			}
			for _, code := range codes {
				if e, said := words.English.Says[code]; !said {
					t.Errorf("%s: there are no words for %s", s.lines.Position(n.Pos()), code)
				} else if most := places(e); len(codes) == 1 && most > len(call.Args)-1 {
					t.Errorf("%s: the words for %s want %d arguments", s.lines.Position(n.Pos()), code, most)
				}
				used[code] = path
			}
			return true
		})
	}
	for place := range built {
		if !s.places[place] {
			t.Errorf("built speaks of %s, which stands nowhere", place)
		}
	}
	for _, code := range slices.Sorted(maps.Keys(words.English.Says)) {
		if used[code] == "" {
			t.Errorf("there are words for %s, which nothing says", code)
		}
	}
}

// places is how many arguments the words of a code speak of.
func places(e words.Entry) (most int) {
	for _, place := range regexp.MustCompile(`\{(\d+)`).FindAllStringSubmatch(e.Text+e.Hint, -1) {
		n, _ := strconv.Atoi(place[1])
		most = max(most, n+1)
	}
	return most
}
