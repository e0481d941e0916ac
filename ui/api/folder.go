package api

import (
	"cmp"
	"context"
	"path/filepath"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service/peers"
	"coop/node/view"
)

// SharedFolder syncs a node through a shared folder.
type SharedFolder interface {
	// Choose sets the folder, now and for later starts. An empty path stops syncing through one.
	Choose(path string) error
	// Status returns the folder's path, and why it cannot be used at present. It does not block.
	Status() (FolderResponse, error)
}

// SetFolderRequest chooses the shared folder through which this computer syncs automatically.
type SetFolderRequest struct {
	Path string `json:"path"` // an existing folder; empty to stop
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

// files returns the other sync files. The field is a pointer, because callers compare values of FolderResponse. f may
// be nil.
func (f *FolderResponse) files() []FolderFile {
	if f == nil || f.Files == nil {
		return nil
	}
	return *f.Files
}

// Unusable returns the number of other sync files that have a problem.
func (f *FolderResponse) Unusable() int { return len(f.files()) - f.Others }

// FileOf returns the file of a device, or nil. f may be nil.
func (f *FolderResponse) FileOf(device record.Key) *FolderFile {
	for _, file := range f.files() {
		if file.From != nil && file.From.Key == device {
			return &file
		}
	}
	return nil
}

// Trip says where a drive must go for a pending vote of the user's to count.
type Trip struct {
	Proposal *Decision `json:"proposal"`
	By       time.Time `json:"by"`      // the end of voting, including the grace period
	Tellers  []Seat    `json:"tellers"` // the tellers that are out of reach
}

func (pr *Presenter) nextTrip() *Trip {
	trip, ok := peers.NextTrip(pr.View)
	if !ok {
		return nil
	}
	return &Trip{Proposal: pr.decision(trip.Proposal), By: trip.By.UTC(), Tellers: pr.seats(trip.Tellers)}
}

// SharedFolder describes the shared folder and its files. Its path is empty if none is chosen.
func (pr *Presenter) SharedFolder() FolderResponse {
	f := pr.Folder
	out := FolderResponse{
		Path: f.Path, Saved: f.Saved, Problem: pr.localize(f.Failure), Drive: f.Drive, FoundAt: f.FoundAt,
		Warning: pr.localize(folderWarning(f)),
	}
	switch {
	case f.Path == "":
	case f.Absent:
		out.State = FolderAbsent
	case f.Failure != nil:
		out.State = FolderFailed
	case peers.FolderWaits(pr.View):
		out.State = FolderWriting
	default:
		out.State = FolderWritten
	}
	for _, file := range f.Files {
		shown := FolderFile{Name: file.Name, Written: file.Modified, Problem: pr.localize(file.Problem)}
		if pr.State != nil && pr.State.People.Devices.Has(file.Device) {
			shown.From = new(pr.seat(file.Device))
		}
		out.Files = new(append(out.files(), shown))
		switch {
		case file.ForOthers:
			out.Unreadable++
		case file.Problem == nil:
			out.Others++
			if file.Modified.After(out.Newest) {
				out.Newest = file.Modified
			}
		}
	}
	return out
}

// folderWarning names the first device whose changes do not arrive, or says that photos do not leave. Stray files and
// copies are no reason for a warning.
func folderWarning(f view.Folder) *reason.Reason {
	for _, file := range f.Files {
		if file.Lasting && file.Device != (record.Key{}) {
			return reason.New("letterbox/unusable", file.Device, file.Problem)
		}
	}
	if f.PhotosLeftOut {
		return reason.New("letterbox/photos-left-out")
	}
	return nil
}

func (s *Server) folder(ctx context.Context, _ Nothing) (out FolderResponse, err error) {
	if s.process.SharedFolder == nil {
		return FolderResponse{Problem: localizeReason(s.plainSpeaker, reason.New("node/no-network"))}, nil
	}
	err = s.node.Read(ctx, func(v *view.View) { out = s.presenterOf(v).SharedFolder() })
	return out, err
}

func (s *Server) setFolder(_ context.Context, q SetFolderRequest) (Nothing, error) {
	if s.process.SharedFolder == nil {
		return Nothing{}, reason.New("node/no-network")
	}
	return Nothing{}, s.process.SharedFolder.Choose(q.Path)
}

// checkFolder says nothing unless a folder is chosen.
func (s *Server) checkFolder(ctx context.Context) (string, *reason.Reason) {
	if s.process.SharedFolder == nil {
		return "", nil
	}
	switch folder, failure := s.process.SharedFolder.Status(); {
	case folder.Path == "":
		return "", nil
	case failure != nil:
		return CheckIll, reason.Of(failure)
	}
	return checkInView(checkFolderFiles)(s, ctx)
}

func checkFolderFiles(v *view.View) (string, *reason.Reason) {
	if warning := folderWarning(v.Folder); warning != nil {
		return CheckUnknown, warning
	}
	for _, file := range v.Folder.Files {
		if file.Problem == nil {
			return CheckWell, reason.New("letterbox/shared", v.Folder.Path)
		}
	}
	return CheckUnknown, reason.New("letterbox/alone", v.Folder.Path)
}
