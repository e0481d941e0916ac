package host

import (
	"context"
	"encoding/json"
	"sync/atomic"
	"time"

	"coop/cmd/internal/remind"
	"coop/crdt/rules/member"
	"coop/node/files"
	"coop/node/health"
	"coop/node/view"
	"coop/sync/replica"
)

// HealthInterval is the time between two checks that an always-on node makes of itself. Only tests change it.
var HealthInterval = time.Minute

const (
	// certificateInterval is the time between two attempts to get or renew a certificate. Let's Encrypt allows five
	// failures an hour, and the library makes up to two attempts of its own.
	certificateInterval = 30 * time.Minute

	// lowDiskBytes is ten times what the store needs in order to write.
	lowDiskBytes = 1 << 30
)

// watchHealth checks an always-on node's certificates, disk and reminders until ctx ends. It tells its own
// node the result, and the members' devices that ask.
func (i *Instance) watchHealth(ctx context.Context, reminders *remind.Service) {
	var latest atomic.Pointer[health.Report]
	latest.Store(new(health.Report))
	i.Net.ServeHealth(func(from replica.SessionID, _ []byte) ([]byte, error) {
		asker := func(v *view.View) (member.Device, error) { return authorizedPeer(v, from) }
		if _, err := readJoined(ctx, i.Node, asker); err != nil {
			return nil, err
		}
		return json.Marshal(latest.Load())
	})
	var missing, renewed time.Time // when a certificate last could not be had, and when a renewal was last tried
	for {
		r := reminders.Health()
		free, err := files.Free(i.dataDir.Dir())
		r.DiskLow = err == nil && free < lowDiskBytes
		if r.NoCertificate = time.Since(missing) < certificateInterval; !r.NoCertificate {
			if r.Expires, err = i.Public.Overdue(ctx, i.host.Now()); err != nil {
				r.NoCertificate, missing = true, time.Now()
			}
		}
		latest.Store(&r)
		_ = i.Node.SetHostHealth(ctx, r) // fails only if the node is stopping
		if now := i.host.Now().Round(0); !r.Expires.IsZero() && now.Sub(renewed).Abs() >= certificateInterval {
			if renewed, err = now, i.Public.Renew(ctx, now); err != nil && ctx.Err() == nil {
				i.host.Log.Warn("the certificate was not renewed", "error", err)
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(HealthInterval):
		}
	}
}
