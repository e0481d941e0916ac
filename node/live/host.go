package live

import (
	"context"
	"time"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
)

// A Host is the node of a [Hub]. Except for Run and Call, its methods are called only in its event loop.
type Host interface {
	// Run calls f in the event loop, and returns when the records that f saw or signed are durable. Only if writes is
	// set may f sign, and then Run refuses to call it while the node cannot store records.
	Run(ctx context.Context, writes bool, f func() error) error

	Now() time.Time
	Device() record.Key
	Library() *document.Library

	// Describe returns the properties of a document, or an error if it is neither a draft nor a listing.
	Describe(doc record.ID) (Kind, error)
	// Permit returns why the user cannot edit a document now, or nil. It counts as the user's activity.
	Permit(doc record.ID) error
	// Sign signs an edit that Permit has allowed, in as many records as it needs, and returns the last one.
	Sign(kind Kind, e document.Edit) (record.ID, error)
	// Stored returns the value of a [Receipt] that was stored under name, or nil.
	Stored(name string) ([]byte, error)
	// Attested reports whether an officer has signed this version of a meeting's minutes.
	Attested(doc record.ID, version []record.ID) bool

	// Status returns the delivery of this device's last edit of a document, and any obstacle to the next.
	Status(doc, last record.ID) Status
	// Signer returns the device that signed a record.
	Signer(history.Ref) record.Key
	// Person returns whose device this is.
	Person(device record.Key) Person

	// Peers returns the connected devices that may exchange previews.
	Peers() []Peer
	// Call sends a preview to a peer, and returns what its [Hub.Receive] answers.
	Call(ctx context.Context, to Peer, preview []byte) ([]byte, error)
}

// Kind has the properties that depend on a document's schema.
type Kind struct {
	MaxLen int  // the limit of the text, in characters
	Draft  bool // whether everyone may write it, and it is never erased
}

// A Peer is a connection to another device.
type Peer struct {
	Session uint64
	Device  record.Key
}

// A Receipt says which of a client's pushes are signed. The host must store it atomically with the records.
type Receipt struct {
	Name  string
	Value []byte
}
