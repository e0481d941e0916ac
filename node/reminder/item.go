package reminder

import (
	"time"

	"coop/crdt/record"
)

// Kind says where an [Item] comes from.
type Kind int

// The kinds of items, the most urgent first.
const (
	Deadline Kind = iota // something under "Ending soon"
	Task                 // a task on Home
	Event                // any other notification
)

// Item is one thing that a member can be reminded of.
type Item struct {
	Key     string // stays the same for as long as the member need not be told again
	Kind    Kind
	Topic   string
	About   record.ID // its subject, or zero
	General bool      // whether it is an event that is announced to everyone
	Text    string
	Until   time.Time // when a deadline ends, or zero
}
