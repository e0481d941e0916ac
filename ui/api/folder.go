package api

import (
	"context"
	"time"

	"coop/crdt/reason"
)

// Letterbox syncs a node through a shared folder.
type Letterbox interface {
	// Choose sets the folder, now and for later starts. An empty path stops syncing through one.
	Choose(path string) error
	// Status describes the folder, and returns why it cannot be used at present. It does not block.
	Status() (FolderA, error)
}

// SetFolderQ chooses the shared folder through which this computer syncs automatically.
type SetFolderQ struct {
	Path string `json:"path"` // an existing folder; empty to stop
}

// FolderA describes the shared folder as Coop last saw it.
type FolderA struct {
	Path       string    `json:"path"`              // empty if none is chosen
	Saved      time.Time `json:"saved,omitzero"`    // when this computer's file was written
	Others     int       `json:"others"`            // the number of other sync files that could be read
	Newest     time.Time `json:"newest,omitzero"`   // when the latest of them was written
	Unreadable int       `json:"unreadable"`        // the number of files that were saved for other devices
	Problem    *Said     `json:"problem,omitempty"` // why the folder cannot be used at present
}

func (s *Server) folder(context.Context, Nothing) (FolderA, error) {
	if s.process.Letterbox == nil {
		return FolderA{Problem: localizeReason(s.plainSpeaker, reason.New("node/no-network"))}, nil
	}
	out, failure := s.process.Letterbox.Status()
	if failure != nil {
		out.Problem = localizeReason(s.plainSpeaker, reason.Of(failure))
	}
	return out, nil
}

func (s *Server) setFolder(_ context.Context, q SetFolderQ) (Nothing, error) {
	if s.process.Letterbox == nil {
		return Nothing{}, reason.New("node/no-network")
	}
	return Nothing{}, s.process.Letterbox.Choose(q.Path)
}

// checkFolder says nothing unless a folder is chosen.
func (s *Server) checkFolder(context.Context) (string, *reason.Reason) {
	if s.process.Letterbox == nil {
		return "", nil
	}
	switch folder, failure := s.process.Letterbox.Status(); {
	case folder.Path == "":
		return "", nil
	case failure != nil:
		return CheckIll, reason.Of(failure)
	case folder.Others == 0:
		return CheckUnknown, reason.New("letterbox/alone", folder.Path)
	default:
		return CheckWell, reason.New("letterbox/shared", folder.Path)
	}
}
