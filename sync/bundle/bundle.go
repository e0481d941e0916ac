package bundle

import (
	"errors"
	"io"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/envelope"
	"coop/sync/wire"
)

// Write writes the messages that next returns, until it returns nil, and reports the number of
// records among them. It holds one message in memory at a time.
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

// Reader reads the plaintext of a sync file one frame at a time. It verifies each record, which can
// be slow, so use it outside the node's event loop.
type Reader struct {
	from  io.Reader
	codec *wire.Codec
	head  wire.Bundle
	done  error // once set, the result of every call to Next
}

const (
	// Cut is the reason code for a truncated sync file. The messages before the cut are valid.
	Cut = "bundle/cut"

	// None is the reason code for a file that is not a sync file, or has only the first bytes of
	// one.
	None = envelope.None

	// Foreign is the reason code for a sync file with a message that does not belong in one.
	Foreign = "bundle/foreign"
)

// NewReader reads the first message of a sync file. from is the plaintext that [Open] returns. The
// error has the code [None] or [OtherVersion].
func NewReader(from io.Reader) (*Reader, error) {
	codec, err := wire.NewCodec()
	if err != nil {
		return nil, err
	}
	r := &Reader{from: from, codec: codec}
	m, err := r.codec.ReadFrame(from, func() wire.Expected { return wire.Expect(wire.Bundle{}, wire.Hello{}) })
	if other, ok := errors.AsType[*wire.VersionError](err); ok && other.Version > Version {
		return nil, envelope.VersionError(other.Version)
	}
	if hello, ok := m.(wire.Hello); ok && hello.Version > Version {
		return nil, envelope.VersionError(hello.Version)
	}
	head, ok := m.(wire.Bundle)
	if err != nil || !ok {
		return nil, reason.New(envelope.None)
	}
	r.head = head
	return r, nil
}

// Head returns the first message, which names the co-op and the records that the file depends on.
func (r *Reader) Head() wire.Bundle { return r.head }

// bodyMessages is the set of messages that may follow the first.
var bodyMessages = wire.Expect(wire.Pull{}, wire.Lack{}, wire.Vouch{}, wire.Records{}, wire.Piece{}, wire.End{})

// Next returns the next message. The last one is a [wire.End], and after it Next returns [io.EOF].
// An error with the code [Cut] means that the file is truncated. Any other error means that it is
// damaged or has records of a newer version. Every error is final.
func (r *Reader) Next() (wire.Message, error) {
	if r.done != nil {
		return nil, r.done
	}
	m, err := r.codec.ReadFrame(r.from, func() wire.Expected { return bodyMessages })
	switch m.(type) {
	case wire.End:
		if r.done = r.checkEOF(); r.done == io.EOF {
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

// checkEOF returns [io.EOF] if the file ends here, and otherwise a reason.
func (r *Reader) checkEOF() error {
	switch _, err := io.ReadFull(r.from, make([]byte, 1)); err {
	case nil:
		return reason.New("bundle/longer")
	case io.EOF:
		return err
	default:
		return reason.New("bundle/damaged", err)
	}
}
