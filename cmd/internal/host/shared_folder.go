package host

import "coop/cmd/internal/sharedfolder"

// startSharedFolder syncs through the shared folder, if there is one. A chosen path replaces the remembered one.
func (i *Instance) startSharedFolder(chosen *string) (*sharedfolder.Syncer, error) {
	box, err := sharedfolder.Open(i.Node, i.dataDir.Dir())
	if err == nil && chosen != nil {
		err = box.Choose(*chosen)
	}
	if err != nil {
		return nil, err
	}
	i.cleanup = append(i.cleanup, box.Start())
	return box, nil
}
