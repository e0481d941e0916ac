package kv

import (
	"errors"
	"fmt"
	"sync"
	"syscall/js"
	"time"
)

const (
	// schemaVersion is IndexedDB's version of each database. A later program that
	// changes the layout raises it, and this one then fails with ErrNewer.
	schemaVersion = 1
	objectStore   = "values"
)

// iOS may end the process that holds the databases while the app is in the background.
// Requests then fail, or are never answered. So each is tried twice, with these time
// limits. The second allows for a large write on a slow phone.
const (
	firstWait  = 5 * time.Second
	secondWait = time.Minute
)

var errLost = errors.New("the connection to the browser's storage was lost")

// retry calls attempt, and once more if that lost its connection.
func retry(attempt func(limit time.Duration) error) error {
	lost := attempt(firstWait)
	if !errors.Is(lost, errLost) {
		return lost
	}
	err := attempt(secondWait)
	if errors.Is(err, ErrFull) {
		return lost // ErrFull would promise that the first attempt has changed nothing
	}
	return err
}

// IndexedDB is the [Host] of the browser's origin. Its methods wait for events,
// so they must not be called from a [js.Func].
type IndexedDB struct{}

// Open implements [Host].
func (IndexedDB) Open(name string) (DB, error) {
	d := &database{name: name}
	err := retry(func(limit time.Duration) (err error) {
		d.conn, err = connect(name, true, limit)
		return err
	})
	if err != nil {
		return nil, err
	}
	return d, nil
}

// Delete implements [Host].
func (IndexedDB) Delete(name string) error {
	return retry(func(limit time.Duration) (err error) {
		defer catch(&err)
		return watch(js.Global().Get("indexedDB").Call("deleteDatabase", name), "onsuccess", "onerror").await(limit)
	})
}

// connect opens a connection to a database. Unless create is set, it fails if the
// database does not exist.
func connect(name string, create bool, limit time.Duration) (conn js.Value, err error) {
	defer catch(&err)
	factory := js.Global().Get("indexedDB")
	if !factory.Truthy() {
		return conn, errors.ErrUnsupported
	}
	request := factory.Call("open", name, schemaVersion)
	upgrade := js.FuncOf(func(js.Value, []js.Value) any {
		if create {
			request.Get("result").Call("createObjectStore", objectStore)
		} else {
			request.Get("transaction").Call("abort")
		}
		return nil
	})
	request.Set("onupgradeneeded", upgrade)
	opened := watch(request, "onsuccess", "onerror")
	if err := opened.await(limit); err != nil {
		go func() { // a request cannot be cancelled, and a late connection would block Delete
			defer upgrade.Release()
			<-opened.done
			if opened.err == nil {
				request.Get("result").Call("close")
			}
		}()
		return conn, err
	}
	upgrade.Release()
	return request.Get("result"), nil
}

type database struct {
	name string

	mu   sync.Mutex
	conn js.Value // guarded by mu

	keying sync.Mutex
	key    js.Value // the CryptoKey for private values, once it is known; guarded by keying
}

// transact runs issue in a transaction, and waits until that has completed. A
// transaction commits as soon as the event loop runs, so issue must not block.
//
// It may repeat a transaction whose outcome is unknown, so issue must be idempotent.
// The browser runs transactions in the order of their creation, so an abandoned one
// cannot overwrite a later one.
func (d *database) transact(mode string, issue func(store js.Value)) error {
	return retry(func(limit time.Duration) error {
		txn, err := d.begin(mode, limit)
		if err != nil {
			return err
		}
		if err = try(func() { issue(txn.Call("objectStore", objectStore)) }); err == nil {
			err = watch(txn, "oncomplete", "onabort").await(limit)
		}
		if err != nil {
			_ = try(func() { txn.Call("abort") }) // it may have ended already
		}
		if errors.Is(err, errLost) {
			txn.Get("db").Call("close") // makes begin reconnect
		}
		return err
	})
}

// begin starts a transaction, and reconnects if the connection is closed. It never
// recreates a database that was deleted meanwhile, which would then hold a fragment
// of the data.
func (d *database) begin(mode string, limit time.Duration) (txn js.Value, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	start := func() { txn = d.conn.Call("transaction", objectStore, mode, map[string]any{"durability": "strict"}) }
	if try(start) == nil {
		return txn, nil
	}
	conn, err := connect(d.name, false, limit)
	if err != nil {
		return txn, err
	}
	d.conn = conn
	err = try(start)
	return txn, err
}

// get returns the value of key in its stored form, or undefined.
func (d *database) get(key string) (js.Value, error) {
	var request js.Value
	if err := d.transact("readonly", func(store js.Value) { request = store.Call("get", key) }); err != nil {
		return js.Value{}, err
	}
	return request.Get("result"), nil
}

func (d *database) Get(key string) ([]byte, error) {
	stored, err := d.get(key)
	if err != nil {
		return nil, err
	}
	return d.toBytes(stored)
}

func (d *database) List(prefix string) (map[string][]byte, error) {
	var keys, values js.Value
	err := d.transact("readonly", func(store js.Value) {
		within := js.Global().Get("IDBKeyRange").Call("bound", prefix, prefix+"\uffff")
		keys, values = store.Call("getAllKeys", within), store.Call("getAll", within)
	})
	if err != nil {
		return nil, err
	}
	keys, values = keys.Get("result"), values.Get("result")
	found := map[string][]byte{}
	for i := range keys.Length() {
		if found[keys.Index(i).String()], err = d.toBytes(values.Index(i)); err != nil {
			return nil, err
		}
	}
	return found, nil
}

func (d *database) Commit(changes ...Change) error {
	values := make([]js.Value, len(changes))
	for i, c := range changes {
		values[i] = toArray(c)
		defer free(values[i])
		if c.Private {
			var err error
			if values[i], err = d.encrypt(values[i]); err != nil {
				return err
			}
		}
	}
	return d.transact("readwrite", func(store js.Value) {
		for i, c := range changes {
			if len(c.Parts) == 0 {
				store.Call("delete", c.Key)
			} else {
				store.Call("put", values[i], c.Key)
			}
		}
	})
}

func (d *database) Close() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.conn.Call("close")
}

var uint8Array = js.Global().Get("Uint8Array")

func toArray(c Change) js.Value {
	array, at := uint8Array.New(c.Len()), 0
	for _, p := range c.Parts {
		at += js.CopyBytesToJS(array.Call("subarray", at), p)
	}
	return array
}

// free releases the memory of an array, if the browser can. Otherwise that waits for a
// garbage collection in Go, and then for one in JavaScript.
func free(array js.Value) {
	if buffer := array.Get("buffer"); buffer.Get("transfer").Truthy() {
		buffer.Call("transfer", 0)
	}
}

// toBytes converts a value from its stored form, which it uses up.
func (d *database) toBytes(value js.Value) (_ []byte, err error) {
	if value.IsUndefined() {
		return nil, nil
	}
	if value.InstanceOf(js.Global().Get("Array")) {
		if value, err = d.decrypt(value); err != nil {
			return nil, err
		}
	}
	if !value.InstanceOf(uint8Array) {
		return nil, errors.New("a stored value is not a byte array")
	}
	b := make([]byte, value.Length())
	js.CopyBytesToGo(b, value)
	free(value)
	return b, nil
}

// An outcome is the future result of a request or a transaction.
type outcome struct {
	done chan struct{}
	err  error // valid once done is closed
}

// watch returns the outcome that target reports by one of two events.
func watch(target js.Value, success, failure string) *outcome {
	o := &outcome{done: make(chan struct{})}
	var handler js.Func
	handler = js.FuncOf(func(_ js.Value, args []js.Value) any {
		if "on"+args[0].Get("type").String() == failure {
			o.err = toError(target.Get("error"))
		}
		handler.Release()
		close(o.done)
		return nil
	})
	target.Set(success, handler)
	target.Set(failure, handler)
	return o
}

// await returns the outcome, or errLost after limit. It counts single seconds, so the
// time in which the app is suspended does not use up the limit.
func (o *outcome) await(limit time.Duration) error {
	for range limit / time.Second {
		select {
		case <-o.done:
			return o.err
		case <-time.After(time.Second):
		}
	}
	return errLost
}

// try calls do, and returns the exception that it throws as an error.
func try(do func()) (err error) {
	defer catch(&err)
	do()
	return nil
}

// catch, when deferred, turns a JavaScript exception into an error.
func catch(err *error) {
	switch p := recover().(type) {
	case nil:
	case js.Error:
		*err = toError(p.Value)
	default:
		panic(p)
	}
}

// toError converts a DOMException, which is null for an aborted transaction.
func toError(exception js.Value) error {
	if exception.Type() != js.TypeObject {
		return errors.New("the transaction was aborted")
	}
	switch name := exception.Get("name").String(); name {
	case "QuotaExceededError":
		return ErrFull
	case "VersionError":
		return ErrNewer
	case "UnknownError", "AbortError", "InvalidStateError":
		return fmt.Errorf("%w: %s", errLost, exception.Get("message").String())
	default:
		return fmt.Errorf("%s: %s", name, exception.Get("message").String())
	}
}
