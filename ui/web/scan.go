package web

import (
	"image"
	"image/color"

	"github.com/makiuchi-d/gozxing"
	many "github.com/makiuchi-d/gozxing/multi/qrcode"
	"github.com/makiuchi-d/gozxing/qrcode"

	"coop/crdt/reason"
	"coop/node/picture"
)

// sides are how long a picture's longer side is made before a code is looked for, in pixels: small ones are quick, and
// have less noise; a code that fills little of a picture is found in a large one.
var sides = []int{800, 1600, 3200}

// codeIn returns what a code in a picture says.
func codeIn(file []byte) (string, error) {
	picture.One.Lock()
	defer picture.One.Unlock()
	whole, err := picture.Read(file)
	if err != nil {
		return "", err
	}
	longer, before := max(whole.Bounds().Dx(), whole.Bounds().Dy()), 0
	for _, side := range sides {
		by := (longer + side - 1) / side
		if by == before {
			continue
		}
		before = by
		grey := greys(whole, by)
		if text, ok := scan(grey); ok {
			return text, nil
		}
		// The reader goes along rows, and misses about one in twenty codes that are held aslant. It finds them turned.
		if text, ok := scan(turned(grey)); ok {
			return text, nil
		}
	}
	return "", reason.New("picture/no-code")
}

// cornersMost is how many things in a picture may look like the corner of a code: each three of them are compared.
const cornersMost = 256

// scan looks for a code.
func scan(drawn image.Image) (text string, found bool) {
	defer func() {
		if recover() != nil { // too many corners, or the library tripped over what somebody drew
			text, found = "", false
		}
	}()
	corners := 0 // of all looks
	count := gozxing.ResultPointCallback(func(gozxing.ResultPoint) {
		if corners++; corners > cornersMost {
			panic("web: this picture would take for ever")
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
	// About one code in sixty has a place that looks more like a corner than the corners do: this tries each three.
	codes, err := many.NewQRCodeMultiReader().DecodeMultiple(bits, harder)
	if err != nil || len(codes) == 0 {
		return "", false
	}
	return codes[0].GetText(), true
}

// turned is a picture on its side.
func turned(p *image.Gray) *image.Gray {
	out := image.NewGray(image.Rect(0, 0, p.Rect.Dy(), p.Rect.Dx()))
	for y := range p.Rect.Dy() {
		for x := range p.Rect.Dx() {
			out.SetGray(p.Rect.Dy()-1-y, x, p.GrayAt(x, y))
		}
	}
	return out
}

// greys makes a picture smaller, without colours, and from black to white: each pixel is the mean of a square of so
// many by so many.
func greys(whole image.Image, by int) *image.Gray {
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
