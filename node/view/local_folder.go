package view

import (
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Folder is the state of the shared folder through which a running node syncs. It is zero if there is none.
type Folder struct {
	Path    string // as the user chose it
	FoundAt string // where its drive is mounted instead, or ""
	Drive   bool   // whether the system says that it is on a removable drive

	Absent  bool           // whether it is not there, as when its drive is unplugged
	Failure *reason.Reason // why it cannot be used at present, or nil; set if it is absent

	Busy          bool      // whether it is being read for the first time, or a write is due
	Records       int       // how many of this node's records, in order of arrival, are known to be in the folder
	Saved         time.Time // when this device's file was written, or zero
	PhotosLeftOut bool      // whether that file lacks photos or attachments for want of space

	Files    []FolderFile // the other files, sorted by name
	CopiedAt time.Time    // when another device's file last changed while the folder stayed in place, or zero
}

// FolderFile is a sync file that another device has left in the shared folder.
type FolderFile struct {
	Name     string
	Device   record.Key // the device after which it is named, or zero if this node knows none
	Modified time.Time

	Problem   *reason.Reason // why it could not be used in full, or nil
	ForOthers bool           // whether the problem is that it is not encrypted for this device
	Lasting   bool           // whether the problem is neither that nor likely to be a copy in progress
}
