package pagefile

import (
	"errors"
	"io"
	"syscall/js"
	"time"
)

const (
	directoryName = "caches"

	// maxWaitSeconds limits each request, because a browser may never answer one.
	maxWaitSeconds = 30

	// The files of a worker that has just ended stay locked a little longer.
	maxLockWait = 5 * time.Second
	lockPoll    = 100 * time.Millisecond
)

var errLocked = errors.New("the file is in use")

// Browser is a directory in the origin's private file system, which a dedicated worker can read without waiting for
// events. Its own methods do wait, so they must not be called from a [js.Func].
type Browser struct{}

func (Browser) directory() (js.Value, error) {
	storage := js.Global().Get("navigator").Get("storage")
	if !storage.Truthy() {
		return js.Value{}, errors.ErrUnsupported
	}
	root, err := await(storage, "getDirectory")
	if err != nil {
		return root, err
	}
	return await(root, "getDirectoryHandle", directoryName, map[string]any{"create": true})
}

// Open implements [Disk].
func (b Browser) Open(name string) (Handle, error) {
	dir, err := b.directory()
	if err != nil {
		return nil, err
	}
	file, err := await(dir, "getFileHandle", name, map[string]any{"create": true})
	if err != nil {
		return nil, err
	}
	access, err := await(file, "createSyncAccessHandle")
	for waited := time.Duration(0); err == errLocked && waited < maxLockWait; waited += lockPoll {
		time.Sleep(lockPoll)
		access, err = await(file, "createSyncAccessHandle")
	}
	if err != nil {
		return nil, err
	}
	return &browserFile{access: access, position: js.Global().Get("Object").New()}, nil
}

// Remove implements [Disk].
func (b Browser) Remove(name string) error {
	dir, err := b.directory()
	if err == nil {
		_, err = await(dir, "removeEntry", name)
	}
	return err
}

// List implements [Disk].
func (b Browser) List() (names []string, err error) {
	dir, err := b.directory()
	if err != nil {
		return nil, err
	}
	keys, err := call(dir, "keys")
	if err != nil {
		return nil, err
	}
	for {
		next, err := await(keys, "next")
		if err != nil || next.Get("done").Bool() {
			return names, err
		}
		names = append(names, next.Get("value").String())
	}
}

// A browserFile is a FileSystemSyncAccessHandle.
type browserFile struct {
	access   js.Value
	position js.Value // the options of a read or write
	array    js.Value // carries the bytes between Go and the browser
	arrayLen int
}

// prepare sets the position, and the length of the array.
func (f *browserFile) prepare(offset int64, length int) {
	f.position.Set("at", offset)
	if f.arrayLen != length {
		f.array = js.Global().Get("Uint8Array").New(length)
		f.arrayLen = length
	}
}

func (f *browserFile) ReadAt(b []byte, offset int64) (int, error) {
	f.prepare(offset, len(b))
	n, err := call(f.access, "read", f.array, f.position)
	if err != nil {
		return 0, err
	}
	js.CopyBytesToGo(b, f.array)
	if n.Int() < len(b) {
		return n.Int(), io.EOF
	}
	return len(b), nil
}

func (f *browserFile) WriteAt(b []byte, offset int64) (int, error) {
	if len(b) == 0 {
		return 0, nil
	}
	f.prepare(offset, len(b))
	js.CopyBytesToJS(f.array, b)
	n, err := call(f.access, "write", f.array, f.position)
	if err != nil {
		return 0, err
	}
	if n.Int() != len(b) {
		return 0, io.ErrShortWrite
	}
	return len(b), nil
}

func (f *browserFile) Sync() error {
	_, err := call(f.access, "flush")
	return err
}

func (f *browserFile) Close() error {
	_, err := call(f.access, "close")
	return err
}

// call calls a method, and returns its exception as an error.
func call(object js.Value, method string, args ...any) (result js.Value, err error) {
	defer func() {
		switch p := recover().(type) {
		case nil:
		case js.Error:
			err = toError(p.Value)
		default:
			err = errors.ErrUnsupported // the browser lacks the method
		}
	}()
	return object.Call(method, args...), nil
}

// await calls a method that returns a promise, and waits for its result.
func await(object js.Value, method string, args ...any) (js.Value, error) {
	promise, err := call(object, method, args...)
	if err != nil {
		return promise, err
	}
	settled := make(chan js.Value, 1)
	var onSettled js.Func
	onSettled = js.FuncOf(func(_ js.Value, args []js.Value) any {
		onSettled.Release()
		settled <- args[0].Index(0)
		return nil
	})
	js.Global().Get("Promise").Call("allSettled", []any{promise}).Call("then", onSettled)
	for range maxWaitSeconds { // single seconds, so that time in which the app is suspended does not count
		select {
		case outcome := <-settled:
			if outcome.Get("status").String() == "rejected" {
				return js.Value{}, toError(outcome.Get("reason"))
			}
			return outcome.Get("value"), nil
		case <-time.After(time.Second):
		}
	}
	return js.Value{}, errors.New("the browser's file system does not answer")
}

func toError(exception js.Value) error {
	switch exception.Get("name").String() {
	case "QuotaExceededError":
		return ErrFull
	case "NoModificationAllowedError", "InvalidStateError": // Safari uses the second
		return errLocked
	}
	return js.Error{Value: exception}
}
