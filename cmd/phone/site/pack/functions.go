package pack

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// A functionTable holds the Go runtime's function metadata, for stack traces and garbage collection. Its layout
// is that of pcHeader and _func in package runtime. The zero value is a table that was not found, and has no functions.
type functionTable struct {
	memory   []byte
	count    int
	names    int // the address of the functions' names
	namesEnd int // the address after the last name
	tables   int // the address of the tables that give a value for each program counter
	list     int // the address of the list that gives each function's number and the offset of its description
}

const tableMagic = "\xf1\xff\xff\xff\x00\x00\x01\x08"

// Offsets in the table's header.
const (
	namesOffset  = 32
	unitsOffset  = 40 // the compilation units follow the names
	tablesOffset = 56
	listOffset   = 64
)

const (
	unsafePointsKind = 0         // the runtime's PCDATA_UnsafePoint, a position in a function's list of tables
	argumentsKind    = 5         // its FUNCDATA_ArgInfo, a position in the list of data
	noData           = 1<<32 - 1 // in the list of data, stands for none
)

// Offsets in a function's description, which ends in two lists of further offsets.
const (
	nameField      = 4
	stackField     = 16
	fileField      = 20
	lineField      = 24
	tablesField    = 28 // the length of the first list
	firstLineField = 36
	flagsField     = 40 // its last byte is the length of the second list
	listsField     = 44
)

func findFunctionTable(m *module) functionTable {
	header := bytes.Index(m.memory, binary.LittleEndian.AppendUint64([]byte(tableMagic), uint64(len(m.functions))))
	if header < 0 {
		return functionTable{}
	}
	t := functionTable{memory: m.memory, count: len(m.functions)}
	t.names = header + t.at(header+namesOffset)
	t.namesEnd = header + t.at(header+unitsOffset)
	t.tables = header + t.at(header+tablesOffset)
	t.list = header + t.at(header+listOffset)
	return t
}

// at returns the 32-bit word at an address. Like all memory beyond the data, one out of range is 0.
func (t functionTable) at(address int) int {
	if address+4 > len(t.memory) {
		return 0
	}
	return int(binary.LittleEndian.Uint32(t.memory[address:]))
}

func (t functionTable) description(function int) int { return t.list + t.at(t.list+8*function+4) }

// dataCount returns the length of a description's second list.
func (t functionTable) dataCount(description int) int { return t.at(description+flagsField) >> 24 }

// find returns the index of the function with a name, or -1.
func (t functionTable) find(name string) int {
	for i := range t.count {
		address := min(t.names+t.at(t.description(i)+nameField), len(t.memory))
		if bytes.HasPrefix(t.memory[address:], []byte(name+"\x00")) {
			return i
		}
	}
	return -1
}

// The runtime finds a function through an index with one bucket for every 4,096 addresses.
const (
	bucketBytes        = 20
	bucketsPerFunction = 16
	divideByBucket     = "\x42\x0c\x88" // i64.const 12; i64.shr_u
	divideByFunction   = "\x42\x10\x88" // i64.const 16; i64.shr_u
)

// shrinkIndex frees 300 bytes of memory for each function. In WebAssembly a function takes 65,536 addresses, so the
// index repeats each bucket 16 times. shrinkIndex keeps one of them, and changes the divisor in runtime.findfunc, which
// is the only reader. It changes nothing unless the whole index and the division are exactly as expected, and
// reports whether they were.
func (t functionTable) shrinkIndex(m *module) bool {
	lookup := t.find("runtime.findfunc")
	if lookup < 0 || bytes.Count(m.functions[lookup], []byte(divideByBucket)) != 1 {
		return false
	}
	var long, short []byte
	for i := range t.count {
		bucket := make([]byte, bucketBytes)
		binary.LittleEndian.PutUint32(bucket, uint32(i))
		long, short = append(long, bytes.Repeat(bucket, bucketsPerFunction)...), append(short, bucket...)
	}
	long = long[:len(long)-bucketsPerFunction*bucketBytes] // the index ends within the last function
	address := bytes.Index(m.memory, long)
	if address < 0 || len(long) < len(short) {
		return false
	}
	clear(m.memory[address:][:len(long)])
	copy(m.memory[address:], short)
	code := m.functions[lookup]
	copy(code[bytes.Index(code, []byte(divideByBucket)):], divideByFunction)
	return true
}

// Series of words in which each is close to the one before.
const (
	numberSeries = iota
	offsetSeries
	tableSeries
	dataSeries                               // followed by one series for each further kind of data
	seriesCount = dataSeries + dataKinds - 1 // the first two kinds share one
	dataKinds   = 6
)

// A word is a 32-bit number in memory that belongs to a series.
type word struct{ address, series int }

// series returns the table's words that belong to a series, by ascending address.
func (t functionTable) series() []word {
	const maxTables = 16
	var list, descriptions []word
	var highest [seriesCount]int
	// Functions share equal tables. Only the first reference to each continues the series.
	addIfNew := func(address, series int) {
		if value := t.at(address); value > highest[series] && value != noData {
			highest[series] = value
			descriptions = append(descriptions, word{address, series})
		}
	}
	for i := range t.count {
		d := t.description(i)
		list = append(list, word{t.list + 8*i, numberSeries}, word{t.list + 8*i + 4, offsetSeries})
		descriptions = append(descriptions, word{d, numberSeries}, word{d + nameField, offsetSeries})
		for _, field := range []int{stackField, fileField, lineField} {
			addIfNew(d+field, tableSeries)
		}
		tables := min(t.at(d+tablesField), maxTables)
		for j := range tables {
			addIfNew(d+listsField+4*j, tableSeries)
		}
		for j := range min(t.dataCount(d), dataKinds) {
			addIfNew(d+listsField+4*(tables+j), dataSeries+max(j-1, 0))
		}
	}
	return slices.Concat(list, descriptions)
}
