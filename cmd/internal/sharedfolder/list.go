package sharedfolder

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"coop/crdt/record"
	"coop/node/files"
)

// List returns the paths of the co-op's sync files that are beside own, the path of this device's file. It deletes
// this device's unfinished files.
func List(own string, coop record.ID) (others []string, err error) {
	others, _, err = list(own, coop)
	return others, err
}

// list is like [List], and also returns the names of the sync files that iCloud has replaced with hidden stand-ins.
func list(own string, coop record.ID) (others, placeholders []string, err error) {
	dir := filepath.Dir(own)
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, nil, err
	}
	for _, f := range entries {
		path := filepath.Join(dir, f.Name())
		standsFor, isStandIn := strings.CutSuffix(strings.TrimPrefix(f.Name(), "."), ".icloud")
		switch {
		case strings.HasPrefix(f.Name(), files.Unfinished(own)):
			_ = os.Remove(path)
		case !HoldsData(f.Type()):
		case isStandIn:
			if standsFor != filepath.Base(own) && mayBeBundleOf(coop, standsFor) {
				placeholders = append(placeholders, standsFor)
			}
		case path != own && mayBeBundleOf(coop, f.Name()):
			others = append(others, path)
		}
	}
	return others, placeholders, nil
}

// HoldsData reports whether a file is safe to read, unlike a named pipe, which could block forever. On Windows, Go
// reports the files of OneDrive and similar programs as irregular, because they are reparse points.
func HoldsData(mode os.FileMode) bool { return (mode &^ os.ModeIrregular).IsRegular() }

// mayBeBundleOf reports whether a file's name suggests a sync file of the co-op. People and programs add to the name
// when they copy a file, and "bundle write" takes any name. Hidden files are unfinished, or metadata.
func mayBeBundleOf(coop record.ID, name string) bool {
	name = strings.ToLower(name)
	if strings.HasPrefix(name, ".") || !strings.Contains(name, ".bundle") {
		return false
	}
	named := coopInName.FindStringSubmatch(name)
	return named == nil || named[1] == coop.Short()
}

// coopInName matches the co-op's part of a [computerapi.BundleName].
var coopInName = regexp.MustCompile(`coop-([a-z2-7]{8})-`)
