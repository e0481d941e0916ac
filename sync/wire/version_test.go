package wire_test

import (
	"bytes"
	"encoding/hex"
	"errors"
	"testing"

	"coop/crdt/record"
	"coop/sync/wire"
)

// The first frames that the released programs sent on a loopback connection.
const (
	helloOf3a2c32c = "000000260001820158206cd473f4a5180983aaa69f40bf6fee265c75c1c2557c8edf4cdcf3842e3d3dee"
	helloOfC589dc5 = "0000002f0001830158204557e10e4dbeea7aebe43ac637ea5854d2cb016c109fd9c8752340b309b9c5f1" +
		"1b000001a2b11655a0"
)

func fromHex(t *testing.T, s string) []byte {
	t.Helper()
	b, err := hex.DecodeString(s)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// TestReleasedHelloRoundTrips checks that the hello of release c589dc5 is read, and is
// written back byte for byte.
func TestReleasedHelloRoundTrips(t *testing.T) {
	codec, err := wire.NewCodec()
	if err != nil {
		t.Fatal(err)
	}
	recorded := fromHex(t, helloOfC589dc5)
	m, err := codec.ReadFrame(bytes.NewReader(recorded), only(wire.Hello{}))
	if hello, ok := m.(wire.Hello); !ok || hello.Version != wire.Version {
		t.Fatalf("read %+v, %v", m, err)
	}
	var written bytes.Buffer
	if _, err := codec.WriteFrame(&written, m); err != nil || !bytes.Equal(written.Bytes(), recorded) {
		t.Errorf("wrote %x, %v; want %x", written.Bytes(), err, recorded)
	}
}

// TestHelloVersionIsReadFirst checks that a hello of another version is
// reported as such whatever follows the version, and that a malformed hello of
// this version is not.
func TestHelloVersionIsReadFirst(t *testing.T) {
	codec, err := wire.NewCodec()
	if err != nil {
		t.Fatal(err)
	}
	hello := func(fields ...any) []byte { return frame(0, append([]byte{1}, record.Marshal(fields)...)) }
	nonce := make([]byte, 32)
	const malformed = -1
	for _, c := range []struct {
		name  string
		frame []byte
		want  int64
	}{
		{"release 3a2c32c", fromHex(t, helloOf3a2c32c), 0},
		{"only a version", hello(2), 2},
		{"one more field", hello(2, nonce, 5, "more"), 2},
		{"longer than ours", hello(300, make([]byte, 900)), 300},
		{"longer than any version may be", hello(2, make([]byte, 1024)), malformed},
		{"our version with one more field", hello(1, nonce, 5, 6), malformed},
		{"our version, too long", hello(1, make([]byte, 900), 5), malformed},
		{"our version with a short nonce", hello(1, nonce[:31]), malformed},
		{"a negative version", hello(-2, nonce, 5), malformed},
		{"no version", hello(nonce), malformed},
	} {
		_, err := codec.ReadFrame(bytes.NewReader(c.frame), only(wire.Hello{}))
		got := int64(malformed)
		if other, ok := errors.AsType[*wire.VersionError](err); ok {
			got = int64(other.Version)
		}
		if err == nil || got != c.want {
			t.Errorf("%s: version %d, error %v; want version %d", c.name, got, err, c.want)
		}
	}
}
