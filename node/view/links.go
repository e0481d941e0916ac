package view

import (
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/text"
	"coop/sync/replica"
)

// Links describes the network connections to other devices.
type Links struct {
	Sessions   map[replica.SessionID]Link
	Connecting []record.Key // devices met before that have answered, but not finished the handshake
	Carried    []record.Key // devices beyond a slow link, with which this one syncs through other computers
}

// Link describes the connection of one session.
type Link struct {
	RoundTrip  time.Duration // zero if it is not known
	Connecting bool          // whether the peer was met before, and has not finished the handshake
}

// slowRoundTrip is longer than a round trip around the world by cable.
const slowRoundTrip = 500 * time.Millisecond

// Slow reports whether a person would notice the link's delay.
func (l Link) Slow() bool { return l.RoundTrip >= slowRoundTrip }

// IsCarried reports whether a device is online beyond a slow link, according to the computers that carry it.
func (v *View) IsCarried(device record.Key) bool {
	return v.Links != nil && slices.Contains(v.Links().Carried, device)
}

// PeersCalled returns the sessions with a member's name or a network address. The empty string matches all, and so does
// the name of a member who is reached through other computers.
func (v *View) PeersCalled(typed string) (ids []replica.SessionID) {
	for _, p := range v.Peers {
		owner := ""
		if v.State != nil {
			device, _ := v.State.People.Devices.Get(p.Device)
			m, _ := v.State.People.Members.Get(device.Member)
			owner = m.Name
		}
		if typed == "" || typed == v.Where[p.Session] || text.Same(typed, owner) || v.ownsCarried(typed) {
			ids = append(ids, p.Session)
		}
	}
	return ids
}

// ownsCarried reports whether the member with a name has a device for which [View.IsCarried] is true.
func (v *View) ownsCarried(name string) bool {
	return v.Links != nil && v.State != nil && slices.ContainsFunc(v.Links().Carried, func(device record.Key) bool {
		owner, err := v.State.People.Author(device)
		return err == nil && text.Same(name, owner.Name)
	})
}
