package picture

import (
	"bytes"
	"errors"
	"image/jpeg"
)

// Check returns an error unless b, which may come from anyone, is a photo that
// is safe to show. A photo is a complete baseline JPEG of at most side pixels in
// each direction, with nothing but the data needed to draw it: no comment, no
// Exif, and no trailing bytes.
func Check(b []byte, side int) error {
	c, err := jpeg.DecodeConfig(bytes.NewReader(b))
	if err != nil {
		return err
	}
	if c.Width > side || c.Height > side {
		return errors.New("photo: dimensions exceed the limit")
	}
	if err := checkSegments(b); err != nil {
		return err
	}
	_, err = jpeg.Decode(bytes.NewReader(b))
	return err
}

// The JPEG markers that a photo may contain.
const (
	beginning    = 0xd8
	end          = 0xd9
	scan         = 0xda
	quantization = 0xdb
	huffman      = 0xc4
	baseline     = 0xc0
)

var errExtraData = errors.New("photo: contains data other than the image")

// checkSegments verifies that a JPEG contains only its tables and one scan.
func checkSegments(b []byte) error {
	if !bytes.HasPrefix(b, []byte{0xff, beginning}) {
		return errExtraData
	}
	for b = b[2:]; len(b) >= 4 && b[0] == 0xff; {
		kind, length := b[1], 2+(int(b[2])<<8|int(b[3]))
		if length > len(b) || (kind != scan && kind != quantization && kind != huffman && kind != baseline) {
			return errExtraData
		}
		b = b[length:]
		if kind == scan {
			return checkScanEnd(b)
		}
	}
	return errExtraData
}

// checkScanEnd verifies that the first marker in the scan data ends the file.
func checkScanEnd(data []byte) error {
	for {
		at := bytes.IndexByte(data, 0xff)
		if at < 0 || at+1 == len(data) {
			return errExtraData
		}
		if next := data[at+1]; next != 0 {
			if next == end && at+2 == len(data) {
				return nil
			}
			return errExtraData
		}
		data = data[at+2:]
	}
}
