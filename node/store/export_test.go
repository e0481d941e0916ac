package store

// Dir returns the directory of the store, or of its copy.
func (s *Store) Dir() string { return s.dir }

// OpenJournaled opens a store with a journal on any system. It calls synced with
// each file that it has made durable.
func OpenJournaled(dir string, synced func(path string)) (*Store, error) {
	s := &Store{dir: dir, journaled: true, onFileSynced: synced}
	return s, s.start()
}

// The journal's framing.
var EncodeFrame, DecodeFrames = encodeFrame, decodeFrames
