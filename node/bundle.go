package node

import (
	"context"

	"coop/crdt/record"
	"coop/node/filesync"
)

// Courier returns the reader and writer of this node's bundles, the files with
// which nodes sync offline.
func (n *Node) Courier() filesync.Courier {
	return filesync.Courier{Do: n.do, Ask: n.readDurable, Stored: n.cfg.Store.Count, Now: n.cfg.Now,
		Recovering: n.recoveringDevices, LockedOut: n.noteLockedOut, Resume: n.resumeWithoutPeer,
		Replica: n.replica, Photos: n.photos, Names: n.photoNames, Home: n.cfg.Home,
		Exporting: func() {
			n.noteExport()
			n.noteFileByHand()
		},
		FileRead: func() {
			n.noteSync(true)
			n.noteFileByHand()
			n.noteContact()
			n.clock.FileRead()
		},
		Finish: func() { n.clock.Check(); n.replica.Finish(n.cfg.Now(), n.files.last) },
		Verify: func(ctx context.Context, rs []*record.Record) {
			n.verifyBallots(ctx, rs, func() bool { return true })
		}}
}

// UnattendedCourier is like [Node.Courier] for a folder that the program reads and writes by itself. Its files prove
// less than those that the user brings: a restored disk has an equally old copy of the folder. So they do not end the
// search for a peer after a reboot, nor a teller's wait for votes.
func (n *Node) UnattendedCourier() filesync.Courier {
	c := n.Courier()
	c.Unattended = true
	c.Resume = nil
	c.LockedOut = nil
	c.FileRead = nil
	c.Exporting = n.noteExport
	c.Arrived = func() {
		n.noteSync(false)
		n.noteContact()
		n.clock.FileRead()
	}
	c.Finish = func() {
		n.clock.Check()
		n.replica.Finish(n.cfg.Now(), false)
	}
	return c
}
