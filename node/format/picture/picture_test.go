package picture_test

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"image"
	"image/color"
	"image/gif"
	"image/jpeg"
	"image/png"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"

	"github.com/bep/imagemeta"

	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/internal/lab/tier"
	"coop/node/format/picture"
)

// drawn returns an image that is red at the upper left, green at the top and
// blue elsewhere.
func drawn(w, h int) *image.RGBA {
	p := image.NewRGBA(image.Rect(0, 0, w, h))
	for y := range h {
		for x := range w {
			c := color.RGBA{0, 200, 0, 255}
			if y > h/2 {
				c = color.RGBA{0, 0, 200, 255}
			}
			if x < w/4 && y < h/4 {
				c = color.RGBA{200, 0, 0, 255}
			}
			p.SetRGBA(x, y, c)
		}
	}
	return p
}

func encoded(t testing.TB, as func(*bytes.Buffer) error) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := as(&b); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func asJPEG(t testing.TB, p image.Image) []byte {
	return encoded(t, func(b *bytes.Buffer) error { return jpeg.Encode(b, p, nil) })
}

// withExif adds the orientation and location to a JPEG, as a phone does.
func withExif(b []byte, orientation uint16) []byte {
	le := binary.LittleEndian
	entry := func(tag, kind uint16, count, value uint32) []byte {
		e := le.AppendUint16(le.AppendUint16(nil, tag), kind)
		return le.AppendUint32(le.AppendUint32(e, count), value)
	}
	const gps = 8 + 2 + 2*12 + 4
	const degrees = gps + 2 + 2*12 + 4
	tiff := append([]byte("II*\x00"), 8, 0, 0, 0, 2, 0)
	tiff = append(tiff, entry(0x0112, 3, 1, uint32(orientation))...)
	tiff = append(tiff, entry(0x8825, 4, 1, gps)...)
	tiff = append(tiff, 0, 0, 0, 0, 2, 0)
	tiff = append(tiff, entry(1, 2, 2, 'N')...)
	tiff = append(tiff, entry(2, 5, 3, degrees)...)
	tiff = append(tiff, 0, 0, 0, 0)
	for _, n := range []uint32{52, 1, 31, 1, 12, 1} {
		tiff = le.AppendUint32(tiff, n)
	}
	segment := append([]byte("Exif\x00\x00"), tiff...)
	head := binary.BigEndian.AppendUint16([]byte{0xff, 0xe1}, uint16(len(segment)+2))
	return slices.Concat(b[:2], head, segment, b[2:])
}

// tags returns an image's metadata.
func tags(t *testing.T, b []byte) (names []string) {
	t.Helper()
	_, err := imagemeta.Decode(imagemeta.Options{
		R: bytes.NewReader(b), ImageFormat: imagemeta.JPEG, ShouldHandleTag: func(imagemeta.TagInfo) bool { return true },
		HandleTag: func(i imagemeta.TagInfo) error { names = append(names, i.Tag); return nil },
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}

func made(t *testing.T, b []byte) picture.Photo {
	t.Helper()
	p, err := picture.Make(b)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range []struct {
		b         []byte
		side, len int
	}{{p.Small, listing.MaxSmallSide, listing.MaxSmallLen}, {p.Large, listing.MaxPhotoSide, listing.MaxLargeLen}} {
		if err := picture.Check(r.b, r.side); err != nil || len(r.b) > r.len {
			t.Errorf("a rendition of %d bytes may not be shown: %v", len(r.b), err)
		}
	}
	return p
}

// at returns a photo's colour at a position given in tenths of its sides.
func at(t *testing.T, b []byte, x, y int) string {
	t.Helper()
	p, err := jpeg.Decode(bytes.NewReader(b))
	if err != nil {
		t.Fatal(err)
	}
	r, g, bl, _ := p.At(x*p.Bounds().Dx()/10, y*p.Bounds().Dy()/10).RGBA()
	switch most := max(r, g, bl); most {
	case r:
		return "red"
	case g:
		return "green"
	}
	return "blue"
}

// TestPhotoKeepsNoMetadata checks that a photo contains none of the image's
// metadata.
func TestPhotoKeepsNoMetadata(t *testing.T) {
	tier.Long(t)
	b := withExif(asJPEG(t, drawn(2000, 1500)), 1)
	if got := tags(t, b); !slices.Contains(got, "GPSLatitude") {
		t.Fatalf("the picture does not say where it was taken: %v", got)
	}
	if picture.Check(b, 2000) == nil {
		t.Error("a picture that says where it was taken may be shown")
	}
	p := made(t, b)
	if p.Width != 1280 || p.Height != 960 {
		t.Errorf("it is %d x %d", p.Width, p.Height)
	}
	for _, r := range [][]byte{p.Small, p.Large} {
		if got := tags(t, r); len(got) > 0 || bytes.Contains(r, []byte("Exif")) {
			t.Errorf("the photo says %v", got)
		}
	}
}

// TestPhotoIsUprightInEveryOrientation checks that a photo is upright for every Exif orientation.
func TestPhotoIsUprightInEveryOrientation(t *testing.T) {
	tier.Long(t)
	corner := map[uint16][2]int{1: {1, 1}, 2: {9, 1}, 3: {9, 9}, 4: {1, 9}, 5: {1, 1}, 6: {9, 1}, 7: {9, 9}, 8: {1, 9}}
	for as, c := range corner {
		p := made(t, withExif(asJPEG(t, drawn(400, 200)), as))
		if tall := p.Height > p.Width; tall != (as >= 5) {
			t.Errorf("orientation %d: %d x %d", as, p.Width, p.Height)
		}
		if got := at(t, p.Large, c[0], c[1]); got != "red" {
			t.Errorf("orientation %d: it is %s where the red corner is", as, got)
		}
	}
}

// TestFormatsAreConvertedOrNamed checks that common formats are converted, and that unsupported
// ones get a specific error.
func TestFormatsAreConvertedOrNamed(t *testing.T) {
	clear := image.NewNRGBA(image.Rect(0, 0, 20, 4000)) // fully transparent
	for what, b := range map[string][]byte{
		"png": encoded(t, func(b *bytes.Buffer) error { return png.Encode(b, drawn(300, 200)) }),
		"gif": encoded(t, func(b *bytes.Buffer) error { return gif.Encode(b, drawn(300, 200), nil) }),
	} {
		if p := made(t, b); p.Width != 300 || p.Height != 200 || at(t, p.Large, 1, 1) != "red" {
			t.Errorf("%s: %d x %d", what, p.Width, p.Height)
		}
	}
	p := made(t, encoded(t, func(b *bytes.Buffer) error { return png.Encode(b, clear) }))
	white, _ := jpeg.Decode(bytes.NewReader(p.Large))
	if r, _, _, _ := white.At(1, 1).RGBA(); p.Height != 1280 || p.Width != 6 || r < 0xf000 {
		t.Errorf("a transparent picture is %d x %d, and %x", p.Width, p.Height, r)
	}
	for want, b := range map[string][]byte{
		"photo/foreign": []byte("\x00\x00\x00\x18ftypheic\x00\x00\x00\x00"), "photo/none": []byte("%PDF-1.7 and more"),
		"photo/damaged": asJPEG(t, drawn(300, 200))[:800], "photo/long": make([]byte, picture.MaxLen+1),
	} {
		if _, err := picture.Make(b); !reason.Is(err, want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

// TestNoiseFitsSizeLimit checks that an incompressible image still fits the size limit.
func TestNoiseFitsSizeLimit(t *testing.T) {
	tier.Long(t)
	noise := image.NewRGBA(image.Rect(0, 0, 1280, 1280))
	rand.NewChaCha8([32]byte{}).Read(noise.Pix)
	p := made(t, encoded(t, func(b *bytes.Buffer) error { return png.Encode(b, noise) }))
	t.Logf("noise takes %d and %d bytes", len(p.Small), len(p.Large))
}

// TestHugeDimensionsAreRejectedEarly checks that a tiny file that declares huge dimensions is rejected
// before memory is allocated.
func TestHugeDimensionsAreRejectedEarly(t *testing.T) {
	big := drawn(8, 8)
	p := encoded(t, func(b *bytes.Buffer) error { return png.Encode(b, big) })
	binary.BigEndian.PutUint32(p[16:], 60_000)
	binary.BigEndian.PutUint32(p[20:], 60_000)
	binary.BigEndian.PutUint32(p[29:], crc32.ChecksumIEEE(p[12:29]))
	g := encoded(t, func(b *bytes.Buffer) error { return gif.Encode(b, big, nil) })
	binary.LittleEndian.PutUint32(g[6:], 0xffffffff)
	j := asJPEG(t, big)
	binary.BigEndian.PutUint32(j[bytes.Index(j, []byte{0xff, 0xc0})+5:], 0xffffffff)
	w := []byte("RIFF\x16\x00\x00\x00WEBPVP8X\x0a\x00\x00\x00\x00\x00\x00\x00\xff\x7f\x00\xff\x7f\x00")
	for what, b := range map[string][]byte{"png": p, "gif": g, "jpeg": j, "webp": w} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := picture.Make(b)
		runtime.ReadMemStats(&after)
		if took := after.TotalAlloc - before.TotalAlloc; !reason.Is(err, "photo/large") || took > 1<<20 {
			t.Errorf("%s: %d bytes taken, %v", what, took, err)
		}
	}
}

// TestCheckAcceptsOnlyBareImages checks that a received photo is accepted only if it contains nothing
// but an image.
func TestCheckAcceptsOnlyBareImages(t *testing.T) {
	good := made(t, asJPEG(t, drawn(600, 400))).Large
	comment := []byte{0xff, 0xfe, 0, 6, 'h', 'i', 'd', 'e'}
	scan := bytes.Index(good, []byte{0xff, 0xda})
	for what, b := range map[string][]byte{
		"bytes behind the end": append(slices.Clone(good), 1), "another behind it": slices.Concat(good, good),
		"a comment": slices.Concat(good[:2], comment, good[2:]), "one before the scan": slices.Concat(good[:scan], comment, good[scan:]),
		"cut off": good[:len(good)-2], "half": good[:len(good)/2], "nothing": nil, "html": []byte("<script>alert(1)</script>"),
		"png": encoded(t, func(b *bytes.Buffer) error { return png.Encode(b, drawn(8, 8)) }), "too large": asJPEG(t, drawn(1281, 10)),
	} {
		if picture.Check(b, 1280) == nil {
			t.Errorf("%s: it may be shown", what)
		}
	}
}

func FuzzCheck(f *testing.F) {
	f.Add(asJPEG(f, drawn(16, 16)))
	f.Add(withExif(asJPEG(f, drawn(16, 16)), 6))
	f.Fuzz(func(t *testing.T, b []byte) {
		if picture.Check(b, 1280) == nil && !bytes.HasSuffix(b, []byte{0xff, 0xd9}) {
			t.Errorf("%x may be shown", b)
		}
	})
}

func FuzzMake(f *testing.F) {
	f.Add(withExif(asJPEG(f, drawn(16, 16)), 6))
	f.Add(encoded(f, func(b *bytes.Buffer) error { return png.Encode(b, drawn(8, 8)) }))
	f.Add(encoded(f, func(b *bytes.Buffer) error { return gif.Encode(b, drawn(8, 8), nil) }))
	f.Fuzz(func(t *testing.T, b []byte) {
		if p, err := picture.Make(b); err == nil {
			if err := picture.Check(p.Large, 1280); err != nil {
				t.Error(err)
			}
		}
	})
}

// TestLargestAllowedImageIsRead checks that the largest allowed image can be read in each
// encoding.
func TestLargestAllowedImageIsRead(t *testing.T) {
	tier.Long(t)
	huge := image.NewPaletted(image.Rect(0, 0, 10_000, 5_000), color.Palette{color.White, color.Black})
	if p := made(t, encoded(t, func(b *bytes.Buffer) error { return png.Encode(b, huge) })); p.Width != 1280 || p.Height != 640 {
		t.Errorf("it is %d x %d", p.Width, p.Height)
	}
}
