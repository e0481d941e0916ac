package computerapi

import (
	"context"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service/peers"
	"coop/node/view"
	"coop/ui/api"
)

// The endpoints for the shared folder.
var (
	FolderRoute = api.DeclareCall(getFolder, api.Route[api.Nothing, api.FolderResponse]{
		Path: "folder",
		Does: "get the shared folder through which this computer syncs",
	})
	SetFolderRoute = api.DeclareCall(setFolder, api.Route[SetFolderRequest, api.Nothing]{
		Path: "set-folder", Acts: true, Guarded: true,
		Does: "choose the shared folder through which this computer syncs",
	})
)

// SetFolderRequest chooses the shared folder through which this computer syncs automatically.
type SetFolderRequest struct {
	Path string `json:"path"` // an existing folder; empty to stop
}

// Trip says where a drive must go for a pending vote of the user's to count.
type Trip struct {
	Proposal *api.Decision `json:"proposal"`
	By       time.Time     `json:"by"`      // the end of voting, including the grace period
	Tellers  []api.Seat    `json:"tellers"` // the tellers that are out of reach
}

// NextTrip returns the trip that a pending vote of the user's needs, or nil.
func NextTrip(pr *api.Presenter) *Trip {
	trip, ok := peers.NextTrip(pr.View)
	if !ok {
		return nil
	}
	return &Trip{Proposal: pr.Decision(trip.Proposal), By: trip.By.UTC(), Tellers: pr.SeatsOf(trip.Tellers)}
}

// PresentSharedFolder describes the shared folder and its files. Its path is empty if none is chosen.
func PresentSharedFolder(pr *api.Presenter) api.FolderResponse {
	f := pr.Folder
	out := api.FolderResponse{
		Path: f.Path, Saved: f.Saved, Problem: pr.Localize(f.Failure), Drive: f.Drive, FoundAt: f.FoundAt,
		Warning: pr.Localize(folderWarning(f)),
	}
	switch {
	case f.Path == "":
	case f.Absent:
		out.State = api.FolderAbsent
	case f.Failure != nil:
		out.State = api.FolderFailed
	case peers.FolderWaits(pr.View):
		out.State = api.FolderWriting
	default:
		out.State = api.FolderWritten
	}
	for _, file := range f.Files {
		shown := api.FolderFile{Name: file.Name, Written: file.Modified, Problem: pr.Localize(file.Problem)}
		if pr.State != nil && pr.State.People.Devices.Has(file.Device) {
			shown.From = new(pr.SeatOf(file.Device))
		}
		out.Files = new(append(out.OtherFiles(), shown))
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

func getFolder(ctx context.Context, s *api.Server, _ api.Nothing) (out api.FolderResponse, err error) {
	if s.Process.SharedFolder == nil {
		return api.FolderResponse{Problem: api.LocalizeReason(s.PlainSpeaker, reason.New("node/no-network"))}, nil
	}
	err = s.Node.Read(ctx, func(v *view.View) { out = PresentSharedFolder(s.PresenterOf(v)) })
	return out, err
}

func setFolder(_ context.Context, s *api.Server, q SetFolderRequest) (api.Nothing, error) {
	if s.Process.SharedFolder == nil {
		return api.Nothing{}, reason.New("node/no-network")
	}
	return api.Nothing{}, s.Process.SharedFolder.Choose(q.Path)
}

// checkFolder says nothing unless a folder is chosen.
func checkFolder(ctx context.Context, s *api.Server) (string, *reason.Reason) {
	if s.Process.SharedFolder == nil {
		return "", nil
	}
	switch folder, failure := s.Process.SharedFolder.Status(); {
	case folder.Path == "":
		return "", nil
	case failure != nil:
		return api.CheckIll, reason.Of(failure)
	}
	return checkInView(checkFolderFiles)(ctx, s)
}

func checkFolderFiles(v *view.View) (string, *reason.Reason) {
	if warning := folderWarning(v.Folder); warning != nil {
		return api.CheckUnknown, warning
	}
	for _, file := range v.Folder.Files {
		if file.Problem == nil {
			return api.CheckWell, reason.New("letterbox/shared", v.Folder.Path)
		}
	}
	return api.CheckUnknown, reason.New("letterbox/alone", v.Folder.Path)
}
