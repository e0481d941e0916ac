package store

// Dir returns the directory of the store, or of its copy.
func (s *Store) Dir() string { return s.dir }
