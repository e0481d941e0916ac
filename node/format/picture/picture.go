// Package picture converts users' image files into photos ([Make]), and
// validates photos from peers before they are shown ([Check]). A photo is
// re-encoded from its pixels, so it carries no metadata such as the place, time
// or camera.
package picture

import (
	"bytes"
	"image"
	"image/color"
	"image/gif"
	"image/jpeg"
	"image/png"
	"io"
	"slices"
	"sync"

	"github.com/bep/imagemeta"
	"golang.org/x/image/draw"
	"golang.org/x/image/webp"

	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/node/format/picture/internal/jpegscale"
)

// Limits on the images that a user can choose.
const (
	MaxLen   = 15_000_000 // in bytes
	MaxWhole = 50_000_000 // in pixels; each takes up to 8 bytes during decoding

	// A JPEG may be larger, because it is scaled down while it is decoded. These
	// limits allow for a phone with 200 megapixels.
	MaxJPEGLen    = 64_000_000
	maxJPEGPixels = 210_000_000

	maxUnscaledPixels = 13_000_000 // a JPEG with more is scaled down
	minScaledSide     = 1600       // to no less than this, in pixels

	// Target sizes in bytes, so that a page of listings loads quickly over a
	// slow connection.
	smallLen = 25_000
	largeLen = 160_000

	bestQuality, worstQuality, qualityStep = 82, 10, 8
)

// A Photo holds the two renditions of an image.
type Photo struct {
	Small, Large  []byte // JPEGs without metadata
	Width, Height int    // of the large rendition, in pixels
}

// A format is an image format that can be decoded.
type format struct {
	signatures []string // possible file signatures; "?" matches any byte
	size       func(io.Reader) (image.Config, error)
	read       func(io.Reader) (image.Image, error)
	meta       imagemeta.ImageFormat // the container of its metadata, or 0 if it has none
}

const jpegSignature = "\xff\xd8\xff"

var formats = []format{
	{[]string{jpegSignature}, jpeg.DecodeConfig, jpeg.Decode, imagemeta.JPEG},
	{[]string{"\x89PNG\r\n\x1a\n"}, png.DecodeConfig, png.Decode, imagemeta.PNG},
	{[]string{"GIF87a", "GIF89a"}, gif.DecodeConfig, gif.Decode, 0},
	{[]string{"RIFF????WEBP"}, webp.DecodeConfig, decodeWebP, imagemeta.WebP},
}

// unsupportedSignatures identify formats that cannot be decoded but deserve a
// specific error, such as those that some phones write.
var unsupportedSignatures = []string{
	"????ftyphei", "????ftyphev", "????ftypmif", "????ftypmsf", "????ftypavi", "\x00\x00\x00\x0cJXL ", "\xff\x0a",
	"II*\x00", "MM\x00*", "II\x2b\x00", "BM",
}

func hasSignature(b []byte, with string) bool {
	if len(b) < len(with) {
		return false
	}
	for i := range len(with) {
		if with[i] != '?' && with[i] != b[i] {
			return false
		}
	}
	return true
}

// One must be held for as long as a decoded image is in use, since that can take
// 400 MB.
var One sync.Mutex

// Read decodes an image without applying its Exif orientation or colour profile.
// A large JPEG is scaled down. It can take a few seconds.
func Read(b []byte) (image.Image, error) {
	whole, _, err := read(b)
	return whole, err
}

// Limit returns the size limit of an image file that starts with head, and the error for a longer one.
func Limit(head []byte) (maxLen int64, tooLong error) {
	maxLen = MaxLen
	if hasSignature(head, jpegSignature) {
		maxLen = MaxJPEGLen
	}
	return maxLen, reason.New("photo/long", maxLen/1_000_000)
}

func read(b []byte) (whole image.Image, as format, err error) {
	is := func(with string) bool { return hasSignature(b, with) }
	at := slices.IndexFunc(formats, func(k format) bool { return slices.ContainsFunc(k.signatures, is) })
	switch maxLen, tooLong := Limit(b); {
	case int64(len(b)) > maxLen:
		return nil, as, tooLong
	case hasSignature(b, jpegSignature):
		whole, err = formats[at].decodeJPEG(b)
		return whole, formats[at], err
	case at >= 0:
		whole, err = formats[at].decode(b)
		return whole, formats[at], err
	case slices.ContainsFunc(unsupportedSignatures, is):
		return nil, as, reason.New("photo/foreign")
	}
	return nil, as, reason.New("photo/none")
}

// Make converts an image file into a photo. It needs as much time and memory as
// [Read].
func Make(b []byte) (p Photo, err error) {
	whole, as, err := read(b)
	if err != nil {
		return p, err
	}
	large := orient(shrink(whole, listing.MaxPhotoSide), exifOrientation(b, as.meta))
	convertToSRGB(large, iccProfile(b, as.meta))
	p.Width, p.Height = large.Rect.Dx(), large.Rect.Dy()
	if p.Large, err = encodeJPEG(large, largeLen, listing.MaxLargeLen); err != nil {
		return p, err
	}
	p.Small, err = encodeJPEG(shrink(large, listing.MaxSmallSide), smallLen, listing.MaxSmallLen)
	return p, err
}

// decodeJPEG decodes a JPEG in bounded memory. It prefers the standard decoder for
// a small one, although that lacks some sampling factors.
func (k format) decodeJPEG(b []byte) (image.Image, error) {
	w, h, scalable := jpegscale.Size(b)
	switch pixels := int64(w) * int64(h); {
	case !scalable:
		return k.decode(b)
	case pixels > maxJPEGPixels:
		return nil, reason.New("photo/large", w, h, maxJPEGPixels/1_000_000)
	case pixels <= maxUnscaledPixels:
		if whole, err := k.decode(b); err == nil {
			return whole, nil
		}
	}
	scaled, err := jpegscale.Decode(b, minScaledSide)
	if err != nil {
		return nil, reason.New("photo/damaged")
	}
	return scaled, nil
}

// decode decodes an image after checking its dimensions, because a tiny file can
// declare a huge number of pixels.
func (k format) decode(b []byte) (image.Image, error) {
	c, err := k.size(bytes.NewReader(b))
	if err != nil {
		return nil, reason.New("photo/damaged")
	}
	weight := int64(1) // how much more memory a pixel takes than usual
	switch {
	case isDeepColor(c.ColorModel):
		weight = 2
	case c.ColorModel == color.CMYKModel: // up to 20 bytes per pixel during decoding
		weight = 4
	}
	switch pixels := int64(c.Width) * int64(c.Height) * weight; {
	case pixels > MaxWhole:
		return nil, reason.New("photo/large", c.Width, c.Height, MaxWhole/weight/1_000_000)
	case pixels == 0:
		return nil, reason.New("photo/damaged")
	}
	whole, err := k.read(bytes.NewReader(b))
	if err != nil {
		return nil, reason.New("photo/damaged")
	}
	return whole, nil
}

// isDeepColor reports whether m has 16 bits per channel.
func isDeepColor(m color.Model) bool {
	return slices.Contains([]color.Model{color.RGBA64Model, color.NRGBA64Model}, m)
}

// shrink scales an image so that its longer side is at most most pixels. A
// high-quality scaler visits every source pixel, which takes half a minute for
// some formats. So a fast one, whose cost depends on the output, takes the first
// step.
func shrink(from image.Image, most int) *image.RGBA {
	size := from.Bounds().Size()
	w, h := size.X, size.Y
	if longer := max(w, h); longer > most {
		w, h = max(1, (w*most+longer/2)/longer), max(1, (h*most+longer/2)/longer)
	}
	if max(size.X, size.Y) > 2*most {
		from = scale(draw.ApproxBiLinear, from, 2*w, 2*h)
	}
	return scale(draw.CatmullRom, from, w, h)
}

// scale resizes an image and replaces transparency with white.
func scale(by draw.Scaler, from image.Image, w, h int) *image.RGBA {
	out := image.NewRGBA(image.Rect(0, 0, w, h))
	draw.Draw(out, out.Rect, image.White, image.Point{}, draw.Src)
	by.Scale(out, out.Rect, from, from.Bounds(), draw.Over, nil)
	return out
}

// orient applies an Exif orientation.
func orient(from *image.RGBA, as int) *image.RGBA {
	if as < 2 || as > 8 {
		return from
	}
	w, h := from.Rect.Dx(), from.Rect.Dy()
	size := image.Rect(0, 0, w, h)
	if as >= 5 {
		size = image.Rect(0, 0, h, w)
	}
	out := image.NewRGBA(size)
	for y := range size.Dy() {
		for x := range size.Dx() {
			fx, fy := x, y
			if as >= 5 {
				fx, fy = y, x
			}
			if slices.Contains([]int{2, 3, 7, 8}, as) {
				fx = w - 1 - fx
			}
			if slices.Contains([]int{3, 4, 6, 7}, as) {
				fy = h - 1 - fy
			}
			out.SetRGBA(x, y, from.RGBAAt(fx, fy))
		}
	}
	return out
}

// encodeJPEG lowers the quality until the JPEG is at most wanted bytes long. If
// the lowest quality does not get there, it accepts up to most bytes.
func encodeJPEG(p image.Image, wanted, most int) ([]byte, error) {
	var out bytes.Buffer
	for quality := bestQuality; ; quality -= qualityStep {
		out.Reset()
		if err := jpeg.Encode(&out, p, &jpeg.Options{Quality: quality}); err != nil {
			return nil, err
		}
		if out.Len() <= wanted {
			return out.Bytes(), nil
		}
		if quality-qualityStep < worstQuality {
			break
		}
	}
	if out.Len() > most {
		return nil, reason.New("photo/noise")
	}
	return out.Bytes(), nil
}
