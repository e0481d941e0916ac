// Package jpegscale decodes a JPEG at a half, a quarter or an eighth of its size. It keeps only the lowest frequencies
// of each block, so its memory follows the size of the result. Package image/jpeg holds every pixel, which for a
// phone's 200 megapixels takes gigabytes.
//
// It reads baseline and progressive files with 8 bits per sample, one or three components and any sampling factors.
// Section numbers refer to ITU-T T.81.
package jpegscale

import (
	"bytes"
	"errors"
	"image"
	"iter"
)

// The markers that the decoder reads (table B.1).
const (
	markerBaseline     = 0xc0
	markerExtended     = 0xc1
	markerProgressive  = 0xc2
	markerHuffman      = 0xc4
	markerFirstRestart = 0xd0
	markerLastRestart  = 0xd7
	markerEnd          = 0xd9
	markerScan         = 0xda
	markerQuantization = 0xdb
	markerInterval     = 0xdd
	markerAdobe        = 0xee
)

// maxScans bounds the passes over the image, each of which can be a few bytes long. Encoders write about ten.
const maxScans = 64

var errInvalid = errors.New("jpegscale: invalid or unsupported JPEG")

// Segment is a marker segment of a JPEG.
type Segment struct {
	Marker  byte
	Payload []byte
	coded   []byte // the entropy-coded data that follows the header of a scan
}

// Segments iterates over the segments of a JPEG. It ends after the marker for the end of the image, or where the file
// is cut off.
func Segments(file []byte) iter.Seq[Segment] {
	return func(yield func(Segment) bool) {
		for b := file[min(2, len(file)):]; ; {
			if b = b[findMarker(b):]; len(b) >= 2 && b[1] == markerEnd {
				yield(Segment{Marker: markerEnd})
				return
			}
			if len(b) < 4 || be16(b[2:]) < 2 || 2+be16(b[2:]) > len(b) {
				return
			}
			s := Segment{Marker: b[1], Payload: b[4 : 2+be16(b[2:])]}
			b = b[4+len(s.Payload):]
			if s.Marker == markerScan {
				s.coded = b[:findMarker(b)]
				b = b[len(s.coded):]
			}
			if !yield(s) {
				return
			}
		}
	}
}

// findMarker returns the offset of the first marker in b that is not a restart, or len(b).
func findMarker(b []byte) int {
	for at := 0; ; at++ {
		skipped := bytes.IndexByte(b[at:], 0xff)
		if at += skipped; skipped < 0 || at+1 == len(b) {
			return len(b)
		}
		if next := b[at+1]; next != 0 && next != 0xff && !isRestart(next) {
			return at
		}
	}
}

func isRestart(marker byte) bool { return markerFirstRestart <= marker && marker <= markerLastRestart }

func isFrame(marker byte) bool {
	return marker == markerBaseline || marker == markerExtended || marker == markerProgressive
}

func be16(b []byte) int { return int(b[0])<<8 | int(b[1]) }

func ceilDiv(a, b int) int { return (a + b - 1) / b }

// component is one colour channel.
type component struct {
	id, table  byte // table selects its quantization
	h, v       int  // sampling factors
	cols, rows int  // in blocks, padded to whole coding units

	coefs   []int16  // the kept coefficients of each block
	nonzero []uint64 // for each block of a progressive image, which of all 64 coefficients are not zero
	scanned bool     // whether a scan held its DC coefficients

	dc, ac    *huffman // the tables of the current scan
	predicted int32    // the DC coefficient of the previous block
}

type decoder struct {
	width, height int
	progressive   bool
	rgb           bool // whether the components are red, green and blue instead of YCbCr
	components    []component
	maxH, maxV    int

	side int     // the number of pixels, and of kept coefficients, along each side of a block
	kept [64]int // for each position in zig-zag order, its index among the kept coefficients, or -1

	quantization [4][64]int // in zig-zag order
	huffman      [2][4]huffman
	interval     int // coding units between restarts, or 0
	scans        int
}

// Size returns the dimensions of a JPEG, or false if it is of a kind that [Decode] does not read.
func Size(file []byte) (width, height int, ok bool) {
	for s := range Segments(file) {
		if isFrame(s.Marker) {
			var d decoder
			err := d.readFrame(s)
			return d.width, d.height, err == nil
		}
	}
	return 0, 0, false
}

// Decode decodes a JPEG at the smallest scale at which its longer side has at least minSide pixels. The caller must
// limit its [Size] first, because memory is allocated for each block that the file declares.
func Decode(file []byte, minSide int) (*image.RGBA, error) {
	var d decoder
	for s := range Segments(file) {
		var err error
		switch {
		case isFrame(s.Marker):
			if err = d.readFrame(s); err == nil {
				d.allocate(minSide)
			}
		case s.Marker == markerQuantization:
			err = d.readQuantization(s.Payload)
		case s.Marker == markerHuffman:
			err = d.readHuffman(s.Payload)
		case s.Marker == markerInterval && len(s.Payload) == 2:
			d.interval = be16(s.Payload)
		case s.Marker == markerAdobe && len(s.Payload) >= 12 && bytes.HasPrefix(s.Payload, []byte("Adobe")):
			d.rgb = s.Payload[11] == 0
		case s.Marker == markerScan:
			err = d.readScan(s)
		case s.Marker == markerEnd:
			return d.render()
		}
		if err != nil {
			return nil, err
		}
	}
	return nil, errInvalid
}

// readFrame reads the frame header (B.2.2).
func (d *decoder) readFrame(s Segment) error {
	b := s.Payload
	if d.components != nil || len(b) < 6 || b[0] != 8 || (b[5] != 1 && b[5] != 3) || len(b) != 6+3*int(b[5]) {
		return errInvalid
	}
	d.height, d.width, d.progressive = be16(b[1:]), be16(b[3:]), s.Marker == markerProgressive
	ids := ""
	for c := b[6:]; len(c) > 0; c = c[3:] {
		h, v := int(c[1]>>4), int(c[1]&15)
		if min(h, v, d.width, d.height) < 1 || max(h, v) > 4 || c[2] > 3 {
			return errInvalid
		}
		if b[5] == 1 { // a single component is never interleaved
			h, v = 1, 1
		}
		d.components = append(d.components, component{id: c[0], h: h, v: v, table: c[2]})
		d.maxH, d.maxV, ids = max(d.maxH, h), max(d.maxV, v), ids+string(rune(c[0]))
	}
	d.rgb = d.rgb || ids == "RGB"
	return nil
}

// allocate chooses the scale and makes room for the coefficients.
func (d *decoder) allocate(minSide int) {
	for d.side = 1; d.side < 8 && max(d.width, d.height)*d.side/8 < minSide; {
		d.side *= 2
	}
	k := 0
	for diagonal := range 15 { // figure A.6
		for i := max(0, diagonal-7); i <= min(diagonal, 7); i++ {
			x, y := i, diagonal-i
			if diagonal%2 == 1 {
				x, y = y, x
			}
			d.kept[k] = -1
			if x < d.side && y < d.side {
				d.kept[k] = y*d.side + x
			}
			k++
		}
	}
	for i := range d.components {
		c := &d.components[i]
		c.cols, c.rows = ceilDiv(d.width, 8*d.maxH)*c.h, ceilDiv(d.height, 8*d.maxV)*c.v
		c.coefs = make([]int16, c.cols*c.rows*d.side*d.side)
		if d.progressive && d.side > 1 {
			c.nonzero = make([]uint64, c.cols*c.rows)
		}
	}
}

// readQuantization reads quantization tables (B.2.4.1).
func (d *decoder) readQuantization(b []byte) error {
	for len(b) > 0 {
		width, table := 1+int(b[0]>>4), b[0]&15
		if b = b[1:]; width > 2 || table > 3 || len(b) < 64*width {
			return errInvalid
		}
		for k := range 64 {
			d.quantization[table][k] = int(b[0])
			if width == 2 {
				d.quantization[table][k] = be16(b)
			}
			b = b[width:]
		}
	}
	return nil
}
