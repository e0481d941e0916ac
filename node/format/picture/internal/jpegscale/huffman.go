package jpegscale

// huffman is a table of codes (annex C). The zero table has none.
type huffman struct {
	short   [256]uint16 // for each next byte that starts with a whole code, its length<<8 | symbol
	end     [17]int32   // for each length, the code after the last
	offset  [17]int32   // for each length, the index in symbols less the code
	symbols []byte
}

// readHuffman reads tables of codes (B.2.4.2).
func (d *decoder) readHuffman(b []byte) error {
	for len(b) > 0 {
		if len(b) < 17 || b[0]>>4 > 1 || b[0]&15 > 3 {
			return errInvalid
		}
		h := &d.huffman[b[0]>>4][b[0]&15]
		*h = huffman{symbols: b[17:]}
		var code, used int32
		for length := 1; length <= 16; length++ {
			count := int32(b[length])
			if code+count > 1<<length || int(used+count) > len(h.symbols) {
				return errInvalid
			}
			h.end[length], h.offset[length] = code+count, used-code
			if rest := 8 - length; rest >= 0 {
				for next := code << rest; next < (code+count)<<rest; next++ {
					h.short[next] = uint16(length)<<8 | uint16(h.symbols[next>>rest+h.offset[length]])
				}
			}
			code, used = (code+count)<<1, used+count
		}
		b = b[17+used:]
	}
	return nil
}

// bitReader reads entropy-coded data. Beyond its end or a restart marker it reads zeros, and [bitReader.failed]
// reports that.
type bitReader struct {
	data    []byte
	bits    uint64 // the next bits, from the top
	count   int    // how many of them are valid
	padding int    // how many zeros were added behind the data
	badCode bool
}

func (r *bitReader) failed() bool { return r.badCode || r.count < r.padding }

func (r *bitReader) fill() {
	for ; r.count <= 56; r.count += 8 {
		switch b := r.data; {
		case len(b) > 0 && b[0] != 0xff:
			r.bits, r.data = r.bits|uint64(b[0])<<(56-r.count), b[1:]
		case len(b) > 1 && b[1] == 0: // a stuffed byte
			r.bits, r.data = r.bits|0xff<<(56-r.count), b[2:]
		default:
			r.padding += 8
		}
	}
}

// read returns the next n bits, of which there may be 16.
func (r *bitReader) read(n int) int32 {
	if r.count < n {
		r.fill()
	}
	v := int32(r.bits >> (64 - n))
	r.bits, r.count = r.bits<<n, r.count-n
	return v
}

// signed reads a number of the given size in bits (figure F.12).
func (r *bitReader) signed(size int) int32 {
	v := r.read(size)
	if size > 0 && v < 1<<(size-1) {
		v -= 1<<size - 1
	}
	return v
}

// symbol reads one code and returns the two halves of its symbol.
func (r *bitReader) symbol(h *huffman) (run, size int) {
	if r.count < 16 {
		r.fill()
	}
	if found := int(h.short[r.bits>>56]); found != 0 {
		r.bits, r.count = r.bits<<(found>>8), r.count-found>>8
		return found >> 4 & 15, found & 15
	}
	for length := 9; length <= 16; length++ {
		if int32(r.bits>>(64-length)) < h.end[length] {
			symbol := int(h.symbols[r.read(length)+h.offset[length]])
			return symbol >> 4, symbol & 15
		}
	}
	r.badCode = true
	return 0, 0
}

// restart continues behind the next restart marker. It reports whether there is one.
func (r *bitReader) restart() bool {
	for b := r.data; len(b) > 1; b = b[1:] {
		if b[0] == 0xff && isRestart(b[1]) {
			*r = bitReader{data: b[2:]}
			return true
		}
	}
	return false
}
