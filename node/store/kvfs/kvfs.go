// Package kvfs is a file system in a key-value database. In a browser, Mount puts
// it behind package os, so that a data directory lives in IndexedDB.
//
// Names, sizes and times are held in memory, and contents are read on demand.
// Every operation of [FS] is one durable transaction, and changes nothing if it
// fails. Only the writes to an open [File] are buffered. Paths are absolute and
// use slashes. There are no links, owners or permissions.
//
// docs/internals/phone-storage.md specifies the keys and values.
package kvfs

import (
	"encoding/binary"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"coop/node/store/kv"
)

const (
	namePrefix = "name:" // followed by a path; the value is an encoded inode
	dataPrefix = "data:" // followed by an inode's ID; the value is the file's contents
	inodeBytes = 24
)

// An FS is an open file system. It is safe for concurrent use, but only one may be
// open on a host at a time.
type FS struct {
	host kv.Host

	mu         sync.Mutex // guards the following fields and all inodes; held during I/O
	db         kv.DB
	generation uint64            // the number of db; see [FS.Purge]
	unsure     error             // why the stored generation is unknown, or nil
	inodes     map[string]*inode // by path
	lastID     uint64
}

// Info describes a file or a directory.
type Info struct {
	IsDir    bool
	Size     int64
	Modified time.Time
}

// An inode is a file or a directory, whatever its current name.
type inode struct {
	Info
	id   uint64 // names the contents in the database; 0 for a directory
	path string // "" once it is removed

	opens int    // the number of open Files
	data  []byte // the contents, while opens is not zero
	dirty bool   // whether data differs from the database, or is not in it yet
}

// Open opens the file system on host. A host without one yields an empty one.
func Open(host kv.Host) (*FS, error) {
	f := &FS{host: host, inodes: map[string]*inode{"/": {Info: Info{IsDir: true}, path: "/"}}}
	if err := f.openCurrent(); err != nil {
		return nil, err
	}
	if err := f.readNames(); err != nil {
		f.db.Close()
		return nil, err
	}
	return f, nil
}

func (f *FS) readNames() error {
	names, err := f.db.List(namePrefix)
	for key, b := range names {
		if len(b) != inodeBytes {
			return fmt.Errorf("the entry %q is malformed", key)
		}
		n := &inode{id: binary.BigEndian.Uint64(b), path: strings.TrimPrefix(key, namePrefix)}
		n.IsDir, n.Size = n.id == 0, int64(binary.BigEndian.Uint64(b[8:]))
		n.Modified = time.UnixMilli(int64(binary.BigEndian.Uint64(b[16:])))
		f.inodes[n.path], f.lastID = n, max(f.lastID, n.id)
	}
	return err
}

func (n *inode) dataKey() string { return dataPrefix + strconv.FormatUint(n.id, 10) }

// setData returns the change that stores the contents of n.
func (n *inode) setData(parts ...[]byte) kv.Change {
	return kv.Change{Key: n.dataKey(), Parts: parts, Private: true}
}

// link returns the change that stores n under name.
func (n *inode) link(name string) kv.Change {
	b := binary.BigEndian.AppendUint64(nil, n.id)
	b = binary.BigEndian.AppendUint64(b, uint64(n.Size))
	return kv.Set(namePrefix+name, binary.BigEndian.AppendUint64(b, uint64(n.Modified.UnixMilli())))
}

// unlink returns the changes that delete n.
func (n *inode) unlink() []kv.Change {
	return []kv.Change{{Key: namePrefix + n.path}, {Key: n.dataKey()}}
}

func (f *FS) newFile(name string, size int) *inode {
	f.lastID++
	return &inode{Info: Info{Size: int64(size), Modified: time.Now()}, id: f.lastID, path: name}
}

// forget removes n from the names in memory.
func (f *FS) forget(n *inode) {
	delete(f.inodes, n.path)
	n.path = ""
}

func clean(name string) string { return path.Clean("/" + name) }

// find returns the inode called name.
func (f *FS) find(name string) (*inode, error) {
	name = clean(name)
	if n := f.inodes[name]; n != nil {
		return n, nil
	}
	if err := f.checkParent(name); err != nil {
		return nil, err
	}
	return nil, syscall.ENOENT
}

// checkParent returns an error unless the parent of name is a directory.
func (f *FS) checkParent(name string) error {
	parent, err := f.find(path.Dir(name))
	if err == nil && !parent.IsDir {
		return syscall.ENOTDIR
	}
	return err
}

// below returns everything in the directory dir and in its subdirectories.
func (f *FS) below(dir *inode) (found []*inode) {
	prefix := strings.TrimSuffix(dir.path, "/") + "/"
	for name, n := range f.inodes {
		if n != dir && strings.HasPrefix(name, prefix) {
			found = append(found, n)
		}
	}
	return found
}

// Stat describes the file or directory called name.
func (f *FS) Stat(name string) (Info, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.find(name)
	if err != nil {
		return Info{}, err
	}
	return n.Info, nil
}

// ReadDir returns the sorted names in a directory.
func (f *FS) ReadDir(name string) ([]string, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	dir, err := f.find(name)
	if err != nil {
		return nil, err
	}
	if !dir.IsDir {
		return nil, syscall.ENOTDIR
	}
	var names []string
	for _, n := range f.below(dir) {
		if path.Dir(n.path) == dir.path {
			names = append(names, path.Base(n.path))
		}
	}
	slices.Sort(names)
	return names, nil
}

// ReadFile returns the contents of a file. The caller owns them.
func (f *FS) ReadFile(name string) ([]byte, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.find(name)
	switch {
	case err != nil:
		return nil, err
	case n.IsDir:
		return nil, syscall.EISDIR
	case n.opens > 0:
		return slices.Clone(n.data), nil
	}
	return f.db.Get(n.dataKey())
}

// Mkdir creates a directory.
func (f *FS) Mkdir(name string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	name = clean(name)
	if f.inodes[name] != nil {
		return syscall.EEXIST
	}
	if err := f.checkParent(name); err != nil {
		return err
	}
	dir := newDir(name)
	if err := f.db.Commit(dir.link(name)); err != nil {
		return err
	}
	f.inodes[name] = dir
	return nil
}

func newDir(name string) *inode {
	return &inode{Info: Info{IsDir: true, Modified: time.Now()}, path: name}
}

// Remove deletes a file or an empty directory. It works when the quota is used up.
func (f *FS) Remove(name string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.find(name)
	switch {
	case err != nil:
		return err
	case n.path == "/":
		return syscall.EBUSY
	case n.IsDir && len(f.below(n)) > 0:
		return syscall.ENOTEMPTY
	}
	if err := f.db.Commit(n.unlink()...); err != nil {
		return err
	}
	f.forget(n)
	return nil
}

// Rename moves a file or a directory. It replaces a file, but not a directory.
func (f *FS) Rename(from, to string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	from, to = clean(from), clean(to)
	n, err := f.find(from)
	if err == nil {
		err = f.checkParent(to)
	}
	replaced := f.inodes[to]
	switch {
	case err != nil || from == to:
		return err
	case from == "/" || strings.HasPrefix(to, from+"/"):
		return syscall.EINVAL
	case replaced != nil && (replaced.IsDir || n.IsDir):
		return syscall.EEXIST
	}
	var changes []kv.Change
	if replaced != nil {
		changes = replaced.unlink()
	}
	moved := append(f.below(n), n)
	target := func(m *inode) string { return to + strings.TrimPrefix(m.path, from) }
	for _, m := range moved {
		changes = append(changes, kv.Change{Key: namePrefix + m.path}, m.link(target(m)))
		if m.dirty { // its new name must not be stored without its contents
			changes = append(changes, m.setData(m.data))
		}
	}
	if err := f.db.Commit(changes...); err != nil {
		return err
	}
	if replaced != nil {
		f.forget(replaced)
	}
	for _, m := range moved {
		delete(f.inodes, m.path)
		m.path, m.dirty = target(m), false
		f.inodes[m.path] = m
	}
	return nil
}

// Write replaces several files in one transaction, and creates their directories.
// The key of each change is a path, and may occur only once. A change without
// parts removes the file if it exists.
func (f *FS) Write(files ...kv.Change) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	var changes []kv.Change
	var removed []*inode
	created := map[string]*inode{}
	for _, file := range files {
		name := clean(file.Key)
		if old := f.inodes[name]; old != nil && old.IsDir {
			return syscall.EISDIR
		} else if old != nil {
			changes, removed = append(changes, old.unlink()...), append(removed, old)
		}
		if len(file.Parts) == 0 {
			continue
		}
		dir := path.Dir(name)
		for ; f.inodes[dir] == nil; dir = path.Dir(dir) {
			if created[dir] == nil {
				created[dir] = newDir(dir)
				changes = append(changes, created[dir].link(dir))
			}
		}
		if !f.inodes[dir].IsDir {
			return syscall.ENOTDIR
		}
		n := f.newFile(name, file.Len())
		created[name], changes = n, append(changes, n.link(name), n.setData(file.Parts...))
	}
	if len(changes) == 0 {
		return nil
	}
	if err := f.db.Commit(changes...); err != nil {
		return err
	}
	for _, n := range removed {
		f.forget(n)
	}
	maps.Copy(f.inodes, created)
	return nil
}
