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
	Root    record.Key // see [coop/node/view.PendingJoin.Root]
}

// recoveringDevice is a device that a member's root key has certified, and that has yet to add itself.
type recoveringDevice struct {
	grant member.DeviceGrant
	seen  time.Time
}

// addRecovering remembers a device as a recipient of sync files. Too many of one member displace only each other.
func (n *Node) addRecovering(grant member.DeviceGrant) {
	kept, ofMember := []recoveringDevice{{grant, n.cfg.Now()}}, 1
	for _, r := range n.files.recovering {
		if r.grant.Device == grant.Device || n.coop.Introduced(r.grant.Device) {
			continue
		}
		if r.grant.Root == grant.Root {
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
		owner, err := n.coop.People().CheckDevice(r.grant.Root, r.grant.Device)
		if err == nil && !n.coop.Introduced(r.grant.Device) && n.cfg.Now().Sub(r.seen) <= fileRequestLifetime {
			owners[r.grant.Device] = owner.ID
		}
	}
	return owners
}

func (n *Node) saveFileRequests() {
	var all []storedRequest
	for device, c := range n.joins {
		if c.InFile && !n.coop.Introduced(device) {
			all = append(all, storedRequest{Encoded: c.Bytes, Seen: c.Seen.UnixMilli(), Root: c.Root})
		}
	}
	for _, r := range n.files.recovering {
		all = append(all, storedRequest{Encoded: r.grant.Encode(), Seen: r.seen.UnixMilli()})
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
		if grant, err := member.ParseDeviceGrant(r.Encoded); err == nil {
			n.files.recovering = append(n.files.recovering, recoveringDevice{grant, seen})
		} else if request, err := member.ParseJoinRequest(r.Encoded); err == nil && !n.refusals.has(request) {
			c := newRequest(request, r.Encoded, r.Root)
			c.Seen, c.InFile = seen, true
			if c.Recovers() || n.coop.People().CheckInvite(request) == nil {
				n.joins[request.Device] = c
			}
		}
	}
}
