package jpegscale

import "slices"

// scan is one pass over the blocks of some components.
type scan struct {
	*decoder
	bitReader
	parts       []*component
	first, last int  // the band of coefficients, in zig-zag order
	refines     bool // whether it adds one bit to coefficients that an earlier scan began
	shift       int  // the number of low bits that later scans add
	emptyBlocks int  // how many more blocks have no new coefficient in the band
}

// readScan reads a scan's header (B.2.3) and its blocks.
func (d *decoder) readScan(segment Segment) error {
	b := segment.Payload
	d.scans++
	if d.scans > maxScans || len(b) < 6 || len(b) != 4+2*int(b[0]) {
		return errInvalid
	}
	s := scan{decoder: d, bitReader: bitReader{data: segment.coded}, last: 63}
	for b = b[1:]; len(b) > 3; b = b[2:] {
		at := slices.IndexFunc(d.components, func(c component) bool { return c.id == b[0] })
		if at < 0 || b[1]>>4 > 3 || b[1]&15 > 3 || slices.Contains(s.parts, &d.components[at]) {
			return errInvalid
		}
		c := &d.components[at]
		c.dc = &d.huffman[0][b[1]>>4]
		c.ac = &d.huffman[1][b[1]&15]
		c.predicted = 0
		c.scanned = c.scanned || !d.progressive || b[len(b)-3] == 0
		s.parts = append(s.parts, c)
	}
	if d.progressive {
		s.first = int(b[0])
		s.last = int(b[1])
		s.refines = b[2]>>4 != 0
		s.shift = int(b[2] & 15)
		if s.first > s.last || s.last > 63 || (s.first == 0 && s.last > 0) || (s.first > 0 && len(s.parts) > 1) {
			return errInvalid
		}
	}
	if s.first > 0 && d.side == 1 { // none of its coefficients is kept
		return nil
	}
	return s.readUnits()
}

// readUnits reads the coding units of the scan (A.2).
func (s *scan) readUnits() error {
	cols, rows := ceilDiv(s.width, 8*s.maxH), ceilDiv(s.height, 8*s.maxV)
	single := len(s.parts) == 1
	if single {
		c := s.parts[0]
		cols, rows = ceilDiv(s.width*c.h, 8*s.maxH), ceilDiv(s.height*c.v, 8*s.maxV)
	}
	for unit := range cols * rows {
		if s.interval > 0 && unit > 0 && unit%s.interval == 0 {
			s.emptyBlocks = 0
			if !s.restart() {
				return errInvalid
			}
			for _, c := range s.parts {
				c.predicted = 0
			}
		}
		x, y := unit%cols, unit/cols
		for _, c := range s.parts {
			h, v := c.h, c.v
			if single {
				h, v = 1, 1
			}
			for row := y * v; row < (y+1)*v; row++ {
				for col := x * h; col < (x+1)*h; col++ {
					s.readBlock(c, row*c.cols+col)
				}
			}
		}
		if s.failed() {
			return errInvalid
		}
	}
	return nil
}

func (s *scan) readBlock(c *component, block int) {
	coefs := c.coefs[block*s.side*s.side:]
	switch {
	case s.first == 0 && s.refines:
		coefs[0] |= int16(s.read(1) << s.shift)
	case s.first == 0:
		_, size := s.symbol(c.dc)
		c.predicted += s.signed(size)
		coefs[0] = int16(c.predicted << s.shift)
		s.readBand(c.ac, coefs)
	case s.refines:
		s.refineBand(c.ac, coefs, &c.nonzero[block])
	case s.emptyBlocks > 0:
		s.emptyBlocks--
	default:
		c.nonzero[block] |= s.readBand(c.ac, coefs)
	}
}

// longestRun is the run length that, with a size of zero, skips 16 coefficients. Shorter ones end the band.
const longestRun = 15

// readBand reads the band's AC coefficients (F.2.2.2 and G.1.2.2), and returns the set of those that are not zero.
func (s *scan) readBand(h *huffman, coefs []int16) (nonzero uint64) {
	for k := max(s.first, 1); k <= s.last; k++ {
		run, size := s.symbol(h)
		if size == 0 && run < longestRun {
			if s.progressive {
				s.emptyBlocks = 1<<run + int(s.read(run)) - 1
			}
			break
		}
		k += run
		value := s.signed(size)
		if size > 0 && k <= s.last {
			nonzero |= 1 << k
			if s.kept[k] >= 0 {
				coefs[s.kept[k]] = int16(value << s.shift)
			}
		}
	}
	return nonzero
}

// refineBand adds one bit to the band's AC coefficients (G.1.2.3).
func (s *scan) refineBand(h *huffman, coefs []int16, nonzero *uint64) {
	k := s.first
	for ; s.emptyBlocks == 0 && k <= s.last; k++ {
		run, size := s.symbol(h)
		if size == 0 && run < longestRun {
			s.emptyBlocks = 1<<run + int(s.read(run))
			break
		}
		var value int16
		if size > 0 {
			value = int16(2*s.read(1)-1) << s.shift
		}
		if k = s.correct(coefs, *nonzero, k, run); value != 0 && k <= s.last {
			*nonzero |= 1 << k
			if s.kept[k] >= 0 {
				coefs[s.kept[k]] = value
			}
		}
	}
	if s.emptyBlocks > 0 {
		s.emptyBlocks--
		if *nonzero>>k != 0 {
			s.correct(coefs, *nonzero, k, 64)
		}
	}
}

// correct reads a correction bit for each nonzero coefficient from position k on. It passes the given number of
// zeros, and returns the position of the next one or the end of the band.
func (s *scan) correct(coefs []int16, nonzero uint64, k, zeros int) int {
	for ; k <= s.last; k++ {
		if nonzero>>k&1 == 0 {
			zeros--
			if zeros < 0 {
				break
			}
		} else if at := s.kept[k]; s.read(1) == 1 && at >= 0 {
			if coefs[at] > 0 {
				coefs[at] += 1 << s.shift
			} else {
				coefs[at] -= 1 << s.shift
			}
		}
	}
	return k
}
