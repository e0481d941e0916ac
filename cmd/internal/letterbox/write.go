package letterbox

import (
	"context"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/courier"
	"coop/node/desk"
	"coop/node/files"
	"coop/sync/wire"
	"coop/ui/api"
)

const (
	// minWriteInterval spares the program that copies the folder, and the drive.
	minWriteInterval = time.Minute

	// staleAfter is the age from which a file's needs are ignored, or one absent member would make all files grow.
	staleAfter = 30 * 24 * time.Hour

	// refreshAfter is the age from which a device that cannot use another's file rewrites its own, so that its needs
	// count again.
	refreshAfter = 7 * 24 * time.Hour

	// finishInterval is how often a folder in which nothing changes counts as a visit of a drive. A teller who waits
	// for an absent teller's turn counts those; see [coop/sync/replica.LeaderWait].
	finishInterval = time.Hour
)

// A plan is the decision about this device's file, and about the files of removed devices.
type plan struct {
	write   bool
	order   courier.Order
	wanted  []record.ID // the blobs that readers ask for
	removed []string    // the names of removed devices' files
}

// writeIfDue replaces this device's file if it no longer serves its readers.
func (f *folder) writeIfDue(ctx context.Context) error {
	now := f.local.now
	if now.Sub(f.attempted).Abs() < minWriteInterval {
		return f.writeFailure
	}
	hourly := now.Sub(f.finished).Abs() >= finishInterval
	if !f.changed && !hourly {
		return nil
	}
	var p plan
	if err := f.node.Read(ctx, func(d *desk.Desk) { p = f.plan(d) }); err != nil {
		return err
	}
	held := f.heldBlobs(p.wanted)
	unanswered := slices.ContainsFunc(held, func(id record.ID) bool { return !f.answered[id] })
	switch {
	case p.write || unanswered:
		f.attempted = now
		f.writeFailure = f.write(ctx, p.order, held)
		if f.writeFailure != nil {
			return f.writeFailure
		}
	case hourly:
		f.finished = now
		if f.local.pending {
			_ = f.courier.Do(ctx, func() error { f.courier.Finish(); return nil }) // a full disk is reported elsewhere
			return f.writeAfterFinish(ctx)
		}
	}
	f.changed = false
	for _, name := range p.removed {
		_ = os.Remove(f.path(name)) // it does no harm if it stays
	}
	return nil
}

// writeAfterFinish decides again, because the node may have signed an acknowledgement.
func (f *folder) writeAfterFinish(ctx context.Context) error {
	if err := f.observe(ctx); err != nil {
		return err
	}
	return f.writeIfDue(ctx)
}

// plan compares the files with the node's state. It runs in the event loop.
func (f *folder) plan(d *desk.Desk) plan {
	p := plan{order: courier.Order{AskForPhotos: true}}
	h := d.Coop.History()
	readers, removed := f.devices(d)
	for name, file := range f.files {
		device, reads := readers[name]
		if removed[name] && !reads && file.came.Card == nil {
			p.removed = append(p.removed, name)
		}
		if !reads || f.local.now.Sub(file.modified) >= staleAfter {
			continue
		}
		if held, known := heldBy(h, device, file); known {
			p.order.Readers = append(p.order.Readers, slices.Concat(held, file.came.Wants))
			p.wanted = append(p.wanted, file.came.Wants...)
		}
	}
	p.order.Photos = len(p.order.Readers) > 0 // a file for nobody in particular has all records, which is large enough
	p.write = f.isOutdated(h, p.order.Readers)
	return p
}

// devices returns the other authorized devices by the names of their files, and the names for removed devices.
func (f *folder) devices(d *desk.Desk) (readers map[string]record.Key, removed map[string]bool) {
	readers = map[string]record.Key{}
	removed = map[string]bool{}
	if d.State == nil || !d.Joined {
		return readers, removed
	}
	for _, device := range f.local.recovering {
		readers[api.BundleName(f.local.coop, device)] = device
	}
	for device := range d.State.People.Devices.All() {
		name := api.BundleName(f.local.coop, device)
		switch {
		case name == f.local.ownName:
		case !d.Coop.Stands(device):
			removed[name] = true
		case d.State.People.Stands(device):
			readers[name] = device
		}
	}
	return readers, removed
}

// heldBy returns records that a device holds, with their ancestors, judging by its file. The result is false for a file
// that is not whole yet, which must not be answered with the entire history.
func heldBy(h *history.History, device record.Key, its *file) (held []record.ID, known bool) {
	if its.came.Said && holdsAll(h, its.came.Holds) {
		return its.came.Holds, true
	}
	// The device is ahead of this one, or has not heard of it. It has at least what it signed.
	held = slices.Clone(its.came.Holds)
	for _, tip := range h.TipsOf(device) {
		held = append(held, h.ID(tip))
	}
	return held, its.came.Said || its.isForOthers()
}

// isOutdated reports whether this device's file must be written, given what its readers hold.
func (f *folder) isOutdated(h *history.History, readers [][]record.ID) bool {
	own := f.files[f.local.ownName]
	if own == nil {
		// The others delete a removed device's file. It learns of its removal only by not being able to open theirs.
		return !f.hasWritten || !f.anyFile((*file).isForOthers)
	}
	damaged := own.came.Why != nil && !own.written
	if damaged || !slices.Equal(f.recovering, f.local.recovering) {
		return true
	}
	if len(h.Beyond(find(h, own.came.Holds))) > 0 {
		return true
	}
	isAhead := func(other *file) bool { return !holdsAll(h, other.came.Holds) }
	if f.local.now.Sub(own.modified) >= refreshAfter && f.anyFile(isAhead) {
		return true
	}
	// The file has all that lies beyond what it omits, so a reader must hold that much.
	omitted := find(h, own.came.Omits)
	return slices.ContainsFunc(readers, func(held []record.ID) bool {
		lacking := h.Beyond(find(h, held))
		return slices.ContainsFunc(omitted, func(ref history.Ref) bool { return slices.Contains(lacking, ref) })
	})
}

// anyFile reports whether is holds for a file that is not stale.
func (f *folder) anyFile(is func(*file) bool) bool {
	for _, file := range f.files {
		if is(file) && f.local.now.Sub(file.modified) < staleAfter {
			return true
		}
	}
	return false
}

// heldBlobs returns those of ids that are stored here.
func (f *folder) heldBlobs(ids []record.ID) []record.ID {
	return slices.DeleteFunc(ids, func(id record.ID) bool {
		return f.courier.Photos.Give(wire.Want{Blobs: []record.ID{id}}).None()
	})
}

// write replaces this device's file. The order includes the given blobs.
func (f *folder) write(ctx context.Context, o courier.Order, blobs []record.ID) error {
	path := f.path(f.local.ownName)
	if own := f.files[f.local.ownName]; own != nil && own.hasGap() {
		// This disk is older than its file, which may have the only copy of records that the device signed.
		aside := strings.TrimSuffix(path, ".bundle") + own.modified.UTC().Format(" (2006-01-02 150405).bundle")
		if err := os.Rename(path, aside); err != nil {
			return err
		}
	}
	err := files.Replace(path, 0o644, func(to io.Writer) error { // other users must be able to read a drive
		return f.courier.Write(ctx, to, o, func(int) {})
	})
	if err != nil {
		return err
	}
	_ = os.Chtimes(path, f.local.now, f.local.now) // ages are judged by the node's clock, not by a file server's
	_ = files.SyncDir(f.dir)                       // unsupported on some drives
	f.hasWritten = true
	f.finished = f.local.now
	f.recovering = f.local.recovering
	f.answered = map[record.ID]bool{}
	for _, id := range blobs {
		f.answered[id] = true
	}
	info, err := os.Lstat(path)
	if err != nil {
		return err
	}
	err = f.read(ctx, f.local.ownName, info)
	if own := f.files[f.local.ownName]; own != nil && err == nil {
		own.written = true
	}
	return err
}
