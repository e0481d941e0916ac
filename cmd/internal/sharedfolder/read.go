package sharedfolder

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/filesync"
	"coop/node/view"
	"coop/sync/bundle"
	"coop/sync/replica"
)

// retryInterval is the time after which an unchanged file is read again if it was not accepted whole. Its writer's
// quota may have grown, or a cloud program may have fetched its contents.
const retryInterval = 10 * time.Minute

// maxLookGap is the longest time between two passes in which a drive cannot have been taken away and brought back.
const maxLookGap = 5 * pollInterval

// A file is the result of reading one sync file.
type file struct {
	size     int64
	modified time.Time
	readAt   time.Time
	came     filesync.Came // if the file could not be opened, only Why is set

	omitsNews  bool // whether it leaves out records that its writer has and this node lacks
	unreadable bool // whether the system could not open or read it
	written    bool // whether this process wrote it
	awaitsKey  bool // whether it has a join request that came while this device could not sign
}

// isForOthers reports whether the file is not encrypted for this device.
func (f *file) isForOthers() bool { return f.came.Why != nil && f.came.Why.Code == bundle.NotForUs }

// hasGap reports whether the file depends on records that were missing here.
func (f *file) hasGap() bool { return f.came.Why != nil && f.came.Why.Code == replica.BundleGap }

// readAll reads the files that have changed, and those that may be accepted by now. This device's own file is among
// them: after a restore, it has records that the device signed and no longer holds.
func (f *folder) readAll(ctx context.Context) error {
	paths, placeholders, err := list(f.path(f.local.ownName), f.local.coop)
	if err != nil {
		return err
	}
	f.placeholders = placeholders
	watched := f.isRead && f.local.now.Sub(f.lookedAt).Abs() < maxLookGap
	f.lookedAt = f.local.now
	present := map[string]bool{}
	for _, path := range append([]string{f.path(f.local.ownName)}, paths...) {
		info, err := os.Lstat(path)
		if err != nil || !HoldsData(info.Mode()) {
			continue
		}
		name := filepath.Base(path)
		present[name] = true
		known := f.files[name]
		isNew := known == nil || known.size != info.Size() || !known.modified.Equal(info.ModTime())
		if isNew && watched && name != f.local.ownName {
			f.copiedAt = f.local.now
		}
		if isNew || f.mayRetry(known) {
			if err := f.read(ctx, name, info); err != nil {
				return err
			}
		}
	}
	count := len(f.files)
	maps.DeleteFunc(f.files, func(name string, _ *file) bool { return !present[name] })
	f.changed = f.changed || len(f.files) < count
	return f.readClosedGaps(ctx)
}

func (f *folder) mayRetry(known *file) bool {
	if known.awaitsKey && f.local.canSign {
		return true
	}
	incomplete := known.came.Why != nil && !known.written && !known.isForOthers() && !known.hasGap()
	return incomplete && f.local.now.Sub(known.readAt).Abs() >= retryInterval
}

// readClosedGaps reads again the files whose missing ancestors have arrived. Each round may close further gaps.
func (f *folder) readClosedGaps(ctx context.Context) error {
	for range len(f.files) {
		var ready []string
		err := f.node.Read(ctx, func(v *view.View) {
			for name, file := range f.files {
				if file.hasGap() && holdsAll(v.Coop.History(), file.came.Omits) {
					ready = append(ready, name)
				}
			}
		})
		if err != nil || len(ready) == 0 {
			return err
		}
		for _, name := range ready {
			info, err := os.Lstat(f.path(name))
			if err != nil {
				continue // the next pass forgets it
			}
			if err := f.read(ctx, name, info); err != nil {
				return err
			}
		}
	}
	return nil
}

// read imports one file. It fails only if the node does.
func (f *folder) read(ctx context.Context, name string, info os.FileInfo) error {
	result := &file{size: info.Size(), modified: info.ModTime(), readAt: f.local.now}
	came, err := f.importFile(ctx, name)
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case errors.Is(err, os.ErrNotExist):
		return nil
	case err != nil:
		result.came.Why = reason.Of(err)
		result.unreadable = errors.As(err, new(*fs.PathError))
	default:
		result.came = *came
		result.awaitsKey = came.JoinRequest != nil && !f.local.canSign
	}
	// A half-copied file does not say what its writer has, but the previous version did.
	if known := f.files[name]; known != nil && !result.came.Said && !result.isForOthers() {
		result.came.Said = known.came.Said
		result.came.Holds = slices.Clone(known.came.Holds)
	}
	f.files[name] = result
	f.changed = true
	return nil
}

func (f *folder) importFile(ctx context.Context, name string) (*filesync.Came, error) {
	from, err := os.Open(f.path(name))
	if err != nil {
		return nil, err
	}
	defer from.Close()
	return f.syncer.Read(ctx, from, "", false)
}

// holdsAll reports whether h has all of ids.
func holdsAll(h *history.History, ids []record.ID) bool { return len(find(h, ids)) == len(ids) }

// find returns those of ids that h has.
func find(h *history.History, ids []record.ID) (refs []history.Ref) {
	for _, id := range ids {
		if ref, held := h.Find(id); held {
			refs = append(refs, ref)
		}
	}
	return refs
}
