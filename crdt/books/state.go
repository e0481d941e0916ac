// Package books holds the rules for levies, periods and shares.
package books

import "coop/crdt/table"

// State holds levies, periods and shares at one position in the log.
type State struct{}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any { return nil }
