package pack

import (
	"bytes"
	"encoding/binary"
)

// ClearData overwrites each of contents with zeros in the output of the Go linker, if it is in the program's memory
// exactly once. It searches the memory, because the linker splits the data wherever it has a run of zeros.
func ClearData(wasm []byte, contents [][]byte) error {
	m, err := parseModule(wasm)
	if err != nil {
		return err
	}
	for _, content := range contents {
		// The search is slow for zeros, which fill most of the memory.
		content = bytes.Trim(content, "\x00")
		at := bytes.Index(m.memory, content)
		if len(content) > 0 && at >= 0 && !bytes.Contains(m.memory[at+1:], content) {
			clear(m.memory[at:][:len(content)])
		}
	}
	for _, s := range m.segments {
		copy(s.data, m.memory[s.address:])
	}
	return nil
}

// trimNames removes the type arguments from the names of generic functions. Stack traces stay the same, because the
// runtime shows them as "[...]". Each name keeps its address, and is padded with zeros.
func (t functionTable) trimNames() {
	for name := range bytes.SplitSeq(t.memory[t.names:t.namesEnd], []byte{0}) {
		start, end, found := findTypeArguments(name)
		if found {
			suffixLength := copy(name[start:], name[end:])
			clear(name[start+suffixLength:])
		}
	}
}

// findTypeArguments returns the bounds of what is within a name's outermost brackets, if it has exactly one such pair.
func findTypeArguments(name []byte) (start, end int, found bool) {
	start, end = bytes.IndexByte(name, '[')+1, bytes.LastIndexByte(name, ']')
	if start == 0 || end < start {
		return 0, 0, false
	}
	depth := 0
	for _, c := range name[start:end] {
		switch c {
		case '[':
			depth++
		case ']':
			depth--
		}
		if depth < 0 {
			return 0, 0, false
		}
	}
	return start, end, depth == 0
}

// trimDescriptions removes each function's first line, which only profiles read, and the layout of its arguments. A
// stack trace keeps its functions, files and lines, and no longer shows the arguments as machine words.
func (t functionTable) trimDescriptions() {
	for i := range t.count {
		d := t.description(i)
		clear(t.memory[d+firstLineField:][:4])
		if t.dataCount(d) > argumentsKind {
			data := d + listsField + 4*t.at(d+tablesField)
			binary.LittleEndian.PutUint32(t.memory[data+4*argumentsKind:], noData)
		}
	}
}

// dropUnsafePoints removes the tables that say where a signal must not preempt a function. WebAssembly has no signals,
// so the runtime never reads them.
func (t functionTable) dropUnsafePoints() {
	// Functions share equal tables, even of different kinds.
	needed := map[int]bool{0: true} // the offset 0 stands for no table
	var dropped []int
	for i := range t.count {
		d := t.description(i)
		for _, field := range []int{stackField, fileField, lineField} {
			needed[t.at(d+field)] = true
		}
		for kind := range t.at(d + tablesField) {
			address := d + listsField + 4*kind
			if kind == unsafePointsKind {
				dropped = append(dropped, t.at(address))
				clear(t.memory[address:][:4])
			} else {
				needed[t.at(address)] = true
			}
		}
	}
	for _, offset := range dropped {
		if !needed[offset] {
			table := t.memory[t.tables+offset:]
			clear(table[:tableLength(table)])
			needed[offset] = true // clear it only once
		}
	}
}

// tableLength returns the length of the table with which b starts. A table is pairs of varints, and ends where a pair
// other than the first would start with 0.
func tableLength(b []byte) (length int) {
	for length == 0 || b[length] != 0 {
		for range 2 {
			_, n := binary.Uvarint(b[length:])
			length += n
		}
	}
	return length
}
