// Package archive stores imported history: the signed records of other co-ops, such
// as a predecessor, kept for reading.
//
// The records are in files outside the store. The state machine, peers and sync
// files never see them, so they cannot affect a balance or a vote. This package
// does not verify them; callers do so before [Shelf.Keep] and after [Shelf.Evidence].
package archive

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/parse"
	"coop/node/files"
)

// Shelf is the directory that holds imported history. Each co-op has two files,
// named after its ID: the exported records and a [Label].
type Shelf string

// ShelfIn returns the shelf of the data folder dir, which need not be open.
func ShelfIn(dir string) Shelf { return Shelf(filepath.Join(dir, "past")) }

// Label summarizes an imported co-op, so that listing it needs no verification.
type Label struct {
	ID      record.ID `json:"id"`
	Name    string    `json:"name"`
	Records int       `json:"records"`
	Latest  time.Time `json:"latest"` // when its tellers (validators) last signed a record
}

const (
	labelFile    = ".json"
	evidenceFile = ".evidence"
)

func (s Shelf) path(id record.ID, ending string) string {
	return filepath.Join(string(s), id.String()+ending)
}

// All returns the labels that can be read. Importing a file again repairs a damaged label.
func (s Shelf) All() []Label {
	all, folder := []Label{}, os.DirFS(string(s))
	names, _ := fs.Glob(folder, "*"+labelFile) // the pattern is well formed
	for _, name := range names {
		var l Label
		if b, err := fs.ReadFile(folder, name); err == nil && json.Unmarshal(b, &l) == nil {
			all = append(all, l)
		}
	}
	return all
}

// Find returns the co-op with the given name or ID prefix. It fails unless exactly one matches.
func (s Shelf) Find(typed string) (Label, error) {
	name, prefix := strings.TrimSpace(typed), parse.Prefix(typed) // there are so few that any length will do
	found := slices.DeleteFunc(s.All(), func(l Label) bool {
		return name == "" || (!strings.EqualFold(l.Name, name) && !strings.HasPrefix(l.ID.String(), prefix))
	})
	if len(found) != 1 {
		return Label{}, reason.New("past/unknown", typed)
	}
	return found[0], nil
}

// Keep stores a verified export. It replaces an earlier export of the same co-op,
// and fails if that one has more records.
func (s Shelf) Keep(l Label, evidence []byte) error {
	if kept, err := s.Find(l.ID.String()); err == nil && kept.Records > l.Records {
		return reason.New("past/older")
	}
	label, err := json.Marshal(l)
	if err == nil {
		err = os.MkdirAll(string(s), 0o700)
	}
	if err == nil {
		err = files.Write(s.path(l.ID, evidenceFile), evidence)
	}
	if err == nil {
		err = errors.Join(files.Write(s.path(l.ID, labelFile), label), files.SyncDir(string(s)))
	}
	if err != nil {
		return reason.New("file/unwritten", string(s), err)
	}
	return nil
}

// Evidence returns the stored export of a co-op. The caller must verify it again.
func (s Shelf) Evidence(id record.ID) ([]byte, error) {
	b, err := os.ReadFile(s.path(id, evidenceFile))
	if err != nil {
		return nil, reason.New("file/unread", string(s), err)
	}
	return b, nil
}

// Remove deletes a co-op's history. The label goes last, so that a crash cannot
// leave records that are no longer listed.
func (s Shelf) Remove(id record.ID) error {
	for _, ending := range []string{evidenceFile, labelFile} {
		if err := os.RemoveAll(s.path(id, ending)); err != nil {
			return reason.New("file/unwritten", string(s), err)
		}
	}
	return nil
}
