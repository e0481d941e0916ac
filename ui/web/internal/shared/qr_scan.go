package shared

import (
	"image"
	"image/color"

	"github.com/makiuchi-d/gozxing"
	many "github.com/makiuchi-d/gozxing/multi/qrcode"
	"github.com/makiuchi-d/gozxing/qrcode"

	"coop/crdt/reason"
	"coop/node/format/picture"
	"coop/ui/web/internal/kit"
)

// scanSizes are the lengths in pixels to which an image's longer side is reduced, in the order they are tried. Small
// images are faster and have less noise. Large ones are needed for a code that fills little of the frame.
var scanSizes = []int{800, 1600, 3200}

// DecodeQRCode returns the text of the QR code in an image file.
func DecodeQRCode(file []byte) (string, error) {
	picture.One.Lock()
	defer picture.One.Unlock()
	whole, err := picture.Read(file)
	if err != nil {
		return "", err
	}
	longer, previousFactor := max(whole.Bounds().Dx(), whole.Bounds().Dy()), 0
	for _, size := range scanSizes {
		factor := (longer + size - 1) / size
		if factor == previousFactor {
			continue
		}
		previousFactor = factor
		grey := shrinkToGrey(whole, factor)
		if text, ok := scan(grey); ok {
			return text, nil
		}
		// The decoder searches row by row and misses about one in twenty tilted codes. Rotating finds those.
		if text, ok := scan(rotated(grey)); ok {
			return text, nil
		}
	}
	return "", reason.New("picture/no-code")
}

// maxFinderPatterns limits the candidates for a code's corners, because the decoder compares every triple of them.
const maxFinderPatterns = 256

// scan decodes a QR code in an image.
func scan(drawn image.Image) (text string, found bool) {
	defer func() {
		if recover() != nil { // too many candidates, or the library panicked on malformed input
			text, found = "", false
		}
	}()
	corners := 0 // candidates over all attempts
	count := gozxing.ResultPointCallback(func(gozxing.ResultPoint) {
		corners++
		if corners > maxFinderPatterns {
			panic("web: too many finder patterns")
		}
	})
	bits, err := gozxing.NewBinaryBitmapFromImage(drawn)
	if err != nil {
		return "", false
	}
	harder := map[gozxing.DecodeHintType]any{
		gozxing.DecodeHintType_TRY_HARDER: true, gozxing.DecodeHintType_NEED_RESULT_POINT_CALLBACK: count,
	}
	for _, hints := range []map[gozxing.DecodeHintType]any{harder, {gozxing.DecodeHintType_PURE_BARCODE: true}} {
		if code, err := qrcode.NewQRCodeReader().Decode(bits, hints); err == nil {
			return code.GetText(), true
		}
	}
	// About one code in sixty contains a pattern that outranks its real corners. This reader tries every triple.
	codes, err := many.NewQRCodeMultiReader().DecodeMultiple(bits, harder)
	if err != nil || len(codes) == 0 {
		return "", false
	}
	return codes[0].GetText(), true
}

// rotated returns p rotated by a quarter turn.
func rotated(p *image.Gray) *image.Gray {
	out := image.NewGray(image.Rect(0, 0, p.Rect.Dy(), p.Rect.Dx()))
	for y := range p.Rect.Dy() {
		for x := range p.Rect.Dx() {
			out.SetGray(p.Rect.Dy()-1-y, x, p.GrayAt(x, y))
		}
	}
	return out
}

// shrinkToGrey converts an image to greyscale, averages each square of by × by pixels into one, and stretches the
// contrast to the full range.
func shrinkToGrey(whole image.Image, by int) *image.Gray {
	from := whole.Bounds()
	out := image.NewGray(image.Rect(0, 0, from.Dx()/by, from.Dy()/by))
	black, white := 255, 0
	for y := range out.Rect.Dy() {
		for x := range out.Rect.Dx() {
			sum := 0
			for i := range by * by {
				at := whole.At(from.Min.X+x*by+i%by, from.Min.Y+y*by+i/by)
				sum += int(color.GrayModel.Convert(at).(color.Gray).Y)
			}
			mean := sum / (by * by)
			black, white = min(black, mean), max(white, mean)
			out.SetGray(x, y, color.Gray{Y: uint8(mean)})
		}
	}
	for i, mean := range out.Pix {
		out.Pix[i] = uint8((int(mean) - black) * 255 / max(white-black, 1))
	}
	return out
}

// ScannedText returns the text of the posted QR code, which either the browser has read or the posted image contains.
func ScannedText(r *kit.Request) (string, error) {
	if text := r.Typed("scanned"); text != "" {
		return text, nil
	}
	return DecodeQRCode(r.Picture)
}
