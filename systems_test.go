package coop_test

import (
	"bytes"
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// listed is a package as the go command lists it.
type listed struct {
	ImportPath, Dir string
	GoFiles         []string
	ImportMap       map[string]string
	checked         map[string]*types.Package
}

func (l listed) Import(path string) (*types.Package, error) {
	if vendored, ok := l.ImportMap[path]; ok {
		path = vendored
	}
	return l.checked[path], nil
}

// TestOtherSystems checks the types of the program as it is for other systems, without C. That takes seconds; to
// compile it, as `make release` does, takes minutes.
func TestOtherSystems(t *testing.T) {
	for _, system := range []string{"windows", "darwin"} {
		list := exec.Command("go", "list", "-deps", "-json=ImportPath,Dir,GoFiles,ImportMap", "./cmd/coop")
		list.Env = append(os.Environ(), "GOOS="+system, "GOARCH=amd64", "CGO_ENABLED=0")
		out, err := list.Output()
		if err != nil {
			t.Fatalf("%s: %v", system, err)
		}
		checked, set := map[string]*types.Package{"unsafe": types.Unsafe}, token.NewFileSet()
		for all := json.NewDecoder(bytes.NewReader(out)); all.More(); {
			l := listed{checked: checked}
			if err := all.Decode(&l); err != nil {
				t.Fatal(err)
			}
			if checked[l.ImportPath] == nil {
				if checked[l.ImportPath], err = l.check(set); err != nil {
					t.Fatalf("%s: %v", system, err)
				}
			}
		}
	}
}

func (l listed) check(set *token.FileSet) (*types.Package, error) {
	var files []*ast.File
	for _, name := range l.GoFiles {
		f, err := parser.ParseFile(set, filepath.Join(l.Dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		files = append(files, f)
	}
	config := types.Config{Importer: l, IgnoreFuncBodies: !strings.HasPrefix(l.ImportPath, "coop/")}
	return config.Check(l.ImportPath, set, files, nil)
}
