package desktop

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coop/crdt/reason"
)

// testSession returns a session in a temporary folder, and a function that sets
// the body of its systemctl, which is a shell script.
func testSession(t *testing.T) (Session, func(script string)) {
	dir := t.TempDir()
	t.Setenv("PATH", dir)
	setSystemctl := func(script string) {
		if err := os.WriteFile(filepath.Join(dir, "systemctl"), []byte("#!/bin/sh\n"+script), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	setSystemctl("")
	return Session{Getenv: func(string) string { return dir }}, setSystemctl
}

func serviceOf(t *testing.T, session Session, dir string) Service {
	t.Helper()
	s, err := session.Service(dir)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// TestSameNamedFoldersGetSeparateServices checks that folders with the same name get separate services.
func TestSameNamedFoldersGetSeparateServices(t *testing.T) {
	session, _ := testSession(t)
	dirs := []string{"/ana/my coop", "/bo/my coop", "/ana/my-coop"}
	for _, dir := range dirs {
		if replaced, err := serviceOf(t, session, dir).Install(t.Context()); replaced || err != nil {
			t.Fatalf("%s: replaced %v, %v", dir, replaced, err)
		}
	}
	if err := serviceOf(t, session, "/never/my coop").Remove(t.Context(), true); err != nil {
		t.Fatal(err)
	}
	for _, dir := range dirs {
		s := serviceOf(t, session, dir)
		if !s.Installed() || !strings.Contains(s.definition(), "\nRestartSec=") {
			t.Errorf("%s has the unit %q", dir, s.definition())
		}
		if err := s.Remove(t.Context(), true); err != nil || serviceOf(t, session, dir).Installed() {
			t.Errorf("%s is still installed: %v", dir, err)
		}
	}
}

// TestFailedReinstallKeepsOldService checks that replacing a service is reported, and that a failed
// attempt keeps the old one.
func TestFailedReinstallKeepsOldService(t *testing.T) {
	session, setSystemctl := testSession(t)
	s := serviceOf(t, session, "/ana/coop")
	for i, step := range []struct {
		flag     string
		replaced bool
	}{{"--relay", false}, {"--relay", false}, {"--archive", true}} {
		if replaced, err := s.Install(t.Context(), step.flag); err != nil || replaced != step.replaced {
			t.Errorf("step %d: replaced %v, %v", i, replaced, err)
		}
	}
	setSystemctl("exit 1")
	if _, err := s.Install(t.Context()); !reason.Is(err, "desktop/systemd") || !slices.Equal(s.Flags(), []string{"--archive"}) {
		t.Errorf("after %v the unit is %q", err, s.definition())
	}
}

func TestControlCharactersAreRefused(t *testing.T) {
	session, _ := testSession(t)
	for dir, flag := range map[string]string{"/ana/a\nUser=bo": "--relay", "/ana/a": "--announce=a\rb"} {
		s := serviceOf(t, session, dir)
		_, err := s.Install(t.Context(), flag)
		if !reason.Is(err, "desktop/control-character") || s.definition() != "" {
			t.Errorf("%q %q: %v, and the unit is %q", dir, flag, err, s.definition())
		}
	}
}
