package wire

import (
	"bytes"
	"fmt"

	"coop/crdt/record"
)

// Version is the version of the wire protocol that this package implements.
const Version = 1

// maxAnyHelloLen is the size limit, in bytes, that the hello of every version
// must keep. A later version may add fields up to this size and still be
// recognized.
const maxAnyHelloLen = 1 << 10

// VersionError reports a hello that belongs to another version of the protocol
// and does not have the layout of [Hello]. Only its version was interpreted.
type VersionError struct {
	Version uint64 // the sender's version, which differs from [Version]
}

func (e *VersionError) Error() string {
	return fmt.Sprintf("hello of protocol version %d, not %d", e.Version, Version)
}

// LeadingVersion returns the unsigned integer with which a CBOR array of up to
// 23 elements starts. It does not look at the other elements, so it works on
// layouts that this program does not know.
func LeadingVersion(array []byte) (version uint64, ok bool) {
	const firstArray, lastArray, lastUint = 0x81, 0x97, 0x1b // initial bytes, RFC 8949, appendix B
	if len(array) < 2 || array[0] < firstArray || array[0] > lastArray || array[1] > lastUint {
		return 0, false
	}
	_, err := record.UnmarshalFirst(array[1:], &version)
	return version, err == nil
}

// helloVersion returns the protocol version of a hello's CBOR array. The hello
// of version 0 is [1, nonce]: it carries the number 1 too, and differs from
// version 1 by having no time.
func helloVersion(array []byte) (version uint64, ok bool) {
	if nonce, ok := bytes.CutPrefix(array, []byte{0x82, 0x01, 0x58, 0x20}); ok && len(nonce) == 32 {
		return 0, true
	}
	return LeadingVersion(array)
}

// decodeHello decodes a hello. The version is read first, so that a layout of
// another version is reported as a [VersionError] and not as malformed.
func decodeHello(b []byte) (m Message, err error) {
	version, known := helloVersion(b[1:])
	if err = checkLen(helloNumber, len(b)); err == nil {
		m, err = decode(b, func(m Hello) bool { return isTime(m.Time) })
	}
	if err != nil && known && version != Version {
		return nil, &VersionError{Version: version}
	}
	return m, err
}
