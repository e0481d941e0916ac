package desk

import (
	"time"

	"coop/crdt/document"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// Here is what is to be said of this computer, whatever it holds.
type Here struct {
	Joined bool             // this node shows and serves what it holds, and its person can write
	Known  bool             // what is held can be shown: this node is in the co-op, or was
	NotIn  *reason.Reason   // why this computer has no place in the co-op, where it has none
	Broken *reason.Reason   // why nothing can be written now; nil: it can
	Proof  []*record.Record // that this device signed two records in one slot, and so signs no more; nil: none

	Waits   *reason.Reason // what a newcomer waits for, as it was last told
	ShutOut *reason.Reason // who closed the door on this node, and why; nil: nobody since it was let in

	Clock        *reason.Reason // what should be said about this computer's clock
	ClockBlocked bool           // it may be wrong: nothing is done that it decides

	Guard  string // of the keys, see keys.Latch
	Locked bool
	Words  bool            // the 24 words are on this computer
	Card   func() string   // the four words of the card that it shows at doors; the first call takes some 10 ms
	Addrs  func() []string // under which this node can be reached; the system is asked each time
	Relays func() []string // addresses of those that pass calls on to it
	Events []Event
	Hidden []record.ID // listings and comments that are hidden on this computer alone, sorted

	Seen    Seen     // up to where this person has seen the news
	Threads []Thread // of which they want to hear more or less than others do, sorted by id

	Refused   func(member.Card) bool // whether the user refused a join request; nil if none was refused
	Dismissed []record.ID            // keys of the tasks that the user dismissed, oldest first

	Backup   Backup               // the last that was made
	HasPhoto func(record.ID) bool // whether the bytes of a photo are on this computer
	Differ   []Differing          // what was found by comparing documents with Automerge
}

// Event is something that happened at this node.
type Event struct {
	Time    time.Time
	What    *reason.Reason
	Trouble bool // a peer did what no honest one does, or brought too much
}

// Differing is a document of which Automerge says something else than this node shows. Without fields it is one that
// Automerge could not build.
type Differing struct {
	_      struct{} `cbor:",toarray"`
	Doc    record.ID
	Time   int64 // when that was found, in unix milliseconds
	Fields []document.Mismatch
}
