package member

import "coop/crdt/reason"

// CheckCoopName returns an error unless a co-op can have this name.
func CheckCoopName(name string) error { return checkName(nameOfCoop, name) }

// RenameCoop gives the co-op a name that has passed [CheckCoopName]. Its ID does not depend on its present name.
func (s *State) RenameCoop(name string) error {
	if name == s.Name {
		return reason.New("coop/name-kept", name)
	}
	s.Name = name
	return nil
}
