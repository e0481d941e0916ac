// Package order holds the rules for suppliers and collective orders.
package order

import "coop/crdt/table"

// State holds suppliers and collective orders at one position in the log.
type State struct{}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any { return nil }
