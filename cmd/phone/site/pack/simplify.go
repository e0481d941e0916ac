package pack

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// simplify returns a shorter function that behaves like body, or body itself if anything in it is unfamiliar. Program
// counters and stack frames stay as they are, so the runtime's tables remain valid.
//
// Above all, it turns each forward jump into a direct branch. A browser takes a jump through the dispatch for a round
// of a long loop. It then optimizes large functions that run only once, at a cost of tens of megabytes each.
func simplify(body []byte) []byte {
	r := reader{rest: body}
	locals := r.locals()
	if !bytes.HasPrefix(r.rest, []byte(loadStack)) {
		return body // assembly with its own use of locals
	}
	var out instructions
	var p position
	inLoop := false // whether a loop starts with the dispatch
	for r.more() {
		if length := p.enter(r.rest); length > 0 {
			inLoop = string(out.last(1)) == openLoop
			out = append(out, r.take(length))
			continue
		}
		if j, ok := p.readJump(r.rest); ok && inLoop && j.depth == p.nesting+p.openBlocks() && j.block >= p.block {
			r.take(j.length)
			out.add(withNumber([]byte{opBr}, p.nesting+j.block-p.block))
			continue
		}
		next := r.instruction()
		if r.failed || ((string(next) == getCounter || (inLoop && repeatsLoop(next, p))) && !out.justSetCounter()) {
			return body // it could notice that a jump no longer sets the counter
		}
		p.pass(next[0])
		out.add(next)
	}
	return slices.Concat(locals, slices.Concat(out...))
}

// repeatsLoop reports whether an instruction may branch to the loop around the dispatch.
func repeatsLoop(instruction []byte, p position) bool {
	op := instruction[0]
	return op == opBrTable || ((op == opBr || op == opBrIf) && operand(instruction) == p.nesting+p.openBlocks())
}

func operand(instruction []byte) int { return (&reader{rest: instruction[1:]}).number() }

func withNumber(start []byte, n int) []byte {
	return binary.AppendUvarint(slices.Clip(start), uint64(n))
}

// instructions is a function's code so far.
type instructions [][]byte

// last returns the nth instruction from the end, counting from 1. Before the first there are only nops.
func (s instructions) last(n int) []byte {
	if n > len(s) {
		return []byte{opNop}
	}
	return s[len(s)-n]
}

func (s instructions) endsIn(ops ...byte) bool {
	for i, op := range ops {
		if s.last(len(ops) - i)[0] != op {
			return false
		}
	}
	return true
}

// justSetCounter also allows for an indirect call, which keeps its callee in the counter while it pushes a constant.
func (s instructions) justSetCounter() bool {
	return string(s.last(1)) == setCounter || (string(s.last(2)) == setCounter && s.endsIn(opConst32))
}

func (s *instructions) replace(n int, with ...[]byte) { *s = append((*s)[:len(*s)-n], with...) }

// add appends an instruction, and combines it with those before it where it can.
func (s *instructions) add(next []byte) {
	const maxSmallConstant = 5 // the length of an i64.const whose operand also fits an i32.const
	switch op := next[0]; {
	case op == opNop:
	case op == opWrap && s.endsIn(opExtend):
		s.replace(1)
	case op == opIsZero64 && s.endsIn(opExtend):
		s.replace(1, []byte{opIsZero32})
	case op == opWrap && s.endsIn(opExtend, opConst64, opAdd64) && len(s.last(2)) <= maxSmallConstant:
		s.replace(3, append([]byte{opConst32}, s.last(2)[1:]...), []byte{opAdd32})
	case op == opIf && s.endsIn(opIsZero32, opIsZero32):
		s.replace(2, next)
	case op == opEnd && s.endsIn(opIf, opBr) && operand(s.last(1)) > 0:
		s.replace(2, withNumber([]byte{opBrIf}, operand(s.last(1))-1))
	case isLoad(op):
		s.addAccess(next, 0)
	case isStore(op) && (s.endsIn(opLocalGet) || s.endsIn(opConst64)):
		s.addAccess(next, 1)
	case isStore(op) && s.last(2)[0] == opLocalGet && isLoad(s.last(1)[0]):
		s.addAccess(next, 2)
	default:
		*s = append(*s, next)
	}
}

func isLoad(op byte) bool  { return opFirstLoad <= op && op <= opLastLoad }
func isStore(op byte) bool { return opLastLoad < op && op <= opLastStore }

// addAccess appends a load, or a store whose value comes from the last n instructions. If the address is the stack
// pointer plus a constant, the constant becomes the access's offset. That sum is in the stack, so it cannot overflow.
func (s *instructions) addAccess(access []byte, n int) {
	address := (*s)[:len(*s)-n]
	if string(access[2:]) == "\x00" && address.endsIn(opConst32, opAdd32) && string(address.last(3)) == getStack {
		r := reader{rest: address.last(2)[1:]}
		offset := r.signed()
		if !r.failed {
			*s, access = slices.Delete(*s, len(address)-2, len(address)), withNumber(access[:2], offset)
		}
	}
	*s = append(*s, access)
}
