//go:build cgo

package engine

import (
	"encoding/binary"
	"errors"
)

// This file reads the operations of a change in Automerge's binary format, which the binding does not expose. Its input
// is what the library has accepted and encoded again. Anything else makes it panic, as the library's errors do.

// opID identifies an operation. Zero stands for the root object, and for the start of a sequence.
type opID struct {
	counter uint64
	actor   string
}

func (a opID) isAfter(b opID) bool {
	return a.counter > b.counter || (a.counter == b.counter && a.actor > b.actor)
}

// The actions of operations that matter for a text.
const (
	actionMakeMap  = 0
	actionSet      = 1
	actionDelete   = 3
	actionMakeText = 4
	actionAdd      = 5
	actionMark     = 7
)

// The types of values that matter for a text.
const (
	typeNull   = 0
	typeString = 6
)

// The columns of a change, by their specification numbers.
const (
	columnObjectActor   = 1
	columnObjectCounter = 2
	columnKeyActor      = 17
	columnKeyCounter    = 19
	columnKey           = 21
	columnInsert        = 52
	columnAction        = 66
	columnValueMeta     = 86
	columnValue         = 87
	columnPredCount     = 112
	columnPredActor     = 113
	columnPredCounter   = 115
	columnMarkName      = 165
)

// maxReplaced limits the concurrent values that one operation overwrites.
const maxReplaced = 1 << 12

// operation is one operation of a change.
type operation struct {
	id, object opID
	key        string // in a map
	element    opID   // in a sequence: the one that it changes, or after which it inserts
	inserts    bool
	action     uint64
	valueType  uint64
	value      []byte
	markName   string
	replaces   []opID
}

func (op *operation) setsString() bool { return op.action == actionSet && op.valueType == typeString }

// operationsOf returns an iterator over the operations of an uncompressed change.
func operationsOf(change []byte) func(yield func(*operation) bool) {
	return func(yield func(*operation) bool) {
		actors, counter, data := readHeader(change)
		of := func(spec uint64) *column { return &column{input: data[spec]} }
		objects := idColumns{of(columnObjectActor), of(columnObjectCounter), actors, false}
		elements := idColumns{of(columnKeyActor), of(columnKeyCounter), actors, true}
		preds := idColumns{of(columnPredActor), of(columnPredCounter), actors, true}
		keys := of(columnKey)
		inserts := of(columnInsert)
		actions := of(columnAction)
		metas := of(columnValueMeta)
		values := of(columnValue)
		predCounts := of(columnPredCount)
		markNames := of(columnMarkName)
		for ; actions.hasMore(); counter++ {
			meta := metas.nextNumber()
			op := operation{
				id: opID{counter, actors[0]}, object: objects.next(), key: keys.nextString(), element: elements.next(),
				inserts: inserts.nextBool(), action: actions.nextNumber(), valueType: meta & 0xf,
				value: values.take(meta >> 4), markName: markNames.nextString(),
			}
			count := predCounts.nextNumber()
			if count > maxReplaced {
				panic(errMalformed)
			}
			for range count {
				op.replaces = append(op.replaces, preds.next())
			}
			if !yield(&op) {
				return
			}
		}
	}
}

// readHeader returns a change's actors, starting with its author, its first counter, and its columns.
func readHeader(change []byte) (actors []string, counter uint64, columns map[uint64]input) {
	const hashLen, magicAndChecksumLen, uncompressedChange = 32, 8, 1
	in := input(change)
	in.take(magicAndChecksumLen)
	if in.take(1)[0] != uncompressedChange {
		panic(errMalformed)
	}
	in = in.bytes()
	in.take(in.unsigned() * hashLen) // the parents
	actors = append(actors, string(in.bytes()))
	in.unsigned() // the sequence number
	counter = in.unsigned()
	in.signed() // the time
	in.bytes()  // the message
	for range in.unsigned() {
		actors = append(actors, string(in.bytes()))
	}
	var layout [][2]uint64 // each column's specification and length
	for range in.unsigned() {
		layout = append(layout, [2]uint64{in.unsigned(), in.unsigned()})
	}
	columns = map[uint64]input{}
	for _, c := range layout {
		columns[c[0]] = in.take(c[1])
	}
	return actors, counter, columns
}

var errMalformed = errors.New("a change is malformed")

// input holds the bytes that have not been read yet.
type input []byte

func (in *input) take(n uint64) []byte {
	if n > uint64(len(*in)) {
		panic(errMalformed)
	}
	taken := (*in)[:n]
	*in = (*in)[n:]
	return taken
}

func (in *input) bytes() []byte { return in.take(in.unsigned()) }

// unsigned reads an unsigned LEB128 number.
func (in *input) unsigned() uint64 {
	value, n := binary.Uvarint(*in)
	if n <= 0 {
		panic(errMalformed)
	}
	in.take(uint64(n))
	return value
}

// signed reads a signed LEB128 number.
func (in *input) signed() (value int64) {
	for shift := 0; ; shift += 7 {
		b := in.take(1)[0]
		value |= int64(b&0x7f) << shift
		if b&0x80 != 0 {
			continue
		}
		if b&0x40 != 0 {
			value |= -1 << (shift + 7)
		}
		return value
	}
}

// column reads run-length encoded values of one type. A null, and any value after the last, is the zero value.
type column struct {
	input
	left      uint64 // the values that remain in the current run
	isLiteral bool   // whether each of them is encoded separately
	isNull    bool

	number uint64
	text   string
	isOdd  bool // whether an odd number of boolean runs has begun
	step   int64
	sum    int64 // of the steps so far
}

func (c *column) hasMore() bool { return c.left > 0 || len(c.input) > 0 }

// advance moves to the next value, and calls read if that differs from the last. It reports false for a null.
func (c *column) advance(read func()) bool {
	for c.left == 0 {
		if len(c.input) == 0 {
			return false
		}
		n := c.signed()
		c.isLiteral = n < 0
		c.isNull = n == 0
		c.left = uint64(max(n, -n))
		if c.isNull {
			c.left = c.unsigned()
		} else if !c.isLiteral {
			read()
		}
	}
	c.left--
	if c.isLiteral {
		read()
	}
	return !c.isNull
}

func (c *column) nextNumber() uint64 {
	if !c.advance(func() { c.number = c.unsigned() }) {
		return 0
	}
	return c.number
}

// nextSum reads a column that stores the differences between its values.
func (c *column) nextSum() uint64 {
	if !c.advance(func() { c.step = c.signed() }) {
		return 0
	}
	c.sum += c.step
	return uint64(c.sum)
}

func (c *column) nextString() string {
	if !c.advance(func() { c.text = string(c.bytes()) }) {
		return ""
	}
	return c.text
}

// nextBool reads a column that stores the lengths of alternating runs, starting with false.
func (c *column) nextBool() bool {
	for c.left == 0 {
		if len(c.input) == 0 {
			return false
		}
		c.left = c.unsigned()
		c.isOdd = !c.isOdd
	}
	c.left--
	return !c.isOdd
}

// idColumns reads the two columns of an [opID].
type idColumns struct {
	actor, counter *column
	actors         []string
	hasSteps       bool // whether the counters are stored as differences
}

func (c idColumns) next() (id opID) {
	actor := c.actor.nextNumber()
	if c.hasSteps {
		id.counter = c.counter.nextSum()
	} else {
		id.counter = c.counter.nextNumber()
	}
	if id.counter == 0 {
		return id
	}
	if actor >= uint64(len(c.actors)) {
		panic(errMalformed)
	}
	id.actor = c.actors[actor]
	return id
}
