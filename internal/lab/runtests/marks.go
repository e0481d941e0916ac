package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
)

// testedPackage is a package with the functions in its test files.
type testedPackage struct {
	path  string
	funcs []*ast.FuncDecl
}

// readPackages returns the packages that match the patterns, in their order.
func readPackages(goTool string, patterns []string) (all []testedPackage, err error) {
	list := exec.Command(goTool, "list", "-find", "-json=ImportPath,Dir,TestGoFiles,XTestGoFiles")
	list.Args, list.Stderr = append(list.Args, patterns...), os.Stderr
	out, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	for d := json.NewDecoder(bytes.NewReader(out)); d.More(); {
		var p struct {
			ImportPath, Dir           string
			TestGoFiles, XTestGoFiles []string
		}
		if err := d.Decode(&p); err != nil {
			return nil, err
		}
		tested := testedPackage{path: p.ImportPath}
		for _, name := range slices.Concat(p.TestGoFiles, p.XTestGoFiles) {
			path := filepath.Join(p.Dir, name)
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
			if err != nil {
				return nil, err
			}
			for _, decl := range file.Decls {
				if fn, ok := decl.(*ast.FuncDecl); ok {
					tested.funcs = append(tested.funcs, fn)
				}
			}
		}
		all = append(all, tested)
	}
	return all, nil
}

// findMarked returns the tests that have one of the marks, and their packages.
func findMarked(all []testedPackage, marks []string) (packages, tests []string) {
	for _, p := range all {
		for _, fn := range p.funcs {
			if hasMark(fn, marks) {
				packages, tests = append(packages, p.path), append(tests, fn.Name.Name)
			}
		}
	}
	return slices.Compact(packages), tests
}

// findOrdinary leaves out the packages that would skip all their tests, because linking one takes seconds.
func findOrdinary(all []testedPackage) (packages []string) {
	for _, p := range all {
		if len(p.funcs) == 0 || slices.ContainsFunc(p.funcs, isOrdinary) {
			packages = append(packages, p.path)
		}
	}
	return packages
}

var testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)

func isOrdinary(fn *ast.FuncDecl) bool {
	if !testName.MatchString(fn.Name.Name) || fn.Name.Name == "TestMain" {
		return false
	}
	if len(fn.Body.List) == 0 {
		return true
	}
	first, isCall := fn.Body.List[0].(*ast.ExprStmt)
	return !isCall || !slices.Contains([]string{"tier.Long(t)", "tier.Repetition(t)"}, types.ExprString(first.X))
}

func hasMark(fn *ast.FuncDecl, marks []string) bool {
	for n := range ast.Preorder(fn) {
		if s, ok := n.(*ast.SelectorExpr); ok && slices.Contains(marks, s.Sel.Name) && types.ExprString(s.X) == "tier" {
			return true
		}
	}
	return false
}
