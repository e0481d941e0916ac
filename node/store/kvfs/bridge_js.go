package kvfs

import (
	"errors"
	"log/slog"
	"os"
	"sync"
	"syscall"
	"syscall/js"

	"coop/node/store/kv"
)

// firstDescriptor follows those of the standard streams.
const firstDescriptor = 3

// A bridge implements the part of Node.js's fs module that package syscall calls.
type bridge struct {
	fs  *FS
	api js.Value // globalThis.fs

	mu     sync.Mutex // held during each call
	open   map[int]*descriptor
	lastFD int
}

type descriptor struct {
	*File
	offset  int64
	appends bool
}

// A call takes the arguments of a function of the fs module, without the callback.
type call func(args []js.Value) (result any, err error)

func newBridge(f *FS, api js.Value) *bridge {
	return &bridge{fs: f, api: api, open: map[int]*descriptor{}, lastFD: firstDescriptor - 1}
}

// install replaces the functions of the fs module, which all fail in a browser.
func (b *bridge) install() {
	stat := func(args []js.Value) (any, error) {
		info, err := b.fs.Stat(args[0].String())
		return toStats(info), err
	}
	ignore := func([]js.Value) (any, error) { return nil, nil }
	remove := func(args []js.Value) (any, error) { return nil, b.fs.Remove(args[0].String()) }
	for name, do := range map[string]call{
		"stat": stat, "lstat": stat, "unlink": remove, "rmdir": remove, "chmod": ignore, "fchmod": ignore,
		"open":    b.openFile,
		"readdir": b.readDir,
		"mkdir":   func(args []js.Value) (any, error) { return nil, b.fs.Mkdir(args[0].String()) },
		"rename":  func(args []js.Value) (any, error) { return nil, b.fs.Rename(args[0].String(), args[1].String()) },
		"read":    b.onFile((*descriptor).read),
		"write":   b.onFile((*descriptor).write),
		"fstat":   b.onFile(func(d *descriptor, _ []js.Value) (any, error) { return toStats(d.Stat()), nil }),
		"fsync":   b.onFile(func(d *descriptor, _ []js.Value) (any, error) { return nil, d.Sync() }),
		"ftruncate": b.onFile(func(d *descriptor, args []js.Value) (any, error) {
			return nil, d.Truncate(int64(args[1].Float()))
		}),
		"close": b.onFile(func(d *descriptor, args []js.Value) (any, error) {
			delete(b.open, args[0].Int())
			return nil, d.Close()
		}),
	} {
		b.export(name, do)
	}
}

// export makes do the function called name. It runs in a goroutine, because it may
// wait for IndexedDB. The standard streams keep their original functions.
func (b *bridge) export(name string, do call) {
	original := b.api.Get(name)
	b.api.Set(name, js.FuncOf(func(this js.Value, args []js.Value) any {
		if args[0].Type() == js.TypeNumber && args[0].Int() < firstDescriptor {
			all := []any{this}
			for _, arg := range args {
				all = append(all, arg)
			}
			return original.Call("call", all...)
		}
		go func() {
			b.mu.Lock()
			result, err := do(args[:len(args)-1])
			b.mu.Unlock()
			callback := args[len(args)-1]
			if err != nil {
				callback.Invoke(map[string]any{"code": errorCode(err)})
			} else {
				callback.Invoke(nil, result)
			}
		}()
		return nil
	}))
}

// onFile adapts do to a function whose first argument is a file descriptor.
func (b *bridge) onFile(do func(*descriptor, []js.Value) (any, error)) call {
	return func(args []js.Value) (any, error) {
		if d := b.open[args[0].Int()]; d != nil {
			return do(d, args)
		}
		return nil, syscall.EBADF
	}
}

func (b *bridge) openFile(args []js.Value) (any, error) {
	flags, constants := 0, b.api.Get("constants")
	for name, flag := range map[string]int{
		"O_WRONLY": os.O_WRONLY, "O_RDWR": os.O_RDWR, "O_CREAT": os.O_CREATE, "O_EXCL": os.O_EXCL,
		"O_TRUNC": os.O_TRUNC, "O_APPEND": os.O_APPEND,
	} {
		if args[1].Int()&constants.Get(name).Int() != 0 {
			flags |= flag
		}
	}
	f, err := b.fs.OpenFile(args[0].String(), flags)
	if err != nil {
		return nil, err
	}
	b.lastFD++
	b.open[b.lastFD] = &descriptor{File: f, appends: flags&os.O_APPEND != 0}
	return b.lastFD, nil
}

func (b *bridge) readDir(args []js.Value) (any, error) {
	names, err := b.fs.ReadDir(args[0].String())
	list := make([]any, len(names))
	for i, name := range names {
		list[i] = name
	}
	return list, err
}

// read and write take a descriptor, an array, 0, the array's length, and a position.
// A position of null stands for the descriptor's offset.
func (d *descriptor) read(args []js.Value) (any, error) {
	b := make([]byte, args[3].Int())
	n, err := d.Pread(b, d.position(args[4]))
	if args[4].IsNull() {
		d.offset += int64(n)
	}
	return js.CopyBytesToJS(args[1], b[:n]), err
}

func (d *descriptor) write(args []js.Value) (any, error) {
	b := make([]byte, args[3].Int())
	js.CopyBytesToGo(b, args[1])
	if d.appends {
		d.offset = d.Stat().Size
	}
	err := d.Pwrite(b, d.position(args[4]))
	if err == nil && args[4].IsNull() {
		d.offset += int64(len(b))
	}
	return len(b), err
}

func (d *descriptor) position(given js.Value) int64 {
	if given.IsNull() {
		return d.offset
	}
	return int64(given.Float())
}

var isDirectory = js.FuncOf(func(this js.Value, _ []js.Value) any {
	return this.Get("mode").Int()&syscall.S_IFDIR != 0
})

// toStats returns info as an fs.Stats object. Everything is private to its owner.
func toStats(info Info) map[string]any {
	mode, modified := syscall.S_IFREG|0o600, info.Modified.UnixMilli()
	if info.IsDir {
		mode = syscall.S_IFDIR | 0o700
	}
	return map[string]any{
		"mode": mode, "size": info.Size, "atimeMs": modified, "mtimeMs": modified, "ctimeMs": modified, "nlink": 1,
		"dev": 0, "ino": 0, "uid": 0, "gid": 0, "rdev": 0, "blksize": 0, "blocks": 0, "isDirectory": isDirectory,
	}
}

// errorCodes names the errors of an [FS] as Node.js does.
var errorCodes = map[error]string{
	kv.ErrFull: "ENOSPC", syscall.ENOENT: "ENOENT", syscall.EEXIST: "EEXIST", syscall.ENOTDIR: "ENOTDIR",
	syscall.EISDIR: "EISDIR", syscall.ENOTEMPTY: "ENOTEMPTY", syscall.EBADF: "EBADF", syscall.EINVAL: "EINVAL",
	syscall.EFBIG: "EFBIG", syscall.EBUSY: "EBUSY",
}

// errorCode returns the code for err, and logs an error whose details it loses.
func errorCode(err error) string {
	for known, code := range errorCodes {
		if errors.Is(err, known) {
			return code
		}
	}
	slog.Error("IndexedDB failed", "error", err)
	return "EIO"
}
