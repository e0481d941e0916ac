package pack

import "encoding/binary"

// Calls and jumps name a program counter and a depth of nesting, and variables an offset in the stack frame. These
// differ everywhere, which defeats compression. So tokens give them relative to the current block and frame. A token
// is used only where it reproduces the bytes exactly.
const (
	beforeReturn = "\x20\x01\x41\x08\x6b\x22\x01\x24\x00\x20\x01\x42" // make room on the stack; i64.const
	beforeCallee = "\x37\x03\x00\x41\x00\x10"                         // store the return address; call
	indirectCall = "\x37\x03\x00\x42\x10\x88\xa7\x21\x00\x41\x00\x20\x00\x11\x00\x00"

	beforeUnwind  = "\x23\x00\x21\x01\x0d" // reload the stack pointer; br_if
	beforeAddress = "\x42"                 // i64.const
	beforeFrame   = "\x20\x01\x41"         // get the stack pointer; i32.const
	afterEnter    = "\x6b\x22\x01\x24\x00" // lower the stack pointer

	afterLeave = "\x6a\x22\x01\x24\x00\x20\x01\x41\x08\x6a\x22\x01\x24\x00\x41\x00\x0f" // raise it; return

	firstFunction = 0x1000 // the number of the first function in a return address
	counterBits   = 16     // the bits of a return address that hold the program counter
	slotBytes     = 8
	argumentSlots = 8 // about how many slots at the bottom of a frame hold the arguments of calls
	minAddress    = 1 << 16
)

// A functionEncoder encodes the instructions of one function.
type functionEncoder struct {
	*encoder
	position
	id         int // the function's number in return addresses
	frameBytes int // the size of the stack frame
	lastSlot   int // the slot of the variable that was last used
}

func (e *encoder) function(index int, body []byte) {
	r := reader{rest: body}
	e.literal(binary.AppendUvarint(nil, uint64(len(body))))
	e.literal(r.locals())
	f := functionEncoder{encoder: e, id: firstFunction + index}
	for code := r.rest; len(code) > 0; {
		before := len(e.content)
		if !f.dispatch(code) && !f.call(code) && !f.jump(code) && !f.address(code) && !f.frame(code) && !f.slot(code) {
			f.instruction(code)
		}
		code = code[len(e.content)-before:]
	}
}

// dispatch, call, jump, address, frame and slot each encode their token if code starts with its pattern.
func (f *functionEncoder) dispatch(code []byte) bool {
	length := f.enter(code)
	if length == 0 {
		return false
	}
	f.token(tokenDispatch, code[:length])
	f.number(blockStream, f.id-f.lastFunction)
	f.lastFunction = f.id
	for i := range f.openBlocks() {
		f.number(blockStream, f.starts[i+1]-f.starts[i])
	}
	f.number(blockStream, 0)
	return true
}

func (f *functionEncoder) call(code []byte) bool {
	r := reader{rest: code}
	if f.starts == nil || !r.skip(beforeReturn) {
		return false
	}
	counter := r.signed() - f.id<<counterBits
	callee := 0 // its index plus one, unless the call is indirect
	if !r.skip(indirectCall) {
		r.expect(beforeCallee)
		callee = r.signed() + 1
	}
	r.expect(beforeUnwind)
	depth := r.unsigned()
	if r.failed {
		return false
	}
	f.token(tokenCall, r.since(code))
	f.difference(mainStream, counter-f.starts[f.block])
	f.difference(mainStream, depth-f.openBlocks())
	f.number(mainStream, callee)
	return true
}

func (f *functionEncoder) jump(code []byte) bool {
	j, ok := f.readJump(code)
	if !ok {
		return false
	}
	f.token(tokenJump, code[:j.length])
	f.difference(jumpStream, j.block-f.block)
	f.number(jumpStream, j.counter-f.starts[j.block])
	f.difference(mainStream, j.depth-f.openBlocks())
	return true
}

func (f *functionEncoder) address(code []byte) bool {
	r := reader{rest: code}
	if !r.skip(beforeAddress) {
		return false
	}
	address := r.signed()
	if r.failed || address < minAddress {
		return false
	}
	f.token(tokenAddress, r.since(code))
	f.number(mainStream, address)
	return true
}

func (f *functionEncoder) frame(code []byte) bool {
	r := reader{rest: code}
	if f.starts == nil || !r.skip(beforeFrame) {
		return false
	}
	switch size := r.signed(); {
	case !r.failed && r.skip(afterEnter):
		f.frameBytes = size
		f.token(tokenEnter, r.since(code))
		f.number(blockStream, size)
	case !r.failed && size == f.frameBytes && r.skip(afterLeave):
		f.token(tokenLeave, r.since(code))
	default:
		return false
	}
	return true
}

const slotFormCount = 4

// slotForms are the ways in which code refers to an offset in its stack frame.
var slotForms = [slotFormCount]struct {
	before string
	signed bool
	after  string
}{
	{"\x20\x01\x41", true, "\x6a"},     // its address in 32 bits
	{"\x20\x01\xad\x42", true, "\x7c"}, // its address in 64 bits
	{"\x20\x01\x29\x03", false, ""},    // load
	{"\x37\x03", false, ""},            // store
}

func (f *functionEncoder) slot(code []byte) bool {
	for i, form := range slotForms {
		r := reader{rest: code}
		if f.starts == nil || !r.skip(form.before) {
			continue
		}
		var offset int
		if form.signed {
			offset = r.signed()
		} else {
			offset = r.unsigned()
		}
		r.expect(form.after)
		if r.failed || offset == 0 || offset%slotBytes != 0 {
			continue
		}
		f.token(byte(tokenSlot+i), r.since(code))
		f.slotNumber(offset / slotBytes)
		return true
	}
	return false
}

// slotNumber encodes a slot by its distance from the bottom of the frame, from its top, or from the previous variable.
func (f *functionEncoder) slotNumber(slot int) {
	const fromBottom, fromTop, afterLast, beforeLast, origins = 0, 1, 2, 3, 4
	origin, distance := fromBottom, slot
	switch top := f.frameBytes / slotBytes; {
	case slot > top:
		origin, distance = fromTop, slot-top
	case slot < argumentSlots:
	case slot >= f.lastSlot:
		origin = afterLast
		distance = slot - f.lastSlot
		f.lastSlot = slot
	default:
		origin = beforeLast
		distance = f.lastSlot - slot
		f.lastSlot = slot
	}
	f.number(slotStream, distance*origins+origin)
}

// instruction encodes any other instruction. After an unfamiliar one, the function merely packs less well.
func (f *functionEncoder) instruction(code []byte) {
	if f.pass(code[0]) {
		f.token(tokenNextBlock, code[:1])
		return
	}
	f.literal((&reader{rest: code}).instruction())
}
