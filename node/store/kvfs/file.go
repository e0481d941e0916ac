package kvfs

import (
	"os"
	"syscall"
	"time"
)

// maxFileBytes limits a file that is written through a [File], which holds all of
// it in memory.
const maxFileBytes = 256 << 20

// A File is an open file or directory. Writes, and the creation of the file, become
// durable together at [File.Sync] or [File.Close]. Like a Unix file, it remains
// usable after it is renamed or removed.
type File struct {
	fs       *FS
	inode    *inode
	writable bool
}

// OpenFile opens name. The flags are those of [os.OpenFile], of which it interprets
// the access mode, O_CREATE, O_EXCL and O_TRUNC.
func (f *FS) OpenFile(name string, flags int) (*File, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	name = clean(name)
	writable := flags&(os.O_WRONLY|os.O_RDWR) != 0
	n, err := f.find(name)
	switch {
	case err == syscall.ENOENT && flags&os.O_CREATE != 0 && f.checkParent(name) == nil:
		n = f.newFile(name, 0)
		n.dirty, f.inodes[name] = true, n
	case err != nil:
		return nil, err
	case flags&os.O_EXCL != 0:
		return nil, syscall.EEXIST
	case n.IsDir && writable:
		return nil, syscall.EISDIR
	case writable && flags&os.O_TRUNC != 0:
		n.resize(0)
	case !n.IsDir && n.opens == 0:
		if n.data, err = f.db.Get(n.dataKey()); err != nil {
			return nil, err
		}
		n.Size = int64(len(n.data))
	}
	n.opens++
	return &File{f, n, writable}, nil
}

// resize cuts the contents or extends them with zeros, and marks them as changed.
func (n *inode) resize(size int64) {
	if more := size - int64(len(n.data)); more > 0 {
		n.data = append(n.data, make([]byte, more)...)
	}
	n.data, n.Size, n.Modified, n.dirty = n.data[:size], size, time.Now(), true
}

// Stat describes the file.
func (f *File) Stat() Info {
	f.fs.mu.Lock()
	defer f.fs.mu.Unlock()
	return f.inode.Info
}

// Pread copies the bytes at offset into b and returns their number, which is 0 at
// the end of the file.
func (f *File) Pread(b []byte, offset int64) (int, error) {
	f.fs.mu.Lock()
	defer f.fs.mu.Unlock()
	switch {
	case f.inode.IsDir:
		return 0, syscall.EISDIR
	case offset < 0:
		return 0, syscall.EINVAL
	}
	return copy(b, f.inode.data[min(offset, f.inode.Size):]), nil
}

// Pwrite writes b at offset.
func (f *File) Pwrite(b []byte, offset int64) error {
	f.fs.mu.Lock()
	defer f.fs.mu.Unlock()
	if err := f.checkRange(offset, len(b)); err != nil {
		return err
	}
	f.inode.resize(max(f.inode.Size, offset+int64(len(b))))
	copy(f.inode.data[offset:], b)
	return nil
}

// Truncate changes the size of the file.
func (f *File) Truncate(size int64) error {
	f.fs.mu.Lock()
	defer f.fs.mu.Unlock()
	if err := f.checkRange(size, 0); err != nil {
		return err
	}
	f.inode.resize(size)
	return nil
}

// checkRange returns an error unless length bytes may be written at offset.
func (f *File) checkRange(offset int64, length int) error {
	switch {
	case !f.writable:
		return syscall.EBADF
	case offset < 0:
		return syscall.EINVAL
	case offset > maxFileBytes-int64(length):
		return syscall.EFBIG
	}
	return nil
}

// Sync makes the file durable.
func (f *File) Sync() error {
	f.fs.mu.Lock()
	defer f.fs.mu.Unlock()
	return f.sync()
}

func (f *File) sync() error {
	n := f.inode
	if !n.dirty || n.path == "" {
		return nil
	}
	err := f.fs.db.Commit(n.link(n.path), n.setData(n.data))
	n.dirty = err != nil
	return err
}

// Close makes the file durable and closes it. If that fails, the buffered writes
// are dropped with the last open File. Close must be called only once.
func (f *File) Close() (err error) {
	f.fs.mu.Lock()
	defer f.fs.mu.Unlock()
	n := f.inode
	n.opens--
	if f.writable || n.opens == 0 {
		err = f.sync()
	}
	if n.opens > 0 {
		return err
	}
	if err != nil {
		f.fs.revert(n)
	}
	n.data, n.dirty = nil, false
	return err
}

// revert makes n describe the stored file again, or removes it if there is none.
func (f *FS) revert(n *inode) {
	if stored, err := f.db.Get(n.dataKey()); stored != nil {
		n.Size = int64(len(stored))
	} else if err == nil {
		f.forget(n)
	}
}
