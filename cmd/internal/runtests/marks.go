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
	"slices"
	"strings"
)

// findMarked returns the tests that have one of the marks, and their packages in the order of the patterns.
// Finding none is an error, because running them would pass without checking anything.
func findMarked(goTool string, patterns, marks []string) (packages, tests []string, err error) {
	list := exec.Command(goTool, "list", "-find", "-json=ImportPath,Dir,TestGoFiles,XTestGoFiles")
	list.Args, list.Stderr = append(list.Args, patterns...), os.Stderr
	out, err := list.Output()
	if err != nil {
		return nil, nil, fmt.Errorf("go list: %w", err)
	}
	for d := json.NewDecoder(bytes.NewReader(out)); d.More(); {
		var p struct {
			ImportPath, Dir           string
			TestGoFiles, XTestGoFiles []string
		}
		if err := d.Decode(&p); err != nil {
			return nil, nil, err
		}
		for _, file := range slices.Concat(p.TestGoFiles, p.XTestGoFiles) {
			found, err := markedInFile(filepath.Join(p.Dir, file), marks)
			if err != nil {
				return nil, nil, err
			}
			if len(found) > 0 {
				packages, tests = append(packages, p.ImportPath), append(tests, found...)
			}
		}
	}
	if len(tests) == 0 {
		return nil, nil, fmt.Errorf("no test in %s is marked %s", patterns, strings.Join(marks, " or "))
	}
	return slices.Compact(packages), tests, nil
}

func markedInFile(path string, marks []string) (tests []string, err error) {
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	for _, decl := range file.Decls {
		if fn, ok := decl.(*ast.FuncDecl); ok && hasMark(fn, marks) {
			tests = append(tests, fn.Name.Name)
		}
	}
	return tests, nil
}

func hasMark(fn *ast.FuncDecl, marks []string) bool {
	for n := range ast.Preorder(fn) {
		if s, ok := n.(*ast.SelectorExpr); ok && slices.Contains(marks, s.Sel.Name) && types.ExprString(s.X) == "tier" {
			return true
		}
	}
	return false
}
