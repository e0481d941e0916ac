package reach

import (
	"net/netip"

	"coop/crdt/record"
)

// An OpenPort is where a computer that syncs from home accepts connections from anyone, as far as its router has said.
type OpenPort struct {
	Device, Transport record.Key
	At                netip.AddrPort
}

// Phones describes how phones can reach the co-op from other networks.
type Phones struct {
	// Addr is this computer's phone address, or "" unless it syncs from home and its port is open.
	Addr string

	// Through lists other computers with an open port. A computer lists those that are connected, and a phone those
	// whose address it remembers. The key is zero if the address came from a code, and nobody has answered there yet.
	Through []record.Key
}
