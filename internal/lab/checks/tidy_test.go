// These tests check the structure that ARCHITECTURE.md describes: the single owner of each large library, the purity
// of crdt, and the form of the source.

package checks

import (
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"unicode/utf8"
)

// owners maps each large library to the only package that may import it.
var owners = map[string]string{
	"github.com/dgraph-io/badger":        "node/store",
	"github.com/automerge/automerge-go":  "crdt/document",
	"github.com/libp2p/":                 "sync/p2p",
	"github.com/quic-go/":                "sync/p2p",
	"github.com/SherClockHolmes/":        "node/push",
	"github.com/emersion/":               "internal/lab/mailtest",
	"github.com/coder/websocket":         "sync/pipe",
	"github.com/huin/goupnp":             "sync/fromhome/portmap",
	"github.com/pion/":                   "sync/pipe",
	"github.com/multiformats/":           "sync/p2p",
	"golang.org/x/net/dns/":              "sync/p2p",
	"golang.org/x/net/ipv":               "sync/p2p",
	"golang.org/x/net/html":              "ui/web/internal/kit",
	"github.com/fxamacker/cbor":          "crdt/record",
	"github.com/oasisprotocol":           "crdt/record",
	"filippo.io/edwards25519":            "crdt/record",
	"github.com/zalando/go-keyring":      "node/keys",
	"filippo.io/age":                     "internal/envelope",
	"golang.org/x/crypto/":               "internal/envelope",
	"github.com/tidwall/btree":           "crdt/table",
	"go.mau.fi/util":                     "crdt/lookalike",
	"github.com/klauspost/compress/zstd": "sync/wire",
	"github.com/spf13/":                  "cmd/coop",
	"github.com/yuin/goldmark":           "ui/internal/markdown",
	"github.com/microcosm-cc/bluemonday": "ui/internal/markdown",
	"github.com/piglig/go-qr":            "ui/web/internal/shared",
	"github.com/xuri/excelize":           "node/format/sheet",
	"golang.org/x/image/":                "node/format/picture",
	"github.com/bep/imagemeta":           "node/format/picture",
	"github.com/makiuchi-d/gozxing":      "ui/web/internal/shared",
}

// impure lists the imports that deterministic packages must not have.
var impure = []string{"os", "net", "log", "math/rand", "crypto/rand", "sync", "context", "runtime", "syscall", "io/ioutil", "path/filepath"}

// readsClock are the functions of package time that read a clock or wait.
var readsClock = []string{"Now", "Since", "Until", "Sleep", "After", "AfterFunc", "NewTimer", "NewTicker", "Tick"}

type file struct {
	path, dir string
	test      bool
	ast       *ast.File
}

func parseAll(t *testing.T) []file {
	t.Helper()
	files, err := parseOnce()
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// sourcesIn returns the files other than tests in and below some folders. It ends the test if a folder has none, so
// that a check cannot pass because its files have moved.
func sourcesIn(t *testing.T, folders ...string) (found []file) {
	t.Helper()
	for _, folder := range folders {
		before := len(found)
		for _, f := range parseAll(t) {
			if !f.test && isIn(f.dir, folder) {
				found = append(found, f)
			}
		}
		if len(found) == before {
			t.Fatalf("%s has no source files", folder)
		}
	}
	return found
}

// isIn reports whether dir is the folder or lies below it.
func isIn(dir, folder string) bool { return dir == folder || strings.HasPrefix(dir, folder+"/") }

var parseOnce = sync.OnceValues(func() (files []file, err error) {
	err = filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := d.Name()
		hidden := name != "." && strings.HasPrefix(name, ".")
		if d.IsDir() && (name == "testdata" || name == "node_modules" || hidden) {
			return filepath.SkipDir
		}
		if d.IsDir() || !strings.HasSuffix(name, ".go") {
			return nil
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments)
		if err != nil {
			return err
		}
		files = append(files, file{path, filepath.ToSlash(filepath.Dir(path)), strings.HasSuffix(name, "_test.go"), parsed})
		return nil
	})
	return files, err
})

func imports(f file) []string {
	var paths []string
	for _, spec := range f.ast.Imports {
		path, _ := strconv.Unquote(spec.Path.Value)
		paths = append(paths, path)
	}
	return paths
}

// names reports whether path equals a pattern, or is below one that ends in a slash.
func names(patterns []string, path string) bool {
	return slices.ContainsFunc(patterns, func(p string) bool {
		return p == path || strings.HasSuffix(p, "/") && strings.HasPrefix(path, p)
	})
}

func TestLargeLibrariesHaveOneImporter(t *testing.T) {
	for _, f := range parseAll(t) {
		for _, path := range imports(f) {
			for library, owner := range owners {
				hosts := (f.dir == "cmd/internal/hosting" && strings.Contains(path, "/crypto/acme")) ||
					(f.dir == "sync/fromhome/portmap" && strings.HasSuffix(path, "/go-netroute"))
				forTests := f.test || f.dir == "ui/web/internal/webtest" || f.dir == "internal/sim/frozen"
				parsesLoomio := f.dir == "node/format/movein" && path == "golang.org/x/net/html"
				commands := owner == "cmd/coop" && strings.HasPrefix(f.dir, "cmd/coop/internal/")
				encrypts := f.dir == "crdt/rules/proposal/internal/elgamal" && path == "filippo.io/edwards25519"
				bridges := f.dir == "ui/automerge/engine" && strings.HasSuffix(library, "/automerge-go") ||
					f.dir == "ui/automerge" && (strings.HasSuffix(library, "/websocket") || strings.HasSuffix(library, "/cbor"))
				if strings.HasPrefix(path, library) && f.dir != owner && !bridges && !forTests && !commands && !encrypts && !hosts && !parsesLoomio {
					t.Errorf("%s imports %s, which only %s may", f.path, path, owner)
				}
			}
		}
	}
}

func TestDeterministicPackagesDoNoIO(t *testing.T) {
	for _, f := range sourcesIn(t, "crdt", "sync/replica", "sync/wire") {
		pure := isIn(f.dir, "crdt")
		for _, path := range imports(f) {
			seeded := path == "math/rand/v2" && !pure // a seeded source that the caller hands over
			if !seeded && (slices.Contains(impure, path) || names([]string{"os/", "net/", "log/", "math/rand/", "sync/"}, path)) && !excepted(f, path) {
				t.Errorf("%s imports %s: this package must not do I/O", f.path, path)
			}
		}
		ast.Inspect(f.ast, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.GoStmt:
				t.Errorf("%s starts a goroutine", f.path)
			case *ast.SelectorExpr:
				if pkg, ok := n.X.(*ast.Ident); ok && pkg.Name == "time" && slices.Contains(readsClock, n.Sel.Name) {
					t.Errorf("%s reads the clock: time.%s", f.path, n.Sel.Name)
				}
			}
			return true
		})
	}
}

// excepted reports whether a pure file may have an impure import. Automerge and tables manage
// memory that the garbage collector cannot see, and readers share decoded rows and lazy values.
func excepted(f file, path string) bool {
	return slices.Contains(map[string][]string{
		"crdt/document/automerge.go": {"runtime"},
		"crdt/lazy/lazy.go":          {"sync"},
		"crdt/table/cache.go":        {"runtime", "sync/atomic"},
		"crdt/table/tree.go":         {"sync/atomic"},
	}[filepath.ToSlash(f.path)], path)
}

// TestLazyPatternsCompile finds a wrong pattern that the program would otherwise notice only on its first use.
func TestLazyPatternsCompile(t *testing.T) {
	found := 0
	for _, f := range parseAll(t) {
		for n := range ast.Preorder(f.ast) {
			call, ok := n.(*ast.CallExpr)
			if !ok || types.ExprString(call.Fun) != "lazy.Regexp" {
				continue
			}
			found++
			pattern, err := types.Eval(token.NewFileSet(), nil, token.NoPos, types.ExprString(call.Args[0]))
			if err == nil {
				_, err = regexp.Compile(constant.StringVal(pattern.Value))
			}
			if err != nil {
				t.Errorf("%s: %v", f.path, err)
			}
		}
	}
	if found == 0 {
		t.Error("found no pattern")
	}
}

func TestNoPackageHasInitFunction(t *testing.T) {
	for _, f := range parseAll(t) {
		for _, decl := range f.ast.Decls {
			if fn, ok := decl.(*ast.FuncDecl); ok && !f.test && fn.Recv == nil && fn.Name.Name == "init" {
				t.Errorf("%s has an init function", f.path)
			}
		}
	}
}

func TestEveryPackageHasComment(t *testing.T) {
	commented := map[string]bool{}
	for _, f := range parseAll(t) {
		if !f.test {
			commented[f.dir] = commented[f.dir] || f.ast.Doc != nil
		}
	}
	for dir, ok := range commented {
		if !ok {
			t.Errorf("package %s has no package comment", dir)
		}
	}
	for _, name := range []string{"util", "common", "types", "models", "helpers"} {
		for dir := range commented {
			if filepath.Base(dir) == name {
				t.Errorf("package %s needs a more specific name", dir)
			}
		}
	}
}

// TestLowerLayersNameNoCommands checks that no package below the CLI names a command or a flag, because it
// cannot know which interface the user has. Such packages return codes, which ui/words translates.
func TestLowerLayersNameNoCommands(t *testing.T) {
	typed := regexp.MustCompile(`\bcoop [a-z]| coop"$|--[a-z]`) // "update coop" too
	for _, f := range parseAll(t) {
		isExempt := slices.Contains([]string{"ui/words", "ui/web/fetch", "ui/automerge"}, f.dir)
		if f.test || isExempt || isIn(f.dir, "cmd") || isIn(f.dir, "internal/lab") {
			continue
		}
		ast.Inspect(f.ast, func(n ast.Node) bool {
			if s, ok := n.(*ast.BasicLit); ok && s.Kind == token.STRING && typed.MatchString(s.Value) {
				t.Errorf("%s: %s names a command or flag", f.path, s.Value)
			}
			return true
		})
	}
}

// maxLineWidth limits lines outside tests. A tab counts as four characters.
const maxLineWidth = 120

// tables is a generated file with long lines.
const tables = "crdt/text/tables.go"

func TestLinesFitAPage(t *testing.T) {
	for _, f := range parseAll(t) {
		if f.test || filepath.ToSlash(f.path) == tables {
			continue
		}
		b, err := os.ReadFile(f.path)
		if err != nil {
			t.Fatal(err)
		}
		for i, line := range strings.Split(string(b), "\n") {
			if n := utf8.RuneCountInString(strings.ReplaceAll(line, "\t", "    ")); n > maxLineWidth {
				t.Errorf("%s:%d has %d characters, more than %d", f.path, i+1, n, maxLineWidth)
			}
		}
	}
}
