package locale

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// source holds the sentences of the coop command.
type source struct {
	t         *testing.T
	files     *token.FileSet
	constants map[string]ast.Expr
	sentences []sentence
}

// A sentence is a translation key and the place that uses it.
type sentence struct {
	key string
	at  token.Position
}

// calledName returns "Name" for a function of the kit or of the caller's package, and ".Name" for any other.
func calledName(call *ast.CallExpr) string {
	if method, ok := call.Fun.(*ast.SelectorExpr); ok && types.ExprString(method.X) != "cli" {
		return "." + method.Sel.Name
	}
	name, _, _ := strings.Cut(types.ExprString(call.Fun), "[") // without type arguments
	return strings.TrimPrefix(name, "cli.")
}

// translatedArgs returns the arguments of a call that the callee translates.
func translatedArgs(call *ast.CallExpr) (out []ast.Expr) {
	a := call.Args
	name := calledName(call)
	switch name {
	case "Msg", "UsageError", ".Tr", ".tr", ".Label", ".Note", ".ReadLine", ".ReadSecret":
		return a[:1]
	case ".Confirm":
		return a[:2]
	case "WithHint":
		return a[1:2]
	case "Failure":
		return a[1:3]
	case ".PrintSigned", ".PrintNextStepsFor":
		return a[1:]
	case ".Sign", ".CallAndConfirm":
		return a[2:]
	case ".SignAndDescribe", "SignCmd":
		return a[3:]
	case "FlagOrNil":
		return a[4:]
	case ".PrintTable":
		if headings, ok := a[0].(*ast.CompositeLit); ok {
			return headings.Elts
		}
	case ".PrintFields":
		for i := 0; i < len(a); i += 2 {
			out = append(out, a[i])
		}
	}
	if definesFlag.MatchString(name) && len(a) >= 3 {
		return a[len(a)-1:]
	}
	return out
}

// definesFlag matches the methods of pflag whose last argument is a flag's help.
var definesFlag = regexp.MustCompile(`^\.((Bool|String|Int|Uint|Float|Duration)\w*|VarP?)$`)

// readSource finds the sentences of package main and its internal packages.
func readSource(t *testing.T) *source {
	s := &source{t: t, files: token.NewFileSet(), constants: map[string]ast.Expr{}}
	names, _ := filepath.Glob("../*.go")
	internal, _ := filepath.Glob("../internal/*/*.go")
	if len(names) == 0 || len(internal) == 0 {
		t.Fatal("found no source files")
	}
	var files []*ast.File
	for _, name := range append(names, internal...) {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		f, err := parser.ParseFile(s.files, name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, f)
		ast.Inspect(f, s.noteConstants)
	}
	for _, f := range files {
		ast.Inspect(f, s.noteSentences)
	}
	return s
}

func (s *source) packageOf(n ast.Node) string {
	return filepath.Base(filepath.Dir(s.files.Position(n.Pos()).Filename))
}

func (s *source) noteConstants(n ast.Node) bool {
	if decl, ok := n.(*ast.GenDecl); ok && decl.Tok == token.CONST {
		for _, spec := range decl.Specs {
			spec := spec.(*ast.ValueSpec)
			for i, value := range spec.Values {
				s.constants[s.packageOf(spec)+"."+spec.Names[i].Name] = value
			}
		}
	}
	return true
}

func (s *source) noteSentences(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.CallExpr:
		for _, arg := range translatedArgs(n) {
			s.add(arg, false)
		}
	case *ast.CompositeLit:
		if n.Type == nil || !strings.HasPrefix(types.ExprString(n.Type), "cobra.") {
			break
		}
		for _, element := range n.Elts {
			if field, ok := element.(*ast.KeyValueExpr); ok {
				if name := types.ExprString(field.Key); name == "Short" || name == "Long" || name == "Title" {
					s.add(field.Value, name == "Long")
				}
			}
		}
	}
	return true
}

// add records the sentences that an expression stands for. It reports text that
// is put together before it is translated, because no key can match that.
func (s *source) add(e ast.Expr, byParagraph bool) {
	at := s.files.Position(e.Pos())
	if text, ok := s.constant(e); ok {
		parts := []string{text}
		if byParagraph {
			parts = strings.Split(text, "\n\n")
		}
		for _, part := range parts {
			if _, key, _ := splitKey(part); hasWords(key) {
				s.sentences = append(s.sentences, sentence{key, at})
			}
		}
		return
	}
	switch e := e.(type) {
	case *ast.BinaryExpr:
		s.t.Errorf("%s: concatenated text cannot be translated: use a format", at)
	case *ast.CallExpr:
		switch calledName(e) {
		case "Pluralize":
			s.add(e.Args[1], false)
			s.add(e.Args[2], false)
		case ".Sprintf":
			s.t.Errorf("%s: formatted text cannot be translated: use t.Tr", at)
		}
	}
}

// constant evaluates a constant string expression.
func (s *source) constant(e ast.Expr) (string, bool) {
	switch e := e.(type) {
	case *ast.BasicLit:
		text, err := strconv.Unquote(e.Value)
		return text, err == nil
	case *ast.Ident:
		return s.constant(s.constants[s.packageOf(e)+"."+e.Name])
	case *ast.SelectorExpr:
		return s.constant(s.constants[types.ExprString(e)])
	case *ast.BinaryExpr:
		left, leftOK := s.constant(e.X)
		right, rightOK := s.constant(e.Y)
		return left + right, leftOK && rightOK
	}
	return "", false
}

var (
	verb         = regexp.MustCompile(`%(?:\[(\d+)\])?([-+#0-9.]*[a-zA-Z%])`)
	word         = regexp.MustCompile(`\pL/?\pL`)
	onlyCommands = regexp.MustCompile(`^(\s*coop [^\n]*\n?)+$`)
)

// hasWords reports whether a key has anything to translate.
func hasWords(key string) bool {
	return word.MatchString(verb.ReplaceAllString(key, "")) && !onlyCommands.MatchString(key)
}
