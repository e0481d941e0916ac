package pack

import "slices"

// Opcodes.
const (
	opNop       = 0x01
	opBlock     = 0x02
	opIf        = 0x04
	opEnd       = 0x0b
	opBr        = 0x0c
	opBrIf      = 0x0d
	opBrTable   = 0x0e
	opLocalGet  = 0x20
	opFirstLoad = 0x28
	opLastLoad  = 0x35
	opLastStore = 0x3e
	opConst32   = 0x41
	opConst64   = 0x42
	opIsZero32  = 0x45
	opIsZero64  = 0x50
	opAdd32     = 0x6a
	opAdd64     = 0x7c
	opWrap      = 0xa7
	opExtend    = 0xad
)

// WebAssembly has no goto, and cannot suspend a function. So Go compiles a function into a loop around nested blocks.
// The dispatch, a central table, takes a program counter and leaves as many blocks as lead to its code. To jump,
// the code sets the counter and repeats the loop.
const (
	openLoop   = "\x03\x40"
	openBlock  = "\x02\x40"
	getCounter = "\x20\x00"
	setCounter = "\x21\x00"
	getStack   = "\x20\x01"
	loadStack  = "\x23\x00\x21\x01" // copies the stack pointer from its global to its local
)

// locals reads the declarations with which a function starts.
func (r *reader) locals() []byte {
	start := r.rest
	for n := r.number(); n > 0 && r.more(); n-- {
		r.number()
		r.take(1)
	}
	return r.since(start)
}

// instruction reads one instruction, of which at least the opcode must be left. It fails on any that Go does not use.
func (r *reader) instruction() []byte {
	start, numbers := r.rest, 0
	switch op := r.take(1)[0]; {
	case op <= opNop, op == 0x05, op == opEnd, op == 0x0f, op == 0x1a, op == 0x1b, opIsZero32 <= op && op <= 0xc4:
	case op <= opIf, op == opBr, op == opBrIf, op == 0x10, opLocalGet <= op && op <= 0x24,
		opLastStore < op && op <= opConst64:
		numbers = 1
	case op == 0x11, opFirstLoad <= op && op <= opLastStore:
		numbers = 2
	case op == opBrTable:
		numbers = r.number() + 1
	case op == 0x43: // f32.const
		r.take(4)
	case op == 0x44: // f64.const
		r.take(8)
	case op == 0xfc && (r.skip("\x0a\x00\x00") || r.skip("\x0b\x00") || r.number() < 8): // copy, fill, truncate
	default:
		r.failed = true
	}
	for numbers > 0 && r.more() {
		if r.take(1)[0] < 0x80 {
			numbers--
		}
	}
	r.failed = r.failed || numbers > 0
	return r.since(start)
}

// A position says where an instruction is among the blocks of a dispatch.
type position struct {
	starts  []int // the first program counter of each block, and one past the last; nil before the dispatch
	block   int   // how many of those blocks have ended
	nesting int   // how many other blocks are open within them
}

func (p *position) openBlocks() int { return len(p.starts) - 1 - p.block }

// pass moves past an instruction, and reports whether it ends a block of the dispatch.
func (p *position) pass(op byte) bool {
	switch {
	case opBlock <= op && op <= opIf:
		p.nesting++
	case op == opEnd && p.nesting > 0:
		p.nesting--
	case op == opEnd && p.openBlocks() > 0:
		p.block++
		return true
	}
	return false
}

// enter moves past the function's dispatch if code starts with it. It returns its length, or 0.
func (p *position) enter(code []byte) int {
	r, blocks := reader{rest: code}, 0
	for p.starts == nil && r.skip(openBlock) {
		blocks++
	}
	if blocks == 0 || !r.skip(getCounter+"\x0e") {
		return 0
	}
	var starts []int
	counters := r.unsigned() + 1
	for counter := range counters {
		switch block := r.unsigned(); {
		case r.failed || block > len(starts) || block < len(starts)-1:
			return 0
		case block == len(starts):
			starts = append(starts, counter)
		}
	}
	if len(starts) != blocks {
		return 0
	}
	*p = position{starts: append(starts, counters)}
	return len(r.since(code))
}

// A jump is the instructions that set the program counter and then branch.
type jump struct {
	counter int
	block   int // the block that has this counter
	depth   int // the operand of the branch
	length  int // in bytes
}

// readJump returns the jump with which code starts, if any.
func (p *position) readJump(code []byte) (j jump, ok bool) {
	r := reader{rest: code}
	if !r.skip("\x41") {
		return j, false
	}
	j.counter = r.signed()
	r.expect(setCounter + "\x0c")
	j.depth = r.unsigned()
	next, _ := slices.BinarySearch(p.starts, j.counter+1)
	j.block, j.length = next-1, len(r.since(code))
	return j, !r.failed && next < len(p.starts)
}
