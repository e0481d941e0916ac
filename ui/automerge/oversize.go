package automerge

import (
	"bufio"
	"encoding/binary"
	"io"
)

// This file deals with a change that Coop cannot take at all. An app sends it again at each reconnection, and the stock
// client hides protocol errors, so only its document can tell it.

// maxSkippedBytes limits the message that is read only to learn its document.
const maxSkippedBytes = 1 << 30

// documentOf reads a message of any size, and returns the ID of its document. It returns "" unless the message is a
// CBOR map of strings, as sync messages are.
func documentOf(r io.Reader) (id string) {
	const byteString, textString, mapOfPairs = 2, 3, 5
	in := bufio.NewReader(r)
	major, pairs := readHead(in)
	if major != mapOfPairs {
		return ""
	}
	key := ""
	for i := range 2 * min(pairs, maxNameBytes) {
		major, n := readHead(in)
		if (major != byteString && major != textString) || n > maxSkippedBytes {
			return ""
		}
		start, _ := in.Peek(int(min(n, maxNameBytes)))
		item := string(start)
		if _, err := in.Discard(int(n)); err != nil {
			return ""
		}
		if i%2 == 0 {
			key = item
		} else if key == "documentId" {
			id = item
		}
	}
	if _, err := in.ReadByte(); err != io.EOF {
		return ""
	}
	return id
}

// readHead reads the start of a CBOR item that is not a tag, and skips tags. Its major type is 0 after an error.
func readHead(in *bufio.Reader) (major byte, argument uint64) {
	const tag, oneByte, eightBytes, maxTags = 6, 24, 27, 4
	for range maxTags {
		first, err := in.ReadByte()
		major, argument = first>>5, uint64(first&0x1f)
		if err != nil || argument > eightBytes {
			break
		}
		if argument >= oneByte {
			var b [8]byte
			if _, err := io.ReadFull(in, b[8-1<<(argument-oneByte):]); err != nil {
				break
			}
			argument = binary.BigEndian.Uint64(b[:])
		}
		if major != tag {
			return major, argument
		}
	}
	return 0, 0
}

// hasChanges reports whether a sync message brings changes. Their number follows its heads, needs and filters.
func (m message) hasChanges() bool {
	const hashLen = 32
	rest := m.Data[min(1, len(m.Data)):]
	count := func(itemLen uint64) uint64 {
		n, size := binary.Uvarint(rest)
		if size <= 0 || n > uint64(len(rest)) {
			rest = nil
			return 0
		}
		rest = rest[min(uint64(size)+n*itemLen, uint64(len(rest))):]
		return n
	}
	count(hashLen)
	count(hashLen)
	for range count(0) {
		count(hashLen)
		count(1)
	}
	return count(0) > 0
}

// refuseCopy tells an app that its edits to a document are not saved. It discards the copy, because the app's library
// keeps the change for as long as the document keeps its URL. It returns why if the document is none of Coop's.
func (b *Bridge) refuseCopy(from *client, documentID string, why error) error {
	s := b.session
	if !belongsTo(documentID, s.coop) {
		return why
	}
	b.cfg.Log.Warn("an Automerge app sent a change that is too large", "error", explain(why))
	k, err := b.findDocument(from, documentID)
	from.sendClosed(documentID, s.tooLarge)
	if c := b.copies[k]; c != nil {
		return b.retire(c)
	}
	if k != "" {
		return b.discard(k)
	}
	return err
}
