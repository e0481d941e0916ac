// Package engine holds the bridge's Automerge documents in a child process, because the library aborts on unexpected
// input. The child runs [Main], and answers each [Request] with a [Reply]. It opens no files and has no keys.
//
// A *checkpoint* is a change that Coop made. With its ancestors, it shows one version of a Coop document. Any other
// change is an app's. That is *settled* once Coop has signed or refused it, and until then belongs to a [Run].
package engine

import "coop/crdt/record"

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
	Show     Op = "show"      // make the settled content equal to Fields, and reply with that checkpoint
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
	Label   Label    `json:",omitzero"`
}

// Label describes a checkpoint. Its JSON is the change's message.
type Label struct {
	Version []record.ID `json:"version,omitempty"`
	Authors []string    `json:"authors,omitempty"`
	Time    int64       `json:"time"` // Unix seconds
}

// Reply is the result of a [Request].
type Reply struct {
	Error   string    `json:",omitempty"` // if set, the document has been closed
	Data    []byte    `json:",omitempty"`
	Message []byte    `json:",omitempty"` // a sync message
	Root    record.ID `json:",omitzero"`  // the document from which a file was exported
	Runs    []Run     `json:",omitempty"`
	More    bool      `json:",omitempty"` // whether there are further runs
	// Lost reports that the peer has a checkpoint that the document lacked, so the copy was lost or rolled back.
	Lost bool `json:",omitempty"`
}

// Run is a sequence of one app's changes with no other change between them. It compares what the app saw before and
// after, so Automerge's merge with concurrent changes plays no part.
type Run struct {
	Head          string      // the hash of its last change
	Version       []record.ID // the version that its ancestors stand for
	Before, After Fields      // the fields that differ, with nil for an absent one
}
