// Package engine holds the bridge's Automerge documents in a child process, because the library aborts on unexpected
// input. The child runs [Main], and answers each [Request] with a [Reply]. It opens no files and has no keys.
//
// A *checkpoint* is a change that Coop made. With its ancestors, it shows one version of a Coop document. Any other
// change is an app's. That is *settled* once Coop has accepted or refused it, and until then belongs to a [Run].
//
// The engine knows which change wrote each character of the text, so typing goes in and out as splices. Positions count
// code points, and a rich-text editor's paragraphs read as line breaks.
package engine

import (
	"strings"

	"coop/crdt/record"
)

// Fields is the content of a document, with the types that package json decodes.
type Fields = map[string]any

// Op is the type of a [Request].
type Op string

// The types of request.
const (
	Open     Op = "open"      // load a copy from Data, which may be empty, and reply with its compact form
	OpenFile Op = "open-file" // load an exported file from Data
	Close    Op = "close"     // forget the document
	Receive  Op = "receive"   // apply Peer's sync message in Data, and reply with the new changes and an answer
	Generate Op = "generate"  // reply with the next sync message for Peer, if there is one
	Leave    Op = "leave"     // forget Peer
	Runs     Op = "runs"      // reply with the oldest runs
	Type     Op = "type"      // reply with what the first Spans do to Text
	Show     Op = "show"      // give the settled content Fields and any Text, and reply with the new checkpoints
	Annotate Op = "annotate"  // reply with a change that adds Fields to the exported file in Data
	Announce Op = "announce"  // reply with a sync message that adds Fields to any document, and asks for nothing
)

// Request is one task for the child process.
type Request struct {
	Op      Op
	Doc     string   // the caller's name for the document
	Peer    int      `json:",omitempty"`
	Data    []byte   `json:",omitempty"`
	Fields  Fields   `json:",omitempty"`
	Settled []string `json:",omitempty"` // the heads of the settled changes, besides the checkpoints
	Spans   []Span   `json:",omitempty"`
	Text    *Text    `json:",omitempty"`
	Label   Label    `json:",omitzero"`
	Again   bool     `json:",omitempty"` // for Type: forget the last [Typing], whose Base the caller could not use
}

// Splice replaces Del characters at a position with Text. Those of a list apply in order.
type Splice struct {
	At, Del int
	Text    string
}

// Text is the text that Coop has.
type Text struct {
	Value   string
	Splices []Splice    `json:",omitempty"` // how it has changed since the last request with a text, if that is known
	Version []record.ID `json:",omitempty"` // the signed version under it; if empty, a [Typing] never has a Base
}

// Typing is the effect of some runs on a text.
type Typing struct {
	Spans    int       // how many it covers, at least one
	Splices  []Splice  `json:",omitempty"` // ascending and disjoint
	Overlaps []Overlap `json:",omitempty"`
	// Base is set if the splices apply to this older text instead. They must then be signed on its version, so that
	// Coop can mark where they conflict with what the app had not seen.
	Base *Text `json:",omitempty"`
}

// Overlap is a run that changed the same characters as another edit on this device.
type Overlap struct {
	Head string
	Text string // the whole text that the app made
}

// Format is something besides characters and paragraphs that an app put into a text, such as a link.
type Format struct {
	Name  string `json:"name"`            // a mark's name, "block" or "object"
	Value string `json:"value,omitempty"` // a mark's value if that is a string, or a block's type
}

func (f Format) String() string { return strings.TrimSpace(f.Name + " " + f.Value) }

// Label describes a checkpoint. Its JSON is the change's message.
type Label struct {
	Version []record.ID `json:"version,omitempty"`
	Authors []string    `json:"authors,omitempty"`
	Time    int64       `json:"time"` // Unix seconds

	TextVersion []record.ID `json:"text_version,omitempty"` // the version under the text, if that is another
	Own         bool        `json:"own,omitempty"`          // whether it brings text that this device wrote
}

func (l Label) textVersion() []record.ID {
	if len(l.TextVersion) > 0 {
		return l.TextVersion
	}
	return l.Version
}

// Reply is the result of a [Request].
type Reply struct {
	Error   string    `json:",omitempty"` // if set, the document has been closed
	Data    []byte    `json:",omitempty"`
	Message []byte    `json:",omitempty"` // a sync message
	Root    record.ID `json:",omitzero"`  // the document from which a file was exported
	Runs    []Run     `json:",omitempty"`
	More    bool      `json:",omitempty"` // whether there are further runs
	Typing  Typing    `json:",omitzero"`
	// Lost reports that the peer has a checkpoint that the document lacked, so the copy was lost or rolled back.
	Lost bool `json:",omitempty"`
}

// Run is a sequence of one app's changes with no other change between them. It compares what the app saw before and
// after, so Automerge's merge with concurrent changes plays no part.
type Run struct {
	Span
	Version       []record.ID // the version that its ancestors stand for
	Before, After Fields      // the fields that differ, with nil for an absent one
	Formats       []Format    `json:",omitempty"`
}

// Span names a run by the hashes of its first and last changes.
type Span struct{ First, Head string }
