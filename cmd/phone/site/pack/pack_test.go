package pack

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"testing"
)

// The browser tests in cmd/phone decode the real program, check the hash of each piece, and run it.

func fromHex(text string) []byte {
	b, err := hex.DecodeString(strings.ReplaceAll(text, " ", ""))
	if err != nil {
		panic(err)
	}
	return b
}

// function returns a function with code after the first of three blocks. Their counters are 0 and 1, 2, and 3 and 4.
func function(code string) []byte {
	return fromHex("01017f 23002101 0340 024002400240 2000 0e04 0000010202 0b" + code + "0b 0b 0b 00 0b")
}

func TestSimplifyRewritesOnlySafeJumps(t *testing.T) {
	const same = "same"
	for name, c := range map[string]struct{ code, want string }{
		"jump to the next block":       {"4102 2100 0c02", "0c00"},
		"jump within a later block":    {"4104 2100 0c02", "0c01"},
		"conditional jump":             {"2002 45 45 0440 4103 2100 0c03 0b", "2002 0d01"},
		"jump before an indirect call": {"4102 2100 0c02 2100 4100 2000 110000", "0c00 2100 4100 2000 110000"},
		"backward jump":                {"4101 2100 0c02", same},
		"jump beyond the table":        {"4105 2100 0c02", same},
		"branch to another label":      {"4103 2100 0c00", same},
		"counter that is read":         {"4102 2100 0c02 2000 1a", same},
		"loop with an old counter":     {"4102 2100 0c02 2002 0d02", same},
		"unknown instruction":          {"4102 2100 0c02 fd00", same},
		"branch out of its own if":     {"2002 0440 0c00 0b", same},
		"load from the stack":          {"2001 ad 42c000 7c a7 290300", "2001 290340"},
		"load below the stack":         {"2001 ad 4278 7c a7 290300", "2001 4178 6a 290300"},
		"load with an offset":          {"2001 4108 6a 290308", same},
		"load from elsewhere":          {"2002 4108 6a 290300", same},
		"store of a variable":          {"2001 4108 6a 2001 290310 370300", "2001 2001 290310 370308"},
		"store of an address":          {"2002 2001 4108 6a 360200", same},
		"constant beyond 32 bits":      {"2001 ad 428080808010 7c a7", same},
		"constant like other opcodes":  {"42ada701 44ada7010101010101", same},
		"needless conversions":         {"2001 ad a7 01 ad 50", "2001 45"},
	} {
		if c.want == same {
			c.want = c.code
		}
		if got := simplify(function(c.code)); !bytes.Equal(got, function(c.want)) {
			t.Errorf("%s:\ngot  % x\nwant % x", name, got, function(c.want))
		}
	}
}

func section(id byte, content []byte) []byte {
	return append(withNumber([]byte{id}, len(content)), content...)
}

func moduleWith(body []byte) []byte {
	return append([]byte(moduleMagic), section(codeSection, append(withNumber([]byte{1}, len(body)), body...))...)
}

// twoSegments puts "a" at 17, and "bc" at 4 MiB.
var twoSegments = section(dataSection, fromHex("02 0041100b 020061 0041808080020b 03626300"))

func TestDataLeavesTheModule(t *testing.T) {
	p, err := New(append(moduleWith(function("01")), twoSegments...))
	if err != nil || len(p.Pieces) != 3 {
		t.Fatalf("got %+v, %v", p, err)
	}
	for i, content := range [][]byte{moduleWith(function("")), []byte("a"), []byte("bc")} {
		if p.Pieces[i].SHA256 != fmt.Sprintf("%x", sha256.Sum256(content)) {
			t.Errorf("piece %d is not %q", i, content)
		}
	}
	if p.Pieces[0].Address != nil || *p.Pieces[1].Address != 17 || *p.Pieces[2].Address != 4<<20 {
		t.Errorf("the pieces have the wrong addresses: %+v", p.Pieces)
	}
}

func TestOtherFilesAreRefused(t *testing.T) {
	whole := moduleWith(function(""))
	for _, wasm := range [][]byte{
		nil, []byte(moduleMagic), whole[:len(whole)-1], slices.Concat(whole, section(dataCountSection, []byte{1})),
		slices.Concat(whole, section(dataSection, fromHex("01 01 0161"))), // a passive segment
	} {
		if _, err := New(wasm); err == nil {
			t.Errorf("% x was accepted", wasm)
		}
	}
}

func TestIndexAndDivisorChangeTogether(t *testing.T) {
	index := func(repeats int) (b []byte) {
		for i := range byte(3) {
			b = append(b, bytes.Repeat(append([]byte{i}, make([]byte, bucketBytes-1)...), repeats)...)
		}
		return b
	}
	const list, names, address = 80, 200, 300
	for _, c := range []struct {
		lookup  string
		repeats int
		shrinks bool
	}{{divideByBucket, 16, true}, {divideByBucket, 8, false}, {divideByBucket + divideByBucket, 16, false}} {
		m := &module{functions: [][]byte{[]byte(c.lookup), nil, nil}, memory: make([]byte, 2000)}
		copy(m.memory, binary.LittleEndian.AppendUint64([]byte(tableMagic), 3))
		m.memory[listOffset], m.memory[namesOffset] = list, names
		copy(m.memory[names:], "runtime.findfunc")
		copy(m.memory[address:], index(c.repeats))
		if got := findFunctionTable(m).shrinkIndex(m); got != c.shrinks {
			t.Errorf("%+v: shrinkIndex returned %t", c, got)
		}
		if c.shrinks {
			c.lookup, c.repeats = divideByFunction, 1
		}
		if string(m.functions[0]) != c.lookup || !bytes.HasPrefix(m.memory[address:], index(c.repeats)) {
			t.Errorf("%+v: the lookup is % x, and the index % x", c, m.functions[0], m.memory[address:][:64])
		}
	}
}

// FuzzPack checks that no input causes a panic, and that the tokens of a function cover exactly its bytes.
func FuzzPack(f *testing.F) {
	f.Add(append(moduleWith(function("01")), twoSegments...))
	f.Add(function("2001 4110 6b22012400 2001 ad 4208 7c a7 2002 370300 4101 2100 0c02" +
		hex.EncodeToString([]byte(beforeReturn+"\x02"+beforeCallee+"\x07"+beforeUnwind+"\x03"))))
	f.Fuzz(func(t *testing.T, input []byte) {
		_, _ = New(input)
		body, e := simplify(input), &encoder{}
		if e.function(0, body); !bytes.Equal(e.content, append(withNumber(nil, len(body)), body...)) {
			t.Errorf("the tokens of % x cover % x", body, e.content)
		}
	})
}

func TestClearDataSpansSegments(t *testing.T) {
	// The memory is "ab", two zeros, "c", and then "dd" elsewhere.
	program := func(data string) []byte {
		return append(moduleWith(function("01")), section(dataSection, fromHex(data))...)
	}
	wasm := program("03 0041100b 026162 0041140b 0163 0041200b 026464")
	if err := ClearData(wasm, [][]byte{[]byte("b\x00\x00c"), []byte("d"), []byte("absent"), nil}); err != nil {
		t.Fatal(err)
	}
	if want := program("03 0041100b 026100 0041140b 0100 0041200b 026464"); !bytes.Equal(wasm, want) {
		t.Errorf("got  % x\nwant % x", wasm, want)
	}
}

func TestTrimNamesRemovesOnlyTypeArguments(t *testing.T) {
	for name, want := range map[string]string{
		"main.main":                            "main.main",
		"slices.Sort[go.shape.[]int,int]":      "slices.Sort[]",
		"table.(*typed[go.shape.int]).Get":     "table.(*typed[]).Get",
		"api.Route[go.shape.int].Whole[int].1": "api.Route[go.shape.int].Whole[int].1",
		"unbalanced[[int]":                     "unbalanced[[int]",
	} {
		table := functionTable{memory: []byte(name + "\x00next\x00"), namesEnd: len(name) + 6}
		table.trimNames()
		padded := want + strings.Repeat("\x00", len(name)-len(want))
		if got := string(table.memory); got != padded+"\x00next\x00" {
			t.Errorf("%s became %q, want %s", name, got, want)
		}
	}
}

func TestDropUnsafePointsKeepsSharedTables(t *testing.T) {
	const first, second, tables = 100, 200, 300 // the addresses of two descriptions, and of their tables
	const own, shared = 1, 7                    // the offsets of two tables
	table := functionTable{memory: make([]byte, 400), count: 2, tables: tables}
	copy(table.memory[tables:], fromHex("00 00 8001 0401 00 0205 00"))
	table.memory[4] = first
	table.memory[12] = second
	table.memory[first+tablesField] = 1
	table.memory[first+listsField] = own
	table.memory[second+tablesField] = 1
	table.memory[second+listsField] = shared
	table.memory[first+lineField] = shared

	table.dropUnsafePoints()
	if got, want := table.memory[tables:][:10], fromHex("00 00 0000 0000 00 0205 00"); !bytes.Equal(got, want) {
		t.Errorf("the tables are % x, want % x", got, want)
	}
	if table.at(first+listsField) != 0 || table.at(second+listsField) != 0 {
		t.Error("a function still refers to its unsafe points")
	}
}

func TestTrimDescriptionsChangesNothingElse(t *testing.T) {
	const description, tables = 8, 2
	for _, dataCount := range []byte{argumentsKind, argumentsKind + 1} {
		table := functionTable{memory: bytes.Repeat([]byte{1}, 100), count: 1}
		binary.LittleEndian.PutUint32(table.memory[4:], description)
		binary.LittleEndian.PutUint32(table.memory[description+tablesField:], tables)
		table.memory[description+flagsField+3] = dataCount
		want := bytes.Clone(table.memory)
		clear(want[description+firstLineField:][:4])
		if dataCount > argumentsKind {
			copy(want[description+listsField+4*(tables+argumentsKind):], "\xff\xff\xff\xff")
		}
		table.trimDescriptions()
		if !bytes.Equal(table.memory, want) {
			t.Errorf("with %d kinds of data:\ngot  % x\nwant % x", dataCount, table.memory, want)
		}
	}
}
