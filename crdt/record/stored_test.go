package record_test

import (
	"bytes"
	"testing"

	"coop/crdt/record"
)

// FuzzTrusted checks that a stored header decodes to the original, and that a truncated one is
// rejected.
func FuzzTrusted(f *testing.F) {
	for _, n := range []uint32{0, 23, 24, 255, 256, 65535, 65536, 1 << 31} {
		f.Add(n, "a/kind-with-more-than-23-bytes"[:n%30])
	}
	f.Fuzz(func(t *testing.T, n uint32, kind string) {
		raw := record.Marshal(record.Header{Version: 1, Coop: record.ID{2}, Device: record.Key{3}, Seq: uint64(n),
			Prev: record.ID{4}, Parents: make([]record.ID, n%33), Depth: uint64(n) + 1, Kind: kind, Time: int64(n) << 16,
			BodyLen: uint64(n) / 2, BodyHash: [32]byte{5}})
		if r, err := record.Trusted(raw, record.Sig{}, nil, false); err != nil || !bytes.Equal(record.Marshal(r.Header), raw) {
			t.Fatalf("%x is read as %+v: %v", raw, r, err)
		}
		for cut := range raw {
			if _, err := record.Trusted(raw[:cut], record.Sig{}, nil, false); err == nil {
				t.Fatalf("%x is read", raw[:cut])
			}
		}
	})
}
