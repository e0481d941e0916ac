package pack

import (
	"encoding/binary"
	"slices"
)

// Tokens. Any other byte of the main stream stands for itself.
const (
	tokenRaw = 0xe0 + iota
	tokenDispatch
	tokenNextBlock
	tokenCall
	tokenJump
	tokenAddress
	tokenEnter
	tokenLeave
	tokenSlot                             // followed by one token for each further form
	tokenWord = tokenSlot + slotFormCount // followed by one token for each further series
	lastToken = tokenWord + seriesCount - 1
)

// Streams. Numbers of one kind compress better together.
const (
	mainStream = iota
	blockStream
	jumpStream
	slotStream
	wordStream  // followed by one stream for each further series
	streamCount = wordStream + seriesCount
)

// An encoder encodes one piece.
type encoder struct {
	content      []byte // what the piece decodes to
	streams      [streamCount][]byte
	lastFunction int
	lastWord     [seriesCount]int
}

func (e *encoder) token(token byte, content []byte) {
	e.streams[mainStream] = append(e.streams[mainStream], token)
	e.content = append(e.content, content...)
}

func (e *encoder) number(stream, n int) {
	e.streams[stream] = binary.AppendUvarint(e.streams[stream], uint64(n))
}

func (e *encoder) difference(stream, n int) {
	e.streams[stream] = binary.AppendVarint(e.streams[stream], int64(n))
}

// raw encodes a long run of any bytes.
func (e *encoder) raw(content []byte) {
	e.token(tokenRaw, content)
	e.number(mainStream, len(content))
	e.streams[mainStream] = append(e.streams[mainStream], content...)
}

// literal encodes a short run of any bytes.
func (e *encoder) literal(content []byte) {
	for i, b := range content {
		if tokenRaw <= b && b <= lastToken {
			e.raw(content[i : i+1])
		} else {
			e.token(b, content[i:i+1])
		}
	}
}

// word encodes four bytes as their difference from the previous word of a series.
func (e *encoder) word(series int, content []byte) {
	value := int(binary.LittleEndian.Uint32(content))
	e.token(byte(tokenWord+series), content)
	e.difference(wordStream+series, value-e.lastWord[series])
	e.lastWord[series] = value
}

// finish returns the lengths of the streams, followed by the streams.
func (e *encoder) finish() (packed []byte) {
	for _, s := range e.streams {
		packed = binary.LittleEndian.AppendUint32(packed, uint32(len(s)))
	}
	return append(packed, slices.Concat(e.streams[:]...)...)
}
