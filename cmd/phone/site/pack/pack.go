// Package pack prepares a WebAssembly program from the Go linker for a phone, which has little memory and a slow
// connection.
//
// It simplifies the code and moves the data out of the module, because a browser keeps a module's bytes for as long as
// it runs. It cuts module and data into pieces that can be verified and stored one at a time. And it encodes each
// piece so that it compresses well. The decoder is unpack.js in the app, which also describes the tokens.
package pack

import (
	"bytes"
	"crypto/sha256"
	"fmt"
)

// pieceBytes is the size at which a piece is complete. A piece of the module ends only after a whole function.
const pieceBytes = 1 << 20

// A Piece describes a part of the module, or of the memory with which the program starts.
type Piece struct {
	SHA256  string `json:"sha256"`            // the hash of its content, in hex
	Size    int    `json:"size"`              // the length of its content
	Packed  int    `json:"packed"`            // the length of its encoding
	Address *int   `json:"address,omitempty"` // where it belongs in memory, or nil for a piece of the module
}

// A Program is a packed program.
type Program struct {
	Pieces []Piece // those of the module come first, in order
	Packed []byte  // the encodings of all pieces, joined

	// Unpatched is set if the program has functions, but the Go runtime's index of them was not recognized. Such a
	// program works, and takes more memory.
	Unpatched bool
}

// New packs the output of the Go linker.
func New(wasm []byte) (*Program, error) {
	m, err := parseModule(bytes.Clone(wasm))
	if err != nil {
		return nil, err
	}
	table := findFunctionTable(m)
	patched := table.shrinkIndex(m)
	if patched { // so the table has the expected layout
		table.trimNames()
		table.trimDescriptions()
		table.dropUnsafePoints()
	}
	for i, body := range m.functions {
		m.functions[i] = simplify(body)
	}
	p := &Program{Unpatched: !patched && len(m.functions) > 0}
	p.addModule(m)
	p.addMemory(m.memory, table.series())
	return p, nil
}

func (p *Program) add(e *encoder, address *int) {
	packed := e.finish()
	sum := fmt.Sprintf("%x", sha256.Sum256(e.content))
	p.Pieces = append(p.Pieces, Piece{sum, len(e.content), len(packed), address})
	p.Packed = append(p.Packed, packed...)
}

func (p *Program) addModule(m *module) {
	e := &encoder{}
	e.raw(m.head)
	e.raw(m.codeHeader())
	for i, body := range m.functions {
		if len(e.content) >= pieceBytes {
			p.add(e, nil)
			e = &encoder{}
		}
		e.function(i, body)
	}
	e.raw(m.tail)
	p.add(e, nil)
}

// addMemory leaves out the zeros at both ends of each piece. Memory that is never written costs nothing.
func (p *Program) addMemory(memory []byte, words []word) {
	for next := 0; next < len(memory); next += pieceBytes {
		start, end := next, min(next+pieceBytes, len(memory))
		for start < end && memory[start] == 0 {
			start++
		}
		for start < end && memory[end-1] == 0 {
			end--
		}
		if start == end {
			continue
		}
		e, at := &encoder{}, start
		for ; len(words) > 0 && words[0].address+4 <= end; words = words[1:] {
			if w := words[0]; w.address >= at {
				e.literal(memory[at:w.address])
				at = w.address + 4
				e.word(w.series, memory[w.address:at])
			}
		}
		e.raw(memory[at:end])
		p.add(e, &start)
	}
}
