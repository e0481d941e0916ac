package member

import "coop/crdt/table"

// Standing holds the membership tables that rules version 2 added.
type Standing struct{}

// Tables lists the tables, which package coop serializes once the co-op has adopted those rules.
func (s *Standing) Tables() []table.Any { return nil }
