// Package past keeps the signed records of other co-ops in a home, as history to be read. They lie in files beside the
// store: no fold, peer or bundle sees them, so they change no balance and no vote.
package past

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
	"coop/node/files"
)

// Shelf is the folder. Each co-op has two files in it, named by its id: its evidence, and its label.
type Shelf string

// ShelfIn returns the shelf of the data folder dir, which need not be open.
func ShelfIn(dir string) Shelf { return Shelf(filepath.Join(dir, "past")) }

// Label is what a list says of a co-op, so that it need not check all records of each.
type Label struct {
	ID      record.ID `json:"id"`
	Name    string    `json:"name"`
	Records int       `json:"records"`
	Latest  time.Time `json:"latest"` // when its tellers last wrote
}

const (
	labelFile    = ".json"
	evidenceFile = ".evidence"
)

func (s Shelf) path(id record.ID, ending string) string {
	return filepath.Join(string(s), id.String()+ending)
}

// All returns the labels that can be read. To import a file again mends one that cannot.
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

// Find returns the one co-op that has a name, or an id that begins so.
func (s Shelf) Find(typed string) (Label, error) {
	found := slices.DeleteFunc(s.All(), func(l Label) bool {
		return typed == "" || !strings.EqualFold(l.Name, typed) && !strings.HasPrefix(l.ID.String(), typed)
	})
	if len(found) != 1 {
		return Label{}, reason.New("past/unknown", typed)
	}
	return found[0], nil
}

// Keep keeps evidence that was checked. It takes the place of what was kept of that co-op, unless that had more.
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

// Evidence returns what was kept, to be checked anew.
func (s Shelf) Evidence(id record.ID) ([]byte, error) {
	b, err := os.ReadFile(s.path(id, evidenceFile))
	if err != nil {
		return nil, reason.New("file/unread", string(s), err)
	}
	return b, nil
}

// Remove takes a co-op off the shelf; its label last, so that no crash leaves records that nobody can find.
func (s Shelf) Remove(id record.ID) error {
	for _, ending := range []string{evidenceFile, labelFile} {
		if err := os.RemoveAll(s.path(id, ending)); err != nil {
			return reason.New("file/unwritten", string(s), err)
		}
	}
	return nil
}
