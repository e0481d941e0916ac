package blob_test

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/crdt/blob"
	"coop/crdt/record"
)

func some(n int) []byte {
	b := make([]byte, n)
	rand.NewChaCha8([32]byte{}).Read(b)
	return b
}

// TestPiecesReassembleToBlob checks that a blob's pieces are valid, carry its name and reassemble to it.
func TestPiecesReassembleToBlob(t *testing.T) {
	for _, n := range []int{1, blob.PieceLen, blob.PieceLen + 1, blob.MaxLen} {
		b, whole := some(n), []byte{}
		for at := uint64(0); ; at++ {
			p, ok := blob.Cut(b, at)
			if !ok {
				break
			}
			if !p.Good() || p.Blob != blob.Name(b) {
				t.Errorf("piece %d of %d bytes is not good", at, n)
			}
			whole = append(whole, p.Bytes...)
		}
		if !bytes.Equal(whole, b) {
			t.Errorf("%d bytes come back as %d", n, len(whole))
		}
	}
}

// TestModifiedPiecesAreInvalid checks that any modification invalidates a piece.
func TestModifiedPiecesAreInvalid(t *testing.T) {
	b := some(2*blob.PieceLen + 10)
	for what, change := range map[string]func(*blob.Piece){
		"another blob":        func(p *blob.Piece) { p.Blob = record.ID{1} },
		"another place":       func(p *blob.Piece) { p.At = 2 },
		"a place behind all":  func(p *blob.Piece) { p.At = 3 },
		"another hash":        func(p *blob.Piece) { p.Of[2][0]++ },
		"no hashes":           func(p *blob.Piece) { p.Of = nil },
		"one hash more":       func(p *blob.Piece) { p.Of = append(p.Of, [32]byte{}) },
		"another byte":        func(p *blob.Piece) { p.Bytes[7]++ },
		"no bytes":            func(p *blob.Piece) { p.Bytes = nil },
		"a byte less":         func(p *blob.Piece) { p.Bytes = p.Bytes[1:] },
		"bytes of the second": func(p *blob.Piece) { p.Bytes = slices.Clone(b[blob.PieceLen : 2*blob.PieceLen]) },
	} {
		p, _ := blob.Cut(b, 0)
		p.Bytes = slices.Clone(p.Bytes)
		if change(&p); p.Good() {
			t.Errorf("%s: it is good", what)
		}
	}
	// A blob whose first piece is short has an ID that no valid content has.
	short, _ := blob.Cut(some(10), 0)
	next, _ := blob.Cut(some(20), 0)
	of := [][32]byte{short.Of[0], next.Of[0]}
	name := record.ID(record.DomainBlob.Hash(of[0][:], of[1][:]))
	if (blob.Piece{Blob: name, Of: of, Bytes: some(10)}).Good() {
		t.Error("a short piece before another is good")
	}
	many, of5 := some(blob.PieceLen), [][32]byte{}
	one, _ := blob.Cut(many, 0)
	for range blob.MaxPieces + 1 {
		of5 = append(of5, one.Of[0])
	}
	parts := [][]byte{}
	for i := range of5 {
		parts = append(parts, of5[i][:])
	}
	if (blob.Piece{Blob: record.DomainBlob.Hash(parts...), Of: of5, Bytes: many}).Good() {
		t.Error("a piece of too large a blob is good")
	}
}
