package node

import (
	"bytes"
	"context"
	"slices"
	"sync"

	"coop/crdt/coop"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/keys"
	"coop/node/store"
	"coop/sync/replica"
)

// event deals with what the replica reports.
func (n *Node) event(e replica.Event) {
	why, who := &e.Reason, whose(n.coop, e.Device)
	switch e.Kind {
	case replica.EventCard:
		n.card(e)
	case replica.EventDoorClosed:
		n.closed(e, who, why)
	case replica.EventWaiting:
		n.atDoor(door{Waits: *why})
	case replica.EventForked:
		n.vigil.Forked(e.Proof)
		n.events.say(n.vigil.Never())
	case replica.EventCopied:
		n.vigil.Copied()
	case replica.EventTooNew:
		n.events.say(reason.New("peer/newer", who))
	case replica.EventDropped:
		if why.Zero() {
			n.events.say(reason.New("peer/unanswered-for", who, e.Count)) // nobody covered them yet
		} else {
			n.events.accuse(reason.New("peer/flood", who, e.Count, why))
		}
	case replica.EventDelayed:
		n.events.say(why)
	case replica.EventGarbage:
		n.events.accuse(reason.New("peer/garbage", who, why))
	case replica.EventGap:
		n.events.accuse(reason.New("peer/gap", who, why))
	case replica.EventWelcome:
		n.atDoor(door{})
		n.places.Remember(e.Session)
	case replica.EventPulled:
		if n.replica.Joined() {
			n.vigil.Pulled()
		}
		n.places.Remember(e.Session) // by now the peer has told all its addresses
	default:
		n.cfg.Log.Debug("replica", "event", e.Kind, "why", why)
	}
}

// whose says whose device something is about.
func whose(c *coop.Coop, device record.Key) *reason.Reason {
	switch {
	case device == (record.Key{}):
		return reason.New("peer/stranger")
	case c.History().Len() > 0 && c.People().Devices.Has(device):
		return reason.New("peer/device", device)
	}
	return reason.New("peer/unknown-device", device)
}

// closed tells of a door that was closed, by this node or on it.
func (n *Node) closed(e replica.Event, who, why *reason.Reason) {
	n.others.Part(n.coop, e.Device, n.cfg.Now())
	if !e.Theirs {
		n.places.Closed(e.Session, e.Device)
		n.events.say(reason.New("door/closed", who, why))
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

// Disconnected ends a session. What came before from its device shows no more that it is
// there.
func (n *Node) Disconnected(id replica.SessionID) {
	_ = n.ask(context.Background(), func() {
		n.others.See(n.coop, n.replica.Peers())
		for _, p := range n.replica.Peers() {
			if p.Session == id {
				n.others.Part(n.coop, p.Device, n.cfg.Now())
			}
		}
		n.replica.Disconnected(id)
	})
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

// card remembers a newcomer at the door. Another computer of this person, with a code that this
// node made, gets its device card at once.
func (n *Node) card(e replica.Event) {
	if req, err := member.ParseDeviceRequest(e.Card); err == nil {
		n.addDevice(req)
		return
	}
	card, err := member.ParseCard(e.Card)
	if err != nil {
		return
	}
	c := n.cards[e.Device]
	fresh := !bytes.Equal(c.Bytes, e.Card) // also who took another code meanwhile, with the keys it had
	if fresh {
		m, _ := n.coop.People().Members.Get(card.Recovers)
		c = desk.Card{Card: card, Bytes: e.Card, Root: m.Root}
		c.Words = sync.OnceValue(func() string { return keys.CardWords(card.Root, card.Device) })
	}
	c.Seen, c.Session = n.cfg.Now(), e.Session
	n.cards[e.Device] = c
	desk.DropCards(n.cards, n.replica.Peers(), n.coop.Introduced)
	if fresh {
		n.events.say(n.desk().Wants(c))
	}
}

// addDevice signs the card of another computer of this person, which came with a code that
// this node made.
func (n *Node) addDevice(req member.DeviceRequest) {
	phrase, err := keys.ParsePhrase(n.cfg.Home.Secrets().Words)
	if err != nil || n.vigil.Blocked() != nil {
		return // nothing can be signed here: the code stays good
	}
	for _, inv := range n.cfg.Home.DeviceInvites() {
		if n.clock.Trusted() != nil {
			return // whether it has ended cannot be said
		}
		if n.cfg.Now().UnixMilli() > inv.Expires {
			continue
		}
		card, err := req.Grant(n.coop.History().Coop(), inv.Key, phrase.Root())
		if err != nil {
			continue
		}
		if err := n.cfg.Home.DropDeviceInvite(inv.Key); err != nil {
			n.cfg.Log.Error("device code not struck off", "error", err)
			return
		}
		if _, err := n.replica.Write(n.cfg.Now(), member.KindDeviceAdd, card.Encode()); err != nil {
			n.events.say(reason.New("device/not-added", err))
		}
		return
	}
}
