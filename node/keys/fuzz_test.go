package keys_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/node/keys"
)

// put writes a file in a data directory.
func put(t testing.TB, dir, name string, b []byte) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, name), b, 0o600); err != nil {
		t.Fatal(err)
	}
}

// FuzzMarker checks that a marker file yields either what it contains or
// nothing, and that a new mark repairs it.
func FuzzMarker(f *testing.F) {
	dir := f.TempDir()
	d := open(f, dir)
	d.Mark(9, id(9))
	d.Close()
	whole, err := os.ReadFile(filepath.Join(dir, "marker"))
	if err != nil {
		f.Fatal(err)
	}
	f.Add(whole)
	f.Add(whole[:40])
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, b []byte) {
		dir := t.TempDir()
		d := open(t, dir)
		if err := d.Create(secrets()); err != nil {
			t.Fatal(err)
		}
		d.Close()
		put(t, dir, "marker", b)
		d = open(t, dir)
		m, ok := d.Marked()
		if ok && !bytes.Contains(b, m.ID[:]) {
			t.Errorf("%x names %s", b, m.ID)
		}
		if ok {
			return
		}
		if err := d.Mark(3, id(3)); err != nil {
			t.Fatal(err)
		}
		d.Close()
		if m, ok := open(t, dir).Marked(); !ok || m.Seq != 3 {
			t.Errorf("after %x was written over: %v, %v", b, m, ok)
		}
	})
}

// FuzzSecrets checks that a data directory opens only with complete secrets, and
// that Open never changes the file.
func FuzzSecrets(f *testing.F) {
	whole, err := json.Marshal(secrets())
	if err != nil {
		f.Fatal(err)
	}
	f.Add(whole)
	f.Add([]byte("{}"))
	f.Fuzz(func(t *testing.T, text []byte) {
		b := sealed(text)
		dir := t.TempDir()
		put(t, dir, "secrets", b)
		d, err := keys.Open(dir)
		if err == nil {
			if s := d.Secrets(); d.Device() == nil || s.Network == (keys.Secret{}) || d.Empty() {
				t.Errorf("%q opened without a key", b)
			}
			d.Close()
		}
		if now, _ := os.ReadFile(filepath.Join(dir, "secrets")); !bytes.Equal(now, b) {
			t.Errorf("%q became %q", b, now)
		}
	})
}

// FuzzPeers checks that the saved addresses stay bounded, whatever peers send
// and the file contained.
func FuzzPeers(f *testing.F) {
	device := record.NewPrivate([32]byte{1}).Public()
	f.Add("/ip4/127.0.0.1/tcp/4001/p2p/x", fmt.Appendln(nil, "/ip4/10.0.0.1/tcp/1/p2p/y", device))
	f.Add("/unix/a b", []byte{})
	f.Add(strings.Repeat("a ", 3000), bytes.Repeat([]byte("b\n"), 3000))
	f.Fuzz(func(t *testing.T, addr string, before []byte) {
		dir := t.TempDir()
		put(t, dir, "peers", sealed(before))
		d := open(t, dir)
		if err := rememberPeer(d, device, []string{addr, addr}); err != nil {
			t.Fatal(err)
		}
		old := d.PeerAddrs()
		if err := rememberPeer(d, device, []string{addr}); err != nil {
			t.Fatal(err)
		}
		if again := d.PeerAddrs(); len(again) > 1024 || len(again) > len(old) {
			t.Errorf("%q: %d addresses became %d", addr, len(old), len(again))
		}
	})
}
