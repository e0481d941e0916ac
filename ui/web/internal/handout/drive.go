package handout

import (
	"cmp"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"coop/crdt/reason"
)

// Drives returns the folders at which the desktop has probably mounted a removable drive.
func Drives() (all []string) {
	if runtime.GOOS == "windows" {
		for letter := 'D'; letter <= 'Z'; letter++ {
			if _, err := os.Stat(string(letter) + `:\`); err == nil {
				all = append(all, string(letter)+`:\`)
			}
		}
		return all
	}
	user := os.Getenv("USER")
	for _, parent := range []string{"/Volumes", "/media/" + user, "/run/media/" + user} {
		entries, _ := os.ReadDir(parent) // a system has at most one of them
		for _, entry := range entries {
			if entry.IsDir() && !strings.HasPrefix(entry.Name(), ".") { // a Mac's own disk is a link
				all = append(all, filepath.Join(parent, entry.Name()))
			}
		}
	}
	return all
}

// WriteDrive copies the programs into [Folder] on a drive, where those for other systems stay. Beside that folder it
// writes the files that texts returns by name, given all programs that the drive then has.
func (all Programs) WriteDrive(drive string, texts func(Programs) map[string]string) error {
	if strings.HasSuffix(drive, ":") {
		drive += string(filepath.Separator) // as people type a drive on Windows
	}
	root, err := os.OpenRoot(drive) // a link on the drive must not lead to this computer's files
	if err == nil {
		defer root.Close()
	}
	if err != nil || !filepath.IsAbs(drive) {
		return reason.New("handout/no-drive")
	}
	if err := all.writeInto(root, texts); err != nil {
		return reason.New("handout/not-written", err.Error())
	}
	return nil
}

func (all Programs) writeInto(root *os.Root, texts func(Programs) map[string]string) error {
	if err := root.MkdirAll(Folder, 0o755); err != nil {
		return err
	}
	for _, p := range all {
		name := filepath.Join(Folder, p.Name)
		if err := replaceFile(root, name, p.write); err != nil {
			return err
		}
		_ = root.Chtimes(name, p.modified, p.modified) // only helps to tell the newer of two packages
	}
	for name, text := range texts(packagesIn([]string{filepath.Join(root.Name(), Folder)}, "")) {
		err := replaceFile(root, name, func(w io.Writer) error {
			_, err := io.WriteString(w, text)
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// replaceFile gives a file its name only when it is whole, so that a full drive holds no broken program.
func replaceFile(root *os.Root, name string, write func(io.Writer) error) error {
	partial := name + ".partial"
	f, err := root.Create(partial)
	if err != nil {
		return err
	}
	defer root.Remove(partial)
	if err := cmp.Or(write(f), f.Sync(), f.Close()); err != nil {
		return err
	}
	return root.Rename(partial, name)
}
