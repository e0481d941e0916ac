// Package shift holds the rules for work shifts.
package shift

import "coop/crdt/table"

// State holds work shifts at one position in the log.
type State struct{}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any { return nil }
