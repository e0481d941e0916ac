package computer

import (
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
)

// describeFolder returns the state of the shared folder, or nil if this process cannot use one.
func describeFolder(pr *api.Presenter, r *kit.Request) *api.FolderResponse {
	if r.Backend.SharedFolder == nil {
		return nil
	}
	return new(computerapi.PresentSharedFolder(pr))
}

// chooseFolder sets the shared folder. Without a path, it stops using one.
func chooseFolder(r *kit.Request) (string, error) {
	_, err := kit.Call(r, computerapi.SetFolderRoute, computerapi.SetFolderRequest{Path: r.Typed("folder")})
	return "#shared-folder", err
}
