package node

import (
	"coop/crdt/record"
	"coop/node/desk"
)

// Hidden returns the IDs of the content that the user has hidden. It may only be
// called from the event loop.
//
// Deprecated: Use the field Hidden of the view that [Node.Read] provides.
func (n *Node) Hidden() []record.ID { return n.Attention.Hidden() }

// Lay copies the user's preferences into h. It may only be called from the event
// loop.
//
// Deprecated: The view that [Node.Read] provides already contains them.
func (n *Node) Lay(h *desk.Here) { n.Attention.Lay(h) }
