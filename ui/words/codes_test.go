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
	"coop/internal/lab/tier"
	"coop/ui/words"
)

// built lists the codes that are computed at run time. The key is a file and the first argument of reason.New as it is
// written there, and the value is every code that the expression can produce.
var built = map[string][]string{
	"cmd/coop/internal/cli/errors.go e.Code": {}, // rebuilds a reason that was created elsewhere
	"crdt/coop/forced_change_rules4.go code": {"reseat/few-signed", "reseat/few-signed-then"},
	"crdt/rules/member/state.go of":          {"coop/name", "member/name", "device/name"},
	"crdt/rules/proposal/effect.go code": {
		"amount/out-of-range", "effect/card-size", "effect/days", "effect/parts", "effect/people", "effect/text-length",
		"proposal/title-length", "vote/reason-length",
	},
	"node/service/orders/allowance.go code": {"allowance/would-wait", "allowance/own-would-wait"},
	"node/service/sales/sale_booking_answer.go code": {
		"task/cancel-booking", "task/refused-job", "task/tell-customer", "task/refusal-overruled",
	},
	"node/service/work/job_notifications.go code": {
		"job/news-visit", "job/news-booked", "job/news-off-visit", "job/news-booked-off", "job/news-cancelled",
		"job/news-booked-cancelled", "job/news-declined", "job/news-booked-declined",
	},
	"node/view/describe.go code":                         with(notable, ""),
	`node/view/describe.go code + "-noted"`:              with(notable, "-noted"),
	"node/service/computer/troubles.go kind":             with(troubleKinds, ""),
	`node/service/computer/troubles.go kind + "-means"`:  with(troubleKinds, "-means"),
	`node/service/computer/troubles.go kind + "-do"`:     with(troubleKinds, "-do"),
	`node/view/find.go what + "/none"`:                   with(append(either, found...), "/none"),
	`node/view/find.go what + "/several"`:                with(append(either, found...), "/several"),
	`node/view/find.go what + "/short-id"`:               with(found, "/short-id"),
	"node/view/names_doubts.go code":                     {"gone/left", "gone/expelled"},
	`node/view/names_doubts.go code + "-owing"`:          {"gone/left-owing", "gone/expelled-owing"},
	`node/service/tellers/tellers.go code + "connected"`: with([]string{"teller/", "teller/has-it-"}, "connected"),
	`node/service/tellers/tellers.go code + "reached"`:   with([]string{"teller/", "teller/has-it-"}, "reached"),
	`node/service/tellers/tellers.go code + "wrote"`:     with([]string{"teller/", "teller/has-it-"}, "wrote"),
	"node/service/notifications.go code":                 {"due/accept", "due/pay"},
	"node/service/market/listing.go code":                {"news/offers", "news/needs"},
	"node/service/decide/proposal.go code":               {"news/passed", "news/rejected", "news/withdrawn", "news/may-pay"},
	"node/format/pricelist/bnn.go code":                  {"supplier/bnn-partial", "supplier/bnn-no-end"},
	"node/format/pricelist/catalogue.go code": {
		"supplier/bnn-deposits", "supplier/bnn-specials", "supplier/case-weight", "supplier/hidden-rows",
		"supplier/more-doubts", "supplier/one-kilogram", "supplier/rounded", "supplier/sold-out",
	},
	"node/rollback/rollback.go code": {
		"home/moved", "home/records-gone", "home/put-back", "home/unasked", "home/copy-signed",
	},
}

// found lists the kinds of things that can be looked up by an ID prefix.
var found = []string{"listing", "comment", "proposal", "draft", "payment"}

// either lists the lookups that match two kinds of things.
var either = []string{"about", "content"}

// notable lists the record descriptions that have a variant with a note.
var notable = []string{
	"record/pays", "record/asks", "record/accepts", "record/declines", "record/cancels", "record/instalment",
	"record/votes", "record/shows",
}

// troubleKinds lists the values of coop.TroubleKind, and the kind that package computer adds.
var troubleKinds = []string{
	"trouble/tellers", "trouble/fork", "trouble/spent", "trouble/invite", "trouble/votes", "trouble/late",
	"trouble/gone", "trouble/void", "trouble/automerge",
}

func with(all []string, end string) (codes []string) {
	for _, begins := range all {
		codes = append(codes, begins+end)
	}
	return codes
}

// source is the parsed source of the program, without its tests.
type source struct {
	files  map[string]*ast.File // by path from the repository root
	texts  map[string]string    // string constants, keyed by "package.Name"
	lines  *token.FileSet
	places map[string]bool // the keys of built that were found in the source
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

// written returns the source text of an expression.
func (s source) written(e ast.Expr) string {
	var b bytes.Buffer
	_ = printer.Fprint(&b, s.lines, e) // writing to a buffer cannot fail
	return b.String()
}

// codes returns the codes that the first argument of a reason.New call can produce. ok is false if the argument is
// computed and is missing from built.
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

// TestCodesAndMessagesMatch checks that every reason code has a message, and that every message has a code that is in
// use.
func TestCodesAndMessagesMatch(t *testing.T) {
	tier.Long(t)
	s, used := read(t), map[string]string{ // package reason uses these for errors without a code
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
				t.Errorf("%s: add the codes that %s can produce to built", s.lines.Position(n.Pos()), s.written(call.Args[0]))
			}
			for _, code := range codes {
				if e, said := words.English.Says[code]; !said {
					t.Errorf("%s: %s has no message", s.lines.Position(n.Pos()), code)
				} else if most := places(e); len(codes) == 1 && most > len(call.Args)-1 {
					t.Errorf("%s: the message for %s needs %d arguments", s.lines.Position(n.Pos()), code, most)
				}
				used[code] = path
			}
			return true
		})
	}
	for place := range built {
		if !s.places[place] {
			t.Errorf("built lists %s, which is not in the source", place)
		}
	}
	for _, code := range slices.Sorted(maps.Keys(words.English.Says)) {
		if used[code] == "" {
			t.Errorf("%s has a message but is never used", code)
		}
	}
}

// places returns how many arguments a message needs.
func places(e words.Entry) (most int) {
	for _, place := range regexp.MustCompile(`\{(\d+)`).FindAllStringSubmatch(e.Text+e.Hint, -1) {
		n, _ := strconv.Atoi(place[1])
		most = max(most, n+1)
	}
	return most
}
