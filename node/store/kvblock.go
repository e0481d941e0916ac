package store

import (
	"encoding/binary"
	"hash/crc32"

	"coop/crdt/record"
)

// blockRecords is the number of consecutive records in one file of a [kvStore].
// Each append rewrites the last file, and each read fetches a whole one.
const blockRecords = 64

// A block holds the entries of one file. Each has its own checksum, so a damaged
// record can be replaced alone. A missing entry is empty.
type block [blockRecords][]byte

// decodeBlock splits a file into entries that refer to b. Those after a malformed
// length are missing.
func decodeBlock(b []byte) *block {
	var entries block
	for i := range entries {
		entry, rest, ok := cutPrefixed(b)
		if !ok {
			break
		}
		entries[i], b = entry, rest
	}
	return &entries
}

func (entries *block) encode() []byte {
	size := 0
	for _, entry := range entries {
		size += len(entry) + 3
	}
	b := make([]byte, 0, size)
	for _, entry := range entries {
		b = appendPrefixed(b, entry)
	}
	return b
}

// encodeEntry returns the entry for r at pos: a checksum, the body's state, the
// signature, the header with its length, and the body.
func encodeEntry(pos int, r *record.Record) []byte {
	b := make([]byte, crc32.Size, crc32.Size+1+len(r.Sig)+3+len(r.Raw)+len(r.Body))
	state, body := bodyStored, r.Body
	if r.HeaderOnly {
		state, body = bodyHeaderOnly, nil
	}
	b = append(appendPrefixed(append(append(b, state), r.Sig[:]...), r.Raw), body...)
	binary.BigEndian.PutUint32(b, entryChecksum(pos, b[crc32.Size:]))
	return b
}

// decodeEntry returns the record in the entry at pos, or false if it is damaged.
func decodeEntry(pos int, b []byte) (r Raw, ok bool) {
	const headerAt = crc32.Size + 1 + len(record.Sig{})
	if len(b) < headerAt || binary.BigEndian.Uint32(b) != entryChecksum(pos, b[crc32.Size:]) {
		return Raw{}, false
	}
	r.HeaderOnly = b[crc32.Size] == bodyHeaderOnly
	r.Sig = record.Sig(b[crc32.Size+1 : headerAt])
	r.Header, r.Body, ok = cutPrefixed(b[headerAt:])
	if r.HeaderOnly {
		r.Body = nil
	}
	return r, ok
}

// entryChecksum starts from the position, so that a misplaced entry is damaged.
func entryChecksum(pos int, b []byte) uint32 { return crc32.Update(uint32(pos), castagnoli, b) }

func appendPrefixed(b, value []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(value))), value...)
}

// cutPrefixed reverses [appendPrefixed].
func cutPrefixed(b []byte) (value, rest []byte, ok bool) {
	length, n := binary.Uvarint(b)
	if n <= 0 || length > uint64(len(b)-n) {
		return nil, nil, false
	}
	end := n + int(length)
	return b[n:end:end], b[end:], true
}
