// Package blob implements content addressing for data that is too large for a record, namely photos
// (docs/protocol/sync.md 17.10).
//
// A record holds only a blob's [Name]. The data is fetched in pieces from any node that has it. The
// name is a hash of the pieces' hashes, so each [Piece] can be verified alone and the sender need
// not be trusted.
package blob

import (
	"crypto/sha256"
	"slices"

	"coop/crdt/record"
)

// Limits of a blob. Package listing sets the limits for each rendition of a photo.
const (
	PieceLen  = 64 << 10 // bytes per piece; the last piece may be shorter, but not empty
	MaxPieces = 4
	MaxLen    = MaxPieces * PieceLen
)

// Piece is one chunk of a blob, with the hashes that prove that it belongs to the blob.
type Piece struct {
	_     struct{} `cbor:",toarray"`
	Blob  record.ID
	At    uint64     // index of this piece, from 0
	Of    [][32]byte // SHA-256 of every piece of the blob, in order
	Bytes []byte
}

// Name returns the content address of b, which must have 1 to [MaxLen] bytes.
func Name(b []byte) record.ID { return nameOf(hashes(b)) }

// Cut returns the piece of b with index at, or false if there is none. b must have 1 to [MaxLen]
// bytes.
func Cut(b []byte, at uint64) (p Piece, ok bool) {
	of := hashes(b)
	if at >= uint64(len(of)) {
		return p, false
	}
	from := int(at) * PieceLen
	return Piece{Blob: nameOf(of), At: at, Of: of, Bytes: b[from:min(from+PieceLen, len(b))]}, true
}

// Good reports whether p is a valid piece of the blob p.Blob.
func (p Piece) Good() bool {
	if len(p.Of) > MaxPieces || p.At >= uint64(len(p.Of)) || len(p.Bytes) == 0 || len(p.Bytes) > PieceLen {
		return false
	}
	last := p.At == uint64(len(p.Of)-1)
	return (last || len(p.Bytes) == PieceLen) && sha256.Sum256(p.Bytes) == p.Of[p.At] && nameOf(p.Of) == p.Blob
}

func hashes(b []byte) (of [][32]byte) {
	for piece := range slices.Chunk(b, PieceLen) {
		of = append(of, sha256.Sum256(piece))
	}
	return of
}

func nameOf(of [][32]byte) record.ID {
	parts := make([][]byte, len(of))
	for i := range of {
		parts[i] = of[i][:]
	}
	return record.DomainBlob.Hash(parts...)
}
