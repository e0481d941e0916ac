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

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/album"
	"coop/node/desk"
	"coop/node/files"
	"coop/node/keys"
	"coop/node/store"
)

// Maker makes backups of the home of a node while that runs. Its methods may be called by any goroutine.
type Maker struct {
	Home     *keys.Home
	Store    *store.Store
	Album    *album.Album
	Settings []string // the small values of the store that are its person's choice

	// These are the loop of the node: what it knows, and what it is to do. Both fail once it has stopped.
	Look    func(context.Context, func(*desk.Desk)) error
	Do      func(context.Context, func() error) error
	Stopped <-chan struct{}

	busy sync.RWMutex // held for reading while something of the store is read
	last desk.Backup  // belongs to the loop
}

// lastName is the small value that says which backup was the last.
const lastName = "backup"

// Read reads which backup was the last.
func (m *Maker) Read() error {
	b, err := m.Store.Small(lastName)
	if b == nil || err != nil {
		return err
	}
	return record.Unmarshal(b, &m.last)
}

// Last returns which backup was the last. Only the loop calls it.
func (m *Maker) Last() desk.Backup { return m.last }

// Wait returns when nobody reads the store any more, after the node has stopped.
func (m *Maker) Wait() {
	m.busy.Lock()
	defer m.busy.Unlock()
}

// File makes a backup in a new file, which is there as a whole or not at all.
func (m *Maker) File(ctx context.Context, path string) (made Held, err error) {
	if err := absent(path); err != nil {
		return made, err
	}
	var refused error // it has its reason already, unlike an error of the disk
	err = files.Replace(path, 0o600, func(to io.Writer) error {
		if made, refused = m.write(ctx, unwritten{to, path}); refused == nil {
			refused = absent(path) // one may have come meanwhile
		}
		return refused
	})
	if err != nil {
		return made, cmp.Or(refused, wrap(path, err))
	}
	_ = files.SyncDir(filepath.Dir(path)) // a stick may not be able to
	m.note(ctx, made)
	return made, nil
}

// absent says why a name is not free, or nil.
func absent(path string) error {
	switch _, err := os.Lstat(path); {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return wrap(path, err)
	}
	return reason.New("backup/exists", path)
}

// unwritten says of a write that fails which file it was.
type unwritten struct {
	io.Writer
	path string
}

func (u unwritten) Write(b []byte) (int, error) {
	n, err := u.Writer.Write(b)
	return n, wrap(u.path, err)
}

// wrap says why a file cannot be written, without the name that it has until it is whole.
func wrap(path string, err error) error {
	if err == nil {
		return nil
	}
	if no := syscall.Errno(0); errors.As(err, &no) {
		err = no
	}
	return reason.New("file/unwritten", path, err)
}

// Send makes a backup for somebody who keeps it themselves, such as a browser.
func (m *Maker) Send(ctx context.Context, to io.Writer) error {
	made, err := m.write(ctx, to)
	if err == nil {
		m.note(ctx, made)
	}
	return err
}

// note keeps that there is a backup. Where that cannot be, as on a disk that is full, the backup is as good, and its
// person is reminded too early.
func (m *Maker) note(ctx context.Context, made Held) {
	_ = m.Do(ctx, func() error {
		last := desk.Backup{Time: made.Time, Records: made.Records}
		if err := m.Store.SetSmall(lastName, record.Marshal(last)); err != nil {
			return err
		}
		m.last = last
		return nil
	})
}

// write writes a backup. What it holds in memory does not grow with the home.
func (m *Maker) write(ctx context.Context, to io.Writer) (made Held, err error) {
	var root record.Key
	var unknown error
	err = m.Look(ctx, func(d *desk.Desk) { made.Home, root, unknown = m.home(d) })
	if err = errors.Join(err, unknown); err != nil {
		return made, err
	}
	w, err := newWriter(to, root, version)
	if err == nil {
		err = w.part(partHome, record.Marshal(made.Home))
	}
	if err == nil {
		err = m.settings(w)
	}
	if err == nil {
		err = m.records(ctx, w, int(made.Records))
	}
	if err == nil {
		made.Photos, err = m.photos(ctx, w)
	}
	if err == nil {
		err = w.end(m.Home.Device())
	}
	return made, err
}

// home returns the first part, and the root key of its person.
func (m *Maker) home(d *desk.Desk) (h Home, root record.Key, err error) {
	if d.State == nil || !d.Known {
		return h, root, d.NotIn
	}
	people := d.State.People
	device, _ := people.Devices.Get(d.Device)
	me, ok := people.Members.Get(device.Member)
	if !ok {
		return h, root, d.NotIn
	}
	secrets := m.Home.Secrets()
	return Home{
		Coop: people.Coop, CoopName: people.Name, Person: me.Name, Computer: device.Name, Device: d.Device,
		Time: d.Now.UnixMilli(), Records: uint64(m.Store.Count()),
		Network: secrets.Network, Anchors: secrets.Kept.Anchors, Reseat: secrets.Kept.Reseat,
		Peers: m.Home.Peers(), Addresses: m.Home.Addresses(),
	}, me.Root, nil
}

func (m *Maker) settings(w *writer) error {
	for _, name := range m.Settings {
		var value []byte
		err := m.reading(func() (err error) {
			value, err = m.Store.Small(name)
			return err
		})
		if err == nil && value != nil {
			err = w.part(partSetting, record.Marshal(setting{Name: name, Value: value}))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// reading reads something of the store, unless the node has stopped. Nobody writes meanwhile to who takes the backup:
// they may be slow, and the store must be closed soon.
func (m *Maker) reading(do func() error) error {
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

// batch returns the next records, as many as a part takes.
func (m *Maker) batch(from, count int) (batch [][]byte, err error) {
	positions := make([]int, min(batchMost, count-from))
	for i := range positions {
		positions[i] = from + i
	}
	size := 0
	err = m.reading(func() error {
		return m.Store.Read(positions, func(_ int, raw store.Raw) error {
			b := raw.Encode()
			batch, size = append(batch, b), size+len(b)
			if size >= recordsMost {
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

// photos writes those that are here. One that is deleted meanwhile is missed by nobody.
func (m *Maker) photos(ctx context.Context, w *writer) (count int, err error) {
	all := m.Album.All()
	slices.SortFunc(all, func(a, b album.Photo) int { return a.ID.Compare(b.ID) })
	for _, p := range all {
		b := m.Album.Read(p.ID)
		if b == nil {
			continue
		}
		if err := ctx.Err(); err != nil {
			return count, err
		}
		if err := w.part(partPhoto, record.Marshal(photo{Own: p.Own, Bytes: b})); err != nil {
			return count, err
		}
		count++
	}
	return count, nil
}
