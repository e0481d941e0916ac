// Package deal holds the rules for deals, stock and reviews.
package deal

import "coop/crdt/table"

// State holds deals, stock and reviews at one position in the log.
type State struct{}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any { return nil }
