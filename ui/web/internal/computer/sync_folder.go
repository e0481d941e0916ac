package computer

import (
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// describeFolder returns the state of the shared folder, or nil if this process cannot use one.
func describeFolder(v *api.View, r *kit.Visit) *api.FolderA {
	if r.Backend.Letterbox == nil {
		return nil
	}
	return new(v.SharedFolder())
}

// chooseFolder sets the shared folder. Without a path, it stops using one.
func chooseFolder(v *kit.Visit) (string, error) {
	_, err := kit.Ask(v, api.SetFolderR, api.SetFolderQ{Path: v.Typed("folder")})
	return "#shared-folder", err
}
