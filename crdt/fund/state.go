// Package fund holds the rules for funds, expense claims and budget rounds.
package fund

import "coop/crdt/table"

// State holds funds, expense claims and budget rounds at one position in the log.
type State struct{}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any { return nil }
