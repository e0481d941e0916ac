// Package shelf holds the rules for the shop shelf.
package shelf

import "coop/crdt/table"

// State holds the shop shelf at one position in the log.
type State struct{}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any { return nil }
