// Package handout passes Coop's own program on to other computers, on a drive or over the local network. It knows
// nothing of any co-op, so its [Server] cannot reveal an invitation.
package handout

import (
	"archive/zip"
	"compress/flate"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"
)

// Folder is the name of the folder in which programs travel.
const Folder = "coop-programs"

type system struct{ id, label string }

// systems lists what releases are built for, by the end of a package's name.
var systems = []system{
	{"windows-amd64", "Windows"}, {"darwin-arm64", "Mac (Apple)"}, {"darwin-amd64", "Mac (Intel)"},
	{"linux-amd64", "Linux (PC)"}, {"linux-arm64", "Linux (ARM)"},
}

// A Program is an archive with Coop for one system.
type Program struct {
	Name   string // the archive's file name
	System string // the system's name for people

	path     string
	modified time.Time
	running  bool // whether path is the executable, which is packed on demand
}

// Programs is what a computer or a drive has on offer.
type Programs []Program

// Find returns the running program, and the newest package for each system that was built or came with it.
func Find(executable, userDir string) Programs {
	if target, err := filepath.EvalSymlinks(executable); err == nil {
		executable = target
	}
	id := runtime.GOOS + "-" + runtime.GOARCH
	own := Program{Name: "coop-" + id + ".zip", System: id, path: executable, running: true}
	if i := slices.IndexFunc(systems, func(s system) bool { return s.id == id }); i >= 0 {
		own.System = systems[i].label
	}
	dir := filepath.Dir(executable)
	dirs := []string{filepath.Join(dir, "release"), filepath.Join(dir, "..", "share", Folder)} // built, or installed
	if userDir != "" {
		dirs = append(dirs, filepath.Join(userDir, Folder))
	}
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if filepath.Base(dir) == Folder { // it was unpacked among the others
			dirs = append(dirs, dir)
		}
	}
	return append(Programs{own}, packagesIn(dirs, own.Name)...)
}

// packagesIn returns the newest package for each system, other than the one named except. It follows no links.
func packagesIn(dirs []string, except string) Programs {
	newest := make(Programs, len(systems))
	for _, dir := range dirs {
		entries, _ := os.ReadDir(dir) // most of them do not exist
		for _, entry := range entries {
			name := entry.Name()
			i := slices.IndexFunc(systems, func(s system) bool {
				return strings.HasSuffix(name, "-"+s.id+".zip") || strings.HasSuffix(name, "-"+s.id+".tar.gz")
			})
			if i < 0 || name == except || !strings.HasPrefix(name, "coop-") || !entry.Type().IsRegular() {
				continue
			}
			if info, err := entry.Info(); err == nil && info.ModTime().After(newest[i].modified) {
				newest[i] = Program{name, systems[i].label, filepath.Join(dir, name), info.ModTime(), false}
			}
		}
	}
	return slices.DeleteFunc(newest, func(p Program) bool { return p.Name == "" })
}

// Missing names the systems for which there is no program, separated by commas.
func (all Programs) Missing() string {
	var labels []string
	for _, s := range systems {
		if !slices.ContainsFunc(all, func(p Program) bool { return p.System == s.label }) {
			labels = append(labels, s.label)
		}
	}
	return strings.Join(labels, ", ")
}

// write writes the archive. The running program is packed too, because neither a download nor a usual drive keeps a
// file executable.
func (p Program) write(w io.Writer) error {
	if !p.running {
		f, err := os.Open(p.path)
		if err != nil {
			return err
		}
		defer f.Close()
		_, err = io.Copy(w, f)
		return err
	}
	z := zip.NewWriter(w)
	z.RegisterCompressor(zip.Deflate, func(w io.Writer) (io.WriteCloser, error) {
		return flate.NewWriter(w, flate.BestSpeed)
	})
	dir := filepath.Dir(p.path)
	name := "coop"
	companions := []string{"LICENSE", "NOTICES.txt"}
	if runtime.GOOS == "windows" {
		name, companions = "coop.exe", append(companions, "Start Coop.exe")
	} else if parent, ok := strings.CutSuffix(dir, appContents+"MacOS"); ok {
		dir, name = parent, appContents+"MacOS/coop"
		companions = []string{
			appContents + "Info.plist", appContents + "MacOS/launch", appContents + "Resources/coop.icns",
		}
	}
	if err := addFile(z, name, p.path); err != nil {
		return err
	}
	for _, name := range companions {
		if err := addFile(z, name, filepath.Join(dir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return z.Close()
}

// appContents is the folder of the application for macOS.
const appContents = "Coop.app/Contents/"

func addFile(z *zip.Writer, name, path string) error {
	info, err := os.Stat(path)
	if err != nil {
		return err
	}
	header := &zip.FileHeader{Name: name, Method: zip.Deflate, Modified: info.ModTime()}
	header.SetMode(info.Mode())
	w, err := z.CreateHeader(header)
	if err != nil {
		return err
	}
	return Program{path: path}.write(w)
}
