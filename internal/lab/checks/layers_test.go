package checks

import (
	"path"
	"slices"
	"strings"
	"testing"
)

// Each list below has folders from the lowest to the highest. A package may not import one that is later in a list
// that has both. A folder that ends in a slash includes everything below it.
var (
	layers = []string{"crdt/", "internal/", "sync/", "node/", "ui/", "cmd/"}

	engine = []string{"crdt/record", "crdt/history", "crdt/document", "crdt/consensus", "crdt/rules/", "crdt/coop"}

	transport = []string{"sync/wire", "sync/replica", "sync/bundle", "sync/fromhome/", "sync/pipe", "sync/p2p/"}

	services = slices.Concat(
		[]string{"node/format/", "node/view", "node/search", "node/command", "node/edit"},
		below("node/service", `peers tellers messages decide people accounts debts tax payments banking books work
			payroll networks market orders billing sales years computer`),
		[]string{"node/service", "node/sample", "node"},
	)

	apiAreas = slices.Concat(
		[]string{"ui/words", "ui/api"},
		below("ui/api", "booksapi ordersapi marketapi decideapi peopleapi computerapi networkapi allapi"),
		[]string{"ui/web/", "ui/automerge/"},
	)

	pageAreas    = below("ui/web/internal", "kit shared market orders decide books people computer home")
	commandAreas = below("cmd/coop/internal", "layout cli shared market orders decide books people computer")
)

func below(parent, names string) (folders []string) {
	for name := range strings.FieldsSeq(names) {
		folders = append(folders, parent+"/"+name+"/")
	}
	return folders
}

// covers reports whether an entry of a list includes the package in dir.
func covers(entry, dir string) bool {
	folder, withBelow := strings.CutSuffix(entry, "/")
	return dir == folder || (withBelow && isIn(dir, folder))
}

func placeIn(list []string, dir string) int {
	return slices.IndexFunc(list, func(entry string) bool { return covers(entry, dir) })
}

func isEquipment(dir string) bool {
	return isIn(dir, "internal/lab") || isIn(dir, "internal/sim") || path.Base(dir) == "webtest"
}

// ownImports calls visit for each import of one of our packages by a file of the product.
func ownImports(t *testing.T, visit func(f file, imported string)) {
	t.Helper()
	for _, f := range sourcesIn(t, "crdt", "internal", "sync", "node", "ui", "cmd") {
		for _, path := range imports(f) {
			if imported, ours := strings.CutPrefix(path, "coop/"); ours && !isEquipment(f.dir) {
				visit(f, imported)
			}
		}
	}
}

func TestImportsPointDown(t *testing.T) {
	for _, list := range [][]string{layers, engine, transport, services, apiAreas, pageAreas, commandAreas} {
		for _, entry := range list {
			sourcesIn(t, strings.TrimSuffix(entry, "/"))
		}
		ownImports(t, func(f file, imported string) {
			if from := placeIn(list, f.dir); from >= 0 && placeIn(list, imported) > from {
				t.Errorf("%s imports %s, which is above it", f.path, imported)
			}
		})
	}
}

func TestEveryServiceAndAreaHasItsPlace(t *testing.T) {
	for _, f := range sourcesIn(t, "node/service", "ui/api") {
		if placeIn(services, f.dir) < 0 && placeIn(apiAreas, f.dir) < 0 && !isIn(f.dir, "ui/api/internal") {
			t.Errorf("%s: add its package to the services or the apiAreas", f.path)
		}
	}
}

func TestProductImportsNoTestEquipment(t *testing.T) {
	ownImports(t, func(f file, imported string) {
		if isEquipment(imported) && f.dir != "cmd/bench" {
			t.Errorf("%s imports %s, which is for tests", f.path, imported)
		}
	})
}

// TestAreasAreIndependent leaves out computer and home, which gather from the others.
func TestAreasAreIndependent(t *testing.T) {
	for _, parent := range []string{"ui/web/internal", "cmd/coop/internal"} {
		areas := below(parent, "market orders decide books people network")
		ownImports(t, func(f file, imported string) {
			from, to := placeIn(areas, f.dir), placeIn(areas, imported)
			if from >= 0 && to >= 0 && from != to {
				t.Errorf("%s imports the area %s", f.path, imported)
			}
		})
	}
}

func TestProhibitedImports(t *testing.T) {
	for _, p := range []struct{ from, to, why string }{
		{"crdt/", "crdt/lookalike", "its tables change with a library, so no rule may depend on it"},
		{"node/store/format0/internal/", "crdt/rules/", "the rules of format 0 are frozen"},
		{"node/store/format0/internal/", "crdt/consensus", "the rules of format 0 are frozen"},
		{"node/store/format0/internal/", "crdt/document", "the rules of format 0 are frozen"},
		{"node/store/format0/internal/", "crdt/coop", "the rules of format 0 are frozen"},
		{"node/", "sync/p2p/", "a node knows its network only as an interface"},
		{"ui/", "sync/p2p/", "only a program chooses the network"},
	} {
		sourcesIn(t, strings.TrimSuffix(p.from, "/"), strings.TrimSuffix(p.to, "/"))
		ownImports(t, func(f file, imported string) {
			if covers(p.from, f.dir) && covers(p.to, imported) {
				t.Errorf("%s imports %s: %s", f.path, imported, p.why)
			}
		})
	}
}
