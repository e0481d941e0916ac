package main

import (
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// cacheDir has one file for each mutant that was caught, with the test's output.
const cacheDir = "bin/mutations"

// cacheFiles returns, by rule, the file whose existence shows that the mutant
// was caught with the current source.
func cacheFiles(all []mutation) (map[string]string, error) {
	hashes, files := map[string][]byte{}, map[string]string{}
	for _, m := range all {
		if hashes[m.pkg] == nil {
			var err error
			if hashes[m.pkg], err = hashSource(m.pkg); err != nil {
				return nil, err
			}
		}
		sum := sha256.Sum256(fmt.Appendf(nil, "%+v %x", m, hashes[m.pkg]))
		files[m.rule] = filepath.Join(cacheDir, fmt.Sprintf("%x", sum[:16]))
	}
	return files, nil
}

// hashSource hashes every file of this repository that the tests of pkg depend on.
func hashSource(pkg string) ([]byte, error) {
	out, err := exec.Command("go", "list", "-deps", "-test", "-f", "{{if not .Standard}}{{.Dir}}{{end}}", "./"+pkg).
		Output()
	if err != nil {
		return nil, fmt.Errorf("go list %s: %w", pkg, err)
	}
	root, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	h := sha256.New()
	for _, dir := range slices.Compact(slices.Sorted(strings.FieldsSeq(string(out)))) {
		if strings.HasPrefix(dir, root) {
			if err := hashPackage(h, dir); err != nil {
				return nil, err
			}
		}
	}
	err = hashFile(h, "go.sum")
	return h.Sum(nil), err
}

// hashPackage hashes the files in dir, and those in its subfolders that are
// not packages themselves, such as test data and embedded files.
func hashPackage(h io.Writer, dir string) error {
	return filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if !d.IsDir() {
			return hashFile(h, path)
		}
		if goFiles, _ := filepath.Glob(filepath.Join(path, "*.go")); path != dir && len(goFiles) > 0 {
			return filepath.SkipDir
		}
		return nil
	})
}

func hashFile(h io.Writer, path string) error {
	b, err := os.ReadFile(path)
	fmt.Fprintf(h, "%s %d\n%s", filepath.Base(path), len(b), b)
	return err
}
