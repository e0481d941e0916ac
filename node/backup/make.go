package backup

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/files"
	"coop/node/keys"
	"coop/node/photostore"
	"coop/node/store"
	"coop/node/view"
)

// A Maker backs up the data directory of a running node. Set the exported fields
// and call [Maker.Read] first. Its methods are safe for concurrent use unless
// they say otherwise.
type Maker struct {
	DataDir    *keys.DataDir
	Store      *store.Store
	PhotoStore *photostore.Store
	Files      *photostore.Store // the blobs of attached files
	Settings   []string          // the names of the small values to include

	// Trim has a function for each setting of which only a part belongs in a backup.
	Trim map[string]func(value []byte) []byte

	// Merged names the small values that a function of Trim merges into its setting.
	Merged []string

	// Distrust says why the data directory may be a copy or out of date, or returns nil.
	// It runs in the event loop.
	Distrust func() error

	// Free replaces [files.Free] if it is not nil.
	Free func(dir string) (uint64, error)

	// Look runs a query in the node's event loop, and Do runs a write there.
	// Both fail once Stopped is closed.
	Look    func(context.Context, func(*view.View)) error
	Do      func(context.Context, func() error) error
	Stopped <-chan struct{}

	busy sync.RWMutex // read-locked during each read from the store
	last view.Backup  // owned by the event loop
	auto automatic
}

// lastName is the name of the small value that describes the latest backup.
const lastName = "backup"

// Read loads the description of the latest backup, and the state of automatic ones.
func (m *Maker) Read() error {
	if err := m.auto.load(m.Store); err != nil {
		return err
	}
	b, err := m.Store.Small(lastName)
	if b == nil || err != nil {
		return err
	}
	return record.Unmarshal(b, &m.last)
}

// Last describes the latest backup. It may only be called from the event loop.
func (m *Maker) Last() view.Backup { return m.last }

// Wait waits until no backup is reading the store. Call it after the node has
// stopped and before closing the store.
func (m *Maker) Wait() {
	m.busy.Lock()
	defer m.busy.Unlock()
}

// File writes a backup to a new file at path, which appears complete or not at
// all.
func (m *Maker) File(ctx context.Context, path string) (made Held, err error) {
	err = createFile(path, func(to io.Writer) error {
		made, err = m.writeSingle(ctx, to)
		return err
	})
	if err != nil {
		return made, err
	}
	_ = files.SyncDir(filepath.Dir(path)) // a USB drive may not support it
	m.recordLast(ctx, made.Header)
	return made, nil
}

// createFile is like [replaceFile], but fails if path exists.
func createFile(path string, write func(io.Writer) error) error {
	if err := checkAbsent(path); err != nil {
		return err
	}
	return replaceFile(path, func(to io.Writer) error {
		if err := write(to); err != nil {
			return err
		}
		return checkAbsent(path) // another file may have appeared meanwhile
	})
}

// replaceFile is like [files.Replace], and turns the disk's errors into reasons.
func replaceFile(path string, write func(io.Writer) error) error {
	var refused error // already a reason, unlike an error from the disk
	err := files.Replace(path, 0o600, func(to io.Writer) error {
		refused = write(namedWriter{to, path})
		return refused
	})
	return cmp.Or(refused, writeError(path, err))
}

// checkAbsent returns an error unless path is free.
func checkAbsent(path string) error {
	switch _, err := os.Lstat(path); {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return writeError(path, err)
	}
	return reason.New("backup/exists", path)
}

// A namedWriter adds the file's path to write errors.
type namedWriter struct {
	io.Writer
	path string
}

func (u namedWriter) Write(b []byte) (int, error) {
	n, err := u.Writer.Write(b)
	return n, writeError(u.path, err)
}

// writeError reports that path cannot be written, without mentioning its
// temporary name.
func writeError(path string, err error) error {
	if err == nil {
		return nil
	}
	return reason.New("file/unwritten", path, withoutPath(err))
}

// withoutPath returns the system's error number in err, if it has one, and otherwise err.
func withoutPath(err error) error {
	if no, ok := errors.AsType[syscall.Errno](err); ok {
		return no
	}
	return err
}

// Send writes a backup to a destination that the caller manages, such as a
// browser download.
func (m *Maker) Send(ctx context.Context, to io.Writer) error {
	made, err := m.writeSingle(ctx, to)
	if err == nil {
		m.recordLast(ctx, made.Header)
	}
	return err
}

// recordLast saves the description of a completed backup. If that fails, as on a
// full disk, the backup is still good and the user is merely reminded too early.
func (m *Maker) recordLast(ctx context.Context, made Header) {
	_ = m.Do(ctx, func() error {
		last := view.Backup{Time: made.Time, Records: made.Records}
		if err := m.Store.SetSmall(lastName, record.Marshal(last)); err != nil {
			return err
		}
		m.last = last
		return nil
	})
}

// A snapshot holds the parts of a backup that come from the event loop. The records are read from the store later.
type snapshot struct {
	header   Header
	root     record.Key // the user's root key
	settings [][]byte
}

// takeSnapshot fixes the contents of a backup. List the blobs afterwards: a blob is stored before the record that
// names it, so none is then left out.
func (m *Maker) takeSnapshot(ctx context.Context) (s snapshot, err error) {
	var unknown, unread error
	err = m.Look(ctx, func(v *view.View) {
		s.header, s.root, unknown = m.home(v)
		s.settings, unread = m.settings()
	})
	return s, errors.Join(err, unknown, unread)
}

// writeSingle writes a backup that contains its photos and attached files.
func (m *Maker) writeSingle(ctx context.Context, to io.Writer) (made Held, err error) {
	s, err := m.takeSnapshot(ctx)
	if err != nil {
		return made, err
	}
	made.Header = s.header
	err = m.write(ctx, to, s, singleVersion, func(w *writer) (err error) {
		if made.Photos, err = writePhotoStore(ctx, w, partPhoto, m.PhotoStore); err != nil {
			return err
		}
		_, err = writePhotoStore(ctx, w, partFile, m.Files)
		return err
	})
	return made, err
}

// write streams a backup, so its memory use does not grow with the number of
// records. It calls writeBlobs for the parts that follow the records.
func (m *Maker) write(
	ctx context.Context, to io.Writer, s snapshot, version string, writeBlobs func(*writer) error,
) error {
	w, err := newWriter(to, s.root, version)
	if err == nil {
		err = w.part(partHeader, record.Marshal(s.header))
	}
	for i := 0; i < len(s.settings) && err == nil; i++ {
		err = w.part(partSetting, s.settings[i])
	}
	if err == nil {
		err = m.records(ctx, w, int(s.header.Records))
	}
	if err == nil {
		err = writeBlobs(w)
	}
	if err == nil {
		err = w.end(m.DataDir.Device())
	}
	return err
}

// home returns the first part and the user's root key.
func (m *Maker) home(v *view.View) (h Header, root record.Key, err error) {
	if v.State == nil || !v.Known {
		return h, root, v.NotIn
	}
	people := v.State.People
	device, _ := people.Devices.Get(v.Device)
	me, ok := people.Members.Get(device.Member)
	if !ok && v.Coop.Incomplete() != nil { // a bug keeps this device's admission out of the state
		me.Root, ok = introducedRoot(v)
	}
	if !ok {
		return h, root, v.NotIn
	}
	secrets := m.DataDir.Secrets()
	return Header{
		Coop: people.Coop, CoopName: people.Name, Person: me.Name, Computer: device.Name, Device: v.Device,
		Time: v.Now.UnixMilli(), Records: uint64(m.Store.Count()),
		Network: secrets.Network, Anchors: secrets.Kept.Anchors, ForcedChange: secrets.Kept.ForcedChange,
		Peers: m.DataDir.Peers(), Addresses: m.DataDir.Addresses(),
	}, me.Root, nil
}

// introducedRoot returns the root key in the record that introduced this device.
func introducedRoot(v *view.View) (root record.Key, ok bool) {
	if ref, held := v.Coop.History().IntroducedBy(v.Device); held {
		for _, in := range coop.Introduces(v.Load(ref)) {
			if in.Device == v.Device {
				return cmp.Or(in.Root, in.SignedBy), true
			}
		}
	}
	return root, false
}

// settings returns the values of the setting parts. It runs in the event loop, so that none changes meanwhile.
func (m *Maker) settings() (all [][]byte, err error) {
	for _, name := range m.Settings {
		value, err := m.Store.Large(name)
		if err != nil {
			return nil, err
		}
		if trim := m.Trim[name]; trim != nil {
			value = trim(value)
		}
		if value != nil {
			all = append(all, record.Marshal(setting{Name: name, Value: value}))
		}
	}
	return all, nil
}

// readStore calls do unless the node has stopped. The function must not write to
// the destination, which may be slow and would delay closing the store.
func (m *Maker) readStore(do func() error) error {
	m.busy.RLock()
	defer m.busy.RUnlock()
	select {
	case <-m.Stopped:
		return reason.New("node/closed")
	default:
		return do()
	}
}

// records writes the first count records of the store.
func (m *Maker) records(ctx context.Context, w *writer, count int) error {
	for from := 0; from < count; {
		batch, err := m.batch(from, count)
		if err == nil {
			err = w.part(partRecords, record.Marshal(batch))
		}
		if err = errors.Join(err, ctx.Err()); err != nil {
			return err
		}
		from += len(batch)
	}
	return nil
}

var errFull = errors.New("the part is full")

// batch returns as many records, starting at from, as fit into one part.
func (m *Maker) batch(from, count int) (batch [][]byte, err error) {
	positions := make([]int, min(maxBatchRecords, count-from))
	for i := range positions {
		positions[i] = from + i
	}
	size := 0
	err = m.readStore(func() error {
		return m.Store.Read(positions, func(_ int, raw store.Raw) error {
			b := raw.Encode()
			batch, size = append(batch, b), size+len(b)
			if size >= maxBatchBytes {
				return errFull
			}
			return nil
		})
	})
	if err == errFull {
		err = nil
	}
	return batch, err
}

// writePhotoStore writes a part for each blob, and skips any that are deleted meanwhile.
func writePhotoStore(ctx context.Context, w *writer, kind string, from *photostore.Store) (count int, err error) {
	all := from.All()
	slices.SortFunc(all, func(a, b photostore.Photo) int { return a.ID.Compare(b.ID) })
	for _, p := range all {
		b := from.Read(p.ID)
		if b == nil {
			continue
		}
		if err := ctx.Err(); err != nil {
			return count, err
		}
		if err := w.part(kind, record.Marshal(photo{Own: p.Own, Bytes: b})); err != nil {
			return count, err
		}
		count++
	}
	return count, nil
}
