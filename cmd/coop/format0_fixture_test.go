package main_test

import (
	"archive/zip"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

// format0Archive holds data folders, exports and answers that release 3a2c32c
// produced. Ana, Bo and Cleo share a co-op, and Dee has one of her own.
const format0Archive = "../../testdata/releases/3a2c32c/coop.zip"

var format0Members = []string{"ana", "bo", "cleo"}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// unpackFormat0 returns a fresh copy of the fixture, with the current program.
func unpackFormat0(t *testing.T) testDir {
	t.Helper()
	h := testDir{t, shortDir(t), program(t)}
	archive, err := zip.OpenReader(format0Archive)
	check(t, err)
	defer archive.Close()
	check(t, os.CopyFS(h.dir, archive))
	check(t, filepath.WalkDir(h.dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return errors.Join(err, os.Chmod(path, 0o700))
		}
		return os.Chmod(path, 0o600)
	}))
	return h
}

// The parts of the old program's answers that the tests compare.
type (
	format0Ledger struct {
		Balances []struct{ Who, Unit, Balance, Reserved, Limit string }
		Payments []struct {
			ID, From, To, Amount, Unit, Note, Status string
			Request                                  bool
		}
	}
	format0Comment  struct{ Author, Text string }
	format0Proposal struct {
		ID, Title, Text, Rule, Status, Author string
		Needed, Yes, No, Abstain              int
		Votes                                 []struct{ Member, Option, Reason string }
		Comments                              []format0Comment
	}
	format0Proposals struct {
		Proposals []format0Proposal
		Drafts    []struct{ Title, Text, Owner string }
	}
	format0Listing struct {
		ID, Kind, Status, Title, Text, Category, Price, Owner string
		Tags                                                  []string
		Comments                                              []format0Comment
	}
	format0Audit struct {
		Coop, Leader string
		Records      int
		Committed    int `json:"minuted"`
		Ledger       format0Ledger
		Proposal     format0Proposal
	}
)

// readAnswer returns an answer that the old program gave.
func readAnswer[T any](h testDir, name string) (out T) {
	h.t.Helper()
	b, err := os.ReadFile(h.home(name + ".json"))
	check(h.t, errors.Join(err, json.Unmarshal(b, &out)))
	return out
}
