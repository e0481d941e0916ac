package compat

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

	"coop/cmd/phone/site"
	"coop/internal/lab/sources"
	"coop/internal/lab/tier"
)

// listed is a package as "go list" describes it.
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

// TestProgramTypeChecksForOtherSystems type-checks the program for the systems that it is released for without C, and
// the phone's app. That takes seconds, where compiling them takes minutes.
func TestProgramTypeChecksForOtherSystems(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for _, system := range []string{"windows", "darwin", "js"} {
		t.Run(system, func(t *testing.T) {
			program := "coop/cmd/coop"
			env := []string{"GOOS=" + system, "GOARCH=amd64", "CGO_ENABLED=0"}
			if system == "js" {
				program = "coop/cmd/phone"
				env = site.Environment()
			}
			check(t, sources.Note(env, program))
			list := exec.Command("go", "list", "-buildvcs=false", "-deps", "-json=ImportPath,Dir,GoFiles,ImportMap", program)
			list.Env = append(os.Environ(), env...)
			out, err := list.Output()
			check(t, err)
			files, checked := token.NewFileSet(), map[string]*types.Package{"unsafe": types.Unsafe}
			for all := json.NewDecoder(bytes.NewReader(out)); all.More(); {
				l := listed{checked: checked}
				check(t, all.Decode(&l))
				if checked[l.ImportPath] == nil {
					checked[l.ImportPath] = l.typeCheck(t, files)
				}
			}
		})
	}
}

// typeCheck reports the errors in one of Coop's packages. Of a library, it reads only the declarations.
func (l listed) typeCheck(t *testing.T, set *token.FileSet) *types.Package {
	var files []*ast.File
	for _, name := range l.GoFiles {
		f, err := parser.ParseFile(set, filepath.Join(l.Dir, name), nil, parser.SkipObjectResolution)
		check(t, err)
		files = append(files, f)
	}
	ours := strings.HasPrefix(l.ImportPath, "coop/")
	config := types.Config{Importer: l, IgnoreFuncBodies: !ours, Error: func(err error) {
		if ours {
			t.Error(err)
		}
	}}
	pkg, _ := config.Check(l.ImportPath, set, files, nil)
	return pkg
}
