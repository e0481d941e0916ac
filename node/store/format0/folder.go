package format0

import (
	"encoding/json"
	"os"
	"path/filepath"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/keys"
	"coop/node/store"
)

// Folder is the content of a format-0 data folder.
type Folder struct {
	Secrets keys.Secrets
	Coop    *Coop // nil if the folder holds no records
}

// IsFolder reports whether dir is a format-0 data folder.
func IsFolder(dir string) bool { return reason.Is(keys.CheckFormat(dir), keys.OldFormat) }

// ReadFolder reads the format-0 data folder dir without changing it. It fails
// while the old program has the folder open.
func ReadFolder(dir string) (*Folder, error) {
	if keys.Busy(dir) {
		return nil, reason.New("upgrade/running", dir)
	}
	f, path := &Folder{}, filepath.Join(dir, "secrets")
	b, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(b, &f.Secrets)
	}
	if err != nil {
		return nil, reason.New("file/unread", path, err)
	}
	records, anchors, err := readStore(filepath.Join(dir, "store"))
	if err != nil || len(records) == 0 {
		return f, err
	}
	f.Coop, err = apply(records, anchors)
	return f, err
}

// readStore returns the records and epoch anchors in a store. Both formats use
// the same keys. Badger writes to any database that it opens, so this opens a copy.
func readStore(dir string) (records []*record.Record, anchors []record.ID, err error) {
	s, err := store.OpenFixed(dir, reason.New("upgrade/read-only"))
	if err != nil {
		return nil, nil, err
	}
	defer s.Close()
	for pos := range s.Count() {
		r, err := s.Record(pos)
		if err != nil {
			return nil, nil, err
		}
		records = append(records, r)
	}
	b, err := s.Small("anchors")
	if err == nil && b != nil {
		err = record.Unmarshal(b, &anchors)
	}
	return records, anchors, err
}
