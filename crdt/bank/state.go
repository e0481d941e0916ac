// Package bank holds the rules for bank and cash accounts.
package bank

import "coop/crdt/table"

// State holds bank and cash accounts at one position in the log.
type State struct{}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any { return nil }
