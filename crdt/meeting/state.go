// Package meeting holds the rules for meetings.
package meeting

import "coop/crdt/table"

// State holds meetings at one position in the log.
type State struct{}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any { return nil }
