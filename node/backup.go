package node

import (
	"context"

	"coop/node/backup"
	"coop/node/prefs"
	"coop/node/reminder"
)

func (n *Node) newBackupMaker() *backup.Maker {
	return &backup.Maker{
		DataDir: n.cfg.DataDir, Store: n.cfg.Store, PhotoStore: n.photos.Store(), Files: n.photos.Attachments.Store(),
		Look: n.Read, Do: n.do, Stopped: n.stopped, Distrust: n.distrustDataDir,
		Settings: append([]string{bankMemoryName, remindersName}, prefs.Names...),
		Trim: map[string]func([]byte) []byte{
			remindersName: reminder.ForBackup, bankMemoryName: n.bankMemoryForBackup,
		},
		Merged: []string{bankChangesName},
	}
}

// distrustDataDir implements [backup.Maker.Distrust]. The routine check after a reboot is no reason.
func (n *Node) distrustDataDir() error {
	if why := n.rollback.Blocked(); why != nil && !n.rollback.Asks() {
		return why
	}
	return n.cfg.Store.Fixed() // a read-only node has not checked whether it is a copy
}

// BackUpBeforeClosing signs what [Node.Close] would sign, and then writes an automatic backup if anything has changed.
// Call it when no more commands or records can arrive.
func (n *Node) BackUpBeforeClosing(ctx context.Context) error {
	if n.Backups.Auto().Folder == "" {
		return nil
	}
	_ = n.do(ctx, func() error { // a node that cannot write can still be backed up
		n.Writing.SignAll()
		if n.coop.HasSealed() {
			return n.passKeys()
		}
		return nil
	})
	return n.Backups.WriteIfChanged(ctx)
}
