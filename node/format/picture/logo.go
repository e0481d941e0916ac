package picture

import (
	"bytes"
	"image"
	"image/png"

	"coop/crdt/reason"
)

const (
	maxLogoPixels = 5_000_000 // of the chosen image, which keeps decoding quick
	maxLogoSide   = 320
)

// Logo converts an image file into a PNG without metadata, scaled down until it has at most maxLen bytes.
func Logo(b []byte, maxLen int) ([]byte, error) {
	c, _, err := image.DecodeConfig(bytes.NewReader(b))
	if err != nil {
		return nil, reason.New("storefront/logo")
	}
	if int64(c.Width)*int64(c.Height) > maxLogoPixels {
		return nil, reason.New("photo/large", c.Width, c.Height, maxLogoPixels/1_000_000)
	}
	whole, as, err := read(b)
	if err != nil {
		return nil, err
	}
	upright := orient(shrink(whole, maxLogoSide), exifOrientation(b, as.meta))
	for side := maxLogoSide; side > 0; side = side * 3 / 4 {
		var out bytes.Buffer
		if err := png.Encode(&out, shrink(upright, side)); err != nil || out.Len() <= maxLen {
			return out.Bytes(), err
		}
	}
	return nil, reason.New("storefront/logo")
}
