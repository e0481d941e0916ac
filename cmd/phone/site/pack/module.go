package pack

import (
	"bytes"
	"encoding/binary"
	"errors"
)

const (
	moduleMagic = "\x00asm\x01\x00\x00\x00"

	codeSection      = 10
	dataSection      = 11
	dataCountSection = 12 // present only if the code refers to data segments

	maxMemoryBytes = 256 << 20
)

var errModule = errors.New("the program is not a WebAssembly module as the Go linker writes it")

// A module is a WebAssembly module whose data section has been applied to memory.
type module struct {
	head      []byte   // everything before the code section
	functions [][]byte // the bodies in the code section
	tail      []byte   // the later sections, except for the data
	memory    []byte
	segments  []segment // the parts of the data section
}

// A segment is data that the module puts at an address in memory.
type segment struct {
	address int
	data    []byte
}

// parseModule splits wasm. All but the memory of the result refers to it.
func parseModule(wasm []byte) (*module, error) {
	m, r := &module{}, &reader{rest: wasm}
	for r.expect(moduleMagic); r.more(); {
		start := r.rest
		id := r.number()
		section := &reader{rest: r.take(r.number())}
		switch {
		case id == codeSection && m.head == nil:
			section.number() // the number of functions
			m.head = wasm[:len(wasm)-len(start)]
			for section.more() {
				m.functions = append(m.functions, section.take(section.number()))
			}
		case id == dataSection:
			m.applyData(section)
		case m.head != nil:
			m.tail = append(m.tail, r.since(start)...)
		}
		if section.failed || id == dataCountSection {
			return nil, errModule
		}
	}
	if r.failed || m.head == nil {
		return nil, errModule
	}
	return m, nil
}

// codeHeader returns what precedes the functions in the code section.
func (m *module) codeHeader() []byte {
	count := withNumber(nil, len(m.functions))
	size := len(count)
	for _, body := range m.functions {
		size += len(withNumber(nil, len(body))) + len(body)
	}
	return append(withNumber([]byte{codeSection}, size), count...)
}

func (m *module) applyData(r *reader) {
	for r.number(); r.more(); {
		r.expect("\x00\x41") // an active segment, at an i32.const
		address := r.number()
		r.expect("\x0b")
		data := r.take(r.number())
		if address > maxMemoryBytes-len(data) {
			r.failed = true
			return
		}
		m.memory = append(m.memory, make([]byte, max(0, address+len(data)-len(m.memory)))...)
		copy(m.memory[address:], data)
		m.segments = append(m.segments, segment{address, data})
	}
}

// A reader consumes bytes. Once it has failed, its results are meaningless but safe to use.
type reader struct {
	rest   []byte
	failed bool
}

func (r *reader) more() bool { return len(r.rest) > 0 && !r.failed }

// since returns what has been consumed since rest was start.
func (r *reader) since(start []byte) []byte { return start[:len(start)-len(r.rest)] }

func (r *reader) take(n int) (taken []byte) {
	if n > len(r.rest) {
		r.failed = true
		return nil
	}
	taken, r.rest = r.rest[:n], r.rest[n:]
	return taken
}

// skip consumes text if it comes next.
func (r *reader) skip(text string) (found bool) {
	r.rest, found = bytes.CutPrefix(r.rest, []byte(text))
	return found
}

func (r *reader) expect(text string) { r.failed = !r.skip(text) || r.failed }

// maxNumberBytes keeps numbers within what JavaScript can hold exactly.
const maxNumberBytes = 6

// number reads a LEB128 number that is not negative.
func (r *reader) number() int {
	value, n := binary.Uvarint(r.rest)
	if n <= 0 || n > maxNumberBytes {
		r.failed = true
		return 0
	}
	r.rest = r.rest[n:]
	return int(value)
}

// unsigned and signed are like number, but fail unless it has the shortest form, which the decoder writes.
func (r *reader) unsigned() int { return r.shortest(0x80) }
func (r *reader) signed() int   { return r.shortest(0x40) }

// shortest reads a number whose last byte must be below limit.
func (r *reader) shortest(limit int) int {
	start := r.rest
	value, length := r.number(), 1
	for rest := value; rest >= limit; rest >>= 7 {
		length++
	}
	r.failed = r.failed || len(r.since(start)) != length
	return value
}
