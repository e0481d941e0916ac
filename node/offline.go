package node

import (
	"errors"

	"coop/node/store"
	"coop/node/view"
)

// After a reboot, a device signs nothing until it has asked a peer what it signed
// before, because the disk may have been rolled back; see [rollback.Detector.Asks]. A
// device that syncs by file has no peer to ask. It reads the files first if it
// has any, and then signs, as a running node does that finds nobody online.

// syncsByFileName is the small value that is not empty if the last sync was by file.
const syncsByFileName = "syncs-by-file"

// lockedOutName is the small value that holds [fileSync.lockedOutAt].
const lockedOutName = "locked-out-of-files"

// fileSync tracks the node's use of sync files.
type fileSync struct {
	last bool // whether the last sync was a file that the user imported
	read bool // whether the user has imported a sync file in this process

	carriage carriage
	folder   view.Folder // see [Node.SetFolder]

	lockedOutAt int                // the number of records when a file was last not encrypted for this device, or 0
	recovering  []recoveringDevice // the latest first
}

func loadFileSync(s *store.Store) (fileSync, error) {
	b, err := s.Small(syncsByFileName)
	f := fileSync{last: len(b) > 0}
	_, errLocked := s.ReadSmall(lockedOutName, &f.lockedOutAt)
	_, errCarriage := s.ReadSmall(carriageName, &f.carriage)
	return f, errors.Join(err, errLocked, errCarriage)
}

// lay copies what is known about sync files into a view that already has [view.Local.Synced].
func (f *fileSync) lay(h *view.Local, records int) {
	h.ByFile = f.last
	h.LockedOut = f.lockedOutAt > 0 && f.lockedOutAt == records
	h.Folder = f.folder
	c := f.carriage
	if f.last && c.ByHand == 0 { // an earlier release has read the file
		c.ByHand = h.Synced.UnixMilli()
	}
	h.FilesTravel = c.filesTravel(h.Synced)
}

// noteLockedOut records that a sync file was not encrypted for this device; see [coop/node/view.Local.LockedOut].
func (n *Node) noteLockedOut() {
	if held := n.coop.History().Len(); held != n.files.lockedOutAt {
		n.files.lockedOutAt = held
		n.remember(lockedOutName, held)
	}
}

// noteSync records how the node has just synced.
func (n *Node) noteSync(byFile bool) {
	n.files.read = n.files.read || byFile
	if n.files.last == byFile {
		return
	}
	n.files.last = byFile
	var value []byte
	if byFile {
		value = []byte{1}
	}
	if err := n.cfg.Store.SetSmall(syncsByFileName, value); err != nil {
		n.cfg.Log.Warn("cannot save how this device syncs", "error", err)
	}
}

// maySignWithoutPeer reports whether signing is suspended only because of a
// reboot, and waiting for a peer would be pointless.
func (n *Node) maySignWithoutPeer() bool {
	if !n.rollback.Asks() || n.coop.History().Len() == 0 {
		return false
	}
	isOnlyDevice := n.coop.People().Devices.Len() == 1
	expectsNoPeer := n.network == nil && (n.files.last || isOnlyDevice)
	return n.files.read || expectsNoPeer
}

// resumeWithoutPeer resumes signing if [Node.maySignWithoutPeer], unless a file
// has brought records that another copy of this device signed. The node calls it
// as late as it can, so that all files of a drive are read first.
func (n *Node) resumeWithoutPeer() {
	if n.maySignWithoutPeer() {
		n.rollback.Pulled()
	}
}
