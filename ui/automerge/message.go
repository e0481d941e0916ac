package automerge

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"coop/crdt/reason"
)

const (
	protocolVersion = "1"

	// MaxInputBytes limits an app's message and an imported file.
	MaxInputBytes = 8 << 20
	maxNameBytes  = 256 // of a peer's or a document's ID
)

// message is a message of automerge-repo's WebSocket protocol.
type message struct {
	Type     string `cbor:"type"`
	Sender   string `cbor:"senderId"`
	Target   string `cbor:"targetId,omitempty"`
	Document string `cbor:"documentId,omitempty"`
	Data     []byte `cbor:"data,omitempty"` // a sync message
	Error    string `cbor:"message,omitempty"`

	Supported []string  `cbor:"supportedProtocolVersions,omitempty"`
	Selected  string    `cbor:"selectedProtocolVersion,omitempty"`
	Metadata  *metadata `cbor:"peerMetadata,omitempty"`
}

type metadata struct {
	Ephemeral bool `cbor:"isEphemeral"` // whether the other side should forget the sync state
}

func (m message) isSync() bool { return m.Type == "sync" || m.Type == "request" }

// hasHeads reports whether the sender of a sync message has any changes. The number of its heads follows the type.
func (m message) hasHeads() bool { return len(m.Data) > 1 && m.Data[1] != 0 }

func (m message) encode() []byte {
	b, _ := cbor.Marshal(m) // its types always encode
	return b
}

// parseMessage reads a message from an app, whose first must be a join. It accepts unknown types and fields.
func parseMessage(b []byte, isFirst bool) (m message, err error) {
	switch {
	case len(b) > MaxInputBytes:
		return m, reason.New("automerge/too-large", MaxInputBytes>>20)
	case cbor.Unmarshal(b, &m) != nil, m.Type == "", m.Sender == "", max(len(m.Sender), len(m.Document)) > maxNameBytes,
		m.isSync() && (m.Document == "" || len(m.Data) == 0),
		isFirst && (m.Type != "join" || (m.Supported != nil && !slices.Contains(m.Supported, protocolVersion))):
		return message{}, reason.New("automerge/protocol")
	}
	return m, nil
}
