// Package bundle drives package replica into and out of a file: what one node
// would send another over the network, for a person to carry.
//
// A bundle is the bytes of an answer to a pull, in the frames of package wire:
//
//	bundle             the co-op, and what the records go on from
//	pull               what the writer holds: so the reader knows what it lacks
//	lack               and which of that it holds without a body
//	vouch              the card of a newcomer, who has no records to give
//	records …          parents first, as they would be sent
//	piece …            of photos
//	end                digest of the writer's frontier
//
// Nothing follows the end. A reader needs nothing of the writer: each record
// carries its signature, and is taken by the rules of a pull. So it does no harm
// to read a bundle twice, or one that was cut off, or that somebody tampered
// with: what came before the damage stays, and another try goes on from there.
//
// Around a bundle is a seal, see Seal: it opens for those whom it is for alone.
package bundle

import (
	"errors"
	"io"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/wire"
)

// Write writes the messages of a bundle that next returns, until there is none, and
// returns how many records are among them. It holds one message at a time in memory.
func Write(w io.Writer, next func() (wire.Message, error)) (records int, err error) {
	codec, err := wire.NewCodec()
	if err != nil {
		return 0, err
	}
	for {
		m, err := next()
		if m == nil || err != nil {
			return records, err
		}
		if _, err := codec.WriteFrame(w, m); err != nil {
			return records, err
		}
		if rs, ok := m.(wire.Records); ok {
			records += len(rs.Records)
		}
	}
}

// Reader reads a bundle, one frame at a time. It checks each record's encoding
// and signature, which may be slow: use it outside the node's loop.
type Reader struct {
	from  io.Reader
	codec *wire.Codec
	head  wire.Bundle
	done  error // what Next returns from now on
}

const (
	// Cut is the code of a bundle that ends before its end. What it held was good.
	Cut = "bundle/cut"

	// None is the code of a file that is no bundle, or only how one begins.
	None = "bundle/none"

	// Foreign is the code of a bundle that holds what belongs in none.
	Foreign = "bundle/foreign"
)

// NewReader reads the beginning of a bundle.
func NewReader(from io.Reader) (*Reader, error) {
	codec, err := wire.NewCodec()
	if err != nil {
		return nil, err
	}
	r := &Reader{from: from, codec: codec}
	m, err := r.codec.ReadFrame(from, func() wire.Expected { return wire.Expect(wire.Bundle{}, wire.Hello{}) })
	if other, ok := errors.AsType[*wire.VersionError](err); ok && other.Version > Version {
		return nil, versionError(other.Version)
	}
	if hello, ok := m.(wire.Hello); ok && hello.Version > Version {
		return nil, versionError(hello.Version)
	}
	head, ok := m.(wire.Bundle)
	if err != nil || !ok {
		return nil, reason.New(None)
	}
	r.head = head
	return r, nil
}

// Head says what the bundle is of, and what it assumes.
func (r *Reader) Head() wire.Bundle { return r.head }

// inside are the messages between the head of a bundle and its end.
var inside = wire.Expect(wire.Pull{}, wire.Lack{}, wire.Vouch{}, wire.Records{}, wire.Piece{}, wire.End{})

// Next returns the next message, at last the End, and behind that io.EOF.
// The code Cut says that the bundle breaks off, any other that it is damaged; in both
// cases nothing more comes.
func (r *Reader) Next() (wire.Message, error) {
	if r.done != nil {
		return nil, r.done
	}
	m, err := r.codec.ReadFrame(r.from, func() wire.Expected { return inside })
	switch m.(type) {
	case wire.End:
		if r.done = r.nothingMore(); r.done == io.EOF {
			return m, nil
		}
	default:
		return m, nil
	case nil:
		r.done = reason.New("bundle/damaged", err)
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			r.done = reason.New(Cut)
		}
		if errors.Is(err, record.ErrTooNew) {
			r.done = reason.New("bundle/newer-records")
		}
		if errors.Is(err, wire.ErrUnexpected) {
			r.done = reason.New(Foreign)
		}
	}
	return nil, r.done
}

// nothingMore returns io.EOF where the file ends.
func (r *Reader) nothingMore() error {
	switch _, err := io.ReadFull(r.from, make([]byte, 1)); err {
	case nil:
		return reason.New("bundle/longer")
	case io.EOF:
		return err
	default:
		return reason.New("bundle/damaged", err)
	}
}
