package automerge

import (
	"crypto/rand"
	"encoding/binary"
	"encoding/json"
	"errors"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"coop/crdt/reason"
	"coop/node/files"
)

// The files in the bridge's folder. Those of a document start with its [key].
const (
	settingsFile  = "settings.json"
	logSuffix     = ".changes" // a copy, as a sequence of frames
	journalSuffix = ".journal" // the [journal] of a copy
	importsSuffix = ".imports" // the journal of imported files, which has only hashes
)

// store is the bridge's folder.
type store struct {
	dir  string
	held map[key]bool // the documents that have a copy
	settings
}

// settings keeps the address and the URLs the same after a restart.
type settings struct {
	On        bool `json:",omitempty"` // whether the bridge starts with the node
	Port      int
	Token     string
	Salt      string      // makes the URLs differ from those of other folders
	Discarded map[key]int // how many copies of a document have been discarded
}

func openStore(dir string) (*store, error) {
	s := &store{dir: dir, held: map[key]bool{}, settings: settings{Discarded: map[key]int{}}}
	if err := errors.Join(os.MkdirAll(dir, 0o700), files.SyncDir(filepath.Dir(dir))); err != nil {
		return nil, err
	}
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		ext := filepath.Ext(e.Name())
		if strings.HasPrefix(e.Name(), ".") { // left by a crash
			err = errors.Join(err, os.Remove(s.path(e.Name())))
		} else if ext == logSuffix || ext == journalSuffix {
			s.held[key(strings.TrimSuffix(e.Name(), ext))] = true
		}
	}
	if err != nil {
		return nil, err
	}
	if s.readJSON(settingsFile, &s.settings) != nil || s.Salt == "" { // apps then get a new address and new URLs
		s.settings = settings{Salt: rand.Text(), Discarded: map[key]int{}}
	}
	return s, nil
}

func (s *store) setOn(on bool) error {
	changed := s.settings
	changed.On = on
	if err := s.writeJSON(settingsFile, changed); err != nil {
		return reason.New("automerge/failed", err)
	}
	s.settings = changed
	return nil
}

func (s *store) path(name string) string { return filepath.Join(s.dir, name) }

// readFile treats a missing file as an empty one.
func (s *store) readFile(name string) ([]byte, error) {
	b, err := os.ReadFile(s.path(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return b, err
}

func (s *store) writeFile(name string, b []byte) error {
	return errors.Join(files.Write(s.path(name), b), files.SyncDir(s.dir))
}

func (s *store) readJSON(name string, into any) error {
	b, err := s.readFile(name)
	if b == nil || err != nil {
		return err
	}
	return json.Unmarshal(b, into)
}

func (s *store) writeJSON(name string, v any) error {
	b, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return s.writeFile(name, b)
}

// remove deletes a copy, and gives its document a new URL.
func (s *store) remove(k key) error {
	err := errors.Join(os.RemoveAll(s.path(string(k)+logSuffix)), os.RemoveAll(s.path(string(k)+journalSuffix)))
	if err == nil {
		delete(s.held, k)
	}
	s.Discarded[k]++
	return errors.Join(err, s.writeJSON(settingsFile, s.settings))
}

// A frame has a length and a checksum, both of the rest. Then come a byte that says whether the copy has unsettled
// changes, and changes in Automerge's format.
const frameHeaderLen = 8

func encodeFrame(changes []byte, unsettled bool) []byte {
	b := append(make([]byte, frameHeaderLen+1), changes...)
	if unsettled {
		b[frameHeaderLen] = 1
	}
	binary.BigEndian.PutUint32(b, uint32(len(b)-frameHeaderLen))
	binary.BigEndian.PutUint32(b[4:], crc32.ChecksumIEEE(b[frameHeaderLen:]))
	return b
}

// decodeFrames stops at the first frame that is incomplete or damaged.
func decodeFrames(b []byte) (changes []byte, unsettled bool) {
	for len(b) > frameHeaderLen {
		n := int64(binary.BigEndian.Uint32(b))
		sum := binary.BigEndian.Uint32(b[4:])
		rest := b[frameHeaderLen:]
		if n == 0 || n > int64(len(rest)) || crc32.ChecksumIEEE(rest[:n]) != sum {
			break
		}
		changes = append(changes, rest[1:n]...)
		unsettled = rest[0] == 1
		b = rest[n:]
	}
	return changes, unsettled
}

func (s *store) readLog(k key) (changes []byte, unsettled bool, err error) {
	b, err := s.readFile(string(k) + logSuffix)
	changes, unsettled = decodeFrames(b)
	return changes, unsettled, err
}

func (s *store) replaceLog(k key, changes []byte, unsettled bool) error {
	s.held[k] = true
	return s.writeFile(string(k)+logSuffix, encodeFrame(changes, unsettled))
}

// appendLog adds changes durably. After an error, the log must be replaced.
func (s *store) appendLog(k key, changes []byte, unsettled bool) error {
	f, err := os.OpenFile(s.path(string(k)+logSuffix), os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	_, err = f.Write(encodeFrame(changes, unsettled))
	return errors.Join(err, f.Sync(), f.Close())
}
