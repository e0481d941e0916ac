package coop_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// To compile and link a test takes longer than to run it. So one program holds all broken functions beside the whole
// ones, and a variable of the environment says which rule is broken: mutant schemata (Untch, Offutt and Harrold, 1993).
const mutantVariable = "COOP_MUTANT"

// overlay has what the compiler reads in place of files, by their paths.
type overlay map[string][]byte

// schemata returns a source in which each of the rules can be broken. Those that stand outside of any function, such as
// constants, need a program each: it returns them apart.
func schemata(t *testing.T, rules []mutation) (source overlay, within, apart []mutation) {
	t.Helper()
	source = overlay{}
	branches := map[string]map[int]string{} // by file, and by the place where they come in
	for _, m := range rules {
		pkg, at, branch := m.branch(t)
		if branch == "" {
			apart = append(apart, m)
			continue
		}
		if within = append(within, m); branches[m.file] == nil {
			branches[m.file] = map[int]string{}
		}
		branches[m.file][at] += branch
		source[filepath.Join(filepath.Dir(m.file), "mutant.go")] = fmt.Appendf(nil,
			"package %s\nimport \"os\"\nvar brokenRule = os.Getenv(%q)\n", pkg, mutantVariable)
	}
	for file, all := range branches {
		b := read(t, file)
		for _, at := range slices.Backward(slices.Sorted(maps.Keys(all))) {
			b = slices.Insert(b, at, []byte(all[at])...)
		}
		source[file] = b
	}
	return source, within, apart
}

// branch returns a statement that runs the broken function in place of the whole one, and the place in the file where
// it belongs; "" if the rule does not stand within one function.
func (m mutation) branch(t *testing.T) (pkg string, at int, branch string) {
	t.Helper()
	if filepath.Ext(m.file) != ".go" {
		return "", 0, ""
	}
	whole, broken := read(t, m.file), m.broken(t)
	f, err := parser.ParseFile(token.NewFileSet(), m.file, whole, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	text := func(n ast.Node) string { return string(whole[n.Pos()-f.FileStart : n.End()-f.FileStart]) }
	for _, decl := range f.Decls {
		fn, ok := decl.(*ast.FuncDecl)
		if !ok || hidesType(fn) {
			continue
		}
		at = int(fn.Body.Lbrace-f.FileStart) + 1
		body, sameBefore := bytes.CutPrefix(broken, whole[:at])
		body, sameBehind := bytes.CutSuffix(body, whole[fn.Body.Rbrace-f.FileStart:])
		if sameBefore && sameBehind {
			// By the directives the compiler names the rule whose new lines are wrong.
			return f.Name.Name, at, fmt.Sprintf("\n//line %s:1\nif brokenRule == %[1]q { %s }\n//line %s:%d\n",
				m.rule, instead(fn.Type, body, text), m.file, bytes.Count(whole[:at], []byte("\n"))+1)
		}
	}
	return "", 0, ""
}

// hidesType reports whether a parameter or result is called as a type in the signature, which then cannot be said again
// inside the function.
func hidesType(fn *ast.FuncDecl) bool {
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

// instead returns a statement that ends a function by another body. That body has parameters and results of its own, so
// that := and defer mean in it what they would mean in the function.
func instead(fn *ast.FuncType, body []byte, text func(ast.Node) string) string {
	var params, args []string
	for _, field := range fn.Params.List {
		of := text(field.Type)
		if many, ok := field.Type.(*ast.Ellipsis); ok {
			of = "[]" + text(many.Elt)
		}
		for _, name := range field.Names {
			if name.Name != "_" {
				params, args = append(params, name.Name+" "+of), append(args, name.Name)
			}
		}
	}
	in, given := strings.Join(params, ", "), strings.Join(args, ", ")
	if fn.Results == nil {
		return fmt.Sprintf("func(%s) {%s}(%s); return", in, body, given)
	}
	return fmt.Sprintf("return func(%s) %s {%s}(%s)", in, text(fn.Results), body, given)
}

// program is the tests of a package, compiled.
type program struct {
	path, pkg string
	env       []string
}

// build compiles the tests of a package. The source stays as it is.
func (o overlay) build(t *testing.T, pkg string) program {
	t.Helper()
	dir, replace := t.TempDir(), map[string]string{}
	for file, b := range o {
		path, err := filepath.Abs(file)
		if err != nil {
			t.Fatal(err)
		}
		replace[path] = filepath.Join(dir, fmt.Sprint(len(replace)))
		write(t, replace[path], b)
	}
	list, _ := json.Marshal(map[string]any{"Replace": replace})
	write(t, filepath.Join(dir, "overlay"), list)
	p := program{filepath.Join(dir, "test"), pkg, append(os.Environ(),
		"GOFLAGS="+os.Getenv("GOFLAGS")+" -overlay="+filepath.Join(dir, "overlay"), // also for what a test builds
		"RAPID_NOFAILFILE=true", // nothing is left in the source
	)}
	build := exec.Command("go", "test", "-vet=off", "-ldflags=-s -w", "-c", "-o", p.path, "./"+pkg)
	build.Env = p.env
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%s does not compile: %v\n%s", pkg, err, out)
	}
	return p
}

// run runs tests with a rule broken; "": with none. The error says that they are red.
func (p program) run(rule, tests string, flags ...string) ([]byte, error) {
	test := exec.Command(p.path, append(flags, "-test.run", tests)...)
	test.Dir, test.Env = p.pkg, append(slices.Clip(p.env), mutantVariable+"="+rule)
	return test.CombinedOutput()
}

func read(t *testing.T, file string) []byte {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// write makes a file, and the folder for it.
func write(t *testing.T, file string, b []byte) {
	t.Helper()
	err := os.MkdirAll(filepath.Dir(file), 0o755)
	if err == nil {
		err = os.WriteFile(file, b, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
}
