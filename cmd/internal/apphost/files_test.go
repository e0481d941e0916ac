package apphost

import (
	"os"
	"path/filepath"
	"testing"
)

func TestAppFilesAreFoundNearProgram(t *testing.T) {
	for name, c := range map[string]struct{ program, app string }{
		"checkout or archive": {"bin/coop", "bin/phone"},
		"installed":           {"usr/bin/coop", "usr/share/coop-phone"},
		"macOS":               {"Coop.app/Contents/MacOS/coop", "Coop.app/Contents/Resources/phone"},
	} {
		t.Run(name, func(t *testing.T) {
			root, err := filepath.EvalSymlinks(t.TempDir())
			if err != nil {
				t.Fatal(err)
			}
			program, app, link := filepath.Join(root, c.program), filepath.Join(root, c.app), filepath.Join(root, "link")
			createFile(t, program)
			if got, want := FindFiles(program), filepath.Join(filepath.Dir(program), "phone"); got != want {
				t.Errorf("without the app: got %s, want %s", got, want)
			}
			for _, name := range requiredFiles {
				createFile(t, filepath.Join(app, name))
			}
			if err := os.Symlink(program, link); err != nil {
				t.Fatal(err)
			}
			for _, from := range []string{program, link} {
				if got := FindFiles(from); got != app {
					t.Errorf("from %s: got %s, want %s", from, got, app)
				}
			}
		})
	}
}

func createFile(t *testing.T, path string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		t.Fatal(err)
	}
}
