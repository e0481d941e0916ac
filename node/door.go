package node

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/store"
	"coop/sync/replica"
)

// closed tells of a door that was closed, by this node or on it.
func (n *Node) closed(e replica.Event, who, why *reason.Reason) {
	n.others.Part(n.coop, e.Device, n.cfg.Now())
	if !e.Theirs {
		n.places.Closed(e.Session, e.Device)
		switch {
		case why.Code == replica.DoorRefused: // the user has dealt with this request
		case replica.VersionMismatch(why) != nil:
			n.events.say(why)
		default:
			n.events.say(reason.New("door/closed", who, why))
		}
		return
	}
	if !n.replica.Joined() {
		who = reason.New("peer/somebody")
	}
	shut := reason.New("door/shut-out", who, why)
	n.events.say(shut)
	if !welcomeElsewhere(n.replica, e.Session) {
		n.atDoor(door{ShutOut: *shut})
	}
}

// door is the last word of the doors that this node stood at; zero once it was let in
// somewhere.
type door struct {
	_       struct{}      `cbor:",toarray"`
	Waits   reason.Reason // what a newcomer waits for
	ShutOut reason.Reason // who closed the door, and why
}

const doorName = "door"

// atDoor notes what this node was told at a door, and keeps it, so that its person can look it
// up also when no node runs.
func (n *Node) atDoor(d door) {
	if d.Waits.Equal(n.door.Waits) && d.ShutOut.Equal(n.door.ShutOut) {
		return
	}
	n.door = d
	if err := n.cfg.Store.SetSmall(doorName, record.Marshal(d)); err != nil {
		n.cfg.Log.Warn("what was said at the door is not kept", "error", err)
	}
}

// readDoor reads what a node was told before it was stopped.
func readDoor(s *store.Store) (d door, err error) {
	_, err = s.ReadSmall(doorName, &d)
	return d, err
}

// ForgetDoor forgets what the node of a home was told at doors: it comes with another card.
func ForgetDoor(s *store.Store) error { return s.SetSmall(doorName, record.Marshal(door{})) }

// ifSaid is a reason, nil where nothing was said.
func ifSaid(r reason.Reason) *reason.Reason {
	if r.Zero() {
		return nil
	}
	return &r
}

// welcomeElsewhere reports whether this node is let in by another peer than that of a session,
// or as a newcomer stands at its open door. Who closes theirs may only not have heard of the
// invite, or not mean well.
func welcomeElsewhere(r *replica.Replica, id replica.SessionID) bool {
	return slices.ContainsFunc(r.Peers(), func(p replica.Peer) bool {
		return p.Session != id && (p.Live || !r.Joined() && !p.Waits.Zero())
	})
}

// Knocks is what the co-op is called at whose door this home stands; "" if only an older program knew.
func (n *Node) Knocks() string { return n.cfg.Home.Window().Coop }
