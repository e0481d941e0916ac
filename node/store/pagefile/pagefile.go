// Package pagefile replaces memory-mapped files in a browser. It stores the bulk of a cache, which is its large lists
// and tables, in a file that is written once. It reads that file in pages, and holds a fixed number of them in memory.
//
// A file is opened by its ticket, which has its name, the checksums of its pages, and the random key under which they
// are encrypted. Erasing the ticket therefore erases the file, even while a running node still reads it.
//
// docs/internals/phone-storage.md specifies the format.
package pagefile

import (
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"hash/crc32"
	"io"
	"io/fs"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"coop/crdt/column"
	"coop/internal/envelope"
)

const (
	// MaxCachedBytes is how much a [Dir] holds in memory, of all its files together.
	MaxCachedBytes = 16 << 20

	batchBytes = 64 * column.PageBytes // of one write, and of one read while a file is verified
)

var (
	// ErrFull reports that a write was refused for lack of space.
	ErrFull = errors.New("the storage quota is used up")
	// ErrDamaged reports a page that cannot be read, or does not match its checksum.
	ErrDamaged = errors.New("a page of a cache is damaged")
)

// A Disk is a flat directory of files.
type Disk interface {
	// Open opens a file, and creates it if necessary. A file has at most one handle at a time.
	Open(name string) (Handle, error)
	// Remove deletes a file that is not open.
	Remove(name string) error
	// List returns the names of all files.
	List() ([]string, error)
}

// A Handle is an open file of a [Disk].
type Handle interface {
	io.ReaderAt
	io.WriterAt
	io.Closer
	Sync() error
}

// A Dir manages all files of a disk. It and its files are safe for concurrent use.
type Dir struct {
	disk Disk

	mu     sync.Mutex       // guards the following fields, and the handles and users of all files
	files  map[string]*File // those that are open, by name; nil after Close
	opened int              // the number of files that were ever opened
	pages  *simplelru.LRU[int, *page]
}

type page [column.PageBytes]byte

// NewDir returns the directory on disk, without accessing it.
func NewDir(disk Disk) *Dir {
	pages, _ := simplelru.NewLRU[int, *page](MaxCachedBytes/column.PageBytes, nil) // the size is valid
	return &Dir{disk: disk, files: map[string]*File{}, pages: pages}
}

// A ticketHead is the start of a ticket. The checksum of each page follows, and then that of the ticket.
type ticketHead struct {
	name [16]byte
	key  envelope.StreamKey
	len  int
}

const ticketHeadBytes = 16 + len(envelope.StreamKey{}) + 8

// A File is an open file. It implements [column.Pages]. It is removed when its last user releases it, and stays if
// the program ends or the [Dir] is closed first.
type File struct {
	ticketHead
	sums    []byte // the checksums of the encrypted pages
	dir     *Dir
	number  int // distinguishes its pages in dir.pages
	damaged atomic.Bool

	handle Handle // nil once it is closed
	users  int
}

func (f *File) fileName() string { return hex.EncodeToString(f.name[:]) }

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func appendChecksum(to, of []byte) []byte {
	return binary.BigEndian.AppendUint32(to, crc32.Checksum(of, castagnoli))
}

func hasChecksum(b, sum []byte) bool {
	return crc32.Checksum(b, castagnoli) == binary.BigEndian.Uint32(sum)
}

// add opens the file that head names, for one user.
func (d *Dir) add(head ticketHead) (f *File, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.files == nil {
		return nil, fs.ErrClosed
	}
	d.opened++
	f = &File{ticketHead: head, dir: d, number: d.opened, users: 1}
	if f.handle, err = d.disk.Open(f.fileName()); err != nil {
		return nil, err
	}
	d.files[f.fileName()] = f
	return f, nil
}

// Ticket returns what [Dir.Open] needs to open f again.
func (f *File) Ticket() []byte {
	b := slices.Concat(f.name[:], f.key[:], binary.BigEndian.AppendUint64(nil, uint64(f.len)), f.sums)
	return appendChecksum(b, b)
}

// Open opens a file that is not open, and verifies all of it. It removes a file that is damaged.
func (d *Dir) Open(ticket []byte) (*File, error) {
	end := len(ticket) - crc32.Size
	if end < ticketHeadBytes || !hasChecksum(ticket[:end], ticket[end:]) {
		return nil, ErrDamaged
	}
	var head ticketHead
	rest := ticket[copy(head.name[:], ticket):]
	rest = rest[copy(head.key[:], rest):]
	head.len = int(binary.BigEndian.Uint64(rest))
	f, err := d.add(head)
	if err != nil {
		return nil, err
	}
	f.sums = ticket[ticketHeadBytes:end]
	if !f.verify() {
		f.Release()
		return nil, ErrDamaged
	}
	return f, nil
}

func (f *File) verify() bool {
	f.dir.mu.Lock()
	defer f.dir.mu.Unlock()
	batch := make([]byte, batchBytes)
	for offset := 0; offset < f.len; offset += batchBytes {
		if !f.read(batch[:min(batchBytes, f.len-offset)], offset) {
			return false
		}
	}
	return true
}

// read fills b with the encrypted pages at offset, and reports whether they are intact. The caller holds dir.mu.
func (f *File) read(b []byte, offset int) bool {
	if f.handle == nil {
		return false
	}
	if _, err := f.handle.ReadAt(b, int64(offset)); err != nil {
		// A browser may invalidate the handles of an app that is in the background.
		f.close()
		if f.handle, err = f.dir.disk.Open(f.fileName()); err != nil {
			return false
		}
		if _, err := f.handle.ReadAt(b, int64(offset)); err != nil {
			return false
		}
	}
	sums := f.sums[offset/column.PageBytes*crc32.Size:]
	for page := range slices.Chunk(b, column.PageBytes) {
		if !hasChecksum(page, sums) {
			return false
		}
		sums = sums[crc32.Size:]
	}
	return true
}

// Len implements [column.Pages].
func (f *File) Len() int { return f.len }

// Page implements [column.Pages]. If it fails, it panics with [ErrDamaged].
func (f *File) Page(no int) []byte {
	offset := no * column.PageBytes
	length := min(column.PageBytes, f.len-offset)
	key := f.number<<32 | no
	f.dir.mu.Lock()
	defer f.dir.mu.Unlock()
	p, cached := f.dir.pages.Get(key)
	if !cached {
		p = new(page) // an evicted page cannot be used again, because callers may keep it
		if !f.read(p[:length], offset) {
			f.damaged.Store(true)
			panic(ErrDamaged)
		}
		f.key.Apply(p[:length], offset)
		f.dir.pages.Add(key, p)
	}
	return p[:length]
}

// Damaged reports whether a call of [File.Page] has failed.
func (f *File) Damaged() bool { return f.damaged.Load() }

// Catch calls do, and returns [ErrDamaged] if a call of [File.Page] fails in it.
func Catch(do func()) (err error) {
	defer func() {
		if p := recover(); p == ErrDamaged {
			err = ErrDamaged
		} else if p != nil {
			panic(p)
		}
	}()
	do()
	return nil
}

// Retain adds a user.
func (f *File) Retain() {
	f.dir.mu.Lock()
	defer f.dir.mu.Unlock()
	f.users++
}

// Release ends one use of f, which may be nil.
func (f *File) Release() {
	if f == nil {
		return
	}
	d := f.dir
	d.mu.Lock()
	defer d.mu.Unlock()
	f.users--
	if f.users == 0 && d.files != nil {
		f.close()
		delete(d.files, f.fileName())
		_ = d.disk.Remove(f.fileName()) // the next start tries again
	}
}

func (f *File) close() {
	if f.handle != nil {
		f.handle.Close()
		f.handle = nil
	}
}

// RemoveUnused removes the files that are not open, as far as it can.
func (d *Dir) RemoveUnused() {
	d.mu.Lock()
	defer d.mu.Unlock()
	names, _ := d.disk.List()
	for _, name := range names {
		if d.files[name] == nil {
			_ = d.disk.Remove(name)
		}
	}
}

// Close closes all files and leaves them on the disk.
func (d *Dir) Close() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, f := range d.files {
		f.close()
	}
	d.files = nil
	d.pages.Purge()
}

// A Writer writes a new file. It implements [column.Bulk], and is not safe for concurrent use.
type Writer struct {
	file  *File
	batch []byte // what follows the first file.len bytes
	err   error  // the first error
}

// Create starts a file. The caller must call [Writer.Finish] or [Writer.Discard].
func (d *Dir) Create() (*Writer, error) {
	var head ticketHead
	rand.Read(head.name[:]) // never fails
	rand.Read(head.key[:])
	f, err := d.add(head)
	if err != nil {
		return nil, err
	}
	return &Writer{file: f, batch: make([]byte, 0, batchBytes)}, nil
}

// Len implements [column.Bulk].
func (w *Writer) Len() int { return w.file.len + len(w.batch) }

// Write implements [column.Bulk]. It leaves errors to [Writer.Finish].
func (w *Writer) Write(b []byte) (int, error) {
	for rest := b; len(rest) > 0; {
		n := min(len(rest), batchBytes-len(w.batch))
		w.batch = append(w.batch, rest[:n]...)
		rest = rest[n:]
		if len(w.batch) == batchBytes {
			w.flush()
		}
	}
	return len(b), nil
}

func (w *Writer) flush() {
	f := w.file
	w.useHandle(func(h Handle) error {
		f.key.Apply(w.batch, f.len)
		for page := range slices.Chunk(w.batch, column.PageBytes) {
			f.sums = appendChecksum(f.sums, page)
		}
		_, err := h.WriteAt(w.batch, int64(f.len))
		return err
	})
	f.len += len(w.batch)
	w.batch = w.batch[:0]
}

// useHandle calls do, unless there has been an error.
func (w *Writer) useHandle(do func(Handle) error) {
	w.file.dir.mu.Lock()
	defer w.file.dir.mu.Unlock()
	if w.err == nil && w.file.handle == nil {
		w.err = fs.ErrClosed
	}
	if w.err == nil {
		w.err = do(w.file.handle)
	}
}

// Finish makes the file durable, and returns it with the caller as its user. After an error, the caller must discard
// it.
func (w *Writer) Finish() (*File, error) {
	w.flush()
	w.useHandle(Handle.Sync)
	if w.err != nil {
		return nil, w.err
	}
	return w.file, nil
}

// Discard removes an unfinished file.
func (w *Writer) Discard() { w.file.Release() }
