package kv

import (
	"crypto/rand"
	"encoding/binary"
	"errors"
	"syscall/js"
)

// Chromium keeps all databases of an origin in one log-structured store, where a
// small value can outlive even the deletion of its database. It keeps a value of more
// than 64 KiB in a file of its own, which it does delete. Private values are therefore
// encrypted, under a key that is derived from one such large value, the seed. This
// does not hide them from someone who has the whole database.
const (
	seedKey      = "seed"
	seedBytes    = 80 << 10
	counterBytes = 16

	// stepBytes is how much is encrypted in one call, of which the browser makes several copies.
	stepBytes = 256 << 10
)

var subtle = js.Global().Get("crypto").Get("subtle")

// cryptoKey returns the database's AES key. If it has no seed and create is set,
// cryptoKey stores one first.
func (d *database) cryptoKey(create bool) (key js.Value, err error) {
	d.keying.Lock()
	defer d.keying.Unlock()
	if d.key.Truthy() {
		return d.key, nil
	}
	seed, err := d.get(seedKey)
	switch {
	case err != nil:
		return key, err
	case seed.IsUndefined() && !create:
		return key, errors.New("the seed of the database is missing")
	case seed.IsUndefined():
		seed = randomArray(seedBytes)
		if err := d.transact("readwrite", func(store js.Value) { store.Call("put", seed, seedKey) }); err != nil {
			return key, err
		}
	}
	hash, err := callSubtle("digest", "SHA-256", seed)
	if err == nil {
		d.key, err = callSubtle("importKey", "raw", hash, "AES-CTR", false, []any{"encrypt", "decrypt"})
	}
	return d.key, err
}

// encrypt returns the stored form of a private value: an array of the initial counter
// and the ciphertext. It has no tag, so damage stays as local as in plain text.
// The ciphertext takes the place of plain.
func (d *database) encrypt(plain js.Value) (js.Value, error) {
	key, err := d.cryptoKey(true)
	if err != nil {
		return js.Value{}, err
	}
	counter := randomArray(counterBytes)
	return js.ValueOf([]any{counter, plain.Get("buffer")}), applyKeyStream(key, counter, plain)
}

// decrypt reverses [database.encrypt].
func (d *database) decrypt(stored js.Value) (js.Value, error) {
	key, err := d.cryptoKey(false)
	if err != nil {
		return js.Value{}, err
	}
	data := uint8Array.New(stored.Index(1))
	return data, applyKeyStream(key, stored.Index(0), data)
}

// applyKeyStream encrypts or decrypts an array in place.
func applyKeyStream(key, firstCounter, data js.Value) error {
	counter := make([]byte, counterBytes)
	js.CopyBytesToGo(counter, firstCounter)
	for at := 0; at < data.Length(); at += stepBytes {
		mode := map[string]any{"name": "AES-CTR", "counter": toArray(Set("", counter)), "length": 64}
		result, err := callSubtle("encrypt", mode, key, data.Call("subarray", at, at+stepBytes))
		if err != nil {
			return err
		}
		step := uint8Array.New(result)
		data.Call("set", step, at)
		free(step)
		binary.BigEndian.PutUint64(counter[8:], binary.BigEndian.Uint64(counter[8:])+stepBytes/counterBytes)
	}
	return nil
}

func randomArray(n int) js.Value {
	b := make([]byte, n)
	rand.Read(b) // never fails
	return toArray(Set("", b))
}

// callSubtle calls a method of the Web Crypto API and waits for its result.
func callSubtle(method string, args ...any) (result js.Value, err error) {
	settled := make(chan struct{})
	resolve := js.FuncOf(func(_ js.Value, args []js.Value) any { result = args[0]; close(settled); return nil })
	reject := js.FuncOf(func(_ js.Value, args []js.Value) any { err = toError(args[0]); close(settled); return nil })
	defer resolve.Release()
	defer reject.Release()
	subtle.Call(method, args...).Call("then", resolve, reject)
	<-settled
	return result, err
}
