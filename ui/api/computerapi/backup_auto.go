package computerapi

import (
	"cmp"
	"context"
	"time"

	"coop/crdt/reason"
	"coop/node/files"
	"coop/node/service/computer"
	"coop/node/view"
	"coop/ui/api"
)

// The endpoints for automatic backups.
var (
	AutoBackupRoute = api.DeclareQuery(describeAutoBackup, api.Route[api.Nothing, AutoBackupResponse]{
		Path: "auto-backup", Guests: true,
		Does: "show the state of automatic backups",
	})
	SetAutoBackupRoute = api.DeclareCall(setAutoBackup, api.Route[SetAutoBackupRequest, AutoBackupResponse]{
		Path: "set-auto-backup", Acts: true,
		Does: "choose the folder for automatic backups and write the first, or turn them off",
	})
)

type (
	// SetAutoBackupRequest chooses a folder for automatic backups, or turns them off.
	SetAutoBackupRequest struct {
		Folder string `json:"folder,omitempty"` // the absolute path of an existing folder
		Off    bool   `json:"off,omitempty"`    // turns them off, and ends the request to choose a folder
	}

	// AutoBackupResponse describes this computer's automatic backups.
	AutoBackupResponse struct {
		Folder   string         `json:"folder,omitempty"`   // absent if they are off
		Latest   string         `json:"latest,omitempty"`   // the path of the latest backup
		Written  *time.Time     `json:"written,omitempty"`  // when that was written
		Warning  *api.Localized `json:"warning,omitempty"`  // set if the folder is on this computer's own disk
		Problem  *api.Localized `json:"problem,omitempty"`  // why the latest attempt has failed
		Asked    bool           `json:"asked"`              // whether the user is being asked to choose a folder
		Obstacle *api.Localized `json:"obstacle,omitempty"` // why no folder can be chosen yet

		// the number of changes that are in no backup yet, automatic or not; absent if this computer has made none
		Unsaved *int `json:"unsaved,omitempty"`
	}
)

func describeAutoBackup(pr *api.Presenter, _ api.Nothing) (AutoBackupResponse, error) {
	auto := pr.AutoBackup
	out := AutoBackupResponse{
		Folder: auto.Folder, Latest: auto.Latest, Problem: pr.Localize(auto.Failure),
		Asked: computer.AsksForBackupFolder(pr.View),
	}
	if auto.Folder != "" {
		out.Written = api.OptionalTime(auto.Written.UnixMilli())
	}
	if changes, hasBackup := computer.ChangesInNoBackup(pr.View); hasBackup {
		out.Unsaved = &changes
	}
	if auto.SameDisk {
		out.Warning = pr.Localize(reason.New("backup-folder/same-disk"))
	}
	if err := computer.CheckAutoBackup(pr.View); err != nil {
		out.Obstacle = &pr.Error(err).Localized
	}
	return out, nil
}

func setAutoBackup(ctx context.Context, s *api.Server, q SetAutoBackupRequest) (out AutoBackupResponse, err error) {
	folder := files.CleanPath(q.Folder)
	switch {
	case q.Off == (folder != ""):
		err = reason.New("backup-folder/none")
	case q.Off:
		err = s.Node.Backups.TurnOff(ctx)
	default:
		err = chooseBackupFolder(ctx, s, folder)
	}
	if err != nil {
		return out, err
	}
	unread := s.Node.Read(ctx, func(v *view.View) {
		if v.State != nil {
			out, err = describeAutoBackup(s.PresenterOf(v), api.Nothing{})
		}
	})
	return out, cmp.Or(unread, err)
}

func chooseBackupFolder(ctx context.Context, s *api.Server, folder string) error {
	var obstacle error
	err := s.Node.Read(ctx, func(v *view.View) {
		obstacle = v.NotIn
		if v.Joined {
			obstacle = computer.CheckAutoBackup(v)
		}
	})
	if err := cmp.Or(err, obstacle); err != nil {
		return err
	}
	return s.Node.Backups.ChooseFolder(ctx, folder)
}
