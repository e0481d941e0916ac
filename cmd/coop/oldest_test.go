package main_test

import (
	"archive/zip"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

var keepHome = flag.String("keep-home", "", "write a home of this version into testdata/homes, under this name")

// TestOlderHomes opens the home that each release left in testdata/homes, and goes on in it.
func TestOlderHomes(t *testing.T) {
	t.Parallel()
	h := onStreet(t)
	if *keepHome != "" {
		h.keepHome(filepath.Join("testdata", "homes", *keepHome+".zip"))
	}
	kept, _ := filepath.Glob("testdata/homes/*.zip")
	if len(kept) == 0 {
		t.Fatal("there is no older home")
	}
	for _, file := range kept {
		old, err := zip.OpenReader(file)
		if err != nil {
			t.Fatal(err)
		}
		defer old.Close()
		name := filepath.Base(file)
		if err := os.CopyFS(h.home(name), old); err != nil {
			t.Fatal(err)
		}
		os.Chmod(filepath.Join(h.home(name), "secrets"), 0o600)
		h.coop(name, "device", "trust", "--yes") // it was moved
		h.coop(name, "pay", "treasury", "1")
		shown := h.coop(name, "ledger") + h.coop(name, "listing", "list") + h.coop(name, "proposal", "list", "--status", "passed")
		for _, want := range []string{"-3.50", "Bread", "Picnic"} {
			if !strings.Contains(shown, want) {
				t.Errorf("%s shows no %q:\n%s", name, want, shown)
			}
		}
	}
}

func (h harm) keepHome(file string) {
	h.coop("Ana", "found", "--name", "Willow Street", "--as", "Ana", "--device", "laptop")
	h.coop("Ana", "listing", "add", "--offer", "--title", "Bread")
	h.coop("Ana", "pay", "treasury", "2.5")
	h.coop("Ana", "vote", h.coop("Ana", "proposal", "open", "--title", "Picnic", "--text", "By the river", "--quiet"), "yes")
	var b strings.Builder
	w := zip.NewWriter(&b)
	if err := errors.Join(w.AddFS(os.DirFS(h.home("Ana"))), w.Close()); err != nil {
		h.t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(b.String()), 0o644); err != nil {
		h.t.Fatal(err)
	}
}
