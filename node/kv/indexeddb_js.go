package kv

import (
	"errors"
	"fmt"
	"sync"
	"syscall/js"
)

const (
	// schemaVersion is IndexedDB's version of each database. A later program that
	// changes the layout raises it, and this one then fails with ErrNewer.
	schemaVersion = 1
	objectStore   = "values"
)

// IndexedDB is the [Host] of the browser's origin. Its methods wait for events,
// so they must not be called from a [js.Func].
type IndexedDB struct{}

// Open implements [Host].
func (IndexedDB) Open(name string) (DB, error) {
	conn, err := connect(name, true)
	if err != nil {
		return nil, err
	}
	return &database{name: name, conn: conn}, nil
}

// Delete implements [Host].
func (IndexedDB) Delete(name string) (err error) {
	defer catch(&err)
	return await(js.Global().Get("indexedDB").Call("deleteDatabase", name), "onsuccess", "onerror")
}

// connect opens a connection to a database. Unless create is set, it fails if the
// database does not exist.
func connect(name string, create bool) (conn js.Value, err error) {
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
	defer upgrade.Release()
	request.Set("onupgradeneeded", upgrade)
	if err := await(request, "onsuccess", "onerror"); err != nil {
		return conn, err
	}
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
func (d *database) transact(mode string, issue func(store js.Value)) error {
	txn, err := d.begin(mode)
	if err != nil {
		return err
	}
	err = try(func() { issue(txn.Call("objectStore", objectStore)) })
	if err != nil {
		_ = try(func() { txn.Call("abort") }) // it may have aborted already
		return err
	}
	return await(txn, "oncomplete", "onabort")
}

// begin starts a transaction. A browser may close the connection while the app is
// in the background, so begin reconnects once. It never recreates a database that
// was deleted meanwhile, which would then hold a fragment of the data.
func (d *database) begin(mode string) (txn js.Value, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	start := func() { txn = d.conn.Call("transaction", objectStore, mode, map[string]any{"durability": "strict"}) }
	if err = try(start); err == nil {
		return txn, nil
	}
	conn, again := connect(d.name, false)
	if again != nil {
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
		if values[i] = toArray(c); c.Private {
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

// toBytes converts a value from its stored form.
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
	return b, nil
}

// await waits until a request or a transaction fires one of two events. After the
// second, it returns the target's error.
func await(target js.Value, success, failure string) error {
	succeeded := make(chan bool, 1)
	for event, ok := range map[string]bool{success: true, failure: false} {
		handler := js.FuncOf(func(js.Value, []js.Value) any { succeeded <- ok; return nil })
		defer handler.Release()
		target.Set(event, handler)
	}
	if <-succeeded {
		return nil
	}
	return toError(target.Get("error"))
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
	default:
		return fmt.Errorf("%s: %s", name, exception.Get("message").String())
	}
}
