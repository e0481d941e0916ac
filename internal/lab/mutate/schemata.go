package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Compiling and linking a test takes longer than running it. One binary
// therefore holds every mutated function next to its original, and this
// environment variable selects the active mutant. The technique is known as
// mutant schemata (Untch, Offutt and Harrold, 1993).
const mutantVariable = "COOP_MUTANT"

// An overlay maps file paths to the contents that the compiler reads instead.
type overlay map[string][]byte

// errBroken marks a row whose edit does not apply or does not compile.
var errBroken = errors.New("broken row")

// A plan says how each mutant is built. Its maps are keyed by rule.
type plan struct {
	switched map[string]branch // these share a binary; any other that is not broken needs its own
	broken   map[string]error
}

// newPlan switches every mutation inside a function body. Others, such as a
// changed constant, cannot be switched.
func newPlan(all []mutation) plan {
	p := plan{map[string]branch{}, map[string]error{}}
	for _, m := range all {
		if b, err := m.branch(); err != nil {
			p.broken[m.rule] = fmt.Errorf("%w: %w", errBroken, err)
		} else if b.code != "" {
			p.switched[m.rule] = b
		}
	}
	return p
}

// compilable returns the schemata, after dropping the branches that keep them from compiling.
func (p plan) compilable(dir string) (overlay, error) {
	for {
		source, err := p.schemata()
		if err != nil {
			return nil, err
		}
		if err := source.check(dir); err == nil || !p.drop(err.Error()) {
			return source, err
		}
	}
}

// drop removes the branches that the compiler's output blames, and reports whether there were any.
func (p plan) drop(output string) bool {
	before := len(p.switched)
	for rule := range p.switched {
		blame := regexp.MustCompile(regexp.QuoteMeta("<"+rule+">") + `:\d+: (.*)`)
		if at := blame.FindStringSubmatch(output); at != nil {
			p.broken[rule] = fmt.Errorf("%w: %s", errBroken, at[1])
			delete(p.switched, rule)
		}
	}
	if len(p.switched) == before {
		// Some errors, such as an initialization cycle, name no rule. Separate builds will tell.
		maps.DeleteFunc(p.switched, func(_ string, b branch) bool {
			return strings.Contains(output, path.Dir(b.file)+"\n") // the heading of a package's errors
		})
	}
	return len(p.switched) < before
}

// schemata returns source in which each branch can be switched on.
func (p plan) schemata() (overlay, error) {
	source := overlay{}
	branches := map[string]map[int]string{} // by file and insertion offset
	for _, rule := range slices.Sorted(maps.Keys(p.switched)) {
		b := p.switched[rule]
		if branches[b.file] == nil {
			branches[b.file] = map[int]string{}
		}
		branches[b.file][b.offset] += b.code
		// The file sorts first, so its variable is set before any other initializer runs a mutated function.
		source[filepath.Join(filepath.Dir(b.file), "0mutant.go")] = fmt.Appendf(nil,
			"package %s\nimport \"os\"\nvar brokenRule = os.Getenv(%q)\n", b.pkg, mutantVariable)
	}
	for file, byOffset := range branches {
		b, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		for _, offset := range slices.Backward(slices.Sorted(maps.Keys(byOffset))) {
			b = slices.Insert(b, offset, []byte(byOffset[offset])...)
		}
		source[file] = b
	}
	return source, nil
}

// A branch is a statement that runs a mutated function body instead of the original.
type branch struct {
	file   string
	pkg    string // name of the file's package
	offset int    // where to insert the statement
	code   string
}

// branch returns m as a branch, or the zero value if m is not confined to one function body.
func (m mutation) branch() (branch, error) {
	original, mutated, err := m.apply()
	if err != nil || filepath.Ext(m.file) != ".go" {
		return branch{}, err
	}
	if _, err := parser.ParseFile(token.NewFileSet(), m.file, mutated, parser.SkipObjectResolution); err != nil {
		return branch{}, err
	}
	f, err := parser.ParseFile(token.NewFileSet(), m.file, original, parser.SkipObjectResolution)
	if err != nil {
		return branch{}, err
	}
	text := func(n ast.Node) string { return string(original[n.Pos()-f.FileStart : n.End()-f.FileStart]) }
	for _, decl := range f.Decls {
		fn, ok := decl.(*ast.FuncDecl)
		if !ok || shadowsType(fn) {
			continue
		}
		offset := int(fn.Body.Lbrace-f.FileStart) + 1
		body, samePrefix := bytes.CutPrefix(mutated, original[:offset])
		body, sameSuffix := bytes.CutSuffix(body, original[fn.Body.Rbrace-f.FileStart:])
		if samePrefix && sameSuffix {
			// The line directives make the compiler name the rule if its new lines do not compile.
			code := fmt.Sprintf("\n//line <%s>:1\nif brokenRule == %[1]q { %s }\n//line %s:%d\n",
				m.rule, callBody(fn.Type, body, text), m.file, bytes.Count(original[:offset], []byte("\n"))+1)
			return branch{m.file, f.Name.Name, offset, code}, nil
		}
	}
	return branch{}, nil
}

// shadowsType reports whether a parameter or result has the name of a type in
// the signature. The signature then cannot be repeated inside the function.
func shadowsType(fn *ast.FuncDecl) bool {
	var names, types []string
	for _, field := range slices.Concat(fn.Type.Params.List, cmp.Or(fn.Type.Results, new(ast.FieldList)).List) {
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
		for n := range ast.Preorder(field.Type) {
			if id, ok := n.(*ast.Ident); ok {
				types = append(types, id.Name)
			}
		}
	}
	return slices.ContainsFunc(names, func(name string) bool { return slices.Contains(types, name) })
}

// callBody returns a statement that runs body and returns its results. The
// body gets its own parameters and results, so that := and defer behave as
// they would in the original function.
func callBody(fn *ast.FuncType, body []byte, text func(ast.Node) string) string {
	var params, args []string
	for _, field := range fn.Params.List {
		typ := text(field.Type)
		if variadic, ok := field.Type.(*ast.Ellipsis); ok {
			typ = "[]" + text(variadic.Elt)
		}
		for _, name := range field.Names {
			if name.Name != "_" {
				params, args = append(params, name.Name+" "+typ), append(args, name.Name)
			}
		}
	}
	in, given := strings.Join(params, ", "), strings.Join(args, ", ")
	if fn.Results == nil {
		return fmt.Sprintf("func(%s) {%s}(%s); return", in, body, given)
	}
	return fmt.Sprintf("return func(%s) %s {%s}(%s)", in, text(fn.Results), body, given)
}
