package api

import (
	"cmp"
	"path/filepath"
	"time"

	"coop/crdt/record"
)

// SharedFolder syncs a node through a shared folder.
type SharedFolder interface {
	// Choose sets the folder, now and for later starts. An empty path stops syncing through one.
	Choose(path string) error
	// Status returns the folder's path, and why it cannot be used at present. It does not block.
	Status() (FolderResponse, error)
}

// The states of a shared folder.
const (
	FolderWriting = "writing" // something has yet to be read or written, so its drive must stay plugged in
	FolderWritten = "written" // it has all of this computer's records, and they are flushed
	FolderAbsent  = "absent"  // it is not there, as when its drive is unplugged
	FolderFailed  = "failed"  // it is there, but this computer cannot write to it
)

// FolderResponse describes the shared folder as Coop last saw it.
type FolderResponse struct {
	Path       string     `json:"path"`              // empty if none is chosen
	Saved      time.Time  `json:"saved,omitzero"`    // when this computer's file was written
	Others     int        `json:"others"`            // the number of other sync files that could be read
	Newest     time.Time  `json:"newest,omitzero"`   // when the latest of them was written
	Unreadable int        `json:"unreadable"`        // the number of files that were saved for other devices
	Problem    *Localized `json:"problem,omitempty"` // why the folder cannot be used at present

	State   string        `json:"state,omitempty"`    // writing, written, absent or failed
	Drive   bool          `json:"drive,omitempty"`    // whether the system says that it is on a removable drive
	FoundAt string        `json:"found_at,omitempty"` // the path in use, if its drive is mounted elsewhere
	Warning *Localized    `json:"warning,omitempty"`  // what goes wrong although the folder can be used
	Files   *[]FolderFile `json:"files,omitempty"`    // the other sync files, if there are any
}

// FolderFile is a sync file that another computer has left in the shared folder.
type FolderFile struct {
	Name    string     `json:"name"`
	From    *Seat      `json:"from,omitempty"`    // the computer after which it is named
	Written time.Time  `json:"written,omitzero"`  // its time of modification
	Problem *Localized `json:"problem,omitempty"` // why this computer could not use it in full
}

// Name returns the last element of the path in use.
func (f *FolderResponse) Name() string { return filepath.Base(cmp.Or(f.FoundAt, f.Path)) }

// OtherFiles returns the other sync files. The field is a pointer, because callers compare values of FolderResponse. f
// may be nil.
func (f *FolderResponse) OtherFiles() []FolderFile {
	if f == nil || f.Files == nil {
		return nil
	}
	return *f.Files
}

// Unusable returns the number of other sync files that have a problem.
func (f *FolderResponse) Unusable() int { return len(f.OtherFiles()) - f.Others }

// FileOf returns the file of a device, or nil. f may be nil.
func (f *FolderResponse) FileOf(device record.Key) *FolderFile {
	for _, file := range f.OtherFiles() {
		if file.From != nil && file.From.Key == device {
			return &file
		}
	}
	return nil
}
