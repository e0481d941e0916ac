//go:build !js

package store

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"

	"coop/crdt/reason"
)

// prepare inspects the directory before Badger opens it. Badger deletes tables
// that its manifest does not list, truncates logs at the first bad byte, and
// ends the process on a truncated table. If prepare finds damage, it changes
// nothing. Otherwise it saves whatever Badger might delete or truncate in
// opening/, and reports whether there was any. A cleanly closed store has none.
func prepare(dir string) (doubtful bool, err error) {
	db := filepath.Join(dir, recordsDir)
	entries, err := os.ReadDir(db)
	if err != nil {
		return false, classify(dir, err)
	}
	named, torn, err := readManifest(filepath.Join(db, badger.ManifestFilename))
	if err != nil {
		return false, damaged(dir, reason.New("file/unread", "records/MANIFEST", err))
	}
	unsafe := map[string]func(from, to string) error{}
	if torn {
		unsafe[badger.ManifestFilename] = copyFile
	}
	for _, f := range entries {
		id, isTable := table.ParseFileID(f.Name())
		isLog := filepath.Ext(f.Name()) == logExt
		info, err := f.Info()
		switch {
		case err != nil:
			return false, classify(dir, err)
		case f.IsDir():
		case isLog && info.Size() > 16*tableBytes:
			return false, damaged(dir, reason.New("file/cut", "records/"+f.Name()))
		case named == nil && (isTable || isLog):
			return false, damaged(dir, reason.New("file/missing", "records/MANIFEST"))
		case isTable && named[id]:
			if intact, _ := isTableIntact(filepath.Join(db, f.Name()), false); !intact {
				return false, damaged(dir, reason.New("file/cut", "records/"+f.Name()))
			}
		case isTable, info.Size() == 0: // Badger cannot open an empty log or value log
			unsafe[f.Name()] = os.Rename
		case isLog:
			unsafe[f.Name()] = copyFile
		}
	}
	if err := putAside(dir, unsafe); err != nil {
		return false, classify(dir, err)
	}
	_, err = os.Stat(filepath.Join(dir, openingDir)) // may be left from an Open that was killed
	return err == nil, nil
}

// readManifest returns the IDs of the tables listed in Badger's manifest, or nil
// if there is no manifest, and whether its end is torn.
func readManifest(path string) (named map[uint64]bool, torn bool, err error) {
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, err
	}
	defer f.Close()
	m, end, err := badger.ReplayManifestFile(f, 0, badger.DefaultOptions("").WithLogger(nil))
	named = make(map[uint64]bool, len(m.Tables))
	for id := range m.Tables {
		named[id] = true
	}
	size, _ := f.Seek(0, io.SeekEnd)
	return named, size != end, err
}

// putAside moves or copies files from records/ into a new directory in opening/.
func putAside(dir string, ways map[string]func(from, to string) error) error {
	if len(ways) == 0 {
		return nil
	}
	err := os.MkdirAll(filepath.Join(dir, openingDir), 0o700)
	if err != nil {
		return err
	}
	to, err := os.MkdirTemp(filepath.Join(dir, openingDir), "")
	for name, put := range ways {
		if err == nil {
			err = put(filepath.Join(dir, recordsDir, name), filepath.Join(to, name))
		}
	}
	return err
}

// keepAside preserves the files in opening/ after damage was found.
func keepAside(dir string) {
	err := os.Rename(filepath.Join(dir, openingDir), filepath.Join(dir, time.Now().Format(asideFormat)))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		slog.Error("store: cannot preserve the files set aside", "error", err)
	}
}

// copyFile copies a file without its trailing zeros, which make up most of a
// log.
func copyFile(from, to string) error {
	b, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return os.WriteFile(to, bytes.TrimRight(b, "\x00"), 0o600)
}

// checkComplete compares the records found with the number that was
// acknowledged, and reads them all if doubtful is set. If none is missing, it
// deletes the files that were set aside. If a damaged table explains what is
// missing, the store opens so that it can be repaired, and the files stay.
func (s *Store) checkComplete(doubtful bool) (err error) {
	if s.countFile, err = os.OpenFile(filepath.Join(s.dir, countFile), os.O_RDWR|os.O_CREATE, 0o600); err != nil {
		return classify(s.dir, err)
	}
	b, _ := io.ReadAll(io.LimitReader(s.countFile, 64))
	if n, err := strconv.Atoi(strings.TrimSpace(string(b))); err == nil && n > s.Count() {
		return damaged(s.dir, reason.New("store/lacks", s.Count(), n))
	}
	if doubtful {
		if err := s.verify(); err != nil {
			if reason.Is(s.checkTables(s.db.Tables()), Damaged) {
				return nil
			}
			return err
		}
	}
	s.writeCount()
	return classify(s.dir, errors.Join(s.countFile.Sync(), os.RemoveAll(filepath.Join(s.dir, openingDir))))
}

// writeCount records the number of acknowledged records. The file is not synced.
// After a power failure it may be behind or torn but is never ahead, so the
// check for lost records only gets weaker.
func (s *Store) writeCount() {
	if s.countFile == nil {
		return
	}
	if _, err := s.countFile.WriteAt(fmt.Appendf(nil, "%020d\n", s.Count()), 0); err != nil {
		slog.Error("store: cannot write the record count", "error", err)
	}
}
