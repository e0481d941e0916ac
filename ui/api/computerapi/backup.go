package computerapi

import (
	"context"
	"time"

	"coop/crdt/record"
	"coop/node/backup"
	"coop/ui/api"
)

// BackupRoute is the endpoint for backups.
var BackupRoute = api.DeclareCall(writeBackup, api.Route[BackupRequest, BackupResponse]{
	Path: "backup", Acts: true,
	Does: "write a backup that only the recovery phrase opens",
})

type (
	// BackupRequest writes a backup of the data directory.
	BackupRequest struct {
		File string `json:"file"` // the absolute path of a new file
	}
	// BackupResponse describes a backup.
	BackupResponse struct {
		ID       record.ID `json:"id"`     // the co-op's ID
		Name     string    `json:"name"`   // the co-op's name
		Person   string    `json:"person"` // the name of its owner
		Computer string    `json:"computer"`
		Time     time.Time `json:"time"` // when it was made
		Records  int       `json:"records"`
		Photos   int       `json:"photos"`

		// whether photos or attached files that belong beside an automatic backup were missing or damaged
		Incomplete bool `json:"incomplete,omitempty"`
	}
)

// BackupOf converts the summary of a backup for a response.
func BackupOf(h backup.Held) BackupResponse {
	return BackupResponse{
		ID: h.Coop, Name: h.CoopName, Person: h.Person, Computer: h.Computer, Time: time.UnixMilli(h.Time).UTC(),
		Records: int(h.Records), Photos: h.Photos, Incomplete: h.Incomplete,
	}
}

// DaysOld returns the age of a backup in whole days.
func (b BackupResponse) DaysOld(now time.Time) int { return int(now.Sub(b.Time) / (24 * time.Hour)) }

func writeBackup(ctx context.Context, s *api.Server, q BackupRequest) (BackupResponse, error) {
	made, err := s.Node.Backups.File(ctx, q.File)
	return BackupOf(made), err
}
