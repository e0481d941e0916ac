// Package sources tells Go's test cache which files a test uses through another process.
//
// The cache knows only the files that the test itself opens. A test that builds a program, or runs a script, would
// otherwise be reported as passed after the program has changed. The cache records nothing before [testing.M.Run].
package sources

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// A module is a part of the output of "go list".
type module struct {
	GoMod   string
	Main    bool
	Replace *module
}

// A listed is a package as "go list" describes it.
type listed struct {
	Dir    string
	Module *module

	GoFiles, CgoFiles, CFiles, HFiles, SFiles []string
	IgnoredGoFiles                            []string // an edit to a build constraint can add one to the program
	EmbedFiles                                []string
}

const listedFields = "Dir,Module,GoFiles,CgoFiles,CFiles,HFiles,SFiles,IgnoredGoFiles,EmbedFiles"

// Note makes the test depend on everything that some packages are built from. The arguments are those of "go list",
// and env has the variables that the build adds to the environment.
func Note(env []string, args ...string) error {
	var problems strings.Builder
	list := exec.Command("go", slices.Concat([]string{"list", "-e", "-deps", "-json=" + listedFields}, args)...)
	list.Env = append(os.Environ(), env...)
	list.Stderr = &problems
	out, err := list.Output()
	if err != nil {
		return fmt.Errorf("listing the sources of %s: %w\n%s", args, err, &problems)
	}
	for all := json.NewDecoder(bytes.NewReader(out)); all.More(); {
		var p listed
		if err := all.Decode(&p); err != nil {
			return err
		}
		// The files of other modules never change, and go.mod has their versions.
		if p.Module != nil && (p.Module.Main || p.Module.Replace != nil) {
			p.note()
		}
	}
	return nil
}

func (p listed) note() {
	noteFile(p.Module.GoMod)
	noteFile(p.Dir) // its time changes when a file is added
	for _, name := range slices.Concat(p.GoFiles, p.CgoFiles, p.CFiles, p.HFiles, p.SFiles, p.IgnoredGoFiles) {
		noteFile(filepath.Join(p.Dir, name))
	}
	for _, name := range p.EmbedFiles {
		for ; name != "."; name = filepath.Dir(name) {
			noteFile(filepath.Join(p.Dir, name))
		}
	}
}

// noteFile has the cache record a file's size and time, or that it is missing.
func noteFile(path string) { _, _ = os.Stat(path) }

// NoteFolder makes the test depend on all files in and below a folder. It leaves out installed npm packages, whose
// versions are in a lock file.
func NoteFolder(dir string) error {
	// The cache records the size and time of each entry of a folder that is read.
	return filepath.WalkDir(dir, func(_ string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Name() == "node_modules" {
			return filepath.SkipDir
		}
		return err
	})
}
