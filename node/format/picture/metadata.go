package picture

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"io"
	"math"
	"slices"

	"github.com/bep/imagemeta"

	"coop/node/format/picture/internal/jpegscale"
)

// maxProfileLen limits a compressed colour profile, in bytes after decompression.
const maxProfileLen = 1 << 20

// exifOrientation returns the image's Exif orientation, from 1 to 8. A missing or
// invalid value leaves the image unrotated.
func exifOrientation(b []byte, container imagemeta.ImageFormat) (as int) {
	switch container {
	case 0:
		return 1
	case imagemeta.WebP:
		b, container = exifAsJPEG(webpChunk(b, "EXIF")), imagemeta.JPEG
	}
	_, _ = imagemeta.Decode(imagemeta.Options{
		R: bytes.NewReader(b), ImageFormat: container, Sources: imagemeta.EXIF,
		Warnf:           func(string, ...any) {},
		ShouldHandleTag: func(t imagemeta.TagInfo) bool { return t.Tag == "Orientation" },
		HandleTag: func(t imagemeta.TagInfo) error {
			if t.Namespace != "IFD0" {
				return nil
			}
			switch n := t.Value.(type) {
			case uint16:
				as = int(n)
			case uint32:
				as = int(n)
			}
			return nil
		},
	})
	return as
}

// exifAsJPEG wraps Exif data as a JPEG does. In a WebP file the data may or may
// not start with the label that it has in a JPEG.
func exifAsJPEG(exif []byte) []byte {
	label := []byte("Exif\x00\x00")
	payload := slices.Concat(label, bytes.TrimPrefix(exif, label))
	payload = payload[:min(len(payload), math.MaxUint16-2)]
	return append(binary.BigEndian.AppendUint16([]byte("\xff\xd8\xff\xe1"), uint16(len(payload)+2)), payload...)
}

// iccProfile returns the colour profile in an image file, or nil.
func iccProfile(b []byte, container imagemeta.ImageFormat) (profile []byte) {
	switch container {
	case imagemeta.JPEG:
		const app2 = 0xe2
		for s := range jpegscale.Segments(b) {
			if part, ok := bytes.CutPrefix(s.Payload, []byte("ICC_PROFILE\x00")); ok && s.Marker == app2 {
				profile = append(profile, part[min(2, len(part)):]...) // after its number and the number of parts
			}
		}
	case imagemeta.WebP:
		profile = webpChunk(b, "ICCP")
	case imagemeta.PNG:
		_, packed, _ := bytes.Cut(pngChunk(b, "iCCP"), []byte{0, 0}) // after its name and the compression method
		if r, err := zlib.NewReader(bytes.NewReader(packed)); err == nil {
			profile, _ = io.ReadAll(io.LimitReader(r, maxProfileLen)) // a part of a profile is checked like a whole one
		}
	}
	return profile
}

// webpChunk returns the first chunk of a kind in a WebP file, or nil.
func webpChunk(b []byte, kind string) []byte {
	for b = after(b, 12); len(b) >= 8; {
		size := uint64(binary.LittleEndian.Uint32(b[4:]))
		if string(b[:4]) == kind {
			return b[8:min(8+size, uint64(len(b)))]
		}
		b = after(b, 8+size+size%2)
	}
	return nil
}

// pngChunk returns the first chunk of a kind in a PNG file, or nil.
func pngChunk(b []byte, kind string) []byte {
	for b = after(b, 8); len(b) >= 8; {
		size := uint64(binary.BigEndian.Uint32(b))
		if string(b[4:8]) == kind {
			return b[8:min(8+size, uint64(len(b)))]
		}
		b = after(b, 12+size)
	}
	return nil
}

// after returns what follows the first n bytes of b, which may be nothing.
func after(b []byte, n uint64) []byte { return b[min(n, uint64(len(b))):] }
