package node

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// A connected device repeats its request until it is answered. A sync file is read once, often by a process that then
// exits, so the node stores the requests that came that way.

const (
	fileRequestsName = "file-requests" // the small value that holds them

	// fileRequestLifetime is how long a request is kept after it was last read.
	fileRequestLifetime = 60 * 24 * time.Hour

	// maxRecovering and maxRecoveringPerMember bound the remembered devices that have shown a recovery phrase.
	maxRecovering, maxRecoveringPerMember = 32, 2
)

// storedRequest is a request from a sync file.
type storedRequest struct {
	_       struct{} `cbor:",toarray"`
	Encoded []byte
	Seen    int64      // Unix milliseconds
	Root    record.Key // see [coop/node/desk.Card.Root]
}

// recoveringDevice is a device that a member's root key has certified, and that has yet to add itself.
type recoveringDevice struct {
	card member.DeviceCard
	seen time.Time
}

// addRecovering remembers a device as a recipient of sync files. Too many of one member displace only each other.
func (n *Node) addRecovering(card member.DeviceCard) {
	kept, ofMember := []recoveringDevice{{card, n.cfg.Now()}}, 1
	for _, r := range n.files.recovering {
		if r.card.Device == card.Device || n.coop.Introduced(r.card.Device) {
			continue
		}
		if r.card.Root == card.Root {
			ofMember++
			if ofMember > maxRecoveringPerMember {
				continue
			}
		}
		kept = append(kept, r)
	}
	n.files.recovering = kept[:min(len(kept), maxRecovering)]
	n.saveFileRequests()
}

// recoveringDevices returns the remembered devices that may still add themselves, with their owners.
func (n *Node) recoveringDevices() map[record.Key]record.ID {
	owners := map[record.Key]record.ID{}
	for _, r := range n.files.recovering {
		owner, err := n.coop.People().CheckDevice(r.card.Root, r.card.Device)
		if err == nil && !n.coop.Introduced(r.card.Device) && n.cfg.Now().Sub(r.seen) <= fileRequestLifetime {
			owners[r.card.Device] = owner.ID
		}
	}
	return owners
}

func (n *Node) saveFileRequests() {
	var all []storedRequest
	for device, c := range n.cards {
		if c.InFile && !n.coop.Introduced(device) {
			all = append(all, storedRequest{Encoded: c.Bytes, Seen: c.Seen.UnixMilli(), Root: c.Root})
		}
	}
	for _, r := range n.files.recovering {
		all = append(all, storedRequest{Encoded: r.card.Encode(), Seen: r.seen.UnixMilli()})
	}
	n.remember(fileRequestsName, all)
}

// loadFileRequests restores the stored requests that can still be granted. Reading their files again restores them
// too, so a failure does not stop the node.
func (n *Node) loadFileRequests() {
	var all []storedRequest
	if _, err := n.cfg.Store.ReadSmall(fileRequestsName, &all); err != nil {
		n.cfg.Log.Warn("cannot load the requests from sync files", "error", err)
	}
	for _, r := range all {
		seen := time.UnixMilli(r.Seen)
		if n.cfg.Now().Sub(seen) > fileRequestLifetime || n.coop.History().Len() == 0 {
			continue
		}
		if card, err := member.ParseDeviceCard(r.Encoded); err == nil {
			n.files.recovering = append(n.files.recovering, recoveringDevice{card, seen})
		} else if card, err := member.ParseCard(r.Encoded); err == nil && !n.refusals.has(card) {
			c := newRequest(card, r.Encoded, r.Root)
			c.Seen, c.InFile = seen, true
			if c.Recovers() || n.coop.People().CheckInvite(card) == nil {
				n.cards[card.Device] = c
			}
		}
	}
}
