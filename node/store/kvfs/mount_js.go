package kvfs

import (
	"errors"
	"syscall/js"
	"time"

	"coop/crdt/reason"
	"coop/node/store/kv"
)

const (
	lockName = "coop-storage"
	// maxLockWait gives the worker of a page that was just closed time to end.
	maxLockWait = 10 * time.Second
)

var mounted *FS

// Mounted returns the file system behind package os, or nil before [Mount].
func Mounted() *FS { return mounted }

// Mount opens the file system in the origin's IndexedDB and puts it behind package
// os. It holds a Web Lock until the program ends, so that no other tab writes.
//
// Call it once, before any file is used, and not from a [js.Func]. Before it starts
// the program, the worker must set the O_ flags in globalThis.fs.constants to
// distinct bits.
func Mount() error {
	api := js.Global().Get("fs")
	if api.Get("constants").Get("O_CREAT").Int() <= 0 {
		return reason.New("storage/unavailable", "fs.constants is not set")
	}
	if err := takeLock(); err != nil {
		return err
	}
	f, err := Open(kv.IndexedDB{})
	switch {
	case errors.Is(err, kv.ErrNewer):
		return reason.New("storage/newer")
	case errors.Is(err, kv.ErrFull):
		return reason.New("storage/full")
	case err != nil:
		return reason.New("storage/unavailable", err)
	}
	mounted = f
	newBridge(f, api).install()
	return nil
}

// takeLock acquires the Web Lock and never releases it.
func takeLock() error {
	locks := js.Global().Get("navigator").Get("locks")
	if !locks.Truthy() {
		return reason.New("storage/unavailable", "navigator.locks is missing")
	}
	result := make(chan error, 1)
	granted := js.FuncOf(func(js.Value, []js.Value) any {
		result <- nil
		return js.Global().Get("Promise").Call("race", []any{}) // never settles
	})
	refused := js.FuncOf(func(_ js.Value, args []js.Value) any {
		if name := args[0].Get("name").String(); name == "TimeoutError" || name == "AbortError" {
			result <- reason.New("storage/in-use")
		} else {
			result <- reason.New("storage/unavailable", name)
		}
		return nil
	})
	timeout := js.Global().Get("AbortSignal").Call("timeout", maxLockWait.Milliseconds())
	locks.Call("request", lockName, map[string]any{"signal": timeout}, granted).Call("catch", refused)
	return <-result
}
