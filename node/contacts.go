package node

import (
	"math"
	"time"

	"coop/node/store"
	"coop/node/view"
)

// offeredName is the small value that holds [contacts.stored].
const offeredName = "offered"

const (
	// allOffered is stored before a session, so that no record is called unsent after a crash.
	allOffered = math.MaxInt32

	arrivalGrace = 10 * time.Second // how long after the first pull further ones belong to the same arrival
	arrivalShown = 30 * time.Second // how long an arrival is reported once the user is present
)

// contacts tracks which records may have left this device, and which arrived when it came online. The loop owns it.
type contacts struct {
	online  bool // whether a peer has accepted this node since it last had no session
	offered int  // [view.Local.Offered] while it is not online
	stored  int  // the value of offered for the next start

	gapEnd    int       // the number of records when it came online, or 0 if it had not joined
	firstPull time.Time // when the first pull since then was complete, or zero
	arrived   [2]int    // see [view.Local.Arrived]
	noticed   time.Time // when the user first opened a page or ran a command after that, or zero
}

func loadContacts(s *store.Store, records int) (contacts, error) {
	c := contacts{stored: allOffered}
	_, err := s.ReadSmall(offeredName, &c.stored)
	c.offered = min(c.stored, records)
	return c, err
}

// lay copies what is known into a view.
func (c *contacts) lay(h *view.Local, now time.Time) {
	h.Offered = c.offered
	if c.online {
		h.Offered = allOffered
	}
	if c.noticed.IsZero() || now.Sub(c.noticed).Abs() < arrivalShown {
		h.Arrived = c.arrived
	}
}

// storeOffered saves which records may have left. It must run before a record of this device is stored or sent.
func (n *Node) storeOffered() {
	c := &n.contacts
	offered := c.offered
	if c.online {
		offered = allOffered
	}
	if offered != c.stored {
		c.stored = offered
		n.remember(offeredName, offered)
	}
}

// noteOnline records that a peer has accepted this node.
func (n *Node) noteOnline() {
	c := &n.contacts
	if c.online {
		return
	}
	c.online = true
	c.gapEnd = 0
	c.firstPull = (time.Time{})
	if n.replica.Joined() {
		c.gapEnd = n.coop.History().Len()
	}
	n.storeOffered()
	n.followers.wake()
}

// noteOffline records that the last session has ended.
func (n *Node) noteOffline() {
	if c := &n.contacts; c.online {
		c.online, c.offered = false, n.coop.History().Len()
		n.followers.wake()
	}
}

// noteExport records that a sync file is about to leave.
func (n *Node) noteExport() {
	n.contacts.offered = n.coop.History().Len()
	n.storeOffered()
}

// noteArrival records a complete pull, if it is among the first after a gap.
func (n *Node) noteArrival(accepted int) {
	c, now := &n.contacts, n.cfg.Now()
	if c.firstPull.IsZero() {
		c.firstPull = now
	}
	if accepted > 0 && c.gapEnd > 0 && now.Sub(c.firstPull).Abs() < arrivalGrace {
		c.arrived, c.noticed = [2]int{c.gapEnd, n.coop.History().Len()}, time.Time{}
	}
}
