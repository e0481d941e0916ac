package record

import "errors"

// headerReader is a minimal CBOR decoder for headers from this node's own store. Startup reads
// every header, and the CBOR library is ten times slower. It must not be used for untrusted input.
type headerReader struct {
	rest []byte
	bad  bool
}

// decodeStoredHeader decodes a header that [Marshal] encoded.
func decodeStoredHeader(b []byte) (h Header, err error) {
	const number, bytes, text, array = 0, 2, 3, 4 // major types, RFC 8949 section 3.1
	s := headerReader{rest: b}
	id := func() (id ID) {
		copy(id[:], s.take(s.head(bytes)))
		return id
	}
	s.head(array)
	h.Version = s.head(number)
	h.Coop = id()
	h.Device = Key(id())
	h.Seq = s.head(number)
	h.Prev = id()
	h.Parents = make([]ID, min(s.head(array), MaxParents))
	for i := range h.Parents {
		h.Parents[i] = id()
	}
	h.Depth = s.head(number)
	h.Kind = string(s.take(s.head(text)))
	h.Seal = s.head(number)
	h.Time = int64(s.head(number))
	h.BodyLen = s.head(number)
	h.BodyHash = id()
	if s.bad || len(s.rest) > 0 {
		return h, errors.New("stored header is damaged")
	}
	return h, nil
}

// head reads the head of a CBOR item of the given major type and returns its argument.
func (s *headerReader) head(major byte) (n uint64) {
	first := s.take(1)
	if s.bad || first[0]>>5 != major {
		s.bad = true
		return 0
	}
	info := first[0] & 31
	if info < 24 {
		return uint64(info)
	}
	for _, b := range s.take(1 << (info - 24)) {
		n = n<<8 | uint64(b)
	}
	return n
}

// take consumes n bytes. If fewer remain, it sets s.bad and returns nil.
func (s *headerReader) take(n uint64) (b []byte) {
	if s.bad || n > uint64(len(s.rest)) {
		s.bad = true
		return nil
	}
	b, s.rest = s.rest[:n], s.rest[n:]
	return b
}
