// Package live lets people write one text together while they watch it change (docs/protocol/writing.md).
//
// A node has one [Hub], and the hub has one session for each open document. A session holds a signed version of the
// text, its base, and the typing on it that is not signed yet. Its writers are the browser's tabs and the bridge's
// apps. They push splices to it in turn, and receive each other's splices and those of the records that arrive.
//
//	writer → Push → unsigned typing → record → peers
//	                       └→ preview → peers who have the text open
//
// Three rules keep each typed character in the text exactly once:
//
//   - A record has the splices that were typed, on the version that was shown. It leaves out the words that a paste
//     replaced with themselves.
//   - A writer keeps its pushes until it is told that they are saved, and offers them again when it reconnects.
//   - The number of each writer's last signed push is stored in one transaction with the record.
//
// Positions count Unicode code points. [Client] implements a writer's side for programs in Go.
package live

import (
	"coop/crdt/reason"
	"coop/crdt/record"
)

// field is the field of a document that a session edits.
const field = "text"

// Codes of the errors from which a writer recovers automatically.
const (
	Stale  = "writing/stale"  // the text has changed: handle the next update, and push again
	Closed = "writing/closed" // the writer is unknown: open the document again
)

// A Splice replaces Del characters at the position At with Text. In a list, each position refers to the result of the
// splices before it.
type Splice struct {
	At   int    `json:"at"`
	Del  int    `json:"del"`
	Text string `json:"text"`
}

// A Push is some typing, a move of the caret, or both.
type Push struct {
	Rev     int      `json:"rev"` // the revision that it was made on
	Seq     int      `json:"seq"` // grows with each push of a client; 0 if there are no splices
	Splices []Splice `json:"splices"`
	Caret   *int     `json:"caret"` // its position after the splices, -1 for none, or nil if it has not moved
}

// A Choice settles the [Clash] in a range with a wording.
type Choice struct {
	Rev  int    `json:"rev"`
	From int    `json:"from"`
	To   int    `json:"to"`
	Text string `json:"text"`
}

// An Update has the changes since a writer's previous update, and the complete state after them.
type Update struct {
	Rev     int         `json:"rev"`            // the revision after the changes, to which all positions below refer
	Text    *string     `json:"text,omitempty"` // the whole text, only in the first update
	Seq     int         `json:"seq"`            // the client's last applied push
	Version []record.ID `json:"version"`        // the session's base
	Changes []Change    `json:"changes"`
	Clashes []Clash     `json:"clashes"`
	People  []Presence  `json:"people"`
	Status  Status      `json:"status"`
}

// A Change confirms one of the writer's pushes, brings someone else's splices, or says that all is saved.
type Change struct {
	Seq     int      `json:"seq,omitempty"` // the push that it confirms, or 0
	Splices []Splice `json:"splices,omitempty"`
	By      []Person `json:"by,omitempty"`    // the author of each of someone else's splices, or zero if unknown
	Saved   bool     `json:"saved,omitempty"` // whether all earlier changes are signed and on disk
}

// A Person is a member or a guest.
type Person struct {
	ID   record.ID `json:"id"`
	Name string    `json:"name"`
}

// A Clash is a range of the text that concurrent edits left in a state that nobody wrote.
type Clash struct {
	From     int       `json:"from"`
	To       int       `json:"to"`
	Wordings []Wording `json:"wordings"`
}

// A Wording is what some people meant the range of a [Clash] to say.
type Wording struct {
	Text string   `json:"text"`
	By   []Person `json:"by"`
}

// A Presence is another device that has the text open.
type Presence struct {
	Person Person `json:"person"`
	Device string `json:"device"`
	Caret  int    `json:"caret"` // -1 for none; it belongs behind any words at the same position

	// Words is typing that is not in the text yet, for display only. Its positions all refer to the text as it is.
	Words []Splice `json:"words"`
}

// Status says where this device's typing has got to.
type Status struct {
	Unsigned bool           `json:"unsigned"` // whether typing waits for its record
	Delivery string         `json:"delivery"` // the state of this device's last edit, or "" if it has none
	Reached  []Person       `json:"reached"`  // the other people who are known to hold that edit
	Problem  *reason.Reason `json:"-"`        // why nothing can be typed or signed now, or nil
	Warning  *reason.Reason `json:"-"`        // set when this device nears its limit for the document
}

// Kept is the state that a client stores so that a reload or a crash loses no typing. See [Hub.Open].
type Kept struct {
	Text    string      `json:"text"`    // the text when it was last saved
	Version []record.ID `json:"version"` // from the last update
	Steps   []Step      `json:"steps"`   // the changes since then, followed by the pushes that are not confirmed
}

// A Step is one of the client's pushes or, if Seq is 0, someone else's change.
type Step struct {
	Seq     int      `json:"seq"`
	Splices []Splice `json:"splices"`
}
