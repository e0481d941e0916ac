package picture_test

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"hash/crc32"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"image/png"
	"os"
	"runtime"
	"slices"
	"testing"

	"coop/crdt/reason"
	"coop/internal/lab/tier"
	"coop/node/format/picture"
)

var be = binary.BigEndian

func segment(marker byte, payload ...[]byte) []byte {
	all := slices.Concat(payload...)
	return append(be.AppendUint16([]byte{0xff, marker}, uint16(len(all)+2)), all...)
}

// greyJPEG returns a grey JPEG with a phone's 4:2:0 sampling. Each block takes two zero bits, or one in a progressive
// file, which has only its first scan.
func greyJPEG(w, h int, progressive bool) []byte {
	frame, last := byte(0xc0), byte(63)
	if progressive {
		frame, last = 0xc2, 0
	}
	oneCode := append([]byte{1}, make([]byte, 16)...)
	return slices.Concat([]byte{0xff, 0xd8},
		segment(0xdb, []byte{0}, bytes.Repeat([]byte{1}, 64)),
		segment(frame, be.AppendUint16(be.AppendUint16([]byte{8}, uint16(h)), uint16(w)),
			[]byte{3, 1, 0x22, 0, 2, 0x11, 0, 3, 0x11, 0}),
		segment(0xc4, []byte{0x00}, oneCode, []byte{0x10}, oneCode),
		segment(0xda, []byte{3, 1, 0, 2, 0, 3, 0, 0, last, 0}),
		make([]byte, (w+15)/16*((h+15)/16)*6/4+1), []byte{0xff, 0xd9})
}

// TestPhonePhotosAreReadInBoundedMemory checks that the full sizes of phone cameras are read in bounded memory.
func TestPhonePhotosAreReadInBoundedMemory(t *testing.T) {
	tier.Long(t)
	for _, c := range []struct {
		w, h        int
		progressive bool
	}{{8064, 6048, false}, {8160, 6144, true}, {12000, 9000, false}, {16320, 12240, false}} {
		file := append(greyJPEG(c.w, c.h, c.progressive), make([]byte, picture.MaxLen)...) // phones append videos
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		p, err := picture.Read(file)
		runtime.ReadMemStats(&after)
		if err != nil {
			t.Fatalf("%+v: %v", c, err)
		}
		size, took := p.Bounds().Size(), after.TotalAlloc-before.TotalAlloc
		if size.X < 1280 || size.X*c.h != size.Y*c.w || took > 64<<20 {
			t.Errorf("%+v became %v and took %d MB", c, size, took>>20)
		}
		if last := p.At(size.X-1, size.Y-1); last != (color.RGBA{128, 128, 128, 255}) {
			t.Errorf("%+v ends with %v", c, last)
		}
	}
	long := append(greyJPEG(8, 8, false), make([]byte, picture.MaxJPEGLen)...)
	if _, err := picture.Read(long); !reason.Is(err, "photo/long") {
		t.Errorf("an oversized file gives %v", err)
	}
}

// displayP3 returns an ICC profile with the primaries of Display P3 and the given curve.
func displayP3(curve []byte) []byte {
	tags := [][]byte{
		numbers("XYZ \x00\x00\x00\x00", 0.5151, 0.2412, -0.0011),
		numbers("XYZ \x00\x00\x00\x00", 0.2920, 0.6922, 0.0419),
		numbers("XYZ \x00\x00\x00\x00", 0.1571, 0.0666, 0.7841), curve, curve, curve,
	}
	profile, at := be.AppendUint32(make([]byte, 128), 6), 128+4+6*12
	for i, name := range []string{"rXYZ", "gXYZ", "bXYZ", "rTRC", "gTRC", "bTRC"} {
		profile = be.AppendUint32(be.AppendUint32(append(profile, name...), uint32(at)), uint32(len(tags[i])))
		at += len(tags[i])
	}
	return append(profile, slices.Concat(tags...)...)
}

func numbers(head string, all ...float64) []byte {
	b := []byte(head)
	for _, n := range all {
		b = be.AppendUint32(b, uint32(int32(n*65536)))
	}
	return b
}

var sRGBCurve = numbers("para\x00\x00\x00\x00\x00\x03\x00\x00", 2.4, 1/1.055, 0.055/1.055, 1/12.92, 0.04045)

func withProfile(file, profile []byte) []byte {
	half := len(profile) / 2
	return slices.Concat(file[:2], segment(0xe2, []byte("ICC_PROFILE\x00\x01\x02"), profile[:half]),
		segment(0xe2, []byte("ICC_PROFILE\x00\x02\x02"), profile[half:]), file[2:])
}

func checkColor(t *testing.T, what string, file []byte, want ...int) {
	t.Helper()
	p, _ := jpeg.Decode(bytes.NewReader(made(t, file).Large))
	r, g, b, _ := p.At(4, 4).RGBA()
	for i, got := range []int{int(r >> 8), int(g >> 8), int(b >> 8)} {
		if got < want[i]-6 || got > want[i]+6 {
			t.Errorf("%s: channel %d is %d, want %d", what, i, got, want[i])
		}
	}
}

// TestColorProfilesAreConvertedToSRGB uses the Display P3 values of sRGB's pure red.
func TestColorProfilesAreConvertedToSRGB(t *testing.T) {
	red := image.NewRGBA(image.Rect(0, 0, 16, 16))
	draw.Draw(red, red.Rect, image.NewUniform(color.RGBA{234, 51, 35, 255}), image.Point{}, draw.Src)
	file, profile := asJPEG(t, red), displayP3(sRGBCurve)
	checkColor(t, "JPEG", withProfile(file, profile), 255, 0, 0)
	checkColor(t, "a profile that is cut off", withProfile(file, profile[:len(profile)-4]), 234, 51, 35)
	checkColor(t, "a linear table", withProfile(asJPEG(t, &image.Gray{Pix: bytes.Repeat([]byte{128}, 256), Stride: 16,
		Rect: red.Rect}), displayP3([]byte("curv\x00\x00\x00\x00\x00\x00\x00\x02\x00\x00\xff\xff"))), 188, 188, 188)

	chunk := bytes.NewBufferString("iCCPP3\x00\x00")
	packer := zlib.NewWriter(chunk)
	packer.Write(profile)
	packer.Close()
	file = encoded(t, func(b *bytes.Buffer) error { return png.Encode(b, red) })
	const afterHeader = 33
	checkColor(t, "PNG", slices.Concat(file[:afterHeader], be.AppendUint32(nil, uint32(chunk.Len()-4)), chunk.Bytes(),
		be.AppendUint32(nil, crc32.ChecksumIEEE(chunk.Bytes())), file[afterHeader:]), 255, 0, 0)
}

func whiteWebP(t *testing.T) []byte {
	file, err := os.ReadFile("testdata/white.webp") // lossy, 32 × 16 pixels
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestLossyWebPKeepsWhite(t *testing.T) { checkColor(t, "WebP", whiteWebP(t), 255, 255, 255) }

// TestOrientationSpellingsAreAllRead checks an orientation of 16 and of 32 bits, and in WebP with and without its
// label.
func TestOrientationSpellingsAreAllRead(t *testing.T) {
	le := binary.LittleEndian
	for _, kind := range []string{"\x03", "\x04"} {
		exif := "II*\x00\x08\x00\x00\x00\x01\x00\x12\x01" + kind + "\x00\x01\x00\x00\x00\x06\x00\x00\x00\x00\x00\x00\x00"
		plain := asJPEG(t, drawn(32, 16))
		files := [][]byte{slices.Concat(plain[:2], segment(0xe1, []byte("Exif\x00\x00"+exif)), plain[2:])}
		for _, data := range []string{exif, "Exif\x00\x00" + exif} {
			body := slices.Concat([]byte("WEBPVP8X\x0a\x00\x00\x00\x08\x00\x00\x00\x1f\x00\x00\x0f\x00\x00"),
				whiteWebP(t)[12:], le.AppendUint32([]byte("EXIF"), uint32(len(data))), []byte(data))
			files = append(files, append(le.AppendUint32([]byte("RIFF"), uint32(len(body))), body...))
		}
		for i, file := range files {
			if p := made(t, file); p.Width != 16 || p.Height != 32 {
				t.Errorf("file %d with type %q is %d × %d", i, kind, p.Width, p.Height)
			}
		}
	}
}

// FuzzProfile checks that no colour profile keeps a picture from being accepted.
func FuzzProfile(f *testing.F) {
	f.Add(displayP3(sRGBCurve))
	f.Add(displayP3([]byte("curv\x00\x00\x00\x00\x00\x00\x00\x01\x02\x33")))
	file := asJPEG(f, drawn(8, 8))
	f.Fuzz(func(t *testing.T, profile []byte) { made(t, withProfile(file, profile[:min(len(profile), 60_000)])) })
}
