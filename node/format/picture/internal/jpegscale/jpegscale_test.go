package jpegscale_test

import (
	"bytes"
	"image"
	"image/jpeg"
	"os"
	"path/filepath"
	"testing"

	"coop/node/format/picture/internal/jpegscale"
)

// samples returns the files in testdata: one drawing of 99 × 75 pixels, saved in several ways by libjpeg.
func samples(t testing.TB) map[string][]byte {
	paths, _ := filepath.Glob("testdata/*.jpg")
	all := map[string][]byte{}
	for _, path := range paths {
		b, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		all[filepath.Base(path)] = b
	}
	if len(all) == 0 {
		t.Fatal("there are no samples")
	}
	return all
}

// meanError compares the green of each pixel with the average of the square of whole that it stands for.
func meanError(small *image.RGBA, whole image.Image, by int) float64 {
	sum, size := 0, whole.Bounds().Size().Div(by)
	for y := range size.Y {
		for x := range size.X {
			square := 0
			for i := range by * by {
				_, g, _, _ := whole.At(x*by+i%by, y*by+i/by).RGBA()
				square += int(g >> 8)
			}
			off := square/(by*by) - int(small.RGBAAt(x, y).G)
			sum += max(off, -off)
		}
	}
	return float64(sum) / float64(size.X*size.Y)
}

// TestAgreesWithStandardDecoder allows a larger error at reduced sizes, where neither filter is exact.
func TestAgreesWithStandardDecoder(t *testing.T) {
	all := samples(t)
	for name, file := range all {
		allowed := 1.0
		whole, err := jpeg.Decode(bytes.NewReader(file))
		if err != nil { // it lacks some sampling factors
			whole, _ = jpeg.Decode(bytes.NewReader(all["baseline-444.jpg"]))
			allowed = 5
		}
		for _, by := range []int{1, 2, 4, 8} {
			small, err := jpegscale.Decode(file, 99/by)
			if err != nil || small.Rect.Dx() != (99+by-1)/by {
				t.Fatalf("%s by %d: %v", name, by, err)
			}
			if off := meanError(small, whole, by); off > allowed {
				t.Errorf("%s by %d is off by %.1f", name, by, off)
			}
			allowed = 8
		}
	}
}

func TestRefusesFilesThatAreCutOff(t *testing.T) {
	for name, file := range samples(t) {
		for n := 0; n < len(file); n += 97 {
			if _, err := jpegscale.Decode(file[:n], 12); err == nil {
				t.Fatalf("%s is accepted with %d of %d bytes", name, n, len(file))
			}
		}
	}
	file := samples(t)["baseline-444.jpg"]
	if _, err := jpegscale.Decode(append(file[:len(file)/2], 0xff, 0xd9), 12); err == nil {
		t.Error("half a scan is accepted")
	}
}

func FuzzDecode(f *testing.F) {
	for _, file := range samples(f) {
		f.Add(file, uint8(20))
	}
	f.Fuzz(func(t *testing.T, file []byte, minSide uint8) {
		w, h, ok := jpegscale.Size(file)
		if w*h > 1<<20 {
			return
		}
		small, err := jpegscale.Decode(file, int(minSide))
		if err == nil && (!ok || small.Rect.Empty() || small.Rect.Dx() > w || small.Rect.Dy() > h) {
			t.Errorf("%d × %d pixels became %v", w, h, small.Rect)
		}
	})
}
