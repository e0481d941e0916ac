// Package reach has the values by which a node is told to sync from home, and reports how that goes. It holds no
// mechanism, so a phone can import it. See docs/protocol/from-home.md.
package reach

import (
	"time"

	"coop/crdt/record"
)

const (
	// MaxInvitationLife is the longest lifetime of an invitation that gets a note.
	MaxInvitationLife = 14 * 24 * time.Hour

	// RelayBytesPerDay is how much a computer at home relays in one day (UTC).
	RelayBytesPerDay = 500_000_000
)

// A Choice changes the settings of one co-op on this computer. They are remembered.
type Choice struct {
	On bool

	// Home says whether the present network is the user's home, the only one whose router is asked for a port.
	// True replaces an earlier home, false leaves none, and nil changes nothing.
	Home *bool

	// FirstNodes are host:port pairs that replace the built-in first nodes of the DHT. Nil changes nothing, and an
	// empty list restores the built-in ones.
	FirstNodes []string
}

// Status describes how a node reaches others, and how it is reached.
type Status struct {
	On    bool // the remembered switch
	State State

	// ChangesPorts reports a symmetric NAT: the router uses another port for each destination. Unless it opens a
	// port or there is IPv6, this computer reaches only those whose port is open.
	ChangesPorts bool
	Port         Port

	// RouterDeclined reports, with [PortRefused], that the router answered and said no. Some need a permission for each
	// device. Otherwise it did not answer.
	RouterDeclined bool

	// ReachedNearby and ReachedFromAfar are when a member last connected to this computer of their own accord, from
	// a local network and from beyond it. They are zero if nobody has since the start, or since the address changed.
	// They are also kept while the switch is off, and are the only evidence that a port or a relay can be reached.
	ReachedNearby, ReachedFromAfar time.Time

	Relaying     bool  // whether it relays because its port at home is open and was reached, and has bytes left
	RelayedToday int64 // out of [RelayBytesPerDay]

	Peers   []Peer     // every other authorized device
	Joining Invitation // while this computer asks to join, what its invitation can do; otherwise ""

	Phones Phones

	DHTBytes int64 // sent and received since the switch was turned on or the node started, with IP and UDP headers
}

// State says how the search for other computers is going.
type State string

// The values of [State].
const (
	Off       State = "off"
	Phone     State = "phone"    // a phone does not search; with the switch on, it dials [Phones.Through]
	Unlisted  State = "unlisted" // the switch is on, but the node was started as unlisted
	Stopped   State = "stopped"  // the switch is on, but the node has no network, or its user or device is out
	NoUDP     State = "no-udp"   // the node does not listen for QUIC over IPv4
	Searching State = "searching"
	Silent    State = "silent" // the DHT does not answer or stores nothing: no internet, or a network that blocks it
	Listed    State = "listed" // the DHT works, and has this computer's note if it has one to leave
)

// Port says what became of asking the router for a port. Only [Status.ReachedFromAfar] shows that it works.
type Port string

// The values of [Port].
const (
	PortNotAsked  Port = ""          // the switch is off, or the DHT has not answered yet
	PortNoHome    Port = "no-home"   // the user has called no network home
	PortAway      Port = "away"      // this is not the home network
	PortAsking    Port = "asking"    // the router has not answered yet
	PortRefused   Port = "refused"   // it has neither UPnP nor NAT-PMP, or said no
	PortShared    Port = "shared"    // it is behind another router, usually the provider's
	PortOpened    Port = "opened"    // it says that it forwards the port
	PortNotNeeded Port = "no-router" // the computer has a public address of its own
)

// A Peer is another device of the co-op.
type Peer struct {
	Device record.Key
	Way    Way

	// SameAddress reports that it is not connected, and that its recent note has this computer's public address. The
	// two are behind one router, or one provider's NAT, and have not found each other on the local network.
	SameAddress bool
}

// Way says how a device is connected, or why it is not.
type Way string

// The values of [Way]. The first four are connections.
const (
	Nearby  Way = "nearby"  // on a local network
	Address Way = "address" // at an address that was typed, announced or forwarded
	Direct  Way = "direct"  // across the internet, by syncing from home
	Relayed Way = "relayed" // through another member's computer

	NoNote     Way = "no-note"       // it is off, has the switch off or is a phone; or this node is not looking
	Trying     Way = "trying"        // its note is new
	PortsVary  Way = "changes-ports" // it has lately tried again, but a router is a symmetric NAT and no port is open
	Unanswered Way = "unanswered"    // it has been turned off since its note, or a router is in the way
)

// Connected reports whether w is a connection.
func (w Way) Connected() bool { return w == Nearby || w == Address || w == Direct || w == Relayed }

// Invitation says whether an invitation can be used from another network by syncing from home. One that names an
// always-on node or an announced address works without that.
type Invitation string

// The values of [Invitation].
const (
	InvitationWorks     Invitation = "works"      // the inviter has left its note, or the newcomer has found it
	InvitationPending   Invitation = "pending"    // the DHT is still being asked
	InvitationSwitchOff Invitation = "off"        // this computer does not sync from home; [Status.State] says why
	InvitationSilent    Invitation = "silent"     // see [Silent]
	InvitationTooLong   Invitation = "too-long"   // it lasts longer than [MaxInvitationLife]
	InvitationExpired   Invitation = "expired"    // or, for the inviter, was revoked or used up
	InvitationPortsVary Invitation = "ports-vary" // see [PortsVary]; for the inviter, only its own router is known
	InvitationNoAnswer  Invitation = "unanswered" // for the newcomer; see [Unanswered]

	// InvitationNoNote tells the inviter that the invitation is on a poster, was made on another computer, is known to
	// a former member, or was displaced by newer ones. For the newcomer it may also mean that the inviter's computer is
	// off or has the switch off.
	InvitationNoNote Invitation = "no-note"
)
