package host

import (
	"context"
	"time"
)

const (
	// backupPollInterval is the time between two checks whether an automatic backup is due. It is short, so that a
	// drive need not be plugged in for long.
	backupPollInterval = 15 * time.Second

	// maxLastBackupWait limits the wait for the backup of an instance that stops, because a network drive may hang.
	maxLastBackupWait = time.Minute
)

// startBackups writes automatic backups while the instance runs, and a last one when it closes. The node's views say
// why one has failed. Call it before starting anything that writes records, so that all of that has ended by then.
func (i *Instance) startBackups() {
	ctx, stop := context.WithCancel(i.ctx)
	done := make(chan struct{})
	go func() {
		defer close(done)
		i.keepBackingUp(ctx)
	}()
	i.cleanup = append(i.cleanup, func() {
		stop()
		last, cancel := context.WithTimeout(context.WithoutCancel(ctx), maxLastBackupWait)
		defer cancel()
		go func() {
			defer cancel()
			<-done
			if err := i.Node.BackUpBeforeClosing(last); err != nil {
				i.host.Log.Warn("the latest changes are in no backup", "error", err)
			}
		}()
		<-last.Done()
	})
}

// keepBackingUp writes the backups that are due until ctx ends.
func (i *Instance) keepBackingUp(ctx context.Context) {
	tick := time.NewTicker(backupPollInterval)
	defer tick.Stop()
	for {
		if err := i.Node.Backups.WriteIfDue(ctx); err != nil {
			i.host.Log.Debug("no automatic backup was written", "error", err)
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}
