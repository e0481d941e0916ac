package node

import (
	"context"

	"coop/crdt/record"
	"coop/node/filesync"
)

// FileSyncer returns the reader and writer of this node's bundles, the files with
// which nodes sync offline.
func (n *Node) FileSyncer() filesync.Syncer {
	return filesync.Syncer{Do: n.do, Ask: n.readDurable, Stored: n.cfg.Store.Count, Now: n.cfg.Now,
		Recovering: n.recoveringDevices, LockedOut: n.noteLockedOut, Resume: n.resumeWithoutPeer,
		Answered: n.noteWait, Replica: n.replica, Photos: n.photos, Names: n.photoNames, DataDir: n.cfg.DataDir,
		WriterHas: n.noteCarried,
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
		Finish: func() { n.finishForFile(n.files.last) },
		Verify: func(ctx context.Context, rs []*record.Record) {
			n.verifyBallots(ctx, rs, func() bool { return true })
		}}
}

// UnattendedFileSyncer is like [Node.FileSyncer] for a folder that the program reads and writes by itself. Its files
// prove less than those that the user brings: a restored disk has an equally old copy of the folder. So they do not end
// the search for a peer after a reboot, nor a teller's wait for votes.
func (n *Node) UnattendedFileSyncer() filesync.Syncer {
	s := n.FileSyncer()
	s.Unattended = true
	s.Resume = nil
	s.LockedOut = nil
	s.FileRead = nil
	s.Exporting = n.noteExport
	s.Arrived = func() {
		n.noteSync(false)
		n.noteContact()
		n.clock.FileRead()
	}
	s.Finish = func() { n.finishForFile(false) }
	return s
}
