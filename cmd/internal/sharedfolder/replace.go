package sharedfolder

import (
	"bytes"
	"context"
	"errors"
	"io"
	"math"
	"os"
	"slices"
	"strings"
	"syscall"

	"coop/crdt/record"
	"coop/node/files"
	"coop/node/filesync"
	"coop/node/view"
)

// maxQuickPhotoBytes is how much of its photos a file has at first. More would keep a vote from a slow drive for many
// seconds, so they follow in a second write.
const maxQuickPhotoBytes = 4 << 20

// write replaces this device's file, with up to maxPhotoBytes of photos and attachments. The plan's order
// includes the given blobs.
func (f *folder) write(ctx context.Context, p plan, blobs []record.ID, maxPhotoBytes int64) error {
	f.busy = true
	if f.writeFailure == nil {
		f.announce()
	}
	f.attempted = f.local.now
	base := f.chooseBase(p.edition)
	if base != nil {
		p.order.Readers = [][]record.ID{base}
	}
	f.writeFailure = f.replace(ctx, p.order, maxPhotoBytes)
	if f.writeFailure != nil {
		f.changed = true
		return f.writeFailure
	}
	if base == nil {
		f.dropBase()
	}
	f.edition = p.edition
	f.hasWritten = true
	f.writtenWith = f.local.records
	f.finished = f.local.now
	if maxPhotoBytes > maxQuickPhotoBytes {
		f.photosWritten = f.local.now
	}
	f.recovering = f.local.recovering
	f.answered = map[record.ID]bool{}
	for _, id := range blobs {
		f.answered[id] = true
	}
	return f.readBack(ctx)
}

// readBack learns from the file that was just written what the folder has now.
func (f *folder) readBack(ctx context.Context) error {
	info, err := os.Lstat(f.path(f.local.ownName))
	if err != nil {
		return err
	}
	if err := f.read(ctx, f.local.ownName, info); err != nil {
		return err
	}
	if own := f.files[f.local.ownName]; own != nil {
		own.written = true
	}
	f.busy = f.photosDue
	return f.node.Read(ctx, func(v *view.View) { f.records = f.findUnsaved(v.Coop.History()).first })
}

// replace writes and flushes the file. If space is short, the records go before the photos.
func (f *folder) replace(ctx context.Context, o filesync.Order, maxPhotoBytes int64) error {
	path := f.path(f.local.ownName)
	if own := f.files[f.local.ownName]; own != nil && own.hasGap() {
		// This disk is older than its file, which may have the only copy of records that the device signed.
		aside := strings.TrimSuffix(path, ".bundle") + own.modified.UTC().Format(" (2006-01-02 150405).bundle")
		if err := os.Rename(path, aside); err != nil {
			return err
		}
		delete(f.files, f.local.ownName)
	}
	room := RoomForPhotos(f.dir)
	budget := photoBudget{left: min(room, maxPhotoBytes)}
	o.Fits = budget.take
	err := replaceFile(path, func(to io.Writer) error { return f.syncer.Write(ctx, to, o, func(int) {}) })
	if isFull(err) {
		room = 0
		budget = photoBudget{}
		err = f.replaceInLittleSpace(ctx, path, o)
	}
	if err != nil {
		return err
	}
	f.photosDue = budget.exceeded && room > maxPhotoBytes
	f.photosLeftOut = budget.exceeded && !f.photosDue
	_ = os.Chtimes(path, f.local.now, f.local.now) // ages are judged by the node's clock, not by a file server's
	_ = files.SyncDir(f.dir)                       // unsupported on some drives
	return nil
}

// replaceInLittleSpace writes a file without photos. If it does not fit beside the old file but is no larger, it
// deletes that one first.
func (f *folder) replaceInLittleSpace(ctx context.Context, path string, o filesync.Order) error {
	var contents bytes.Buffer
	if err := f.syncer.Write(ctx, &contents, o, func(int) {}); err != nil {
		return err
	}
	write := func(to io.Writer) error {
		_, err := to.Write(contents.Bytes())
		return err
	}
	err := replaceFile(path, write)
	old := f.files[f.local.ownName]
	if isFull(err) && old != nil && old.size >= int64(contents.Len()) && os.Remove(path) == nil {
		return replaceFile(path, write)
	}
	return err
}

// replaceFile is [files.Replace] for a file that other users of the drive must be able to read.
func replaceFile(path string, write func(io.Writer) error) error {
	return files.Replace(path, 0o644, write)
}

// RoomForPhotos returns half of the free space, which leaves the rest for the others' files and for this one's
// successor.
func RoomForPhotos(dir string) int64 {
	free, err := files.Free(dir)
	if err != nil {
		return math.MaxInt64
	}
	return int64(free / 2)
}

// A photoBudget limits the photos and attachments of one file.
type photoBudget struct {
	left     int64 // in bytes
	exceeded bool  // whether something was left out
}

func (b *photoBudget) take(size int) bool {
	if int64(size) > b.left {
		b.exceeded = true
		return false
	}
	b.left -= int64(size)
	return true
}

// isFull reports whether a write failed for want of space, or because the file is too large for its file system.
func isFull(err error) bool {
	var errno syscall.Errno
	return errors.As(err, &errno) && (errno == syscall.EFBIG || slices.Contains(files.FullErrors, errno))
}
